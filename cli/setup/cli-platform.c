/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-platform.h"

/* Returns the name of this machine's hypervisor, or NULL on a physical machine. */
static char *
detect_hypervisor (void)
{
  const char *arguments[] = { "systemd-detect-virt", "--vm", NULL };
  g_autofree char *name = NULL;
  int status = -1;

  g_spawn_sync (NULL, (char **) arguments, NULL, G_SPAWN_SEARCH_PATH | G_SPAWN_STDERR_TO_DEV_NULL, NULL, NULL, &name,
                NULL, &status, NULL);
  return status == 0 ? g_strdup (g_strstrip (name)) : NULL;
}

/* On a virtual machine, says what that means for a new cluster. It says nothing about a cluster on another machine. */
void
cli_platform_describe (CliContext *context)
{
  g_autofree char *hypervisor = context->options->host == NULL ? detect_hypervisor () : NULL;

  if (hypervisor != NULL)
    cli_terminal_print (
      &context->out, CLI_COLOUR_NONE,
      _ (
        "This is a virtual machine (%s). Put the nodes on different hosts. A watchdog does not count as fencing here, because it pauses with the machine: groups with disks, guests or programs of your own need the hypervisor's fence agent.\n"
        "If the machines are live-migrated or snapshotted, run: cluster cluster set Detection=relaxed\n"
        "If a cloud provider may pause them for 30 s, run: cluster cluster set Detection=cloud\n"),
      hypervisor);
}
