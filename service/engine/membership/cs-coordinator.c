/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-coordinator.h"
#include "cs-engine-private.h"
#include "cs-fencing.h"

/*
 * The node that leads decides what no owner can: who is a member, and who gets the groups of a node that has stopped. One decision at a
 * time: the next is made when the last is in the log, or was refused because something had changed.
 */

#define TRY_AGAIN_US (G_USEC_PER_SEC)

CsTransaction *
cs_decision_get_change (CsDecision *self)
{
  if (self->change == NULL)
    self->change = cs_engine_new_change (self->engine, NULL);
  return self->change;
}

void
cs_decision_require_node (CsDecision *self,
                          CsNode     *node)
{
  if (g_hash_table_add (self->required, node->id))
    cs_ownership_require_node (self->engine, cs_decision_get_change (self), node);
}

/* Whether the node counts as lost, also when that is only said with this decision. */
gboolean
cs_decision_is_lost (CsDecision *self,
                     CsNode     *node)
{
  return g_hash_table_contains (self->lost, node->id) || g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST);
}

/* It is known that all that ran on the lost node has stopped there: its groups are placed anew in the same transaction. @basis: see cs_ownership_add_stopped() */
void
cs_decision_note_stopped (CsDecision *self,
                          CsNode     *node,
                          const char *basis)
{
  cs_decision_require_node (self, node);
  cs_ownership_add_stopped (self->engine, cs_decision_get_change (self), node, basis);
  g_hash_table_insert (self->stopped, node->id, g_strdup (basis));
}

void
cs_decision_set (CsDecision   *self,
                 CsObjectKind  kind,
                 const char   *id,
                 const char   *property,
                 GVariant     *value)
{
  cs_calls_set (cs_decision_get_change (self), kind, id, property, value);
}

static void
decided (CsEngine     *self,
         const char   *subject,
         const GError *error)
{
  self->standing.is_deciding = FALSE;
  if (error == NULL || cs_engine_may_repeat (error))
    self->standing.is_due = TRUE;
  else
    cs_standing_look_at (self, self->now.steady_us + TRY_AGAIN_US);
}

void
cs_coordinator_look (CsEngine *self)
{
  CsDecision decision = { self };

  if (!self->standing.is_due || self->standing.is_deciding || !self->is_started || !cs_standing_leads (self) || !cs_leaving_still_decides (self))
    return;
  self->standing.is_due = FALSE;
  self->standing.look_us = G_MAXINT64;
  decision.admitted = g_hash_table_new (g_str_hash, g_str_equal);
  decision.rebooted = g_hash_table_new (g_str_hash, g_str_equal);
  decision.lost = g_hash_table_new (g_str_hash, g_str_equal);
  decision.stopped = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  decision.required = g_hash_table_new (g_str_hash, g_str_equal);
  cs_admission_decide (&decision);
  cs_self_fencing_decide (&decision);
  cs_fencing_decide_stopped (&decision);
  cs_node_loss_decide (&decision);
  cs_fencing_decide (&decision);
  cs_drain_decide (&decision);
  if (decision.change != NULL)
    {
      self->standing.is_deciding = TRUE;
      cs_engine_commit_own (self, decision.change, decided, "");
    }
  g_hash_table_unref (decision.admitted);
  g_hash_table_unref (decision.rebooted);
  g_hash_table_unref (decision.lost);
  g_hash_table_unref (decision.stopped);
  g_hash_table_unref (decision.required);
}
