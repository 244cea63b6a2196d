/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-adopt-output.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cluster-adoption-text.h"

/* Shows the candidates and the plan of `cluster adopt`. */

const char *
cli_adopt_get_text (GVariant *dictionary, const char *key)
{
  return cluster_adoption_get_text (dictionary, key);
}

GPtrArray *
cli_adopt_get_list (GVariant *dictionary, const char *key)
{
  return cluster_adoption_get_list (dictionary, key);
}

static void
print_candidates_json (CliContext *context, GVariant *candidates)
{
  JsonObject *document = cli_json_document ("candidate-list");
  JsonArray *items = json_array_new ();

  for (gsize i = 0; i < g_variant_n_children (candidates); i++)
    {
      g_autoptr (GVariant) candidate = g_variant_get_child_value (candidates, i), item = NULL;
      g_auto (GVariantDict) fields = G_VARIANT_DICT_INIT (candidate);
      g_autofree char *templates = cluster_adoption_name_templates (candidate);
      g_auto (GStrv) names = g_strsplit (templates, ", ", -1);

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
  const char *headings[] = { _ ("UNIT"), _ ("PORTS"), _ ("TEMPLATE"), _ ("DESCRIPTION") };
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings));

  if (cli_context_is_json (context))
    {
      print_candidates_json (context, candidates);
      return;
    }
  if (g_variant_n_children (candidates) == 0)
    {
      cli_terminal_print (&context->err, CLI_COLOUR_NONE, "%s\n",
                          _ ("This node runs no service that could be adopted."));
      return;
    }
  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    cli_table_add (table, headings[i], CLI_COLOUR_BOLD);
  for (gsize i = 0; i < g_variant_n_children (candidates); i++)
    {
      g_autoptr (GVariant) candidate = g_variant_get_child_value (candidates, i);
      g_autofree char *ports = cluster_adoption_describe_ports (candidate),
                      *templates = cluster_adoption_name_templates (candidate);
      const char *cells[] = { cli_adopt_get_text (candidate, "unit"), ports, templates,
                              cli_adopt_get_text (candidate, "description") };

      for (guint j = 0; j < G_N_ELEMENTS (cells); j++)
        cli_table_add (table, *cells[j] != '\0' ? cells[j] : "-", CLI_COLOUR_NONE);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  (void) fflush (context->out.file);
  cli_terminal_print (&context->err, CLI_COLOUR_DIM, "\n%s\n",
                      _ ("To see a plan, run: cluster adopt UNIT --address=ADDRESS --plan\n"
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
  const char *lists[][2] = { { "packages", _ ("Packages") },
                             { "configuration", _ ("Configuration") },
                             { "users", _ ("Users") },
                             { "data", _ ("Data") } };
  g_autofree char *ports = cluster_adoption_describe_ports (unit), *templates = cluster_adoption_name_templates (unit);
  g_auto (GStrv) jobs = cluster_adoption_describe_cron_jobs (unit);

  print_line (context, CLI_COLOUR_BOLD, "%s (%s)", cli_adopt_get_text (unit, "unit"),
              cli_adopt_get_text (unit, "description"));
  print_field (context, _ ("Ports"), ports);
  print_field (context, _ ("Health check"), cli_adopt_get_text (unit, "check"));
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto (GStrv) items = NULL;
      g_autofree char *text =
        g_variant_lookup (unit, lists[i][0], "^as", &items) ? g_strjoinv (", ", items) : g_strdup ("");

      print_field (context, lists[i][1], text);
    }
  for (guint i = 0; jobs[i] != NULL; i++)
    print_field (context, i == 0 ? _ ("Cron jobs") : "", jobs[i]);
  if (*templates != '\0')
    print_field (context, _ ("Templates"), templates);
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
        print_line (context, CLI_COLOUR_WARNING, _ ("Node “%s” is not ready for a failover"), node);
      print_line (context, CLI_COLOUR_NONE, "  %s", cli_adopt_get_text (lacks->pdata[i], "message"));
      if (*command == '\0' || (have_same (lacks, i, i + 1, "node") && have_same (lacks, i, i + 1, "command")))
        continue;
      if (!g_str_has_prefix (command, "cluster "))
        print_line (context, CLI_COLOUR_NONE, _ ("    On %s, run: %s"), node, command);
      else
        print_line (context, CLI_COLOUR_NONE,
                    context->options->copy_configuration || context->options->template != NULL
                      ? _ ("    Afterward, run: %s")
                      : _ ("    Add --copy-configuration, or run afterward: %s"),
                    command);
    }
}

void
cli_adopt_print_plan (CliContext *context, GVariant *plan)
{
  g_autoptr (GPtrArray) units = cli_adopt_get_list (plan, "units"), steps = cluster_adoption_describe_steps (plan);
  g_autoptr (GPtrArray) lacks = cli_adopt_get_list (plan, "lacks"), warnings = cli_adopt_get_list (plan, "warnings");

  for (guint i = 0; i < units->len; i++)
    print_unit (context, units->pdata[i]);
  if (steps->len > 0)
    print_line (context, CLI_COLOUR_BOLD, "%s", _ ("Plan"));
  for (guint i = 0; i < steps->len; i++)
    print_line (context, CLI_COLOUR_NONE, "  %s", (char *) steps->pdata[i]);
  print_lacks (context, lacks);
  (void) fflush (context->out.file);
  for (guint i = 0; i < warnings->len; i++)
    cli_context_warn (context, g_variant_get_string (warnings->pdata[i], NULL));
}

void
cli_adopt_print_json (CliContext *context, GVariant *plan, gboolean is_done)
{
  JsonObject *document = cli_json_document ("adoption");
  g_autoptr (GPtrArray) steps = cli_adopt_get_list (plan, "steps");
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  g_autoptr (GVariant) named_steps = NULL;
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
