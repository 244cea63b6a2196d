/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-lease-expiry.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-room-decide.h"
#include "cs-room-grant.h"
#include "cs-room-keeper.h"
#include "cs-run.h"

/* Hands out the room of this node. Placement avoids full nodes, but only this pass sees every start, whichever node
 * decided it. A group that runs keeps its room even beyond the capacity, unless a higher priority needs it. */

/* This share of the memory is left to the operating system. */
#define RESERVE_DIVISOR 16
#define RESERVE_MAX_MIB 4096

static void
committed_cb (CsEngine *self, const char *subject, const GError *error)
{
  self->room->is_committing = FALSE;
  self->room->is_due = error == NULL || cs_engine_may_repeat (error);
  if (!self->room->is_due)
    cs_engine_try_again (self);
}

/* Adds the size of this machine to @change, unless the log has it. */
static void
report_size (CsEngine *self, CsNode *here, CsTransaction *change)
{
  guint64 total = self->room->memory_mib;
  g_autofree char *memory =
    g_strdup_printf ("%" G_GUINT64_FORMAT, total - MIN (total / RESERVE_DIVISOR, RESERVE_MAX_MIB));
  g_autofree char *cpus = g_strdup_printf ("%u", self->room->n_cpus);
  g_autoptr (GVariant) size =
    g_variant_ref_sink (g_variant_new_parsed ("{%s: %s, %s: %s}", CS_AMOUNT_MEMORY, memory, CS_AMOUNT_CPU, cpus));

  if (total == 0 || g_variant_equal (size, cs_properties_get (&here->properties, CS_NODE_DETECTED_CAPACITY)))
    return;
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, here->id, "Name");
  cs_engine_set (change, CS_OBJECT_NODE, here->id, "DetectedCapacity", size);
}

static void
grant (CsEngine *self, CsGroup *group)
{
  if (cs_room_grant_is_held (self, group))
    return;
  cs_engine_group_run (group)->room = (CsRoomRun){ .token = cs_ownership_get_token (self, group), .is_granted = TRUE };
  cs_engine_mark_group (self, group);
}

/* Whether the start would only adopt a copy that runs already. */
static gboolean
is_found_running (CsEngine *self, const CsGroup *group, CsNode *here)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsProbeAnswer *copy = cs_probe_get_copy (self, group->resources->pdata[i], here);

      if (copy != NULL && copy->result == CS_PROBE_RUNNING)
        return TRUE;
    }
  return FALSE;
}

static GPtrArray *
list_starting (CsEngine *self, CsRoomDecision *decision, const CsAccount *account)
{
  GPtrArray *groups = g_ptr_array_new ();

  for (guint i = 0; i < account->claims->len; i++)
    {
      const CsClaim *claim = account->claims->pdata[i];
      CsGroup *group = claim->group;
      gboolean is_active = cs_activity_of_group (group) != CS_ACTIVITY_NONE, is_running;

      if (claim->owner != account || (claim->is_waiting && is_active)) /* a displaced group stops first */
        continue;
      is_running = is_active || cs_room_grant_is_held (self, group) || is_found_running (self, group, account->node);
      if (is_running && claim->is_counted)
        grant (self, group);
      if (cs_room_decide_needs_room (decision, claim, is_running))
        g_ptr_array_add (groups, group);
    }
  return groups;
}

static void
hand_out (CsEngine *self, const CsAccount *account, CsTransaction *change)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr (GPtrArray) pushed = g_ptr_array_new ();
  CsRoomDecision decision = { placement, change, account->node, pushed };
  g_autoptr (GPtrArray) groups = list_starting (self, &decision, account);
  CsAmounts taken = { { 0 } };

  cs_room_decide (&decision, groups);
  if (groups->len > 0)
    taken = cs_room_grant_sum_taken (self, NULL);
  for (guint i = 0; i < groups->len; i++)
    {
      const CsClaim *claim = cs_placement_get_claim (placement, groups->pdata[i]);

      if (!cs_room_fits (placement->room->ledger, account, &taken, &claim->amounts))
        continue;
      cs_ledger_add (placement->room->ledger, &taken, &claim->amounts, 1);
      grant (self, claim->group);
    }
  for (guint i = 0; i < pushed->len; i++)
    cs_engine_group_run (pushed->pdata[i])->room.n_pushes++;
  for (guint i = 0; i < account->claims->len && groups->len + pushed->len == 0; i++)
    cs_engine_group_run (((CsClaim *) account->claims->pdata[i])->group)->room.n_pushes = 0;
}

/* Runs before the groups are reconciled. Room that has become free may end the wait of any group. */
void
cs_room_keeper_note_changes (CsEngine *self)
{
  const CsLedger *ledger;

  if (!self->is_started || self->room->generation == cs_ledger_get_generation (self->model))
    return;
  self->room->generation = cs_ledger_get_generation (self->model);
  self->room->is_due = self->due->coordinator = self->due->failback = TRUE;
  ledger = cs_ledger_get (self->model);
  for (guint i = 0; ledger != NULL && i < ledger->claims->len; i++)
    {
      const CsClaim *claim = ledger->claims->pdata[i];

      if (claim->is_wanted && claim->group->state != CS_GROUP_ONLINE
          && (claim->owner == NULL || claim->owner->node->is_local))
        cs_engine_mark_group (self, claim->group);
    }
}

/* Runs whenever @group is examined. */
void
cs_room_keeper_note_group (CsEngine *self, CsGroup *group)
{
  const CsClaim *claim = cs_ledger_get_claim (cs_ledger_get (self->model), group);

  self->room->is_due |= claim != NULL;
  if (claim == NULL || !claim->is_counted)
    cs_engine_group_run (group)->room.is_granted = FALSE;
}

/* Runs after the groups are reconciled, and marks those that get room. Returns whether there are any. */
gboolean
cs_room_keeper_look (CsEngine *self)
{
  g_autoptr (CsTransaction) change = NULL;
  const CsAccount *account;

  if (!self->room->is_due || self->room->is_committing || !self->is_settled)
    return FALSE;
  account = cs_ledger_get_account (cs_ledger_get (self->model), cs_presence_get_local_node (self));
  self->room->is_due = !cs_lease_may_start (self, NULL);
  if (account == NULL || self->room->is_due)
    return FALSE;
  change = cs_engine_new_change (self, NULL);
  report_size (self, account->node, change);
  if (change->changes->len == 0)
    hand_out (self, account, change);
  self->room->is_committing = change->changes->len > 0;
  if (self->room->is_committing)
    cs_engine_commit_own (self, g_steal_pointer (&change), committed_cb, NULL);
  return self->runs->dirty->len > 0;
}
