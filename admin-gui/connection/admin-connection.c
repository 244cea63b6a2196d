/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-connection-private.h"
#include "admin-section.h"

/**
 * AdminConnection:
 *
 * One cluster as this program sees it. It connects by itself, again and again, and says what is wrong meanwhile. libcluster follows a service that
 * restarts; when the bus itself is gone a new client is made, whose objects are others: [property@Admin.Connection:client] tells. The same happens when the
 * cluster is shown as it was: what is shown then comes from another client than what is.
 */

enum
{
  PROP_STATE = 1,
  PROP_PROBLEM,
  PROP_CLIENT,
  PROP_LIVE_CLIENT,
  PROP_TITLE,
  N_PROPS
};

static GParamSpec *specs[N_PROPS];

G_DEFINE_FINAL_TYPE (AdminConnection, admin_connection, G_TYPE_OBJECT)

void
admin_connection_set_state (AdminConnection      *self,
                            AdminConnectionState  state,
                            const char           *problem)
{
  g_object_freeze_notify (G_OBJECT (self));
  if (self->state != state)
    {
      self->state = state;
      g_clear_pointer (&self->lost_at, g_date_time_unref);
      if (state == ADMIN_CONNECTION_LOST)
        self->lost_at = g_date_time_new_now_local ();
      g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_STATE]);
    }
  if (g_strcmp0 (self->problem, problem) != 0)
    {
      g_free (self->problem);
      self->problem = g_strdup (problem);
      g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_PROBLEM]);
    }
  g_object_thaw_notify (G_OBJECT (self));
}

static void
object_changed_cb (AdminConnection *self,
                   ClusterObject   *object)
{
  if (CLUSTER_IS_CLUSTER (object))
    g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_TITLE]);
}

static void
show_client (AdminConnection *self)
{
  admin_section_fill (self->sections, admin_connection_get_client (self));
  g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_CLIENT]);
  g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_TITLE]);
}

void
admin_connection_take_client (AdminConnection *self,
                              ClusterClient   *client)
{
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  g_set_object (&self->client, client);
  g_signal_connect_swapped (client, "object-changed", G_CALLBACK (object_changed_cb), self);
  g_signal_connect_swapped (client, "object-added", G_CALLBACK (object_changed_cb), self);
  g_signal_connect_swapped (client, "object-removed", G_CALLBACK (object_changed_cb), self);
  show_client (self);
  g_object_notify_by_pspec (G_OBJECT (self), specs[PROP_LIVE_CLIENT]);
}

static void
admin_connection_get_property (GObject    *object,
                               guint       prop_id,
                               GValue     *value,
                               GParamSpec *pspec)
{
  AdminConnection *self = ADMIN_CONNECTION (object);

  switch (prop_id)
    {
    case PROP_STATE:
      g_value_set_uint (value, self->state);
      break;
    case PROP_PROBLEM:
      g_value_set_string (value, self->problem);
      break;
    case PROP_CLIENT:
      g_value_set_object (value, admin_connection_get_client (self));
      break;
    case PROP_LIVE_CLIENT:
      g_value_set_object (value, self->client);
      break;
    case PROP_TITLE:
      g_value_set_string (value, admin_connection_get_title (self));
      break;
    default:
      G_OBJECT_WARN_INVALID_PROPERTY_ID (object, prop_id, pspec);
    }
}

static void
admin_connection_dispose (GObject *object)
{
  AdminConnection *self = ADMIN_CONNECTION (object);

  admin_connection_close (self);
  if (self->client != NULL)
    g_signal_handlers_disconnect_by_data (self->client, self);
  g_clear_object (&self->client);
  g_clear_object (&self->sections);
  g_clear_pointer (&self->lost_at, g_date_time_unref);
  g_clear_pointer (&self->problem, g_free);
  g_clear_pointer (&self->route, admin_route_free);
  G_OBJECT_CLASS (admin_connection_parent_class)->dispose (object);
}

static void
admin_connection_class_init (AdminConnectionClass *klass)
{
  const GParamFlags flags = G_PARAM_READABLE | G_PARAM_STATIC_STRINGS | G_PARAM_EXPLICIT_NOTIFY;
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->get_property = admin_connection_get_property;
  object_class->dispose = admin_connection_dispose;

  /**
   * AdminConnection:state:
   *
   * An #AdminConnectionState.
   */
  specs[PROP_STATE] = g_param_spec_uint ("state", NULL, NULL, 0, ADMIN_CONNECTION_LOST, 0, flags);
  /**
   * AdminConnection:problem:
   *
   * What is wrong and what to do, in a sentence; %NULL when nothing is.
   */
  specs[PROP_PROBLEM] = g_param_spec_string ("problem", NULL, NULL, NULL, flags);
  /**
   * AdminConnection:client:
   *
   * Where the objects are that are shown; another one, with other objects of the same paths, after the bus was lost, and when another time is shown.
   */
  specs[PROP_CLIENT] = g_param_spec_object ("client", NULL, NULL, CLUSTER_TYPE_CLIENT, flags);
  /**
   * AdminConnection:live-client:
   *
   * The cluster as it is, whatever is shown.
   */
  specs[PROP_LIVE_CLIENT] = g_param_spec_object ("live-client", NULL, NULL, CLUSTER_TYPE_CLIENT, flags);
  /**
   * AdminConnection:title:
   *
   * Name of the cluster.
   */
  specs[PROP_TITLE] = g_param_spec_string ("title", NULL, NULL, NULL, flags);
  g_object_class_install_properties (object_class, N_PROPS, specs);
}

static void
admin_connection_init (AdminConnection *self)
{
  self->sections = g_list_store_new (ADMIN_TYPE_SECTION);
}

/**
 * admin_connection_new:
 * @address: (nullable): D-Bus address of a bus; %NULL: as libcluster chooses, `CLUSTER_BUS_ADDRESS` or the system bus
 *
 * Returns: (transfer full): a connection that is not opened yet
 */
AdminConnection *
admin_connection_new (const char *address)
{
  return admin_connection_new_by (admin_route_new_bus (address));
}

/**
 * admin_connection_new_by:
 * @route: (transfer full): how the cluster is reached
 *
 * Returns: (transfer full): a connection, closed
 */
AdminConnection *
admin_connection_new_by (AdminRoute *route)
{
  AdminConnection *self = g_object_new (ADMIN_TYPE_CONNECTION, NULL);

  self->route = route;
  return self;
}

/**
 * admin_connection_get_id:
 * @self: a connection
 *
 * Returns: (transfer none): what tells it from others of this program; never changes
 */
const char *
admin_connection_get_id (AdminConnection *self)
{
  return admin_route_get_id (self->route);
}

/**
 * admin_connection_get_route:
 * @self: a connection
 *
 * Returns: (transfer none): how the cluster is reached
 */
AdminRoute *
admin_connection_get_route (AdminConnection *self)
{
  return self->route;
}

/**
 * admin_connection_get_state:
 * @self: a connection
 *
 * Returns: whether what is shown is true now
 */
AdminConnectionState
admin_connection_get_state (AdminConnection *self)
{
  return self->state;
}

/**
 * admin_connection_get_problem:
 * @self: a connection
 *
 * Returns: (transfer none) (nullable): what is wrong and what to do
 */
const char *
admin_connection_get_problem (AdminConnection *self)
{
  return self->problem;
}

/**
 * admin_connection_get_lost_at:
 * @self: a connection
 *
 * Returns: (transfer none) (nullable): from when on what is shown may be old; %NULL when it is not
 */
GDateTime *
admin_connection_get_lost_at (AdminConnection *self)
{
  return self->lost_at;
}

/**
 * admin_connection_get_title:
 * @self: a connection
 *
 * Returns: (transfer none): name of the cluster
 */
const char *
admin_connection_get_title (AdminConnection *self)
{
  ClusterClient *client = admin_connection_get_client (self);
  ClusterCluster *cluster = client != NULL ? cluster_client_get_cluster (client) : NULL;
  const char *name = cluster != NULL ? cluster_object_get_name (CLUSTER_OBJECT (cluster)) : NULL;

  return name != NULL && *name != '\0' && !admin_route_is_snapshot (self->route) ? name : admin_route_get_title (self->route);
}

/**
 * admin_connection_get_client:
 * @self: a connection
 *
 * Returns: (transfer none) (nullable): where the objects are that are shown; %NULL until the cluster was reached once
 */
ClusterClient *
admin_connection_get_client (AdminConnection *self)
{
  return self->client;
}

/**
 * admin_connection_get_live_client:
 * @self: a connection
 *
 * Returns: (transfer none) (nullable): the cluster as it is, whatever is shown: for what is done to it; %NULL until it was reached once
 */
ClusterClient *
admin_connection_get_live_client (AdminConnection *self)
{
  return self->client;
}

/**
 * admin_connection_get_sections:
 * @self: a connection
 *
 * Returns: (transfer none): a list of #AdminSection; empty until the cluster was reached once
 */
GListModel *
admin_connection_get_sections (AdminConnection *self)
{
  return G_LIST_MODEL (self->sections);
}
