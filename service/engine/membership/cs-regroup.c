/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-fencing.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-regroup.h"
#include "cs-run.h"

/* Applies a change of membership to the nodes of the model. */

/* Corosync can pass through smaller memberships while it forms a new one. */
#define REGROUP_US G_TIME_SPAN_SECOND

static void
note_absence (CsEngine *self, CsNode *node)
{
  gint64 *since_us = g_new (gint64, 1);

  *since_us = self->now.steady_us;
  g_hash_table_remove (self->presence->expected, node->id);
  g_hash_table_insert (self->presence->absent_since, g_strdup (node->id), since_us);
}

static void
note_node (CsEngine *self, CsNode *node, const CsMember *member)
{
  if (member != NULL)
    g_hash_table_remove (self->presence->absent_since, node->id);
  else if (!g_hash_table_contains (self->presence->absent_since, node->id))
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
is_as_before (const CsMember *before, const CsMember *after)
{
  return before == NULL || after == NULL ? before == after : cs_member_equal (before, after);
}

/* Copies the members' state to the nodes of the model. Returns whether any node changed. */
static gboolean
note_nodes (CsEngine *self, const CsMembership *before)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  gboolean is_changed = FALSE;

  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];
      CsMember *member = cs_membership_find (self->presence->membership, node->id);
      gboolean is_unobserved = member == NULL && !self->presence->membership->has_quorum;

      if (before != NULL && is_as_before (cs_membership_find (before, node->id), member)
          && node->is_up == (member != NULL) && node->is_unobserved == is_unobserved)
        continue;
      node->is_unobserved = is_unobserved;
      note_node (self, node, member);
      is_changed = TRUE;
    }
  return is_changed;
}

/* A new member needs complete gossip. */
static void
greet_newcomers (CsEngine *self, const CsMembership *before)
{
  for (guint i = 0; i < self->presence->membership->members->len; i++)
    {
      CsMember *member = self->presence->membership->members->pdata[i];
      CsMember *known = before != NULL ? cs_membership_find (before, member->node) : NULL;

      if (known != NULL && known->incarnation == member->incarnation)
        continue;
      self->gossip->sends_all = TRUE;
      self->presence->joined_us = self->now.steady_us;
    }
}

/* Applies the current membership to nodes that have been added or reloaded. */
void
cs_regroup_nodes_changed (CsEngine *self)
{
  note_nodes (self, self->presence->membership);
  cs_due_mark_all (self);
}

static gboolean
has_other_machines (const CsMembership *before, const CsMembership *after)
{
  if (before->machines->len != after->machines->len)
    return TRUE;
  for (guint i = 0; i < after->machines->len; i++)
    if (!cs_membership_has_machine (before, after->machines->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Returns whether the reachable machines have lost or gained a majority. A survivor or an operator that changes the
 * voters knows that the others are off, so that is no reunion. */
static gboolean
note_majority (CsEngine *self, const CsMembership *before)
{
  CsPresence *presence = self->presence;
  gboolean is_minority = cs_presence_get_margin (self) <= 0;

  if (is_minority == (presence->minority_us != 0))
    return FALSE;
  if (!is_minority && self->now.steady_us >= presence->minority_us + REGROUP_US
      && before->voters->len == presence->membership->voters->len
      && before->generation == presence->membership->generation && !cs_membership_is_pair (before))
    presence->reunion_us = self->now.steady_us;
  presence->minority_us = is_minority ? self->now.steady_us : 0;
  return TRUE;
}

/* See cs_engine_set_membership(). */
void
cs_regroup_set_membership (CsEngine *self, const CsMembership *membership)
{
  g_autoptr (CsMembership) replaced = self->presence->membership;
  const CsMembership *before = self->is_started ? replaced : NULL; /* the first membership is news about every node */
  gboolean is_changed;

  self->presence->membership = cs_membership_copy (membership);
  for (guint i = 0; i < membership->members->len; i++)
    cs_fencing_seen (self, membership->members->pdata[i]);
  is_changed = note_nodes (self, before);
  is_changed |= note_majority (self, replaced);
  greet_newcomers (self, before);
  if (before == NULL || before->leads != membership->leads || before->has_quorum != membership->has_quorum
      || g_strcmp0 (before->leader, membership->leader) != 0 || before->voters->len != membership->voters->len
      || cs_membership_is_pair (before) != cs_membership_is_pair (membership)
      || has_other_machines (before, membership))
    {
      cs_model_touch (self->model, CS_OBJECT_CLUSTER, "");
      is_changed = TRUE;
    }
  if (!is_changed)
    return;
  if (cs_ownership_is_cold_start (self)) /* also under another coordinator, because this node may be the next */
    self->presence->cold_us = self->now.steady_us;
  cs_due_mark_all (self);
  cs_engine_mark_all (self);
}
