/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The local Redis server: its process, and the connections to it and its peers. */

#include "redis-config.h"
#include "redis-link.h"
#include "redis-tunnel.h"

/* In the run directory: the site's lines that the server uses. */
#define REDIS_LOADED_FILE "loaded.conf"
/* The pattern for site-units.h. */
#define REDIS_RIVALS "{redis,valkey}-sentinel{,@*}"

typedef struct
{
  ReplicaServer base;
  RedisLayout *layout;
  GHashTable *site;      /* see redis_config_read() */
  char *password;        /* what the replication user has on the local server */
  char *client_password; /* the property Password when the resource started, or empty */
  gint64 access_checked_at;
  char *copies;      /* the value of min-replicas-to-write */
  gint64 blocked_at; /* when the outage was first seen */
  GHashTable *links; /* node name, or "" for this node -> RedisLink */
  RedisTunnel tunnel;
} RedisServer;

/* @node is NULL for the local server. */
char *redis_server_call (RedisServer *self, const char *node, const char *const *words, GError **error);
gboolean redis_server_send (RedisServer *self, const char *const *words, GError **error);
/* Waits until the field @name of the local server's INFO has @value. */
gboolean redis_server_await (RedisServer *self, const char *name, const char *value, GError **error);
/* With @has_log, Redis loads the append-only file and ignores the snapshot. */
gboolean redis_server_start (RedisServer *self, gboolean has_log, GError **error);

/* Operations of the driver */
gboolean redis_server_locate (ReplicaServer *server, GError **error);
gboolean redis_server_save_stray (ReplicaServer *server, GError **error);
gboolean redis_server_stop (ReplicaServer *server, GError **error);
