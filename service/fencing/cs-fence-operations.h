/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Where cluster-fence listens; systemd holds the socket, which only the service's user may open. */
#define CS_FENCE_SOCKET CLUSTER_RUN_DIR "-fence.socket"

/*
 * Three operations fence a node. `off` powers it off, or resets it if the agent cannot do more. `hold-off` never falls back to a reset. `reboot` is
 * like `off`, but resets the node if the agent prefers that. The result has `rebooted` (b) when no `on` has to follow.
 * `sbd` runs no agent: it succeeds if the sbd daemon of this node would obey the device. The result has `weak` (b), about its watchdog.
 * The service withdraws a request by shutting down the sending half of its connection. The agent is then killed.
 */

/* Operation, agent, name of the node, plug, time limit in ms (0: from the agent's timeouts), parameters; then a #ClusterError and one more, or 0, a message, what came of it. */
#define CS_FENCE_REQUEST_TYPE G_VARIANT_TYPE ("(ssssua{ss})")
#define CS_FENCE_ANSWER_TYPE G_VARIANT_TYPE ("(usa{sv})")

/**
 * CsFencePlaces:
 * @agents: folder of the agents
 * @secrets: folder of the secrets
 * @known: version of an agent → what it said of itself, #CsFenceMetadata
 */
typedef struct
{
  const char *agents;
  const char *secrets;
  GHashTable *known;
} CsFencePlaces;

GVariant *cs_fence_operations_run (const CsFencePlaces *places, GVariant *request, int caller_fd, GError **error);

G_END_DECLS
