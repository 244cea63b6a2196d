/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-colocation.h"
#include "cs-conditions.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-maintenance.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-preemption.h"
#include "cs-probe-state.h"
#include "cs-rescue.h"
#include "cs-room-decide.h"
#include "cs-run.h"
#include "cs-trial.h"

/* What an owner does with a group that is about to start and does not fit. It tries free room on another node, then the
 * room of lower priorities here, then theirs on another node. Otherwise the group waits. Plans use this too. */

/* A displaced group whose moves keep failing is stopped instead. */
#define PUSHES_MAX 3

static void
add_event (CsRoomDecision *self, CsGroup *group, const char *kind, GVariant *inputs, const char *message)
{
  const char *severity = g_str_equal (kind, "move") ? CS_EVENT_NOTICE : CS_EVENT_WARNING;

  cs_transaction_add_event (self->change,
                            cs_event_new (self->placement->engine->now.wall_us, severity, kind, group->path,
                                          cs_group_get_name (group), "Capacity", inputs, message));
}

/* Returns whether that is a change. */
static gboolean
set_waiting (CsRoomDecision *self, CsGroup *group, gboolean is_waiting)
{
  if (cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM) == is_waiting)
    return FALSE;
  cs_ownership_require_same (self->placement->engine, self->change, CS_OBJECT_GROUP, group->id, "Owner");
  cs_ownership_require_same (self->placement->engine, self->change, CS_OBJECT_GROUP, group->id, "MovingTo");
  if (is_waiting)
    cs_engine_set (self->change, CS_OBJECT_GROUP, group->id, "AwaitsRoom", g_variant_new_boolean (TRUE));
  else
    cs_engine_unset (self->change, CS_OBJECT_GROUP, group->id, "AwaitsRoom");
  return TRUE;
}

static gboolean
is_here (CsRoomDecision *self, CsGroup *group)
{
  return g_str_equal (cs_placement_get_place (self->placement, group), self->node->id);
}

static void
send_away (CsRoomDecision *self, CsGroup *group, const CsPlace *place, const char *why)
{
  CsPlacement *placement = self->placement;

  cs_ownership_require_node (placement->engine, self->change, place->node);
  cs_ownership_send (placement->engine, self->change, group, place->node, why);
  cs_rescue_note_move (placement, self->change, group, place->node);
  add_event (self, group, "move", place->inputs,
             CS_FORMAT (_ ("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                        cs_node_get_name (place->node), why));
  cs_placement_assign (placement, group, place->node);
  cs_colocation_send_companions (placement, self->change, group, place->node, FALSE);
}

static void
displace (CsRoomDecision *self, CsGroup *victim, CsGroup *group)
{
  g_autofree char *why =
    g_strdup_printf (_ ("group “%s” has a higher priority and needs its room"), cs_group_get_name (group));
  g_auto (CsPlace) place = { NULL };

  if (!is_here (self, victim))
    return;
  if (cs_engine_group_run (victim)->room.n_pushes < PUSHES_MAX
      && cs_rescue_choose_exit (self->placement, victim, CS_PLACE_BEST, FALSE, self->node, &place))
    {
      send_away (self, victim, &place, why);
      if (self->pushed != NULL)
        g_ptr_array_add (self->pushed, victim);
      return;
    }
  set_waiting (self, victim, TRUE);
  cs_room_put (self->placement->room, victim, NULL);
  add_event (self, victim, "group-displaced", g_variant_new_parsed ("{'rival': <%s>}", cs_group_get_name (group)),
             CS_FORMAT (_ ("Group “%s” is stopping: %s"), cs_group_get_name (victim), why));
}

/* Nothing is displaced for a group that could not start anyway. */
static gboolean
could_start (CsEngine *engine, CsGroup *group)
{
  gboolean lacks_provider = cs_trial_get (engine->model) == NULL
                            && cs_conditions_check_group (engine, group, CS_QUESTION_BLOCKED, CS_TOPIC_PROVIDERS, NULL);

  return !lacks_provider && !cs_ownership_is_cold_held (engine, group);
}

/* Returns whether @group gets room here. @victims is nullable. */
static gboolean
make_room (CsRoomDecision *self, const CsClaim *claim, const GPtrArray *victims)
{
  CsGroup *group = claim->group;
  const CsRoom *room = self->placement->room;
  g_autofree char *lack =
    cs_room_describe_lack (room->ledger, claim->owner, &room->staying[claim->owner->index], &claim->amounts);
  g_autofree char *why = g_strdup_printf (_ ("node “%s” lacks %s"), cs_node_get_name (self->node), lack);
  g_auto (CsPlace) place = { NULL };

  if (!cs_rescue_choose_room (self->placement, group, self->node, victims != NULL,
                              could_start (self->placement->engine, group), &place))
    {
      if (set_waiting (self, group, TRUE))
        add_event (self, group, "group-blocked", NULL,
                   CS_FORMAT (_ ("Group “%s” is waiting for room: %s"), cs_group_get_name (group), why));
      return FALSE;
    }
  if (place.node != self->node)
    {
      send_away (self, group, &place, why);
      return FALSE;
    }
  for (guint i = 0; victims != NULL && i < victims->len; i++)
    displace (self, victims->pdata[i], group);
  return is_here (self, group);
}

/* A probe may still find the group running somewhere, or report its demands. */
static gboolean
awaits_probes (CsEngine *engine, const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_probe_is_desired (group->resources->pdata[i])
        && !cs_conditions_check (engine, group->resources->pdata[i], CS_QUESTION_START, CS_TOPIC_COPIES, NULL))
      return FALSE;
  return cs_trial_get (engine->model) == NULL;
}

/* Returns whether @group has room here and is ready to use it. */
static gboolean
decide_group (CsRoomDecision *self, CsGroup *group)
{
  CsEngine *engine = self->placement->engine;
  CsRoom *room = self->placement->room;
  g_autoptr (GPtrArray) victims = cs_preemption_find_victims (engine, room, group, self->node);
  gboolean fits = victims != NULL && victims->len == 0;
  gboolean is_ready = !awaits_probes (engine, group) && !cs_engine_group_run (group)->is_change_asked;

  if (!is_here (self, group)
      || (!fits && !(is_ready && make_room (self, cs_ledger_get_claim (room->ledger, group), victims))))
    return FALSE;
  cs_room_put (room, group, self->node);
  return !set_waiting (self, group, FALSE) && is_ready;
}

/* Whether the node must find room for @claim, which is one of its account's. If the group runs or does not want to
 * start, this ends its wait. */
gboolean
cs_room_decide_needs_room (CsRoomDecision *self, const CsClaim *claim, gboolean is_running)
{
  if (cs_ownership_is_moving (claim->group))
    return FALSE;
  if (claim->is_wanted && !is_running)
    return !cs_group_is_maintained (claim->group);
  if (set_waiting (self, claim->group, FALSE))
    cs_room_put (self->placement->room, claim->group, self->node);
  return FALSE;
}

/* Decides about @groups, which need room. Leaves in it those that have room here, in the order of their turns. */
void
cs_room_decide (CsRoomDecision *self, GPtrArray *groups)
{
  guint kept = 0;

  cs_room_sort (self->placement->engine->model, groups);
  for (guint i = 0; i < groups->len; i++)
    if (is_here (self, groups->pdata[i]))
      cs_room_put (self->placement->room, groups->pdata[i], NULL);
  for (guint i = 0; i < groups->len; i++)
    if (decide_group (self, groups->pdata[i]))
      groups->pdata[kept++] = groups->pdata[i];
  g_ptr_array_set_size (groups, (int) kept);
  for (guint i = kept; i-- > 0;)
    if (!is_here (self, groups->pdata[i])) /* its tie has taken it along */
      g_ptr_array_remove_index (groups, i);
}
