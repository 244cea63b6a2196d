/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-adopt.h"
#include "cli-verbs-private.h"
#include "cli-volume.h"

/* clang-format off */
#define GROUP OBJECT ("group", "GROUP")
#define NODE OBJECT ("node", "NODE")

const CliVerb cli_verbs_volume[] = {
  { "volume", "list", NULL, cli_volume_run_list, { { CLI_ARGUMENT_NONE } }, 0, NULL,
    N_("List the replicated volumes, including those of deleted groups."), "volume list" },
  { "volume", "show", NULL, cli_volume_run_show, { GROUP }, 0, NULL,
    N_("Show the volume of a group, and the state of each copy."), "volume show Files" },
  { "volume", "pool", "Cluster.SetAttribute", cli_volume_run_pool, { NODE, TEXT ("VOLUME-GROUP|DISK") }, CHANGE, NULL,
    N_("Name the LVM volume group or the empty disk in which a node keeps its copies, instead of a file."),
    "volume pool A vg0\nvolume pool B /dev/disk/by-id/wwn-0x5000c500a1b2c3d4" },
  { "volume", "add", "Group.Replicate", cli_adopt_run_addition,
    { GROUP, { CLI_ARGUMENT_TEXT, NULL, "DIRECTORY", CLI_ARGUMENT_OPTIONAL | CLI_ARGUMENT_MANY } },
    CLI_OPTION_VOLUME | CLI_OPTION_PLAN | CLI_OPTION_YES | CLI_OPTION_STRICT | CLI_OPTION_REASON, NULL,
    N_("Copy directories, or the local data, to the volume of a running group. A group without a volume gets one. It restarts once."),
    "volume add Files /srv/projects\nvolume add SQL --size=20G --plan" },
  { "volume", "grow", "Resource.SetPrivateProperties", cli_volume_run_grow, { GROUP, TEXT ("SIZE") }, CHANGE, NULL,
    N_("Grow a volume and its file system while they are in use."), "volume grow Files 40G" },
  { "volume", "replace", NULL, cli_volume_run_replace, { GROUP, NODE, MAYBE_OBJECT ("node", "NEW-NODE") }, CLI_OPTION_YES, NULL,
    N_("Give up the copy on a node, and make a new one there or on another node."),
    "volume replace Files B\nvolume replace Files B C" },
  { "volume", "verify", NULL, cli_volume_run_verify, { GROUP }, 0, NULL,
    N_("Start a comparison of the two copies. A difference is listed as a problem."), "volume verify Files" },
  { "volume", "use", NULL, cli_volume_run_use, { GROUP, NODE }, CLI_OPTION_YES, NULL,
    N_("Continue with the copy on a node, when the cluster cannot choose. The other copy is overwritten."),
    "volume use Files A" },
  { "volume", "delete", NULL, cli_volume_run_delete, { TEXT ("NAME") }, CLI_OPTION_YES | CLI_OPTION_NODE, NULL,
    N_("Destroy the volume of a deleted group. Of a volume that is in use, destroy only the replaced copies."),
    "volume delete Files" },
  { NULL },
};
/* clang-format on */
