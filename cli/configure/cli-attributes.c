/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-attributes.h"
#include "cli-change.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cli-time.h"
#include "cluster-lookup.h"

/* The verbs of `cluster attribute`. Without --node they act on the cluster-wide value. */

/* `attribute set NAME VALUE` and `attribute delete NAME` */
CliExit
cli_attributes_run_change (CliCommand *command, GError **error)
{
  const CliOptions *given = command->context->options;
  const char *node = given->node != NULL ? given->node : "", *name = command->words[0], *value = command->words[1];
  g_autoptr (GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_autofree char *reference = *node != '\0' ? g_strconcat ("node/", node, NULL) : g_strdup ("cluster");
  g_auto (GVariantDict) options = G_VARIANT_DICT_INIT (NULL);
  gint64 delay_us = 0;
  CliCall *call;

  if (given->delay != NULL && !cli_time_parse_duration (given->delay, G_USEC_PER_SEC, &delay_us, error))
    return CLI_EXIT_USAGE;
  if (given->delay != NULL)
    g_variant_dict_insert (&options, "delay-ms", "u", (guint) MIN (delay_us / 1000, G_MAXUINT32));
  if (given->lifetime != NULL)
    g_variant_dict_insert (&options, "lifetime", "s", given->lifetime);
  call = cli_call_new (cluster_kind_find ("cluster"), "/org/cluster/Cluster", reference,
                       value != NULL ? "SetAttribute" : "DeleteAttribute",
                       value != NULL ? g_variant_new ("(sss)", node, name, value) : g_variant_new ("(ss)", node, name));
  call->options = g_variant_ref_sink (g_variant_dict_end (&options));
  g_ptr_array_add (calls, call);
  return cli_change_run (command, calls, TRUE, error);
}

/* Returns: (transfer full) (nullable): `aa{sv}` */
static GVariant *
fetch (CliContext *context, const char *node, const char *name, GError **error)
{
  g_autoptr (GVariant) reply = NULL;
  GVariantDict options;

  g_variant_dict_init (&options, NULL);
  if (node != NULL)
    g_variant_dict_insert (&options, "node", "s", node);
  if (name != NULL)
    g_variant_dict_insert (&options, "name", "s", name);
  reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "ListAttributes",
                            g_variant_new ("(@a{sv})", g_variant_dict_end (&options)), "(aa{sv})", error);
  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

CliExit
cli_attributes_run_get (CliCommand *command, GError **error)
{
  CliContext *context = command->context;
  const char *node = context->options->node != NULL ? context->options->node : "", *name = command->words[0];
  g_autoptr (GVariant) items = fetch (context, node, name, error), item = NULL;
  JsonObject *document;

  if (items == NULL)
    return CLI_EXIT_GENERAL;
  if (g_variant_n_children (items) == 0)
    {
      if (*node != '\0')
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND, _ ("Attribute “%s” is not set"), name);
      else
        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_NOT_FOUND,
                     _ ("Attribute “%s” has no cluster-wide value. For the value of a node, add --node=NODE"), name);
      return CLI_EXIT_NOT_FOUND;
    }
  item = g_variant_get_child_value (items, 0);
  if (!cli_context_is_json (context))
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "%s\n", cluster_lookup_text (item, "value"));
      return CLI_EXIT_DONE;
    }
  document = cli_json_document ("attribute");
  cli_json_add (document, NULL, "item", item);
  cli_json_print (context, document);
  return CLI_EXIT_DONE;
}

static void
add_row (CliTable *table, CliContext *context, GVariant *item)
{
  const char *node = cluster_lookup_text (item, "node"), *lifetime = cluster_lookup_text (item, "lifetime");
  gboolean is_configured = FALSE;
  const char *cells[] = { *node != '\0' ? node : _ ("(cluster)"), cluster_lookup_text (item, "name"),
                          cluster_lookup_text (item, "value"), lifetime, "" };

  g_variant_lookup (item, "configured", "b", &is_configured);
  if (!g_str_equal (lifetime, "private")
      && !g_str_equal (cluster_lookup_text (item, "effective"), cluster_lookup_text (item, "value")))
    cells[4] = _ ("damped, not in effect yet");
  else if (is_configured)
    cells[4] = _ ("configured");
  for (guint i = 0; i < G_N_ELEMENTS (cells); i++)
    {
      g_autofree char *clean = cli_terminal_clean (&context->out, cells[i]);

      cli_table_add (table, clean, CLI_COLOUR_NONE);
    }
}

CliExit
cli_attributes_run_list (CliCommand *command, GError **error)
{
  static const char *const headings[] = { N_ ("NODE"), N_ ("NAME"), N_ ("VALUE"), N_ ("LIFETIME"), N_ ("NOTE") };
  CliContext *context = command->context;
  g_autoptr (GVariant) items = fetch (context, context->options->node, command->words[0], error);
  g_autoptr (CliTable) table = cli_table_new (G_N_ELEMENTS (headings));

  if (items == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("attribute-list");

      cli_json_add (document, NULL, "items", items);
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  for (guint i = 0; i < G_N_ELEMENTS (headings); i++)
    cli_table_add (table, _ (headings[i]), CLI_COLOUR_BOLD);
  for (gsize i = 0; i < g_variant_n_children (items); i++)
    {
      g_autoptr (GVariant) item = g_variant_get_child_value (items, i);

      add_row (table, context, item);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  return CLI_EXIT_DONE;
}
