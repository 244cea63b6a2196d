/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cli-columns.h"

const CliColumns cli_columns[CLUSTER_N_KINDS] = {
  [CLUSTER_KIND_CLUSTER] = { "Name,FencingState,LocalNode,Coordinator,Version", "Id,ProtocolLevel,Epoch,Revision" },
  [CLUSTER_KIND_QUORUM] = { "Quorate,Votes,NeededVotes,ExpectedVotes,SurvivesNext,Members", "Witness" },
  [CLUSTER_KIND_DATABASE] = { "Revision,Path,Digest", "" },
  [CLUSTER_KIND_SETUP] = { "State", "" },
  [CLUSTER_KIND_NODE] = { "Name,State,Drain,Groups", "Id,Version,Votes,CanHost,Watchdog,Interfaces,StatusInformation" },
  [CLUSTER_KIND_GROUP] = { "Name,State,OwnerNode,PreferredOwners,Resources",
                           "Id,PersistentState,Priority,Hold,AutoFailback,Failures,Reason" },
  [CLUSTER_KIND_RESOURCE] = { "Name,Type,State,Group,OwnerNode",
                              "Id,DependencyExpression,Maintenance,MonitorProcess,StateDetail,Reason" },
  [CLUSTER_KIND_RESOURCE_TYPE] = { "Name,DisplayName,Class,RunAs,Version",
                                   "Module,Resources,PossibleOwners,AdminExtensions" },
  [CLUSTER_KIND_NETWORK] = { "Name,State,Address,Role,Interfaces", "Id,Metric" },
  [CLUSTER_KIND_NETWORK_INTERFACE] = { "Name,State,Node,Network,Adapter,Address,LatencyUs", "Id,LinkState,Peers" },
  [CLUSTER_KIND_FENCE_DEVICE] = { "Name,Agent,State,Nodes", "Id,DelayMs,LastTest" },
  [CLUSTER_KIND_JOB] = { "Id,Kind,Target,State,Progress,Phase", "Started,Deadline,Result" },
  [CLUSTER_KIND_ALERT] = { "Name,State,Method,Target,Severity,Kinds", "Id,TimeoutMs,LastDelivery" },
};
