/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-change.h"
#include "admin-editor-private.h"
#include "admin-undo.h"

/* The changes go in one call of Apply. */

/* What was done can be taken back here and in every window on the cluster. */
static void
end (AdminEditor *self)
{
  if (self->revisions->len > 0 && self->client != NULL)
    {
      g_clear_object (&self->inverse);
      self->inverse = admin_request_new_undo (self->client, self->revisions);
      admin_undo_add (admin_undo_of (self->connection), self->inverse);
    }
  admin_editor_set_busy (self, FALSE);
}

static ClusterObject *
get_cluster (AdminEditor *self)
{
  return admin_editor_find_object (self, "/org/cluster/Cluster");
}

/* Returns: (transfer floating): the arguments of Apply */
static GVariant *
build_calls (AdminEditor *self)
{
  g_autoptr(GPtrArray) changes = admin_change_list (self->form, self->nodes, NULL);
  GVariantBuilder calls;

  g_variant_builder_init (&calls, G_VARIANT_TYPE ("a(osav)"));
  for (guint i = 0; i < changes->len; i++)
    {
      const AdminChange *change = changes->pdata[i];
      g_autoptr(GVariant) argument = g_variant_get_child_value (change->arguments, 0);

      g_variant_builder_add_parsed (&calls, "(%o, %s, [%v])", change->path, change->method, argument);
    }
  return g_variant_new ("(a(osav))", &calls);
}

static GVariant *
build_options (AdminEditor *self)
{
  GVariantBuilder revisions;

  g_variant_builder_init (&revisions, G_VARIANT_TYPE ("a{ot}"));
  for (guint i = 0; i < admin_form_get_n_objects (self->form); i++)
    g_variant_builder_add (&revisions, "{ot}", admin_form_get_path (self->form, i), admin_form_get_revision (self->form, i));
  return g_variant_new_parsed ("{'revisions': %v}", g_variant_builder_end (&revisions));
}

/* The task's data is the number of edited properties. */
static void
succeed (GTask *task)
{
  AdminEditor *self = g_task_get_source_object (task);

  admin_form_settle (self->form);
  end (self);
  g_task_return_int (task, GPOINTER_TO_INT (g_task_get_task_data (task)));
}

static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  guint64 revision;

  if (outcome == NULL)
    {
      if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT))
        {
          g_clear_error (&error);
          error = g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("The item changed in the meantime. Review the values, then apply again."));
        }
      end (self);
      g_task_return_error (task, error);
      return;
    }
  revision = cluster_outcome_get_revision (outcome);
  g_array_append_val (self->revisions, revision);
  succeed (task);
}

/**
 * admin_editor_apply_async:
 * @self: an editor that can apply
 * @cancellable: (nullable): ends the waiting
 * @callback: called when all is done, or something was refused
 * @user_data: for @callback
 *
 * Has the cluster do what was written.
 */
void
admin_editor_apply_async (AdminEditor         *self,
                          GCancellable        *cancellable,
                          GAsyncReadyCallback  callback,
                          gpointer             user_data)
{
  g_autoptr(GTask) task = g_task_new (self, cancellable, callback, user_data);
  g_autoptr(GPtrArray) changes = admin_change_list (self->form, self->nodes, NULL);

  g_task_set_source_tag (task, admin_editor_apply_async);
  g_task_set_task_data (task, GINT_TO_POINTER (admin_form_count_edited (self->form)), NULL);
  g_array_set_size (self->revisions, 0);
  admin_editor_set_busy (self, TRUE);
  if (changes->len == 0)
    succeed (task);
  else if (admin_editor_find_object (self, ((AdminChange *) changes->pdata[0])->path) != NULL)
    cluster_object_call_async (get_cluster (self), "Apply", build_calls (self), build_options (self), cancellable, sent_cb, g_steal_pointer (&task));
  else
    {
      end (self);
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The item no longer exists."));
    }
}

/**
 * admin_editor_apply_finish:
 * @self: an editor
 * @result: what the callback was given
 * @error: as the service words it; the form keeps the changes that were not applied
 *
 * Returns: how many properties were changed; 0 with @error
 */
guint
admin_editor_apply_finish (AdminEditor   *self,
                           GAsyncResult  *result,
                           GError       **error)
{
  gssize count = g_task_propagate_int (G_TASK (result), error);

  return count > 0 ? (guint) count : 0;
}

static void
undone_cb (GObject      *source,
           GAsyncResult *result,
           gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  AdminRequest *inverse = ADMIN_REQUEST (source);
  GError *error = NULL;
  g_autoptr(GPtrArray) outcomes = admin_request_send_finish (inverse, result, &error);
  g_autoptr(AdminRequest) again = outcomes != NULL ? admin_request_make_inverse (inverse) : NULL;

  if (outcomes != NULL)
    admin_undo_note (admin_undo_of (self->connection), inverse, again);
  if (error == NULL)
    g_task_return_boolean (task, outcomes != NULL);
  else
    g_task_return_error (task, error);
}

/**
 * admin_editor_undo_async:
 * @self: an editor
 * @cancellable: (nullable): ends the waiting
 * @callback: called when it is done or refused
 * @user_data: for @callback
 *
 * Takes back what was applied last.
 */
void
admin_editor_undo_async (AdminEditor         *self,
                         GCancellable        *cancellable,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  GTask *task = g_task_new (self, cancellable, callback, user_data);

  g_task_set_source_tag (task, admin_editor_undo_async);
  if (self->inverse != NULL && self->client != NULL && admin_request_find_again (self->inverse, self->client))
    {
      admin_request_send_unasked_async (self->inverse, undone_cb, task);
      return;
    }
  g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _("The connection was lost."));
  g_object_unref (task);
}

/**
 * admin_editor_undo_finish:
 * @self: an editor
 * @result: what the callback was given
 * @error: as the service words it, as when something later built on it
 *
 * Returns: whether the change was undone; %FALSE without @error if admin_editor_get_undo() needs confirmation
 */
gboolean
admin_editor_undo_finish (AdminEditor   *self,
                          GAsyncResult  *result,
                          GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

/* Returns: (transfer none) (nullable): the request that undoes what was applied last */
AdminRequest *
admin_editor_get_undo (AdminEditor *self)
{
  return self->inverse;
}

static void
tried_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    g_task_return_pointer (task, cluster_outcome_get_plan (outcome), (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, g_steal_pointer (&error));
}

/**
 * admin_editor_plan_async:
 * @self: an editor that can apply
 * @cancellable: (nullable): ends the waiting
 * @callback: called with the answer
 * @user_data: for @callback
 *
 * Asks the service what applying would do. Changes nothing.
 */
void
admin_editor_plan_async (AdminEditor         *self,
                         GCancellable        *cancellable,
                         GAsyncReadyCallback  callback,
                         gpointer             user_data)
{
  GTask *task = g_task_new (self, cancellable, callback, user_data);

  g_task_set_source_tag (task, admin_editor_plan_async);
  cluster_object_call_async (get_cluster (self), "Apply", build_calls (self), g_variant_new_parsed ("{'plan': <true>}"), cancellable, tried_cb, task);
}

/**
 * admin_editor_plan_finish:
 * @self: an editor
 * @result: what the callback was given
 * @error: why the service would refuse it
 *
 * Returns: (transfer full): the plan, `a{sv}`
 */
GVariant *
admin_editor_plan_finish (AdminEditor   *self,
                          GAsyncResult  *result,
                          GError       **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}
