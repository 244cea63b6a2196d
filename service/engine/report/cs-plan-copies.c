/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-doubt.h"
#include "cs-engine-state.h"
#include "cs-fencing-order.h"
#include "cs-instances.h"
#include "cs-key.h"
#include "cs-maintenance.h"
#include "cs-plan.h"
#include "cs-presence.h"
#include "cs-probe-adoption.h"
#include "cs-probe-decide.h"
#include "cs-probe-state.h"
#include "cs-probe-stray.h"

/* What a change does to the stray copies that probes have found. */

static gboolean
is_concerned (CsPlan *plan, CsGroup *group)
{
  CsProbeGate *gate = g_hash_table_lookup (plan->engine->probes->gates, group->id);

  return gate != NULL && gate->has_copies && !plan->is_shutdown && cs_plan_concerns (plan, group);
}

static gboolean
acts_as_primary (CsPlan *plan, const CsGroup *instance)
{
  for (guint i = 0; instance != NULL && i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];

      if (resource->is_primary && cs_probes_is_running (plan->engine, resource))
        return TRUE;
    }
  return FALSE;
}

/* Returns the node that was promoted by hand in place of the owner of @primary, or NULL. */
static CsNode *
find_promoted (CsPlan *plan, CsGroup *primary)
{
  const CsGroup *clone = primary->clone;

  if (cs_group_is_held (primary) || !cs_plan_concerns (plan, primary) || *cs_group_get_owner (primary) == '\0'
      || cs_plan_get_group_outlook (plan, primary)->has_moved
      || acts_as_primary (plan, cs_clone_get_instance (clone, cs_group_get_owner (primary))))
    return NULL;
  for (guint i = 0; i < clone->instances->len; i++)
    {
      const CsGroup *instance = clone->instances->pdata[i];
      CsNode *node = cs_model_get_node (plan->engine->model, instance->node);

      if (node->is_up && cs_clone_get_primary (clone, node->id) == NULL && acts_as_primary (plan, instance))
        return node;
    }
  return NULL;
}

/* Returns: (nullable): the node that gets @group because the group already runs there */
CsNode *
cs_plan_find_adopter (CsPlan *plan, CsGroup *group)
{
  g_autoptr (GPtrArray) adopted = g_ptr_array_new ();
  CsNode *node = is_concerned (plan, group) ? cs_probes_foresee (plan->engine, group, adopted) : NULL;

  if (group->part == CS_PART_PRIMARY && find_promoted (plan, group) != NULL)
    return find_promoted (plan, group);
  return node != NULL && !g_str_equal (node->id, cs_group_get_owner (group)) ? node : NULL;
}

/* For a copy that is not adopted. */
static gboolean
is_stopped (CsPlan *plan, CsResource *resource, const CsProbeAnswer *copy)
{
  g_autofree char *why_not =
    cs_probe_stray_why_protected (plan->engine, resource, cs_plan_get_outlook (plan, resource)->is_retried);

  return why_not == NULL && cs_probe_result_is_found (copy->result)
         && !cs_probe_is_tolerated (plan->engine, resource, copy);
}

static void
note_group (CsPlan *plan, CsGroup *group, GPtrArray *nodes)
{
  g_autoptr (GPtrArray) adopted = g_ptr_array_new ();
  CsNode *adopter = cs_probes_foresee (plan->engine, group, adopted);
  CsWhy *why = adopter != NULL ? cs_probe_adoption_guard_original (plan->engine, group, adopter) : NULL;

  if (why != NULL)
    {
      g_ptr_array_add (plan->notes, cs_why_free_to_text (why));
      return;
    }
  for (guint i = 0; i < group->resources->len; i++)
    for (guint j = 0; j < nodes->len; j++)
      {
        CsResource *resource = group->resources->pdata[i];
        const char *name = cs_resource_get_name (resource), *node = cs_node_get_name (nodes->pdata[j]);
        const CsProbeAnswer *copy = cs_probe_get_copy (plan->engine, resource, nodes->pdata[j]);

        if (nodes->pdata[j] == adopter && !cs_group_is_maintained (group) && g_ptr_array_find (adopted, resource, NULL))
          g_ptr_array_add (
            plan->notes,
            g_strdup_printf (_ ("“%s” already runs on node “%s” and will be adopted without a restart"), name, node));
        else if (copy != NULL && is_stopped (plan, resource, copy))
          g_ptr_array_add (plan->notes,
                           g_strdup_printf (_ ("the stray copy of “%s” on node “%s” will be stopped"), name, node));
      }
}

static void
note_roles (CsPlan *plan, CsGroup *instance)
{
  CsGroup *primary = cs_clone_get_primary (instance->clone, instance->node);

  for (guint i = 0; i < instance->resources->len; i++)
    {
      CsResource *resource = instance->resources->pdata[i];
      const CsInstanceStatus *status = cs_instances_get_current (plan->engine, resource);

      if (status != NULL && status->role == CS_ROLE_PRIMARY
          && (primary == NULL || cs_plan_get_group_outlook (plan, primary)->is_adopted))
        g_ptr_array_add (
          plan->notes,
          g_strdup_printf (
            _ ("“%s” is a primary on node “%s”, and keeps that role unless there are too many primaries"),
            cs_resource_get_name (resource), cs_model_get_name (plan->engine->model, CS_OBJECT_NODE, instance->node)));
    }
}

static void
note_failed_probes (CsPlan *plan, const CsGroup *group, CsNode *node)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      const CsProbeAnswer *answer = cs_probe_get_answer (plan->engine, group->resources->pdata[i], node);

      if (answer != NULL && answer->result == CS_PROBE_UNKNOWN)
        g_ptr_array_add (plan->notes,
                         g_strdup_printf (_ ("“%s” will not be started or promoted while its probe fails on node “%s”"),
                                          cs_resource_get_name (group->resources->pdata[i]), cs_node_get_name (node)));
    }
}

static gboolean
may_run_on (CsPlan *plan, const CsGroup *group, const CsNode *node)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (!cs_doubt_is_excused (plan->engine, group->resources->pdata[i], node, G_MAXUINT64))
      return TRUE;
  return FALSE;
}

/* The change ends maintenance mode of the group with the id @only, or of the cluster if that is empty. */
static void
note_end_of_maintenance (CsPlan *plan, const char *only)
{
  g_autoptr (GPtrArray) nodes = cs_model_list (plan->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < plan->scope->len; i++)
    {
      CsGroup *group = plan->scope->pdata[i];

      if (cs_group_is_maintained (group)
          || (*only != '\0' && !g_str_equal (only, (group->clone != NULL ? group->clone : group)->id)))
        continue;
      if (group->part == CS_PART_INSTANCE)
        note_roles (plan, group);
      for (guint j = nodes->len; j-- > 0;)
        {
          CsNode *node = nodes->pdata[j];

          note_failed_probes (plan, group, node);
          if (node->is_up || !may_run_on (plan, group, node))
            continue;
          g_ptr_array_add (
            plan->notes,
            g_strdup_printf (
              cs_fencing_has_levels (plan->engine, node)
                  && !g_str_equal (cs_properties_get_string (&node->properties, CS_NODE_STOPPED_BY), "service")
                  && !cs_membership_has_machine (plan->engine->presence->membership, node->id)
                ? _ ("node “%s” cannot be probed and will be fenced")
                : _ ("node “%s” cannot be probed, so starts and promotions will wait for it"),
              cs_node_get_name (node)));
          g_ptr_array_remove_index (nodes, j);
        }
    }
}

/* Adds a note for each copy that is adopted or stopped. The groups must be on their final owners. */
void
cs_plan_copies (CsPlan *plan, const CsTransaction *change)
{
  GPtrArray *groups = plan->scope;
  g_autoptr (GPtrArray) nodes = cs_model_list (plan->engine->model, CS_OBJECT_NODE);

  for (guint i = 0; i < groups->len; i++)
    if (is_concerned (plan, groups->pdata[i]))
      note_group (plan, groups->pdata[i], nodes);
  for (guint i = 0; i < change->changes->len; i++)
    {
      const CsChange *one = change->changes->pdata[i];
      CsKey key;

      if (one->kind == CS_CHANGE_DELETE && cs_key_parse (one->key, &key) && cs_key_is (&key, key.kind, "Maintenance"))
        note_end_of_maintenance (plan, key.id);
    }
}
