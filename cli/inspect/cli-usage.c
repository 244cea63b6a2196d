/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-json.h"
#include "cli-table.h"
#include "cli-usage.h"
#include "cluster-duration.h"

/* `cluster node usage` and `cluster resource usage`. */

#define TIMEOUT_MS 3000

static GVariant *
fetch (CliContext *context, const CliObject *object, const char *interface, GError **error)
{
  g_autoptr (GVariant) reply = cli_context_call (
    context, object->path, interface, "GetUsage",
    g_variant_new_parsed ("({'history': <%b>, 'timeout-ms': <%u>},)", cli_context_is_json (context), TIMEOUT_MS),
    "(a{sv})", error);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

static void
add_cell (CliTable *table, char *text)
{
  cli_table_add (table, text != NULL ? text : "-", CLI_COLOUR_NONE);
  g_free (text);
}

static char *
format_bytes (GVariantDict *usage, const char *key)
{
  guint64 bytes;

  return g_variant_dict_lookup (usage, key, "t", &bytes) ? g_format_size_full (bytes, G_FORMAT_SIZE_IEC_UNITS) : NULL;
}

/* @answer is NULL for a node that has not answered. */
static void
add_row (CliTable *table, CliContext *context, const CliObject *object, GVariant *answer)
{
  g_autoptr (GVariantDict) usage = g_variant_dict_new (answer);
  guint64 uptime_us;
  guint n_cpus;
  double cpu;

  add_cell (table, cli_terminal_clean (&context->out, cli_object_get_name (object)));
  add_cell (table, g_variant_dict_lookup (usage, "cpu", "d", &cpu) ? g_strdup_printf ("%.0f%%", cpu * 100) : NULL);
  add_cell (table, g_variant_dict_lookup (usage, "cpus", "u", &n_cpus) ? g_strdup_printf ("%u", n_cpus) : NULL);
  add_cell (table, format_bytes (usage, "memory-used"));
  add_cell (table, format_bytes (usage, "memory-total"));
  add_cell (
    table,
    g_variant_dict_lookup (usage, "uptime", "t", &uptime_us)
      ? cluster_duration_format (
          (gint64) (uptime_us - uptime_us % (uptime_us < G_TIME_SPAN_HOUR ? G_TIME_SPAN_SECOND : G_TIME_SPAN_MINUTE)))
      : NULL);
}

static void
add_item (JsonArray *items, CliModel *model, const CliObject *object, GVariant *answer, const GError *error)
{
  JsonObject *item = json_object_new ();

  json_object_set_object_member (item, "object", cli_json_reference (model, object->path));
  if (answer != NULL)
    cli_json_add (item, model, "usage", answer);
  else
    json_object_set_string_member (item, "error", error->message);
  json_array_add_object_element (items, item);
}

static CliExit
print_objects (CliContext *context, GPtrArray *objects, const char *interface, GError **error)
{
  static const char *const headings[] = { N_ ("NAME"),   N_ ("CPU"),   N_ ("CPUS"),
                                          N_ ("MEMORY"), N_ ("TOTAL"), N_ ("UPTIME") };
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings));
  g_autoptr (JsonArray) items = json_array_new ();
  g_autoptr (GError) problem = NULL;
  gboolean has_answer = FALSE;
  JsonObject *document;

  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    cli_table_add (table, _ (headings[i]), CLI_COLOUR_BOLD);
  for (guint i = 0; i < objects->len; i++)
    {
      g_autoptr (GVariant) answer = NULL;

      g_clear_error (&problem);
      answer = fetch (context, objects->pdata[i], interface, &problem);
      has_answer |= answer != NULL;
      add_row (table, context, objects->pdata[i], answer);
      add_item (items, context->model, objects->pdata[i], answer, problem);
    }
  if (!has_answer && problem != NULL)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return CLI_EXIT_GENERAL;
    }
  if (!cli_context_is_json (context))
    {
      cli_table_print (table, &context->out, "", !context->options->no_legend);
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("usage");
  json_object_set_array_member (document, "items", g_steal_pointer (&items));
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

/* Fails only if no object has answered. */
CliExit
cli_usage_run (CliCommand *command, GError **error)
{
  const CliKind *kind = cluster_kind_find (command->verb->noun);
  CliModel *model = cli_context_open_model (command->context, error);
  g_autoptr (GPtrArray) objects = NULL;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  objects = command->words[0] == NULL ? cli_model_list (model, kind) : g_ptr_array_new ();
  if (command->words[0] != NULL)
    {
      const CliObject *object = cli_model_find (model, kind->noun, command->words[0], error);

      if (object == NULL)
        return CLI_EXIT_GENERAL;
      g_ptr_array_add (objects, (gpointer) object);
    }
  return print_objects (command->context, objects, kind->name, error);
}
