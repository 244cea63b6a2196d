/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-colocation.h"
#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-failover.h"
#include "cs-fitness.h"
#include "cs-followers.h"
#include "cs-live-moves.h"
#include "cs-moves.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-reach-judge.h"
#include "cs-reach-keeper.h"
#include "cs-reach-observer.h"
#include "cs-reach-targets.h"
#include "cs-recovery-policy.h"
#include "cs-recovery-state.h"
#include "cs-rescue.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-ties.h"
#include "cs-timers.h"

/* Keeps the verdicts up to date, and moves this node's groups that clients cannot reach here. */

#define PAUSE_US (200 * G_TIME_SPAN_MILLISECOND)
#define PAUSE_PER_GROUP_US 1000
#define ALERT_US (10 * G_TIME_SPAN_SECOND)
/* The other nodes get this long to report the same fault. */
#define HOLD_US (2 * G_TIME_SPAN_SECOND)
#define RECHECK_US (2 * G_TIME_SPAN_SECOND)

static gboolean
is_same_fault (const CsReachFault *one, const CsReachFault *other)
{
  return other != NULL && one->kind == other->kind && one->is_sure == other->is_sure
         && g_strcmp0 (one->why, other->why) == 0;
}

static gboolean
has_same_nodes (GHashTable *one, GHashTable *other)
{
  GHashTableIter iter;
  gpointer node, fault;

  if (one == NULL || other == NULL || g_hash_table_size (one) != g_hash_table_size (other))
    return one == other;
  g_hash_table_iter_init (&iter, one);
  while (g_hash_table_iter_next (&iter, &node, &fault))
    if (!is_same_fault (fault, g_hash_table_lookup (other, node)))
      return FALSE;
  return TRUE;
}

static gboolean
has_findings (const CsReachVerdict *verdict)
{
  return verdict->outage.why != NULL || verdict->no_gateway != NULL || verdict->unproven != NULL;
}

/* Takes the contents of @verdict. Placement and the list of problems must look again if it has changed. */
static void
take_verdict (CsEngine *self, CsReachGroup *entry, CsGroup *group, CsReachVerdict *verdict)
{
  CsReachVerdict *old = &entry->verdict;

  if (!has_same_nodes (old->nodes, verdict->nodes))
    {
      self->due->drain = self->due->failback = self->due->coordinator = TRUE;
      cs_engine_mark_group (self, group);
    }
  if (!is_same_fault (&old->outage, &verdict->outage) || g_strcmp0 (old->no_gateway, verdict->no_gateway) != 0
      || g_strcmp0 (old->unproven, verdict->unproven) != 0 || g_strcmp0 (old->culprit, verdict->culprit) != 0
      || (old->token != verdict->token && has_findings (verdict)))
    cs_engine_mark_group (self, group);
  if (!verdict->may_move)
    entry->outage_us = 0;
  else if (entry->outage_us == 0 || old->token != verdict->token)
    entry->outage_us = self->now.steady_us;
  cs_reach_verdict_clear (old);
  *old = *verdict;
}

/* Returns the record of @group after the requests in @passing have passed. */
static GVariant *
build_record (CsEngine *self, const CsReachGroup *entry, const CsGroup *group, GPtrArray *passing, gboolean moves)
{
  gboolean passes_all = TRUE;
  GVariantBuilder keys;

  g_variant_builder_init (&keys, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < entry->addresses->len; i++)
    {
      const GPtrArray *requests = ((CsReachAddress *) entry->addresses->pdata[i])->requests;

      for (guint j = 0; j < requests->len; j++)
        {
          const CsReachRequest *request = requests->pdata[j];
          gboolean passes = g_ptr_array_find (passing, request->key, NULL);

          if (!passes && !cs_reach_has_passed (self, group, request))
            continue;
          g_variant_builder_add (&keys, "s", request->key);
          passes_all &= passes;
        }
    }
  return g_variant_ref_sink (
    g_variant_new (CS_REACH_RECORD_TYPE, &keys, moves || (cs_reach_has_moved (self, group) && !passes_all)));
}

static void
recorded_cb (CsEngine *self, const char *subject, const GError *error)
{
  self->reach->is_recording = FALSE;
  self->reach->is_due = TRUE;
}

static void
update_record (CsEngine *self, const CsReachGroup *entry, CsGroup *group, GPtrArray *passing, CsTransaction *change)
{
  g_autofree char *key = cs_reach_dup_record_key (group);
  GVariant *before = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  g_autoptr (GVariant) record = NULL;

  if ((before == NULL && passing->len == 0) || (group->clone != NULL && group != group->clone->primaries->pdata[0]))
    return;
  record = build_record (self, entry, group, passing, FALSE);
  if (before == NULL || !g_variant_equal (before, record))
    cs_transaction_set (change, key, record);
}

static gboolean
choose (CsPlacement *placement, CsGroup *group, CsPlace *place)
{
  CsEngine *self = placement->engine;
  g_autofree char *why_not = NULL;

  placement->accepts_loss = TRUE;
  /* As after a failure, a group may leave behind the dependents that cannot follow. A primary needs a switchover. */
  if (!cs_live_moves_choose (placement, group, place) && cs_ties_find_primary (self->model, group) == NULL)
    {
      cs_place_clear (place);
      cs_rescue_choose (placement, group, CS_PLACE_NODE_LOSS, cs_group_get_owner (group), place);
    }
  if (place->node == NULL)
    return FALSE;
  why_not = cs_fitness_why_barred (placement, group, place->node, CS_TO_ESCAPE);
  if (why_not == NULL)
    why_not = cs_colocation_why_not_alone (placement, group, place->node);
  return why_not == NULL && !cs_followers_await_promotion (placement, group, place->node);
}

/* Returns whether the group of @address leaves. */
static gboolean
leave (CsEngine *self, const CsReachGroup *entry, CsResource *address, CsEvidence evidence, GPtrArray *passing)
{
  CsGroup *group = address->group;
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *why = NULL, *key = cs_reach_dup_record_key (group);
  g_autoptr (GVariant) record = build_record (self, entry, group, passing, TRUE);
  g_auto (CsPlace) place = { NULL };
  CsRecoveryCase facts = { .evidence = evidence, .is_running = TRUE, .has_moved = cs_reach_has_moved (self, group) };
  CsTransaction *change;

  facts.can_move =
    !cs_group_is_held (group) && !cs_live_moves_are_paused (self, group) && choose (placement, group, &place);
  if (cs_recovery_choose (address, &facts) != CS_RECOVERY_LEAVING)
    return FALSE;
  why = g_strdup_printf (_ ("clients cannot reach it on node “%s”: %s"),
                         cs_model_get_name (self->model, CS_OBJECT_NODE, cs_group_get_owner (group)),
                         entry->verdict.outage.why);
  place.rule = CS_REACH_RULE;
  change = cs_failover_prepare (self, address, evidence, &place, why);
  if (evidence == CS_EVIDENCE_UNREACHABLE)
    cs_transaction_set (change, key, record);
  cs_moves_commit (self, group, change);
  return TRUE;
}

/* The address that clients cannot reach has the step of recovery. Returns the steady time at which to look again. */
static gint64
recover (CsEngine *self, const CsReachGroup *entry, CsGroup *group, GPtrArray *passing)
{
  CsReachKind kind = entry->verdict.outage.kind;
  CsEvidence evidence = kind == CS_REACH_PORT ? CS_EVIDENCE_UNREACHABLE : CS_EVIDENCE_DISCONNECTED;
  gint64 due_us =
    MAX (MAX (entry->outage_us + HOLD_US, entry->calm_us), kind == CS_REACH_GATEWAY ? entry->gateway_calm_us : 0);

  for (guint i = 0;
       i < entry->addresses->len && !cs_ownership_is_moving (group) && !cs_engine_group_run (group)->is_change_asked;
       i++)
    {
      CsResource *address =
        cs_model_get_resource (self->model, ((CsReachAddress *) entry->addresses->pdata[i])->resource);
      const CsRecoveryRun *recovery = &cs_engine_resource_run (address)->recovery;
      gboolean is_lost = kind != CS_REACH_FINE && i == entry->verdict.address;

      if (is_lost && entry->outage_us != 0 && self->now.steady_us >= due_us
          && leave (self, entry, address, evidence, passing))
        break;
      if (cs_evidence_is_from_outside (recovery->evidence) && (!is_lost || recovery->step != CS_RECOVERY_REPORTING))
        cs_recovery_end (self, address);
      if (is_lost && recovery->step == CS_RECOVERY_IDLE)
        cs_recovery_enter (self, address, CS_RECOVERY_REPORTING, evidence, NULL);
    }
  if (entry->outage_us == 0)
    return G_MAXINT64;
  return self->now.steady_us < due_us ? due_us : self->now.steady_us + RECHECK_US;
}

static gint64
look_at_group (CsEngine *self, CsReachGroup *entry, const GPtrArray *nodes, CsTransaction *records)
{
  CsGroup *group = cs_model_get_group (self->model, entry->id);
  g_autoptr (GPtrArray) passing = g_ptr_array_new ();
  CsReachVerdict verdict = { 0 };
  gint64 next_us = cs_reach_judge (self, entry, nodes, &verdict, passing), leave_us;

  take_verdict (self, entry, group, &verdict);
  self->reach->n_faulty += verdict.nodes != NULL;
  if (!cs_ownership_is_mine (self, group) || !self->presence->membership->has_quorum)
    return next_us;
  update_record (self, entry, group, passing, records);
  leave_us = recover (self, entry, group, passing);
  return MIN (next_us, leave_us);
}

typedef struct
{
  CsModel *model;
  CsTransaction *change;
} Sweep;

static gboolean
sweep_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  const Sweep *sweep = user_data;

  if (cs_model_get_group (sweep->model, key + strlen (CS_REACH_FOLDER)) == NULL)
    cs_transaction_delete (sweep->change, key);
  return TRUE;
}

static GPtrArray *
list_present_nodes (CsEngine *self)
{
  GPtrArray *nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = nodes->len; i-- > 0;)
    if (!((CsNode *) nodes->pdata[i])->is_up)
      g_ptr_array_remove_index (nodes, i);
  return nodes;
}

static void
run_pass (CsEngine *self, gboolean is_reconfigured)
{
  CsReach *reach = self->reach;
  g_autoptr (GPtrArray) nodes = list_present_nodes (self);
  g_autoptr (CsTransaction) records = cs_engine_new_change (self, NULL);
  gint64 next_us;

  if (is_reconfigured && cs_reach_targets_collect (self))
    cs_engine_mark_all (self);
  if (is_reconfigured && cs_presence_leads (self))
    cs_tree_visit (cs_model_get_tree (self->model), CS_REACH_FOLDER, sweep_cb, &(Sweep){ self->model, records });
  reach->next_us = G_MAXINT64;
  reach->n_faulty = 1; /* placement must not take its shortcut while the groups are counted */
  for (guint i = 0; i < reach->order->len; i++)
    {
      next_us = look_at_group (self, reach->order->pdata[i], nodes, records);
      reach->next_us = MIN (reach->next_us, next_us);
    }
  reach->n_faulty--;
  next_us = cs_observer_look (self, nodes);
  reach->next_us = MIN (reach->next_us, next_us);
  if (records->changes->len == 0 || reach->is_recording)
    return;
  reach->is_recording = TRUE;
  cs_engine_commit_own (self, g_steal_pointer (&records), recorded_cb, "");
}

/* Runs in every turn of the engine, before the dirty groups are reconciled. */
void
cs_reach_keeper_look (CsEngine *self)
{
  CsReach *reach = self->reach;
  gint64 now_us = self->now.steady_us, due_us;
  gboolean has_new_state = cs_reach_follow_interfaces (self), is_reconfigured;

  for (guint i = 0; i < reach->order->len && has_new_state; i++)
    ((CsReachGroup *) reach->order->pdata[i])->alert_us = now_us + ALERT_US;
  if (!self->is_settled || self->shutdown->is_begun)
    return;
  reach->is_stale |= has_new_state;
  is_reconfigured = reach->is_stale || reach->revision != cs_model_get_revision (self->model);
  reach->is_due |= is_reconfigured || now_us >= reach->next_us || (self->runs->dirty->len > 0 && reach->order->len > 0);
  if (reach->is_due && now_us >= reach->earliest_us)
    {
      reach->is_due = reach->is_stale = FALSE;
      reach->revision = cs_model_get_revision (self->model);
      run_pass (self, is_reconfigured);
      reach->earliest_us = reach->order->len > 0 ? now_us + PAUSE_US + reach->order->len * PAUSE_PER_GROUP_US : 0;
      /* The states of the dirty groups are derived later in this turn. */
      reach->is_due = self->runs->dirty->len > 0 && reach->order->len > 0;
    }
  due_us = reach->is_due ? reach->earliest_us : reach->next_us;
  if (due_us != G_MAXINT64 && due_us != reach->timer_us)
    cs_timers_set (self->timers, CS_TIMER_REACH, "", due_us);
  reach->timer_us = due_us;
}
