/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-commit.h"
#include "cs-conditions.h"
#include "cs-decide.h"
#include "cs-due.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-followers.h"
#include "cs-lease.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-phase-keeper.h"
#include "cs-phase.h"
#include "cs-providers.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-sick-instance.h"
#include "cs-ties.h"

/*
 * The owner's side of group dependencies: it keeps the Phase of its group true.
 *
 * To start, a dependent commits "waiting". Each provider answers by committing "online" again, which proves that its
 * record is not left over from before an outage. The dependent then commits "active", on the condition that those
 * records are unchanged, and starts.
 *
 * To stop, or after a failure, a provider commits "active". Its dependents stop and commit "waiting". Only then does
 * the provider stop its resources, or commit "online" again. So no dependent can miss an outage, however short.
 */

/* Shorter than the wait of cs_engine_try_again(). */
#define PAUSE_US (100 * G_TIME_SPAN_MILLISECOND)

typedef enum
{
  HEALTH_GOOD,
  HEALTH_MAINTENANCE,
  HEALTH_BROKEN,
} Health;

/* What the resources of a group are doing on this node. */
typedef struct
{
  gboolean is_wanted;  /* some resource should run here now */
  gboolean is_running; /* some resource is online or starting */
  gboolean is_stuck;   /* a wanted resource will not start by itself */
} Survey;

static gboolean
must_stop (CsEngine *self, CsGroup *group, CsRunTopic topics)
{
  return cs_conditions_check_group (self, group, CS_QUESTION_STAY, topics, NULL) != CS_RUN_ALLOWED;
}

/* The short pause of a migrating guest is no outage for its dependents. */
static gboolean
is_resuming (CsEngine *self, CsGroup *group)
{
  CsResource *guest = cs_migration_is_active (group) ? cs_migration_get_guest (self, group) : NULL;

  return guest != NULL && cs_migration_controls (self, guest) && guest->state != CS_RESOURCE_ONLINE
         && guest->state != CS_RESOURCE_FAILED;
}

static Survey
survey_group (CsEngine *self, CsGroup *group)
{
  Survey survey = { .is_wanted = cs_decide_wants_empty (self, group) };

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);
      gboolean is_down = resource->state == CS_RESOURCE_OFFLINE || resource->state == CS_RESOURCE_FAILED;
      gboolean is_wanted = cs_decide_wants (self, resource);

      survey.is_wanted |= is_wanted;
      survey.is_running |= resource->state == CS_RESOURCE_ONLINE || resource->state == CS_RESOURCE_ONLINE_PENDING;
      survey.is_stuck |= is_wanted && (run->remains || (is_down && cs_decide_is_blocked (self, resource)));
      /* It waits for a resource that an operator has taken offline. */
      survey.is_stuck |= is_wanted && is_down && cs_decide_lacks_wanted_provider (self, resource);
    }
  survey.is_stuck |= !survey.is_wanted;
  survey.is_wanted &= !must_stop (self, group, CS_TOPIC_MOVE | CS_TOPIC_RIVALS | CS_TOPIC_ROOM);
  return survey;
}

/* A resource that an operator has taken offline does not count. Neither does one that joins a group which is already
 * serving, until it has been online once. */
static Health
check_health (CsEngine *self, CsGroup *group, gboolean is_serving)
{
  Health health = HEALTH_GOOD;

  cs_decide_begin_pass (self);
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      CsResourceRun *run = cs_engine_resource_run (resource);
      gboolean is_online = resource->state == CS_RESOURCE_ONLINE && !run->is_failing;
      gboolean is_wanted = cs_decide_wants (self, resource);

      run->served = is_wanted && (is_online || run->served == group) ? group : NULL;
      if (!is_wanted || (is_serving && run->served == NULL))
        continue;
      if (!cs_decide_stays (self, resource))
        health = HEALTH_BROKEN;
      else if (!is_online)
        health =
          MAX (health, cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE) ? HEALTH_MAINTENANCE
                                                                                                  : HEALTH_BROKEN);
    }
  return health;
}

static void
record_loss (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      const char *name = cs_model_get_name (self->model, CS_OBJECT_GROUP, link->provider);
      g_autofree char *message = NULL;

      if (name == NULL || !cs_link_is_binding (link) || cs_phase_is_satisfied (self, group, link))
        continue;
      message = g_strdup_printf (_ ("Group “%s” is stopping because it depends on group “%s”"),
                                 cs_group_get_name (group), name);
      cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "dependent-stopping", group->path,
                                            cs_group_get_name (group), "DependsOn",
                                            g_variant_new_parsed ("{'provider': <%s>}", name), message));
      return;
    }
}

/* The group must ask its providers again. A commit that is under way no longer counts. */
static void
revoke_clearance (CsPhaseRun *run)
{
  run->clearance = CS_CLEARANCE_NONE;
  if (run->commit != CS_PHASE_COMMIT_NONE)
    run->commit = CS_PHASE_COMMIT_PLAIN;
}

/* Decides whether the providers of @group let it run. */
static void
look_as_dependent (CsEngine *self, CsGroup *group, const Survey *survey)
{
  CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  gboolean is_unsupported = !cs_phase_is_supported (self, group), was_cleared = run->clearance == CS_CLEARANCE_GRANTED;
  gboolean has_lease = cs_lease_is_held (self) || cs_lease_keeps (self, group);

  if (!survey->is_wanted || !has_lease || run->token != cs_ownership_get_token (self, group)
      || run->terminated_us != self->lease->terminated_us)
    revoke_clearance (run);
  if (run->token != cs_ownership_get_token (self, group))
    run->supply = CS_SUPPLY_NONE;
  run->token = cs_ownership_get_token (self, group);
  run->terminated_us = self->lease->terminated_us;
  if (is_unsupported && run->clearance == CS_CLEARANCE_GRANTED)
    run->clearance = CS_CLEARANCE_NONE;
  if (is_unsupported && run->commit == CS_PHASE_COMMIT_CLAIM)
    run->commit = CS_PHASE_COMMIT_PLAIN;
  if (!is_unsupported && survey->is_wanted && has_lease
      && (survey->is_running || cs_group_links_get (self->model, group)->len == 0))
    run->clearance = CS_CLEARANCE_GRANTED;
  if (is_unsupported && !run->is_unsupported && !cs_group_is_maintained (group) && survey->is_wanted
      && survey->is_running)
    record_loss (self, group);
  if (is_unsupported != run->is_unsupported || was_cleared != (run->clearance == CS_CLEARANCE_GRANTED))
    cs_engine_widen_pass (group);
  if (is_unsupported != run->is_unsupported)
    cs_engine_mark_group (self, group->clone); /* a primary is demoted before its instance stops */
  run->is_unsupported = is_unsupported;
}

/* Decides whether the dependents of @group may use it. */
static Health
look_as_provider (CsEngine *self, CsGroup *group, const CsPhase *phase)
{
  CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  gboolean is_published = cs_phase_kind_keeps_dependents (phase->kind);
  Health health = check_health (self, group, run->supply == CS_SUPPLY_SERVING);

  if (run->clearance != CS_CLEARANCE_GRANTED || !cs_group_is_desired (group))
    health = HEALTH_BROKEN;
  /* Whatever an operator does to it in maintenance mode, its dependents keep running. */
  if (health == HEALTH_BROKEN && is_published && cs_group_is_maintained (group) && !self->shutdown->is_begun)
    health = HEALTH_MAINTENANCE;
  if (health == HEALTH_BROKEN && (run->supply == CS_SUPPLY_SERVING || is_published))
    run->supply = CS_SUPPLY_WITHDRAWING;
  if (run->supply == CS_SUPPLY_WITHDRAWING && !is_published && run->commit == CS_PHASE_COMMIT_NONE)
    {
      run->supply = CS_SUPPLY_NONE;
      cs_engine_widen_pass (group);
    }
  if (health != HEALTH_BROKEN && run->supply == CS_SUPPLY_NONE
      && (is_published || (health == HEALTH_GOOD && cs_phase_find_user (self, group, FALSE) == NULL)))
    run->supply = CS_SUPPLY_SERVING;
  return health;
}

/* Whether a dependent has asked for a confirmation since @phase was decided. */
static gboolean
is_asked (CsEngine *self, CsGroup *group, const CsPhase *phase)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, group);

  for (guint i = 0; i < dependents->len; i++)
    {
      CsPhase its = cs_phase_read (self, dependents->pdata[i]);

      if (its.kind == CS_PHASE_WAITING && its.revision > phase->seen)
        return TRUE;
    }
  return FALSE;
}

static void
committed (CsEngine *self, const char *group_id, const GError *error)
{
  CsGroup *group = cs_model_get_group (self->model, group_id);
  CsPhaseRun *run;

  if (group == NULL)
    return;
  run = &cs_engine_group_run (group)->phase;
  if (error == NULL && run->commit == CS_PHASE_COMMIT_CLAIM)
    run->clearance = CS_CLEARANCE_GRANTED;
  else if (error == NULL && run->commit == CS_PHASE_COMMIT_ASK && run->clearance == CS_CLEARANCE_NONE)
    run->clearance = CS_CLEARANCE_ASKED;
  run->commit = CS_PHASE_COMMIT_NONE;
  run->is_unrecorded = error != NULL && !cs_engine_may_repeat (error);
  run->failed_us = self->now.steady_us;
  if (run->is_unrecorded)
    cs_engine_try_again (self);
  cs_engine_mark_group (self, group);
}

/* The claim holds only if no provider has withdrawn before it reaches the log. */
static void
require_providers (CsEngine *self, CsTransaction *change, CsGroup *group, guint64 since)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      CsGroup *provider = cs_phase_find_ready (self, group, &g_array_index (links, CsLink, i), since);

      if (provider != NULL)
        cs_phase_require_same (self, change, provider);
    }
}

static void
commit_phase (CsEngine *self, CsGroup *group, CsPhaseKind kind, gboolean is_stalled, gboolean is_claim)
{
  CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  CsTransaction *change;

  /* After a refusal, the timer of cs_engine_try_again() brings the next attempt. */
  if (run->commit != CS_PHASE_COMMIT_NONE || (run->is_unrecorded && self->now.steady_us < run->failed_us + PAUSE_US)
      || !cs_lease_is_held (self))
    return;
  change = cs_engine_new_change (self, NULL);
  cs_phase_write (self, change, group, kind, is_stalled);
  if (is_claim)
    require_providers (self, change, group, cs_phase_read (self, group).revision);
  run->commit = is_claim                   ? CS_PHASE_COMMIT_CLAIM
                : kind == CS_PHASE_WAITING ? CS_PHASE_COMMIT_ASK
                                           : CS_PHASE_COMMIT_PLAIN;
  cs_engine_commit_own (self, change, committed, group->id);
}

/* The last dependency of @group is gone. */
static void
forget (CsEngine *self, CsGroup *group)
{
  CsGroupRun *run = cs_engine_group_run (group);

  if (run->phase.is_unsupported)
    cs_engine_mark_group (self, group->clone != NULL ? group->clone : group);
  run->phase.is_unsupported = FALSE;
  run->phase.supply = CS_SUPPLY_NONE;
  revoke_clearance (&run->phase);
  if (group->properties.values[CS_GROUP_PHASE] != NULL && cs_phase_read (self, group).kind != CS_PHASE_UNKNOWN
      && !cs_ownership_is_free (self, group))
    commit_phase (self, group, CS_PHASE_UNKNOWN, FALSE, FALSE);
}

static void
publish (CsEngine *self, CsGroup *group, const CsPhase *phase, const Survey *survey, Health health)
{
  CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  gboolean is_stalled =
    cs_group_is_desired (group) && !must_stop (self, group, CS_TOPIC_MOVE)
    && ((run->supply != CS_SUPPLY_SERVING && survey->is_stuck) || cs_sick_instance_is_shunned (self, group));
  CsPhaseKind kind = survey->is_wanted ? CS_PHASE_WAITING : CS_PHASE_OFFLINE;

  if (run->supply == CS_SUPPLY_SERVING)
    kind = health == HEALTH_GOOD ? CS_PHASE_ONLINE : CS_PHASE_MAINTENANCE;
  else if (run->clearance == CS_CLEARANCE_GRANTED || cs_activity_of_group (group) != CS_ACTIVITY_NONE)
    kind = CS_PHASE_ACTIVE;
  if (kind != phase->kind || is_stalled != phase->is_stalled || !phase->is_current
      || (kind == CS_PHASE_WAITING && run->clearance == CS_CLEARANCE_NONE)
      || (kind == CS_PHASE_ONLINE && is_asked (self, group, phase)))
    commit_phase (self, group, kind, is_stalled, FALSE);
  else if (kind == CS_PHASE_WAITING && cs_providers_find_awaited (self, group, phase->revision, TRUE) == NULL)
    commit_phase (self, group, CS_PHASE_ACTIVE, is_stalled, TRUE);
}

/* Looks at a group of this node, before its resources are reconciled. */
void
cs_phase_keeper_look (CsEngine *self, CsGroup *group)
{
  CsPhaseRun *run = &cs_engine_group_run (group)->phase;
  CsPhase phase;
  Survey survey;

  if (!self->is_settled)
    return;
  if (is_resuming (self, group) || group->stand_in != NULL)
    {
      /* A restarted service takes the pause for an outage until it has replayed the migration. A stand-in has
       * already dealt with its dependents. */
      if (run->supply == CS_SUPPLY_WITHDRAWING && run->commit == CS_PHASE_COMMIT_NONE)
        run->supply = CS_SUPPLY_NONE;
      return;
    }
  if (!cs_group_links_has_any (self->model, group))
    {
      forget (self, group);
      return;
    }
  phase = cs_phase_read (self, group);
  survey = survey_group (self, group);
  look_as_dependent (self, group, &survey);
  publish (self, group, &phase, &survey, look_as_provider (self, group, &phase));
}

static void
mark_each (CsEngine *self, GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    if (cs_ownership_is_mine (self, groups->pdata[i]))
      cs_engine_mark_group (self, groups->pdata[i]);
  g_ptr_array_unref (groups);
}

/* Whether a group of this node may want to fail back to the node of @instance. */
static gboolean
is_awaited_for_failback (CsEngine *self, CsGroup *instance)
{
  g_autoptr (GPtrArray) dependents = cs_group_links_list_dependents (self->model, instance);

  for (guint i = 0; i < dependents->len; i++)
    if (cs_ownership_is_mine (self, dependents->pdata[i])
        && cs_properties_get_boolean (&((CsGroup *) dependents->pdata[i])->properties, CS_GROUP_AUTO_FAILBACK))
      return TRUE;
  return FALSE;
}

/* A committed change has set or removed @property of @group, which is NULL if it was deleted. */
void
cs_phase_keeper_note_change (CsEngine *self, CsGroup *group, const char *property)
{
  const GArray *links;
  CsGroup *primary;

  /* A deleted group takes its DependsOn along, and its former providers are not known any more. */
  if (g_str_equal (property, "DependsOn"))
    {
      cs_due_mark_all (self);
      cs_engine_mark_all (self);
    }
  if (group == NULL || !cs_group_links_has_any (self->model, group))
    return;
  links = cs_group_links_get (self->model, group);
  self->due->coordinator |= !g_str_equal (property, "Phase") || cs_parts[group->part].is_pinned;
  self->due->failback |=
    !g_str_equal (property, "Phase") || (cs_parts[group->part].is_pinned && is_awaited_for_failback (self, group));
  primary = cs_ties_find_primary (self->model, group);
  if (primary != NULL)
    cs_followers_mark (self, primary);
  /* A part that stops may be waiting for dependents that another part can now serve. */
  if (cs_group_links_is_provider (self->model, group))
    cs_engine_mark_group (self, group->clone);
  mark_each (self, cs_group_links_list_dependents (self->model, group));
  for (guint i = 0; i < links->len; i++)
    mark_each (self, cs_group_links_resolve (self->model, &g_array_index (links, CsLink, i)));
}
