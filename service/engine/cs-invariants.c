/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-harmless.h"
#include "cs-invariants.h"
#include "cs-lease.h"
#include "cs-object-keys.h"
#include "cs-ownership.h"
#include "cs-recovery-policy.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * What must be true at the end of every cs_engine_take_actions(). Only test builds check it.
 *
 * An invariant must hold in every legal state: while a restarted service replays the log, in maintenance mode, and for
 * any contents of the database. Its check must change nothing, and may look only at what the step has touched.
 */

/* Aborts unless @holds. @subject is the name of the object that @invariant is about. */
static void
require (gboolean holds, const char *subject, const char *invariant)
{
  if (!holds)
    g_error ("Engine invariant violated for “%s”: %s", subject, invariant);
}

static gboolean
is_up_here (CsResource *resource)
{
  CsResourceState here = cs_engine_resource_run (resource)->here;

  return here == CS_RESOURCE_ONLINE || here == CS_RESOURCE_ONLINE_PENDING;
}

/* Nothing else would wake the engine at @when_us. */
static gboolean
is_armed (CsEngine *self, CsTimerKind kind, const char *id, gint64 when_us)
{
  return when_us <= self->now.steady_us || when_us == G_MAXINT64 || cs_timers_get (self->timers, kind, id) == when_us;
}

static void
check_node (CsEngine *self)
{
  const CsCommits *commits = self->commits;
  const char *id = cs_model_get_local_node_id (self->model);

  require (is_armed (self, CS_TIMER_LEASE, "", self->lease->until_us), id, "the end of the lease has a timer");
  require (g_hash_table_size (commits->pending) > 0
             || (!commits->is_exclusive_busy && commits->shared_busy == 0 && g_hash_table_size (commits->names) == 0),
           id, "only a commit in flight reserves a name or the structure");
  for (guint i = 0; i < self->runs->dirty->len; i++)
    {
      CsGroup *group = cs_model_get_group (self->model, self->runs->dirty->pdata[i]);

      require (group == NULL || cs_engine_group_run (group)->is_dirty, id, "a group on the dirty list is marked dirty");
    }
}

/* These rules keep a group from running on two nodes, as far as one node can tell. */
static void
check_order (CsEngine *self, const CsOrder *order)
{
  CsResource *resource;
  const char *name;

  if (order->kind != CS_ORDER_ONLINE && order->kind != CS_ORDER_PROMOTE && order->kind != CS_ORDER_MIGRATE_PREPARE)
    return;
  resource = cs_model_get_resource (self->model, order->resource_id);
  require (resource != NULL && resource->group != NULL, order->resource_id, "only a resource in a group is started");
  name = cs_resource_get_name (resource);
  require (self->is_settled, name, "nothing is started before the monitors have reattached");
  require (cs_ownership_may_run_here (self, resource->group), name, "only a host of the group starts a resource");
  require (cs_lease_is_held (self) || (order->kind == CS_ORDER_ONLINE && cs_lease_may_restart (self, resource)), name,
           "nothing is started without a lease, except for a restart or a stand-in");
  require (resource->group->stand_in == NULL || cs_harmless_is_group (self->model, resource->group), name,
           "a stand-in starts only what is harmless");
  require (cs_activity_needs_watchdog (self) || cs_lease_is_irrelevant (self, resource->group), name,
           "a node that starts a resource does not count as idle");
  if (order->kind == CS_ORDER_PROMOTE)
    require (cs_clone_get_primary (resource->group->clone, resource->group->node) != NULL, name,
             "only the owner of a primary role promotes its instance");
}

static void
check_own_resource (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  const char *name = cs_resource_get_name (resource);

  require (cs_resource_state_is_down (run->here) ? cs_resource_state_is_down (resource->state)
                                                 : resource->state == run->here,
           name, "the owner shows the state that the resource has there");
  require (run->remains == CS_REMAINS_NONE || run->here == CS_RESOURCE_OFFLINE_PENDING, name,
           "a resource with remains is offline-pending");
  require (run->recovery.step == CS_RECOVERY_KEPT || run->recovery.step == CS_RECOVERY_REPORTING
             || is_armed (self, CS_TIMER_RETRY, resource->id, run->recovery.due_us),
           name, "a delayed restart or a retry has a timer");
  require ((run->recovery.step == CS_RECOVERY_IDLE) == (run->recovery.evidence == CS_EVIDENCE_NONE), name,
           "a step of recovery has evidence");
  require (!cs_recovery_spares (run->recovery.evidence) || run->recovery.step == CS_RECOVERY_REPORTING, name,
           "evidence that permits only a report leads to no other step");
}

/* @group has been reconciled, and nothing has marked it since. */
static void
check_resources (CsEngine *self, CsGroup *group)
{
  const CsLease *lease = self->lease;
  gboolean is_mine = cs_ownership_is_mine (self, group), is_host = cs_ownership_may_run_here (self, group);
  /* A restarted service keeps a guest until it has replayed the log, which may contain its migration. */
  gboolean may_have_copy = is_host || !self->is_settled || cs_engine_group_run (group)->migration.is_host;
  /* Later, a monitor may reattach or OnLeaseLost may change, and the resources then stop in order. */
  gboolean has_lease_just_ended =
    lease->is_over && lease->terminated_us == self->now.steady_us && !cs_lease_keeps (self, group);

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      const char *name = cs_resource_get_name (resource);

      require (!cs_engine_resource_run (resource)->is_touched, name, "a touched resource is in a dirty group");
      require (cs_engine_resource_run (resource)->is_mine == is_mine, name, "every change of owner is handled");
      require (!is_up_here (resource) || may_have_copy, name, "only a host of the group keeps a resource running");
      require (!is_up_here (resource) || !is_host || !has_lease_just_ended, name,
               "the end of the lease terminates every resource");
      if (is_mine)
        check_own_resource (self, resource);
    }
}

static void
check_group (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);
  const char *name = cs_group_get_name (group);
  guint64 revision = cs_engine_get_revision (self, CS_OBJECT_GROUP, group->id, "Owner");
  gboolean is_committing = run->is_change_asked || run->phase.commit != CS_PHASE_COMMIT_NONE;

  /* While a damaged database is fetched again, the tree replays the log from its start, and the model does not follow.
   */
  require (run->token == 0 || run->token == revision || revision == 0 || revision > cs_model_get_revision (self->model),
           name, "the ownership token is the revision of Owner");
  require (!is_committing || g_hash_table_size (self->commits->pending) > 0, name,
           "a group waits only for a commit that is in flight");
  require (run->is_change_asked || (!run->is_turning_back && !run->begins_migration), name,
           "only a pending change of ownership turns a move back or begins a migration");
  require (run->migration.order == 0 || run->migration.work == CS_WORK_ORDERED
             || run->migration.work == CS_WORK_SETTLING,
           name, "a migration awaits an answer only while its order runs");
  require (is_armed (self, CS_TIMER_PENDING, group->id, run->slow_us), name, "a pending group has a timer");
  require (run->is_dirty || (!run->is_dirty_whole && run->touched->len == 0), name,
           "a group with resources to reconcile is dirty");
  if (!run->is_dirty && !cs_group_is_clone (group))
    check_resources (self, group);
}

/* Aborts if an invariant is violated. @group_ids is the set of the groups that this step has reconciled. */
void
cs_invariants_check (CsEngine *self, GHashTable *group_ids)
{
  GHashTableIter iter;
  gpointer id;

  check_node (self);
  for (guint i = 0; i < self->actions->len; i++)
    {
      const CsAction *action = self->actions->pdata[i];

      if (action->kind == CS_ACTION_ORDER)
        check_order (self, action->order);
    }
  g_hash_table_iter_init (&iter, group_ids);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    check_group (self, cs_model_get_group (self->model, id));
}
