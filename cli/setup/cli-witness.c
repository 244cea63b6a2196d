/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-change.h"
#include "cli-witness.h"
#include "cluster-spelling.h"

/**
 * cli_witness_run:
 * @command: a command: a kind of witness, and NAME=VALUE words that are given as strings
 * @error: %CLI_EXIT_USAGE; as cli_change_run()
 *
 * Chooses the witness.
 *
 * Returns: the exit code
 */
CliExit
cli_witness_run (CliCommand  *command,
                 GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  g_auto(GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  g_autofree char *kind = cluster_spelling_find_choice (command->verb->arguments[0].nouns, command->words[0]);

  for (guint i = 1; command->words[i] != NULL; i++)
    {
      g_auto(GStrv) parts = g_strsplit (command->words[i], "=", 2);

      if (parts[0] == NULL || parts[1] == NULL)
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not in the form NAME=VALUE"), command->words[i]);
          return CLI_EXIT_USAGE;
        }
      g_variant_dict_insert (&properties, cluster_spelling_is_property ("Path", parts[0]) ? "Path" : parts[0], "s", parts[1]);
    }
  g_ptr_array_add (calls, cli_call_new (cluster_kind_find ("quorum"), "/org/cluster/Cluster", "quorum", "SetWitness",
                                        g_variant_new ("(s@a{sv})", kind != NULL ? kind : command->words[0],
                                                       g_variant_dict_end (&properties))));
  return cli_change_run (command, calls, TRUE, error);
}
