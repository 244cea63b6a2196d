/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-editor-private.h"
#include "admin-inquiry.h"
#include "admin-preflight.h"
#include "admin-value.h"

/* Checks the edited parameters of resources on their possible owners. The service checks only the syntax. */

/* Returns: (nullable): the object at @index, if it is a resource */
static ClusterObject *
get_resource (AdminEditor *editor, guint index)
{
  ClusterObject *object = admin_editor_find_object (editor, admin_form_get_path (editor->form, index));

  return CLUSTER_IS_RESOURCE_OBJECT (object) ? object : NULL;
}

/* Whether a parameter that has all of @flags is edited. @name may be NULL to match any. */
static gboolean
is_edited (AdminEditor *editor, const char *name, guint flags)
{
  GPtrArray *properties = admin_form_get_properties (editor->form);

  for (guint i = 0; i < properties->len; i++)
    {
      const AdminField *field = admin_property_get_field (properties->pdata[i]);

      if (field->road == ADMIN_ROAD_PRIVATE && (field->flags & flags) == flags
          && admin_property_is_edited (properties->pdata[i]) && (name == NULL || g_str_equal (name, field->name)))
        return TRUE;
    }
  return FALSE;
}

static GPtrArray *
list_owners (AdminEditor *editor)
{
  AdminProperty *possible = admin_form_find (editor->form, "PossibleOwners");
  g_auto (GStrv) names = g_strsplit (possible != NULL ? admin_property_get_text (possible) : "", "\n", -1);
  GListModel *nodes = cluster_client_get_nodes (editor->client);
  GPtrArray *owners = g_ptr_array_new_with_free_func (g_object_unref);

  for (guint i = 0; i < g_list_model_get_n_items (nodes); i++)
    {
      g_autoptr (ClusterObject) node = g_list_model_get_item (nodes, i);
      g_autoptr (GVariant) can_host = cluster_object_get_value (node, "CanHost");

      if ((admin_value_is (node, "State", "up") || admin_value_is (node, "State", "paused"))
          && (can_host == NULL || g_variant_get_boolean (can_host))
          && (names[0] == NULL || g_strv_contains ((const char *const *) names, cluster_object_get_name (node))))
        g_ptr_array_add (owners, g_steal_pointer (&node));
    }
  return owners;
}

/* An address that does not change is in use by the resource itself. */
static gboolean
concerns_change (AdminEditor *editor, const AdminObjection *objection)
{
  if (objection->property != NULL && *objection->property != '\0')
    return is_edited (editor, objection->property, 0);
  return !objection->is_missing
         && (admin_form_find (editor->form, "Address") == NULL || is_edited (editor, "Address", 0));
}

/* Removes the first objection and all that say the same. Returns: one warning that names their nodes */
static char *
take_warning (GPtrArray *objections)
{
  g_autofree char *message = g_strdup (((AdminObjection *) objections->pdata[0])->message);
  g_autoptr (GString) nodes = g_string_new (NULL);

  for (guint i = objections->len; i-- > 0;)
    {
      const AdminObjection *objection = objections->pdata[i];

      if (!g_str_equal (objection->message, message))
        continue;
      g_string_append_printf (nodes, "%s%s", nodes->len > 0 ? ", " : "", objection->node);
      g_ptr_array_remove_index (objections, i);
    }
  return g_strdup_printf (_ ("The resource may not start on %s: %s"), nodes->str, message);
}

static void
checked_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GTask) task = user_data;
  g_autoptr (GPtrArray) objections = admin_inquiry_check_finish (result, NULL);
  GPtrArray *warnings = g_ptr_array_new_with_free_func (g_free);

  while (objections != NULL && objections->len > 0)
    if (concerns_change (g_task_get_source_object (task), objections->pdata[0]))
      g_ptr_array_add (warnings, take_warning (objections));
    else
      g_ptr_array_remove_index (objections, 0);
  g_task_return_pointer (task, warnings, (GDestroyNotify) g_ptr_array_unref);
}

/* Several resources get the same new values, so the first stands for all. */
void
admin_preflight_async (AdminEditor *editor, GCancellable *cancellable, GAsyncReadyCallback callback, gpointer user_data)
{
  g_autoptr (GTask) task = g_task_new (editor, NULL, callback, user_data);
  ClusterObject *resource = is_edited (editor, NULL, 0) ? get_resource (editor, 0) : NULL;
  ClusterResourceType *type =
    resource != NULL ? cluster_resource_object_get_resource_type (CLUSTER_RESOURCE_OBJECT (resource)) : NULL;
  g_autoptr (GPtrArray) owners = type != NULL ? list_owners (editor) : NULL;

  if (owners == NULL)
    g_task_return_pointer (task, g_ptr_array_new (), (GDestroyNotify) g_ptr_array_unref);
  else
    admin_inquiry_ask_async (type, admin_form_get_private (editor->form), is_edited (editor, "Address", 0), owners,
                             cancellable, checked_cb, g_steal_pointer (&task));
}

/* Returns: (transfer full) (element-type utf8): the warnings */
GPtrArray *
admin_preflight_finish (GAsyncResult *result)
{
  return g_task_propagate_pointer (G_TASK (result), NULL);
}

/* Whether a running resource will keep using the old value of an edited parameter. */
gboolean
admin_preflight_needs_restart (AdminEditor *editor)
{
  for (guint i = 0; i < admin_form_get_n_objects (editor->form); i++)
    {
      ClusterObject *resource = get_resource (editor, i);

      if (resource != NULL && !admin_value_is (resource, "State", "offline")
          && !admin_value_is (resource, "State", "failed"))
        return is_edited (editor, NULL, ADMIN_FIELD_RESTART);
    }
  return FALSE;
}
