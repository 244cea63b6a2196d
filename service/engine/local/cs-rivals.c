/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-anti-affinity.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-group-links.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-record.h"
#include "cs-rivals.h"
#include "cs-room-grant.h"
#include "cs-run.h"

/*
 * Enforced anti-affinity on the owner. Placement avoids conflicts, but two rivals can still end up with one owner: by
 * a race, by a new setting, or because no other node is left. Then only one of them has the seat on this node and runs.
 * A group keeps its seat through restarts, unless a provider blocks it. If both have it, the lower priority stops.
 * A group that is ready to start claims the seat from rivals with a lower priority, and waits until they have stopped.
 */

static gboolean
is_contested (CsEngine *self, CsGroup *group)
{
  return cs_group_links_is_any_enforcing (self->model) && cs_anti_affinity_is_tagged (group);
}

static gboolean
wants_seat (CsEngine *self, CsGroup *group)
{
  for (guint i = 0; i < group->resources->len && !cs_ownership_is_moving (group); i++)
    if (cs_decide_wants (self, group->resources->pdata[i]))
      return !cs_room_grant_is_denied (group) && !cs_placement_rules_evict (self->model, group);
  return FALSE;
}

static gboolean
has_seat (CsEngine *self, CsGroup *group)
{
  const CsSeat *seat = &cs_engine_group_run (group)->seat;

  if (!wants_seat (self, group))
    return FALSE;
  return seat->token == cs_ownership_get_token (self, group) && seat->state == CS_SEAT_TAKEN
           ? TRUE
           : !cs_seat_is_denied (*seat) && cs_activity_of_group (group) != CS_ACTIVITY_NONE;
}

/* Returns: (transfer container): the enforced rivals of @group that this node may be running */
static GPtrArray *
list_rivals (CsEngine *self, CsGroup *group)
{
  GPtrArray *groups = cs_anti_affinity_list_tagged (self->model);

  for (guint i = groups->len; i-- > 0;)
    if (!cs_ownership_may_run_here (self, groups->pdata[i])
        || !cs_anti_affinity_are_rivals (self->model, group, groups->pdata[i], TRUE))
      g_ptr_array_remove_index (groups, i);
  return groups;
}

static gboolean
is_displaced_by (CsEngine *self, CsGroup *group, CsGroup *rival)
{
  const CsSeat *seat = &cs_engine_group_run (rival)->seat;

  return seat->state == CS_SEAT_CLAIMED && seat->token == cs_ownership_get_token (self, rival)
         && cs_anti_affinity_displaces (self->model, rival, group);
}

/* @why is optional. */
static gboolean
lacks_provider (CsEngine *self, CsGroup *group, CsWhy **why)
{
  return cs_conditions_check_group (self, group, CS_QUESTION_BLOCKED, CS_TOPIC_PROVIDERS, why) != CS_RUN_ALLOWED;
}

/* No rival is stopped for a group that could not start anyway. */
static gboolean
may_claim (CsEngine *self, CsGroup *group, GPtrArray *rivals)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_decide_is_forbidden (self, group->resources->pdata[i]))
      return FALSE;
  for (guint i = 0; i < rivals->len; i++)
    if (is_displaced_by (self, group, rivals->pdata[i])
        || (has_seat (self, rivals->pdata[i]) && !cs_anti_affinity_displaces (self->model, group, rivals->pdata[i])))
      return FALSE;
  return !lacks_provider (self, group, NULL) && !cs_group_is_maintained (group)
         && cs_room_grant_is_within_reach (self, group);
}

static CsGroup *
find_obstacle (CsEngine *self, CsGroup *group, GPtrArray *rivals)
{
  gboolean is_seated = has_seat (self, group);

  for (guint i = 0; i < rivals->len; i++)
    if (is_displaced_by (self, group, rivals->pdata[i]))
      return rivals->pdata[i];
  for (guint i = 0; i < rivals->len; i++)
    if (is_seated ? has_seat (self, rivals->pdata[i]) && cs_anti_affinity_outranks (rivals->pdata[i], group)
                  : has_seat (self, rivals->pdata[i]) || cs_activity_of_group (rivals->pdata[i]) != CS_ACTIVITY_NONE)
      return rivals->pdata[i];
  return NULL;
}

static CsSeatState
decide_seat (CsEngine *self, CsGroup *group, GPtrArray *rivals, gboolean is_busy)
{
  if (!wants_seat (self, group))
    return CS_SEAT_NONE;
  if (find_obstacle (self, group, rivals) != NULL)
    return may_claim (self, group, rivals) ? CS_SEAT_CLAIMED : CS_SEAT_DENIED;
  return is_busy || !lacks_provider (self, group, NULL) ? CS_SEAT_TAKEN : CS_SEAT_NONE;
}

static gboolean
hinders_rivals (CsSeat seat)
{
  return seat.state == CS_SEAT_TAKEN || seat.state == CS_SEAT_CLAIMED;
}

static void
record_displacement (CsEngine *self, CsGroup *group, CsGroup *rival)
{
  g_autofree char *message =
    g_strdup_printf (_ ("Group “%s” is stopping because it cannot share its node with group “%s”"),
                     cs_group_get_name (group), cs_group_get_name (rival));

  cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "group-displaced", group->path,
                                        cs_group_get_name (group), "EnforceAntiAffinity",
                                        g_variant_new_parsed ("{'rival': <%s>}", cs_group_get_name (rival)), message));
}

/* Looks at a group of this node, before its resources are reconciled. */
void
cs_rivals_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  g_autoptr (GPtrArray) rivals = NULL;
  CsSeat seat = { 0 };

  if (self->is_settled && is_contested (self, group))
    {
      rivals = list_rivals (self, group);
      seat.token = cs_ownership_get_token (self, group);
      seat.is_busy = cs_activity_of_group (group) != CS_ACTIVITY_NONE;
      seat.state = decide_seat (self, group, rivals, seat.is_busy);
      if (cs_seat_is_denied (seat) && seat.is_busy && !cs_seat_is_denied (run->seat) && !cs_group_is_maintained (group))
        record_displacement (self, group, find_obstacle (self, group, rivals));
    }
  for (guint i = 0; rivals != NULL && i < rivals->len; i++)
    if (seat.is_busy != run->seat.is_busy
        || (seat.state != run->seat.state && (hinders_rivals (seat) || hinders_rivals (run->seat))))
      cs_engine_mark_group (self, rivals->pdata[i]);
  if (cs_seat_is_denied (seat) != cs_seat_is_denied (run->seat))
    cs_engine_mark_group (self, group->clone != NULL ? group->clone : group);
  run->seat = seat;
}

static CsWhy *
describe (CsGroup *rival)
{
  return cs_why_printf (_ ("cannot run on the same node as group “%s” (EnforceAntiAffinity)"),
                        cs_group_get_name (rival));
}

static CsWhy *
describe_denial (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) rivals = list_rivals (self, group);
  CsGroup *rival = find_obstacle (self, group, rivals);
  CsWhy *why = NULL;

  if (rival == NULL)
    return cs_why_new (_ ("waiting for another group to leave the node"), NULL);
  if (cs_remains_find (rival) != NULL)
    return cs_why_new (
      CS_FORMAT (_ ("cannot run on the same node as group “%s”, which cannot be stopped"), cs_group_get_name (rival)),
      CS_FORMAT (_ ("for details, run: cluster group explain %s"), CS_WORD (cs_group_get_name (rival))));
  if (!cs_anti_affinity_displaces (self->model, group, rival))
    return describe (rival);
  if (lacks_provider (self, group, &why))
    return why;
  if (cs_engine_group_run (group)->seat.state == CS_SEAT_CLAIMED)
    return cs_why_printf (_ ("waiting for group “%s”, which has a lower priority, to stop"), cs_group_get_name (rival));
  return describe (rival);
}

/* Returns: (nullable): a rival of @group that is active on this node */
static CsGroup *
find_active_rival (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) rivals = is_contested (self, group) ? list_rivals (self, group) : NULL;

  for (guint i = 0; rivals != NULL && i < rivals->len; i++)
    if (cs_activity_of_group (rivals->pdata[i]) != CS_ACTIVITY_NONE)
      return rivals->pdata[i];
  return NULL;
}

/* Returns: (nullable): a rival that will keep @group from running on its @owner. Only the owner knows the seats. */
static CsGroup *
find_lasting_rival (CsEngine *self, CsPlacement *placement, CsGroup *group, CsNode *owner)
{
  g_autoptr (GPtrArray) rivals = cs_ownership_is_mine (self, group) ? list_rivals (self, group) : NULL;
  CsGroup *rival;

  for (guint i = 0; rivals != NULL && i < rivals->len; i++)
    if (has_seat (self, rivals->pdata[i]) && !cs_anti_affinity_displaces (self->model, group, rivals->pdata[i]))
      return rivals->pdata[i];
  rival = cs_placement_find_rival (placement, group, owner, CS_RIVAL_BLOCKING);
  if (rival == NULL || is_displaced_by (self, group, rival))
    return rival;
  return rival->state != CS_GROUP_OFFLINE && rival->state != CS_GROUP_BLOCKED ? rival : NULL;
}

/* The coordinator moves a tie only as a whole. */
static gboolean
can_leave (CsPlacement *placement, CsGroup *group)
{
  g_auto (CsPlace) place = { NULL };

  return group->part == CS_PART_NONE
           ? cs_placement_choose (placement, group, CS_PLACE_BEST, cs_group_get_owner (group), &place)
           : cs_placement_is_possible (placement, group);
}

/* Returns: (nullable): a rival that keeps @group down until another node is available. Valid on every node. */
static CsGroup *
find_blocking_rival (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = NULL;
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  CsGroup *rival;

  if (owner == NULL || !is_contested (self, group)
      || (cs_ownership_is_mine (self, group) && !cs_seat_is_denied (cs_engine_group_run (group)->seat)))
    return NULL;
  placement = cs_placement_new (self, NULL);
  rival = find_lasting_rival (self, placement, group, owner);
  if (rival == NULL)
    return NULL;
  return cs_group_is_held (group) || !can_leave (placement, group) ? rival : NULL;
}

/* The condition that no enforced rival has the seat on the node. */
CsRunVerdict
cs_rivals_check (const CsRunCheck *check)
{
  CsEngine *self = check->engine;
  CsGroup *group = check->group, *rival;

  if (check->question == CS_QUESTION_START || check->question == CS_QUESTION_STAY)
    return cs_seat_is_denied (cs_engine_group_run (group)->seat) && cs_ownership_is_mine (self, group)
             ? CS_RUN_REFUSE (check, CS_RUN_MUST_STOP, describe_denial (self, group))
             : CS_RUN_ALLOWED;
  rival = check->question == CS_QUESTION_ARRIVE ? find_active_rival (self, group) : find_blocking_rival (self, group);
  return rival != NULL ? CS_RUN_REFUSE (check, CS_RUN_BLOCKED, describe (rival)) : CS_RUN_ALLOWED;
}

/* Call this before @group is shown in @state. A group that cannot be stopped is blocked, and its rivals avoid its node.
 */
void
cs_rivals_note_state (CsEngine *self, CsGroup *group, CsGroupState state)
{
  g_autoptr (GPtrArray) rivals = NULL;

  if ((state == CS_GROUP_BLOCKED) == (group->state == CS_GROUP_BLOCKED) || !is_contested (self, group))
    return;
  cs_due_mark_all (self);
  rivals = cs_remains_find (group) != NULL ? list_rivals (self, group) : NULL;
  for (guint i = 0; rivals != NULL && i < rivals->len; i++)
    cs_engine_mark_group (self, rivals->pdata[i]);
}

/* A committed change has set or removed @property of @group, which is NULL if it was deleted. */
void
cs_rivals_note_change (CsEngine *self, CsGroup *group, const char *property)
{
  static const char *const settings[] = { "AntiAffinity", "EnforceAntiAffinity", NULL };
  static const char *const states[] = { "Owner",       "MovingTo",   "PersistentState", "Hold", "Priority",
                                        "ChosenOwner", "AwaitsRoom", "PlacementRules",  NULL };

  if (!g_strv_contains (settings, property)
      && (group == NULL || !cs_anti_affinity_is_tagged (group) || !g_strv_contains (states, property)))
    return;
  self->due->coordinator = TRUE;
  if (cs_group_links_is_any_enforcing (self->model) || g_str_equal (property, "EnforceAntiAffinity"))
    {
      cs_due_mark_all (self);
      cs_engine_mark_all (self);
    }
}
