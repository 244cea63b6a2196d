/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-clone.h"
#include "cs-drill.h"
#include "cs-engine-state.h"
#include "cs-group-steps.h"
#include "cs-live-moves.h"
#include "cs-maintenance.h"
#include "cs-migration.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-run.h"
#include "cs-step-check.h"
#include "cs-step-dependents.h"
#include "cs-step-health.h"
#include "cs-step-outage.h"
#include "cs-ties.h"
#include "cs-volumes.h"

/* Tries a group on each of its standby nodes. */

#define BASE_TIMEOUT_MS 300000
#define MAX_TIMEOUT_MS 86400000
/* After a switchover, the next replica needs time to follow the new primary. */
#define OBSTACLE_MS 120000

/* Returns a member of the tie that is not settled, or NULL. */
static CsGroup *
find_unsettled (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);

  for (guint i = 0; i < members->len; i++)
    if (!cs_step_is_settled (self, members->pdata[i]))
      return members->pdata[i];
  return NULL;
}

/* Watches the tie and its dependents. Returns a dependent that is not back yet, or NULL. */
static CsGroup *
watch_groups (CsStepRun *run)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (run->engine->model, run->group);

  for (guint i = 0; i < members->len; i++)
    cs_step_check_watch (run, members->pdata[i], run->node->id);
  return cs_step_watch_dependents (run, run->group);
}

/* Unlike a failover, a drill displaces no group, because nothing would bring that group back. */
static char *
why_no_visit (CsEngine *self, const CsSequence *sequence, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  char *why = cs_step_why_no_move (self, group, node);

  if (why == NULL)
    why = cs_live_moves_why_no_restart (self, group, g_variant_dict_contains (sequence->data, "cold"));
  for (guint i = 0; i < members->len && why == NULL; i++)
    {
      CsGroup *rival = cs_placement_find_rival (placement, members->pdata[i], node, CS_RIVAL_ENFORCED);

      if (rival != NULL)
        why = g_strdup_printf (_ ("it runs “%s”, and anti-affinity is enforced"), cs_group_get_name (rival));
    }
  return why;
}

/* Returns CS_STEP_RUNNING unless a cancellation, an operator or a failure ends the step. */
static CsStepState
look_for_end (CsStepRun *run)
{
  const char *name = cs_group_get_name (run->group), *failure = cs_step_check_get_failure (run->engine);

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (cs_step_get_home (run->engine, run->sequence, run->group) == NULL)
    return cs_step_report (run, CS_STEP_FAILED, _ ("an operator moved “%s”"), name);
  if (!cs_group_is_desired (run->group))
    return cs_step_report (run, CS_STEP_FAILED, _ ("an operator took “%s” offline"), name);
  if (cs_group_is_held (run->group))
    return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” cannot move: %s"), name,
                           _ ("it is on hold or in maintenance mode"));
  return failure != NULL ? cs_step_report (run, CS_STEP_FAILED, "%s", failure) : CS_STEP_RUNNING;
}

/* Returns CS_STEP_DONE if the tie runs on its owner, and no check objects. */
static CsStepState
await_tie (CsStepRun *run)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (run->engine->model, run->group);
  CsGroup *unsettled = find_unsettled (run->engine, run->group);
  CsStepState state = unsettled != NULL ? cs_step_await_group (run, unsettled) : CS_STEP_DONE;

  for (guint i = 0; i < members->len && state == CS_STEP_DONE; i++)
    state = cs_step_await_checks (run, members->pdata[i]);
  return state;
}

/* Returns CS_STEP_DONE if the tie runs on the step's node. */
static CsStepState
await_arrival (CsStepRun *run)
{
  if (!cs_ownership_is_moving (run->group) && !cs_migration_is_active (run->group)
      && !g_str_equal (cs_group_get_owner (run->group), run->node->id))
    return cs_step_fail_move (run, run->group, run->node);
  return await_tie (run);
}

/* A move is complete when clients are served again. */
static CsStepState
await_clients (CsStepRun *run)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (run->engine->model, run->group);
  CsStepState state = CS_STEP_DONE;

  for (guint i = 0; i < members->len && state == CS_STEP_DONE; i++)
    if (cs_group_is_desired (members->pdata[i]))
      state = cs_step_await_reach (run, members->pdata[i]);
  return state == CS_STEP_DONE ? cs_step_done (run) : state;
}

static CsStepState
begin_move (CsStepRun *run)
{
  CsStepState state = await_tie (run);
  g_autofree char *why = NULL;

  if (state != CS_STEP_DONE)
    return state;
  if (g_str_equal (cs_group_get_owner (run->group), run->node->id))
    return cs_step_done (run);
  why = why_no_visit (run->engine, run->sequence, run->group, run->node);
  if (why != NULL && cs_group_is_resynchronizing (run->engine->model, run->group))
    {
      run->is_progressing = TRUE;
      return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the replicas of “%s”"),
                             cs_group_get_name (run->group));
    }
  if (why != NULL)
    return cs_step_report (
      run, run->elapsed_ms < OBSTACLE_MS && !cs_ownership_is_stopped (run->node) ? CS_STEP_RUNNING : CS_STEP_FAILED,
      _ ("“%s” cannot move to node “%s”: %s"), cs_group_get_name (run->group), cs_node_get_name (run->node), why);
  cs_step_once (run);
  cs_step_send (run, run->group, run->node);
  return cs_step_await_group (run, run->group);
}

static CsStepState
run_move (CsStepRun *run)
{
  CsStepState state = look_for_end (run);

  cs_step_outage_follow (run);
  if (state != CS_STEP_RUNNING)
    return state;
  watch_groups (run);
  if (!cs_step_is_sent (run, run->group, run->node))
    return begin_move (run);
  state = await_arrival (run);
  if (state == CS_STEP_DONE)
    state = await_clients (run);
  if (state == CS_STEP_DONE)
    cs_step_outage_report (run);
  return state;
}

/* It also reports the outage of a step that has failed. */
static CsStepState
run_return (CsStepRun *run)
{
  CsStepState state;

  cs_step_outage_follow (run);
  state = cs_step_return (run);
  if (state == CS_STEP_DONE && !cs_sequence_is_stopping (run->sequence))
    state = await_clients (run);
  if (state != CS_STEP_RUNNING)
    cs_step_outage_report (run);
  return state;
}

/* A replica reports trouble only after a while, so the figures count too, if its type has any. */
static gboolean
is_following (CsEngine *self, CsGroup *instance)
{
  for (guint i = 0; i < instance->resources->len; i++)
    {
      GVariant *figures = ((CsResource *) instance->resources->pdata[i])->figures;
      const char *state;

      if (figures != NULL
          && (g_variant_lookup (figures, "replicas", "u", NULL)
              || (g_variant_lookup (figures, "replication", "&s", &state) && !g_str_equal (state, "streaming"))))
        return FALSE;
    }
  return cs_step_is_settled (self, instance) && cs_step_why_not_replicating (instance) == NULL;
}

/* The nodes that the drill visits had healthy replicas before. A primary is proven when they follow it. */
static CsStepState
await_replicas (CsStepRun *run)
{
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (run->engine->model, run->group);

  for (guint i = 0; i < run->sequence->steps->len; i++)
    for (guint j = 0; j < primaries->len; j++)
      {
        const CsStep *step = run->sequence->steps->pdata[i];
        CsGroup *instance = cs_clone_get_instance (((CsGroup *) primaries->pdata[j])->clone, step->node);

        if (instance == NULL || step == run->step || !g_str_equal (step->action, "check")
            || !g_str_equal (step->group, run->group->id) || *cs_group_get_owner (instance) == '\0')
          continue;
        if (!is_following (run->engine, instance))
          return cs_step_report (run, run->elapsed_ms < OBSTACLE_MS ? CS_STEP_RUNNING : CS_STEP_FAILED,
                                 _ ("the replica on node “%s” is not following the primary"),
                                 cs_model_get_name (run->engine->model, CS_OBJECT_NODE, step->node));
      }
  return cs_step_done (run);
}

static CsStepState
run_check (CsStepRun *run)
{
  CsStepState state = look_for_end (run);
  CsGroup *dependent;

  cs_step_outage_follow (run);
  if (state != CS_STEP_RUNNING)
    return state;
  dependent = watch_groups (run);
  state = await_arrival (run);
  if (state == CS_STEP_DONE && dependent != NULL)
    state = cs_step_await_group (run, dependent);
  if (state == CS_STEP_DONE)
    state = cs_step_check_run (run);
  if (state == CS_STEP_DONE)
    state = await_replicas (run);
  if (state == CS_STEP_DONE)
    cs_step_outage_report (run);
  return state;
}

/* Only a group that the drill has moved is brought back. */
static gboolean
is_cleanup (const CsSequence *sequence, const CsStep *step)
{
  for (guint i = 0; i < sequence->steps->len && g_str_equal (step->action, "return"); i++)
    {
      const CsStep *other = sequence->steps->pdata[i];

      if (g_str_equal (other->group, step->group) && cs_step_is_ordered (other))
        return TRUE;
    }
  return FALSE;
}

static const CsStepType steps[] = {
  { "move", run_move },
  { "check", run_check },
  { "return", run_return },
  { NULL },
};

const CsSequenceType cs_drill_type = { steps, is_cleanup, NULL };

/* Enough for every resource to stop and to start in turn. */
static guint
get_timeout_ms (const GPtrArray *members)
{
  guint64 sum_ms = BASE_TIMEOUT_MS;

  for (guint i = 0; i < members->len; i++)
    {
      const CsGroup *member = members->pdata[i];

      for (guint j = 0; j < member->resources->len; j++)
        sum_ms += 2 * (guint64) cs_resource_get_effective (member->resources->pdata[j], CS_RESOURCE_PENDING_TIMEOUT);
    }
  return MIN (sum_ms, MAX_TIMEOUT_MS);
}

static char *
why_not_ready (CsEngine *self, CsGroup *group)
{
  CsGroup *unsettled;

  if (cs_group_is_clone (group))
    return g_strdup (_ ("it is a clone without a primary, so it does not fail over"));
  if (group->resources->len == 0)
    return g_strdup (_ ("it has no resources"));
  if (cs_group_is_held (group))
    return g_strdup (_ ("it is on hold or in maintenance mode"));
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_resource_is_maintained (group->resources->pdata[i]))
      return g_strdup_printf (_ ("“%s” is in maintenance"), cs_resource_get_name (group->resources->pdata[i]));
  unsettled = group->state == CS_GROUP_OFFLINE || !cs_group_is_desired (group) ? group : find_unsettled (self, group);
  return unsettled != NULL ? g_strdup_printf (_ ("“%s” is not online"), cs_group_get_name (unsettled)) : NULL;
}

/* Such a node is meant to be a standby, so a drill that skipped it must not pass. */
static gboolean
has_broken_replica (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (placement->engine->model, group);
  g_autofree char *absence = cs_placement_why_not (placement, NULL, node);

  for (guint i = 0; i < primaries->len && absence == NULL; i++)
    {
      CsGroup *instance = cs_clone_get_instance (((CsGroup *) primaries->pdata[i])->clone, node->id);

      if (instance != NULL && *cs_group_get_owner (instance) != '\0'
          && (!cs_step_is_settled (placement->engine, instance) || cs_step_why_not_replicating (instance) != NULL))
        return TRUE;
    }
  return FALSE;
}

/* An agent that reports nothing about its replication may never give this node a score. */
static gboolean
has_figures (const CsGroup *instance)
{
  for (guint i = 0; i < instance->resources->len; i++)
    if (((CsResource *) instance->resources->pdata[i])->figures != NULL)
      return TRUE;
  return FALSE;
}

/* Whether @node has a replica that has just started, and has no score yet or does not replicate yet. The move waits for
 * it. */
static gboolean
has_joining_replica (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *self = placement->engine;
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (self->model, group);
  g_autofree char *absence = cs_placement_why_not (placement, NULL, node);

  for (guint i = 0; i < primaries->len && absence == NULL; i++)
    {
      CsGroup *clone = ((CsGroup *) primaries->pdata[i])->clone, *instance = cs_clone_get_instance (clone, node->id);
      int score;

      if (instance != NULL && instance->state == CS_GROUP_ONLINE && cs_group_is_resynchronizing (self->model, instance))
        return TRUE;
      if (instance != NULL && instance->state == CS_GROUP_ONLINE
          && self->now.wall_us - cs_engine_group_run (instance)->since_us < OBSTACLE_MS * G_TIME_SPAN_MILLISECOND
          && (cs_clone_get_score (self->model, clone, node->id, &score) ? cs_step_why_not_replicating (instance) != NULL
                                                                        : has_figures (instance)))
        return TRUE;
    }
  return FALSE;
}

/* Notes the dependents that are online, and names them and the tied groups in the plan. */
static void
note_affected (CsEngine *self, CsSequence *sequence, CsGroup *group, CsStep *move)
{
  g_autoptr (GPtrArray) groups = cs_ties_collect (self->model, group);
  g_autoptr (GString) names = g_string_new (NULL);

  g_ptr_array_extend_and_steal (groups, cs_step_note_dependents (self, sequence, group));
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *other = groups->pdata[i];
      g_autofree char *name = g_strdup_printf ("“%s”", cs_group_get_name (other));

      if (other == group || other->state == CS_GROUP_OFFLINE || !cs_step_is_settled (self, other))
        continue;
      if (strstr (names->str, name) == NULL)
        g_string_append_printf (names, "%s%s", names->len > 0 ? ", " : "", name);
    }
  if (names->len == 0)
    return;
  g_free (move->message);
  move->message = g_strdup_printf (_ ("also affects %s"), names->str);
}

/* Returns why the drill cannot start, or NULL. */
static char *
add_steps (CsEngine *self, CsSequence *sequence, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  g_autoptr (GString) obstacles = g_string_new (_ ("no other node can take it"));
  CsNode *home = cs_model_get_node (self->model, cs_group_get_owner (group));
  g_autofree char *at_home = cs_step_find_obstacle (placement, group, home);
  guint timeout_ms = get_timeout_ms (members), n_tried = 0;

  if (at_home != NULL)
    return g_strdup_printf (_ ("“%s” cannot return to node “%s”: %s"), cs_group_get_name (group),
                            cs_node_get_name (home), at_home);
  for (guint i = 0; i < members->len; i++)
    cs_step_note_home (self, sequence, members->pdata[i], NULL);
  for (guint i = 0; i < placement->nodes->len; i++)
    {
      CsNode *node = placement->nodes->pdata[i];
      CsStep *move;
      char *why;

      if (node == home)
        continue;
      move = cs_sequence_add (sequence, "move", node, group, timeout_ms);
      why = has_joining_replica (placement, group, node) ? NULL : why_no_visit (self, sequence, group, node);
      if (why == NULL)
        {
          cs_sequence_add (sequence, "check", node, group, timeout_ms);
          note_affected (self, sequence, group, move);
          n_tried++;
          continue;
        }
      move->state = CS_STEP_SKIPPED;
      g_free (move->message);
      move->message = why;
      if (has_broken_replica (placement, group, node))
        return cs_phrase_with_hint (CS_FORMAT (_ ("node “%s” cannot run it: %s"), cs_node_get_name (node), why),
                                    _ ("repair the replica, or pause its node to leave it out"));
      g_string_append (obstacles, "; ");
      g_string_append_printf (obstacles, _ ("node “%s” cannot run it: %s"), cs_node_get_name (node), why);
    }
  cs_sequence_add (sequence, "return", home, group, timeout_ms);
  cs_sequence_add (sequence, "check", home, group, timeout_ms);
  return n_tried == 0 ? g_strdup (obstacles->str) : NULL;
}

/* Adds the steps for @group, unless it moves with a group that @sequence already has. */
gboolean
cs_drill_add_group (CsEngine *self, CsSequence *sequence, CsGroup *group, GError **error)
{
  CsGroup *moved = cs_group_is_promotable (group) ? group->primaries->pdata[0] : group;
  g_autofree char *why = why_not_ready (self, moved);

  if (why == NULL && cs_step_get_home (self, sequence, moved) == NULL)
    why = add_steps (self, sequence, moved);
  if (why != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, _ ("Cannot drill group “%s”: %s"),
                 cs_group_get_name (group), why);
  return why == NULL;
}
