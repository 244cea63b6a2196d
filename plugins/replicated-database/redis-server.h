/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The local Redis server: its generated configuration, its files and the connections to it and its peers. */

#include "redis-link.h"
#include "replica-server.h"

/* Redis has no replica without a primary, so such a replica follows an address at which nothing can listen. */
#define REDIS_NOBODY "127.0.0.1"
#define REDIS_NOBODY_PORT "0"

typedef struct
{
  ReplicaServer base;
  guint16 port;
  char *password;    /* what the replication user has on the local server */
  char *copies;      /* the value of min-replicas-to-write */
  GHashTable *links; /* node name, or "" for this node -> RedisLink */
} RedisServer;

/* @node is NULL for the local server. */
char *redis_server_call (RedisServer *self, const char *node, const char *const *words, GError **error);
gboolean redis_server_send (RedisServer *self, const char *const *words, GError **error);
/* Waits until the field @name of the local server's INFO has @value. */
gboolean redis_server_await (RedisServer *self, const char *name, const char *value, GError **error);

/* Operations of the driver */
gboolean redis_server_prepare (ReplicaServer *server, GError **error);
gboolean redis_server_inspect (ReplicaServer *server, gboolean *has_data, GError **error);
gboolean redis_server_start (ReplicaServer *server, GError **error);
gboolean redis_server_stop (ReplicaServer *server, GError **error);
gboolean redis_server_copy (ReplicaServer *server, const char *primary, gboolean keep, GError **error);
