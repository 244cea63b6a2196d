/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-commit.h"
#include "cs-drill.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-fence-drill.h"
#include "cs-group-steps.h"
#include "cs-maintenance.h"
#include "cs-node-steps.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-sequence-driver.h"
#include "cs-shutdown-state.h"
#include "cs-step-check.h"
#include "cs-timers.h"
#include "cs-update-takeover.h"
#include "cs-update.h"

/* The coordinator advances the active sequence. See docs/decisions/0032-sequences.md. */

#define POLL_US G_TIME_SPAN_SECOND
#define PAUSE_US (10 * G_TIME_SPAN_MILLISECOND)
#define PAUSE_PER_BYTE_US 2

static const CsSequenceType *const types[] = {
  [CS_SEQUENCE_DRILL] = &cs_drill_type,
  [CS_SEQUENCE_FENCE_DRILL] = &cs_fence_drill_type,
  [CS_SEQUENCE_UPDATE] = &cs_update_type,
};

static void
note_failure (CsSequence *sequence, CsNode *node, const char *message)
{
  if (*sequence->failure != '\0' || message == NULL)
    return;
  g_free (sequence->failure);
  if (node == NULL || strstr (message, CS_FORMAT ("“%s”", cs_node_get_name (node))) != NULL)
    sequence->failure = g_strdup (message);
  else
    sequence->failure = g_strdup_printf (_ ("Node “%s”: %s"), cs_node_get_name (node), message);
}

/* Returns what an operator has done since the start that voids the plan, or NULL. */
static const char *
find_interruption (CsEngine *self, const CsSequence *sequence)
{
  guint64 revision = 0, generation;

  g_variant_dict_lookup (sequence->data, "revision", "t", &revision);
  if (cs_engine_get_revision (self, CS_OBJECT_CLUSTER, "", "Asked") > revision)
    return _ ("the cluster was shut down");
  if (g_variant_dict_lookup (sequence->data, "generation", "t", &generation)
      && self->presence->membership->generation > generation)
    return _ ("quorum was forced");
  return cs_cluster_is_maintained (cs_model_get_cluster (self->model)) ? _ ("maintenance mode was turned on") : NULL;
}

static CsStepState
call_step (CsStepRun *run)
{
  const CsStepType *type = types[run->sequence->kind]->steps;
  CsStepState state;

  while (type->action != NULL && !g_str_equal (type->action, run->step->action))
    type++;
  if (type->action == NULL)
    return cs_step_report (run, CS_STEP_FAILED, _ ("the coordinator does not support the step “%s”"),
                           run->step->action);
  if (run->node == NULL && *run->step->node != '\0')
    return cs_step_report (run, CS_STEP_FAILED, _ ("the node no longer exists"));
  if (run->group == NULL && *run->step->group != '\0')
    return cs_step_report (run, CS_STEP_FAILED, _ ("the group was deleted"));
  state = type->func (run);
  if (state != CS_STEP_RUNNING || run->is_progressing || run->change->changes->len > 0
      || run->elapsed_ms <= run->step->timeout_ms)
    return state;
  if (*run->step->message == '\0')
    return cs_step_report (run, CS_STEP_FAILED, _ ("timed out after %s"), CS_DURATION (run->step->timeout_ms));
  return cs_step_report (run, CS_STEP_FAILED, _ ("timed out after %s: %s"), CS_DURATION (run->step->timeout_ms),
                         run->step->message);
}

/* Timeouts use the steady clock, so they begin again on a new coordinator. */
static void
run_step (CsEngine *self, CsSequence *sequence, CsStep *step, CsTransaction *change)
{
  CsSequenceDriver *driver = self->sequence;
  CsStepRun run = {
    self,  sequence, step, cs_model_get_node (self->model, step->node), cs_model_get_group (self->model, step->group),
    change
  };
  guint index = 0;

  g_ptr_array_find (sequence->steps, step, &index);
  if (step->state == CS_STEP_PENDING || driver->step != index + 1)
    {
      driver->step_since_us = self->now.steady_us;
      cs_step_forget_reviews (self);
    }
  driver->step = index + 1;
  run.elapsed_ms = (self->now.steady_us - driver->step_since_us) / G_TIME_SPAN_MILLISECOND;
  step->state = call_step (&run);
  if (run.is_progressing)
    driver->step_since_us = self->now.steady_us;
  if (step->state == CS_STEP_FAILED)
    note_failure (sequence, run.node, step->message);
  if (run.node == NULL)
    return;
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, step->node, "Paused");
  cs_ownership_require_same (self, change, CS_OBJECT_NODE, step->node, "PauseReason");
}

static const char *
get_end_kind (const CsSequence *sequence)
{
  gboolean is_update = sequence->kind == CS_SEQUENCE_UPDATE;

  if (*sequence->failure != '\0')
    return is_update ? "update-failed" : "drill-failed";
  if (sequence->is_cancelled)
    return is_update ? "update-cancelled" : "drill-cancelled";
  return is_update ? "update-done" : "drill-done";
}

static char *
describe_end (const CsSequence *sequence)
{
  gboolean is_update = sequence->kind == CS_SEQUENCE_UPDATE;
  g_autofree const char **notes = NULL;

  if (*sequence->failure != '\0')
    return g_strdup_printf (is_update ? _ ("The update failed: %s") : _ ("The drill failed: %s"), sequence->failure);
  if (sequence->is_cancelled)
    return g_strdup (is_update ? _ ("The update was canceled") : _ ("The drill was canceled"));
  if (g_variant_dict_lookup (sequence->data, "notes", "^a&s", &notes))
    {
      g_autofree char *text = g_strjoinv ("; ", (char **) notes);

      return g_strdup_printf (_ ("The update is complete, with exceptions: %s"), text);
    }
  return g_strdup (is_update ? _ ("The update is complete") : _ ("The drill passed"));
}

static void
finish (CsEngine *self, CsSequence *sequence, CsTransaction *change)
{
  g_autofree char *path = cs_path_build (CS_OBJECT_CLUSTER, ""), *message = NULL;

  sequence->finished_us = self->now.wall_us;
  if (types[sequence->kind]->finish != NULL)
    types[sequence->kind]->finish (self, sequence, change);
  cs_step_forget_manual_moves (self, sequence, change);
  message = describe_end (sequence);
  cs_transaction_add_event (
    change, cs_event_new (self->now.wall_us, *sequence->failure != '\0' ? CS_EVENT_ERROR : CS_EVENT_NOTICE,
                          get_end_kind (sequence), path, cs_model_get_name (self->model, CS_OBJECT_CLUSTER, ""), NULL,
                          NULL, message));
}

static void
committed_cb (CsEngine *self, const char *subject, const GError *error)
{
  self->sequence->is_committing = FALSE;
  if (error != NULL && !cs_engine_may_repeat (error))
    self->sequence->earliest_us = self->now.steady_us + POLL_US;
}

static void
advance (CsEngine *self)
{
  CsTree *tree = cs_model_get_tree (self->model);
  g_autoptr (CsSequence) sequence = cs_sequence_read_active (tree);
  g_autoptr (CsTransaction) change = cs_engine_new_change (self, NULL);
  g_autoptr (GVariant) after = NULL;
  g_autofree char *takeover = NULL;
  CsStep *step;

  if (sequence == NULL)
    return;
  note_failure (sequence, NULL, find_interruption (self, sequence));
  if (sequence->kind == CS_SEQUENCE_UPDATE)
    takeover = cs_update_takeover_resume (self, sequence, change);
  note_failure (sequence, NULL, takeover);
  while ((step = cs_sequence_get_current (sequence)) != NULL && step->state == CS_STEP_PENDING
         && cs_sequence_is_stopping (sequence) && !types[sequence->kind]->is_cleanup (sequence, step))
    step->state = cs_step_skip (&(CsStepRun){ .step = step });
  if (step != NULL && takeover == NULL)
    run_step (self, sequence, step, change);
  else if (takeover == NULL)
    finish (self, sequence, change);
  after = g_variant_ref_sink (cs_sequence_serialize (sequence));
  self->sequence->earliest_us =
    self->now.steady_us + PAUSE_US + (gint64) g_variant_get_size (after) * PAUSE_PER_BYTE_US;
  if (change->changes->len == 0 && g_variant_equal (after, cs_tree_lookup (tree, cs_sequence_get_key (sequence), NULL)))
    return;
  cs_sequence_write (sequence, self->model, change);
  cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "Maintenance");
  cs_ownership_require_same (self, change, CS_OBJECT_CLUSTER, "", "Asked");
  self->sequence->is_committing = TRUE;
  cs_engine_commit_own (self, g_steal_pointer (&change), committed_cb, "");
}

/* An update that has failed may have left a node paused. */
static void
mind_paused_nodes (CsEngine *self)
{
  g_autoptr (CsSequence) update = cs_sequence_read (cs_model_get_tree (self->model), CS_SEQUENCE_UPDATE_KEY);
  g_autoptr (CsTransaction) change = cs_engine_new_change (self, NULL);
  g_autofree char *takeover = update != NULL ? cs_update_takeover_resume (self, update, change) : NULL;

  if (takeover == NULL)
    return;
  cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, "/sequences", NULL,
                                cs_model_get_revision (self->model));
  self->sequence->is_committing = TRUE;
  cs_engine_commit_own (self, g_steal_pointer (&change), committed_cb, "");
}

/* A quick test of whether a takeover is possible. */
static gboolean
has_paused_survivor (CsEngine *self)
{
  const GPtrArray *members = self->presence->membership->members;
  gboolean is_any_paused = FALSE;

  for (guint i = 0; i < members->len && g_hash_table_size (self->presence->absent_since) > 0; i++)
    {
      CsNode *node = cs_model_get_node (self->model, ((CsMember *) members->pdata[i])->node);

      is_any_paused |= node != NULL && cs_step_owns_pause (self, node);
    }
  return is_any_paused;
}

static void
follow_records (CsEngine *self)
{
  CsTree *tree = cs_model_get_tree (self->model);
  g_autoptr (CsSequence) active = NULL;
  guint64 drill = 0, update = 0;

  cs_tree_lookup (tree, CS_SEQUENCE_DRILL_KEY, &drill);
  cs_tree_lookup (tree, CS_SEQUENCE_UPDATE_KEY, &update);
  if (MAX (drill, update) == self->sequence->revision)
    return;
  self->sequence->revision = MAX (drill, update);
  active = cs_sequence_read_active (tree);
  self->sequence->is_active = active != NULL;
  cs_step_check_follow (self, active);
  cs_fence_drill_follow (self, active);
  cs_model_touch (self->model, CS_OBJECT_CLUSTER, "");
}

static gboolean
may_drive (CsEngine *self)
{
  CsNode *here = cs_presence_get_local_node (self);

  if (!self->is_settled || self->shutdown->is_begun || here == NULL)
    return FALSE;
  return cs_presence_leads (self) && self->presence->membership->has_quorum && cs_node_is_admitted (here);
}

/* Runs in every turn of the engine. */
void
cs_sequence_driver_look (CsEngine *self)
{
  CsSequenceDriver *driver = self->sequence;

  follow_records (self);
  cs_step_check_look (self);
  if (!may_drive (self) || !(driver->is_active || has_paused_survivor (self)))
    driver->step = 0;
  else if (self->now.steady_us < driver->earliest_us)
    cs_timers_set (self->timers, CS_TIMER_SEQUENCE, "", driver->earliest_us);
  else if (!driver->is_committing && !driver->is_active)
    mind_paused_nodes (self);
  else if (!driver->is_committing)
    {
      advance (self);
      cs_timers_set (self->timers, CS_TIMER_SEQUENCE, "", self->now.steady_us + POLL_US);
    }
}
