/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-private.h"
#include "cs-event.h"
#include "cs-fencing.h"

/* How this node stands among the others: who is there, whether it may run what it owns. */

void
cs_standing_init (CsStanding *self)
{
  self->lease_us = self->look_us = G_MAXINT64;
  self->heard = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, cs_gossip_forget);
  self->said_resources = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->said_groups = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->absent_since = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
}

void
cs_standing_clear (CsStanding *self)
{
  g_clear_pointer (&self->membership, cs_membership_free);
  g_hash_table_unref (self->heard);
  g_hash_table_unref (self->said_resources);
  g_hash_table_unref (self->said_groups);
  g_hash_table_unref (self->absent_since);
  g_free (self->listening.why);
}

/* By itself: it was never told of others, and needs nobody's leave. */
gboolean
cs_standing_is_alone (CsEngine *self)
{
  return self->standing.membership == NULL;
}

/* Whether it decides for the cluster: it leads the log, and that is not in doubt. */
gboolean
cs_standing_leads (CsEngine *self)
{
  return self->standing.membership != NULL && self->standing.membership->leads && self->standing.listening.why == NULL;
}

/* Whether the node is there now. */
gboolean
cs_standing_is_member (CsEngine   *self,
                       const char *node)
{
  CsNode *known = cs_model_get_node (self->model, node);

  return known != NULL && known->is_up;
}

gboolean
cs_standing_has_lease (CsEngine *self)
{
  return self->now.steady_us < self->standing.lease_us;
}

/* Why this node starts nothing now, or NULL. */
char *
cs_standing_why_no_start (CsEngine *self)
{
  CsNode *node = cs_model_get_node (self->model, cs_model_get_local_node_id (self->model));
  char *listening = cs_listening_describe (self);

  if (cs_standing_is_alone (self) || listening != NULL)
    return listening;
  if (!cs_standing_has_lease (self) && cs_survivor_get_lost (self) != NULL)
    return cs_survivor_describe (self);
  if (!cs_standing_has_lease (self))
    return g_strdup (_("this node has lost contact with the majority of the cluster and may run nothing until it is back"));
  if (node == NULL || node->incarnation == 0 || !cs_node_is_admitted (node))
    return g_strdup (_("this node has not been admitted to the cluster yet since its service started"));
  self->standing.is_start_awaited = !self->standing.may_start;
  if (!self->standing.may_start)
    return g_strdup (_("this node has not caught up with the cluster's last decisions yet"));
  return cs_self_fencing_why_not (self);
}

/*
 * Whether the machine of a node is there and only its service is not: it is being started anew, and what it owns runs on. Nothing is decided
 * about such a node before it has had time to come back.
 */
gboolean
cs_standing_is_away (CsEngine   *self,
                     const char *node)
{
  gint64 *since_us = g_hash_table_lookup (self->standing.absent_since, node);
  gint64 until_us = since_us != NULL ? *since_us + CS_STANDING_AWAY_US : 0;

  if (self->standing.membership == NULL || !cs_membership_has_machine (self->standing.membership, node) || until_us <= self->now.steady_us)
    return FALSE;
  cs_standing_look_at (self, until_us);
  return TRUE;
}

/*
 * Steady time until which an absent node is waited for before it counts as lost, or is cut off; 0: it is not. While the whole cluster starts, one
 * that was not heard of yet may still be booting.
 */
gint64
cs_standing_get_awaited (CsEngine   *self,
                         const char *node)
{
  CsNode *known = cs_model_get_node (self->model, node);

  if (self->standing.cold_us == 0 || known == NULL || known->last_incarnation != 0)
    return 0;
  return self->standing.cold_us + CS_STANDING_BOOT_US;
}

static void
note_absence (CsEngine *self,
              CsNode   *node)
{
  gint64 *since_us = g_new (gint64, 1);

  *since_us = self->now.steady_us;
  g_hash_table_insert (self->standing.absent_since, g_strdup (node->id), since_us);
}

static void
note_node (CsEngine       *self,
           CsNode         *node,
           const CsMember *member)
{
  if (member != NULL)
    g_hash_table_remove (self->standing.absent_since, node->id);
  else if (!g_hash_table_contains (self->standing.absent_since, node->id))
    note_absence (self, node);
  node->is_up = member != NULL;
  node->incarnation = member != NULL ? member->incarnation : 0;
  node->is_synced = member != NULL && member->is_synced;
  node->level = member != NULL ? member->level : node->level;
  if (member != NULL)
    {
      node->last_incarnation = member->incarnation;
      g_free (node->version);
      node->version = g_strdup (member->version);
    }
  cs_model_touch (self->model, CS_OBJECT_NODE, node->id);
}

static gboolean
is_as_before (const CsMember *before,
              const CsMember *after)
{
  return before == NULL || after == NULL ? before == after : cs_member_equal (before, after);
}

/* The nodes of the model get what is known of them as members. Also after one was made. */
static gboolean
note_nodes (CsEngine           *self,
            const CsMembership *before)
{
  g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  gboolean is_changed = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = cs_membership_find (self->standing.membership, node->id);

      if (before != NULL && is_as_before (cs_membership_find (before, node->id), member) && node->is_up == (member != NULL))
        continue;
      note_node (self, node, member);
      is_changed = TRUE;
    }
  return is_changed;
}

/* Somebody is there who was not: it is to be told everything. */
static void
greet_newcomers (CsEngine           *self,
                 const CsMembership *before)
{
  for (guint i = 0; i < self->standing.membership->members->len; i++)
    {
      CsMember *member = self->standing.membership->members->pdata[i];
      CsMember *known = before != NULL ? cs_membership_find (before, member->node) : NULL;

      if (known == NULL || known->incarnation != member->incarnation)
        self->standing.says_all = TRUE;
    }
}

/* The coordinator looks again then, or before. */
void
cs_standing_look_at (CsEngine *self,
                     gint64    when_us)
{
  self->standing.look_us = MIN (self->standing.look_us, when_us);
  cs_timers_set (self->timers, CS_TIMER_COORDINATE, "", self->standing.look_us);
}

/* Whatever this node may decide about where groups are is to be decided anew. */
void
cs_standing_look_again (CsEngine *self)
{
  self->standing.is_due = TRUE;
  self->standing.is_sending_due = TRUE;
  self->standing.is_failback_due = TRUE;
  self->watch.is_due = TRUE;
}

/* What was noted about members holds for nodes that were added or read anew meanwhile. */
void
cs_standing_nodes_changed (CsEngine *self)
{
  if (self->standing.membership != NULL)
    note_nodes (self, self->standing.membership);
  cs_standing_look_again (self);
}

static gboolean
has_other_machines (const CsMembership *before,
                    const CsMembership *after)
{
  if (before->machines->len != after->machines->len)
    return TRUE;
  for (guint i = 0; i < after->machines->len; i++)
    if (!cs_membership_has_machine (before, after->machines->pdata[i]))
      return TRUE;
  return FALSE;
}

/**
 * cs_engine_set_membership:
 * @self: an engine
 * @membership: who is there, copied
 * @now: the time
 *
 * Somebody came or left, another node leads, or contact was lost or found. From the first call on this node is one of several: it runs what
 * the database says it owns, and nothing before it was admitted and has a lease.
 */
void
cs_engine_set_membership (CsEngine           *self,
                          const CsMembership *membership,
                          const CsClock      *now)
{
  g_autoptr(CsMembership) before = self->standing.membership;
  gboolean is_changed;

  self->now = *now;
  self->standing.membership = cs_membership_copy (membership);
  for (guint i = 0; i < membership->members->len; i++)
    cs_fencing_seen (self, membership->members->pdata[i]);
  is_changed = note_nodes (self, before);
  greet_newcomers (self, before);
  if (before == NULL || before->leads != membership->leads || before->has_quorum != membership->has_quorum ||
      g_strcmp0 (before->leader, membership->leader) != 0 || before->voters->len != membership->voters->len ||
      cs_membership_is_pair (before) != cs_membership_is_pair (membership) || has_other_machines (before, membership))
    {
      cs_model_touch (self->model, CS_OBJECT_CLUSTER, "");
      is_changed = TRUE;
    }
  if (!is_changed)
    return;
  if (cs_admission_is_cold_start (self)) /* also when another node leads: this one may be the next */
    self->standing.cold_us = self->now.steady_us;
  cs_standing_look_again (self);
  cs_engine_mark_all (self);
}

/**
 * cs_engine_set_lease:
 * @self: an engine
 * @from_us: steady time that it is counted from: whoever leads later was made leader after it; 0: it is a predecessor's
 * @until_us: steady time until which this node may run what it owns; %G_MAXINT64: it needs no lease
 * @may_start: it has applied all that the lease was given for, and was not evicted from the membership since
 * @now: the time
 *
 * When the lease ends, everything is terminated at once (or kept: OnLeaseLost). Cheap when nothing turns.
 */
void
cs_engine_set_lease (CsEngine      *self,
                     gint64         from_us,
                     gint64         until_us,
                     gboolean       may_start,
                     const CsClock *now)
{
  gboolean had_lease = self->now.steady_us < self->standing.lease_us && !self->standing.is_lease_over, has_lease = now->steady_us < until_us;
  gboolean turns = had_lease != has_lease || (may_start && self->standing.is_start_awaited);

  self->now = *now;
  self->standing.is_start_awaited &= !may_start;
  self->watch.is_due |= until_us - from_us != self->standing.lease_us - self->standing.lease_from_us;
  if (from_us != self->standing.lease_from_us)
    self->watch.runs = !self->is_settled || !cs_leaving_is_all_down (self);
  self->standing.lease_from_us = from_us;
  self->standing.lease_us = until_us;
  self->standing.may_start = may_start;
  if (until_us == G_MAXINT64)
    cs_timers_clear (self->timers, CS_TIMER_LEASE, "");
  else if (has_lease)
    cs_timers_set (self->timers, CS_TIMER_LEASE, "", until_us);
  if (!has_lease)
    cs_standing_lease_ended (self);
  else
    self->standing.is_lease_over = FALSE;
  if (turns)
    cs_engine_mark_all (self);
}

/**
 * cs_engine_set_utc_offset:
 * @self: an engine
 * @seconds: how far the local time is ahead of UTC
 *
 * For windows in hours of the day.
 */
void
cs_engine_set_utc_offset (CsEngine *self,
                          int       seconds)
{
  self->standing.utc_offset_s = seconds;
}

/**
 * cs_engine_greet:
 * @self: an engine
 * @now: the time
 *
 * Somebody came who knows nothing yet: the next gossip is complete.
 */
void
cs_engine_greet (CsEngine      *self,
                 const CsClock *now)
{
  self->now = *now;
  self->standing.says_all = TRUE;
}

/* Whether resources of the type can run on the node, as far as is known. */
gboolean
cs_standing_has_type (CsEngine   *self,
                      const char *node,
                      const char *type_name)
{
  CsMember *member = self->standing.membership != NULL ? cs_membership_find (self->standing.membership, node) : NULL;

  return member == NULL || member->types == NULL || g_strv_contains ((const char *const *) member->types, type_name);
}

/* Whether whatever runs here is always left alone when the lease ends. */
gboolean
cs_standing_keeps (CsEngine *self)
{
  return g_str_equal (cs_properties_get_string (cs_model_get_cluster (self->model), CS_CLUSTER_ON_LEASE_LOST), "keep");
}

/* Whether what runs here now is left alone when the lease ends, or was when it did. */
gboolean
cs_standing_runs_on (CsEngine *self)
{
  return cs_standing_keeps (self) || (self->standing.is_lease_over ? self->standing.runs_on : cs_survivor_runs_on (self));
}

static void
terminate_now (CsEngine   *self,
               CsResource *resource)
{
  gboolean is_down = resource->state == CS_RESOURCE_OFFLINE || resource->state == CS_RESOURCE_FAILED;

  if ((is_down && !cs_engine_resource_run (resource)->is_left) || resource->state == CS_RESOURCE_UNKNOWN)
    return;
  cs_engine_set_state (self, resource, CS_RESOURCE_OFFLINE_PENDING, _("terminated at once: this node has lost contact with the majority of the cluster"));
  cs_engine_give_order (self, resource, CS_ORDER_TERMINATE);
}

/* The lease has ended: others may take over what runs here, so nothing of it may be left. No order is kept, and nothing is waited for. */
void
cs_standing_lease_ended (CsEngine *self)
{
  g_autoptr(GPtrArray) groups = NULL;

  if (self->standing.is_lease_over || cs_standing_is_alone (self))
    return;
  self->standing.runs_on = cs_survivor_runs_on (self) && !cs_engine_is_counted_on (self);
  self->standing.is_lease_over = TRUE;
  self->standing.terminated_us = self->is_settled ? self->now.steady_us : 0;
  groups = cs_model_list (self->model, CS_OBJECT_GROUP);
  for (guint i = 0; i < groups->len && !cs_standing_runs_on (self); i++)
    {
      CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len && cs_ownership_is_mine (self, group); j++)
        terminate_now (self, group->resources->pdata[j]);
    }
  cs_engine_mark_all (self);
}
