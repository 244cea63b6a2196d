/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-kind.h"

/* Ended by an entry without a noun. */
const CliKind cli_kinds[] = {
  { "cluster", "Cluster", "/org/cluster/Cluster", "Name,FencingState,LocalNode,Coordinator,Version",
    "Id,ProtocolLevel,Epoch,Revision" },
  { "quorum", "Quorum", "/org/cluster/Cluster", "Quorate,Votes,NeededVotes,ExpectedVotes,SurvivesNext,Members",
    "Witness" },
  { "database", "Database", "/org/cluster/Database", "Revision,Path,Digest", "" },
  { "setup", "Setup", "/org/cluster/Setup", "State", "" },
  { "node", "Node", "/org/cluster/node/", "Name,State,Drain,Groups",
    "Id,Version,Votes,CanHost,Watchdog,Interfaces,StatusInformation" },
  { "group", "Group", "/org/cluster/group/", "Name,State,OwnerNode,PreferredOwners,Resources",
    "Id,PersistentState,Priority,Hold,AutoFailback,Failures,Reason" },
  { "resource", "Resource", "/org/cluster/resource/", "Name,Type,State,Group,OwnerNode",
    "Id,DependencyExpression,Maintenance,MonitorProcess,StateDetail,Reason" },
  { "type", "ResourceType", "/org/cluster/resource_type/", "Name,DisplayName,Class,RunAs,Version",
    "Module,Resources,PossibleOwners,AdminExtensions" },
  { "network", "Network", "/org/cluster/network/", "Name,State,Address,Role,Interfaces", "Id,Metric" },
  { "interface", "NetworkInterface", "/org/cluster/network_interface/", "Name,State,Node,Network,Adapter,Address,LatencyUs",
    "Id,LinkState,Peers" },
  { "fence", "FenceDevice", "/org/cluster/fence_device/", "Name,Agent,State,Nodes", "Id,DelayMs,LastTest" },
  { "operation", "Job", "/org/cluster/job/", "Id,Kind,Target,State,Progress,Phase", "Started,Deadline,Result" },
  { NULL },
};

/**
 * cli_kind_find:
 * @noun: what the command line calls it
 *
 * Returns: (nullable) (transfer none): the kind
 */
const CliKind *
cli_kind_find (const char *noun)
{
  for (const CliKind *kind = cli_kinds; kind->noun != NULL; kind++)
    if (g_str_equal (kind->noun, noun))
      return kind;
  return NULL;
}

/**
 * cli_kind_find_for_path:
 * @path: path of an object
 *
 * Returns: (nullable) (transfer none): its kind; that of /org/cluster/Cluster is `cluster`
 */
const CliKind *
cli_kind_find_for_path (const char *path)
{
  for (const CliKind *kind = cli_kinds; kind->noun != NULL; kind++)
    if (cli_kind_is_single (kind) ? g_str_equal (path, kind->path) : g_str_has_prefix (path, kind->path))
      return kind;
  return NULL;
}

/**
 * cli_kind_is_single:
 * @self: a kind
 *
 * Returns: whether there is one object only of this kind
 */
gboolean
cli_kind_is_single (const CliKind *self)
{
  return !g_str_has_suffix (self->path, "/");
}

/**
 * cli_kind_get_interface:
 * @self: a kind
 *
 * Returns: (transfer full): the full name of its interface
 */
char *
cli_kind_get_interface (const CliKind *self)
{
  return g_strconcat ("org.cluster.", self->interface, NULL);
}
