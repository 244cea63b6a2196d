/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-action.h"
#include "cs-engine-state.h"
#include "cs-fence-drill.h"
#include "cs-fence-targets.h"
#include "cs-fencing-intent.h"
#include "cs-fencing.h"
#include "cs-group-steps.h"
#include "cs-node-steps.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-protection.h"
#include "cs-readiness.h"
#include "cs-step-check.h"

/* Drains a node, fences it once or lets its watchdog expire, and watches which machines go down. */

#define MOVE_TIMEOUT_MS 1800000
#define FENCE_TIMEOUT_MS 600000
#define HEALTH_TIMEOUT_MS 300000
#define REJOIN_TIMEOUT_MS 1200000
/* Replicas need time to follow the primaries that the drain has moved. */
#define OBSTACLE_MS 120000
/* A new coordinator cannot tell whether an agent is still running. */
#define AGENT_MS 60000
/* A machine that was powered off is missed within this time. */
#define DETECTION_MS 20000

/* Whether the machine was up when the fencing was ordered, and has vanished or rebooted since. */
static gboolean
went_down (const CsStepRun *run, const CsNode *node)
{
  const CsMembership *membership = run->engine->presence->membership;
  const CsMember *member;
  const char *boot_id;

  if (!g_variant_dict_lookup (run->sequence->data, CS_FORMAT ("boot-%s", node->id), "&s", &boot_id))
    return FALSE;
  member = cs_membership_find (membership, node->id);
  if (member == NULL)
    return !cs_membership_has_machine (membership, node->id);
  return member->boot_id != NULL && !g_str_equal (member->boot_id, boot_id);
}

static char *
find_wrong_machine (const CsStepRun *run)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (run->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    if (nodes->pdata[i] != run->node && went_down (run, nodes->pdata[i]))
      return cs_phrase_with_hint (CS_FORMAT (_ ("node “%s” went down when node “%s” was fenced"),
                                             cs_node_get_name (nodes->pdata[i]), cs_node_get_name (run->node)),
                                  _ ("check the plugs of the fence devices: cluster fence list"));
  return NULL;
}

/* Marks the step as ordered once the cluster can spare the node. */
static CsStepState
prepare_reset (CsStepRun *run)
{
  CsEngine *self = run->engine;
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  g_autofree char *obstacle = cs_readiness_find_obstacle (self, run->node);
  const char *drain = cs_properties_get_string (&run->node->properties, CS_NODE_DRAIN);

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (!g_str_equal (drain, "drained") && !g_str_equal (drain, "failed"))
    return cs_step_report (run, CS_STEP_FAILED, _ ("an operator ended the drain"));
  if (!cs_node_is_admitted (run->node))
    return cs_step_report (run, CS_STEP_FAILED, _ ("the node went down before it was fenced"));
  if (obstacle != NULL)
    return cs_step_report (run, run->elapsed_ms < OBSTACLE_MS ? CS_STEP_RUNNING : CS_STEP_FAILED, "%s", obstacle);
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      cs_ownership_require_node (self, run->change, node);
      if (cs_node_is_admitted (node))
        g_variant_dict_insert (run->sequence->data, CS_FORMAT ("boot-%s", node->id), "s",
                               cs_properties_get_string (&node->properties, CS_NODE_BOOT_ID));
    }
  cs_step_once (run);
  cs_ownership_require_idle (self, run->change, run->node);
  return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the node to go down"));
}

static CsStepState
order_fencing (CsStepRun *run)
{
  CsStepState state = prepare_reset (run);

  if (cs_step_is_ordered (run->step))
    cs_fencing_intend_once (run->engine, run->change, run->node,
                            *run->sequence->user != '\0' ? run->sequence->user : "operator");
  return state;
}

/* The devices reported success, but the step's message says otherwise. If a change of coordinator has lost the answer,
 * any device of the node may be at fault. */
static CsStepState
distrust_devices (CsStepRun *run)
{
  const CsFenceAnswer *answer = cs_step_check_get_fence_answer (run->engine);
  g_autoptr (GPtrArray) devices = cs_model_list (run->engine->model, CS_OBJECT_FENCE_DEVICE);

  if (answer != NULL)
    cs_fencing_note_attempt (run->engine, run->node, CS_FENCE_VERDICT_FALSE_SUCCESS, answer->devices,
                             run->step->message);
  for (guint i = 0; answer == NULL && i < devices->len; i++)
    if (cs_fence_targets_has (devices->pdata[i], run->node))
      cs_fencing_note_attempt (run->engine, run->node, CS_FENCE_VERDICT_FALSE_SUCCESS,
                               cs_fence_device_get_name (devices->pdata[i]), run->step->message);
  cs_ownership_drop (run->engine, run->change, CS_OBJECT_NODE, run->node->id, "LastFenced");
  return CS_STEP_FAILED;
}

/* An agent that still runs may hit the drilled node too, so the groups must not return yet. While that node is up, the
 * wrong machine is not fenced: see cs_fencing_is_held(). */
static CsStepState
await_agents (CsStepRun *run)
{
  CsEngine *self = run->engine;
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  for (guint i = 0; i < nodes->len; i++)
    {
      const CsNode *node = nodes->pdata[i];
      g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (self, node->id);

      run->is_progressing |= intent != NULL && intent->tries == 0 && cs_fencing_is_under_way (self, node->id);
    }
  if (run->is_progressing
      || run->elapsed_ms < (cs_step_check_get_fence_answer (self) != NULL ? DETECTION_MS : AGENT_MS))
    return CS_STEP_RUNNING;
  for (guint i = 0; i < nodes->len; i++)
    if (nodes->pdata[i] != run->node && went_down (run, nodes->pdata[i]))
      {
        cs_ownership_drop (self, run->change, CS_OBJECT_NODE, ((CsNode *) nodes->pdata[i])->id, "LastFenced");
        if (!went_down (run, run->node))
          cs_fencing_hold (self, run->change, nodes->pdata[i]);
      }
  return distrust_devices (run);
}

static CsStepState
run_fence (CsStepRun *run)
{
  g_autoptr (CsFencingIntent) intent = cs_fencing_find_intent (run->engine, run->node->id);
  const CsFenceAnswer *answer = cs_step_check_get_fence_answer (run->engine);
  g_autofree char *failure = NULL;

  if (!cs_step_is_ordered (run->step))
    return order_fencing (run);
  if (g_variant_dict_contains (run->step->data, "wrong-machine"))
    return await_agents (run);
  failure = find_wrong_machine (run);
  if (failure != NULL)
    {
      g_variant_dict_insert (run->step->data, "wrong-machine", "b", TRUE);
      run->is_progressing = TRUE;
      return cs_step_report (run, CS_STEP_RUNNING, "%s", failure);
    }
  if ((answer != NULL && !answer->ok) || (intent != NULL && intent->tries > 0))
    {
      cs_ownership_drop (run->engine, run->change, CS_OBJECT_NODE, run->node->id, "LastFenced");
      return cs_step_report (run, CS_STEP_FAILED, _ ("node “%s” was not fenced: %s"), cs_node_get_name (run->node),
                             answer != NULL && !answer->ok ? answer->message : intent->message);
    }
  if (!went_down (run, run->node) || intent != NULL)
    return CS_STEP_RUNNING;
  if (answer == NULL)
    return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the result of the fence agent"));
  g_variant_dict_insert (run->sequence->data, "fenced", "(st)", answer->devices, (guint64) run->engine->now.wall_us);
  return cs_step_report (run, CS_STEP_DONE, _ ("fenced by “%s”"), answer->devices);
}

static gboolean
has_watchdog (CsNode *node)
{
  CsSelfFencing promise;

  cs_protection_get_promise (node, &promise);
  /* With OnLeaseLost=auto, a watchdog that is not trusted yet makes no promise. */
  return promise.stops_ms != 0 || g_str_equal (promise.watchdog, "weak") || g_str_equal (promise.watchdog, "virtual");
}

/* The node itself acts on this step: see cs_fence_drill_follow(). It gives up a watchdog that it has survived. */
static CsStepState
run_watchdog (CsStepRun *run)
{
  if (!cs_step_is_ordered (run->step))
    {
      g_variant_dict_insert (run->step->data, "incarnation", "t", run->node->incarnation);
      return prepare_reset (run);
    }
  if (went_down (run, run->node))
    return cs_step_done (run);
  if (!has_watchdog (run->node))
    return cs_step_report (
      run, CS_STEP_FAILED,
      _ ("the watchdog did not reset the node in time, and is no longer used; check its driver and "
         "the firmware settings"));
  return CS_STEP_RUNNING;
}

/* Only a new boot ID proves that the machine was off, and not just unreachable. */
static CsStepState
run_rejoin (CsStepRun *run)
{
  gboolean uses_devices = cs_sequence_find (run->sequence, "fence", run->node->id) != NULL;
  g_autofree char *failure = uses_devices ? find_wrong_machine (run) : NULL;
  const char *devices = "";
  guint64 fenced_us = 0;

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (failure == NULL && cs_node_is_admitted (run->node) && !went_down (run, run->node))
    failure = g_strdup_printf (_ ("node “%s” was unreachable, but it did not reboot"), cs_node_get_name (run->node));
  if (failure != NULL)
    {
      cs_step_report (run, CS_STEP_FAILED, "%s", failure);
      return uses_devices ? distrust_devices (run) : CS_STEP_FAILED;
    }
  if (!uses_devices)
    return cs_node_is_admitted (run->node) ? cs_step_done (run) : CS_STEP_RUNNING;
  if (!cs_node_is_admitted (run->node))
    return cs_step_report (run, CS_STEP_RUNNING,
                           _ ("waiting for the node to boot; if its fence device leaves it off, power it on"));
  g_variant_dict_lookup (run->sequence->data, "fenced", "(&st)", &devices, &fenced_us);
  cs_engine_set (run->change, CS_OBJECT_NODE, run->node->id, "LastFenced", g_variant_new_uint64 (fenced_us));
  cs_fencing_note_attempt (run->engine, run->node, CS_FENCE_VERDICT_SUCCESS, devices, "");
  return cs_step_done (run);
}

/* However the fencing has ended, its request must not stay behind. */
static CsStepState
run_resume (CsStepRun *run)
{
  cs_fencing_withdraw_once (run->engine, run->change, run->node);
  if (g_str_equal (cs_properties_get_string (&run->node->properties, CS_NODE_PAUSE_REASON), CS_PAUSED_BY_UPDATE))
    return cs_step_report (run, CS_STEP_SKIPPED, _ ("a failed update has paused the node"));
  return cs_step_resume (run);
}

static gboolean
is_cleanup (const CsSequence *sequence, const CsStep *step)
{
  return g_str_equal (step->action, "resume") || g_str_equal (step->action, "return");
}

static const CsStepType steps[] = {
  { "drain", cs_step_drain },
  { "fence", run_fence },
  { "rejoin", run_rejoin },
  { "resume", run_resume },
  { "health", cs_step_await_health },
  { "return", cs_step_return },
  { "check", cs_step_check_node },
  { "watchdog", run_watchdog },
  { NULL },
};

const CsSequenceType cs_fence_drill_type = { steps, is_cleanup, NULL };

/* Runs on every node when the record of the @active (nullable) sequence has changed. */
void
cs_fence_drill_follow (CsEngine *self, const CsSequence *active)
{
  const CsStep *step = active != NULL ? cs_sequence_get_current (active) : NULL;
  const CsNode *here = cs_presence_get_local_node (self);
  guint64 incarnation;

  if (step != NULL && here != NULL && g_str_equal (step->action, "watchdog") && g_str_equal (step->node, here->id)
      && cs_step_is_ordered (step) && g_variant_dict_lookup (step->data, "incarnation", "t", &incarnation)
      && incarnation == here->incarnation)
    cs_action_add (self, CS_ACTION_TEST_WATCHDOG, NULL);
}

static char *
find_obstacle (CsEngine *self, CsNode *node, gboolean tests_watchdog)
{
  const CsMembership *membership = self->presence->membership;

  if (!cs_node_is_admitted (node))
    return g_strdup (_ ("it is not up"));
  if (tests_watchdog && (membership->members->len < 2 || cs_membership_is_pair (membership)))
    return g_strdup (_ ("a watchdog protects only three nodes, or two and a witness"));
  if (tests_watchdog && !has_watchdog (node))
    return g_strdup (_ ("it has no watchdog that the cluster can use"));
  return cs_readiness_find_obstacle (self, node);
}

/* Returns NULL if the cluster cannot spare @node. */
CsSequence *
cs_fence_drill_plan (CsEngine *self, CsNode *node, gboolean tests_watchdog, GError **error)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);
  g_autofree char *obstacle = find_obstacle (self, node, tests_watchdog);
  CsSequence *sequence;

  if (obstacle != NULL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _ ("Cannot fence node “%s”: %s"),
                   cs_node_get_name (node), obstacle);
      return NULL;
    }
  sequence = cs_sequence_new (CS_SEQUENCE_FENCE_DRILL);
  for (guint i = 0; i < groups->len; i++)
    if (g_str_equal (cs_group_get_owner (groups->pdata[i]), node->id))
      cs_step_note_home (self, sequence, groups->pdata[i], NULL);
  cs_sequence_add (sequence, "drain", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "check", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, tests_watchdog ? "watchdog" : "fence", node, NULL, FENCE_TIMEOUT_MS);
  cs_sequence_add (sequence, "rejoin", node, NULL, REJOIN_TIMEOUT_MS);
  cs_sequence_add (sequence, "resume", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "health", node, NULL, HEALTH_TIMEOUT_MS);
  cs_sequence_add (sequence, "return", node, NULL, MOVE_TIMEOUT_MS);
  cs_sequence_add (sequence, "check", node, NULL, HEALTH_TIMEOUT_MS);
  return sequence;
}
