/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "redis-occupant.h"
#include "redis-server.h"
#include "replica-stray.h"

#define TIMEOUT_S 5

/* A running server may have nothing on disk, and a message broker has clients but no keys. */
gboolean
redis_occupant_exists (ReplicaServer *server)
{
  GHashTable *site = ((RedisServer *) server)->site;
  guint16 port = (guint16) g_ascii_strtoull (redis_config_get (site, "port"), NULL, 10);
  g_autofree char *info = NULL, *clients = NULL, *loading = NULL;
  g_autoptr (RedisLink) link = NULL;

  if (!replica_stray_exists (server, NULL))
    return FALSE;
  link = redis_link_open ("127.0.0.1", redis_config_is_own (site, server) ? port : server->port, TIMEOUT_S,
                          server->ending, NULL);
  if (link == NULL)
    return TRUE;
  g_free (redis_link_call (link, CLUSTER_ARGV ("AUTH", redis_config_get (site, "requirepass")), server->ending, NULL));
  info = redis_link_call (link, CLUSTER_ARGV (redis_config_get_command (site, "INFO")), server->ending, NULL);
  if (info == NULL)
    return TRUE;
  clients = redis_link_get_field (info, "connected_clients");
  loading = redis_link_get_field (info, "loading");
  return strstr (info, ":keys=") != NULL || !g_str_equal (clients, "1") || !g_str_equal (loading, "0");
}
