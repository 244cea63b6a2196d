/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-admin-request-private.h"

/**
 * ClusterAdminRequest:
 *
 * One activation of an extension's menu action. If the action takes time, keep a reference until it has finished,
 * and then report the result.
 *
 * The signal `told`, with a message and whether it is an error, is reserved for the Administrator.
 */
struct _ClusterAdminRequest
{
  GObject parent_instance;

  GListModel *objects; /* (owned) */
  GtkWindow *window;   /* (nullable): NULL once it is closed */
};

G_DEFINE_FINAL_TYPE (ClusterAdminRequest, cluster_admin_request, G_TYPE_OBJECT)

static guint told_signal;

static void
cluster_admin_request_finalize (GObject *object)
{
  ClusterAdminRequest *self = CLUSTER_ADMIN_REQUEST (object);

  g_object_unref (self->objects);
  g_clear_weak_pointer (&self->window);
  G_OBJECT_CLASS (cluster_admin_request_parent_class)->finalize (object);
}

static void
cluster_admin_request_class_init (ClusterAdminRequestClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = cluster_admin_request_finalize;
  told_signal = g_signal_new ("told", G_TYPE_FROM_CLASS (klass), G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_STRING, G_TYPE_BOOLEAN);
}

static void
cluster_admin_request_init (ClusterAdminRequest *self)
{
}

/*
 * cluster_admin_request_new:
 * @objects: (element-type ClusterObject): what was selected; copied
 * @window: where
 *
 * Returns: (transfer full): a request
 */
ClusterAdminRequest *
cluster_admin_request_new (GListModel *objects,
                           GtkWindow  *window)
{
  ClusterAdminRequest *self = g_object_new (CLUSTER_TYPE_ADMIN_REQUEST, NULL);
  GListStore *copy = g_list_store_new (G_TYPE_OBJECT);

  for (guint i = 0; i < g_list_model_get_n_items (objects); i++)
    {
      g_autoptr(GObject) object = g_list_model_get_item (objects, i);

      g_list_store_append (copy, object);
    }
  self->objects = G_LIST_MODEL (copy);
  g_set_weak_pointer (&self->window, window);
  return self;
}

/**
 * cluster_admin_request_get_objects:
 * @self: a request
 *
 * Returns: (transfer none) (element-type ClusterObject): the selected objects: at least one, all of the same kind.
 *   The list does not change
 */
GListModel *
cluster_admin_request_get_objects (ClusterAdminRequest *self)
{
  return self->objects;
}

/**
 * cluster_admin_request_get_window:
 * @self: a request
 *
 * Returns: (transfer none) (nullable): the window where the action was activated, for use as the parent of dialogs,
 *   or %NULL if it has been closed
 */
GtkWindow *
cluster_admin_request_get_window (ClusterAdminRequest *self)
{
  return self->window;
}

/**
 * cluster_admin_request_tell:
 * @self: a request
 * @sentence: a message that describes the result
 *
 * Reports success. The window shows the message briefly.
 */
void
cluster_admin_request_tell (ClusterAdminRequest *self,
                            const char          *sentence)
{
  g_signal_emit (self, told_signal, 0, sentence, FALSE);
}

/**
 * cluster_admin_request_fail:
 * @self: a request
 * @sentence: what went wrong, why, and how to fix it, such as the message of a #GError from libcluster
 *
 * Reports a failure. The window shows the message until the user dismisses it.
 */
void
cluster_admin_request_fail (ClusterAdminRequest *self,
                            const char          *sentence)
{
  g_signal_emit (self, told_signal, 0, sentence, TRUE);
}
