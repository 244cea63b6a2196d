/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cli-call.h"
#include "cli-contract.h"
#include "cli-figures.h"
#include "cli-json.h"
#include "cli-list.h"
#include "cli-state.h"
#include "cli-table.h"
#include "cli-value.h"
#include "cluster-plain-value.h"
#include "cluster-text-order.h"

static void
add_line (CliTable   *table,
          const char *name,
          const char *text,
          CliColour   colour)
{
  cli_table_add (table, name, CLI_COLOUR_NONE);
  cli_table_add (table, text, colour);
}

/* One line a private property, or setting, in the order of the alphabet. */
static void
add_dictionary (CliTable *table,
                CliModel *model,
                GVariant *values)
{
  g_autoptr(GPtrArray) names = g_ptr_array_new ();
  GVariantIter iter;
  const char *name;

  g_variant_iter_init (&iter, values);
  while (g_variant_iter_next (&iter, "{&sv}", &name, NULL))
    g_ptr_array_add (names, (gpointer) name);
  g_ptr_array_sort (names, cluster_text_order);
  for (guint i = 0; i < names->len; i++)
    {
      g_autoptr(GVariant) value = g_variant_lookup_value (values, names->pdata[i], NULL);
      g_autofree char *text = cli_value_format (model, names->pdata[i], value);
      g_autofree char *indented = g_strconcat ("  ", names->pdata[i], NULL);

      add_line (table, indented, text, CLI_COLOUR_NONE);
    }
}

static void
add_check_results (CliTable        *table,
                   CliModel        *model,
                   const CliObject *resource)
{
  gboolean are_passing;
  g_auto(GStrv) results = cli_figures_describe_checks (model, resource, &are_passing);

  for (guint i = 0; results[i] != NULL; i++)
    add_line (table, _("  Last result"), results[i], CLI_COLOUR_NONE);
}

static void
print_properties (CliContext      *context,
                  CliModel        *model,
                  const CliObject *object)
{
  static const char *const shown_elsewhere[] = { "Properties", "Problems", "LastDrill", "LastUpdate", NULL };
  GDBusInterfaceInfo *interface = cli_contract_get_interface (object->kind);
  g_autoptr(CliTable) table = cli_table_new (2);

  add_line (table, _("PROPERTY"), _("VALUE"), CLI_COLOUR_BOLD);
  for (guint i = 0; interface->properties[i] != NULL; i++)
    {
      const char *name = interface->properties[i]->name;
      g_autoptr(GVariant) value = cli_object_get (object, name);
      g_autofree char *text = NULL;
      CliColour colour;

      if (value == NULL || g_strv_contains (shown_elsewhere, name))
        continue;
      if ((g_str_equal (name, "PrivateProperties") || g_str_equal (name, "Settings"))
          && g_variant_n_children (value) > 0)
        {
          add_line (table, name, " ", CLI_COLOUR_NONE);
          add_dictionary (table, model, value);
          continue;
        }
      cli_list_print_cell (context, model, object, name, &text, &colour);
      add_line (table, name, text, colour);
      if (g_str_equal (name, "HealthCheckAction"))
        add_check_results (table, model, object);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
}

/* What a resource type says of one of its properties, in a line below its name. */
static void
print_declared (CliContext *context,
                CliModel   *model,
                GVariant   *declared)
{
  static const char *const facts[] = { "type", "default", "minimum", "maximum", "choices", "unit", "flags" };
  g_autoptr(GVariantDict) dict = g_variant_dict_new (declared);
  g_autofree char *clean_name = NULL, *clean = NULL;
  GString *line = g_string_new (NULL);
  const char *name = "", *description = "", *unit = NULL;

  g_variant_lookup (declared, "name", "&s", &name);
  g_variant_lookup (declared, "description", "&s", &description);
  g_variant_lookup (declared, "unit", "&s", &unit);
  for (guint i = 0; i < G_N_ELEMENTS (facts); i++)
    {
      g_autoptr(GVariant) value = g_variant_dict_lookup_value (dict, facts[i], NULL), inner = NULL;
      g_autofree char *text = NULL;

      if (value == NULL)
        continue;
      inner = g_variant_is_of_type (value,
                                    G_VARIANT_TYPE_VARIANT) ? g_variant_get_variant (value) : g_variant_ref (value);
      text = g_str_equal (facts[i], "default") && g_variant_type_is_basic (g_variant_get_type (inner))
               ? cluster_plain_value_format (name, unit, inner) : cli_value_format (model, "", inner);
      if (*text != '\0' && !(g_str_has_suffix (facts[i], "imum") && g_str_equal (text, "0")))
        g_string_append_printf (line, "%s%s %s", line->len > 0 ? "; " : "", facts[i], text);
    }
  clean_name = cli_terminal_clean (&context->out, name);
  clean = cli_terminal_clean (&context->out, line->str);
  cli_terminal_print (&context->out, CLI_COLOUR_BOLD, "  %s", clean_name);
  cli_terminal_print (&context->out, CLI_COLOUR_DIM, "  (%s)\n", clean);
  g_string_free (line, TRUE);
  g_free (clean);
  clean = cli_terminal_clean (&context->out, description);
  if (*clean != '\0')
    cli_terminal_print (&context->out, CLI_COLOUR_NONE, "      %s\n", clean);
}

static void
print_declared_all (CliContext      *context,
                    CliModel        *model,
                    const CliObject *object)
{
  g_autoptr(GVariant) all = cli_object_get (object, "Properties");

  if (all == NULL || !g_variant_is_of_type (all, G_VARIANT_TYPE ("aa{sv}")) || g_variant_n_children (all) == 0)
    return;
  cli_terminal_print (&context->out, CLI_COLOUR_NONE, _("\n"
                                                        "Properties of resources of this type\n"));
  for (gsize i = 0; i < g_variant_n_children (all); i++)
    {
      g_autoptr(GVariant) declared = g_variant_get_child_value (all, i);

      print_declared (context, model, declared);
    }
}

/**
 * cli_show_run:
 * @command: a command
 * @error: as cli_model_find()
 *
 * Shows all properties of an object; of a resource type also what it declares.
 *
 * Returns: the exit code
 */
CliExit
cli_show_run (CliCommand  *command,
              GError     **error)
{
  CliContext *context = command->context;
  CliModel *model = cli_context_open_model (context, error);
  const CliObject *object;
  g_autofree char *document_kind = NULL;
  JsonObject *document;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  if (command->words[0] != NULL)
    object = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  else if ((object = cli_model_get_single (model, command->verb->noun)) == NULL)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
                 _("No %s information is available. To check whether this machine is in a cluster, run: cluster setup "
                   "show"), command->verb->noun);
  if (object == NULL)
    return CLI_EXIT_NOT_FOUND;
  if (cli_context_is_json (context))
    {
      document_kind = g_strdup (object->kind->noun);
      document = cli_json_document (document_kind);
      json_object_set_object_member (document, object->kind->noun, cli_json_from_object (model, object));
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  if (context->options->get != NULL)
    {
      g_autoptr(GPtrArray) objects = g_ptr_array_new ();

      g_ptr_array_add (objects, (gpointer) object);
      cli_list_print_got (context, model, objects, error);
      return CLI_EXIT_DONE;
    }
  print_properties (context, model, object);
  if (g_str_equal (object->kind->noun, "type"))
    print_declared_all (context, model, object);
  return CLI_EXIT_DONE;
}
