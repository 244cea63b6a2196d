/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-asked.h"
#include "cs-clone-config.h"
#include "cs-commit.h"
#include "cs-decide.h"
#include "cs-engine-state.h"
#include "cs-event.h"
#include "cs-instances.h"
#include "cs-maintenance.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-resource-query.h"
#include "cs-reviews.h"
#include "cs-sequence.h"
#include "cs-timers.h"
#include "cs-upgrade-restart.h"

/*
 * Restarts an instance whose review says that an upgrade has replaced its program. The node requests a rolling restart
 * of only its own instance. The log accepts one such request at a time, so all conditions are checked for each
 * instance.
 */

/* Nothing may have prevented the restart for this long. An upgrade of all nodes at once reaches the others meanwhile.
 */
#define QUIET_US (5 * G_TIME_SPAN_SECOND)

static CsNode *
get_node (CsEngine *self, const CsResource *resource)
{
  return cs_model_get_node (self->model, resource->group->node);
}

/* Returns the text of the pending change with @name in the review of an instance's @resource, or NULL. */
static const char *
find_pending (CsEngine *self, CsResource *resource, const char *name)
{
  const CsNode *node = get_node (self, resource);
  const CsReviewAnswer *answer = node != NULL ? cs_reviews_get (self, resource, node) : NULL;
  CsReviewItem item;

  for (gsize position = 0; cs_review_next (answer, &position, CLUSTER_REVIEW_PENDING, &item);)
    if (g_str_equal (item.name, name))
      return item.text;
  return NULL;
}

/* Returns the revision of the last request if that is a restart, or else 0. */
static guint64
find_last_restart (CsEngine *self, const CsResource *definition)
{
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, definition->id, "Asked");
  GVariant *asked = cs_tree_lookup (cs_model_get_tree (self->model), key, NULL);
  const char *what = "";

  if (asked != NULL && g_variant_is_of_type (asked, G_VARIANT_TYPE ("(st)")))
    g_variant_get (asked, "(&st)", &what, NULL);
  return g_str_equal (what, CS_ASKED_RESTART) || g_str_has_prefix (what, CS_ASKED_RESTART_ON)
           ? cs_engine_get_revision (self, CS_OBJECT_RESOURCE, definition->id, "Asked")
           : 0;
}

/* A node that is down or drained has no instance, so nothing waits for it. An instance that has failed may have failed
 * because of the upgrade. */
static char *
why_unsteady (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;
  guint64 last_restart = find_last_restart (self, resource->definition);

  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];
      const CsInstanceStatus *status =
        cs_instances_get_current (self, cs_resource_get_part (resource->definition, instance));
      const char *node = cs_model_get_name (self->model, CS_OBJECT_NODE, instance->node);

      if (*cs_group_get_owner (instance) == '\0')
        continue;
      if (status == NULL || status->phase != CS_INSTANCE_RUNNING)
        return g_strdup_printf (_ ("the instance on node “%s” is not online"), node);
      if (status->is_restarting || status->restarted < last_restart)
        return g_strdup_printf (_ ("the instance on node “%s” is being restarted"), node);
    }
  return NULL;
}

/* A replica that restarts during an election would miss its vote. */
static gboolean
has_all_primaries (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;

  for (guint i = 0; i < clone->primaries->len; i++)
    {
      CsGroup *primary = clone->primaries->pdata[i];
      CsResource *part =
        cs_resource_get_part (resource->definition, cs_clone_get_instance (clone, cs_group_get_owner (primary)));
      const CsInstanceStatus *status = part != NULL ? cs_instances_get_current (self, part) : NULL;

      if (status == NULL || status->role != CS_ROLE_PRIMARY || cs_ownership_is_moving (primary))
        return FALSE;
    }
  return TRUE;
}

/* The primary goes last, and only if a replica could replace it should the new program fail to start. */
static char *
why_primary_waits (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;
  gboolean has_successor = cs_clone_config_get_max_instances (self, clone) <= 1;
  int score;

  if (resource->figures != NULL && g_variant_lookup (resource->figures, "unlogged-tables", "b", NULL)
      && cs_resource_find_degradation (resource, "unreplicated-data") == NULL)
    return g_strdup (_ ("a restart would empty its unlogged tables"));
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];

      if (*cs_group_get_owner (instance) == '\0' || cs_clone_get_primary (clone, instance->node) != NULL)
        continue;
      if (cs_upgrade_restart_is_planned (self, cs_resource_get_part (resource->definition, instance)))
        return g_strdup_printf (_ ("the replica on node “%s” goes first"),
                                cs_model_get_name (self->model, CS_OBJECT_NODE, instance->node));
      has_successor |= cs_clone_get_score (self->model, clone, instance->node, &score) && score >= 0;
    }
  return has_successor ? NULL : g_strdup (_ ("no replica can take over"));
}

static char *
why_hands_off (CsEngine *self, CsResource *resource)
{
  g_autoptr (CsSequence) sequence = cs_sequence_read_active (cs_model_get_tree (self->model));
  CsNode *node = get_node (self, resource);

  if (cs_resource_is_maintained (resource))
    return g_strdup (_ ("maintenance mode is on"));
  if (cs_group_is_held (resource->group))
    return g_strdup (_ ("the group is on hold"));
  if (sequence != NULL)
    return g_strdup (_ ("an update or a drill is running"));
  if (find_pending (self, resource, CLUSTER_REVIEW_UPGRADED) == NULL)
    return g_strdup (_ ("the package manager has not finished"));
  if (!g_str_equal (cs_node_get_state (node), "up"))
    return g_strdup_printf (_ ("node “%s” is %s"), cs_node_get_name (node), cs_node_describe_state (node));
  if (cs_review_find (cs_reviews_get (self, resource, node), CLUSTER_REVIEW_OBSTACLE) != NULL)
    return g_strdup (_ ("the next start on this node would fail"));
  return NULL;
}

/* Whether the cluster will restart @resource, which is a part of any node's instance. */
gboolean
cs_upgrade_restart_is_planned (CsEngine *self, CsResource *resource)
{
  return cs_resource_is_instance (resource)
         && (find_pending (self, resource, CLUSTER_REVIEW_UPGRADED) != NULL
             || find_pending (self, resource, CLUSTER_REVIEW_UPGRADING) != NULL);
}

/* Returns why the planned restart of @resource cannot begin now, or NULL. */
char *
cs_upgrade_restart_why_wait (CsEngine *self, CsResource *resource)
{
  char *why = why_hands_off (self, resource);

  if (why == NULL)
    why = why_unsteady (self, resource);
  if (why != NULL || !cs_resource_is_promotable (resource->definition))
    return why;
  if (!has_all_primaries (self, resource))
    return g_strdup (_ ("no primary is running"));
  return cs_clone_get_primary (resource->group->clone, resource->group->node) != NULL
           ? why_primary_waits (self, resource)
           : NULL;
}

static void
request (CsEngine *self, CsResource *resource)
{
  CsTransaction *change = cs_engine_new_change (self, NULL);
  const char *name = cs_resource_get_name (resource), *node = cs_node_get_name (get_node (self, resource));
  g_autofree char *what = g_strconcat (CS_ASKED_RESTART_ON, resource->group->node, NULL);
  g_autofree char *message = g_strdup_printf (_ ("Restarting “%s” on node “%s” after an upgrade: %s"), name, node,
                                              find_pending (self, resource, CLUSTER_REVIEW_UPGRADED));

  cs_ownership_require_same (self, change, CS_OBJECT_RESOURCE, resource->definition->id, "Asked");
  cs_asked_add (self, change, CS_OBJECT_RESOURCE, resource->definition->id, what);
  cs_transaction_add_event (change,
                            cs_event_new (self->now.wall_us, CS_EVENT_NOTICE, "restart-after-upgrade", resource->path,
                                          name, NULL, g_variant_new_parsed ("{'node': <%s>}", node), message));
  cs_engine_commit (self, change, NULL);
}

/* @resource belongs to this node's instance. */
void
cs_upgrade_restart_look (CsEngine *self, CsResource *resource)
{
  CsInstanceRun *run = cs_instances_get_run (self, resource);
  g_autofree char *why = NULL;
  g_autoptr (CsWhy) why_not = NULL;

  if (run->restart_due != 0 || find_pending (self, resource, CLUSTER_REVIEW_UPGRADED) == NULL)
    {
      run->upgrade_at_us = 0;
      return;
    }
  why = cs_upgrade_restart_why_wait (self, resource);
  if (why != NULL || (cs_decide_is_forbidden (self, resource) && !cs_decide_may_start (self, resource, &why_not)))
    run->upgrade_at_us = 0;
  else if (run->upgrade_at_us == 0)
    run->upgrade_at_us = self->now.steady_us + QUIET_US;
  else if (self->now.steady_us >= run->upgrade_at_us)
    {
      run->upgrade_at_us = 0;
      request (self, resource);
    }
  /* Some reasons to wait end without marking the group. */
  cs_timers_set (self->timers, CS_TIMER_INSTANCE, resource->id,
                 run->upgrade_at_us != 0 ? run->upgrade_at_us : self->now.steady_us + QUIET_US);
}
