/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-asked.h"
#include "cs-attributes.h"
#include "cs-clone.h"
#include "cs-decide.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-ownership.h"
#include "cs-plan-room.h"
#include "cs-plan.h"
#include "cs-recovery-state.h"
#include "cs-retry.h"
#include "cs-rules.h"
#include "cs-run.h"
#include "cs-schema.h"
#include "cs-trial.h"

/*
 * The plan of a change. The change is applied to the model on trial. The engine's own rules then say which groups move (cs-plan-moves.c) and
 * which resources stop and start (cs-plan-resources.c). A plan assumes that every start and stop succeeds.
 */

/* Whether the group stays where it is, with every resource in its desired state. */
static gboolean
is_settled (CsEngine *self,
            CsGroup  *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    {
      CsResource *resource = group->resources->pdata[i];

      if (resource->state != (cs_decide_wants (self, resource) ? CS_RESOURCE_ONLINE : CS_RESOURCE_OFFLINE))
        return FALSE;
    }
  return !cs_ownership_is_moving (group);
}

/* Returns: (nullable): the resource of @key, if that is a property which SetProperties or SetPrivateProperties sets */
static CsResource *
find_configured (CsModel    *model,
                 const char *key)
{
  const ClusterPropertySpec *spec;
  CsKey parts;

  if (!cs_key_parse (key, &parts) || parts.kind != CS_OBJECT_RESOURCE)
    return NULL;
  spec = cs_schema_find (model, &parts, NULL);
  if (!parts.is_private && (spec == NULL || (spec->flags & (CS_PROPERTY_READ_ONLY | CS_PROPERTY_HIDDEN)) != 0))
    return NULL;
  return cs_model_get_resource (model, parts.id);
}

/*
 * New settings in a settled group move nothing, so their plan need not look at the other groups.
 *
 * Returns: (nullable): that group, if @change does nothing else
 */
static CsGroup *
find_only_group (CsEngine      *self,
                 CsTransaction *change)
{
  CsGroup *group = NULL;

  for (guint i = 0; i < change->changes->len; i++)
    {
      CsResource *resource = find_configured (self->model, ((CsChange *) change->changes->pdata[i])->key);

      if (resource == NULL || resource->group == NULL || cs_resource_is_cloned (resource) || (group != NULL && resource->group != group))
        return NULL;
      group = resource->group;
    }
  return group != NULL && is_settled (self, group) ? group : NULL;
}

/* @only: (nullable) */
static void
set_scope (CsPlan  *plan,
           CsGroup *only)
{
  g_clear_pointer (&plan->scope, g_ptr_array_unref);
  plan->scope = only != NULL ? g_ptr_array_new () : cs_model_list_runnable (plan->engine->model, CS_OBJECT_GROUP);
  if (only != NULL)
    g_ptr_array_add (plan->scope, only);
}

static void
note_groups_before (CsPlan *plan)
{
  CsModel *model = plan->engine->model;
  GPtrArray *groups = plan->scope;

  for (guint i = 0; i < groups->len; i++)
    {
      CsGroup *group = groups->pdata[i];
      CsGroupOutlook *outlook = cs_plan_get_group_outlook (plan, group);

      outlook->existed = TRUE;
      outlook->origin = cs_model_get_node (model, cs_group_get_owner (group));
      outlook->destination = cs_model_get_node (model, cs_properties_get_string (&group->properties, CS_GROUP_MOVING_TO));
      for (guint j = 0; j < group->resources->len && !outlook->has_given_up; j++)
        outlook->has_given_up = cs_retry_get_time (group->resources->pdata[j]) != 0;
      if (outlook->has_given_up)
        cs_retry_update_candidates (plan->engine, group, &outlook->candidates, NULL);
    }
}

static void
begin_afresh (CsPlan    *plan,
              CsGroup   *group,
              GPtrArray *resources)
{
  cs_trial_ask_start (plan->trial, group->id);
  for (guint i = 0; i < resources->len; i++)
    cs_plan_get_outlook (plan, resources->pdata[i])->is_retried = TRUE;
}

/* The counterpart of cs_asked_applied(). @resource: (nullable) */
static void
note_asked (CsPlan     *plan,
            CsGroup    *group,
            CsResource *resource,
            const char *what)
{
  g_autoptr(GPtrArray) providers = NULL;

  cs_plan_get_group_outlook (plan, group)->is_asked = TRUE;
  if (resource == NULL && g_str_equal (what, CS_ASKED_AFRESH))
    begin_afresh (plan, group, group->resources);
  else if (resource == NULL)
    return;
  else if (g_str_equal (what, CS_ASKED_FAIL))
    cs_plan_get_outlook (plan, resource)->fails = TRUE;
  else if (g_str_equal (what, CS_ASKED_GONE))
    cs_plan_get_outlook (plan, resource)->is_gone = TRUE;
  else if (g_str_equal (what, CS_ASKED_RESTART) || g_str_equal (what, CS_ASKED_RESET))
    cs_plan_get_outlook (plan, resource)->is_retried = TRUE;
  else if (g_str_equal (what, CS_ASKED_AFRESH))
    {
      providers = g_ptr_array_new ();
      cs_dependencies_collect (plan->engine, resource, CS_COLLECT_PROVIDERS, providers);
      begin_afresh (plan, group, providers);
    }
}

static void
group_outlook_free (gpointer outlook)
{
  g_strfreev (((CsGroupOutlook *) outlook)->candidates);
  g_free (outlook);
}

static void
touch_groups_of (CsPlan *plan,
                 CsNode *node)
{
  GHashTableIter iter;
  gpointer outlook;

  g_hash_table_iter_init (&iter, plan->groups);
  while (node != NULL && g_hash_table_iter_next (&iter, NULL, &outlook))
    ((CsGroupOutlook *) outlook)->is_touched |= ((CsGroupOutlook *) outlook)->origin == node;
}

static void
touch_groups_with_rules (CsPlan *plan)
{
  for (guint i = 0; i < plan->scope->len; i++)
    if (cs_rules_are_set (plan->scope->pdata[i], CS_GROUP_PLACEMENT_RULES) || cs_rules_are_set (plan->scope->pdata[i], CS_GROUP_PRIMARY_RULES))
      cs_plan_get_group_outlook (plan, plan->scope->pdata[i])->is_touched = TRUE;
}

/* @resource and @asked may be NULL. */
static void
note_object (CsPlan *plan, CsGroup *group, CsResource *resource, const char *property, const char *asked)
{
  cs_plan_get_group_outlook (plan, group)->is_touched = TRUE;
  if (asked != NULL)
    note_asked (plan, group, resource, asked);
  else if (resource != NULL && cs_retry_is_triggered_by (property) && cs_retry_is_allowed (resource)
           && cs_resource_get_definition (resource)->revision == cs_model_get_revision (plan->engine->model))
    cs_plan_get_outlook (plan, resource)->is_retried |= cs_recovery_is_at (resource, CS_RECOVERY_WAITING);
}

static void
note_parts (CsPlan *plan, const CsGroup *clone, const char *property, const char *asked)
{
  for (guint i = 0; i < clone->instances->len; i++)
    note_object (plan, clone->instances->pdata[i], NULL, property, asked);
  for (guint i = 0; i < clone->primaries->len; i++)
    note_object (plan, clone->primaries->pdata[i], NULL, property, asked);
}

static void
note_afresh (CsPlan *plan, CsResource *resource)
{
  cs_plan_get_outlook (plan, resource)->begins_afresh = TRUE;
  for (guint i = 0; i < resource->parts->len; i++)
    cs_plan_get_outlook (plan, resource->parts->pdata[i])->begins_afresh = TRUE;
}

/* @change has been applied on trial. @seen has the nodes and rules whose groups have been touched, which takes a pass over all groups. */
static void
note_change (CsPlan         *plan,
             const CsChange *change,
             GHashTable     *seen)
{
  CsModel *model = plan->engine->model;
  const char *property, *asked = NULL;
  CsObjectKind kind;
  g_autofree char *id = cs_trial_split_key (change->key, &kind, &property);
  CsResource *resource;
  CsGroup *group;

  if (cs_attributes_key_matters (change->key) && g_hash_table_add (seen, g_strdup (CS_ATTRIBUTES_FOLDER)))
    touch_groups_with_rules (plan);
  if (id == NULL)
    return;
  if (g_str_equal (property, "Asked") && change->value != NULL && g_variant_is_of_type (change->value, G_VARIANT_TYPE ("(st)")))
    g_variant_get (change->value, "(&st)", &asked, NULL);
  plan->is_shutdown |= g_strcmp0 (asked, CS_ASKED_SHUTDOWN) == 0;
  for (guint i = 0; g_str_equal (change->key, "/cluster/Maintenance") && i < plan->scope->len; i++)
    cs_plan_get_group_outlook (plan, plan->scope->pdata[i])->is_touched = TRUE;
  if (kind == CS_OBJECT_NODE && g_hash_table_add (seen, g_strdup (id)))
    touch_groups_of (plan, cs_model_get_node (model, id));
  resource = kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (model, id) : NULL;
  group = resource != NULL ? resource->group : kind == CS_OBJECT_GROUP ? cs_model_get_group (model, id) : NULL;
  if (group == NULL)
    return;
  if (!cs_group_is_clone (group))
    note_object (plan, group, resource, property, asked);
  else if (resource == NULL)
    note_parts (plan, group, property, asked);
  for (guint i = 0; resource != NULL && i < resource->parts->len; i++)
    note_object (plan, ((CsResource *) resource->parts->pdata[i])->group, resource->parts->pdata[i], property, asked);
}

static GVariant *
make (CsEngine *self, CsTransaction *change, CsRequest *request, GPtrArray *afresh, CsPlanFunc inspect, gpointer user_data)
{
  g_autoptr(GHashTable) groups = g_hash_table_new_full (NULL, NULL, NULL, group_outlook_free);
  g_autoptr(GHashTable) resources = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  g_autoptr(GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr(GPtrArray) notes = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GPtrArray) stops = g_ptr_array_new (), starts = g_ptr_array_new (), blocked = g_ptr_array_new ();
  CsPlan plan = { .engine = self, .groups = groups, .resources = resources, .notes = notes, .stops = stops, .starts = starts, .blocked = blocked };
  CsGroup *only = afresh == NULL || afresh->len == 0 ? find_only_group (self, change) : NULL;
  CsDetection detection = cs_detection_get_configured (self->model);
  GVariantDict answer;
  g_autoptr(GVariant) effects = NULL;
  g_autoptr(GPtrArray) safe = NULL;

  for (guint i = 0; afresh != NULL && i < afresh->len; i++)
    note_afresh (&plan, afresh->pdata[i]);
  if (request != NULL)
    cs_plan_votes (&plan, request);
  set_scope (&plan, only);
  note_groups_before (&plan);
  safe = cs_plan_list_safe (&plan);
  plan.trial = cs_trial_begin (self->model);
  cs_trial_apply (plan.trial, change);
  set_scope (&plan, only); /* the change may have created groups */
  for (guint i = 0; i < change->changes->len; i++)
    note_change (&plan, change->changes->pdata[i], seen);
  if (!plan.is_shutdown && only == NULL)
    cs_plan_moves (&plan, change);
  cs_plan_resources (&plan);
  cs_plan_copies (&plan, change);
  cs_plan_note_clones (&plan);
  if (!plan.is_shutdown && only == NULL)
    cs_plan_room_note_reserve (&plan);
  cs_plan_detection (&plan, detection);
  cs_plan_protection (&plan, safe, change);
  if (inspect != NULL)
    inspect (&plan, user_data);
  else
    effects = g_variant_ref_sink (cs_plan_answer (&plan, request, change));
  g_ptr_array_unref (plan.scope);
  cs_trial_end (plan.trial);
  g_variant_dict_init (&answer, effects);
  g_variant_dict_insert (&answer, "revision", "t", cs_model_get_revision (self->model));
  return g_variant_dict_end (&answer);
}

/*
 * The plan of a change, a{sv} as org.cluster.Cluster.Plan answers. @request: (nullable): without it there is no configuration step. @afresh:
 * (nullable): resources that are brought down first when they run.
 */
GVariant *
cs_plan_make (CsEngine      *self,
              CsTransaction *change,
              CsRequest     *request,
              GPtrArray     *afresh)
{
  return make (self, change, request, afresh, NULL, NULL);
}

/* Calls @inspect while the model shows the outcome of @change. */
void
cs_plan_inspect (CsEngine *self, CsTransaction *change, CsPlanFunc inspect, gpointer user_data)
{
  g_variant_unref (g_variant_ref_sink (make (self, change, NULL, NULL, inspect, user_data)));
}
