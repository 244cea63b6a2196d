/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-activity.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-conditions.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-group-links.h"
#include "cs-instances.h"
#include "cs-lease-expiry.h"
#include "cs-local-data.h"
#include "cs-moves.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement-rules.h"
#include "cs-placement.h"
#include "cs-presence.h"
#include "cs-probe-adoption.h"
#include "cs-probe-state.h"
#include "cs-reviews.h"
#include "cs-run.h"
#include "cs-traits.h"
#include "cs-volumes.h"

/* Keeps a healthy copy from being stopped while it can still be adopted. */

static gboolean
awaits_attributes (CsEngine *self, CsResource *resource, CsNode *node)
{
  g_autofree char *why_not = cs_placement_rules_why_not (self->model, resource->group, node);

  return why_not != NULL && self->now.steady_us < cs_probe_get_entry (self, resource)->asked_us + CS_PROBE_RULES_US;
}

static gboolean
is_in_doubt (CsEngine *self, const CsGroup *group, gboolean only_roles)
{
  for (guint i = 0; group != NULL && i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if ((resource->is_role || !only_roles) && cs_probe_is_desired (resource)
          && cs_doubt_find_node (self, resource, "") != NULL)
        return TRUE;
    }
  return FALSE;
}

/* Whether the owner of @group, or the place of what it depends on, is about to change. */
static gboolean
is_unsettled (CsEngine *self, CsGroup *group)
{
  const GArray *links = cs_group_links_get (self->model, group);
  gboolean waits = cs_conditions_check_group (self, group, CS_QUESTION_START, CS_TOPIC_PROVIDERS, NULL);
  gboolean is_blocked = cs_conditions_check_group (self, group, CS_QUESTION_BLOCKED, CS_TOPIC_PROVIDERS, NULL);

  for (guint i = 0; i < links->len; i++)
    if (is_in_doubt (self, cs_model_get_group (self->model, g_array_index (links, CsLink, i).provider), FALSE))
      return TRUE;
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_engine_resource_run (group->resources->pdata[i])->here == CS_RESOURCE_OFFLINE_PENDING
        && !g_hash_table_contains (self->probes->stopping, ((CsResource *) group->resources->pdata[i])->id))
      return TRUE;
  return cs_ownership_is_moving (group) || (waits && !is_blocked) || is_in_doubt (self, group, TRUE);
}

/* A package starts its server on every node. Such copies have shared nothing, so one of them can be adopted. */
gboolean
cs_probe_adoption_is_first (CsEngine *self, CsResource *resource)
{
  return resource->group->part == CS_PART_NONE && cs_probe_is_desired (resource) && !cs_resource_is_started (resource)
         && !cs_probe_was_ever_started (resource) && cs_local_data_is_inspected (self, resource);
}

/* Returns the nodes with a running copy of a new server, if the reviews must tell which of several has the data. */
static GPtrArray *
list_rivals (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  GPtrArray *rivals = g_ptr_array_new ();

  if (!self->reviews->is_enabled || !cs_probe_adoption_is_first (self, resource)
      || !cs_local_data_applies (self, resource) || cs_probe_get_entry (self, resource)->own.rejected_revision != 0)
    return rivals;
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *copy = cs_probe_get_copy (self, resource, nodes->pdata[i]);

      if (copy != NULL && copy->result == CS_PROBE_RUNNING)
        g_ptr_array_add (rivals, nodes->pdata[i]);
    }
  if (rivals->len == 1)
    g_ptr_array_set_size (rivals, 0);
  return rivals;
}

static gboolean
is_reviewed (CsEngine *self, CsResource *resource, const CsNode *node)
{
  return cs_review_find (cs_reviews_get (self, resource, node), CLUSTER_REVIEW_FACT) != NULL;
}

static gboolean
awaits_reviews (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) rivals = list_rivals (self, resource);

  for (guint i = 0; i < rivals->len; i++)
    if (!is_reviewed (self, resource, rivals->pdata[i]))
      return self->now.steady_us < cs_probe_get_entry (self, resource)->asked_us + CS_PROBE_RULES_US;
  return FALSE;
}

/* Returns why the copies of @resource on other nodes than @owner must not be stopped, or NULL. */
static CsWhy *
guard_rivals (CsEngine *self, CsResource *resource, const CsNode *owner)
{
  g_autoptr (GPtrArray) rivals = list_rivals (self, resource);
  const char *name = cs_resource_get_name (resource);

  for (guint i = 0; i < rivals->len; i++)
    {
      CsNode *node = rivals->pdata[i];
      const char *data = node != owner ? cs_local_data_find_on (self, resource, node, owner) : NULL;

      if (data == NULL && (node == owner || is_reviewed (self, resource, node)))
        continue;
      return cs_why_new (
        data != NULL ? CS_FORMAT (_ ("“%s” runs on several nodes, and node “%s” has data of its own in %s"), name,
                                  cs_node_get_name (node), data)
                     : CS_FORMAT (_ ("“%s” runs on several nodes, and node “%s” has not said whether it has data"),
                                  name, cs_node_get_name (node)),
        CS_FORMAT (_ ("stop it on all nodes but the one with the right data, and run: cluster online %s"),
                   CS_WORD (cs_group_get_name (resource->group))));
    }
  return NULL;
}

/* Whether it is too early for the owner of @group to decide about its copies. Surplus copies of a resource that has run
 * never wait. */
gboolean
cs_probe_adoption_is_early (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  gboolean has_candidate = FALSE, awaits = FALSE, is_leaving = FALSE;

  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];
      guint count = 0;

      if (awaits_reviews (self, resource))
        return TRUE;
      for (guint j = 0; j < nodes->len && cs_probe_is_desired (resource) && !cs_resource_is_started (resource); j++)
        {
          const CsProbeAnswer *copy = cs_probe_get_answer (self, resource, nodes->pdata[j]);

          if (copy == NULL || (copy->result != CS_PROBE_RUNNING && copy->result != CS_PROBE_PRESUMED))
            continue;
          if (++count > 1)
            return FALSE;
          /* A group that left its copy behind would be handed back for it, again and again. */
          is_leaving |= ((CsNode *) nodes->pdata[j])->is_local && cs_ownership_is_moving (group);
          has_candidate = TRUE;
          awaits |= awaits_attributes (self, resource, nodes->pdata[j]);
        }
    }
  return has_candidate && (awaits || (!is_leaving && is_unsettled (self, group)));
}

/* Whether a same-node provider of @group stays on another node than @node. A copy there runs without it. */
gboolean
cs_probe_adoption_lacks_provider (CsEngine *self, CsGroup *group, const CsNode *node)
{
  const GArray *links = cs_group_links_get (self->model, group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      g_autoptr (GPtrArray) providers = cs_group_links_resolve (self->model, link);
      gboolean is_near = !(link->flags & CS_LINK_SAME_NODE) || providers->len == 0;

      for (guint j = 0; j < providers->len; j++)
        {
          CsGroup *provider = providers->pdata[j];
          const CsProbeGate *gate = g_hash_table_lookup (self->probes->gates, provider->id);

          is_near |= g_str_equal (cs_group_get_owner (provider), node->id) || (gate != NULL && gate->has_copies);
        }
      if (!is_near)
        return TRUE;
    }
  return FALSE;
}

/* Whether @group needs a group that should be offline. Its copy would wait for an adoption that never comes. */
gboolean
cs_probe_adoption_needs_offline_group (CsEngine *self, CsGroup *group)
{
  g_autoptr (GPtrArray) needed = g_ptr_array_new ();

  g_ptr_array_add (needed, group);
  for (guint i = 0; i < needed->len; i++)
    {
      const GArray *links = cs_group_links_get (self->model, needed->pdata[i]);

      for (guint j = 0; j < links->len; j++)
        {
          const CsLink *link = &g_array_index (links, CsLink, j);
          CsGroup *provider = cs_model_get_group (self->model, link->provider);

          if (provider == NULL || (link->flags & CS_LINK_OPTIONAL) || g_ptr_array_find (needed, provider, NULL))
            continue;
          if (!cs_group_is_desired (provider))
            return TRUE;
          if (provider->state != CS_GROUP_ONLINE)
            g_ptr_array_add (needed, provider);
        }
    }
  return FALSE;
}

/* Returns the node with the only copy of a new server that cannot be adopted, or NULL. Once surplus copies have been
 * told to stop, the last of them does not count. */
static CsNode *
find_original (CsEngine *self, CsResource *resource)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);
  const CsProbeEntry *entry = cs_probe_get_entry (self, resource);
  CsNode *found = NULL;

  if (!cs_probe_is_desired (resource) || cs_probe_was_ever_started (resource) || cs_resource_is_started (resource)
      || entry->is_adoptable || entry->is_rejected || entry->own.rejected_revision != 0
      || !cs_resource_has_trait (resource, CS_TRAIT_MAY_HAVE_LOCAL_DATA))
    return NULL;
  for (guint i = 0; i < nodes->len; i++)
    {
      const CsProbeAnswer *copy = cs_probe_get_copy (self, resource, nodes->pdata[i]);

      if (copy != NULL && copy->result == CS_PROBE_RUNNING && found != NULL)
        return NULL;
      if (copy != NULL && copy->result == CS_PROBE_RUNNING)
        found = nodes->pdata[i];
    }
  return found;
}

/* Such a server might lack its data after a restart on another node or on a new mount, so only an operator stops it.
 * The copies must have been rated for @owner. Returns why @group may not start, or NULL. */
CsWhy *
cs_probe_adoption_guard_original (CsEngine *self, CsGroup *group, const CsNode *owner)
{
  gboolean keeps_files = !cs_ownership_is_moving (group);

  if (cs_group_has_volume (group)) /* the promotion brings the data along */
    return NULL;
  for (guint i = 0; i < group->resources->len; i++)
    keeps_files &= !cs_resource_has_trait (group->resources->pdata[i], CS_TRAIT_MOUNTS);
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsNode *node = find_original (self, group->resources->pdata[i]);
      const char *name = cs_resource_get_name (group->resources->pdata[i]);
      CsWhy *why = guard_rivals (self, group->resources->pdata[i], owner);

      if (why != NULL)
        return why;
      if (node != NULL && !(node == owner && keeps_files))
        return cs_why_new (
          CS_FORMAT (
            _ (
              "the only copy of “%s” runs on node “%s” and cannot be adopted there, and a new one might lack its data"),
            name, cs_node_get_name (node)),
          CS_FORMAT (
            _ ("stop it, move its data, and bring the group online again. To stop it, run: cluster offline %s"),
            CS_WORD (cs_group_get_name (group))));
    }
  return NULL;
}

/* Whether the node of @instance could own it if another node gave up its own. */
static gboolean
is_eligible (CsEngine *self, CsGroup *instance)
{
  g_autoptr (CsPlacement) placement = cs_placement_new_for_adoption (self);
  g_autofree char *why_not = NULL;

  placement->n_released = instance->clone->instances->len;
  why_not = cs_placement_why_not (placement, instance, cs_model_get_node (self->model, instance->node));
  return why_not == NULL;
}

/* Whether the copy of @resource on this node, which owns no instance, will not become one. */
gboolean
cs_probe_adoption_is_instance_refused (CsEngine *self, CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;
  CsNode *here = cs_presence_get_local_node (self);
  guint wanted = cs_properties_get_uint (&clone->properties, CS_GROUP_INSTANCE_COUNT), running = 0;

  if (!cs_node_is_admitted (here) || awaits_attributes (self, resource, here))
    return FALSE;
  if (!is_eligible (self, resource->group))
    return TRUE;
  if (wanted == 0 || cs_clone_count_instances (clone) < wanted)
    return FALSE;
  for (guint i = 0; i < clone->instances->len; i++)
    {
      CsGroup *instance = clone->instances->pdata[i];

      running += cs_instance_status_is_running (
                   cs_instances_get_current (self, cs_resource_get_part (resource->definition, instance)))
                 && !cs_doubt_is_open (self, resource, cs_model_get_node (self->model, instance->node));
    }
  return running >= wanted || cs_probe_get_entry (self, resource)->own.result != CS_PROBE_RUNNING;
}

static void
release (CsEngine *self, CsGroup *instance, const char *why)
{
  CsTransaction *change;

  if (!cs_lease_may_start (self, NULL) || cs_group_is_held (instance) || cs_ownership_is_moving (instance)
      || cs_engine_group_run (instance)->is_change_asked)
    return;
  change = cs_engine_new_change (self, NULL);
  cs_ownership_send (self, change, instance, NULL, why);
  cs_moves_commit (self, instance, change);
}

/* A copy on a node without an instance counts toward InstanceCount, so an instance that does not run gives way to it.
 * Returns why @instance may not start, or NULL. */
char *
cs_probe_adoption_yield_instance (CsEngine *self, CsGroup *instance)
{
  if (instance->part != CS_PART_INSTANCE || !cs_ownership_is_mine (self, instance)
      || cs_activity_of_group (instance) != CS_ACTIVITY_NONE
      || cs_properties_get_uint (&instance->properties, CS_GROUP_INSTANCE_COUNT) == 0)
    return NULL;
  for (guint i = 0; i < instance->clone->instances->len; i++)
    {
      CsGroup *other = instance->clone->instances->pdata[i];
      CsNode *node = cs_model_get_node (self->model, other->node);

      for (guint j = 0; j < other->resources->len && *cs_group_get_owner (other) == '\0'; j++)
        {
          const CsProbeAnswer *copy = cs_probe_get_copy (self, other->resources->pdata[j], node);
          char *why;

          if (copy == NULL || !cs_probe_is_desired (other->resources->pdata[j]))
            continue;
          why = g_strdup_printf (_ ("an instance is already running on node “%s” (InstanceCount)"),
                                 cs_node_get_name (node));
          if (copy->result == CS_PROBE_RUNNING && is_eligible (self, other))
            release (self, instance, why);
          return why;
        }
    }
  return NULL;
}
