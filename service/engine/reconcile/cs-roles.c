/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-abandon.h"
#include "cs-activity.h"
#include "cs-clone-placement.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-instances.h"
#include "cs-last-online.h"
#include "cs-lease-expiry.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-monitoring.h"
#include "cs-notifications.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-record.h"
#include "cs-resource-query.h"
#include "cs-roles.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * Stands in for the monitor of a role resource. While the role resource is starting, this node's instance is promoted.
 * While it is stopping, the instance is demoted. It is offline only when the instance is a replica or has stopped, so
 * the role is never handed over while a primary may run here. The exception is a safe primary that does not stop.
 */

static void G_GNUC_PRINTF (5, 6)
  record (CsEngine *self, CsResource *resource, const char *severity, const char *kind, const char *format, ...)
{
  CsGroup *clone = resource->group->clone;
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  cs_engine_record (
    self, cs_event_new (self->now.wall_us, severity, kind, clone->path, cs_group_get_name (clone), "PrimaryRole",
                        g_variant_new_parsed ("{'resource': <%s>, 'instance': <%s>}", cs_resource_get_name (resource),
                                              cs_probe_get_local_name (self)),
                        message));
}

/* Returns the role resource of @resource that is starting, online or stopping on this node, or NULL. */
static CsResource *
find_engaged (CsResource *resource)
{
  const GPtrArray *parts = resource->definition->parts;

  for (guint i = 0; i < parts->len; i++)
    if (((CsResource *) parts->pdata[i])->is_role
        && !cs_resource_state_is_down (cs_engine_resource_run (parts->pdata[i])->here))
      return parts->pdata[i];
  return NULL;
}

static void
settle (CsEngine *self, CsResource *role, CsResourceState state)
{
  cs_local_state_set_left (role, FALSE);
  if (state == CS_RESOURCE_ONLINE)
    {
      cs_last_online_count_start (role);
      cs_failed_starts_note_success (self, role);
    }
  cs_engine_set_state (self, role, state, NULL);
}

/* An instance that refuses, for example because another has newer data, is still a healthy standby. */
static void
note_failed_promotion (CsEngine *self, CsResource *resource, const char *why, gboolean is_refusal)
{
  CsResource *role = find_engaged (resource);

  record (self, resource, CS_EVENT_ERROR, "promote-failed", _ ("The promotion of “%s” on node “%s” failed: %s"),
          cs_resource_get_name (resource), cs_probe_get_local_name (self), why);
  if (role == NULL || !cs_ownership_is_mine (self, role->group))
    return;
  cs_engine_group_run (role->group)->failed_token = cs_ownership_get_token (self, role->group);
  if (!is_refusal)
    cs_failed_starts_note_failure (self, role, why);
  cs_engine_set_state (self, role, CS_RESOURCE_OFFLINE_PENDING, why);
}

static void
take_answer (CsEngine *self, CsResource *resource, const CsReport *report)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  const char *name = cs_resource_get_name (resource), *node = cs_probe_get_local_name (self);
  const char *why = report->message != NULL ? report->message : _ ("no reason was given");
  gboolean is_promotion = run->order_kind == CS_ORDER_PROMOTE;

  run->order = 0;
  cs_notifications_end (self, resource, report->succeeded);
  if (!report->succeeded && is_promotion)
    note_failed_promotion (self, resource, why, report->role == CS_ROLE_REPLICA);
  else if (!report->succeeded)
    record (self, resource, CS_EVENT_ERROR, "demote-failed",
            _ ("The demotion of “%s” on node “%s” failed, so it is terminated: %s"), name, node, why);
  else if (is_promotion)
    record (self, resource, CS_EVENT_NOTICE, "promoted", _ ("“%s” was promoted to primary on node “%s”"), name, node);
  else
    record (self, resource, CS_EVENT_NOTICE, "demoted", _ ("“%s” was demoted to replica on node “%s”"), name, node);
  if (report->succeeded)
    run->role = is_promotion ? CS_ROLE_PRIMARY : CS_ROLE_REPLICA;
  else if (is_promotion && report->role == CS_ROLE_REPLICA)
    run->role = CS_ROLE_REPLICA;
  else
    run->is_doomed = cs_engine_resource_run (resource)->here == CS_RESOURCE_ONLINE;
}

/* An operator has changed the role during a hold. Probes show whether that was a switchover, or has left two primaries.
 */
static void
take_role_by_hand (CsEngine *self, CsResource *resource, CsRole role)
{
  const GPtrArray *parts = resource->definition->parts;

  cs_instances_get_run (self, resource)->role = role;
  if (role != CS_ROLE_PRIMARY)
    return;
  for (guint i = 0; i < parts->len; i++)
    cs_probe_get_entry (self, parts->pdata[i])->needed_revision = cs_model_get_revision (self->model) + 1;
  cs_probe_record (self, resource, CS_EVENT_INFO, CS_PROBE_REQUESTED, _ ("Probe requested"));
}

/* Notes what a report says about roles. Call this before cs_monitoring_report(). */
void
cs_roles_report (CsEngine *self, const CsReport *report)
{
  CsResource *resource = report->resource_id != NULL ? cs_model_get_resource (self->model, report->resource_id) : NULL;
  CsInstanceRun *run =
    resource != NULL && cs_instances_is_local (self, resource) ? cs_instances_get_run (self, resource) : NULL;
  gboolean is_attached = report->kind == CS_REPORT_ATTACHED;

  if (run == NULL)
    return;
  if (report->kind == CS_REPORT_ANSWERED && run->order != 0 && report->run == run->order)
    take_answer (self, resource, report);
  else if (report->kind == CS_REPORT_ANSWERED)
    cs_notifications_answered (self, resource, report);
  else if (report->kind == CS_REPORT_PROBED)
    {
      /* The monitor of a running instance has adopted that role, even if a newer probe is under way. */
      if (run->order == 0 && report->role != CS_ROLE_NONE
          && cs_local_state_is_up (resource) == (report->probe == CS_PROBE_MANAGED))
        run->role = report->role;
    }
  else if (report->state == CS_RESOURCE_ONLINE
           && (is_attached
               || (report->kind == CS_REPORT_STATE && report->run == cs_engine_resource_run (resource)->run
                   && cs_engine_resource_run (resource)->here == CS_RESOURCE_ONLINE_PENDING)))
    {
      run->role = report->role;
      run->wants_notify = report->wants_notify;
      run->is_unsure = run->is_doomed = FALSE;
    }
  else if (report->kind == CS_REPORT_STATE && report->state == CS_RESOURCE_ONLINE && run->order == 0
           && report->run == cs_engine_resource_run (resource)->run && cs_local_state_is_up (resource)
           && ((report->role == CS_ROLE_PRIMARY && run->role == CS_ROLE_REPLICA)
               || (report->role == CS_ROLE_REPLICA && run->role == CS_ROLE_PRIMARY)))
    take_role_by_hand (self, resource, report->role);
  else if (report->kind == CS_REPORT_FAILED && report->role == CS_ROLE_UNKNOWN
           && report->run == cs_engine_resource_run (resource)->run)
    run->role = CS_ROLE_UNKNOWN; /* it may have been promoted by hand, which holds up any other promotion */
  else if (report->kind == CS_REPORT_LEFT || (is_attached && !cs_resource_state_is_down (report->state)))
    run->is_unsure = TRUE;
  cs_engine_touch_resource (self, resource);
}

/* This node owns @primary. A primary that the previous service or a probe has left here takes the role without a
 * promotion. */
void
cs_roles_adopt (CsEngine *self, CsGroup *primary)
{
  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];
      CsResource *resource = role->is_role && cs_activity_of_resource (role) == CS_ACTIVITY_NONE
                               ? cs_instances_get_local (self, role)
                               : NULL;
      const CsInstanceRun *run = resource != NULL ? cs_instances_get_run (self, resource) : NULL;

      if (run == NULL || cs_activity_of_resource (resource) == CS_ACTIVITY_NONE || find_engaged (resource) != NULL)
        continue;
      if (cs_local_state_is_up (resource)
          && (run->role == CS_ROLE_PRIMARY
              || (run->role == CS_ROLE_NONE && cs_resources_have_state (role->dependents, CS_RESOURCE_ONLINE))))
        settle (self, role, CS_RESOURCE_ONLINE);
      else if (run->is_unsure || cs_instance_may_be_primary (run->role))
        cs_local_state_set_left (role, TRUE);
    }
}

static void
give_order (CsEngine *self, CsResource *resource, CsOrderKind kind)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  run->order = cs_notifications_give_order (self, resource, kind, NULL);
  run->order_kind = kind;
  run->role = CS_ROLE_UNKNOWN;
}

static void
promote (CsEngine *self, CsResource *resource, CsResource *role)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);
  g_autofree char *why_not = NULL;
  gboolean may_start;

  if (!cs_local_state_is_up (resource))
    return;
  if (run->role == CS_ROLE_PRIMARY || run->role == CS_ROLE_NONE)
    {
      settle (self, role, CS_RESOURCE_ONLINE);
      return;
    }
  may_start = cs_lease_may_start (self, NULL);
  if (may_start)
    why_not = cs_clone_placement_why_no_promotion (self, role);
  if (!may_start || why_not != NULL || !cs_ownership_is_mine (self, role->group) || cs_ownership_is_moving (role->group)
      || cs_group_is_maintained (role->group))
    cs_notifications_withdraw (self, resource);
  else if (cs_notifications_begin (self, resource, "promote"))
    give_order (self, resource, CS_ORDER_PROMOTE);
}

/* What a dead monitor has left may be a primary. */
static void
end_left (CsEngine *self, CsResource *resource)
{
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_LEFTOVER && cs_ownership_is_mine (self, resource->group))
    cs_monitoring_end_left (self, resource);
}

static void
demote (CsEngine *self, CsResource *resource, CsResource *role)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);
  gboolean is_mine = cs_ownership_is_mine (self, role->group);

  if (cs_local_state_is_up (resource) && cs_instance_may_be_primary (run->role))
    {
      if (!is_mine)
        cs_notifications_skip (self, resource, "demote");
      if (!is_mine || cs_notifications_begin (self, resource, "demote"))
        give_order (self, resource, CS_ORDER_DEMOTE);
      return;
    }
  cs_notifications_withdraw (self, resource);
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_NONE
      || (cs_local_state_is_up (resource) && cs_notifications_are_done (self, resource)))
    settle (self, role, CS_RESOURCE_OFFLINE);
  else
    end_left (self, resource);
}

/* Whether the owner of @primary may have been demoted by hand during a hold. It gives the role up after the hold. */
static gboolean
may_be_switched_over (CsEngine *self, CsResource *resource, CsGroup *primary, CsNode *owner)
{
  CsResource *other = cs_resource_get_part (resource->definition, cs_clone_get_instance (primary->clone, owner->id));
  const CsInstanceStatus *status = other != NULL ? cs_instances_get_current (self, other) : NULL;

  if (!cs_group_is_held (primary) && cs_probe_get_entry (self, resource)->doubted_until_us <= self->now.steady_us)
    return FALSE;
  if (status != NULL && cs_probe_is_answered (self, other, owner)
      && (status->role == CS_ROLE_PRIMARY
          || cs_resource_get_part (resource->definition, primary)->state == CS_RESOURCE_ONLINE_PENDING))
    return FALSE;
  cs_timers_set (self->timers, CS_TIMER_INSTANCE, resource->id, self->now.steady_us + G_TIME_SPAN_SECOND);
  return TRUE;
}

/* Whether a primary that runs here without the role has it already, or can still get it. */
static gboolean
may_get_role (CsEngine *self, CsResource *resource)
{
  CsGroup *clone = resource->group->clone, *vacant = cs_clone_get_primary (clone, "");
  CsNode *here = cs_model_get_node (self->model, resource->group->node);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autofree char *why_not = NULL;

  /* Without a lease, the database may be outdated. */
  if (!cs_lease_may_start (self, NULL) || cs_clone_get_primary (clone, here->id) != NULL
      || (cs_group_is_held (clone) && (vacant != NULL || !cs_doubt_accepts_role (self, resource)))
      || cs_resource_is_maintained (resource) || cs_doubt_awaits_check (self, resource))
    return TRUE;
  /* After a switchover by hand, the old primary stays in doubt until it has given up the role. */
  for (guint i = 0; i < clone->primaries->len; i++)
    {
      CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (clone->primaries->pdata[i]));

      if (owner != NULL
          && (cs_ownership_is_stopped (owner) || cs_doubt_is_open (self, resource, owner)
              || may_be_switched_over (self, resource, clone->primaries->pdata[i], owner)))
        return TRUE;
    }
  if (vacant == NULL)
    return FALSE;
  /* The other resources of the instance may still be starting. */
  why_not = cs_placement_why_not (placement, vacant, here);
  return why_not == NULL || resource->group->state == CS_GROUP_PENDING
         || cs_instances_get_status (self, resource->id)->role != CS_ROLE_PRIMARY
         || !cs_instance_status_is_running (cs_instances_get_status (self, resource->id));
}

static void
demote_unexpected (CsEngine *self, CsResource *resource)
{
  if (!cs_probes_has_copy (self, resource)) /* a copy is adopted or stopped as such */
    end_left (self, resource);
  if (!cs_local_state_is_up (resource)
      || (cs_instances_get_run (self, resource)->role == CS_ROLE_PRIMARY
            ? may_get_role (self, resource)
            : cs_clone_get_primary (resource->group->clone, resource->group->node) != NULL))
    return;
  record (
    self, resource, CS_EVENT_CRITICAL, "unexpected-role",
    _ ("“%s” runs as a primary on node “%s”, which does not have that role, and is being demoted. Check its data"),
    cs_resource_get_name (resource), cs_probe_get_local_name (self));
  cs_notifications_skip (self, resource, "demote");
  give_order (self, resource, CS_ORDER_DEMOTE);
}

/* A safe primary whose termination is overdue counts as gone, like one on a lost node. */
static void
depose (CsEngine *self, CsResource *resource, CsResource *role)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  run->role = CS_ROLE_NONE;
  run->is_unsure = FALSE;
  if (role == NULL || cs_engine_resource_run (role)->here != CS_RESOURCE_OFFLINE_PENDING)
    return;
  cs_notifications_withdraw (self, resource);
  cs_abandon_record (self, resource);
  settle (self, role, CS_RESOURCE_OFFLINE);
}

/* Brings a resource of this node's instance into the role that it should have. */
void
cs_roles_look (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  CsResource *role = find_engaged (resource);

  if (cs_engine_resource_run (resource)->here != CS_RESOURCE_ONLINE)
    run->is_doomed = FALSE;
  if (cs_activity_of_resource (resource) == CS_ACTIVITY_NONE && !cs_probes_has_copy (self, resource))
    {
      run->role = CS_ROLE_NONE;
      run->is_unsure = FALSE;
    }
  if (run->order != 0 || run->is_doomed)
    return;
  if (cs_abandon_is_overdue (self, resource))
    depose (self, resource, role);
  else if (role == NULL && cs_instance_may_be_primary (run->role))
    demote_unexpected (self, resource);
  else if (role != NULL && cs_engine_resource_run (role)->here == CS_RESOURCE_ONLINE_PENDING)
    promote (self, resource, role);
  else if (role != NULL && cs_engine_resource_run (role)->here == CS_RESOURCE_OFFLINE_PENDING)
    demote (self, resource, role);
}
