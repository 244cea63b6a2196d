/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-attributes.h"
#include "cs-clone-placement.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-instances.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-presence.h"
#include "cs-probe-state.h"
#include "cs-resource-query.h"
#include "cs-run.h"
#include "cs-shutdown-state.h"
#include "cs-unreplicated.h"

/* Which nodes can own the parts of a clone, and which of them is promoted. */

/* Whether @node owns a part other than @except, or is about to. */
static gboolean
has_other_part (const CsPlacement *self, const GPtrArray *parts, const CsGroup *except, const char *node)
{
  for (guint i = 0; i < parts->len; i++)
    {
      CsGroup *part = parts->pdata[i];

      if (part != except
          && (g_str_equal (cs_placement_get_owner (self, part), node)
              || g_str_equal (cs_properties_get_string (&part->properties, CS_GROUP_MOVING_TO), node)))
        return TRUE;
    }
  return FALSE;
}

/* As cs_clone_count_instances(), with the owners that a forecast supposes. */
guint
cs_clone_placement_count_instances (const CsPlacement *self, const CsGroup *clone)
{
  guint count = 0;

  for (guint i = 0; i < clone->instances->len; i++)
    count += *cs_placement_get_owner (self, clone->instances->pdata[i]) != '\0';
  return count;
}

static char *
why_no_instance (const CsPlacement *self, CsGroup *instance, const CsNode *node)
{
  guint count = cs_properties_get_uint (&instance->properties, CS_GROUP_INSTANCE_COUNT);
  const CsGroup *clone = instance->clone;

  if (g_str_equal (instance->node, node->id))
    return count != 0 && *cs_placement_get_owner (self, instance) == '\0'
               && cs_clone_placement_count_instances (self, clone) >= count + self->n_released
             ? g_strdup (_ ("the clone has all its instances (InstanceCount)"))
             : NULL;
  if (count == 0 || has_other_part (self, clone->instances, instance, node->id))
    return g_strdup (_ ("it has its own instance"));
  return NULL;
}

/* Whether an instance on a member node is, or may be, a primary. */
static gboolean
acts_as_primary (CsEngine *engine, const CsGroup *instance)
{
  for (guint i = 0; instance != NULL && i < instance->resources->len; i++)
    {
      const CsInstanceStatus *status = cs_instances_get_current (engine, instance->resources->pdata[i]);

      if (status != NULL && cs_instance_may_be_primary (status->role))
        return TRUE;
    }
  return FALSE;
}

gboolean
cs_clone_placement_acts_as_primary (CsEngine *engine, CsGroup *clone, const char *node)
{
  return acts_as_primary (engine, cs_clone_get_instance (clone, node));
}

/* Returns why the scores on @node forbid a promotion, or NULL. A primary that already runs there needs no score. */
char *
cs_clone_placement_why_no_score (CsEngine *engine, CsGroup *clone, const char *node)
{
  int score;

  if (cs_clone_get_score (engine->model, clone, node, &score))
    return score < 0 ? g_strdup (_ ("its promotion score is negative")) : NULL;
  return acts_as_primary (engine, cs_clone_get_instance (clone, node)) ? NULL
                                                                       : g_strdup (_ ("it has no promotion score"));
}

static gboolean
is_ready (CsEngine *engine, const CsGroup *primary, CsGroup *instance)
{
  guint count = 0;

  if (cs_ownership_is_free (engine, instance) || cs_ownership_is_moving (instance))
    return FALSE;
  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];
      const CsInstanceStatus *status;

      if (!role->is_role || !cs_probe_is_desired (role))
        continue;
      status = cs_instances_get_current (engine, cs_resource_get_part (role->definition, instance));
      if (status == NULL || status->phase != CS_INSTANCE_RUNNING)
        return FALSE;
      count++;
    }
  return count > 0;
}

static char *
why_no_primary (const CsPlacement *self, CsGroup *primary, const CsNode *node)
{
  CsEngine *engine = self->engine;
  CsGroup *instance = cs_clone_get_instance (primary->clone, node->id);

  if (has_other_part (self, primary->clone->primaries, primary, node->id))
    return g_strdup (_ ("it is already a primary"));
  if (cs_placement_has_moved (self, instance) ? !g_hash_table_contains (self->ready, instance)
                                              : !is_ready (engine, primary, instance))
    return g_strdup (_ ("its instance is not online"));
  return cs_clone_placement_why_no_score (engine, primary->clone, node->id);
}

/* What cs_placement_why_not() adds for a part of a clone. An instance that moves to @node becomes that node's instance.
 */
char *
cs_clone_placement_why_not (CsPlacement *self, CsGroup *part, CsNode *node)
{
  return part->part == CS_PART_INSTANCE ? why_no_instance (self, part, node) : why_no_primary (self, part, node);
}

/* Returns what the running primary says that a switchover would lose, or NULL. @primary may be any group. */
const char *
cs_clone_placement_get_objection (CsGroup *primary)
{
  const CsGroup *instance =
    primary->part == CS_PART_PRIMARY ? cs_clone_get_instance (primary->clone, cs_group_get_owner (primary)) : NULL;
  const char *data = instance != NULL ? cs_group_find_unreplicated_data (primary) : NULL;

  return instance == NULL || data != NULL ? data : cs_resources_find_degradation (instance->resources, "no-switchover");
}

/* Why a planned move must not take @group to @node. A primary whose node is lost cannot object. One
 * whose node shuts down can only if it has unreplicated data. */
char *
cs_clone_placement_why_no_switchover (CsPlacement *self, CsGroup *group, CsNode *node)
{
  const char *objection = self->is_recovery || self->accepts_loss ? NULL : cs_clone_placement_get_objection (group);
  CsNode *owner = objection != NULL ? cs_model_get_node (self->engine->model, cs_group_get_owner (group)) : NULL;

  if (owner == NULL || owner == node || !cs_node_is_admitted (owner) || cs_placement_has_moved (self, group))
    return NULL;
  if (cs_group_find_unreplicated_data (group) == NULL
      && (cs_properties_get_boolean (&owner->properties, CS_NODE_STOPPED)
          || (owner->is_local && self->engine->shutdown->is_begun)))
    return NULL;
  return g_strdup (objection);
}

/* Whether the instance of @clone on @node does not pass its health check. */
gboolean
cs_clone_placement_is_sick (const CsGroup *clone, const char *node)
{
  const CsGroup *instance = cs_clone_get_instance (clone, node);

  for (guint i = 0; instance != NULL && i < instance->resources->len; i++)
    {
      const CsResource *resource = instance->resources->pdata[i];

      if (resource->check.acts && resource->check.state >= CS_HEALTH_STARTING)
        return TRUE;
    }
  return FALSE;
}

/* The candidate with the highest rank gets the role: one that is a primary already, then one that is not sick, then by
 * score, then by PrimaryRules, then the last primary. */
gint64
cs_clone_placement_rank (CsEngine *engine, CsGroup *primary, CsNode *node)
{
  gboolean was_primary = g_str_equal (cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER), node->id)
                         && *cs_group_get_owner (primary) == '\0';
  gboolean is_primary = acts_as_primary (engine, cs_clone_get_instance (primary->clone, node->id));
  gint64 preference = cs_placement_rules_get_score (engine->model, primary, node), rank;
  int score;

  cs_clone_get_score (engine->model, primary->clone, node->id, &score);
  rank = (is_primary ? (gint64) CS_SCORE_INFINITY + 1 : 0) + score;
  if (!is_primary && cs_clone_placement_is_sick (primary->clone, node->id))
    rank -= (gint64) CS_SCORE_INFINITY + 1;
  rank = rank * G_MAXUINT32 + CLAMP (preference, -G_MAXINT32, G_MAXINT32);
  return rank * 2 + (was_primary ? 1 : 0);
}

/* Steady time until which the promotion of @best waits for @resource to start. When the clone starts, the last primary
 * has the newest data. After a failure it may be waiting for its successor instead. */
static gint64
get_patience (CsEngine *engine, CsGroup *primary, CsResource *resource, const CsNode *best, gboolean is_better)
{
  const CsNode *node = cs_model_get_node (engine->model, resource->group->node);
  const CsInstanceStatus *status = cs_instances_get_current (engine, resource);
  const CsInstanceStatus *successor =
    cs_instances_get_status (engine, cs_resource_get_part_on (resource->definition, best->id)->id);
  gint64 since_us = MAX (status != NULL ? status->since_us : 0, cs_engine_group_run (primary)->asked_us);
  gint64 timeout_us = cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT) * G_TIME_SPAN_MILLISECOND;
  gboolean is_last = g_str_equal (node->id, *cs_group_get_owner (primary) != '\0'
                                              ? cs_group_get_owner (primary)
                                              : cs_properties_get_string (&primary->properties, CS_GROUP_LAST_OWNER));
  gboolean is_newest = is_last && !successor->has_seen_primary;

  if (!node->is_up)
    return is_better || is_newest ? cs_presence_get_awaited (engine, node->id) : 0;
  if (status == NULL)
    since_us = MAX (since_us, engine->presence->joined_us);
  else if (status->phase != CS_INSTANCE_STARTING && status->phase != CS_INSTANCE_STOPPED)
    return 0;
  if (is_better || (status != NULL && status->role == CS_ROLE_PRIMARY))
    return since_us + timeout_us;
  if (is_last)
    return is_newest ? successor->since_us + timeout_us : 0;
  return since_us + CS_CLONE_GRACE_US;
}

/* Returns why a node other than @except may have a primary that the log does not name, or NULL. */
static char *
why_in_doubt (CsEngine *engine, const CsGroup *primary, const char *except)
{
  for (guint i = 0; i < primary->resources->len; i++)
    {
      CsResource *role = primary->resources->pdata[i];
      CsNode *node = role->is_role ? cs_doubt_find_node (engine, role, except) : NULL;

      if (node != NULL)
        return g_strdup_printf (_ ("waiting for node “%s” to report its role after maintenance"),
                                cs_node_get_name (node));
    }
  return NULL;
}

/* Returns what the promotion of @best waits for, or NULL. @until_us gets the steady time at which the wait ends. */
CsWhy *
cs_clone_placement_why_wait (CsEngine *engine, CsGroup *primary, CsNode *best, gint64 *until_us)
{
  const CsGroup *clone = primary->clone;
  gboolean is_adoption = acts_as_primary (engine, cs_clone_get_instance (clone, best->id));
  char *doubt = is_adoption ? NULL : why_in_doubt (engine, primary, "");
  int best_score, score;

  *until_us = engine->now.steady_us + CS_CLONE_GRACE_US;
  if (doubt != NULL)
    return cs_why_take (doubt);
  cs_clone_get_score (engine->model, clone, best->id, &best_score);
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      gboolean is_better =
        !is_adoption && cs_clone_get_score (engine->model, clone, instance->node, &score) && score > best_score;

      for (guint j = 0; j < instance->resources->len && *cs_group_get_owner (instance) != '\0'; j++)
        {
          CsResource *resource = instance->resources->pdata[j];

          if (!cs_resource_is_promotable (resource->definition) || !cs_probe_is_desired (resource))
            continue;
          *until_us = get_patience (engine, primary, resource, best, is_better);
          if (*until_us > engine->now.steady_us)
            return cs_why_new (
              CS_FORMAT (_ ("waiting for the instance on node “%s” to start before choosing a primary"),
                         cs_model_get_name (engine->model, CS_OBJECT_NODE, instance->node)),
              CS_FORMAT (_ ("to stop waiting, run: cluster promote %s %s"), CS_WORD (cs_group_get_name (primary)),
                         CS_WORD (cs_node_get_name (best))));
        }
    }
  return NULL;
}

/* Whether a promotion has failed since this node was given the role. */
gboolean
cs_clone_placement_has_failed (CsEngine *engine, CsGroup *primary)
{
  const CsGroupRun *run = cs_engine_group_run (primary);

  return run->failed_token != 0 && run->failed_token == cs_ownership_get_token (engine, primary);
}

/* Whether a promotion or a demotion is running on the node of @instance. */
static gboolean
is_changing_role (CsEngine *engine, const CsGroup *instance)
{
  for (guint i = 0; instance != NULL && i < instance->resources->len; i++)
    {
      const CsInstanceStatus *status = cs_instances_get_current (engine, instance->resources->pdata[i]);

      if (cs_instance_status_is_running (status) && status->role == CS_ROLE_UNKNOWN)
        return TRUE;
    }
  return FALSE;
}

/* Whether the node of @instance last reported a primary that it had found running, and may still have it. */
static gboolean
was_lost_as_primary (CsEngine *engine, CsGroup *instance)
{
  const CsNode *node = cs_model_get_node (engine->model, instance->node);

  for (guint i = 0; i < instance->resources->len && !node->is_up && !cs_ownership_is_free (engine, instance); i++)
    if (cs_instances_get_status (engine, ((CsResource *) instance->resources->pdata[i])->id)->role == CS_ROLE_PRIMARY)
      return TRUE;
  return FALSE;
}

/* The instances of a resource in maintenance are probed when its role changes owner, because their monitors do not
 * check. */
static gboolean
is_unchecked (CsEngine *engine, CsResource *role, const CsGroup *instance)
{
  CsResource *resource = cs_resource_get_part (role->definition, instance);
  CsNode *node = cs_model_get_node (engine->model, instance->node);

  return cs_properties_get_boolean (&role->properties, CS_RESOURCE_MAINTENANCE) && !node->is_local
         && cs_probe_applies (engine, resource, node) && cs_probe_get_answer (engine, resource, node) == NULL;
}

/* Returns why the owner of a role resource may not promote now, or NULL. */
char *
cs_clone_placement_why_no_promotion (CsEngine *engine, CsResource *role)
{
  CsGroup *clone = role->group->clone;
  const char *owner = cs_group_get_owner (role->group);
  g_autofree char *no_score = cs_clone_placement_why_no_score (engine, clone, owner);

  if (cs_clone_placement_has_failed (engine, role->group))
    return g_strdup (_ ("the promotion failed"));
  if (no_score != NULL)
    return g_strdup_printf (_ ("node “%s” cannot be promoted: %s"),
                            cs_model_get_name (engine->model, CS_OBJECT_NODE, owner), no_score);
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];

      if (is_unchecked (engine, role, instance))
        return g_strdup_printf (_ ("waiting for node “%s” to report its role"),
                                cs_model_get_name (engine->model, CS_OBJECT_NODE, instance->node));
      /* An agent may set the scores of the other nodes while it promotes the first one. */
      if (cs_clone_get_primary (clone, instance->node) != NULL && is_changing_role (engine, instance)
          && !is_changing_role (engine, cs_clone_get_instance (clone, owner)))
        return g_strdup_printf (_ ("waiting for node “%s” to change its role"),
                                cs_model_get_name (engine->model, CS_OBJECT_NODE, instance->node));
      if (cs_clone_get_primary (clone, instance->node) == NULL
          && (acts_as_primary (engine, instance) || was_lost_as_primary (engine, instance)))
        return g_strdup_printf (_ ("waiting for node “%s” to be demoted"),
                                cs_model_get_name (engine->model, CS_OBJECT_NODE, instance->node));
    }
  return why_in_doubt (engine, role->group, owner);
}
