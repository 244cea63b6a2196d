/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-clone-config.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-instances.h"
#include "cs-local-state.h"
#include "cs-maintenance.h"
#include "cs-notifications.h"
#include "cs-ownership.h"
#include "cs-record.h"
#include "cs-run.h"
#include "cs-timers.h"

/*
 * Notifications are a barrier across the instances of a clone. An instance that is about to act puts a notice into its
 * status. Every running instance passes it to its monitor and puts the answer into its own status. The action begins
 * when all have answered, whether or not the notification succeeded. A second notice follows the action.
 */

/* The monitors time out first. This only covers a node that has stopped answering. */
#define SLACK_US (5 * G_TIME_SPAN_SECOND)

/* Gives a role order and returns its number. @notice is NULL unless @kind is CS_ORDER_NOTIFY. */
guint64
cs_notifications_give_order (CsEngine *self, CsResource *resource, CsOrderKind kind, GVariant *notice)
{
  g_autoptr (GVariant) lists = NULL;
  GVariantBuilder config;

  g_variant_builder_init (&config, G_VARIANT_TYPE_VARDICT);
  if (notice != NULL)
    {
      const char *phase, *what;

      g_variant_get (notice, "(t&s&s@a{sv})", NULL, &phase, &what, &lists);
      cs_dictionary_add (&config, "Phase", g_variant_new_string (phase));
      cs_dictionary_add (&config, "Action", g_variant_new_string (what));
    }
  cs_dictionary_add (&config, "Clone", cs_clone_config_new (self, resource, lists));
  cs_instances_get_run (self, resource)->told = 0;
  /* The answers to the previous service's orders must not be taken for these. */
  self->instances->last_order = MAX (self->instances->last_order + 1, (guint64) self->now.steady_us);
  cs_action_add_order (self, kind, resource->id, self->instances->last_order, g_variant_builder_end (&config));
  return self->instances->last_order;
}

static gboolean
is_enabled (const CsResource *resource)
{
  return cs_properties_get_boolean (&resource->group->properties, CS_GROUP_NOTIFY)
         && !cs_group_is_maintained (resource->group);
}

static guint64
get_serial (GVariant *notice)
{
  guint64 serial;

  g_variant_get_child (notice, 0, "t", &serial);
  return serial;
}

/* Returns an instance that has not answered the notice of @resource, or NULL. */
static const CsResource *
find_awaited (CsEngine *self, CsResource *resource, GVariant *notice)
{
  const GPtrArray *parts = resource->definition->parts;

  for (guint i = 0; i < parts->len; i++)
    {
      const CsInstanceStatus *status =
        cs_resource_is_instance (parts->pdata[i]) ? cs_instances_get_current (self, parts->pdata[i]) : NULL;
      guint64 answered = 0;

      if (!cs_instance_status_is_running (status) || !status->wants_notify)
        continue;
      g_variant_lookup (status->answers, resource->group->node, "t", &answered);
      if (answered != get_serial (notice))
        return parts->pdata[i];
    }
  return NULL;
}

/* Whether the last notice of @resource has been answered by all, or has timed out. */
gboolean
cs_notifications_are_done (CsEngine *self, CsResource *resource)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);

  if (run->notice == NULL || self->now.steady_us >= run->notice_until_us
      || find_awaited (self, resource, run->notice) == NULL)
    {
      cs_timers_clear (self->timers, CS_TIMER_NOTICE, resource->id);
      return TRUE;
    }
  /* A notice that is still unanswered after SLACK_US may have been lost, and is sent again. */
  if (run->notice_until_us - self->now.steady_us
      <= cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND)
    g_hash_table_add (self->instances->changed, g_strdup (resource->id));
  cs_timers_set (self->timers, CS_TIMER_NOTICE, resource->id,
                 MIN (run->notice_until_us, self->now.steady_us + SLACK_US));
  return FALSE;
}

static void
publish (CsEngine *self, CsResource *resource, const char *phase, const char *action, GVariant *lists)
{
  const CsNode *here = cs_model_get_node (self->model, resource->group->node);
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  /* The other nodes keep their answers when this service restarts. */
  guint64 serial = (here->incarnation << 32) + ++self->instances->last_notice;

  g_clear_pointer (&run->notice, g_variant_unref);
  run->notice = g_variant_ref_sink (g_variant_new ("(tss@a{sv})", serial, phase, action, lists));
  run->notice_until_us = self->now.steady_us + SLACK_US
                         + cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
  cs_engine_touch_resource (self, resource);
}

/* An instance that has started since must take part in a promotion, so that one is announced again. */
static gboolean
is_announced (GVariant *notice, const char *action, GVariant *lists)
{
  g_autoptr (GVariant) announced = NULL;
  const char *phase, *what;

  if (notice == NULL)
    return FALSE;
  g_variant_get (notice, "(t&s&s@a{sv})", NULL, &phase, &what, &announced);
  return g_str_equal (phase, "pre") && g_str_equal (what, action)
         && (!g_str_equal (action, "promote") || g_variant_equal (announced, lists));
}

static gboolean
has_phase (GVariant *notice, const char *expected)
{
  const char *phase = "";

  if (notice != NULL)
    g_variant_get_child (notice, 1, "&s", &phase);
  return g_str_equal (phase, expected);
}

/* Takes back a notice about an action that is no longer going to happen. */
void
cs_notifications_withdraw (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  if (has_phase (run->notice, "pre"))
    g_clear_pointer (&run->notice, g_variant_unref);
}

/* Begins @action, a static string, without waiting for anybody. */
void
cs_notifications_skip (CsEngine *self, CsResource *resource, const char *action)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  cs_notifications_withdraw (self, resource);
  g_clear_pointer (&run->transition, g_variant_unref);
  run->transition = g_variant_ref_sink (cs_clone_config_list (self, resource, action, resource->group->node));
  run->action = action;
}

/* Announces @action, a static string. If this returns TRUE, the action must begin. Otherwise the instance is reconciled
 * again later. */
gboolean
cs_notifications_begin (CsEngine *self, CsResource *resource, const char *action)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);

  if (is_enabled (resource))
    {
      g_autoptr (GVariant) lists = NULL;

      if (!cs_notifications_are_done (self, resource))
        return FALSE;
      lists = g_variant_ref_sink (cs_clone_config_list (self, resource, action, resource->group->node));
      if (!is_announced (run->notice, action, lists))
        publish (self, resource, "pre", action, lists);
      if (!cs_notifications_are_done (self, resource))
        return FALSE;
    }
  cs_notifications_skip (self, resource, action);
  return TRUE;
}

/* The action of @resource has ended. The instances are told unless it failed. */
void
cs_notifications_end (CsEngine *self, CsResource *resource, gboolean has_succeeded)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);

  if (run->action != NULL && has_succeeded && is_enabled (resource))
    publish (self, resource, "post", run->action, run->transition);
  run->action = NULL;
  g_clear_pointer (&run->transition, g_variant_unref);
}

static gboolean
listens (CsEngine *self, CsResource *resource)
{
  return cs_local_state_is_up (resource) && is_enabled (resource)
         && cs_instances_get_run (self, resource)->wants_notify;
}

static void
deliver (CsEngine *self, CsResource *resource, const char *node, GVariant *notice)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  const guint64 *seen = g_hash_table_lookup (run->seen, node);
  guint64 serial = get_serial (notice), order;
  CsDelivery *delivery;

  if (seen != NULL && *seen == serial)
    return;
  g_hash_table_insert (run->seen, g_strdup (node), g_memdup2 (&serial, sizeof serial));
  if (!listens (self, resource))
    {
      g_hash_table_insert (run->answers, g_strdup (node), g_memdup2 (&serial, sizeof serial));
      return;
    }
  order = cs_notifications_give_order (self, resource, CS_ORDER_NOTIFY, notice);
  delivery = g_new (CsDelivery, 1);
  delivery->node = g_strdup (node);
  delivery->serial = serial;
  g_hash_table_insert (run->deliveries, g_memdup2 (&order, sizeof order), delivery);
}

/* Tells @resource that @node has taken @action, where that node cannot do so itself. */
static void
tell_afterward (CsEngine *self, CsResource *resource, const char *action, const char *node)
{
  g_autoptr (GVariant) notice = NULL;

  if (!listens (self, resource))
    return;
  notice = g_variant_ref_sink (g_variant_new ("(tss@a{sv})", G_GUINT64_CONSTANT (0), "post", action,
                                              cs_clone_config_list (self, resource, action, node)));
  cs_notifications_give_order (self, resource, CS_ORDER_NOTIFY, notice);
}

/* The node of @other has been proven down while the instance ran. */
static void
note_loss (CsEngine *self, CsResource *resource, const CsResource *other)
{
  CsInstanceStatus *status = cs_instances_get_status (self, other->id);

  if (!cs_instance_status_is_running (status) || !cs_ownership_is_free (self, other->group))
    return;
  if (status->role == CS_ROLE_PRIMARY)
    tell_afterward (self, resource, "demote", other->group->node);
  tell_afterward (self, resource, "stop", other->group->node);
  status->phase = CS_INSTANCE_UNKNOWN;
}

/* A replica that was starting has missed the notices of a promotion. */
static void
catch_up (CsEngine *self, CsResource *resource, GVariant *lists)
{
  const GPtrArray *primaries = resource->group->clone->primaries;
  g_autofree const char **known = NULL;

  g_variant_lookup (lists, "Primaries", "^a&s", &known);
  for (guint i = 0; i < primaries->len; i++)
    {
      const char *node = cs_group_get_owner (primaries->pdata[i]);
      CsResource *other =
        cs_resource_get_part (resource->definition, cs_clone_get_instance (resource->group->clone, node));
      const CsInstanceStatus *status =
        other != NULL && other != resource ? cs_instances_get_current (self, other) : NULL;

      if (status != NULL && status->role == CS_ROLE_PRIMARY
          && !g_strv_contains (known, cs_model_get_name (self->model, CS_OBJECT_NODE, node)))
        tell_afterward (self, resource, "promote", node);
    }
}

static void
follow_start_or_stop (CsEngine *self, CsResource *resource)
{
  const CsInstanceRun *run = cs_instances_get_run (self, resource);
  CsResourceState state = cs_engine_resource_run (resource)->here;
  gboolean is_start = g_strcmp0 (run->action, "start") == 0;

  if (is_start && state == CS_RESOURCE_ONLINE)
    catch_up (self, resource, run->transition);
  if (is_start && state != CS_RESOURCE_ONLINE_PENDING)
    cs_notifications_end (self, resource, state == CS_RESOURCE_ONLINE);
  else if (g_strcmp0 (run->action, "stop") == 0 && state != CS_RESOURCE_OFFLINE_PENDING)
    cs_notifications_end (self, resource, TRUE);
}

/* Passes new notices to the monitor of @resource, and keeps the lists there current for its checks. */
void
cs_notifications_look (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  const GPtrArray *instances = resource->group->clone->instances;
  guint64 print;

  follow_start_or_stop (self, resource);
  for (guint i = 0; i < instances->len; i++)
    {
      CsResource *other = cs_resource_get_part (resource->definition, instances->pdata[i]);
      const CsInstanceStatus *status = cs_instances_get_current (self, other);
      GVariant *notice = other == resource ? run->notice : status != NULL ? status->notice : NULL;

      if (status == NULL && other != resource)
        note_loss (self, resource, other);
      if (notice != NULL)
        deliver (self, resource, other->group->node, notice);
    }
  /* A service that restarts would deliver it again. */
  if (has_phase (run->notice, "post") && g_hash_table_size (run->deliveries) == 0
      && cs_notifications_are_done (self, resource))
    g_clear_pointer (&run->notice, g_variant_unref);
  if (!cs_local_state_is_up (resource) || run->action != NULL || g_hash_table_size (run->deliveries) > 0)
    return;
  print = cs_clone_config_get_fingerprint (self, resource);
  if (print != run->told)
    cs_engine_give_order (self, resource, CS_ORDER_UPDATE);
  run->told = print;
}

/* The monitor has answered an order that may have been a notification. */
void
cs_notifications_answered (CsEngine *self, CsResource *resource, const CsReport *report)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  const CsDelivery *delivery = g_hash_table_lookup (run->deliveries, &report->run);

  if (delivery == NULL)
    return;
  g_hash_table_insert (run->answers, g_strdup (delivery->node), g_memdup2 (&delivery->serial, sizeof delivery->serial));
  g_hash_table_remove (run->deliveries, &report->run);
  if (!report->succeeded && cs_local_state_is_up (resource))
    cs_engine_record (self, cs_event_new (self->now.wall_us, CS_EVENT_WARNING, "notify-failed", resource->path,
                                          cs_resource_get_name (resource), NULL, NULL,
                                          report->message != NULL ? report->message : _ ("a notification failed")));
}
