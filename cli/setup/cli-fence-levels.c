/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-change.h"
#include "cli-fence-levels.h"

/**
 * cli_fence_levels_run:
 * @command: a command: a node, and a word a level with commas between the devices
 * @error: as cli_change_run()
 *
 * Chooses the fence devices of a node.
 *
 * Returns: the exit code
 */
CliExit
cli_fence_levels_run (CliCommand  *command,
                      GError     **error)
{
  g_autoptr(GPtrArray) calls = g_ptr_array_new_with_free_func ((GDestroyNotify) cli_call_free);
  const CliObject *node = cli_call_find_object (command, &command->verb->arguments[0], command->words[0], error);
  GVariantBuilder levels;

  if (node == NULL)
    return CLI_EXIT_NOT_FOUND;
  g_variant_builder_init (&levels, G_VARIANT_TYPE ("aas"));
  for (guint i = 1; command->words[i] != NULL; i++)
    {
      g_auto(GStrv) devices = g_strsplit (command->words[i], ",", -1);

      g_variant_builder_add (&levels, "^as", devices);
    }
  g_ptr_array_add (calls, cli_call_new_for_object (node, "SetFenceLevels", g_variant_new ("(aas)", &levels)));
  return cli_change_run (command, calls, TRUE, error);
}
