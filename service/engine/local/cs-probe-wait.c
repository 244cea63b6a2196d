/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-instances.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-presence.h"
#include "cs-probe-wait.h"
#include "cs-run.h"
#include "cs-timers.h"
#include "cs-volumes.h"

/* Which answers a group waits for before it starts. */

#define LOOK_AGAIN_US (5 * G_TIME_SPAN_SECOND)
#define WITHOUT_LIMIT G_MAXINT64

/* Returns what @node probes in place of @resource, or NULL if its answer does not matter. The instances of a clone
 * concern each other if they have roles, or if their number is limited. */
static CsResource *
get_counterpart (CsEngine *self, CsResource *resource, const CsNode *node)
{
  const CsGroup *clone = resource->group->clone;

  if (!cs_resource_is_instance (resource))
    return resource->is_role ? NULL : resource;
  if (!cs_instances_is_local (self, resource)
      || (!node->is_local && clone->primaries->len == 0
          && cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT) == 0))
    return NULL;
  return cs_resource_get_part (resource->definition, cs_clone_get_instance (clone, node->id));
}

/* A node that joins again and again must not keep a group down, so the wait has a fixed end. */
static gint64
get_join_wait (CsEngine *self, CsGroup *group, const CsNode *node)
{
  const CsProbePeer *peer = g_hash_table_lookup (self->probes->peers, node->id);
  CsProbeGate *gate = cs_probe_watch_group (self, group);

  if (peer == NULL || peer->joined_us == 0 || peer->joined_us + CS_PROBE_JOIN_US <= self->now.steady_us)
    return 0;
  if (gate->join_limit_us == 0)
    gate->join_limit_us = self->now.steady_us + CS_PROBE_JOIN_US;
  return MIN (peer->joined_us + CS_PROBE_JOIN_US, gate->join_limit_us);
}

static gboolean
is_only_node (CsEngine *self)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

  return nodes->len == 1;
}

/* Whether a first start, or one that an operator has asked for, needs the answer that @node has not given. */
static gboolean
is_required (CsEngine *self, CsResource *resource, CsResource *part, CsNode *node)
{
  const CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  const CsProbeAnswer *last = cs_probe_get_last_answer (self, part, node);
  gboolean is_first = !cs_probe_was_ever_started (resource), is_member = node->is_local || cs_node_is_admitted (node);

  if ((!is_first && !(is_member && entry->awaits == CS_AWAIT_MEMBERS))
      || cs_doubt_is_excused (self, part, node, MAX (entry->needed_revision, self->probes->start_revision)))
    return FALSE;
  if (last != NULL) /* with one node, the start itself gives the better error */
    return last->result == CS_PROBE_UNKNOWN ? !is_only_node (self) : !cs_probe_answer_is_plain (last);
  return is_member ? cs_probe_applies (self, part, node) : resource->type != NULL && resource->type->can_probe;
}

/* Returns the steady time until which the answer of @node is waited for, or 0. */
static gint64
get_wait (CsEngine *self, CsResource *resource, CsNode *node, gboolean is_partly_up)
{
  CsResource *part = cs_probe_is_desired (resource) ? get_counterpart (self, resource, node) : NULL;
  gint64 join_us;

  if (part == NULL || cs_probe_is_answered (self, part, node))
    return 0;
  if (cs_doubt_is_open (self, part, node))
    return WITHOUT_LIMIT;
  if (cs_resource_is_started (resource))
    return 0;
  if (is_required (self, resource, part, node))
    return WITHOUT_LIMIT;
  if (cs_probe_get_answer (self, part, node) != NULL || !cs_probe_applies (self, resource, node))
    return 0;
  join_us = is_partly_up ? 0 : get_join_wait (self, resource->group, node);
  if (cs_probe_get_entry (self, resource)->awaits == CS_AWAIT_BRIEFLY && (node->is_local || cs_node_is_admitted (node)))
    return MAX (join_us, cs_probe_get_deadline (self, resource, node));
  return join_us;
}

static const char *
get_failure (CsEngine *self, CsResource *resource, CsNode *node)
{
  const CsProbeAnswer *answer = cs_probe_get_answer (self, get_counterpart (self, resource, node), node);

  if (answer == NULL || answer->result != CS_PROBE_UNKNOWN)
    return NULL;
  return answer->message != NULL ? answer->message : _ ("no reason was given");
}

static CsWhy *
describe (CsEngine *self, CsResource *resource, CsNode *node)
{
  const char *name = cs_resource_get_name (resource), *where = cs_node_get_name (node);
  const char *failure = get_failure (self, resource, node);
  g_autofree char *what = NULL;

  if (failure != NULL)
    what = g_strdup_printf (_ ("“%s” may be running on node “%s”, where its probe failed: %s"), name, where, failure);
  else if (node->is_up || node->is_local)
    what = g_strdup_printf (_ ("probing whether “%s” is already running on node “%s”"), name, where);
  else
    what = g_strdup_printf (_ ("“%s” may be running on node “%s”, which is unreachable and has not been probed"), name,
                            where);
  if (!node->is_up && !cs_membership_has_machine (self->presence->membership, node->id))
    return cs_why_new (what,
                       CS_FORMAT (_ ("if it is powered off, run: cluster node confirm-down %s"), CS_WORD (where)));
  return cs_why_new (what,
                     CS_FORMAT (_ ("if it is not running there, run: cluster resource confirm-offline %s --node=%s"),
                                CS_WORD (name), CS_WORD (where)));
}

static gboolean
is_overdue (CsEngine *self, CsResource *resource, CsNode *node)
{
  if (node->is_up || node->is_local)
    return get_failure (self, resource, node) != NULL;
  return self->now.steady_us
         >= MAX (cs_probe_get_deadline (self, resource, node), cs_presence_get_awaited (self, node->id));
}

/* For a wait whose end no event announces. */
void
cs_probe_wait_look_again (CsEngine *self, const CsGroup *group)
{
  cs_timers_set (self->timers, CS_TIMER_PROBE, group->id, self->now.steady_us + LOOK_AGAIN_US);
}

static gboolean
keep_waiting (CsEngine *self, const CsGroup *group, gint64 until_us)
{
  if (until_us > self->now.steady_us)
    cs_timers_set (self->timers, CS_TIMER_PROBE, group->id, MIN (until_us, self->now.steady_us + LOOK_AGAIN_US));
  return until_us > self->now.steady_us;
}

/* Checks only the answer that is expected last, so that a group of a thousand resources is not examined in full for
 * each answer. */
gboolean
cs_probe_wait_continues (CsEngine *self, CsGroup *group, gboolean is_partly_up)
{
  const CsProbeGate *gate = cs_probe_watch_group (self, group);
  CsResource *resource =
    gate->awaited_resource != NULL ? cs_model_get_resource (self->model, gate->awaited_resource) : NULL;
  CsNode *node = resource != NULL ? cs_model_get_node (self->model, gate->awaited_node) : NULL;

  return node != NULL && node->is_up && gate->why != NULL && !gate->has_copies && !gate->is_overdue
         && resource->group == group && cs_resource_state_is_down (resource->state)
         && keep_waiting (self, group, get_wait (self, resource, node, is_partly_up))
         && !is_overdue (self, resource, node);
}

/* Returns whether an answer about @resource is missing, and notes the first such wait in @gate. */
static gboolean
await_resource (CsEngine *self, CsProbeGate *gate, CsResource *resource, const GPtrArray *nodes, gboolean is_partly_up)
{
  for (guint i = 0; i < nodes->len; i++)
    {
      CsNode *node = nodes->pdata[i];

      if (!keep_waiting (self, resource->group, get_wait (self, resource, node, is_partly_up)))
        continue;
      gate->is_in_doubt |= cs_doubt_is_open (self, resource, node);
      if (gate->wait != NULL)
        return TRUE;
      gate->wait = describe (self, resource, node);
      gate->is_overdue = is_overdue (self, resource, node);
      gate->awaited_resource = g_strdup (resource->id);
      gate->awaited_node = g_strdup (node->id);
      return TRUE;
    }
  return FALSE;
}

static void
stop_waiting (CsEngine *self, const GPtrArray *starting, const GPtrArray *nodes)
{
  gboolean is_told = FALSE;

  for (guint i = 0; i < starting->len; i++)
    {
      CsResource *resource = starting->pdata[i];
      CsProbeEntry *entry = cs_probe_get_entry (self, resource);

      for (guint j = 0; j < nodes->len && !is_told && entry->awaits == CS_AWAIT_BRIEFLY; j++)
        {
          is_told =
            cs_ownership_is_mine (self, resource->group) && get_wait (self, resource, nodes->pdata[j], TRUE) != 0;
          if (is_told)
            cs_probe_record (self, resource, CS_EVENT_WARNING, "probe-unanswered",
                             _ ("Node “%s” did not answer the probe in time. Continuing without its answer"),
                             cs_node_get_name (nodes->pdata[j]));
        }
      entry->awaits = CS_AWAIT_NOTHING;
    }
}

/* Notes in the gate of @group which answer is missing. Returns whether the whole group waits. A new resource must not
 * delay the recovery of the others, so if only new ones wait, they are removed from @starting. */
gboolean
cs_probe_wait_find (CsEngine *self, CsGroup *group, gboolean is_partly_up, GPtrArray *starting)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  CsProbeGate *gate = cs_probe_watch_group (self, group);

  g_clear_pointer (&gate->wait, cs_why_free);
  g_clear_pointer (&gate->awaited_resource, g_free);
  g_clear_pointer (&gate->awaited_node, g_free);
  gate->is_in_doubt = gate->is_overdue = FALSE;
  for (guint i = group->resources->len; i-- > 0;)
    if (await_resource (self, gate, group->resources->pdata[i], nodes, is_partly_up)
        && (gate->is_in_doubt || cs_probe_was_ever_started (group->resources->pdata[i])))
      return TRUE;
  for (guint i = starting->len; gate->wait != NULL && i-- > 0;)
    if (!cs_probe_was_ever_started (starting->pdata[i]))
      g_ptr_array_remove_index (starting, i);
  stop_waiting (self, starting, nodes);
  return FALSE;
}

/* Returns the gate of @group, or of a part of it, if that waits for a node's answer. Otherwise NULL. */
const CsProbeGate *
cs_probe_wait_get (CsEngine *self, const CsGroup *group)
{
  const CsProbeGate *gate = group != NULL ? g_hash_table_lookup (self->probes->gates, group->id) : NULL;

  if (group == NULL || !cs_group_is_clone (group))
    return gate != NULL && gate->wait != NULL ? gate : NULL;
  gate = cs_probe_wait_get (self, cs_clone_get_instance (group, cs_model_get_local_node_id (self->model)));
  for (guint i = 0; i < group->primaries->len && gate == NULL; i++)
    gate = cs_probe_wait_get (self, group->primaries->pdata[i]);
  return gate;
}

/* Whether @group keeps running although it is to move, because it could not start on its destination yet. */
gboolean
cs_probe_wait_holds_move (CsEngine *self, CsGroup *group)
{
  const CsProbeGate *gate = cs_probe_wait_get (self, group->clone != NULL ? group->clone : group);

  return gate != NULL && gate->is_in_doubt && !cs_ownership_is_released (group);
}

/* The condition that no other copy is running, and that the nodes which might have one have answered. */
CsRunVerdict
cs_probe_wait_check (const CsRunCheck *check)
{
  CsResource *resource = check->resource;
  const CsProbeGate *gate = g_hash_table_lookup (check->engine->probes->gates, check->group->id);

  if (check->question == CS_QUESTION_ARRIVE)
    return cs_activity_of_resource (resource) == CS_ACTIVITY_MONITORED || cs_probes_has_copy (check->engine, resource)
             ? CS_RUN_REFUSE (check, CS_RUN_BLOCKED, cs_why_new (_ ("a stray copy is running there"), NULL))
             : CS_RUN_ALLOWED;
  if (gate == NULL || gate->why == NULL)
    return CS_RUN_ALLOWED;
  if (check->question == CS_QUESTION_START && gate->is_for_new && resource != NULL
      && ((resource->is_role && !cs_resource_is_volume (resource)) || cs_probe_was_ever_started (resource)))
    return CS_RUN_ALLOWED;
  return CS_RUN_REFUSE (check, gate->is_blocked ? CS_RUN_BLOCKED : CS_RUN_WAITS, cs_why_copy (gate->why));
}
