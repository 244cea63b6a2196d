/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-aim.h"
#include "admin-fence-setup.h"
#include "admin-request.h"
#include "cluster-shell.h"

/**
 * AdminFenceSetup:
 *
 * Creates a fence device, tests it for each selected node, and adds it to each node as its last fence level. A device
 * that fails a test is removed again. An existing device gets the plugs of the new nodes instead, and loses them if a
 * test fails.
 *
 * The signal `tested` has the name of a node and the error message, which is %NULL if the test passed.
 */
struct _AdminFenceSetup
{
  GObject parent_instance;

  AdminEditor *editor;
  ClusterClient *client;
  GPtrArray *nodes; /* ClusterObject */
  gboolean requires_fencing;
  gboolean is_new;
  GVariant *plugs; /* (nullable): of an existing device, until they are sent */

  /* The state of a run */
  GTask *task;
  ClusterObject *device;
  GArray *revisions; /* guint64 */
  GError *error;
  guint n_tested;
  guint n_assigned;
  gboolean has_set_policy;
};

G_DEFINE_FINAL_TYPE (AdminFenceSetup, admin_fence_setup, G_TYPE_OBJECT)

static guint tested_signal;

static void advance (AdminFenceSetup *self);

static const char *
get_name (AdminFenceSetup *self)
{
  return admin_form_get_name (admin_editor_get_form (self->editor), 0);
}

/* Returns: (transfer floating): the levels of @node, followed by a level with the new device */
static GVariant *
build_levels (AdminFenceSetup *self, ClusterObject *node)
{
  g_autoptr (GVariant) before = cluster_object_get_value (node, "FenceLevels");
  const char *name = get_name (self);
  GVariantBuilder levels;

  g_variant_builder_init (&levels, G_VARIANT_TYPE ("aas"));
  for (gsize i = 0; before != NULL && i < g_variant_n_children (before); i++)
    {
      g_autoptr (GVariant) level = g_variant_get_child_value (before, i);

      g_variant_builder_add_value (&levels, level);
    }
  g_variant_builder_add_value (&levels, g_variant_new_strv (&name, 1));
  return g_variant_builder_end (&levels);
}

static void
finish (AdminFenceSetup *self)
{
  g_autoptr (GTask) task = g_steal_pointer (&self->task);

  if (self->error != NULL)
    g_task_return_error (task, g_steal_pointer (&self->error));
  else
    g_task_return_pointer (task, g_object_ref (self->device), g_object_unref);
}

static void
reverted_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  AdminFenceSetup *self = user_data;
  g_autoptr (GPtrArray) outcomes = admin_request_send_finish (ADMIN_REQUEST (source), result, NULL);

  if (outcomes == NULL && !self->is_new)
    g_prefix_error (&self->error, _ ("The changes to “%s” could not be undone. "), get_name (self));
  else if (outcomes == NULL)
    g_prefix_error (&self->error, _ ("“%s” was created but is incomplete. Delete it or edit its properties. "),
                    get_name (self));
  finish (self);
}

static void
revert (AdminFenceSetup *self)
{
  g_autoptr (AdminRequest) inverse =
    self->revisions->len > 0 ? admin_request_new_undo (self->client, self->revisions) : NULL;

  if (inverse != NULL)
    admin_request_send_async (inverse, reverted_cb, self);
  else
    finish (self);
}

static void
fetched_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  AdminFenceSetup *self = user_data;

  self->device = cluster_client_fetch_object_finish (CLUSTER_CLIENT (source), result, &self->error);
  advance (self);
}

static void
changed_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  AdminFenceSetup *self = user_data;
  g_autoptr (ClusterOutcome) outcome = cluster_object_call_finish (CLUSTER_OBJECT (source), result, &self->error);
  guint64 revision = outcome != NULL ? cluster_outcome_get_revision (outcome) : 0;

  if (outcome != NULL)
    g_array_append_val (self->revisions, revision);
  if (outcome != NULL && self->device == NULL)
    cluster_client_fetch_object_async (self->client, cluster_outcome_get_object_path (outcome), NULL, fetched_cb, self);
  else
    advance (self);
}

static void
tested_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  AdminFenceSetup *self = user_data;
  g_autoptr (GError) error = NULL;
  G_GNUC_UNUSED g_autoptr (ClusterOutcome) outcome =
    cluster_object_call_finish (CLUSTER_OBJECT (source), result, &error);
  const char *node = cluster_object_get_name (self->nodes->pdata[self->n_tested++]);

  g_signal_emit (self, tested_signal, 0, node, error != NULL ? error->message : NULL);
  if (error != NULL)
    g_set_error (&self->error, error->domain, error->code,
                 _ ("The test for %s failed. Go back to correct the parameters or the plug."), node);
  advance (self);
}

static void
advance (AdminFenceSetup *self)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (self->client));

  if (cluster == NULL && self->error == NULL)
    g_set_error_literal (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY,
                         _ ("Not connected to the cluster. Your input has been kept."));
  if (!self->is_new && self->device == NULL && self->error == NULL)
    g_set_error_literal (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("The item no longer exists."));
  if (self->error != NULL)
    revert (self);
  else if (self->device == NULL)
    cluster_object_call_async (cluster, "CreateFenceDevice", admin_editor_get_arguments (self->editor), NULL, NULL,
                               changed_cb, self);
  else if (self->plugs != NULL)
    {
      g_autoptr (GVariant) plugs = g_steal_pointer (&self->plugs);

      cluster_object_call_async (self->device, "SetProperties", g_variant_new_parsed ("({'Plugs': %v},)", plugs), NULL,
                                 NULL, changed_cb, self);
    }
  else if (self->n_tested < self->nodes->len)
    cluster_object_call_async (self->device, "Test",
                               g_variant_new ("(o)", cluster_object_get_path (self->nodes->pdata[self->n_tested])),
                               NULL, NULL, tested_cb, self);
  else if (self->n_assigned < self->nodes->len)
    {
      ClusterObject *node = self->nodes->pdata[self->n_assigned++];

      cluster_object_call_async (node, "SetFenceLevels", g_variant_new ("(@aas)", build_levels (self, node)), NULL,
                                 NULL, changed_cb, self);
    }
  else if (self->requires_fencing && !self->has_set_policy)
    {
      self->has_set_policy = TRUE;
      cluster_object_call_async (cluster, "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'required'>},)"),
                                 NULL, NULL, changed_cb, self);
    }
  else
    finish (self);
}

static void
admin_fence_setup_finalize (GObject *object)
{
  AdminFenceSetup *self = ADMIN_FENCE_SETUP (object);

  g_clear_object (&self->editor);
  g_clear_object (&self->client);
  g_clear_object (&self->device);
  g_clear_pointer (&self->plugs, g_variant_unref);
  g_ptr_array_unref (self->nodes);
  g_array_unref (self->revisions);
  G_OBJECT_CLASS (admin_fence_setup_parent_class)->finalize (object);
}

static void
admin_fence_setup_class_init (AdminFenceSetupClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_fence_setup_finalize;
  tested_signal = g_signal_new ("tested", ADMIN_TYPE_FENCE_SETUP, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE,
                                2, G_TYPE_STRING, G_TYPE_STRING);
}

static void
admin_fence_setup_init (AdminFenceSetup *self)
{
  self->nodes = g_ptr_array_new_with_free_func (g_object_unref);
  self->revisions = g_array_new (FALSE, FALSE, sizeof (guint64));
}

/**
 * admin_fence_setup_new:
 * @editor: from admin_editor_new_fence_draft(), or of an existing device
 * @nodes: the names of the nodes that the device fences
 * @requires_fencing: whether to set FencingPolicy to `required`
 *
 * Returns: (transfer full): a setup that can be run once
 */
AdminFenceSetup *
admin_fence_setup_new (AdminEditor *editor, const char *const *nodes, gboolean requires_fencing)
{
  AdminFenceSetup *self = g_object_new (ADMIN_TYPE_FENCE_SETUP, NULL);
  AdminForm *form = admin_editor_get_form (editor);
  AdminProperty *plugs = admin_form_find (form, "Plugs");

  self->editor = g_object_ref (editor);
  self->client = g_object_ref (admin_connection_get_live_client (admin_editor_get_connection (editor)));
  self->requires_fencing = requires_fencing;
  self->is_new = (admin_property_get_field (plugs)->flags & ADMIN_FIELD_NEW) != 0;
  if (!self->is_new)
    g_set_object (&self->device, cluster_client_get_object (self->client, admin_form_get_path (form, 0)));
  if (!self->is_new && admin_property_is_edited (plugs) && admin_property_get_value (plugs) != NULL)
    self->plugs = g_variant_ref (admin_property_get_value (plugs));
  for (guint i = 0; nodes[i] != NULL; i++)
    {
      ClusterNode *node = cluster_client_find_node (self->client, nodes[i]);

      if (node != NULL)
        g_ptr_array_add (self->nodes, g_object_ref (node));
    }
  return self;
}

/* Returns: (transfer full): the names of the nodes that have @device in a fence level */
char **
admin_fence_setup_list_served (ClusterObject *device)
{
  g_autoptr (GVariant) value = cluster_object_get_value (device, "Nodes");
  g_autofree const char **paths = value != NULL ? g_variant_get_objv (value, NULL) : NULL;
  g_autoptr (GStrvBuilder) names = g_strv_builder_new ();

  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    {
      ClusterObject *node = cluster_client_get_object (cluster_object_get_client (device), paths[i]);

      if (node != NULL)
        g_strv_builder_add (names, cluster_object_get_name (node));
    }
  return g_strv_builder_end (names);
}

static void
append_levels (AdminFenceSetup *self, GString *text, ClusterObject *node)
{
  g_autoptr (GVariant) levels = g_variant_ref_sink (build_levels (self, node));

  g_string_append (text, "\ncluster node fence-levels");
  cluster_shell_append (text, cluster_object_get_name (node));
  for (gsize i = 0; i < g_variant_n_children (levels); i++)
    {
      g_auto (GStrv) devices = NULL;
      g_autofree char *level = NULL;

      g_variant_get_child (levels, i, "^as", &devices);
      level = g_strjoinv (",", devices);
      cluster_shell_append (text, level);
    }
}

/* Returns: (transfer full): the equivalent commands, one per line */
char *
admin_fence_setup_dup_commands (AdminFenceSetup *self)
{
  g_autofree char *creation =
    self->is_new ? admin_editor_get_creation (self->editor) : admin_editor_get_command (self->editor);
  GString *text = g_string_new (creation);

  for (guint i = 0; i < self->nodes->len; i++)
    {
      g_string_append (text, "\ncluster fence test");
      cluster_shell_append (text, get_name (self));
      cluster_shell_append (text, cluster_object_get_name (self->nodes->pdata[i]));
    }
  for (guint i = 0; i < self->nodes->len; i++)
    append_levels (self, text, self->nodes->pdata[i]);
  if (self->requires_fencing)
    g_string_append (text, "\ncluster cluster set FencingPolicy=required");
  return admin_aim_commands (self->client, g_strchug (g_string_free (text, FALSE)));
}

void
admin_fence_setup_run_async (AdminFenceSetup *self, gboolean tests, GAsyncReadyCallback callback, gpointer user_data)
{
  self->task = g_task_new (self, NULL, callback, user_data);
  self->n_tested = tests ? 0 : self->nodes->len;
  advance (self);
}

/* Returns: (transfer full) (nullable): the new device. After an error the cluster is unchanged, unless the message says
 * otherwise. */
ClusterObject *
admin_fence_setup_run_finish (AdminFenceSetup *self, GAsyncResult *result, GError **error)
{
  return g_task_propagate_pointer (G_TASK (result), error);
}

/* Returns: (transfer none) (element-type guint64): the revisions that the run made, for Undo */
GArray *
admin_fence_setup_get_revisions (AdminFenceSetup *self)
{
  return self->revisions;
}
