/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-anchors.h"
#include "cs-clone.h"
#include "cs-colocation.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-failed-starts.h"
#include "cs-fitness.h"
#include "cs-group-steps.h"
#include "cs-key.h"
#include "cs-migration.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-problem.h"
#include "cs-reach.h"
#include "cs-recovery-state.h"
#include "cs-resource-query.h"
#include "cs-run.h"
#include "cs-step-check.h"
#include "cs-step-health.h"
#include "cs-step-outage.h"
#include "cs-ties.h"

/* Has a key for each group that an operator has moved while a sequence might still bring it home. */
#define MOVED_FOLDER CS_SEQUENCE_FOLDER "moved"
/* A home node that is away for longer is not merely restarting its service. */
#define ABSENCE_MS 60000
/* With a known obstacle, or after a failure or a cancellation, a home node gets this long to become fit. */
#define CLEANUP_MS 120000
/* A resumed node has been given its instances after this time. */
#define ANCHOR_MS 5000

/* Stored in the sequence's data under the id of the group. */
typedef struct
{
  CsNode *node; /* NULL: the group has no home */
  guint64 revision;
  gboolean was_chosen;
  gboolean was_settled;
} Home;

static Home
read_home (CsEngine *self, const CsSequence *sequence, const CsGroup *group)
{
  g_autofree char *key = g_strconcat (MOVED_FOLDER "/", group->id, NULL);
  Home home = { NULL };
  guint64 moved = 0;
  const char *node;

  cs_tree_lookup (cs_model_get_tree (self->model), key, &moved);
  if (sequence != NULL
      && g_variant_dict_lookup (sequence->data, group->id, "(&stbb)", &node, &home.revision, &home.was_chosen,
                                &home.was_settled)
      && moved <= home.revision)
    home.node = cs_model_get_node (self->model, node);
  return home;
}

/* An update that is repeated takes over the homes of the incomplete one. */
static gboolean
has_incomplete_update (CsEngine *self)
{
  g_autoptr (CsSequence) update = cs_sequence_read (cs_model_get_tree (self->model), CS_SEQUENCE_UPDATE_KEY);

  return update != NULL && cs_sequence_is_stopping (update);
}

static gboolean
is_up_since (CsEngine *self, const char *id, guint64 revision)
{
  CsNode *node = cs_model_get_node (self->model, id);

  return node != NULL && cs_node_is_admitted (node)
         && cs_engine_get_revision (self, CS_OBJECT_NODE, id, "Incarnation") <= revision;
}

static gboolean
is_tie_held (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);

  for (guint i = 0; i < members->len; i++)
    if (cs_group_is_held (members->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Without a running primary, only the promotion scores may choose the next one. */
static char *
why_no_switchover (CsGroup *primary, const CsNode *node)
{
  const CsGroup *instance = cs_clone_get_instance (primary->clone, node->id);

  for (guint i = 0; i < primary->resources->len; i++)
    {
      const CsResource *resource = primary->resources->pdata[i];

      if (resource->is_role && resource->state != CS_RESOURCE_ONLINE)
        return g_strdup_printf (_ ("“%s” has no running primary"), cs_group_get_name (primary));
    }
  return g_strdup (cs_step_why_not_replicating (instance));
}

static char *
why_no_move (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *self = placement->engine;
  g_autoptr (GPtrArray) primaries = cs_ties_list_primaries (self->model, group);
  CsNode *owner = cs_model_get_node (self->model, cs_group_get_owner (group));
  char *why;

  if (is_tie_held (self, group))
    return g_strdup (_ ("it is on hold or in maintenance mode"));
  if (owner != NULL && !cs_node_is_admitted (owner))
    return g_strdup_printf (_ ("owner “%s” is unreachable"), cs_node_get_name (owner));
  why = cs_placement_why_not (placement, group, node);
  if (why == NULL)
    why = cs_colocation_why_not (placement, group, node);
  if (why == NULL)
    why = cs_fitness_why_barred (placement, group, node, CS_TO_OBEY | CS_TO_MAINTAIN);
  for (guint i = 0; i < primaries->len && why == NULL; i++)
    why = why_no_switchover (primaries->pdata[i], node);
  return why;
}

/* A guest has already booted at home, so it returns live. */
static gboolean
is_cold (const CsStepRun *run)
{
  return g_variant_dict_contains (run->sequence->data, "cold") && g_str_equal (run->step->action, "move");
}

static void
start_clock (CsStepRun *run)
{
  if (cs_migration_get_guest (run->engine, run->group) != NULL && !is_cold (run))
    g_variant_dict_insert (run->step->data, "live", "b", TRUE);
  else
    cs_step_outage_begin (run);
}

/* Away from home, ChosenOwner keeps automatic failback from interfering. At home, it is restored. */
static void
send_tie (CsStepRun *run, CsPlacement *placement, CsGroup *group, CsNode *node)
{
  CsEngine *self = run->engine;
  g_autoptr (GPtrArray) members = cs_ties_collect (self->model, group);
  const char *why =
    run->sequence->kind == CS_SEQUENCE_UPDATE ? _ ("requested by an update") : _ ("requested by a drill");
  g_autofree char *message = g_strdup_printf (_ ("Group “%s” is moving to node “%s”: %s"), cs_group_get_name (group),
                                              cs_node_get_name (node), why);

  cs_ownership_require_node (self, run->change, node);
  cs_ownership_direct (self, run->change, group, node, why);
  cs_transaction_add_event (
    run->change, cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "move", group->path, cs_group_get_name (group),
                               "operator", g_variant_new_parsed ("{'author': <%s>}", run->sequence->user), message));
  cs_placement_assign (placement, group, node);
  cs_colocation_send_companions (placement, run->change, group, node, FALSE);
  for (guint i = 0; i < members->len; i++)
    {
      const CsGroup *member = members->pdata[i], *configured = member->clone != NULL ? member->clone : member;
      Home home = read_home (self, run->sequence, member);

      cs_ownership_require_same (self, run->change, CS_OBJECT_GROUP, configured->id, "Hold");
      cs_ownership_require_same (self, run->change, CS_OBJECT_GROUP, configured->id, "Maintenance");
      cs_ownership_drop (self, run->change, CS_OBJECT_GROUP, member->id, "DrainedFrom");
      if (home.node != node || home.was_chosen)
        cs_engine_set (run->change, CS_OBJECT_GROUP, member->id, "ChosenOwner", g_variant_new_string (node->id));
      if (is_cold (run))
        cs_engine_set (run->change, CS_OBJECT_GROUP, member->id, "ColdMove", g_variant_new_boolean (TRUE));
      g_variant_dict_insert (run->step->data, member->id, "t", cs_model_get_revision (self->model));
    }
  if (group == run->group)
    start_clock (run);
  run->is_progressing = TRUE;
}

/* A clone with fewer instances than nodes does not move them back, so its dependents cannot return either. */
static gboolean
lacks_anchor (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  g_autoptr (GPtrArray) members = cs_ties_collect (placement->engine->model, group);
  g_autofree char *why = NULL;

  for (guint i = 0; i < members->len && why == NULL; i++)
    why = cs_anchors_why_not (placement, members->pdata[i], node);
  return why != NULL;
}

/* Each group is sent once, so a home on which it fails does not make it bounce. */
static CsStepState
return_group (CsStepRun *run, CsPlacement *placement, CsGroup *group, const Home *home)
{
  const char *name = cs_group_get_name (group), *node = cs_node_get_name (home->node);
  gboolean is_there = g_str_equal (cs_group_get_owner (group), home->node->id);
  g_autofree char *why = NULL;
  guint64 sent = 0;

  g_variant_dict_lookup (run->step->data, group->id, "t", &sent);
  if (is_there && !cs_ownership_is_moving (group) && (!home->was_settled || cs_step_is_settled (run->engine, group)))
    return home->was_settled && !cs_sequence_is_stopping (run->sequence) ? cs_step_await_checks (run, group)
                                                                         : CS_STEP_DONE;
  if (is_tie_held (run->engine, group))
    return cs_step_report (run, CS_STEP_SKIPPED, _ ("“%s” cannot move: %s"), name,
                           _ ("it is on hold or in maintenance mode"));
  if (is_there || cs_ownership_is_moving (group) || cs_migration_is_active (group))
    return cs_step_await_group (run, group);
  if (sent == cs_model_get_revision (run->engine->model)) /* with its tie, in this transaction */
    return CS_STEP_RUNNING;
  if (cs_step_is_sent (run, group, home->node))
    {
      cs_step_fail_move (run, group, home->node);
      return home->was_settled || run->group != NULL ? CS_STEP_FAILED : CS_STEP_SKIPPED;
    }
  why = why_no_move (placement, group, home->node);
  if (why == NULL)
    {
      send_tie (run, placement, group, home->node);
      return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for “%s” to come online"), name);
    }
  cs_step_report (run, CS_STEP_RUNNING, _ ("“%s” cannot return to node “%s”: %s"), name, node, why);
  if (!cs_group_is_desired (group) || cs_properties_get_boolean (&home->node->properties, CS_NODE_PAUSED)
      || cs_properties_get_boolean (&home->node->properties, CS_NODE_STOPPED))
    return CS_STEP_SKIPPED;
  if (cs_node_is_admitted (home->node) && run->elapsed_ms >= ANCHOR_MS && lacks_anchor (placement, group, home->node))
    return CS_STEP_SKIPPED;
  if (run->elapsed_ms >= CLEANUP_MS
      && (cs_sequence_is_stopping (run->sequence)
          || cs_fitness_get_wait (placement, group, home->node, CS_TO_MAINTAIN) > 0))
    return CS_STEP_SKIPPED;
  if (cs_node_is_admitted (home->node) || (run->elapsed_ms < ABSENCE_MS && !cs_ownership_is_stopped (home->node)))
    return CS_STEP_RUNNING;
  return cs_sequence_is_stopping (run->sequence) ? CS_STEP_SKIPPED : CS_STEP_FAILED;
}

const char *
cs_step_why_not_replicating (const CsGroup *instance)
{
  const char *why = instance != NULL ? cs_resources_find_degradation (instance->resources, "not-replicating") : NULL;

  return instance != NULL && why == NULL ? cs_resources_find_degradation (instance->resources, "not-promotable") : why;
}

char *
cs_step_find_obstacle (CsPlacement *placement, CsGroup *group, CsNode *node)
{
  return cs_fitness_why_barred (placement, group, node, CS_TO_MAINTAIN);
}

char *
cs_step_why_no_move (CsEngine *self, CsGroup *group, CsNode *node)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);

  return why_no_move (placement, group, node);
}

void
cs_step_send (CsStepRun *run, CsGroup *group, CsNode *node)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (run->engine, NULL);

  send_tie (run, placement, group, node);
}

gboolean
cs_step_is_sent (const CsStepRun *run, CsGroup *group, CsNode *node)
{
  guint64 sent;

  if (!g_variant_dict_lookup (run->step->data, group->id, "t", &sent))
    return FALSE;
  if (cs_ownership_is_moving (group)
      || cs_engine_get_revision (run->engine, CS_OBJECT_GROUP, group->id, "Owner") > sent)
    return TRUE;
  return is_up_since (run->engine, node->id, sent) && is_up_since (run->engine, cs_group_get_owner (group), sent);
}

gboolean
cs_step_is_settled (CsEngine *self, CsGroup *group)
{
  if (cs_ownership_is_moving (group) || cs_migration_is_active (group))
    return FALSE;
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state != CS_RESOURCE_ONLINE && cs_probe_is_desired (resource))
        return FALSE;
    }
  return TRUE;
}

gboolean
cs_step_is_healthy (CsEngine *self, CsGroup *group)
{
  g_autofree char *id = cs_problem_build_id (CS_PROBLEM_GROUP_DOWN, cs_group_get_name (group), NULL);
  g_autofree char *key = cs_problem_build_key (CS_ACKNOWLEDGEMENTS_FOLDER, id);
  const CsReachVerdict *verdict = cs_reach_get_verdict (self, group);

  return cs_step_is_settled (self, group) && (verdict == NULL || verdict->outage.why == NULL)
         && cs_tree_lookup (cs_model_get_tree (self->model), key, NULL) == NULL
         && !cs_step_has_accepted_check (self, group);
}

void
cs_step_note_transfer (CsStepRun *run, CsGroup *group)
{
  run->is_progressing |= cs_migration_read (group).state == CS_MIGRATION_COPYING
                         && cs_presence_is_member (run->engine, cs_group_get_owner (group));
}

CsStepState
cs_step_await_group (CsStepRun *run, CsGroup *group)
{
  gboolean is_hopeless = run->elapsed_ms > run->step->timeout_ms;

  cs_step_note_transfer (run, group);
  for (guint i = 0; i < group->resources->len && !cs_ownership_is_moving (group); i++)
    is_hopeless |= cs_recovery_is_at (group->resources->pdata[i], CS_RECOVERY_WAITING);
  if (is_hopeless && group->reason != NULL)
    return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” did not come online: %s"), cs_group_get_name (group),
                           group->reason);
  return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for “%s” to come online"), cs_group_get_name (group));
}

CsStepState
cs_step_fail_move (CsStepRun *run, CsGroup *group, CsNode *node)
{
  g_autofree char *why = cs_migration_describe_failure (run->engine, group);
  CsFailedStart start;

  if (why != NULL)
    return cs_step_report (run, CS_STEP_FAILED, "%s", why);
  if (cs_failed_starts_find (run->engine, group, node->id, &start))
    why = g_strdup_printf (_ ("“%s” failed there: %s"), cs_resource_get_name (start.resource), start.message);
  else
    why = cs_step_why_no_move (run->engine, group, node);
  return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” did not move to node “%s”: %s"), cs_group_get_name (group),
                         cs_node_get_name (node),
                         why != NULL ? why : _ ("a newer request or a failure moved it elsewhere"));
}

void
cs_step_note_home (CsEngine *self, CsSequence *sequence, CsGroup *group, const CsSequence *earlier)
{
  Home home = read_home (self, earlier, group);

  if (home.node == NULL)
    {
      home.node = cs_model_get_node (self->model, cs_group_get_owner (group));
      home.was_chosen =
        g_str_equal (cs_properties_get_string (&group->properties, CS_GROUP_CHOSEN_OWNER), cs_group_get_owner (group));
    }
  if (home.node != NULL && !cs_parts[group->part].is_pinned)
    g_variant_dict_insert (sequence->data, group->id, "(stbb)", home.node->id, cs_model_get_revision (self->model),
                           home.was_chosen, cs_step_is_healthy (self, group));
}

CsNode *
cs_step_get_home (CsEngine *self, const CsSequence *sequence, CsGroup *group)
{
  return read_home (self, sequence, group).node;
}

CsStepState
cs_step_return (CsStepRun *run)
{
  /* The step takes the state and the message of the first group with the highest rank. */
  static const guint ranks[] = {
    [CS_STEP_DONE] = 0, [CS_STEP_SKIPPED] = 1, [CS_STEP_FAILED] = 2, [CS_STEP_RUNNING] = 3
  };
  CsModel *model = run->engine->model;
  g_autoptr (GPtrArray) groups =
    run->group != NULL ? cs_ties_collect (model, run->group) : cs_model_list_runnable (model, CS_OBJECT_GROUP);
  g_autoptr (CsPlacement) placement = cs_placement_new (run->engine, NULL);
  g_autofree char *message = NULL;
  CsStepState result = CS_STEP_DONE;

  if (run->group != NULL && cs_step_get_home (run->engine, run->sequence, run->group) == NULL)
    return cs_step_report (run, CS_STEP_SKIPPED, _ ("an operator moved “%s”"), cs_group_get_name (run->group));
  for (guint i = 0; i < groups->len; i++)
    {
      Home home = read_home (run->engine, run->sequence, groups->pdata[i]);
      CsStepState state;

      if (home.node == NULL || (run->node != NULL && home.node != run->node))
        continue;
      if (home.was_settled)
        cs_step_check_watch (run, groups->pdata[i], home.node->id);
      state = return_group (run, placement, groups->pdata[i], &home);
      if (ranks[state] <= ranks[result])
        continue;
      result = state;
      g_free (message);
      message = g_strdup (run->step->message);
    }
  return message != NULL ? cs_step_report (run, result, "%s", message) : cs_step_done (run);
}

void
cs_step_note_manual_moves (CsEngine *self, CsTransaction *change)
{
  g_autoptr (CsSequence) active = cs_sequence_read_active (cs_model_get_tree (self->model));

  if (active == NULL && !has_incomplete_update (self))
    return;
  for (guint i = change->changes->len; i-- > 0;)
    {
      const CsChange *one = change->changes->pdata[i];
      CsKey key;

      if (one->kind == CS_CHANGE_SET && cs_key_parse (one->key, &key)
          && (cs_key_is (&key, CS_OBJECT_GROUP, "MovingTo") || cs_key_is (&key, CS_OBJECT_GROUP, "ChosenOwner")))
        cs_transaction_set (change, CS_FORMAT (MOVED_FOLDER "/%s", key.id),
                            g_variant_new_uint64 (cs_model_get_revision (self->model)));
    }
}

void
cs_step_forget_manual_moves (CsEngine *self, const CsSequence *ending, CsTransaction *change)
{
  if (ending->kind == CS_SEQUENCE_UPDATE ? !cs_sequence_is_stopping (ending) : !has_incomplete_update (self))
    cs_transaction_delete_tree (change, MOVED_FOLDER);
}
