/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

/* What the success of a fence agent proves. */
typedef enum
{
  CLUSTER_FENCE_PROOF_UNKNOWN, /* the agent is not in the table, so its metadata decides */
  CLUSTER_FENCE_PROOF_POWER,   /* the device reports that the machine is off */
  CLUSTER_FENCE_PROOF_RESET,   /* a reset was sent; the power state cannot be read back */
  CLUSTER_FENCE_PROOF_SBD,     /* a message is on a disk; it stops the node only if the node runs sbd */
  CLUSTER_FENCE_PROOF_FABRIC,  /* the node has lost access to storage or a network, and still runs */
  CLUSTER_FENCE_PROOF_CRASH,   /* the node had crashed already; the agent cannot stop one that has not */
  CLUSTER_FENCE_PROOF_NONE,    /* nothing about the machine */
  CLUSTER_FENCE_PROOF_DUMMY,   /* nothing, but the agent is accepted for experiments */
} ClusterFenceProof;

ClusterFenceProof cluster_fence_agent_get_proof (const char *agent);
gboolean cluster_fence_agent_cuts_power (const char *agent);
gboolean cluster_fence_agent_needs_node_power (const char *agent);
gboolean cluster_fence_agent_may_be_slow (const char *agent);
gboolean cluster_fence_agent_may_misreport_off (const char *agent);
gboolean cluster_fence_agent_is_silent (const char *agent);
GStrv cluster_fence_agent_list_targets (const char *agent, GHashTable *parameters, const char *plug);
gboolean cluster_fence_parameter_voids_proof (const char *agent, const char *name, const char *value);
gboolean cluster_fence_parameter_is_withheld (const char *agent, const char *name);
