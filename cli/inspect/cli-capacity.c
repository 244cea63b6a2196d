/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-capacity.h"
#include "cli-json.h"
#include "cli-table.h"

/* `cluster capacity` */

typedef struct
{
  const char *node;
  const char *name;
  guint64 used;
  guint64 size;
  gboolean is_enforced;
} Row;

static void
add_cell (CliTable *table, char *text, CliColour colour)
{
  cli_table_add (table, text, colour);
  g_free (text);
}

static char *
format_amount (const Row *row, guint64 amount)
{
  if (!g_str_equal (row->name, "memory"))
    return g_strdup_printf ("%" G_GUINT64_FORMAT, amount);
  return amount < 1024 ? g_strdup_printf ("%u MiB", (guint) amount)
                       : g_strdup_printf ("%.1f GiB", (double) amount / 1024);
}

static void
add_row (CliTable *table, CliContext *context, const Row *row)
{
  CliColour colour = row->is_enforced && row->used > row->size ? CLI_COLOUR_WARNING : CLI_COLOUR_NONE;

  add_cell (table, cli_terminal_clean (&context->out, row->node), CLI_COLOUR_NONE);
  add_cell (table, cli_terminal_clean (&context->out, row->name), CLI_COLOUR_NONE);
  add_cell (table, format_amount (row, row->size), CLI_COLOUR_NONE);
  add_cell (table, format_amount (row, row->used), colour);
  add_cell (table,
            row->is_enforced ? format_amount (row, row->size - MIN (row->used, row->size)) : g_strdup (_ ("unlimited")),
            colour);
  add_cell (table,
            row->size > 0 ? g_strdup_printf ("%" G_GUINT64_FORMAT "%%", 100 * row->used / row->size) : g_strdup ("-"),
            colour);
}

/* Fills @table, and returns the same rows as an aa{sv}. */
static GVariant *
collect (CliContext *context, CliModel *model, CliTable *table)
{
  g_autoptr (GPtrArray) nodes = cli_model_list (model, cluster_kind_find ("node"));
  g_auto (GVariantBuilder) items = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));

  for (guint i = 0; i < nodes->len; i++)
    {
      const CliObject *node = nodes->pdata[i];
      g_autoptr (GVariantIter) load = NULL;
      Row row = { .node = cli_object_get_name (node) };

      g_variant_lookup (node->properties, "Load", "a{s(ttb)}", &load);
      while (load != NULL && g_variant_iter_next (load, "{&s(ttb)}", &row.name, &row.used, &row.size, &row.is_enforced))
        {
          add_row (table, context, &row);
          g_variant_builder_add_parsed (&items,
                                        "{'node': <%s>, 'name': <%s>, 'size': <%t>, 'used': <%t>, 'enforced': <%b>}",
                                        row.node, row.name, row.size, row.used, row.is_enforced);
        }
    }
  return g_variant_ref_sink (g_variant_builder_end (&items));
}

CliExit
cli_capacity_run (CliCommand *command, GError **error)
{
  static const char *const headings[] = { N_ ("NODE"), N_ ("CAPACITY"), N_ ("SIZE"),
                                          N_ ("USED"), N_ ("FREE"),     N_ ("LOAD") };
  CliContext *context = command->context;
  CliModel *model = cli_context_get_model (context, error);
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings));
  g_autoptr (GVariant) items = NULL;

  if (model == NULL)
    return CLI_EXIT_GENERAL;
  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    cli_table_add (table, _ (headings[i]), CLI_COLOUR_BOLD);
  items = collect (context, model, table);
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("capacity");

      cli_json_add (document, NULL, "items", items);
      cli_json_print (context, document);
    }
  else if (g_variant_n_children (items) > 0)
    cli_table_print (table, &context->out, "", !context->options->no_legend);
  else
    cli_terminal_print (
      &context->err, CLI_COLOUR_NONE, "%s\n",
      _ ("No group needs a capacity. To set a demand, run: cluster group set GROUP Demands=memory=4G"));
  return CLI_EXIT_DONE;
}
