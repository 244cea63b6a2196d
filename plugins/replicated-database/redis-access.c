/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "redis-access.h"

#define WATCH_INTERVAL (10 * G_TIME_SPAN_SECOND)

static gboolean
refuse (GError **error, const char *message)
{
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, message);
  return FALSE;
}

/* AUTH without a user name also fails if the default user needs no password. */
gboolean
redis_access_check (RedisServer *self, GError **error)
{
  ReplicaServer *server = &self->base;
  gboolean has_password = *self->client_password != '\0';
  g_autoptr (RedisLink) link = NULL;
  g_autoptr (GError) problem = NULL;
  g_autofree char *reply = NULL;

  if (!has_password && cluster_resource_get_boolean (server->resource, "AllowAnonymous"))
    return TRUE;
  link = redis_link_open ("127.0.0.1", server->port, REPLICA_PEER_TIMEOUT_MS / 1000, server->ending, error);
  if (link == NULL)
    return FALSE;
  reply = redis_link_call (link, has_password ? CLUSTER_ARGV ("AUTH", self->client_password) : CLUSTER_ARGV ("PING"),
                           server->ending, &problem);
  if (!has_password && (reply != NULL || strstr (problem->message, "NOPERM") != NULL))
    return refuse (error, _ ("Redis has no password for clients. Set the property Password, or AllowAnonymous=yes"));
  if (reply != NULL || strstr (problem->message, "NOAUTH") != NULL)
    return TRUE;
  if (strstr (problem->message, "WRONGPASS") != NULL)
    return refuse (error, _ ("Redis refuses the password in the property Password. A restart sets it again"));
  if (strstr (problem->message, "without any password") != NULL)
    return refuse (error,
                   _ ("Redis admits clients without the password in the property Password. A restart sets it again"));
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

void
redis_access_watch (RedisServer *self)
{
  g_autoptr (GError) error = NULL;

  if (self->access_checked_at != 0 && g_get_monotonic_time () - self->access_checked_at < WATCH_INTERVAL)
    return;
  self->access_checked_at = g_get_monotonic_time ();
  if (redis_access_check (self, &error) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    cluster_resource_set_degraded (self->base.resource, "password", error != NULL ? error->message : NULL, NULL);
}
