/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-agreed-time.h"
#include "cs-engine-state.h"
#include "cs-group-steps.h"
#include "cs-node-steps.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-probe-state.h"
#include "cs-readiness.h"
#include "cs-task.h"
#include "cs-update-result.h"
#include "cs-update.h"

/* The steps of an update. cs-update-plan.c puts them in order. */

#define COMMAND_TIMEOUT_MS (60 * 60 * 1000)
#define REBOOT_TIMEOUT_MS (15 * 60 * 1000)

static CsStepState
get_state (const CsSequence *sequence, const char *action, const char *node)
{
  const CsStep *step = cs_sequence_find (sequence, action, node);

  return step != NULL ? step->state : CS_STEP_SKIPPED;
}

static CsStepState
await_node (CsStepRun *run)
{
  return cs_step_report (run, CS_STEP_RUNNING, _ ("Node “%s” has not rejoined the cluster"),
                         cs_node_get_name (run->node));
}

static CsStepState
yield_to_operator (CsStepRun *run)
{
  return cs_step_report (run, CS_STEP_FAILED, _ ("An operator has paused or resumed node “%s” during the update"),
                         cs_node_get_name (run->node));
}

static char **
list_obstacles (CsStepRun *run)
{
  return cs_readiness_list_obstacles (run->engine, run->node,
                                      cs_update_read_options (run->sequence->data).allows_downtime);
}

static char *
build_task_id (const CsStepRun *run)
{
  return g_strdup_printf ("%" G_GUINT64_FORMAT "-%s-%s", run->sequence->started_us, run->node->id, run->step->action);
}

/* Returns whether this step has ordered its task. */
static gboolean
read_task (const CsStepRun *run, CsTask *task)
{
  g_autofree char *id = build_task_id (run);

  return cs_task_read (cs_model_get_tree (run->engine->model), task) && g_str_equal (task->id, id);
}

static CsStepState
order_task (CsStepRun *run, CsTaskKind kind)
{
  CsUpdateOptions options = cs_update_read_options (run->sequence->data);
  g_autofree char *id = build_task_id (run);
  CsTask task = { .id = id,
                  .node = run->node->id,
                  .boot_id = cs_properties_get_string (&run->node->properties, CS_NODE_BOOT_ID),
                  .kind = kind,
                  .command = kind == CS_TASK_COMMAND ? options.command : NULL,
                  .timeout_ms = options.command_timeout_ms };

  if (kind != CS_TASK_DOWNLOAD && !cs_step_owns_pause (run->engine, run->node))
    return yield_to_operator (run);
  if (cs_step_once (run))
    {
      cs_ownership_require_node (run->engine, run->change, run->node);
      cs_ownership_require_idle (run->engine, run->change, run->node);
      cs_task_order (run->change, &task);
      run->is_progressing = TRUE;
    }
  return cs_step_report (run, CS_STEP_RUNNING, "%s", "");
}

static CsStepState
step_ready (CsStepRun *run)
{
  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (cs_properties_get_boolean (&run->node->properties, CS_NODE_PAUSED)
      && !cs_step_owns_pause (run->engine, run->node))
    return yield_to_operator (run);
  if (run->elapsed_ms < CS_STEP_SETTLE_MS && run->step != run->sequence->steps->pdata[0])
    return CS_STEP_RUNNING;
  return cs_node_is_admitted (run->node) ? cs_step_await_none (run, list_obstacles (run)) : await_node (run);
}

/* The command may restart clusterd or Corosync, so the node may be away for as long as a reboot may take. */
static CsStepState
watch_command (CsStepRun *run)
{
  gint64 now_us = cs_agreed_time_get (run->engine), since_us = now_us;

  if (cs_node_is_admitted (run->node))
    {
      g_variant_dict_remove (run->step->data, "absent-since");
      return cs_step_report (run, CS_STEP_RUNNING, "%s", "");
    }
  if (!g_variant_dict_lookup (run->step->data, "absent-since", "x", &since_us))
    g_variant_dict_insert (run->step->data, "absent-since", "x", now_us);
  if ((now_us - since_us) / 1000 < cs_update_read_options (run->sequence->data).reboot_timeout_ms)
    return await_node (run);
  return cs_step_report (run, CS_STEP_FAILED, _ ("Node “%s” left the cluster while the command was running"),
                         cs_node_get_name (run->node));
}

static gboolean
was_paused (const CsSequence *sequence, const char *node)
{
  return g_variant_dict_contains (cs_sequence_find (sequence, "ready", node)->data, "was-paused");
}

/* A node that an earlier update has left paused goes through all steps, which bring it back into service. */
static gboolean
needs_visit (const CsStepRun *run, const CsTask *task)
{
  const char *reboot = cs_update_read_options (run->sequence->data).reboot;

  return !task->is_unchanged || was_paused (run->sequence, run->node->id) || g_str_equal (reboot, "always")
         || (g_str_equal (reboot, "needed") && *task->reboot_reason != '\0');
}

/* Runs while the node is in service, so its failure costs nothing. */
static CsStepState
step_download (CsStepRun *run)
{
  CsTask task;

  if (!read_task (run, &task))
    return cs_sequence_is_stopping (run->sequence) ? cs_step_skip (run) : order_task (run, CS_TASK_DOWNLOAD);
  if (task.state == CS_TASK_FAILED)
    return cs_step_report (run, CS_STEP_FAILED, _ ("The download failed, and nothing was installed: %s"), task.message);
  if (task.state != CS_TASK_DONE)
    return watch_command (run);
  if (needs_visit (run, &task))
    return cs_step_done (run);
  for (guint i = 0; i < run->sequence->steps->len; i++)
    {
      CsStep *step = run->sequence->steps->pdata[i];

      if (step != run->step && g_str_equal (step->node, run->node->id))
        step->state = CS_STEP_SKIPPED;
    }
  cs_update_result_note_kept_back (run, task.kept_back);
  if (*task.reboot_reason != '\0')
    return cs_step_report (run, CS_STEP_DONE, _ ("A reboot is needed: %s"), task.reboot_reason);
  return cs_step_report (run, CS_STEP_DONE, _ ("There is nothing to install"));
}

static CsStepState
step_command (CsStepRun *run)
{
  CsTaskKind kind =
    get_state (run->sequence, "download", run->node->id) == CS_STEP_DONE ? CS_TASK_INSTALL : CS_TASK_COMMAND;
  CsTask task;

  if (!read_task (run, &task))
    return cs_sequence_is_stopping (run->sequence) ? cs_step_skip (run) : order_task (run, kind);
  if (task.state == CS_TASK_FAILED && task.is_unchanged)
    g_variant_dict_insert (run->step->data, "unchanged", "b", TRUE);
  if (task.state == CS_TASK_FAILED)
    return cs_step_report (run, CS_STEP_FAILED, "%s", task.message);
  if (task.state != CS_TASK_DONE)
    return watch_command (run);
  cs_update_result_note_kept_back (run, task.kept_back);
  if (*task.reboot_reason == '\0')
    return cs_step_done (run);
  g_variant_dict_insert (run->step->data, "needs-reboot", "b", TRUE);
  return cs_step_report (run, CS_STEP_DONE, _ ("A reboot is needed: %s"), task.reboot_reason);
}

/* The command may have taken an hour, so the node's readiness is checked again. */
static CsStepState
begin_reboot (CsStepRun *run)
{
  const CsStep *command = cs_sequence_find (run->sequence, "command", run->node->id);
  g_auto (GStrv) obstacles = NULL;

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (g_str_equal (cs_update_read_options (run->sequence->data).reboot, "needed")
      && !g_variant_dict_contains (command->data, "needs-reboot"))
    return cs_step_report (run, CS_STEP_SKIPPED, _ ("No reboot is needed"));
  if (!cs_node_is_admitted (run->node))
    return await_node (run);
  obstacles = list_obstacles (run);
  if (obstacles[0] == NULL)
    return order_task (run, CS_TASK_REBOOT);
  return cs_step_report (run, run->elapsed_ms < CS_UPDATE_READY_MS ? CS_STEP_RUNNING : CS_STEP_FAILED, "%s",
                         obstacles[0]);
}

static CsStepState
step_reboot (CsStepRun *run)
{
  CsTask task;

  if (!read_task (run, &task))
    return begin_reboot (run);
  if (task.state == CS_TASK_DONE)
    return cs_step_done (run);
  if (task.state == CS_TASK_FAILED)
    return cs_step_report (run, CS_STEP_FAILED, "%s", task.message);
  if (cs_node_is_admitted (run->node))
    return cs_step_report (run, CS_STEP_RUNNING, _ ("Node “%s” has not shut down"), cs_node_get_name (run->node));
  return await_node (run);
}

/* The node probes everything when a task has ended. Returns a resource without an answer, or whose copy must stop. */
static CsResource *
find_unprobed (CsStepRun *run)
{
  g_autoptr (GPtrArray) resources = cs_model_list_runnable (run->engine->model, CS_OBJECT_RESOURCE);
  guint64 revision = 0;

  cs_tree_lookup (cs_model_get_tree (run->engine->model), CS_TASK_KEY, &revision);
  for (guint i = 0; i < resources->len && cs_probe_is_enabled (run->engine); i++)
    {
      CsResource *resource = resources->pdata[i];
      const CsProbeAnswer *answer, *copy;

      if (!cs_probe_applies (run->engine, resource, run->node))
        continue;
      answer = cs_probe_get_answer (run->engine, resource, run->node);
      copy = cs_probe_get_copy (run->engine, resource, run->node);
      if (answer == NULL || answer->revision < revision
          || (copy != NULL && !copy->is_kept && !cs_probe_is_tolerated (run->engine, resource, copy)))
        return resource;
    }
  return NULL;
}

static CsStepState
step_rejoin (CsStepRun *run)
{
  CsResource *unprobed;
  CsStepState state;

  if (!cs_node_is_admitted (run->node))
    {
      cs_step_forget_reviews (run->engine);
      return await_node (run);
    }
  if (run->elapsed_ms < CS_STEP_SETTLE_MS)
    return CS_STEP_RUNNING;
  unprobed = find_unprobed (run);
  if (unprobed != NULL)
    return cs_step_report (run, CS_STEP_RUNNING, _ ("“%s” may be running on node “%s”"),
                           cs_resource_get_name (unprobed), cs_node_get_name (run->node));
  if (cs_step_awaits_reviews (run))
    return cs_step_report (run, CS_STEP_RUNNING, _ ("Node “%s” has not finished its reviews"),
                           cs_node_get_name (run->node));
  state = cs_step_await_none (run, cs_readiness_list_node_faults (run->engine, run->node));
  return state == CS_STEP_RUNNING && cs_sequence_is_stopping (run->sequence) ? CS_STEP_FAILED : state;
}

/* Whether the command has changed the node, or may have. */
static gboolean
is_touched (const CsSequence *sequence, const char *node)
{
  const CsStep *command = cs_sequence_find (sequence, "command", node);

  return command != NULL && cs_step_is_ordered (command) && !g_variant_dict_contains (command->data, "unchanged");
}

/* Whether the command has not touched the node, or has left it in working order. */
static gboolean
is_usable (const CsSequence *sequence, const char *node)
{
  if (is_touched (sequence, node))
    return get_state (sequence, "rejoin", node) == CS_STEP_DONE
           && get_state (sequence, "health", node) != CS_STEP_FAILED;
  return get_state (sequence, "ready", node) == CS_STEP_DONE && !was_paused (sequence, node);
}

/* Whether @update has not left the node's software half installed. The node may still await its reboot. */
gboolean
cs_update_has_left_whole (const CsSequence *update, const char *node)
{
  if (cs_sequence_find (update, "command", node) == NULL)
    return FALSE;
  if (is_touched (update, node))
    return get_state (update, "command", node) == CS_STEP_DONE;
  return !was_paused (update, node);
}

static gboolean
is_cleanup (const CsSequence *sequence, const CsStep *step)
{
  if (*step->node == '\0')
    return FALSE;
  if (g_str_equal (step->action, "rejoin"))
    return get_state (sequence, "command", step->node) == CS_STEP_DONE
           && get_state (sequence, "reboot", step->node) != CS_STEP_FAILED;
  return (g_str_equal (step->action, "resume") || g_str_equal (step->action, "return"))
         && is_usable (sequence, step->node);
}

static void
advise (CsSequence *sequence, const char *hint)
{
  g_autofree char *failure = sequence->failure;

  sequence->failure = cs_phrase_with_hint (failure, hint);
}

static void
finish (CsEngine *self, CsSequence *sequence, CsTransaction *change)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  cs_task_clear (change);
  g_variant_dict_remove (sequence->data, "command");
  cs_update_result_write_note (self, sequence);
  for (guint i = 0; i < nodes->len && *sequence->failure != '\0'; i++)
    {
      CsNode *node = nodes->pdata[i];
      const char *name = cs_node_get_name (node);

      if (get_state (sequence, "command", node->id) == CS_STEP_FAILED
          || get_state (sequence, "download", node->id) == CS_STEP_FAILED)
        advise (sequence, CS_FORMAT (_ ("to see the output, run: cluster update --log %s"), CS_WORD (name)));
      if (cs_step_owns_pause (self, node) && get_state (sequence, "resume", node->id) != CS_STEP_DONE)
        advise (sequence,
                CS_FORMAT (_ ("node “%s” stays paused until you repeat the update or run: cluster node resume %s"),
                           name, CS_WORD (name)));
    }
}

static const CsStepType steps[] = {
  { "download", step_download },
  { "ready", step_ready },
  { "drain", cs_step_drain },
  { "command", step_command },
  { "reboot", step_reboot },
  { "rejoin", step_rejoin },
  { "resume", cs_step_resume },
  { "health", cs_step_await_health },
  { "return", cs_step_return },
  { "check", cs_step_check_node },
  { NULL, NULL },
};

const CsSequenceType cs_update_type = { steps, is_cleanup, finish };

/* @values are the options of a call, or the data of an update. */
CsUpdateOptions
cs_update_read_options (GVariantDict *values)
{
  CsUpdateOptions options = { "", "needed", COMMAND_TIMEOUT_MS, REBOOT_TIMEOUT_MS, FALSE };

  g_variant_dict_lookup (values, "command", "&s", &options.command);
  g_variant_dict_lookup (values, "reboot", "&s", &options.reboot);
  g_variant_dict_lookup (values, "command-timeout-ms", "u", &options.command_timeout_ms);
  g_variant_dict_lookup (values, "reboot-timeout-ms", "u", &options.reboot_timeout_ms);
  g_variant_dict_lookup (values, "allow-downtime", "b", &options.allows_downtime);
  return options;
}

void
cs_update_write_options (const CsUpdateOptions *options, GVariantDict *values)
{
  g_variant_dict_insert (values, "command", "s", options->command);
  g_variant_dict_insert (values, "reboot", "s", options->reboot);
  g_variant_dict_insert (values, "command-timeout-ms", "u", options->command_timeout_ms);
  g_variant_dict_insert (values, "reboot-timeout-ms", "u", options->reboot_timeout_ms);
  g_variant_dict_insert (values, "allow-downtime", "b", options->allows_downtime);
}
