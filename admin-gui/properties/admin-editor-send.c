/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-change.h"
#include "admin-editor-private.h"
#include "admin-undo.h"

/* The changes go in one call of Apply. A service older than 0.3 gets them one by one, each with the revision that the previous one made. */
typedef struct
{
  GPtrArray *changes; /* (owned) (element-type AdminChange) */
  guint next;
  gboolean is_stepwise;
  guint64 revision;
  guint n_edited;
} Sending;

static void send_next (GTask *task);

static void
free_sending (gpointer data)
{
  Sending *sending = data;

  g_ptr_array_unref (sending->changes);
  g_free (sending);
}

/* What was done, if only in part, can be taken back here and in every window on the cluster. */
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

/* A service that has Apply also answers Unsupported, for a property of a higher protocol level. Apply came with Problems. */
static gboolean
lacks_apply (AdminEditor  *self,
             const GError *error)
{
  g_autoptr(GVariant) problems = get_cluster (self) != NULL ? cluster_object_get_value (get_cluster (self), "Problems") : NULL;

  return get_cluster (self) != NULL && problems == NULL && g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED);
}

/* Returns: (transfer floating): the arguments of Apply and Plan */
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

static void
sent_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  Sending *sending = g_task_get_task_data (task);
  GError *error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (!sending->is_stepwise && lacks_apply (self, error))
    {
      g_error_free (error);
      sending->is_stepwise = TRUE;
      send_next (g_steal_pointer (&task));
      return;
    }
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
  sending->revision = cluster_outcome_get_revision (outcome);
  g_array_append_val (self->revisions, sending->revision);
  sending->next = sending->is_stepwise ? sending->next + 1 : sending->changes->len;
  send_next (g_steal_pointer (&task));
}

static void
send_next (GTask *task)
{
  AdminEditor *self = g_task_get_source_object (task);
  Sending *sending = g_task_get_task_data (task);
  const AdminChange *change = sending->next < sending->changes->len ? sending->changes->pdata[sending->next] : NULL;
  const AdminChange *before = sending->next > 0 ? sending->changes->pdata[sending->next - 1] : NULL;
  ClusterObject *object = change != NULL ? admin_editor_find_object (self, change->path) : NULL;

  if (change == NULL)
    {
      admin_form_settle (self->form);
      end (self);
      g_task_return_int (task, sending->n_edited);
      g_object_unref (task);
      return;
    }
  if (object == NULL)
    {
      end (self);
      g_task_return_new_error (task, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _("The item no longer exists."));
      g_object_unref (task);
      return;
    }
  if (!sending->is_stepwise)
    {
      cluster_object_call_async (get_cluster (self), "Apply", build_calls (self), build_options (self), g_task_get_cancellable (task), sent_cb, task);
      return;
    }
  if (before == NULL || before->index != change->index)
    sending->revision = admin_form_get_revision (self->form, change->index);
  cluster_object_call_async (object, change->method, change->arguments, g_variant_new_parsed ("{'expect-revision': <%t>}", sending->revision),
                             g_task_get_cancellable (task), sent_cb, task);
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
  GTask *task = g_task_new (self, cancellable, callback, user_data);
  Sending *sending = g_new0 (Sending, 1);

  g_task_set_source_tag (task, admin_editor_apply_async);
  g_task_set_task_data (task, sending, free_sending);
  sending->changes = admin_change_list (self->form, self->nodes, NULL);
  sending->n_edited = admin_form_count_edited (self->form);
  g_array_set_size (self->revisions, 0);
  admin_editor_set_busy (self, TRUE);
  send_next (task);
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
planned_cb (GObject      *source,
            GAsyncResult *result,
            gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  GError *error = NULL;
  g_autoptr(GVariant) answer = cluster_object_query_finish (CLUSTER_OBJECT (source), result, &error);

  if (answer != NULL)
    g_task_return_pointer (task, g_variant_get_child_value (answer, 0), (GDestroyNotify) g_variant_unref);
  else
    g_task_return_error (task, error);
}

static void
tried_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(GTask) task = user_data;
  AdminEditor *self = g_task_get_source_object (task);
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);

  if (outcome != NULL)
    g_task_return_pointer (task, cluster_outcome_get_plan (outcome), (GDestroyNotify) g_variant_unref);
  else if (lacks_apply (self, error))
    cluster_object_query_async (get_cluster (self), "Plan", build_calls (self), NULL, g_task_get_cancellable (task), planned_cb, g_object_ref (task));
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
