/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-engine-state.h"
#include "cs-fencing-decide.h"
#include "cs-hearing.h"
#include "cs-last-online.h"
#include "cs-listening.h"
#include "cs-local-data.h"
#include "cs-maintenance-state.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-pair.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-recovery-state.h"
#include "cs-remote-state.h"
#include "cs-retry.h"
#include "cs-rivals.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-unfenced.h"

/* The state that this node shows for a group that it does not own. */

static gboolean
is_wanted (CsGroup *group)
{
  /* A part without an owner is normal. Its clone says whether something is missing. */
  if (cs_parts[group->part].may_be_vacant && *cs_group_get_owner (group) == '\0')
    return FALSE;
  return group->resources->len > 0 && cs_properties_get_boolean (&group->properties, CS_GROUP_PERSISTENT_STATE);
}

static CsWhy *
why_unplaced (CsEngine *self, CsGroup *group, CsNode *owner)
{
  g_autoptr (CsPlacement) placement = NULL;
  g_auto (CsPlace) place = { NULL };
  const char *from = owner != NULL ? owner->id : cs_properties_get_string (&group->properties, CS_GROUP_LAST_OWNER);
  char *listening;

  if (cs_group_is_maintained (group))
    return cs_maintenance_why (group);
  if (cs_group_is_held (group))
    return cs_why_new (
      _ ("its owner is down and the group is on hold"),
      CS_FORMAT (_ ("move it, or run: cluster group release %s"), CS_WORD (cs_group_get_name (group))));
  listening = cs_listening_describe (self);
  if (listening != NULL)
    return cs_why_take (listening);
  placement = cs_placement_new (self, NULL);
  if (cs_placement_is_possible (placement, group))
    return cs_why_new (_ ("about to be assigned to a node"), NULL);
  placement->leaves_data = group;
  placement->is_recovery = TRUE;
  if (cs_placement_choose (placement, group, CS_PLACE_START, from, &place))
    return cs_local_data_why_waiting (self, group, place.node);
  return cs_why_take (g_steal_pointer (&place.why_not));
}

/* Explains why there is no gossip about a group. Sets the @state to show, and @is_down if none of it runs. */
CsWhy *
cs_remote_state_why_silent (CsEngine *self, CsGroup *group, CsGroupState *state, gboolean *is_down)
{
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  const char *withheld = cs_engine_group_run (group)->stand_in.withheld;

  *is_down = owner == NULL || cs_ownership_is_stopped (owner);
  if (withheld != NULL && !self->presence->membership->has_quorum)
    {
      const CsHolderRun *holder = &cs_engine_group_run (group)->holder;

      *state = holder->n_alike == 0 || holder->answer >= CS_HOLDER_OTHER ? CS_GROUP_UNKNOWN : CS_GROUP_BLOCKED;
      return cs_why_new (withheld, NULL);
    }
  if (*is_down && cs_migration_is_active (group))
    {
      *is_down = FALSE;
      *state = CS_GROUP_BLOCKED;
      return cs_migration_why (self, group);
    }
  if (*is_down)
    {
      *state = is_wanted (group) ? CS_GROUP_BLOCKED : CS_GROUP_OFFLINE;
      return is_wanted (group) || (group->clone == NULL && cs_group_is_desired (group))
               ? why_unplaced (self, group, owner)
               : NULL;
    }
  *state = g_str_equal (cs_properties_get_string (&owner->properties, CS_NODE_MEMBERSHIP), CS_MEMBERSHIP_LOST)
               && is_wanted (group)
             ? CS_GROUP_BLOCKED
             : CS_GROUP_UNKNOWN;
  if (*state == CS_GROUP_BLOCKED && cs_unfenced_awaits_freeze (self, group, owner))
    return cs_why_printf (_ ("waiting a few seconds, until the lost node “%s” has frozen its servers"),
                          cs_node_get_name (owner));
  if (*state == CS_GROUP_BLOCKED)
    {
      g_autofree char *fencing = cs_fencing_describe (self, owner);

      return cs_why_new (
        CS_FORMAT (_ ("waiting for fencing of unclean node “%s” (%s)"), cs_node_get_name (owner), fencing),
        CS_FORMAT (_ ("if it is powered off, run: cluster node confirm-down %s"), CS_WORD (cs_node_get_name (owner))));
    }
  if (cs_pair_get_lost (self) == owner)
    {
      g_autoptr (CsWhy) why = cs_pair_why (self);

      *state = is_wanted (group) ? CS_GROUP_BLOCKED : CS_GROUP_UNKNOWN;
      return cs_why_restate (why, _ ("owner “%s” is unreachable; %s"), cs_node_get_name (owner), why->cause);
    }
  if (cs_shutdown_is_unattended (self, owner))
    return cs_why_new_external (
      CS_FORMAT (_ ("unmanaged because the cluster service on node “%s” was stopped with its resources left running"),
                 cs_node_get_name (owner)),
      _ ("on that node, run: systemctl start clusterd"));
  /* Without quorum, nothing happens when that time is over. */
  if (!owner->is_up && self->presence->membership->has_quorum
      && cs_presence_get_awaited (self, owner->id) > self->now.steady_us)
    return cs_why_printf (owner->last_incarnation != 0
                            ? _ ("quorum has returned, and the cluster waits up to 30 seconds for owner “%s” to rejoin")
                            : _ ("the cluster is starting and waits up to 30 seconds for owner “%s” to boot"),
                          cs_node_get_name (owner));
  return cs_why_printf (_ ("owner “%s” is unreachable"), cs_node_get_name (owner));
}

static void
set_text (char **text, const char *value, gboolean *is_changed)
{
  if (value != NULL && *value == '\0')
    value = NULL;
  if (g_strcmp0 (*text, value) == 0)
    return;
  g_free (*text);
  *text = g_strdup (value);
  *is_changed = TRUE;
}

static void
set_why (CsResource *resource, const CsWhy *why, gboolean cannot_stop, gboolean *is_changed)
{
  *is_changed |= cs_why_store (&resource->why, &resource->reason, why) || resource->cannot_stop != cannot_stop;
  resource->cannot_stop = cannot_stop;
}

static void
set_state (CsEngine *self, CsResource *resource, CsResourceState state, gint64 since_us, gboolean *is_changed)
{
  if (resource->state == state && (since_us == 0 || resource->state_since_us == since_us))
    return;
  cs_retry_note_leaving_state (self, resource);
  resource->state = state;
  resource->state_since_us = since_us != 0 ? since_us : self->now.wall_us;
  cs_last_online_note_state (self, resource);
  *is_changed = TRUE;
}

static void
set_failures (CsResource *resource, const gint64 *times, gsize count, gboolean *is_changed)
{
  if (resource->failures->len == count
      && (count == 0 || memcmp (resource->failures->data, times, count * sizeof (gint64)) == 0))
    return;
  g_array_set_size (resource->failures, 0);
  g_array_append_vals (resource->failures, times, count);
  *is_changed = TRUE;
}

static gboolean
show_said (CsEngine *self, CsResource *resource, const CsGossipItem *word)
{
  gboolean is_changed = FALSE, was_given_up = cs_recovery_is_at (resource, CS_RECOVERY_WAITING);
  CsRecoveryStep step = word->is_asked_anew ? CS_RECOVERY_IDLE : word->is_given_up ? CS_RECOVERY_WAITING : word->step;

  cs_last_online_note_count (resource, word->times_online);
  cs_recovery_note_remote (resource, step, word->evidence,
                           word->retry_us != 0 ? self->now.steady_us + word->retry_us - self->now.wall_us : 0);
  if (step == CS_RECOVERY_WAITING && !was_given_up)
    cs_retry_note_remote_give_up (self, resource->group);
  set_state (self, resource, MIN (word->state, CS_RESOURCE_UNKNOWN), word->since_us, &is_changed);
  set_text (&resource->detail, word->detail, &is_changed);
  set_why (resource, word->why, word->cannot_stop, &is_changed);
  set_failures (resource, word->failures, word->n_failures, &is_changed);
  is_changed |= cs_resource_set_health (resource, word->health);
  is_changed |= cs_health_result_set (&resource->check, word->check);
  is_changed |= resource->monitor_process != word->monitor_process;
  resource->monitor_process = word->monitor_process;
  return is_changed;
}

/* The owner has not reported on the resource. */
static gboolean
show_silence (CsEngine *self, CsResource *resource, const CsWhy *why, gboolean is_down)
{
  gboolean is_changed = resource->monitor_process != 0;

  set_state (self, resource, is_down ? CS_RESOURCE_OFFLINE : CS_RESOURCE_UNKNOWN, 0, &is_changed);
  set_text (&resource->detail, NULL, &is_changed);
  set_why (resource, why, FALSE, &is_changed);
  is_changed |= cs_resource_set_health (resource, NULL);
  is_changed |= cs_health_result_set (&resource->check, NULL);
  resource->monitor_process = 0;
  cs_recovery_note_remote (resource, CS_RECOVERY_IDLE, CS_EVIDENCE_NONE, 0);
  return is_changed;
}

static void
show_group (CsEngine *self, CsGroup *group, CsGroupState state, gint64 since_us, const CsWhy *why)
{
  gboolean is_changed;

  cs_rivals_note_state (self, group, state);
  is_changed = cs_run_set_group_state (self, group, state, since_us);
  is_changed |= cs_why_store (&group->why, &group->reason, why);
  if (is_changed)
    cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
}

/* Shows another node's group as its owner reports it, or what is known if the owner is unreachable. */
void
cs_remote_state_show_group (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) these = cs_engine_take_touched (group);
  gboolean can_ask = cs_presence_is_member (self, cs_group_get_owner (group)), is_down = FALSE;
  const CsGossipItem *said = can_ask ? cs_hearing_get_last (self, group, group->id, FALSE) : NULL;
  CsGroupState state = CS_GROUP_UNKNOWN;
  g_autoptr (CsWhy) why = can_ask ? cs_why_new (_ ("waiting for the owner to report its state"), NULL)
                                  : cs_remote_state_why_silent (self, group, &state, &is_down);

  for (guint i = 0; i < these->len; i++)
    {
      CsResource *resource = these->pdata[i];
      const CsGossipItem *word = can_ask ? cs_hearing_get_last (self, group, resource->id, TRUE) : NULL;

      cs_engine_untouch (resource);
      if (word != NULL ? show_said (self, resource, word) : show_silence (self, resource, why, is_down))
        cs_model_touch (self->model, CS_OBJECT_RESOURCE, resource->id);
    }
  if (said == NULL)
    {
      show_group (self, group, state, 0, why);
      return;
    }
  cs_retry_note_remote_round (group, said->round_us);
  cs_ownership_note_remote_cold_hold (group, said->is_cold_held);
  show_group (self, group, MIN (said->state, CS_GROUP_UNKNOWN), said->since_us, said->why);
}
