/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-drain.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-group-steps.h"
#include "cs-node-steps.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-readiness.h"
#include "cs-review-gossip.h"
#include "cs-reviews.h"
#include "cs-sequence-driver.h"
#include "cs-step-check.h"
#include "cs-step-dependents.h"
#include "cs-step-health.h"

/* A request for reviews, or its answer, can be lost. */
#define REVIEW_REPEAT_US G_TIME_SPAN_MINUTE

static gboolean
is_paused (const CsNode *node)
{
  return cs_properties_get_boolean (&node->properties, CS_NODE_PAUSED);
}

static void
add_event (CsStepRun *run, const char *kind, const char *format)
{
  g_autofree char *message = g_strdup_printf (format, cs_node_get_name (run->node));

  cs_transaction_add_event (run->change, cs_event_new (run->engine->now.wall_us, CS_EVENT_NOTICE, kind, run->node->path,
                                                       cs_node_get_name (run->node), NULL, NULL, message));
}

static gboolean
allows_downtime (const CsStepRun *run)
{
  gboolean value = FALSE;

  return g_variant_dict_lookup (run->sequence->data, "allow-downtime", "b", &value) && value;
}

/* The step watches the groups that were running, because only those must run afterwards. */
static void
begin_drain (CsStepRun *run)
{
  CsEngine *self = run->engine;
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (self->model, CS_OBJECT_GROUP);

  if (!is_paused (run->node))
    {
      cs_engine_set (run->change, CS_OBJECT_NODE, run->node->id, "Paused", g_variant_new_boolean (TRUE));
      cs_engine_set (
        run->change, CS_OBJECT_NODE, run->node->id, "PauseReason",
        g_variant_new_string (run->sequence->kind == CS_SEQUENCE_UPDATE ? CS_PAUSED_BY_UPDATE : CS_PAUSED_BY_DRILL));
      add_event (run, "node-paused", _ ("Node “%s” paused"));
    }
  cs_drain_begin (self, run->change, run->node, FALSE);
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];

      if (cs_parts[group->part].is_pinned || !g_str_equal (cs_group_get_owner (group), run->node->id)
          || !cs_step_is_healthy (self, group))
        continue;
      cs_step_check_watch (run, group, "");
      g_ptr_array_unref (cs_step_note_dependents (self, run->sequence, group));
    }
}

static CsStepState
fail_drain (CsStepRun *run, CsGroup *group)
{
  g_autoptr (CsPlacement) placement = cs_placement_new (run->engine, NULL);
  g_auto (CsPlace) place = { NULL };

  cs_drain_choose (placement, group, &place);
  if (place.why_not == NULL && !cs_group_is_held (group))
    return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” did not leave the node"), cs_group_get_name (group));
  return cs_step_report (run, CS_STEP_FAILED, _ ("“%s” cannot move: %s"), cs_group_get_name (group),
                         place.why_not != NULL ? place.why_not : _ ("it is on hold or in maintenance mode"));
}

/* The drain has ended. An instance stays only for the sake of another group, which has the real reason. */
static CsStepState
await_groups (CsStepRun *run, const GPtrArray *groups)
{
  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      gboolean has_stayed = g_str_equal (cs_group_get_owner (group), run->node->id);
      CsStepState state;

      if (has_stayed && !allows_downtime (run) && group->resources->len > 0 && group->state != CS_GROUP_OFFLINE
          && (!cs_parts[group->part].is_pinned || cs_group_is_held (group)))
        return fail_drain (run, group);
      if (has_stayed || !cs_step_check_is_watching (run, group))
        continue;
      state =
        cs_step_is_settled (run->engine, group) ? cs_step_await_checks (run, group) : cs_step_await_group (run, group);
      if (state != CS_STEP_DONE)
        return state;
    }
  return cs_step_done (run);
}

gboolean
cs_step_owns_pause (CsEngine *self, CsNode *node)
{
  const char *reason = cs_properties_get_string (&node->properties, CS_NODE_PAUSE_REASON);

  return is_paused (node) && cs_sequence_is_pause_reason (reason);
}

CsStepState
cs_step_drain (CsStepRun *run)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (run->engine->model, CS_OBJECT_GROUP);
  const char *drain = cs_properties_get_string (&run->node->properties, CS_NODE_DRAIN);

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  if (cs_step_once (run))
    {
      begin_drain (run);
      return cs_step_report (run, CS_STEP_RUNNING, _ ("waiting for the groups to leave"));
    }
  if (!is_paused (run->node))
    return cs_step_report (run, CS_STEP_FAILED, _ ("the node was resumed"));
  if (g_str_equal (drain, "drained") || g_str_equal (drain, "failed"))
    return await_groups (run, groups);
  if (!cs_node_is_draining (run->node))
    return cs_step_report (run, CS_STEP_FAILED,
                           cs_node_is_admitted (run->node) ? _ ("an operator ended the drain")
                                                           : _ ("the node is down"));
  for (guint i = 0; i < groups->len; i++)
    cs_step_note_transfer (run, groups->pdata[i]);
  return CS_STEP_RUNNING;
}

void
cs_step_forget_reviews (CsEngine *self)
{
  guint64 *rounds = self->sequence->review_rounds;

  for (guint i = 0; i < 2 && rounds[i] != 0; i++)
    cs_review_gossip_end_round (self, rounds[i]);
  rounds[0] = rounds[1] = 0;
}

/* Asks for new reviews, because the last ones may be from before the step. Returns whether its node still owes some. */
gboolean
cs_step_awaits_reviews (CsStepRun *run)
{
  CsEngine *self = run->engine;
  guint64 *rounds = self->sequence->review_rounds;

  if (!self->reviews->is_enabled)
    return FALSE;
  for (guint i = 0; i < 2 && rounds[i] != 0; i++)
    if (!cs_review_gossip_is_awaited (self, rounds[i], run->node))
      return FALSE;
  if (rounds[0] == 0)
    {
      rounds[0] = cs_review_gossip_begin_round (self, "");
      self->sequence->review_us = self->now.steady_us;
    }
  else if (rounds[1] == 0 && self->now.steady_us >= self->sequence->review_us + REVIEW_REPEAT_US)
    rounds[1] = cs_review_gossip_begin_round (self, "");
  return TRUE;
}

CsStepState
cs_step_resume (CsStepRun *run)
{
  if (!is_paused (run->node))
    return cs_step_skip (run);
  if (!cs_step_owns_pause (run->engine, run->node))
    return cs_step_report (run, CS_STEP_SKIPPED, _ ("an operator has paused the node"));
  cs_engine_unset (run->change, CS_OBJECT_NODE, run->node->id, "Paused");
  cs_engine_unset (run->change, CS_OBJECT_NODE, run->node->id, "PauseReason");
  cs_drain_forget (run->engine, run->change, run->node);
  add_event (run, "node-resumed", _ ("Node “%s” resumed"));
  return cs_step_done (run);
}

CsStepState
cs_step_await_health (CsStepRun *run)
{
  if (cs_sequence_is_stopping (run->sequence) || (run->node != NULL && is_paused (run->node)))
    return cs_step_skip (run);
  return run->elapsed_ms < CS_STEP_SETTLE_MS ? CS_STEP_RUNNING
                                             : cs_step_await_none (run, cs_readiness_list_faults (run->engine));
}

CsStepState
cs_step_check_node (CsStepRun *run)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (run->engine->model, CS_OBJECT_GROUP);

  if (cs_sequence_is_stopping (run->sequence))
    return cs_step_skip (run);
  for (guint i = 0; i < groups->len && !cs_step_is_ordered (run->step); i++)
    {
      CsGroup *group = groups->pdata[i], *dependent;
      const char *owner = cs_group_get_owner (group);

      if (*owner == '\0' || group->state == CS_GROUP_OFFLINE || !cs_step_is_healthy (run->engine, group)
          || (!g_str_equal (owner, run->node->id) && cs_step_get_home (run->engine, run->sequence, group) != run->node))
        continue;
      cs_step_check_watch (run, group, owner);
      /* With downtime allowed, a dependent may have to wait until the node is back. */
      dependent = allows_downtime (run) && is_paused (run->node) ? NULL : cs_step_watch_dependents (run, group);
      if (dependent != NULL && cs_step_check_get_failure (run->engine) == NULL)
        return cs_step_await_group (run, dependent);
    }
  return cs_step_check_run (run);
}
