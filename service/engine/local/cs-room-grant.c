/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-engine-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-preemption.h"
#include "cs-presence.h"
#include "cs-room-grant.h"
#include "cs-run.h"
#include "cs-timers.h"

/* A group with demands starts only when its owner has granted it room. It keeps the grant through restarts. */

gboolean
cs_room_grant_is_held (CsEngine *self, CsGroup *group)
{
  const CsRoomRun *run = &cs_engine_group_run (group)->room;

  return run->is_granted && run->token == cs_ownership_get_token (self, group);
}

/* Whether @group must stop, or stay down, for lack of room. */
gboolean
cs_room_grant_is_denied (const CsGroup *group)
{
  return cs_properties_get_boolean (&group->properties, CS_GROUP_AWAITS_ROOM);
}

/* Sums the demands of all that may be running on this node now, including groups that are still stopping. Some group
 * must have demands. @except is nullable. */
CsAmounts
cs_room_grant_sum_taken (CsEngine *self, const CsGroup *except)
{
  const CsLedger *ledger = cs_ledger_get (self->model);
  CsAmounts taken = { { 0 } };

  for (guint i = 0; i < ledger->claims->len; i++)
    {
      const CsClaim *claim = ledger->claims->pdata[i];

      if (claim->group != except
          && (cs_activity_of_group (claim->group) != CS_ACTIVITY_NONE || cs_room_grant_is_held (self, claim->group)))
        cs_ledger_add (ledger, &taken, &claim->amounts, 1);
    }
  return taken;
}

/* Whether the group cannot start until there is more room. Valid on every node. */
static CsRunVerdict
check_shortage (const CsRunCheck *check)
{
  g_autoptr (CsPlacement) placement =
    cs_room_grant_is_denied (check->group) ? cs_placement_new (check->engine, NULL) : NULL;
  const CsClaim *claim = placement != NULL ? cs_placement_get_claim (placement, check->group) : NULL;
  g_autofree char *lack = NULL;

  if (claim == NULL || claim->owner == NULL || claim->target != NULL
      || cs_preemption_get_cost (check->engine, placement->room, check->group, claim->owner->node) >= 0)
    return CS_RUN_ALLOWED;
  if (check->why != NULL)
    lack = cs_room_describe_lack (placement->room->ledger, claim->owner, &claim->owner->staying, &claim->amounts);
  return CS_RUN_REFUSE (check, CS_RUN_BLOCKED,
                        cs_why_new (CS_FORMAT (_ ("node “%s” lacks %s, and no other node can take the group"),
                                               cs_node_get_name (claim->owner->node), lack),
                                    _ ("to see the load, run: cluster capacity")));
}

static CsRunVerdict
check_start (const CsRunCheck *check)
{
  CsEngine *self = check->engine;
  const CsClaim *claim = cs_ledger_get_claim (cs_ledger_get (self->model), check->group);

  if (claim == NULL || !claim->is_wanted || !cs_ownership_is_mine (self, check->group)
      || (!claim->is_waiting && cs_room_grant_is_held (self, check->group)))
    return CS_RUN_ALLOWED;
  if (check->why != NULL && check_shortage (check) != CS_RUN_ALLOWED)
    return CS_RUN_BLOCKED;
  return CS_RUN_REFUSE (check, CS_RUN_WAITS,
                        cs_why_new (_ ("waiting for other groups to free their room on the node"), NULL));
}

static gboolean
is_stopping (const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsResourceRun *run = cs_engine_resource_run (group->resources->pdata[i]);

      if (run->here == CS_RESOURCE_OFFLINE_PENDING && run->remains == CS_REMAINS_NONE)
        return TRUE;
    }
  return FALSE;
}

/* A migration to this node waits if a stop may be about to free its room. The group is then examined again shortly. */
static CsRunVerdict
check_arrival (const CsRunCheck *check)
{
  CsEngine *self = check->engine;
  const CsLedger *ledger = cs_ledger_get (self->model);
  const CsClaim *claim = cs_ledger_get_claim (ledger, check->group);
  const CsAccount *here = cs_ledger_get_account (ledger, cs_presence_get_local_node (self));
  CsRunVerdict verdict = CS_RUN_BLOCKED;
  g_autofree char *lack = NULL;
  CsAmounts taken;

  if (claim == NULL || here == NULL)
    return CS_RUN_ALLOWED;
  taken = cs_room_grant_sum_taken (self, check->group);
  lack = cs_room_describe_lack (ledger, here, &taken, &claim->amounts);
  if (lack == NULL)
    return CS_RUN_ALLOWED;
  for (guint i = 0; i < ledger->claims->len; i++)
    if (is_stopping (((CsClaim *) ledger->claims->pdata[i])->group))
      verdict = CS_RUN_WAITS;
  if (verdict == CS_RUN_WAITS)
    cs_timers_set (self->timers, CS_TIMER_PROVIDER, check->group->id, self->now.steady_us + G_TIME_SPAN_SECOND);
  return CS_RUN_REFUSE (check, verdict, cs_why_printf (_ ("node “%s” lacks %s"), cs_node_get_name (here->node), lack));
}

/* The condition that the node has room for the demands of the group. */
CsRunVerdict
cs_room_grant_check (const CsRunCheck *check)
{
  if (check->question == CS_QUESTION_START)
    return check_start (check);
  if (check->question == CS_QUESTION_BLOCKED)
    return check_shortage (check);
  if (check->question == CS_QUESTION_ARRIVE)
    return check_arrival (check);
  if (!cs_room_grant_is_denied (check->group) || !cs_ownership_is_mine (check->engine, check->group))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, CS_RUN_MUST_STOP,
                        cs_why_new (_ ("waiting for other groups to free their room on the node"), NULL));
}

/* Whether the owner of @group has room for it, or can make room. */
gboolean
cs_room_grant_is_within_reach (CsEngine *self, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  const CsClaim *claim = cs_placement_get_claim (placement, group);

  return claim == NULL || claim->owner == NULL || cs_room_grant_is_held (self, group)
         || cs_preemption_get_cost (self, placement->room, group, claim->owner->node) >= 0;
}
