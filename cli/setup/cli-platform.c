/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cli-platform.h"
#include "cluster-run.h"

#define DETECT_LIMIT_MS 60000

/* Returns the name of this machine's hypervisor, or NULL on a physical machine. */
static char *
detect_hypervisor (void)
{
  const ClusterRun run = { .argv = CLUSTER_ARGV ("systemd-detect-virt", "--vm") };
  char *name = cluster_run_for_output (&run, DETECT_LIMIT_MS, NULL);

  return name != NULL ? g_strstrip (name) : NULL;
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
