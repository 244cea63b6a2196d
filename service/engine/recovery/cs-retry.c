/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failover.h"
#include "cs-gossip.h"
#include "cs-local-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-record.h"
#include "cs-recovery-state.h"
#include "cs-retry.h"
#include "cs-run.h"
#include "cs-ties.h"

/*
 * Retries of a resource that could be neither restarted nor failed over. The wait doubles from a
 * few seconds up to RetryPeriodOnFailureMs. An event that may have removed the cause brings the
 * retry forward. Each retry begins a new round, in which every possible owner gets one attempt,
 * except those that are resting after a failure in this outage.
 */

#define FIRST_WAIT_MS 5000
#define REST_US (2 * G_TIME_SPAN_MINUTE)

static gboolean
is_owned_here (CsEngine *self, CsResource *resource)
{
  return resource->group != NULL && cs_ownership_is_mine (self, resource->group);
}

static gboolean
is_given_up_here (CsResource *resource)
{
  return cs_recovery_is_at (resource, CS_RECOVERY_WAITING) && cs_engine_resource_run (resource)->recovery.cause != NULL;
}

/* Stops restarting @resource, and schedules the next retry if its configuration allows one. */
void
cs_retry_give_up (CsEngine *self, CsResource *resource, CsEvidence evidence, const char *cause)
{
  CsGroupRun *group_run = cs_engine_group_run (resource->group);

  cs_recovery_enter (self, resource, CS_RECOVERY_WAITING, evidence, cause);
  cs_retry_back_off (self, resource, FIRST_WAIT_MS);
  if (!group_run->has_given_up)
    cs_retry_update_candidates (self, resource->group, &group_run->candidates, NULL);
  group_run->has_given_up = TRUE;
}

/* Returns: (transfer full): the current reason of a resource that this node has given up */
CsWhy *
cs_retry_describe (CsEngine *self, CsResource *resource)
{
  const CsResourceRun *run = cs_engine_resource_run (resource);
  g_autofree char *why_not = cs_retry_awaits_failover (resource) ? cs_failover_why_not (self, resource->group) : NULL;
  g_autofree char *cause = g_strjoin ("; ", run->recovery.cause, why_not, NULL);

  if (run->recovery.due_us == 0)
    return cs_why_new (cause, CS_FORMAT (_ ("fix the cause, then run: cluster resource online %s"),
                                         CS_WORD (cs_resource_get_name (resource))));
  if (cs_group_is_held (resource->group))
    return cs_why_new (
      cause, CS_FORMAT (_ ("to retry, run: cluster group release %s"), CS_WORD (cs_group_get_name (resource->group))));
  return cs_why_printf ("%s; %s", cause,
                        CS_FORMAT (_ ("retrying automatically (current back-off: %s)"),
                                   CS_DURATION ((run->retry.wait_ms + 999) / 1000 * 1000)));
}

/* Returns the agreed time from which failures bar a node in the next round. A fault that is the same on every node must
 * not keep the group moving, least of all if each move interrupts a healthy provider. */
static gint64
choose_round (CsEngine *self, CsResource *resource)
{
  const CsRetry *retry = &cs_engine_resource_run (resource)->retry;
  g_autoptr (GPtrArray) needed = cs_ties_collect_providers (self->model, resource->group);
  gint64 rest_us = cs_properties_get_uint (&resource->properties, CS_RESOURCE_RETRY_PERIOD) * G_TIME_SPAN_MILLISECOND;

  if (retry->waits == 0 || needed->len == 1)
    rest_us = retry->waits < 2 ? 0 : MIN (rest_us, REST_US);
  else if (cs_ties_find_primary (self->model, resource->group) != NULL)
    return retry->outage_us; /* no further switchover until FailoverPeriodMs has passed */
  return MAX (retry->outage_us, cs_agreed_time_get (self) - rest_us);
}

/* Lets @group return to the nodes on which it failed before the agreed time @round_us. */
void
cs_retry_begin_round (CsEngine *self, CsGroup *group, gint64 round_us)
{
  cs_engine_group_run (group)->round_us = round_us;
  cs_gossip_note_group (self, group);
}

/* Retries @resource, if this node has given it up. */
void
cs_retry_now (CsEngine *self, CsResource *resource)
{
  CsResourceRun *run = cs_engine_resource_run (resource);
  CsGroup *group = resource->group;
  g_autofree char *cause = NULL;
  CsEvidence evidence = run->recovery.evidence;
  gboolean fails_over;

  if (!is_owned_here (self, resource) || !is_given_up_here (resource))
    return;
  fails_over =
    run->retry.prefers_failover && !cs_ownership_is_moving (group) && !cs_engine_group_run (group)->is_change_asked;
  cause = g_strdup (run->recovery.cause);
  cs_recovery_end (self, resource);
  if (!cs_group_is_held (group))
    cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, CS_RETRY_EVENT, resource->path,
                                          cs_resource_get_name (resource), NULL, NULL, _ ("is being retried")));
  if (!fails_over || !cs_failover_begin (self, resource, evidence, cause, TRUE))
    cs_engine_set_reason (self, resource, NULL);
  cs_retry_begin_round (self, group, choose_round (self, resource));
  cs_engine_mark_group (self, group);
}

/* Sets @candidates to the ids of the nodes on which a retry of @group could run now. Returns whether one of them is
 * new.
 * @gains_owner (nullable) is set if that is the owner. */
gboolean
cs_retry_update_candidates (CsEngine *self, CsGroup *group, char ***candidates, gboolean *gains_owner)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_auto (GStrv) before = *candidates;
  gboolean gains = FALSE;

  *candidates = g_new0 (char *, placement->nodes->len + 1);
  for (guint i = 0, count = 0; i < placement->nodes->len && !cs_group_is_held (group); i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      g_autofree char *why_not = cs_placement_why_not (placement, group, node);
      gboolean is_new = why_not == NULL && before != NULL && !g_strv_contains ((const char *const *) before, node->id);

      if (why_not == NULL)
        (*candidates)[count++] = g_strdup (node->id);
      if (is_new && gains_owner != NULL && g_str_equal (node->id, cs_group_get_owner (group)))
        *gains_owner = TRUE;
      gains |= is_new;
    }
  return gains;
}

/* Notices new possible owners for a group of this node, and keeps the reasons current. */
void
cs_retry_look (CsEngine *self, CsGroup *group)
{
  CsGroupRun *group_run = cs_engine_group_run (group);
  gboolean gains, gains_owner = FALSE;

  if (!group_run->has_given_up || !group_run->is_dirty_whole)
    return;
  gains = cs_retry_update_candidates (self, group, &group_run->candidates, &gains_owner);
  group_run->has_given_up = FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      g_autoptr (CsWhy) reason = NULL;

      if (!is_given_up_here (resource))
        continue;
      group_run->has_given_up = TRUE;
      if (gains)
        cs_retry_bring_forward (self, resource, gains_owner);
      if (resource->state == CS_RESOURCE_OFFLINE_PENDING)
        continue;
      reason = cs_retry_describe (self, resource);
      cs_engine_set_reason (self, resource, reason);
    }
}

/* Whether a change of @property, the part of a key below the resource, is worth a retry. */
gboolean
cs_retry_is_triggered_by (const char *property)
{
  static const char *const properties[] = { "RestartAction", "RetryPeriodOnFailureMs", "Group", NULL };

  return g_str_has_prefix (property, "private/") || g_strv_contains (properties, property);
}

/* A committed change has set or removed @property of @resource. */
void
cs_retry_note_configuration (CsEngine *self, CsResource *resource, const char *property)
{
  if (!cs_retry_is_triggered_by (property))
    return;
  cs_retry_reset (self, resource);
  if (!is_given_up_here (resource) || resource->group == NULL)
    return;
  cs_recovery_schedule (self, resource, 0);
  cs_engine_group_run (resource->group)->has_given_up = TRUE;
  if (cs_retry_is_allowed (resource))
    cs_retry_now (self, resource);
}

/* The owner of @group has given up. If the group comes here, it does so in a new round. */
void
cs_retry_note_remote_give_up (CsEngine *self, CsGroup *group)
{
  cs_engine_group_run (group)->round_us = cs_agreed_time_get (self);
}

/* The owner of @group has reported its round, which goes on if the group comes here. */
void
cs_retry_note_remote_round (CsGroup *group, gint64 round_us)
{
  CsGroupRun *run = cs_engine_group_run (group);

  cs_gossip_note_remote_round (group, round_us);
  run->round_us = MAX (run->round_us, round_us);
}

/* Another node reports that it has gained a link, an address or a disk. */
void
cs_retry_note_remote_change (CsEngine *self)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  for (guint i = 0; i < resources->len; i++)
    cs_retry_bring_forward (self, resources->pdata[i], FALSE);
}

static gboolean
is_any_pending (GPtrArray *resources)
{
  for (guint i = 0; i < resources->len; i++)
    {
      CsResourceState state = cs_engine_resource_run (resources->pdata[i])->here;

      if (state == CS_RESOURCE_ONLINE_PENDING || state == CS_RESOURCE_OFFLINE_PENDING)
        return TRUE;
    }
  return FALSE;
}

/* See cs_engine_machine_changed(). */
void
cs_retry_note_machine_change (CsEngine *self, gboolean may_be_own)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (self->model, CS_OBJECT_RESOURCE);

  if (may_be_own && is_any_pending (resources))
    return;
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      cs_retry_bring_forward (self, resource, is_owned_here (self, resource));
      if (cs_retry_awaits_failover (resource))
        self->gossip->sends_all = self->gossip->has_machine_changed = TRUE;
    }
}
