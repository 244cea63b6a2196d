/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-admission.h"
#include "cs-clone-decide.h"
#include "cs-commit.h"
#include "cs-coordinator.h"
#include "cs-decision.h"
#include "cs-drain-outcome.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-fencing-decide.h"
#include "cs-migrate.h"
#include "cs-node-loss.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-relocation.h"
#include "cs-self-fencing-wait.h"
#include "cs-shutdown.h"

/*
 * The node that leads decides what no owner can: who is a member, and who gets the groups of a node that has stopped. One decision at a
 * time: the next is made when the last is in the log, or was refused because something had changed.
 */

#define TRY_AGAIN_US (G_USEC_PER_SEC)
#define GATHER_US (10 * G_USEC_PER_SEC)

static void
decided (CsEngine     *self,
         const char   *subject,
         const GError *error)
{
  self->coordinator->is_deciding = FALSE;
  if (error == NULL || cs_engine_may_repeat (error))
    self->due->coordinator = TRUE;
  else
    cs_due_coordinate_at (self, self->now.steady_us + TRY_AGAIN_US);
}

static void
migrate (CsDecision *decision)
{
  g_autoptr(CsTransaction) change = cs_engine_new_change (decision->engine, NULL);

  if (cs_migrate_settings (decision->engine->model, change))
    decision->change = g_steal_pointer (&change);
}

static void
decide (CsDecision *decision)
{
  cs_admission_decide (decision);
  cs_self_fencing_decide (decision);
  cs_fencing_decide_stopped (decision);
  cs_node_loss_decide (decision);
  cs_clone_decide (decision);
  cs_fencing_decide (decision);
  cs_drain_decide (decision);
  if (decision->change == NULL)
    cs_relocation_decide (decision);
  if (decision->change == NULL)
    migrate (decision);
}

static gboolean
is_node_catching_up (CsEngine *self)
{
  GPtrArray *members = self->presence->membership->members;

  for (guint i = 0; i < members->len; i++)
    {
      CsMember *member = members->pdata[i];

      if (!member->is_synced && cs_model_get_node (self->model, member->node) != NULL)
        return TRUE;
    }
  return FALSE;
}

/* Nodes that start together are admitted together. Otherwise the first one to catch up would get all groups. */
static gboolean
waits_for_starting_nodes (CsEngine *self)
{
  CsCoordinator *coordinator = self->coordinator;

  if (!is_node_catching_up (self) || !cs_ownership_is_cold_start (self))
    return FALSE;
  if (coordinator->gather_until_us == 0)
    coordinator->gather_until_us = self->now.steady_us + GATHER_US;
  if (coordinator->gather_until_us <= self->now.steady_us)
    return FALSE;
  cs_due_coordinate_at (self, coordinator->gather_until_us);
  return TRUE;
}

void
cs_coordinator_look (CsEngine *self)
{
  CsDecision decision = { self };

  if (!self->due->coordinator || self->coordinator->is_deciding || !self->is_started || !cs_presence_leads (self) || !cs_shutdown_still_decides (self))
    return;
  self->due->coordinator = FALSE;
  self->due->coordinator_us = G_MAXINT64;
  if (waits_for_starting_nodes (self))
    return;
  decision.admitted = g_hash_table_new (g_str_hash, g_str_equal);
  decision.rebooted = g_hash_table_new (g_str_hash, g_str_equal);
  decision.lost = g_hash_table_new (g_str_hash, g_str_equal);
  decision.stopped = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, g_free);
  decision.required = g_hash_table_new (g_str_hash, g_str_equal);
  decide (&decision);
  if (decision.change != NULL)
    {
      self->coordinator->is_deciding = TRUE;
      cs_engine_commit_own (self, decision.change, decided, "");
    }
  g_hash_table_unref (decision.admitted);
  g_hash_table_unref (decision.rebooted);
  g_hash_table_unref (decision.lost);
  g_hash_table_unref (decision.stopped);
  g_hash_table_unref (decision.required);
}
