/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-access.h"
#include "admin-connection-private.h"
#include "admin-known.h"
#include "admin-majority.h"

/* How a connection comes to its cluster, and back to it. */

/* Seconds between two attempts to reach a bus: 1, 2, 4, then this. */
#define MAX_RETRY_S 8

static void attempt (AdminConnection *self);

/* What was seen before stays on screen, and is said to be old. */
static void
set_problem (AdminConnection *self,
             const char      *problem)
{
  admin_connection_set_state (self, self->client != NULL ? ADMIN_CONNECTION_LOST : ADMIN_CONNECTION_CONNECTING, problem);
}

static void
forget_next (AdminConnection *self)
{
  if (self->next != NULL)
    g_signal_handlers_disconnect_by_data (self->next, self);
  g_clear_object (&self->next);
}

/* The present connection stays in use until the new one has seen the service. */
static void
majority_found_cb (AdminConnection *self,
                   const char      *host)
{
  ClusterRemote *remote = admin_route_get_remote (self->route);

  if (remote == NULL || self->is_attempting || self->state != ADMIN_CONNECTION_CONNECTED)
    return;
  cluster_remote_prefer_host (remote, host);
  attempt (self);
}

static void
remember_nodes (AdminConnection *self,
                ClusterObject   *object,
                ClusterClient   *client)
{
  g_autofree char *key = CLUSTER_IS_NETWORK_INTERFACE (object) ? admin_route_dup_key (self->route) : NULL;

  if (key != NULL)
    admin_known_remember (key, client);
}

static void
watch (AdminConnection *self,
       ClusterClient   *client)
{
  AdminMajority *majority = admin_majority_of (self);
  g_autofree char *key = admin_route_dup_key (self->route);

  admin_known_remember (key, client);
  g_signal_connect_object (client, "object-added", G_CALLBACK (remember_nodes), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_connect_object (client, "object-removed", G_CALLBACK (remember_nodes), self, G_CONNECT_SWAPPED | G_CONNECT_AFTER);
  g_signal_handlers_disconnect_by_func (majority, majority_found_cb, self);
  g_signal_connect_object (majority, "found", G_CALLBACK (majority_found_cb), self, G_CONNECT_SWAPPED);
  admin_majority_watch (majority, client, admin_route_has_machines (self->route));
}

static void
connected_changed_cb (AdminConnection *self,
                      GParamSpec      *pspec,
                      ClusterClient   *client)
{
  if (!cluster_client_get_connected (client))
    {
      g_autofree char *problem = admin_route_describe_absence (self->route);

      set_problem (self, problem);
      return;
    }
  if (client == self->next)
    {
      g_autoptr(ClusterClient) next = g_steal_pointer (&self->next);

      /* Calls that wait for a silent node learn that no answer will come. */
      if (self->client != NULL && cluster_client_get_silent (self->client))
        g_dbus_connection_close (cluster_client_get_connection (self->client), NULL, NULL, NULL);
      watch (self, next);
      admin_connection_take_client (self, next);
    }
  admin_access_check (self, client);
  admin_connection_set_state (self, ADMIN_CONNECTION_CONNECTED, NULL);
}

static gboolean
retry_cb (gpointer user_data)
{
  AdminConnection *self = user_data;

  self->retry_id = 0;
  attempt (self);
  return G_SOURCE_REMOVE;
}

static void
try_later (AdminConnection *self)
{
  guint delay_s = MIN (1u << MIN (self->n_failures, 8), MAX_RETRY_S);

  self->n_failures++;
  if (self->retry_id == 0)
    self->retry_id = g_timeout_add_seconds (delay_s, retry_cb, self);
}

/* Of a bus that is gone nothing more comes. One that was given up for another is closed, too. */
static void
bus_closed_cb (AdminConnection *self,
               gboolean         vanished,
               GError          *error,
               GDBusConnection *bus)
{
  ClusterClient *current = self->next != NULL ? self->next : self->client;
  g_autofree char *problem = NULL;

  if (self->cancellable == NULL || current == NULL || cluster_client_get_connection (current) != bus)
    return;
  problem = admin_route_describe_loss (self->route);
  set_problem (self, problem);
  /* For a silent one another is looked for already, and somebody may be typing a password for that. */
  if (!cluster_client_get_silent (current))
    try_later (self);
}

/* Another node is looked for while the silent one is kept: whichever speaks first is used. */
static void
silent_changed_cb (AdminConnection *self,
                   GParamSpec      *pspec,
                   ClusterClient   *client)
{
  if (self->cancellable == NULL || (self->next != NULL && client != self->next))
    return;
  if (cluster_client_get_silent (client))
    {
      g_autofree char *problem = g_strdup_printf (_("%s is not responding. Still waiting, and trying the other nodes."),
                                                  cluster_remote_get_host (cluster_client_get_remote (client)));

      set_problem (self, problem);
      try_later (self);
      return;
    }
  g_clear_handle_id (&self->retry_id, g_source_remove);
  g_cancellable_cancel (self->cancellable);
  self->is_attempting = FALSE;
  self->n_failures = 0;
  connected_changed_cb (self, NULL, client);
}

static void
made_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  g_autoptr(AdminConnection) self = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterClient) client = admin_route_connect_finish (result, &error);

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED) || self->cancellable == NULL)
    return;
  self->is_attempting = FALSE;
  if (client == NULL)
    {
      g_autofree char *problem = admin_route_describe_failure (error);

      /* The move to the majority has failed, and the isolated node still answers. */
      if (self->state == ADMIN_CONNECTION_CONNECTED)
        {
          if (admin_route_was_cancelled (self->route))
            g_signal_handlers_disconnect_by_func (admin_majority_of (self), majority_found_cb, self);
          return;
        }
      set_problem (self, problem);
      /* A file does not get better by itself, and a user who cancelled the login is not asked again. */
      if (!admin_route_is_snapshot (self->route) && !admin_route_was_cancelled (self->route))
        try_later (self);
      return;
    }
  self->n_failures = 0;
  if (admin_route_is_snapshot (self->route))
    {
      admin_connection_take_client (self, client);
      admin_connection_set_state (self, ADMIN_CONNECTION_CONNECTED, NULL);
      return;
    }
  g_signal_connect_object (cluster_client_get_connection (client), "closed", G_CALLBACK (bus_closed_cb), self, G_CONNECT_SWAPPED);
  g_signal_connect_swapped (client, "notify::connected", G_CALLBACK (connected_changed_cb), self);
  g_signal_connect_swapped (client, "notify::silent", G_CALLBACK (silent_changed_cb), self);
  g_set_object (&self->next, client);
  connected_changed_cb (self, NULL, client);
}

static void
attempt (AdminConnection *self)
{
  forget_next (self);
  g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  self->cancellable = g_cancellable_new ();
  self->is_attempting = TRUE;
  admin_route_connect_async (self->route, self->cancellable, made_cb, g_object_ref (self));
}

/**
 * admin_connection_open:
 * @self: a connection
 *
 * Connects, and keeps connected until [method@Admin.Connection.close].
 */
void
admin_connection_open (AdminConnection *self)
{
  if (self->cancellable == NULL)
    attempt (self);
}

/**
 * admin_connection_close:
 * @self: a connection
 *
 * Tries no more. What was seen stays.
 */
void
admin_connection_close (AdminConnection *self)
{
  g_clear_handle_id (&self->retry_id, g_source_remove);
  if (self->cancellable != NULL)
    g_cancellable_cancel (self->cancellable);
  g_clear_object (&self->cancellable);
  forget_next (self);
  admin_majority_watch (admin_majority_of (self), NULL, FALSE);
}
