/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-askpass.h"
#include "admin-connections.h"
#include "admin-settings.h"

/**
 * AdminConnections:
 *
 * The clusters that are open in this program: a #GListModel of #AdminConnection. The next run opens them again.
 *
 * A cluster is listed once, however it is reached: the connection that was opened last replaces the others. The signal `replaced` has the old and the
 * new connection, and is emitted while both are in the list.
 */
struct _AdminConnections
{
  GObject parent_instance;

  GListStore *list;   /* (owned) */
};

static guint replaced_signal;

static GType
get_item_type (GListModel *model)
{
  return ADMIN_TYPE_CONNECTION;
}

static guint
get_n_items (GListModel *model)
{
  return g_list_model_get_n_items (G_LIST_MODEL (ADMIN_CONNECTIONS (model)->list));
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  return g_list_model_get_item (G_LIST_MODEL (ADMIN_CONNECTIONS (model)->list), position);
}

static void
list_model_init (GListModelInterface *interface)
{
  interface->get_item_type = get_item_type;
  interface->get_n_items = get_n_items;
  interface->get_item = get_item;
}

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminConnections, admin_connections, G_TYPE_OBJECT, G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static void
admin_connections_finalize (GObject *object)
{
  AdminConnections *self = ADMIN_CONNECTIONS (object);

  g_object_unref (self->list);
  G_OBJECT_CLASS (admin_connections_parent_class)->finalize (object);
}

static void
admin_connections_class_init (AdminConnectionsClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_connections_finalize;
  replaced_signal = g_signal_new ("replaced", ADMIN_TYPE_CONNECTIONS, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, ADMIN_TYPE_CONNECTION,
                                  ADMIN_TYPE_CONNECTION);
}

static void
admin_connections_init (AdminConnections *self)
{
  self->list = g_list_store_new (ADMIN_TYPE_CONNECTION);
  g_signal_connect_swapped (self->list, "items-changed", G_CALLBACK (g_list_model_items_changed), self);
}

/**
 * admin_connections_new:
 *
 * Returns: (transfer full): none yet
 */
AdminConnections *
admin_connections_new (void)
{
  return g_object_new (ADMIN_TYPE_CONNECTIONS, NULL);
}

/* A cluster that the environment names belongs to this run only. */
static void
keep (AdminConnections *self)
{
  g_autoptr(GStrvBuilder) builder = g_strv_builder_new ();
  g_auto(GStrv) keys = NULL;

  if (admin_settings_get () == NULL || g_getenv ("CLUSTER_BUS_ADDRESS") != NULL)
    return;
  for (guint i = 0; i < get_n_items (G_LIST_MODEL (self)); i++)
    {
      g_autoptr(AdminConnection) connection = get_item (G_LIST_MODEL (self), i);
      g_autofree char *key = admin_route_dup_key (admin_connection_get_route (connection));

      g_strv_builder_add (builder, key);
    }
  keys = g_strv_builder_end (builder);
  g_settings_set_strv (admin_settings_get (), "connections", (const char * const *) keys);
}

/* NULL while it is unknown. Snapshots and the demo may stand beside any cluster. */
static const char *
get_cluster_id (AdminConnection *connection)
{
  ClusterClient *client = admin_connection_get_live_client (connection);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  const char *id = cluster != NULL ? cluster_object_get_id (CLUSTER_OBJECT (cluster)) : NULL;

  if (admin_route_is_snapshot (admin_connection_get_route (connection)) || g_str_equal (admin_connection_get_id (connection), "demo"))
    return NULL;
  return id != NULL && *id != '\0' ? id : NULL;
}

static void
remove_duplicate (AdminConnections *self,
                  GParamSpec       *pspec,
                  AdminConnection  *connection)
{
  const char *id = get_cluster_id (connection);
  guint position;

  if (id == NULL || !g_list_store_find (self->list, connection, &position))
    return;
  for (guint i = 0; i < get_n_items (G_LIST_MODEL (self)); i++)
    {
      g_autoptr(AdminConnection) other = get_item (G_LIST_MODEL (self), i);

      if (other == connection || g_strcmp0 (get_cluster_id (other), id) != 0)
        continue;
      g_signal_emit (self, replaced_signal, 0, i < position ? other : connection, i < position ? connection : other);
      admin_connections_remove (self, i < position ? other : connection);
      return;
    }
}

/**
 * admin_connections_add:
 * @self: the clusters
 * @connection: (transfer full): another one
 *
 * Opens it, if it is not there already.
 *
 * Returns: (transfer full): the one that is there now
 */
AdminConnection *
admin_connections_add (AdminConnections *self,
                       AdminConnection  *connection)
{
  g_autoptr(AdminConnection) owned = connection;

  for (guint i = 0; i < get_n_items (G_LIST_MODEL (self)); i++)
    {
      g_autoptr(AdminConnection) other = get_item (G_LIST_MODEL (self), i);

      if (!g_str_equal (admin_connection_get_id (other), admin_connection_get_id (connection)))
        continue;
      /* After a cancelled login, it waits to be opened again. */
      if (admin_route_was_cancelled (admin_connection_get_route (other)))
        {
          admin_connection_close (other);
          admin_connection_open (other);
        }
      return g_steal_pointer (&other);
    }
  g_list_store_append (self->list, connection);
  admin_connection_open (connection);
  keep (self);
  /* The title is announced whenever the cluster object appears or changes. */
  g_signal_connect_object (connection, "notify::title", G_CALLBACK (remove_duplicate), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  remove_duplicate (self, NULL, connection);
  return g_steal_pointer (&owned);
}

/**
 * admin_connections_remove:
 * @self: the clusters
 * @connection: one of them
 *
 * Closes it.
 */
void
admin_connections_remove (AdminConnections *self,
                          AdminConnection  *connection)
{
  G_GNUC_UNUSED g_autoptr(AdminConnection) held = g_object_ref (connection);
  guint position;

  if (!g_list_store_find (self->list, connection, &position))
    return;
  g_list_store_remove (self->list, position);
  admin_connection_close (connection);
  keep (self);
}

/**
 * admin_connections_open:
 * @self: the clusters
 * @key: what admin_route_new_from_key() takes
 * @error: there is no such saved connection any more
 *
 * Returns: (transfer full) (nullable): that cluster, which is open now
 */
AdminConnection *
admin_connections_open (AdminConnections  *self,
                        const char        *key,
                        GError           **error)
{
  AdminRoute *route = admin_route_new_from_key (key, error);

  if (route == NULL)
    return NULL;
  if (admin_route_get_remote (route) != NULL)
    admin_askpass_use (admin_route_get_remote (route));
  return admin_connections_add (self, admin_connection_new_by (route));
}

/* The next window starts with @connection, also in the next run. */
void
admin_connections_note_shown (AdminConnection *connection)
{
  g_autofree char *key = admin_route_dup_key (admin_connection_get_route (connection));

  if (admin_settings_get () != NULL && g_getenv ("CLUSTER_BUS_ADDRESS") == NULL)
    g_settings_set_string (admin_settings_get (), "last-connection", key);
}

/* Returns: (transfer full): the connection that was shown last, or else the first */
AdminConnection *
admin_connections_dup_last (GListModel *connections)
{
  g_autofree char *last = admin_settings_get () != NULL ? g_settings_get_string (admin_settings_get (), "last-connection") : NULL;

  for (guint i = 0; i < g_list_model_get_n_items (connections); i++)
    {
      g_autoptr(AdminConnection) connection = g_list_model_get_item (connections, i);
      g_autofree char *key = admin_route_dup_key (admin_connection_get_route (connection));

      if (g_strcmp0 (key, last) == 0)
        return g_steal_pointer (&connection);
    }
  return g_list_model_get_item (connections, 0);
}

/**
 * admin_connections_restore:
 * @self: the clusters
 *
 * Opens those that were open last.
 */
void
admin_connections_restore (AdminConnections *self)
{
  gboolean is_wanted = g_getenv ("CLUSTER_BUS_ADDRESS") == NULL && admin_settings_get_on ("reopen-connections", FALSE);
  g_auto(GStrv) keys = is_wanted ? g_settings_get_strv (admin_settings_get (), "connections") : NULL;

  for (guint i = 0; keys != NULL && keys[i] != NULL; i++)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(AdminConnection) connection = admin_connections_open (self, keys[i], &error);

      if (connection == NULL)
        g_message ("%s", error->message);
    }
}
