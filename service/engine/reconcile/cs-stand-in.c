/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-gossip.h"
#include "cs-harmless.h"
#include "cs-hearing.h"
#include "cs-holder-check.h"
#include "cs-lease-expiry.h"
#include "cs-lease.h"
#include "cs-local-data.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-stand-in-support.h"
#include "cs-stand-in.h"
#include "cs-timers.h"

/*
 * Decides about harmless groups while this node has no quorum. It either runs such a group as its stand-in, whoever the
 * log names as the owner, or withholds it. The network takes the place of the log: an address belongs to the machine
 * that answers for it. See docs/decisions/0034-without-quorum.md.
 */

#define POLL_US (250 * G_TIME_SPAN_MILLISECOND)
/* An older answer, as after a pause of this machine, permits no start. */
#define FRESH_US G_TIME_SPAN_SECOND
/* A junior holder without quorum gives way in fewer rounds. One that stays has a majority. */
#define PATIENT_ROUNDS 5
/* A service that has just started normally finds the other nodes in this time. */
#define JOIN_US (10 * G_TIME_SPAN_SECOND)
/* How long other machines get to take an address from a sick instance, and the pause before the next such offer. */
#define OFFER_US (2 * G_TIME_SPAN_SECOND)
#define OFFER_PAUSE_US (5 * G_TIME_SPAN_MINUTE)
/* After this time with quorum, the log decides again in any case. */
#define SETTLE_US (10 * G_TIME_SPAN_SECOND)

static gboolean
is_owner (CsEngine *self, CsGroup *group)
{
  return g_str_equal (cs_group_get_owner (group), cs_model_get_local_node_id (self->model));
}

static gboolean
is_involved (CsGroup *group)
{
  return group->stand_in != NULL || cs_engine_group_run (group)->stand_in.withheld != NULL;
}

static void
set (CsEngine *self, CsGroup *group, gboolean runs, const char *withheld)
{
  CsStandInRun *run = &cs_engine_group_run (group)->stand_in;

  if (runs == (group->stand_in != NULL) && withheld == run->withheld)
    return;
  group->stand_in = runs ? cs_model_get_local_node_id (self->model) : NULL;
  run->withheld = withheld;
  cs_engine_mark_group (self, group);
  cs_gossip_note_group (self, group);
  cs_model_touch (self->model, CS_OBJECT_GROUP, group->id);
  for (guint i = 0; i < group->resources->len; i++)
    {
      cs_gossip_note_resource (self, group->resources->pdata[i]);
      cs_model_touch (self->model, CS_OBJECT_RESOURCE, ((CsResource *) group->resources->pdata[i])->id);
    }
}

/* From now on, the log decides again. */
static void
end (CsEngine *self, CsGroup *group)
{
  set (self, group, FALSE, NULL);
  cs_engine_group_run (group)->stand_in = (CsStandInRun){ NULL };
  cs_holder_check_forget (self, group);
}

/* Whether the configuration would let @group fail over to this node. */
static gboolean
is_allowed (CsEngine *self, CsGroup *group)
{
  CsNode *here = cs_presence_get_local_node (self);
  g_autofree char *rule = cs_placement_rules_why_not (self->model, group, here);
  g_autoptr (CsWhy) data = cs_local_data_why_waiting (self, group, here);
  const CsProperties *node = &here->properties, *own = &group->properties;

  if (rule != NULL || data != NULL || self->shutdown->is_begun || cs_group_is_held (group)
      || !cs_group_allows_owner (group, here->id) || !cs_properties_get_boolean (node, CS_NODE_CAN_HOST)
      || cs_properties_get_boolean (node, CS_NODE_PAUSED) || cs_properties_get_boolean (node, CS_NODE_STOPPED)
      || cs_properties_get_uint (own, CS_GROUP_PRIORITY) == 0)
    return FALSE;
  if (self->lease->from_us == 0 && g_str_equal (cs_properties_get_string (own, CS_GROUP_COLD_START), "never"))
    return FALSE;
  return group->clone == NULL || is_owner (self, group)
         || cs_properties_get_uint (&group->clone->properties, CS_GROUP_INSTANCE_COUNT) == 0;
}

static gboolean
is_free (CsEngine *self, CsGroup *group)
{
  const CsHolderRun *holder = &cs_engine_group_run (group)->holder;

  return holder->n_alike > 0 && holder->answer == CS_HOLDER_NOBODY && self->now.steady_us < holder->ended_us + FRESH_US;
}

static const char *
describe_holder (CsGroup *group)
{
  const CsHolderRun *holder = &cs_engine_group_run (group)->holder;

  if (holder->answer >= CS_HOLDER_OTHER)
    return _ ("another machine answers for its addresses");
  if (holder->answer == CS_HOLDER_UNKNOWN)
    return _ ("this node has no quorum, and cannot check whether another machine has its addresses");
  return _ ("checking whether another machine has its addresses");
}

static const char *
describe_instances (void)
{
  return _ ("this node has no quorum, and no healthy instance for the addresses");
}

/* Returns why this node does not start @group without quorum now, or NULL if it does. */
static const char *
why_not_start (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);
  gint64 released_us = run->stand_in.released_us;
  CsSupport tolerated =
    released_us != 0 && self->now.steady_us >= released_us + OFFER_US ? CS_SUPPORT_SICK : CS_SUPPORT_HEALTHY;

  if (run->holder.answer != CS_HOLDER_NOBODY)
    return describe_holder (group);
  if ((self->presence->membership->has_quorum && self->presence->minority_us == 0)
      || (self->lease->from_us == 0 && self->now.steady_us < self->settled_us + JOIN_US))
    return _ ("this node has not rejoined the cluster since its service started");
  if (released_us == 0 && cs_properties_get_boolean (&cs_presence_get_local_node (self)->properties, CS_NODE_PAUSED))
    return _ ("this node is paused, and can be resumed only when it has quorum again");
  if (released_us == 0 && !(cs_harmless_needs_no_quorum (self->model, group) && is_allowed (self, group)))
    return _ ("this node has no quorum, and the configuration does not let it take over");
  if (group->clone != NULL)
    return NULL;
  if (cs_stand_in_support_judge (self, group) > tolerated)
    return describe_instances ();
  if (!is_free (self, group))
    return describe_holder (group);
  return run->holder.has_gateway || released_us != 0 ? NULL
                                                     : _ ("this node has no quorum, and no default gateway answers it");
}

static void
look_at_withheld (CsEngine *self, CsGroup *group)
{
  CsStandInRun *run = &cs_engine_group_run (group)->stand_in;
  const char *why = why_not_start (self, group);

  if (cs_engine_group_run (group)->holder.answer >= CS_HOLDER_OTHER)
    run->released_us = 0;
  set (self, group, why == NULL, why);
  if (why != NULL || group->clone != NULL)
    return;
  if (run->released_us == 0)
    cs_engine_record (
      self, cs_event_new (
              self->now.wall_us, CS_EVENT_WARNING, "failover", group->path, cs_group_get_name (group),
              "FailoverWithoutQuorum", NULL,
              CS_FORMAT (
                _ ("Node “%s” has no quorum, and takes over group “%s” because no machine answers for its addresses"),
                cs_probe_get_local_name (self), cs_group_get_name (group))));
  run->has_started |= run->released_us == 0;
  run->released_us = 0;
}

static gboolean
must_give_way (CsEngine *self, CsGroup *group)
{
  const CsHolderRun *holder = &cs_engine_group_run (group)->holder;

  if (holder->answer == CS_HOLDER_SENIOR)
    return TRUE;
  /* A majority may have the address, and this node would never notice. */
  if (holder->answer == CS_HOLDER_UNKNOWN && (cs_lease_is_held (self) || cs_lease_runs_on (self)))
    return FALSE;
  return holder->answer != CS_HOLDER_NOBODY && holder->n_alike >= PATIENT_ROUNDS;
}

/* A sick instance keeps its addresses unless another machine might take them. */
static gboolean
should_release (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);
  CsSupport instances =
    group->clone == NULL && !cs_group_is_held (group) ? cs_stand_in_support_judge (self, group) : CS_SUPPORT_HEALTHY;

  return instances == CS_SUPPORT_DOWN
         || (instances == CS_SUPPORT_SICK && run->holder.has_gateway && cs_harmless_needs_no_quorum (self->model, group)
             && (run->stand_in.offered_us == 0 || self->now.steady_us >= run->stand_in.offered_us + OFFER_PAUSE_US));
}

static void
look_at_running (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (must_give_way (self, group))
    set (self, group, FALSE, describe_holder (group));
  else if (should_release (self, group))
    {
      run->stand_in.released_us = self->now.steady_us;
      if (cs_stand_in_support_judge (self, group) == CS_SUPPORT_SICK)
        run->stand_in.offered_us = self->now.steady_us;
      set (self, group, FALSE, describe_instances ());
    }
}

static gboolean
runs_on_owner (CsEngine *self, CsGroup *group)
{
  const CsGossipItem *word = cs_hearing_get_last (self, group, group->id, FALSE);

  return cs_presence_is_member (self, cs_group_get_owner (group)) && word != NULL && word->state == CS_GROUP_ONLINE;
}

static void
claim (CsEngine *self, CsGroup *group)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  CsNode *here = cs_presence_get_local_node (self);

  cs_ownership_require_node (self, change, here);
  cs_ownership_give (self, change, group, here);
  cs_transaction_add_event (
    change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "group-moved", group->path, cs_group_get_name (group),
                          "FailoverWithoutQuorum", g_variant_new_parsed ("{'node': <%s>}", cs_node_get_name (here)),
                          CS_FORMAT (_ ("Group “%s” stays on node “%s”, which took it over without quorum"),
                                     cs_group_get_name (group), cs_node_get_name (here))));
  cs_engine_group_run (group)->stand_in.claimed_us = self->now.steady_us;
  cs_moves_commit (self, group, change);
}

/* Brings the log and this node into agreement, so that what serves keeps running. Returns whether that is done. */
static gboolean
settle (CsEngine *self, CsGroup *group)
{
  const CsGroupRun *run = cs_engine_group_run (group);

  if (self->shutdown->is_begun || self->now.steady_us >= run->stand_in.rejoined_us + SETTLE_US)
    return TRUE;
  if (group->stand_in == NULL) /* an owner waits for the claim of a stand-in */
    return group->clone != NULL || !cs_harmless_needs_no_quorum (self->model, group)
           || (is_owner (self, group) ? is_free (self, group) || run->holder.answer == CS_HOLDER_UNKNOWN
                                      : runs_on_owner (self, group));
  if (is_owner (self, group))
    return cs_lease_may_start (self, NULL) && cs_stand_in_support_is_recorded (self, group);
  if (group->clone != NULL) /* the coordinator assigns it */
    return FALSE;
  if (!cs_harmless_needs_no_quorum (self->model, group) || !is_allowed (self, group)
      || run->holder.answer >= CS_HOLDER_OTHER || runs_on_owner (self, group))
    return TRUE;
  /* Only a new answer leads to a claim, so that a refused claim is not repeated at once. */
  if (is_free (self, group) && run->holder.ended_us > MAX (run->stand_in.rejoined_us, run->stand_in.claimed_us)
      && !run->is_change_asked && cs_stand_in_support_is_recorded (self, group))
    claim (self, group);
  return FALSE;
}

static gboolean
applies (CsEngine *self, CsGroup *group)
{
  return (group->clone == NULL || g_strcmp0 (group->node, cs_model_get_local_node_id (self->model)) == 0)
         && cs_group_is_desired (group) && cs_lease_is_irrelevant (self, group)
         && cs_presence_get_local_node (self) != NULL && cs_presence_get_only_node (self) == NULL;
}

/* Every loss of a node costs the others their quorum for a moment. That is no reason to act. */
static void
begin (CsEngine *self, CsGroup *group)
{
  gboolean is_isolated = self->lease->is_over || self->presence->minority_us != 0;

  if ((!is_isolated && self->lease->from_us != 0) || cs_lease_is_connected (self) || !applies (self, group))
    return;
  if (cs_activity_of_group (group) != CS_ACTIVITY_NONE)
    set (self, group, is_isolated && is_owner (self, group), NULL);
  else if (cs_harmless_needs_no_quorum (self->model, group))
    set (self, group, FALSE, describe_holder (group));
}

/* A monitor has reattached. What the previous service ran as a stand-in is kept until cs_stand_in_look() decides. */
void
cs_stand_in_note_attached (CsEngine *self, const CsReport *report)
{
  CsResource *resource = cs_model_get_resource (self->model, report->resource_id);
  CsGroup *group = resource != NULL ? resource->group : NULL;

  if (group == NULL || report->state != CS_RESOURCE_ONLINE || cs_group_is_clone (group) || is_owner (self, group)
      || cs_lease_is_connected (self) || !cs_harmless_is_opted_in (self->model, group))
    return;
  cs_engine_group_run (group)->stand_in.has_started = TRUE;
  set (self, group, TRUE, NULL);
}

/* Runs before anything else is decided about @group. */
void
cs_stand_in_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);
  gboolean is_connected;

  if (self->is_settled && !is_involved (group))
    begin (self, group);
  if (!self->is_settled || !is_involved (group))
    return;
  is_connected = cs_lease_is_connected (self);
  if (is_connected != (run->stand_in.rejoined_us != 0))
    run->stand_in.rejoined_us = is_connected ? self->now.steady_us : 0;
  if (!applies (self, group) || (is_connected && settle (self, group)))
    {
      end (self, group);
      return;
    }
  if (!is_connected)
    (group->stand_in != NULL ? look_at_running : look_at_withheld) (self, group);
  if (group->clone == NULL && self->now.steady_us >= run->holder.ended_us + POLL_US)
    cs_holder_check_begin (self, group);
  if (group->clone != NULL && (self->presence->minority_us != 0 || self->lease->is_over))
    cs_stand_in_support_probe (self, group);
  cs_timers_set (self->timers, CS_TIMER_STAND_IN, group->id, self->now.steady_us + POLL_US);
}
