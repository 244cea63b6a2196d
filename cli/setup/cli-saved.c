/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-json.h"
#include "cli-saved.h"
#include "cli-table.h"

/* Saved connections, which `cluster -C` and the Administrator have in common. */

static JsonArray *
make_array (const char *const *texts)
{
  JsonArray *array = json_array_new ();

  for (; *texts != NULL; texts++)
    json_array_add_string_element (array, *texts);
  return array;
}

static void
print_json (CliContext *context,
            GPtrArray  *saved)
{
  JsonObject *document = cli_json_document ("connection-list");
  JsonArray *items = json_array_new ();

  for (guint i = 0; i < saved->len; i++)
    {
      JsonObject *item = json_object_new ();

      json_object_set_string_member (item, "name", cluster_remote_get_name (saved->pdata[i]));
      json_object_set_array_member (item, "hosts", make_array (cluster_remote_get_hosts (saved->pdata[i])));
      json_object_set_array_member (item, "addresses", make_array (cluster_remote_get_addresses (saved->pdata[i])));
      json_object_set_string_member (item, "last_host", cluster_remote_get_host (saved->pdata[i]));
      json_array_add_object_element (items, item);
    }
  json_object_set_array_member (document, "items", items);
  cli_json_print (context, document);
}

static void
add_cell (CliContext        *context,
          CliTable          *table,
          const char *const *texts)
{
  g_autofree char *joined = g_strjoinv (", ", (char **) texts), *clean = cli_terminal_clean (&context->out, joined);

  cli_table_add (table, *clean != '\0' ? clean : "-", CLI_COLOUR_NONE);
}

/**
 * cli_saved_run_list:
 * @command: a command
 * @error: the file cannot be read
 *
 * Lists the saved connections. Connects to none.
 *
 * Returns: the exit code
 */
CliExit
cli_saved_run_list (CliCommand  *command,
                    GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(GPtrArray) saved = cluster_remote_list_saved (error);
  g_autoptr(CliTable) table = cli_table_new (3);

  if (saved == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      print_json (context, saved);
      return CLI_EXIT_DONE;
    }
  cli_table_add (table, _("NAME"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("HOSTS"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("OTHER ADDRESSES"), CLI_COLOUR_BOLD);
  for (guint i = 0; i < saved->len; i++)
    {
      const char *name[] = { cluster_remote_get_name (saved->pdata[i]), NULL };

      add_cell (context, table, name);
      add_cell (context, table, cluster_remote_get_hosts (saved->pdata[i]));
      add_cell (context, table, cluster_remote_get_addresses (saved->pdata[i]));
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  return CLI_EXIT_DONE;
}

/**
 * cli_saved_run_add:
 * @command: a command: a name, and nodes
 * @error: %CLI_EXIT_UNREACHABLE: none of them answers, and nothing is saved
 *
 * Connects to a cluster, and saves the way there.
 *
 * Returns: the exit code
 */
CliExit
cli_saved_run_add (CliCommand  *command,
                   GError     **error)
{
  CliContext *context = command->context;
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *const *) command->words + 1);
  const CliObject *cluster;
  CliModel *model;

  g_clear_pointer (&context->connection, cli_connection_free);
  context->connection = cli_connection_open_remote (remote, error);
  model = context->connection != NULL ? cli_context_get_model (context, error) : NULL;
  if (model == NULL || !cluster_remote_save (remote, command->words[0], error))
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    return cli_saved_run_list (command, error);
  cluster = cli_model_get_single (model, "cluster");
  cli_terminal_print (&context->err, CLI_COLOUR_NONE, _("Connection saved. “cluster -C %s” now connects to cluster %s "
                                                        "through %s\n"), command->words[0],
                      cluster != NULL ? cli_object_get_name (cluster) : _("(not created yet)"), cluster_remote_get_host (remote));
  return CLI_EXIT_DONE;
}

/**
 * cli_saved_run_remove:
 * @command: a command: names
 * @error: %CLUSTER_ERROR_NOT_FOUND
 *
 * Forgets saved connections.
 *
 * Returns: the exit code
 */
CliExit
cli_saved_run_remove (CliCommand  *command,
                      GError     **error)
{
  for (guint i = 0; command->words[i] != NULL; i++)
    {
      g_autoptr(GError) fault = NULL;

      if (cluster_remote_delete_saved (command->words[i], &fault)
          || (command->context->options->if_exists && cli_exit_from_error (fault) == CLI_EXIT_NOT_FOUND))
        continue;
      g_propagate_error (error, g_steal_pointer (&fault));
      return CLI_EXIT_GENERAL;
    }
  return cli_context_is_json (command->context) ? cli_saved_run_list (command, error) : CLI_EXIT_DONE;
}
