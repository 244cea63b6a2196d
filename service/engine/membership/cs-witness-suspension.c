/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-coordinator.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-path.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-runtime.h"
#include "cs-timers.h"
#include "cs-witness-suspension.h"

/*
 * One of two nodes may fence the other and continue alone only if the witness has no vote. So the coordinator suspends
 * the vote of an unavailable witness while both nodes can still agree on that. It only sets a key. The replica then
 * changes the voters in the ordinary way, so safety depends on nothing here (tests/models/suspension.pml).
 */

/* Each change reloads Corosync, so a witness that comes and goes stays suspended. */
#define SUSPEND_AFTER_US (5 * G_TIME_SPAN_SECOND)
#define RESUME_AFTER_US (10 * G_TIME_SPAN_SECOND)

/* Whether a node that is up, and is configured to vote, cannot use the witness. */
static gboolean
is_witness_missed (CsEngine *self)
{
  const GPtrArray *members = self->presence->membership->members;

  for (guint i = 0; i < members->len; i++)
    {
      const CsMember *member = members->pdata[i];
      CsNode *node = member->lacks_witness ? cs_model_get_node (self->model, member->node) : NULL;

      if (node != NULL && cs_properties_get_uint (&node->properties, CS_NODE_VOTES) > 0)
        return TRUE;
    }
  return FALSE;
}

/* Whether exactly two nodes vote, with equal votes, and both are up and can be fenced. */
static gboolean
is_fenceable_pair (CsEngine *self)
{
  const CsMembership *membership = self->presence->membership;
  guint count = 0, votes = cs_membership_get_votes (membership, cs_model_get_local_node_id (self->model));

  for (guint i = 0; i < membership->voters->len; i++)
    {
      const char *id = membership->voters->pdata[i];
      CsNode *node = cs_model_get_node (self->model, id);

      if (g_str_equal (id, CS_MEMBERSHIP_WITNESS))
        continue;
      if (node == NULL || !node->is_up || cs_membership_get_votes (membership, id) != votes
          || !cs_protection_has_devices (self->model, node))
        return FALSE;
      count++;
    }
  return count == 2;
}

/* A survivor keeps the suspension while the witness is away, because the other node will return. */
static gboolean
should_be_suspended (CsEngine *self, gboolean is_suspended)
{
  return is_witness_missed (self)
         && (is_fenceable_pair (self) || (is_suspended && self->presence->membership->voters->len == 1));
}

static void
committed (CsEngine *self, const char *subject, const GError *error)
{
  self->coordinator->witness_due_us = 0;
}

static void
commit (CsEngine *self, gboolean suspends)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  GVariant *event;

  if (suspends)
    {
      cs_transaction_set (change, CS_WITNESS_SUSPENDED_KEY, g_variant_new_boolean (TRUE));
      event =
        cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "witness-suspended", CS_PATH_ROOT "/Cluster", "", NULL, NULL,
                      _ ("The witness is unavailable, so its vote is suspended. If a node fails, the other node "
                         "fences it and continues alone"));
    }
  else
    {
      cs_transaction_delete (change, CS_WITNESS_SUSPENDED_KEY);
      event = cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "witness-resumed", CS_PATH_ROOT "/Cluster", "", NULL,
                            NULL, _ ("The vote of the witness is no longer suspended"));
    }
  cs_transaction_add_event (change, event);
  self->coordinator->witness_due_us = G_MAXINT64;
  cs_engine_commit_own (self, change, committed, "");
}

/* Suspends or resumes the vote when the reason has lasted long enough. Call it in each turn. */
void
cs_witness_suspension_look (CsEngine *self)
{
  gint64 *due_us = &self->coordinator->witness_due_us;
  gboolean is_suspended = cs_tree_lookup (cs_model_get_tree (self->model), CS_WITNESS_SUSPENDED_KEY, NULL) != NULL;

  if (*due_us == G_MAXINT64)
    return;
  if (!self->is_started || !cs_presence_leads (self) || !self->presence->membership->has_quorum
      || should_be_suspended (self, is_suspended) == is_suspended)
    {
      *due_us = 0;
      return;
    }
  if (*due_us == 0)
    *due_us = self->now.steady_us + (is_suspended ? RESUME_AFTER_US : SUSPEND_AFTER_US);
  if (self->now.steady_us < *due_us)
    cs_timers_set (self->timers, CS_TIMER_FENCING, "witness", *due_us);
  else
    commit (self, !is_suspended);
}
