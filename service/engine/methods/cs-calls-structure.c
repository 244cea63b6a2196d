/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-calls-submit.h"
#include "cs-calls-values.h"
#include "cs-checkpoint.h"
#include "cs-clone.h"
#include "cs-commit.h"
#include "cs-dependencies.h"
#include "cs-engine-state.h"
#include "cs-method-handlers.h"
#include "cs-mount-order.h"
#include "cs-names.h"
#include "cs-newcomer.h"
#include "cs-object-keys.h"
#include "cs-ownership-change.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-remains.h"
#include "cs-runtime.h"
#include "cs-schema.h"

/* Calls that change what a resource is: where it belongs, what it depends on, who may run it. */

static CsResource *
resource_of (CsEngine  *self,
             CsRequest *request)
{
  return cs_model_get_resource (self->model, request->object_id);
}

static CsResource *
resource_at (CsEngine   *self,
             CsRequest  *request,
             const char *path)
{
  g_autofree char *id = NULL;
  CsObjectKind kind;
  CsResource *resource = cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_RESOURCE ? cs_model_get_resource (self->model, id) : NULL;

  if (resource == NULL)
    cs_request_return_new_error (request, CLUSTER_ERROR_NOT_FOUND, _("Resource %s does not exist"), path);
  return resource;
}

void
cs_method_resource_delete (CsEngine  *self,
                           CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autofree char *key = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, NULL);

  for (guint i = 0; i < resource->dependents->len; i++)
    if (cs_mount_order_is_declared (resource->dependents->pdata[i], resource))
      {
        cs_request_return_new_error (request, CLUSTER_ERROR_DEPENDENT_EXISTS, _("“%s” is required by “%s”. Remove the "
                                                                                "dependency first: cluster resource "
                                                                                "undepend %s %s"), cs_resource_get_name (resource),
                                     cs_resource_get_name (resource->dependents->pdata[i]),
                                                                              CS_WORD (cs_resource_get_name (resource->dependents->pdata[i])), CS_WORD (cs_resource_get_name (resource)));
        return;
      }
  if (!cs_remains_are_none (self, resource))
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_INVALID_STATE, _("Cannot delete “%s” while it is %s. Take it "
                                                                           "offline first: cluster resource offline %s"), cs_resource_get_name (resource),
                                   cs_resource_state_to_string (resource->state),
                                                                         CS_WORD (cs_resource_get_name (resource)));
      return;
    }
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("Resource “%s” deleted"), cs_resource_get_name (resource));
  cs_transaction_add_condition (change, CS_CONDITION_UNCHANGED_SINCE, key, NULL, cs_model_get_revision (self->model));
  cs_names_release (self, change, CS_OBJECT_RESOURCE, resource->id);
  cs_transaction_delete_tree (change, key);
  cs_runtime_forget_resource (change, resource->id);
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

/* A group that is handed over meanwhile would take along a resource that runs on here. */
static gboolean
require_at_rest (CsEngine      *self,
                 CsRequest     *request,
                 CsTransaction *change,
                 CsGroup       *group)
{
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "Owner");
  cs_ownership_require_same (self, change, CS_OBJECT_GROUP, group->id, "MovingTo");
  if (!cs_ownership_is_moving (group))
    return TRUE;
  cs_request_return_new_error (request, CLUSTER_ERROR_BUSY, _("Group “%s” is moving to another node. Try again when the "
                                                              "move has finished"), cs_group_get_name (group));
  return FALSE;
}

void
cs_method_resource_move_to_group (CsEngine  *self,
                                  CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(GPtrArray) tree = g_ptr_array_new ();
  g_autofree char *id = NULL;
  const char *path;
  CsObjectKind kind;
  CsGroup *group;

  g_variant_get (request->parameters, "(&o)", &path);
  group = cs_path_parse (path, &kind, &id) && kind == CS_OBJECT_GROUP ? cs_model_get_group (self->model, id) : NULL;
  if (group == NULL || resource->group == NULL || group->clone != NULL ||
      (!g_str_equal (cs_group_get_owner (group), cs_group_get_owner (resource->group)) && !cs_group_is_clone (group) && !cs_resource_is_cloned (resource)))
    {
      cs_request_return_new_error (request, group == NULL ? CLUSTER_ERROR_NOT_FOUND : CLUSTER_ERROR_INVALID_STATE,
                                   group == NULL ? _("Group %s does not exist") : _("Group %s is owned by another node. Move "
                                                                                    "both groups to the same node first"), path);
      return;
    }
  /* the whole dependency tree goes along: dependencies never cross groups */
  cs_dependencies_collect (self, resource, CS_COLLECT_PROVIDERS | CS_COLLECT_DEPENDENTS, tree);
  change = cs_engine_new_change (self, request);
  if (!require_at_rest (self, request, change, group) || !require_at_rest (self, request, change, resource->group))
    return;
  change->summary = g_strdup_printf (g_dngettext (GETTEXT_PACKAGE,
                                                  "“%s” moved to group “%s” (%u resource in total)",
                                                  "“%s” moved to group “%s” (%u resources in total)", tree->len), cs_resource_get_name (resource), cs_group_get_name (group), tree->len);
  for (guint i = 0; i < tree->len; i++)
    cs_engine_set (change, CS_OBJECT_RESOURCE, ((CsResource *) tree->pdata[i])->id, "Group", g_variant_new_string (group->id));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_add_or_remove_owner (CsEngine  *self,
                               CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autofree const char **old = cs_properties_get_strv (&resource->properties, CS_RESOURCE_POSSIBLE_OWNERS);
  g_autoptr(GPtrArray) ids = g_ptr_array_new ();
  g_autoptr(CsTransaction) change = NULL;
  gboolean adds = g_str_equal (request->method, "AddPossibleOwner");
  const char *path;
  CsNode *node;

  g_variant_get (request->parameters, "(&o)", &path);
  node = cs_calls_find_node (self, request, path);
  if (node == NULL)
    return;
  if (old[0] == NULL)
    {
      g_autoptr(GPtrArray) nodes = cs_model_list (self->model, CS_OBJECT_NODE);

      for (guint i = 0; i < nodes->len; i++)
        g_ptr_array_add (ids, ((CsNode *) nodes->pdata[i])->id);
    }
  for (guint i = 0; old[i] != NULL; i++)
    g_ptr_array_add (ids, (char *) old[i]);
  if (adds == g_ptr_array_find_with_equal_func (ids, node->id, g_str_equal, NULL) && !cs_newcomer_has_own (self, resource, node))
    {
      cs_request_return_new_error (request, adds ? CLUSTER_ERROR_EXISTS : CLUSTER_ERROR_NOT_FOUND,
                                   adds ? _("Node “%s” is already a possible owner of “%s”") : _("Node “%s” is not a possible owner of "
                                                                                  "“%s”"), cs_node_get_name (node),
                                   cs_resource_get_name (resource));
      return;
    }
  for (guint i = ids->len; !adds && i-- > 0;)
    if (g_str_equal (ids->pdata[i], node->id))
      g_ptr_array_remove_index (ids, i);
  if (adds)
    g_ptr_array_add (ids, node->id);
  if (ids->len == 0)
    {
      cs_request_return_new_error (request, CLUSTER_ERROR_NOT_POSSIBLE_OWNER, _("Cannot remove the last possible owner of "
                                                                                "“%s”"), cs_resource_get_name (resource));
      return;
    }
  change = cs_engine_new_change (self, request);
  if (cs_newcomer_has_own (self, resource, node))
    cs_newcomer_forget (self, change, resource, node);
  change->summary = g_strdup_printf (_("Possible owners of “%s” changed"), cs_resource_get_name (resource));
  cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "PossibleOwners", g_variant_new_strv ((const char *const *) ids->pdata, ids->len));
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

static gboolean
fits (CsEngine       *self,
      CsResource     *resource,
      CsTransaction  *change,
      GError        **error)
{
  g_autoptr(CsOverlay) after = cs_overlay_new (cs_model_get_tree (self->model), change);
  g_autofree char *object = cs_engine_key (CS_OBJECT_RESOURCE, resource->id, NULL);

  return cs_schema_check_private_size (after, object, error);
}

void
cs_method_resource_validate_private_properties (CsEngine  *self,
                                                CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(GVariant) values = g_variant_get_child_value (request->parameters, 0);
  GVariantBuilder problems;
  GVariantIter iter;
  const char *name;
  GVariant *value;

  g_variant_builder_init (&problems, G_VARIANT_TYPE ("aa{sv}"));
  g_variant_iter_init (&iter, values);
  while (g_variant_iter_loop (&iter, "{&sv}", &name, &value))
    {
      g_autoptr(CsTransaction) scratch = cs_transaction_new ();
      GVariant *entry = g_variant_new_dict_entry (g_variant_new_string (name), g_variant_new_variant (value));
      g_autoptr(GVariant) one = g_variant_ref_sink (g_variant_new_array (NULL, &entry, 1));
      g_autoptr(GError) error = NULL;
      GVariantDict problem;

      if (cs_calls_add_private (self, scratch, CS_OBJECT_RESOURCE, resource->id, resource->type, one, &error) && fits (self, resource, scratch, &error))
        continue;
      g_variant_dict_init (&problem, NULL);
      g_variant_dict_insert (&problem, "property", "s", name);
      g_variant_dict_insert (&problem, "what", "s", error->message);
      g_variant_dict_insert (&problem, "advice", "s", _("Correct the value."));
      g_variant_builder_add_value (&problems, g_variant_dict_end (&problem));
    }
  cs_request_return (request, g_variant_new ("(aa{sv})", &problems));
}

/* The dependency calls differ only in how they make the new expression. */
static CsExpression *
new_expression (CsEngine    *self,
                CsRequest   *request,
                CsResource  *resource,
                GError     **error)
{
  g_autoptr(CsExpression) expression = cs_mount_order_dup_declared (resource);
  const char *argument;
  CsResource *provider;

  if (g_str_equal (request->method, "SetDependencyExpression"))
    {
      g_variant_get (request->parameters, "(&s)", &argument);
      return cs_dependencies_resolve (self, resource, argument, error);
    }
  g_variant_get (request->parameters, "(&o)", &argument);
  provider = resource_at (self, request, argument);
  if (provider == NULL)
    return NULL;
  if (g_str_equal (request->method, "RemoveDependency"))
    {
      if (cs_expression_remove (expression, provider->id))
        return g_steal_pointer (&expression);
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_DEPENDENCY_MISSING, _("“%s” does not depend on “%s”"), cs_resource_get_name (resource), cs_resource_get_name (provider));
      return NULL;
    }
  if (cs_expression_contains (expression, provider->id))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, _("“%s” already depends on “%s”"), cs_resource_get_name (resource), cs_resource_get_name (provider));
      return NULL;
    }
  cs_expression_add_clause (expression, provider->id);
  return g_steal_pointer (&expression);
}

void
cs_method_change_dependencies (CsEngine  *self,
                               CsRequest *request)
{
  CsResource *resource = resource_of (self, request);
  g_autoptr(CsTransaction) change = NULL;
  g_autoptr(CsExpression) expression = NULL;
  g_autoptr(GError) error = NULL;
  g_autofree char *text = NULL, *shown = NULL;

  expression = new_expression (self, request, resource, &error);
  if (request->answered)
    return;
  if (expression == NULL || !cs_dependencies_check (self, resource, expression, &error))
    {
      cs_request_return_error (request, error);
      return;
    }
  text = cs_expression_to_string (expression);
  shown = cs_dependencies_to_text (self, expression);
  change = cs_engine_new_change (self, request);
  change->summary = g_strdup_printf (_("“%s” depends on: %s"), cs_resource_get_name (resource), *shown != '\0' ? shown : _("nothing"));
  if (*text != '\0')
    cs_engine_set (change, CS_OBJECT_RESOURCE, resource->id, "DependencyExpression", g_variant_new_string (text));
  else
    cs_engine_unset (change, CS_OBJECT_RESOURCE, resource->id, "DependencyExpression");
  cs_calls_submit (self, request, g_steal_pointer (&change), NULL, NULL, NULL);
}

void
cs_method_resource_can_depend_on (CsEngine  *self,
                                  CsRequest *request)
{
  g_autoptr(CsExpression) expression = cs_expression_new ();
  g_autoptr(GError) error = NULL;
  const char *path;
  CsResource *provider;
  gboolean possible;

  g_variant_get (request->parameters, "(&o)", &path);
  provider = resource_at (self, request, path);
  if (provider == NULL)
    return;
  cs_expression_add_clause (expression, provider->id);
  possible = cs_dependencies_check (self, resource_of (self, request), expression, &error);
  cs_request_return (request, g_variant_new ("(bs)", possible, possible ? "" : error->message));
}
