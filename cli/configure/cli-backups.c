/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-backups.h"
#include "cli-json.h"
#include "cli-table.h"
#include "cli-time.h"

static void
add_row (CliTable   *table,
         CliContext *context,
         GVariant   *backup)
{
  const char *path = "";
  guint64 time_us = 0, revision = 0;
  g_autofree char *time = NULL, *number = NULL, *clean = NULL;

  g_variant_lookup (backup, "path", "&s", &path);
  g_variant_lookup (backup, "time", "t", &time_us);
  g_variant_lookup (backup, "revision", "t", &revision);
  time = cli_time_format ((gint64) time_us, g_get_real_time ());
  number = g_strdup_printf ("%" G_GUINT64_FORMAT, revision);
  clean = cli_terminal_clean (&context->out, path);
  cli_table_add (table, time, CLI_COLOUR_NONE);
  cli_table_add (table, number, CLI_COLOUR_NONE);
  cli_table_add (table, clean, CLI_COLOUR_NONE);
}

/**
 * cli_backups_run:
 * @command: a command: a directory of the node that answers, else the usual one
 * @error: as the service answers
 *
 * Lists the backups that could be restored, newest first.
 *
 * Returns: the exit code
 */
CliExit
cli_backups_run (CliCommand  *command,
                 GError     **error)
{
  CliContext *context = command->context;
  const char *directory = command->words[0] != NULL ? command->words[0] : "";
  g_autoptr(CliTable) table = cli_table_new (3);
  g_autoptr(GVariant) reply = cli_context_call (context, "/org/cluster/Cluster", "Cluster", "ListBackups",
                                                g_variant_new ("(sa{sv})", directory, NULL), "(aa{sv})", error);
  g_autoptr(GVariant) backups = reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;

  if (backups == NULL)
    return CLI_EXIT_GENERAL;
  if (cli_context_is_json (context))
    {
      JsonObject *document = cli_json_document ("backup-list");

      cli_json_add (document, cli_context_peek_model (context), "items", backups);
      cli_json_print (context, document);
      return CLI_EXIT_DONE;
    }
  cli_table_add (table, _("TIME"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("REVISION"), CLI_COLOUR_BOLD);
  cli_table_add (table, _("PATH"), CLI_COLOUR_BOLD);
  for (gsize i = 0; i < g_variant_n_children (backups); i++)
    {
      g_autoptr(GVariant) backup = g_variant_get_child_value (backups, i);

      add_row (table, context, backup);
    }
  cli_table_print (table, &context->out, "", !context->options->no_legend);
  return CLI_EXIT_DONE;
}
