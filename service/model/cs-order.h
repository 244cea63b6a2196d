/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CsOrderKind:
 * @CS_ORDER_ONLINE: start the resource; answered by states `online-pending`…, at last online or failed
 * @CS_ORDER_OFFLINE: stop it gracefully; at last offline or failed
 * @CS_ORDER_TERMINATE: stop it at once; at last offline. Overtakes a running online or offline, whose outcome is then not reported
 * @CS_ORDER_CANCEL: ask a pending online or offline to end early
 * @CS_ORDER_UPDATE: new configuration for a resource that is online (intervals, maintenance, private properties that need no restart)
 * @CS_ORDER_CLOSE: the resource was deleted, or is to leave this monitor: forget it
 * @CS_ORDER_PROBE: check whether a copy runs on this node; answered by exactly one %CS_REPORT_PROBED. Probes have their own run numbers
 * @CS_ORDER_PROMOTE: make an online replica the primary
 * @CS_ORDER_DEMOTE: make an online primary a replica
 * @CS_ORDER_NOTIFY: tell an online instance of a clone about a transition
 * @CS_ORDER_MIGRATE_PREPARE: on the target of a live migration: admit the incoming copy. The resource stays offline
 * @CS_ORDER_MIGRATE_TO: on the source: transfer the online resource, with %CS_REPORT_MIGRATION_PROGRESS. The resource stays online, but it is not
 *   checked until an answer says %CS_COPY_RUNNING. Success always comes with %CS_COPY_DEPARTED
 * @CS_ORDER_MIGRATE_SETTLE: on either node, in any state: cancel the transfer, stop admitting copies, and find out what the node holds
 *
 * Promote, demote and notify are role orders. They have their own run numbers and do not change the state of the resource. The monitor runs them one at a time,
 * in order, and answers each with exactly one %CS_REPORT_ANSWERED, also when the resource is not online or its monitor dies.
 *
 * The three migration orders follow the same rules, and are answered by %CS_REPORT_MIGRATION_ANSWERED. Ordinary orders end a migration. Online with
 * Resume resumes or adopts the node's copy, and fails if there is none. Offline cleans up after a departed copy. Terminate with a config discards a copy.
 */
typedef enum
{
  CS_ORDER_ONLINE,
  CS_ORDER_OFFLINE,
  CS_ORDER_TERMINATE,
  CS_ORDER_CANCEL,
  CS_ORDER_UPDATE,
  CS_ORDER_CLOSE,
  CS_ORDER_PROBE,
  CS_ORDER_PROMOTE,
  CS_ORDER_DEMOTE,
  CS_ORDER_NOTIFY,
  CS_ORDER_MIGRATE_PREPARE,
  CS_ORDER_MIGRATE_TO,
  CS_ORDER_MIGRATE_SETTLE,
} CsOrderKind;

#define CS_ORDER_N_KINDS (CS_ORDER_MIGRATE_SETTLE + 1)

static inline gboolean
cs_order_kind_is_role (CsOrderKind kind)
{
  return kind == CS_ORDER_PROMOTE || kind == CS_ORDER_DEMOTE || kind == CS_ORDER_NOTIFY;
}

static inline gboolean
cs_order_kind_is_migration (CsOrderKind kind)
{
  return kind == CS_ORDER_MIGRATE_PREPARE || kind == CS_ORDER_MIGRATE_TO || kind == CS_ORDER_MIGRATE_SETTLE;
}

/**
 * CsOrder:
 * @kind: what to do
 * @run: number of this order; each report it causes carries it. Rises for each resource
 * @resource_id: whose
 * @config: (nullable): for online, update: `a{sv}` with all that the monitor needs:
 *   Name s, Type s, Group s (its name), Node s (its name), SeparateMonitor b, PendingTimeoutMs u, DeadlockTimeoutMs u,
 *   LooksAlivePollIntervalMs u, IsAlivePollIntervalMs u, Maintenance b, Private a{sv}; when it has some: Checkpoints, %CS_CHECKPOINT_GIVEN_TYPE;
 *   when it has a HealthCheck: Check a{sv}, with Target s, IntervalMs u, TimeoutMs u, Misses u, Action s, Id s (of this configuration), HasPassed b (with that
 *   Id) and Address s (for an empty host); AwaitCheck b (a start waits for the first pass);
 *   of what a dead monitor has left, also for terminate: Started a{sv}, which is Private as it was at the start;
 *   for online: RecentlyOnline b, see cluster_resource_was_recently_online(), MayOverlap b, see cluster_resource_may_overlap(),
 *   and Priority u, by which starts take turns;
 *   ServedPaths as (it can get a deadline, and containers with these mounts belong to it); Frozen b (for a monitor of 0.5);
 *   for online and update: AcceptRole b (a check that finds the other role reports the state again, instead of a failure);
 *   for terminate: Confirmed b, see cs_order_is_confirmed();
 *   for online and offline of a copy that a probe found: Found b; for these and for probe: NodeAddresses as, Disks as, and Twin b (another resource with the
 *   same identifying properties belongs on this node);
 *   for a probe of an online resource: HealthCheck b (run the thorough check, and adopt no role);
 *   for the probe of a review: Routine b (it is no deadlock until an order waits for it);
 *   for a probe that calls the review instead: Review s (the resource's ID), Disks as, Running b, MayLackStorage b, MayLackProviders b, NeedsOnlyDisks b
 *   and CanMigrate b. A %CS_REPORT_REVIEWED answers it;
 *   for an instance of a clone, in every order that has a config: Clone a{sv}, see below;
 *   for migration orders, and for online with Resume b: the keys of online, MigrationSource s and MigrationTarget s (node names), and
 *   MigrationAddress s (the target's cluster address);
 *   for notify: Phase s (`pre` or `post`) and Action s (`start`, `stop`, `promote` or `demote`). Role orders need no other keys
 *
 * What the engine wants of a resource monitor.
 *
 * `Clone` has MaxInstances u, MaxPrimaries u (0: the clone has no primary role), Notify b (true if absent), Addresses a{ss} (node name to its first cluster address),
 * AllAddresses a{sas} (to all of them, beginning with the one to use now), VirtualAddresses a(su) (the address and PrefixLength, or 0, of each
 * virtual IP address of the clone, and of the groups of addresses that run with it), TunnelIds a{su} (the ID of each node; only while replication is to be
 * encrypted), and lists of node
 * names, each `as` and empty if absent: Nodes (may run an instance), Active (run one), Primaries, and the current transition in Starting, Stopping,
 * Promoting and Demoting. Active and Primaries describe the state before that transition, also in a `post` notification. The module sees the latest
 * `Clone` that any order carried. Name and Group are the names that the user gave.
 */
typedef struct
{
  CsOrderKind kind;
  guint64 run;
  char *resource_id;
  GVariant *config;
  gboolean is_recovery; /* it stops a resource that has failed its health check; monitors are not told */
} CsOrder;

CsOrder *cs_order_new  (CsOrderKind kind, const char *resource_id, guint64 run, GVariant *config);
gboolean cs_order_is_confirmed (const CsOrder *order);
void     cs_order_free (CsOrder *order);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsOrder, cs_order_free)

G_END_DECLS
