/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-change.h"
#include "admin-editor-private.h"

/* An object is made in several steps, as no single call takes its owners and dependencies. What goes wrong on the way takes back those before. */
typedef struct
{
  GPtrArray *changes;    /* (owned) (element-type AdminChange) */
  guint next;
  guint64 revision;
  ClusterObject *object; /* (owned) (nullable): once it is there */
  GError *error;         /* (owned) (nullable): why it is taken back */
} Creation;

static void send_next (GTask *task);

static void
free_creation (gpointer data)
{
  Creation *creation = data;

  g_ptr_array_unref (creation->changes);
  g_clear_object (&creation->object);
  g_clear_error (&creation->error);
  g_free (creation);
}

static void
end (GTask  *task,
     GError *error)
{
  AdminEditor *self = g_task_get_source_object (task);
  Creation *creation = g_task_get_task_data (task);

  admin_editor_set_busy (self, FALSE);
  if (error != NULL)
    g_task_return_error (task, error);
  else
    g_task_return_pointer (task, g_object_ref (creation->object), g_object_unref);
  g_object_unref (task);
}

static void
taken_back_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  GTask *task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  Creation *creation = g_task_get_task_data (task);
  g_autoptr(GError) error = NULL;
  g_autoptr(GPtrArray) outcomes = admin_request_send_finish (ADMIN_REQUEST (source), result, &error);

  if (outcomes == NULL)
    g_prefix_error (&creation->error, _("“%s” was created but is incomplete. Delete it or edit its properties. "), admin_form_get_name (self->form, 0));
  else
    g_array_set_size (self->revisions, 0);
  end (task, g_steal_pointer (&creation->error));
}

static void
fail (GTask  *task,
      GError *error)
{
  AdminEditor *self = g_task_get_source_object (task);
  Creation *creation = g_task_get_task_data (task);
  g_autoptr(AdminRequest) inverse = NULL;

  if (self->revisions->len == 0 || self->client == NULL)
    {
      end (task, error);
      return;
    }
  creation->error = error;
  inverse = admin_request_new_undo (self->client, self->revisions);
  admin_request_send_async (inverse, taken_back_cb, task);
}

static void
changed_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  Creation *creation = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome == NULL)
    {
      fail (task, error);
      return;
    }
  creation->revision = cluster_outcome_get_revision (outcome);
  g_array_append_val (self->revisions, creation->revision);
  send_next (task);
}

static gboolean
is_part_of_creation (const AdminChange *change)
{
  static const char *const methods[] = { "SetProperties", "SetPrivateProperties", "ResetProperties", "Rename", NULL };

  return g_strv_contains (methods, change->method);
}

static void
send_next (GTask *task)
{
  Creation *creation = g_task_get_task_data (task);
  const AdminChange *change;

  while (creation->next < creation->changes->len && is_part_of_creation (creation->changes->pdata[creation->next]))
    creation->next++;
  if (creation->next == creation->changes->len)
    {
      end (task, NULL);
      return;
    }
  change = creation->changes->pdata[creation->next];
  creation->next++;
  cluster_object_call_async (creation->object, change->method, change->arguments, g_variant_new_parsed ("{'expect-revision': <%t>}", creation->revision), NULL,
                             changed_cb, task);
}

static void
fetched_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  GTask *task = user_data;
  Creation *creation = g_task_get_task_data (task);
  GError *error = NULL;

  creation->object = cluster_client_fetch_object_finish (CLUSTER_CLIENT (source), result, &error);
  if (creation->object == NULL)
    fail (task, error);
  else
    send_next (task);
}

/* An answer that was lost leaves the request as it is: sent again, it is done once. */
static void
made_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  GTask *task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  Creation *creation = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL || !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT))
    g_clear_pointer (&self->request_id, g_free);
  if (outcome == NULL)
    {
      end (task, error);
      return;
    }
  creation->revision = cluster_outcome_get_revision (outcome);
  g_array_append_val (self->revisions, creation->revision);
  cluster_client_fetch_object_async (cluster_object_get_client (CLUSTER_OBJECT (source)), cluster_outcome_get_object_path (outcome), NULL, fetched_cb, task);
}

/**
 * admin_editor_create_async:
 * @self: the editor of an object that is still to be made
 * @callback: called when it is there, or nothing of it is
 * @user_data: for @callback
 *
 * Has the cluster make it.
 */
void
admin_editor_create_async (AdminEditor         *self,
                           GAsyncReadyCallback  callback,
                           gpointer             user_data)
{
  GTask *task = g_task_new (self, NULL, callback, user_data);
  Creation *creation = g_new0 (Creation, 1);
  ClusterObject *parent = admin_editor_find_object (self, self->parent);
  const char *method;
  GVariant *arguments;

  g_task_set_task_data (task, creation, free_creation);
  creation->changes = admin_change_list (self->form, self->nodes, NULL);
  g_array_set_size (self->revisions, 0);
  if (parent == NULL)
    {
      end (task, g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The selected group no longer exists. Choose another group.")));
      return;
    }
  if (self->request_id == NULL)
    self->request_id = g_uuid_string_random ();
  admin_editor_set_busy (self, TRUE);
  arguments = admin_editor_build_creation (self, creation->changes, admin_form_get_name (self->form, 0), &method);
  cluster_object_call_async (parent, method, arguments, g_variant_new_parsed ("{'request-id': <%s>}", self->request_id), NULL, made_cb, task);
}

/**
 * admin_editor_create_finish:
 * @self: an editor
 * @result: what the callback was given
 * @error: as the service words it; nothing is left of the object, or it says so
 *
 * Returns: (transfer full): the new object
 */
ClusterObject *
admin_editor_create_finish (AdminEditor   *self,
                            GAsyncResult  *result,
                            GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

/**
 * admin_editor_get_revisions:
 * @self: an editor
 *
 * Returns: (transfer none) (element-type guint64): what its last changes made, to take them back
 */
GArray *
admin_editor_get_revisions (AdminEditor *self)
{
  return self->revisions;
}
