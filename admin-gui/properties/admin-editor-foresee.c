/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-change.h"
#include "admin-clauses.h"
#include "admin-editor-private.h"
#include "cluster-expression.h"

/* What becomes of an object once it is made. The service cannot plan the start of what is not there; it can that of all it needs. */

/* Resources of the group that have to be online before it, and are not. */
static GPtrArray *
list_needed (AdminEditor *self)
{
  AdminProperty *needs = admin_form_find (self->form, "DependencyExpression");
  g_auto(GStrv) clauses = admin_clauses_split (needs != NULL ? admin_property_get_text (needs) : "");
  GListModel *resources = cluster_client_get_resources (self->client);
  GPtrArray *needed = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (resources) && clauses[0] != NULL; i++)
    {
      g_autoptr(ClusterResourceObject) resource = g_list_model_get_item (resources, i);
      g_autofree char *name = cluster_expression_quote (cluster_object_get_name (CLUSTER_OBJECT (resource)));

      if (g_strv_contains ((const char *const *) clauses, name) && g_strcmp0 (cluster_resource_object_get_state (resource), "online") != 0)
        g_ptr_array_add (needed, g_steal_pointer (&resource));
    }
  return needed;
}

static gboolean
may_run_on (AdminEditor *self,
            const char  *node)
{
  AdminProperty *owners = admin_form_find (self->form, "PossibleOwners");
  g_auto(GStrv) names = g_strsplit (owners != NULL ? admin_property_get_text (owners) : "", "\n", -1);

  return names[0] == NULL || g_strv_contains ((const char *const *) names, node);
}

/* Where its group is, it starts. */
static void
add_start (AdminEditor *self,
           AdminPlan   *plan)
{
  ClusterObject *parent = admin_editor_find_object (self, self->parent);
  ClusterNode *owner = CLUSTER_IS_GROUP (parent) ? cluster_group_get_owner (CLUSTER_GROUP (parent)) : NULL;
  const char *name = admin_form_get_name (self->form, 0), *node = owner != NULL ? cluster_object_get_name (CLUSTER_OBJECT (owner)) : NULL;

  if (node == NULL)
    g_ptr_array_add (plan->steps, g_strdup_printf (_("Bring %s online on the best node for its group"), name));
  else
    g_ptr_array_add (plan->steps, g_strdup_printf (_("Bring %s online on %s"), name, node));
  g_ptr_array_add (plan->times, g_strdup (""));
  g_ptr_array_add (plan->effects, g_strdup (_("The resource is created and brought online, with no downtime.")));
  if (node != NULL && !may_run_on (self, node))
    g_ptr_array_add (plan->warnings, g_strdup_printf (_("The group is on %s, which is not a possible owner of this "
                                                        "resource. Move the group before bringing the resource online."), node));
}

static void
end (GTask    *task,
     GVariant *needed)
{
  AdminEditor *self = g_task_get_source_object (task);
  g_autoptr(AdminPlan) plan = admin_plan_new (needed, self->client);
  GVariant *creation = g_task_get_task_data (task);
  g_autoptr(GVariant) warnings = g_variant_lookup_value (creation, "warnings", G_VARIANT_TYPE_STRING_ARRAY);

  for (gsize i = 0; warnings != NULL && i < g_variant_n_children (warnings); i++)
    {
      char *text;

      g_variant_get_child (warnings, i, "s", &text);
      g_ptr_array_add (plan->warnings, text);
    }
  if (self->type != NULL)
    add_start (self, plan);
  g_task_return_pointer (task, g_steal_pointer (&plan), (GDestroyNotify) admin_plan_free);
  g_object_unref (task);
}

/* What is needed may be impossible to start: the new resource can still be made. */
static void
planned_needed_cb (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  g_autoptr(GVariant) answer = cluster_object_query_finish (CLUSTER_OBJECT (source), result, NULL);
  g_autoptr(GVariant) plan = answer != NULL ? g_variant_get_child_value (answer, 0) : g_variant_ref_sink (g_variant_new ("a{sv}", NULL));

  end (user_data, plan);
}

static void
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  g_autoptr(GVariant) none = g_variant_ref_sink (g_variant_new ("a{sv}", NULL)), plan = outcome != NULL ? cluster_outcome_get_plan (outcome) : NULL;
  g_autoptr(GPtrArray) needed = outcome != NULL && self->client != NULL ? list_needed (self) : NULL;
  GVariantBuilder calls;

  if (outcome == NULL)
    {
      g_task_return_error (task, error);
      g_object_unref (task);
      return;
    }
  g_task_set_task_data (task, g_variant_ref (plan != NULL ? plan : none), (GDestroyNotify) g_variant_unref);
  if (needed == NULL || needed->len == 0)
    {
      end (task, none);
      return;
    }
  g_variant_builder_init (&calls, G_VARIANT_TYPE ("a(osav)"));
  for (guint i = 0; i < needed->len; i++)
    g_variant_builder_add_parsed (&calls, "(%o, 'Online', @av [])", cluster_object_get_path (needed->pdata[i]));
  cluster_object_query_async (CLUSTER_OBJECT (cluster_client_get_cluster (self->client)), "Plan", g_variant_new ("(a(osav))", &calls), NULL,
                              g_task_get_cancellable (task), planned_needed_cb, task);
}

/**
 * admin_editor_foresee_async:
 * @self: the editor of an object that is still to be made
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Asks the service whether it can be made, and what happens when it is brought online then. Changes nothing.
 */
void
admin_editor_foresee_async (AdminEditor         *self,
                            GCancellable        *cancellable,
                            GAsyncReadyCallback  callback,
                            gpointer             user_data)
{
  GTask *task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GPtrArray) changes = admin_change_list (self->form, self->nodes, NULL);
  ClusterObject *parent = admin_editor_find_object (self, self->parent);
  const char *method;
  GVariant *arguments;

  if (parent == NULL)
    {
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, "%s", _("The selected group no longer exists. Choose another group."));
      g_object_unref (task);
      return;
    }
  arguments = admin_editor_build_creation (self, changes, admin_form_get_name (self->form, 0), &method);
  admin_editor_try_async (parent, method, arguments, cancellable, planned_cb, task);
}

/**
 * admin_editor_foresee_finish:
 * @self: an editor
 * @result: what the callback was given
 * @error: why the service would refuse it
 *
 * Returns: (transfer full): what will happen when it is brought online; of a group nothing
 */
AdminPlan *
admin_editor_foresee_finish (AdminEditor   *self,
                             GAsyncResult  *result,
                             GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
