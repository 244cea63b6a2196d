/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-adopt-output.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cluster-template-list.h"

/* Shows the candidates and the plan of `cluster adopt`. */

const char *
cli_adopt_get_text (GVariant *dictionary, const char *key)
{
  const char *text = "";

  g_variant_lookup (dictionary, key, "&s", &text);
  return text;
}

/* Returns: (element-type GVariant): the items of an array, or none if @key is missing */
GPtrArray *
cli_adopt_get_list (GVariant *dictionary, const char *key)
{
  g_autoptr(GVariant) array = g_variant_lookup_value (dictionary, key, G_VARIANT_TYPE_ARRAY);
  GPtrArray *items = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);

  for (gsize i = 0; array != NULL && i < g_variant_n_children (array); i++)
    g_ptr_array_add (items, g_variant_get_child_value (array, i));
  return items;
}

static void
append_once (GString *list, const char *item)
{
  g_auto(GStrv) items = g_strsplit (list->str, ", ", -1);

  if (!g_strv_contains ((const char *const *) items, item))
    g_string_append_printf (list, "%s%s", list->len > 0 ? ", " : "", item);
}

static char *
describe_ports (GVariant *unit)
{
  g_autoptr(GPtrArray) listeners = cli_adopt_get_list (unit, "listeners");
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < listeners->len; i++)
    {
      g_autofree char *item = NULL;
      guint port = 0;

      g_variant_lookup (listeners->pdata[i], "port", "u", &port);
      item = g_strdup_printf ("%u/%s", port, cli_adopt_get_text (listeners->pdata[i], "protocol"));
      if (port != 0)
        append_once (text, item);
    }
  return g_string_free (text, FALSE);
}

/* Whether @template proposes @unit, or is named like it, as redis-replicated is for redis-server.service. */
static gboolean
is_template_for (const ClusterTemplate *template, const char *unit)
{
  const ClusterTemplateQuestion *question = cluster_template_find_question (template, "unit");
  gsize length = strcspn (template->id, "-");

  if (question != NULL
      && (g_str_equal (question->fallback, unit)
          || g_strv_contains ((const char *const *) question->suggestions, unit)))
    return TRUE;
  return (g_str_equal (template->category, "database") || g_str_equal (template->category, "files"))
         && strcspn (unit, "-.@") == length && strncmp (unit, template->id, length) == 0;
}

static char *
name_templates (GVariant *unit)
{
  g_autoptr(GPtrArray) problems = g_ptr_array_new_with_free_func (g_free),
                        templates = cluster_template_list (problems);
  GString *names = g_string_new (NULL);

  for (guint i = 0; i < templates->len; i++)
    if (is_template_for (templates->pdata[i], cli_adopt_get_text (unit, "unit")))
      append_once (names, ((ClusterTemplate *) templates->pdata[i])->id);
  return g_string_free (names, FALSE);
}

static void
print_candidates_json (CliContext *context, GVariant *candidates)
{
  JsonObject *document = cli_json_document ("candidate-list");
  JsonArray *items = json_array_new ();

  for (gsize i = 0; i < g_variant_n_children (candidates); i++)
    {
      g_autoptr(GVariant) candidate = g_variant_get_child_value (candidates, i), item = NULL;
      g_auto(GVariantDict) fields = G_VARIANT_DICT_INIT (candidate);
      g_autofree char *templates = name_templates (candidate);
      g_auto(GStrv) names = g_strsplit (templates, ", ", -1);

      g_variant_dict_insert (&fields, "templates", "^as", names);
      item = g_variant_ref_sink (g_variant_dict_end (&fields));
      json_array_add_element (items, cli_json_from_variant (context->model, "item", item));
    }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

void
cli_adopt_print_candidates (CliContext *context, GVariant *candidates)
{
  const char *headings[] = { _("UNIT"), _("PORTS"), _("TEMPLATE"), _("DESCRIPTION") };
  g_autoptr(CliTable) table = cli_table_new (G_N_ELEMENTS (headings));

  if (cli_context_is_json (context))
    {
      print_candidates_json (context, candidates);
      return;
    }
  if (g_variant_n_children (candidates) == 0)
    {
      cli_terminal_print (&context->err, CLI_COLOUR_NONE, "%s\n",
                          _("This node runs no service that could be adopted."));
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    cli_table_add (table, headings[i], CLI_COLOUR_BOLD);
  for (gsize i = 0; i < g_variant_n_children (candidates); i++)
    {
      g_autoptr(GVariant) candidate = g_variant_get_child_value (candidates, i);
      g_autofree char *ports = describe_ports (candidate), *templates = name_templates (candidate);
      const char *cells[] = { cli_adopt_get_text (candidate, "unit"), ports, templates,
                              cli_adopt_get_text (candidate, "description") };

      for (guint j = 0; j < G_N_ELEMENTS (cells); j++)
        cli_table_add (table, *cells[j] != '\0' ? cells[j] : "-", CLI_COLOUR_NONE);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  (void) fflush (context->out.file);
  cli_terminal_print (&context->err, CLI_COLOUR_DIM, "\n%s\n",
                      _("To see a plan, run: cluster adopt UNIT --address=ADDRESS --plan\n"
                        "A template knows more about its program: cluster template show TEMPLATE"));
}

/* Paths and descriptions come from the nodes, and may contain control characters. */
G_GNUC_PRINTF (3, 4)
static void
print_line (CliContext *context, CliColour colour, const char *format, ...)
{
  g_autofree char *text = NULL, *clean = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  clean = cli_terminal_clean (&context->out, text);
  cli_terminal_print (&context->out, colour, "%s\n", clean);
}

static void
print_field (CliContext *context, const char *label, const char *value)
{
  print_line (context, CLI_COLOUR_NONE, "  %s%*s %s", label, MAX (14 - cli_terminal_measure (label), 0), "",
              *value != '\0' ? value : "-");
}

static void
print_unit (CliContext *context, GVariant *unit)
{
  const char *lists[][2] = { { "packages", _("Packages") },
                               { "configuration", _("Configuration") },
                                 { "users", _("Users") }, { "data", _("Data") } };
  g_autofree char *ports = describe_ports (unit), *templates = name_templates (unit);

  print_line (context, CLI_COLOUR_BOLD, "%s (%s)", cli_adopt_get_text (unit, "unit"),
              cli_adopt_get_text (unit, "description"));
  print_field (context, _("Ports"), ports);
  print_field (context, _("Health check"), cli_adopt_get_text (unit, "check"));
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto(GStrv) items = NULL;
      g_autofree char *text =
        g_variant_lookup (unit, lists[i][0], "^as", &items) ? g_strjoinv (", ", items) : g_strdup ("");

      print_field (context, lists[i][1], text);
    }
  if (*templates != '\0')
    print_field (context, _("Templates"), templates);
}

static const char *
get_step_format (const char *verb)
{
  static const char *const formats[][2] = {
    /* clang-format off */
    { "create", N_("Create group “%s” on %s") },
    { "leave", N_("Leave the data in %s on %s; each node keeps its own") },
    { "copy", N_("Copy %s to %s") },
    { "remove", N_("Remove %s from %s") },
    { "disable", N_("Turn off the start of %s at boot on %s") },
    { "stop", N_("Stop %s on %s") },
    { "start", N_("Start %s on %s") },
    { "adopt", N_("Take over %s on %s without an interruption") },
    { "adopt-offline", N_("Take over %s on %s, and leave it off") },
    { "move", N_("Move group “%s” to %s") },
    { "add-address", N_("Add the address %s on %s") },
    { "create-volume", N_("Create a replicated volume of %s on %s; its traffic is not encrypted") },
    { "open-volume", N_("Use the data of the kept volume “%s” on %s; nothing is copied") },
    { "import", N_("Copy %s from %s to the volume, while the application keeps running") },
    { "last-pass", N_("Stop “%s” on %s for the last pass of the copy, and start it on the volume") },
    { "keep-originals", N_("Keep the original files as %s on %s") },
    { "unfenced", N_("Let “%s” fail over to %s without fencing. No synced write is lost, but for some seconds an "
                     "isolated node can serve old data, accept writes that it does not sync, and contact other systems") },
                                    /* clang-format on */
                                  };

  for (guint i = 0; i < G_N_ELEMENTS (formats); i++)
    if (g_str_equal (formats[i][0], verb))
      return _(formats[i][1]);
  return "%s (%s)";
}

/* The same step on several nodes is one line. */
static void
print_steps (CliContext *context, GPtrArray *steps)
{
  while (steps->len > 0)
    {
      g_autoptr(GString) nodes = g_string_new (NULL);
      g_autofree char *verb = NULL, *name = NULL, *text = NULL;

      g_variant_get (steps->pdata[0], "(sossu)", &verb, NULL, &name, NULL, NULL);
      for (guint i = 0; i < steps->len;)
        {
          const char *other_verb, *other_name, *node;

          g_variant_get (steps->pdata[i], "(&so&s&su)", &other_verb, NULL, &other_name, &node, NULL);
          if (!g_str_equal (verb, other_verb) || !g_str_equal (name, other_name))
            {
              i++;
              continue;
            }
          append_once (nodes, node);
          g_ptr_array_remove_index (steps, i);
        }
      text = g_strdup_printf (get_step_format (verb), name, nodes->str);
      print_line (context, CLI_COLOUR_NONE, "  %s", text);
    }
}

static gboolean
have_same (const GPtrArray *items, guint one, guint other, const char *key)
{
  return other < items->len
         && g_str_equal (cli_adopt_get_text (items->pdata[one], key), cli_adopt_get_text (items->pdata[other], key));
}

static void
print_lacks (CliContext *context, const GPtrArray *lacks)
{
  for (guint i = 0; i < lacks->len; i++)
    {
      const char *node = cli_adopt_get_text (lacks->pdata[i], "node"),
                 *command = cli_adopt_get_text (lacks->pdata[i], "command");

      if (i == 0 || !have_same (lacks, i, i - 1, "node"))
        print_line (context, CLI_COLOUR_WARNING, _("Node “%s” is not ready for a failover"), node);
      print_line (context, CLI_COLOUR_NONE, "  %s", cli_adopt_get_text (lacks->pdata[i], "message"));
      if (*command == '\0' || (have_same (lacks, i, i + 1, "node") && have_same (lacks, i, i + 1, "command")))
        continue;
      if (!g_str_has_prefix (command, "cluster "))
        print_line (context, CLI_COLOUR_NONE, _("    On %s, run: %s"), node, command);
      else
        print_line (context, CLI_COLOUR_NONE,
                    context->options->copy_configuration || context->options->template != NULL
                    ? _("    Afterward, run: %s")
                    : _("    Add --copy-configuration, or run afterward: %s"), command);
    }
}

void
cli_adopt_print_plan (CliContext *context, GVariant *plan)
{
  g_autoptr(GPtrArray) units = cli_adopt_get_list (plan, "units"), steps = cli_adopt_get_list (plan, "steps");
  g_autoptr(GPtrArray) lacks = cli_adopt_get_list (plan, "lacks"), warnings = cli_adopt_get_list (plan, "warnings");

  for (guint i = 0; i < units->len; i++)
    print_unit (context, units->pdata[i]);
  if (steps->len > 0)
    print_line (context, CLI_COLOUR_BOLD, "%s", _("Plan"));
  print_steps (context, steps);
  print_lacks (context, lacks);
  (void) fflush (context->out.file);
  for (guint i = 0; i < warnings->len; i++)
    cli_context_warn (context, g_variant_get_string (warnings->pdata[i], NULL));
}

void
cli_adopt_print_json (CliContext *context, GVariant *plan, gboolean is_done)
{
  JsonObject *document = cli_json_document ("adoption");
  g_autoptr(GPtrArray) steps = cli_adopt_get_list (plan, "steps");
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr(GVariant) named_steps = NULL;
  const char *key, *verb, *name, *node;
  GVariantIter iter;
  GVariant *value;

  for (guint i = 0; i < steps->len; i++)
    {
      g_variant_get (steps->pdata[i], "(&so&s&su)", &verb, NULL, &name, &node, NULL);
      g_variant_builder_add_parsed (&builder, "{'verb': <%s>, 'name': <%s>, 'node': <%s>}", verb, name, node);
    }
  named_steps = g_variant_ref_sink (g_variant_builder_end (&builder));
  json_object_set_boolean_member (document, "changed", is_done);
  for (g_variant_iter_init (&iter, plan); g_variant_iter_loop (&iter, "{&sv}", &key, &value);)
    cli_json_add (document, context->model, key, g_str_equal (key, "steps") ? named_steps : value);
  cli_json_print (context, document);
}
