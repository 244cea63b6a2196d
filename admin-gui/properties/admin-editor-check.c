/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-change.h"
#include "admin-editor-private.h"

/* So long nobody writes before the service is asked what it thinks. */
#define PAUSE_MS 300

typedef struct
{
  AdminProperty *property; /* (owned) */
  char *text;              /* (owned): what the service was asked about */
} Check;

static gboolean
is_about_value (const GError *error)
{
  static const ClusterError codes[] = {
    CLUSTER_ERROR_INVALID_ARGUMENT, CLUSTER_ERROR_INVALID_NAME, CLUSTER_ERROR_EXISTS, CLUSTER_ERROR_NOT_FOUND, CLUSTER_ERROR_DIFFERENT_GROUP,
    CLUSTER_ERROR_DEPENDENCY_CYCLE, CLUSTER_ERROR_DEPENDENCY_MISSING, CLUSTER_ERROR_NOT_POSSIBLE_OWNER,
  };

  for (guint i = 0; i < G_N_ELEMENTS (codes); i++)
    if (g_error_matches (error, CLUSTER_ERROR, (int) codes[i]))
      return TRUE;
  return FALSE;
}

/* What has to do with anything but the value is said when it is applied. */
static void
checked_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GError) error = NULL;
  ClusterOutcome *outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  Check *check = user_data;

  g_clear_object (&outcome);
  if (is_about_value (error) && g_str_equal (admin_property_get_text (check->property), check->text))
    admin_property_set_refusal (check->property, error->message);
  g_object_unref (check->property);
  g_free (check->text);
  g_free (check);
}

/* Of what is still to be made: one that has nothing but this property, and a name that nobody has. */
static GVariant *
build_probe (AdminEditor    *self,
             AdminProperty  *property,
             GPtrArray      *changes,
             const char    **method)
{
  gboolean is_name = admin_property_get_field (property)->road == ADMIN_ROAD_NAME;
  g_autofree char *name = is_name ? g_strdup (admin_property_get_text (property)) : g_uuid_string_random ();

  return admin_editor_build_creation (self, changes, name, method);
}

/*
 * admin_editor_try_async:
 * @object: what would be called
 * @method: one of its changing methods
 * @arguments: what it is given
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer, for cluster_object_call_finish()
 * @user_data: for @callback
 *
 * Asks the service what it thinks of a call. Who needs a password for the call itself is not asked for it while he writes.
 */
void
admin_editor_try_async (ClusterObject       *object,
                        const char          *method,
                        GVariant            *arguments,
                        GCancellable        *cancellable,
                        GAsyncReadyCallback  callback,
                        gpointer             user_data)
{
  ClusterClient *client = cluster_object_get_client (object);
  gboolean may_ask = client != NULL && cluster_client_get_interactive (client);

  if (may_ask)
    cluster_client_set_interactive (client, FALSE);
  cluster_object_call_async (object, method, arguments, g_variant_new_parsed ("{'plan': <true>}"), cancellable, callback, user_data);
  if (may_ask)
    cluster_client_set_interactive (client, TRUE);
}

/* The parameters of a new fence device, all settings of a new alert, and joint properties can only be checked together. */
static gboolean
can_check_alone (AdminEditor      *self,
                 const AdminField *field)
{
  if (self->parent != NULL && g_str_equal (admin_form_get_kind (self->form), "alert"))
    return FALSE;
  return !(field->flags & ADMIN_FIELD_JOINT) && !(self->agent != NULL && field->road == ADMIN_ROAD_PRIVATE);
}

static void
check_property (AdminEditor   *self,
                AdminProperty *property)
{
  g_autoptr(GPtrArray) changes = admin_change_list (self->form, self->nodes, property);
  const AdminChange *change = changes->len > 0 ? changes->pdata[0] : NULL;
  ClusterObject *object = change != NULL ? admin_editor_find_object (self, self->parent != NULL ? self->parent : change->path) : NULL;
  const char *method = change != NULL ? change->method : NULL;
  g_autoptr(GVariant) arguments = change != NULL ? g_variant_ref (change->arguments) : NULL;
  Check *check;

  if (object == NULL || !can_check_alone (self, admin_property_get_field (property)))
    return;
  if (self->parent != NULL)
    {
      g_variant_unref (arguments);
      arguments = g_variant_ref_sink (build_probe (self, property, changes, &method));
    }
  check = g_new0 (Check, 1);
  check->property = g_object_ref (property);
  check->text = g_strdup (admin_property_get_text (property));
  admin_editor_try_async (object, method, arguments, self->cancellable, checked_cb, check);
}

static gboolean
check_cb (gpointer user_data)
{
  AdminEditor *self = user_data;
  GHashTableIter iter;
  AdminProperty *property;

  self->check_id = 0;
  g_hash_table_iter_init (&iter, self->unchecked);
  while (g_hash_table_iter_next (&iter, (gpointer *) &property, NULL))
    check_property (self, property);
  g_hash_table_remove_all (self->unchecked);
  return G_SOURCE_REMOVE;
}

/*
 * admin_editor_check:
 * @self: an editor
 * @property: what somebody writes
 *
 * Lets the service look at it once the writer pauses.
 */
void
admin_editor_check (AdminEditor   *self,
                    AdminProperty *property)
{
  g_hash_table_add (self->unchecked, g_object_ref (property));
  g_clear_handle_id (&self->check_id, g_source_remove);
  self->check_id = g_timeout_add (PAUSE_MS, check_cb, self);
}
