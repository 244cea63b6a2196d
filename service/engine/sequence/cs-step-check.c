/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-commit.h"
#include "cs-engine-state.h"
#include "cs-maintenance.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-reach.h"
#include "cs-readiness.h"
#include "cs-resource-config.h"
#include "cs-serving.h"
#include "cs-step-check.h"
#include "cs-step-health.h"
#include "cs-timers.h"

/* Every node watches the events for a failure, which a restart or a failover would soon hide. In a check step, the
 * owners of the watched groups also run the deep health checks, and write their results into the step. */

/* In the data of a step, with the ID of a group: that of the node that must check it, or an empty string. */
#define WATCH_KEY "watch-%s"
/* With the ID of a node: its answer, which is empty if every resource is healthy. */
#define RESULT_KEY "result-%s"
/* A program that exits right after its start must not pass. */
#define DWELL_MS 3000
/* Set once the watched groups are online. The step's clock restarts then. */
#define DWELL_KEY "dwelling"

struct _CsStepCheck
{
  char *group; /* the IDs of the current step, or NULL */
  char *node;
  GVariantDict *data;  /* (nullable): its data */
  char *failure;       /* (nullable): the first one since the group or the node changed */
  GHashTable *awaited; /* resource id -> the number of its order */
  gboolean is_wanted;  /* the step waits for this node's result */
  gboolean is_begun;
  gboolean is_committing;
  gint64 retry_us;
  CsFenceAnswer answer; /* about the node; its strings are NULL until it arrives */
};

static void
reset (CsStepCheck *self)
{
  g_clear_pointer (&self->group, g_free);
  g_clear_pointer (&self->node, g_free);
  g_clear_pointer (&self->data, g_variant_dict_unref);
  g_clear_pointer (&self->failure, g_free);
  g_clear_pointer (&self->answer.devices, g_free);
  g_clear_pointer (&self->answer.message, g_free);
}

/* Returns NULL if the step with this @data does not watch @group. */
static const char *
get_checker (GVariantDict *data, const CsGroup *group)
{
  const char *node = NULL;

  if (data != NULL && group != NULL)
    g_variant_dict_lookup (data, CS_FORMAT (WATCH_KEY, group->id), "&s", &node);
  return node;
}

/* A group that has left the node cannot be checked there. If it left because it failed, an event has said so. */
static gboolean
is_on (CsGroup *group, const char *node)
{
  return g_strcmp0 (cs_group_get_owner (group), node) == 0 && !cs_ownership_is_moving (group);
}

static GPtrArray *
list_local_groups (CsEngine *engine)
{
  GPtrArray *groups = cs_model_list_runnable (engine->model, CS_OBJECT_GROUP);
  const char *here = cs_model_get_local_node_id (engine->model);

  for (guint i = groups->len; i-- > 0;)
    if (g_strcmp0 (get_checker (engine->step_check->data, groups->pdata[i]), here) != 0)
      g_ptr_array_remove_index_fast (groups, i);
  return groups;
}

/* Events name the clone, and not its instance or its primary role. */
static gboolean
is_watched (CsEngine *engine, const char *group_path, const char *node_name)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (engine->model, CS_OBJECT_GROUP);

  for (guint i = 0; i < groups->len; i++)
    {
      const CsGroup *group = groups->pdata[i];
      const char *node = g_str_equal (group->path, group_path) ? get_checker (engine->step_check->data, group) : NULL;

      if (node != NULL
          && (*node == '\0' || node_name == NULL
              || g_strcmp0 (node_name, cs_model_get_name (engine->model, CS_OBJECT_NODE, node)) == 0))
        return TRUE;
    }
  return FALSE;
}

static void
note_failure (CsEngine *engine, CsResource *resource, const char *node, const char *format, const char *message)
{
  g_autofree char *cause = NULL;

  if (engine->step_check->failure != NULL || resource == NULL || node == NULL)
    return;
  cause = g_strdup_printf (format, cs_resource_get_name (resource), node,
                           message != NULL ? message : _ ("no reason was given"));
  engine->step_check->failure =
    cs_phrase_with_hint (cause, CS_FORMAT (_ ("to read its log, run: cluster resource log %s --node %s"),
                                           CS_WORD (cs_resource_get_name (resource)), CS_WORD (node)));
}

static void
order_check (CsEngine *engine, CsResource *resource)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (cs_resource_config_new (engine, resource, FALSE));
  guint64 serial = ++engine->probes->last_serial;
  GVariantDict config;

  g_variant_dict_init (&config, plain);
  g_variant_dict_insert (&config, "HealthCheck", "b", TRUE);
  g_hash_table_insert (engine->step_check->awaited, g_strdup (resource->id), g_memdup2 (&serial, sizeof serial));
  cs_action_add_order (engine, CS_ORDER_PROBE, resource->id, serial, g_variant_dict_end (&config));
}

static void
begin (CsEngine *engine)
{
  g_autoptr (GPtrArray) groups = list_local_groups (engine);

  engine->step_check->is_begun = TRUE;
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      for (guint j = 0; j < group->resources->len && is_on (group, cs_model_get_local_node_id (engine->model)); j++)
        {
          CsResource *resource = group->resources->pdata[j];

          if (!resource->is_role && cs_probe_is_desired (resource) && !cs_resource_is_maintained (resource))
            order_check (engine, resource);
        }
    }
}

static gboolean
is_result_wanted (CsEngine *engine, const CsStep *step)
{
  g_autoptr (GPtrArray) groups = NULL;

  if (step == NULL || !g_str_equal (step->action, "check") || !cs_step_is_ordered (step)
      || g_variant_dict_contains (step->data, CS_FORMAT (RESULT_KEY, cs_model_get_local_node_id (engine->model))))
    return FALSE;
  groups = list_local_groups (engine);
  return groups->len > 0;
}

static void
committed_cb (CsEngine *engine, const char *subject, const GError *error)
{
  engine->step_check->is_committing = FALSE;
  engine->step_check->retry_us = engine->now.steady_us + G_TIME_SPAN_SECOND;
  cs_timers_set (engine->timers, CS_TIMER_SEQUENCE, "check", engine->step_check->retry_us);
}

CsStepCheck *
cs_step_check_new (void)
{
  CsStepCheck *self = g_new0 (CsStepCheck, 1);

  self->awaited = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_step_check_free (CsStepCheck *self)
{
  reset (self);
  g_hash_table_unref (self->awaited);
  g_free (self);
}

/* The record has changed. @active may be NULL. */
void
cs_step_check_follow (CsEngine *engine, const CsSequence *active)
{
  CsStepCheck *self = engine->step_check;
  const CsStep *step = active != NULL ? cs_sequence_get_current (active) : NULL;

  if (step == NULL || g_strcmp0 (step->group, self->group) != 0 || g_strcmp0 (step->node, self->node) != 0)
    reset (self);
  if (step != NULL && self->group == NULL)
    {
      self->group = g_strdup (step->group);
      self->node = g_strdup (step->node);
    }
  /* A step that has not begun watches what its predecessor did, so that no failure falls between them. */
  if (step != NULL && step->state != CS_STEP_PENDING)
    {
      g_clear_pointer (&self->data, g_variant_dict_unref);
      self->data = g_variant_dict_ref (step->data);
    }
  self->is_wanted = is_result_wanted (engine, step);
  self->is_begun &= self->is_wanted;
  if (!self->is_begun)
    g_hash_table_remove_all (self->awaited);
}

/* From now on, a failure of @group, or of an instance that it follows, on the node with the ID @node counts. An empty
 * ID stands for every node. */
void
cs_step_check_watch (CsStepRun *run, CsGroup *group, const char *node)
{
  g_autoptr (GPtrArray) servers = cs_step_list_servers (run->engine, group, node);

  for (guint i = 0; i < servers->len; i++)
    g_variant_dict_insert (run->step->data, CS_FORMAT (WATCH_KEY, ((CsGroup *) servers->pdata[i])->id), "s", node);
}

gboolean
cs_step_check_is_watching (const CsStepRun *run, const CsGroup *group)
{
  return get_checker (run->step->data, group) != NULL;
}

/* Ends a step whose health checks have passed, once the watched groups serve and other nodes have reached them.
 * An update may have been allowed an outage, and waits for the problems in a step of its own. */
static CsStepState
await_service (CsStepRun *run, const GPtrArray *groups)
{
  CsEngine *engine = run->engine;
  CsGroup *awaited = NULL;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      const char *node = get_checker (run->step->data, group);
      g_auto (CsServing) serving = { 0 };
      CsStepState state;

      if (node == NULL || !is_on (group, node))
        continue;
      state = cs_step_await_reach (run, group);
      if (state == CS_STEP_FAILED)
        return state;
      awaited = state == CS_STEP_RUNNING ? group : awaited;
      serving = cs_serving_judge_server (engine, group);
      if (serving.state == CS_SERVING_FAILED && run->sequence->kind != CS_SEQUENCE_UPDATE)
        return cs_step_report (run, run->elapsed_ms < CS_STEP_STALL_MS ? CS_STEP_RUNNING : CS_STEP_FAILED,
                               _ ("“%s” does not serve: %s"), cs_group_get_name (group), serving.text);
      state = cs_step_await_checks (run, group);
      if (state != CS_STEP_DONE)
        return state;
      if (group->part == CS_PART_PRIMARY && run->sequence->kind != CS_SEQUENCE_UPDATE
          && run->elapsed_ms < CS_STEP_STALL_MS && cs_readiness_is_catching_up (engine, group->clone))
        return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the replicas of “%s”"), cs_group_get_name (group));
    }
  return awaited != NULL ? cs_step_await_reach (run, awaited) : cs_step_done (run);
}

/* Lets the watched groups run for a while, orders their health checks, and ends the step with the results. */
CsStepState
cs_step_check_run (CsStepRun *run)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (run->engine->model, CS_OBJECT_GROUP);
  gboolean is_complete = TRUE;

  if (run->engine->step_check->failure != NULL)
    return cs_step_report (run, CS_STEP_FAILED, "%s", run->engine->step_check->failure);
  for (guint i = 0; i < groups->len; i++)
    {
      const char *node = get_checker (run->step->data, groups->pdata[i]), *result = "";

      if (node != NULL && !g_variant_dict_lookup (run->step->data, CS_FORMAT (RESULT_KEY, node), "&s", &result))
        is_complete &= !is_on (groups->pdata[i], node);
      if (*result != '\0')
        return cs_step_report (run, CS_STEP_FAILED, "%s", result);
    }
  if (is_complete)
    return await_service (run, groups);
  if (!g_variant_dict_contains (run->step->data, DWELL_KEY))
    {
      g_variant_dict_insert (run->step->data, DWELL_KEY, "b", TRUE);
      run->is_progressing = TRUE;
    }
  else if (run->elapsed_ms >= DWELL_MS)
    cs_step_once (run);
  return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the health checks"));
}

void
cs_step_check_look (CsEngine *engine)
{
  CsStepCheck *self = engine->step_check;
  g_autoptr (CsSequence) sequence = NULL;
  CsTransaction *change;

  if (!self->is_wanted || !engine->is_settled || self->is_committing || engine->now.steady_us < self->retry_us)
    return;
  if (!self->is_begun)
    begin (engine);
  if (g_hash_table_size (self->awaited) > 0 && self->failure == NULL)
    return;
  sequence = cs_sequence_read_active (cs_model_get_tree (engine->model));
  g_variant_dict_insert (cs_sequence_get_current (sequence)->data,
                         CS_FORMAT (RESULT_KEY, cs_model_get_local_node_id (engine->model)), "s",
                         self->failure != NULL ? self->failure : "");
  change = cs_engine_new_change (engine, NULL);
  cs_sequence_write (sequence, engine->model, change);
  self->is_committing = TRUE;
  cs_engine_commit_own (engine, change, committed_cb, "");
}

/* Returns whether @report answers a health check of a step. */
gboolean
cs_step_check_take_report (CsEngine *engine, const CsReport *report)
{
  CsStepCheck *self = engine->step_check;
  const guint64 *serial =
    report->kind == CS_REPORT_PROBED ? g_hash_table_lookup (self->awaited, report->resource_id) : NULL;

  if (serial == NULL || *serial != report->run)
    return FALSE;
  g_hash_table_remove (self->awaited, report->resource_id);
  if (report->probe != CS_PROBE_MANAGED)
    note_failure (engine, cs_model_get_resource (engine->model, report->resource_id),
                  cs_model_get_name (engine->model, CS_OBJECT_NODE, cs_model_get_local_node_id (engine->model)),
                  _ ("“%s” did not pass its health check on node “%s”: %s"), report->message);
  return TRUE;
}

void
cs_step_check_note_event (CsEngine *engine, GVariant *event)
{
  CsStepCheck *self = engine->step_check;
  const char *kind, *object, *message, *node = NULL, *rule = "";
  CsResource *resource = NULL;

  if (self->group == NULL || !g_variant_lookup (event, "kind", "&s", &kind)
      || !g_variant_lookup (event, "object", "&o", &object) || !g_variant_lookup (event, "message", "&s", &message))
    return;
  g_variant_lookup (event, "node", "&s", &node);
  if (g_str_equal (kind, "resource-failed") || g_str_equal (kind, "promote-failed"))
    resource = cs_model_get_resource (engine->model, strrchr (object, '/') + 1);
  if (resource != NULL && resource->group != NULL && is_watched (engine, resource->group->path, node))
    note_failure (engine, resource, node, _ ("“%s” failed on node “%s”: %s"), message);
  g_variant_lookup (event, "rule", "&s", &rule);
  if (g_str_equal (rule, CS_REACH_RULE) && self->failure == NULL && is_watched (engine, object, node))
    self->failure = g_strdup (message);
  /* A drain decides for itself whether a guest may stay. */
  if (g_str_equal (kind, "migration-failed") && *self->group != '\0' && self->failure == NULL
      && is_watched (engine, object, NULL))
    self->failure = g_strdup (message);
}

/* Returns the first failure of a watched group, or NULL. */
const char *
cs_step_check_get_failure (CsEngine *engine)
{
  return engine->step_check->failure;
}

/* Every node gets the result of a fence order. Its @id begins with that of the intent. */
void
cs_step_check_note_fence_answer (CsEngine *engine,
                                 const char *id,
                                 gboolean ok,
                                 const char *devices,
                                 const char *message)
{
  CsStepCheck *self = engine->step_check;

  if (self->node != NULL && self->answer.message == NULL && g_str_has_prefix (id, CS_FORMAT ("%s-", self->node)))
    self->answer = (CsFenceAnswer){ ok, g_strdup (devices), g_strdup (message) };
}

const CsFenceAnswer *
cs_step_check_get_fence_answer (CsEngine *engine)
{
  return engine->step_check->answer.message != NULL ? &engine->step_check->answer : NULL;
}
