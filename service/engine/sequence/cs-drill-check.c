/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-action.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-drill-check.h"
#include "cs-engine-state.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-resource-config.h"
#include "cs-ties.h"
#include "cs-timers.h"

/* Every node watches the events for a failure, which a restart or a failover would soon hide. The node that is being
 * tried also runs the thorough health checks, and writes the result into the step. */

struct _CsDrillCheck
{
  char *group; /* the ids of what is being tried, or NULL */
  char *node;
  char *failure;       /* (nullable): the first one there */
  GHashTable *awaited; /* resource id -> the number of its order */
  gboolean is_wanted;  /* the step waits for this node's result */
  gboolean is_begun;
  gboolean is_committing;
  gint64 retry_us;
  CsFenceAnswer answer; /* about the node; its strings are NULL until it arrives */
};

static void
reset (CsDrillCheck *self)
{
  g_clear_pointer (&self->group, g_free);
  g_clear_pointer (&self->node, g_free);
  g_clear_pointer (&self->failure, g_free);
  g_clear_pointer (&self->answer.devices, g_free);
  g_clear_pointer (&self->answer.message, g_free);
  g_hash_table_remove_all (self->awaited);
  self->is_wanted = self->is_begun = FALSE;
}

/* Returns the tie that is being tried, with the instances below its primary roles. */
static GPtrArray *
list_groups (CsEngine *engine)
{
  CsGroup *group = cs_model_get_group (engine->model, engine->drill_check->group);
  GPtrArray *groups = group != NULL ? cs_ties_collect (engine->model, group) : g_ptr_array_new ();

  for (guint i = groups->len; i-- > 0;)
    {
      const CsGroup *member = groups->pdata[i];
      CsGroup *instance =
        member->clone != NULL ? cs_clone_get_instance (member->clone, engine->drill_check->node) : NULL;

      if (instance != NULL)
        g_ptr_array_add (groups, instance);
    }
  return groups;
}

static void
note_failure (CsEngine *engine, CsResource *resource, const char *format, const char *message)
{
  const char *node = cs_model_get_name (engine->model, CS_OBJECT_NODE, engine->drill_check->node);
  g_autofree char *cause = NULL;

  if (engine->drill_check->failure != NULL || resource == NULL || node == NULL)
    return;
  cause = g_strdup_printf (format, cs_resource_get_name (resource), node,
                           message != NULL ? message : _("no reason was given"));
  engine->drill_check->failure =
    cs_phrase_with_hint (cause, CS_FORMAT (_("to read its log, run: cluster resource log %s --node %s"),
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
  g_hash_table_insert (engine->drill_check->awaited, g_strdup (resource->id), g_memdup2 (&serial, sizeof serial));
  cs_action_add_order (engine, CS_ORDER_PROBE, resource->id, serial, g_variant_dict_end (&config));
}

static void
begin (CsEngine *engine)
{
  g_autoptr (GPtrArray) groups = list_groups (engine);

  engine->drill_check->is_begun = TRUE;
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      for (guint j = 0;
           j < group->resources->len && g_str_equal (cs_group_get_owner (group), engine->drill_check->node); j++)
        {
          CsResource *resource = group->resources->pdata[j];

          if (!resource->is_role && cs_probe_is_desired (resource))
            order_check (engine, resource);
        }
    }
}

static void
committed_cb (CsEngine *engine, const char *subject, const GError *error)
{
  engine->drill_check->is_committing = FALSE;
  engine->drill_check->retry_us = engine->now.steady_us + G_TIME_SPAN_SECOND;
  cs_timers_set (engine->timers, CS_TIMER_SEQUENCE, "check", engine->drill_check->retry_us);
}

CsDrillCheck *
cs_drill_check_new (void)
{
  CsDrillCheck *self = g_new0 (CsDrillCheck, 1);

  self->awaited = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_drill_check_free (CsDrillCheck *self)
{
  reset (self);
  g_hash_table_unref (self->awaited);
  g_free (self);
}

/* The record has changed. @active may be NULL. */
void
cs_drill_check_follow (CsEngine *engine, const CsSequence *active)
{
  CsDrillCheck *self = engine->drill_check;
  const CsStep *step = active != NULL && active->kind != CS_SEQUENCE_UPDATE ? cs_sequence_get_current (active) : NULL;

  if (step == NULL || g_strcmp0 (step->group, self->group) != 0 || g_strcmp0 (step->node, self->node) != 0)
    reset (self);
  if (step == NULL)
    return;
  if (self->group == NULL)
    {
      self->group = g_strdup (step->group);
      self->node = g_strdup (step->node);
    }
  self->is_wanted = g_str_equal (step->action, "check") && cs_step_is_ordered (step)
                    && g_str_equal (step->node, cs_model_get_local_node_id (engine->model))
                    && !g_variant_dict_contains (step->data, CS_DRILL_CHECK_RESULT);
}

void
cs_drill_check_look (CsEngine *engine)
{
  CsDrillCheck *self = engine->drill_check;
  g_autoptr (CsSequence) sequence = NULL;
  CsTransaction *change;

  if (!self->is_wanted || !engine->is_settled || self->is_committing || engine->now.steady_us < self->retry_us)
    return;
  if (!self->is_begun)
    begin (engine);
  if (g_hash_table_size (self->awaited) > 0 && self->failure == NULL)
    return;
  sequence = cs_sequence_read_active (cs_model_get_tree (engine->model));
  g_variant_dict_insert (cs_sequence_get_current (sequence)->data, CS_DRILL_CHECK_RESULT, "s",
                         self->failure != NULL ? self->failure : "");
  change = cs_engine_new_change (engine, NULL);
  cs_sequence_write (sequence, engine->model, change);
  self->is_committing = TRUE;
  cs_engine_commit_own (engine, change, committed_cb, "");
}

/* Returns whether @report answers a health check of the drill. */
gboolean
cs_drill_check_take_report (CsEngine *engine, const CsReport *report)
{
  CsDrillCheck *self = engine->drill_check;
  const guint64 *serial =
    report->kind == CS_REPORT_PROBED ? g_hash_table_lookup (self->awaited, report->resource_id) : NULL;

  if (serial == NULL || *serial != report->run)
    return FALSE;
  g_hash_table_remove (self->awaited, report->resource_id);
  if (report->probe != CS_PROBE_MANAGED)
    note_failure (engine, cs_model_get_resource (engine->model, report->resource_id),
                  _("“%s” did not pass its health check on node “%s”: %s"), report->message);
  return TRUE;
}

void
cs_drill_check_note_event (CsEngine *engine, GVariant *event)
{
  CsDrillCheck *self = engine->drill_check;
  const char *kind, *object, *message, *node = "";
  g_autoptr (GPtrArray) groups = NULL;
  CsResource *resource = NULL;

  if (self->group == NULL || !g_variant_lookup (event, "kind", "&s", &kind) || !g_str_has_suffix (kind, "-failed")
      || !g_variant_lookup (event, "object", "&o", &object) || !g_variant_lookup (event, "message", "&s", &message))
    return;
  g_variant_lookup (event, "node", "&s", &node);
  if ((g_str_equal (kind, "resource-failed") || g_str_equal (kind, "promote-failed"))
      && g_strcmp0 (node, cs_model_get_name (engine->model, CS_OBJECT_NODE, self->node)) == 0)
    resource = cs_model_get_resource (engine->model, strrchr (object, '/') + 1);
  groups = list_groups (engine);
  for (guint i = 0; i < groups->len && self->failure == NULL; i++)
    {
      const CsGroup *group = groups->pdata[i];

      if (g_str_equal (kind, "migration-failed") && g_str_equal (object, group->path))
        self->failure = g_strdup (message);
      else if (resource != NULL && resource->group != NULL && g_str_equal (resource->group->path, group->path))
        note_failure (engine, resource, _("“%s” failed on node “%s”: %s"), message);
    }
}

/* Returns the first failure of the current step's group on the step's node, or NULL. */
const char *
cs_drill_check_get_failure (CsEngine *engine)
{
  return engine->drill_check->failure;
}

/* Every node gets the result of a fence order. Its @id begins with that of the intent. */
void
cs_drill_check_note_fence_answer (CsEngine *engine,
                                  const char *id,
                                  gboolean ok,
                                  const char *devices,
                                  const char *message)
{
  CsDrillCheck *self = engine->drill_check;

  if (self->node != NULL && self->answer.message == NULL && g_str_has_prefix (id, CS_FORMAT ("%s-", self->node)))
    self->answer = (CsFenceAnswer){ ok, g_strdup (devices), g_strdup (message) };
}

const CsFenceAnswer *
cs_drill_check_get_fence_answer (CsEngine *engine)
{
  return engine->drill_check->answer.message != NULL ? &engine->drill_check->answer : NULL;
}
