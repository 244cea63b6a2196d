/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "redis-access.h"
#include "redis-data.h"
#include "redis-driver.h"
#include "redis-occupant.h"
#include "replica-storage.h"
#include "site-confinement.h"
#include "site-units.h"

#define POLL_MS 10

#define EVICTION_PATIENCE_MS 3000

static gboolean
field_is (const char *info, const char *name, const char *value)
{
  g_autofree char *field = redis_link_get_field (info, name);

  return g_str_equal (field, value);
}

static void
redis_init (ReplicaServer *server)
{
  RedisServer *self = (RedisServer *) server;

  self->layout = redis_layout_new_for_resource (server->resource);
  server->user = self->layout->name;
}

static gboolean
redis_open_network (ReplicaServer *server, gboolean is_new, GError **error)
{
  return redis_tunnel_open (&((RedisServer *) server)->tunnel, server, is_new, error);
}

static void
redis_close_network (ReplicaServer *server)
{
  ClusterTunnel *tunnel = ((RedisServer *) server)->tunnel.tunnel;

  if (tunnel != NULL)
    cluster_tunnel_leave (tunnel);
}

static void
redis_disconnect (ReplicaServer *server)
{
  g_hash_table_remove_all (((RedisServer *) server)->links);
}

static void
redis_clear (ReplicaServer *server)
{
  RedisServer *self = (RedisServer *) server;

  redis_tunnel_clear (&self->tunnel);
  g_free (self->password);
  g_free (self->client_password);
  g_free (self->copies);
  redis_layout_free (self->layout);
  g_clear_pointer (&self->site, g_hash_table_unref);
  g_clear_pointer (&self->links, g_hash_table_unref);
}

static gboolean
redis_maintain (ReplicaServer *server, gboolean is_primary, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *password = cluster_resource_dup_string (server->resource, "ReplicationPassword");
  g_autofree char *rule = g_strconcat (">", password, NULL);
  g_autoptr (GPtrArray) places = redis_data_list_places (server);
  gboolean was_encrypted = self->tunnel.is_required;

  replica_storage_report_space (server, places);
  redis_access_watch (self);
  redis_tunnel_update (&self->tunnel, server);
  if (self->tunnel.is_required != was_encrypted)
    redis_disconnect (server);
  site_confinement_update (server);
  if (is_primary && !redis_data_enable_log (server, error))
    return FALSE;
  if (password == NULL || g_str_equal (password, self->password))
    return TRUE;
  if (!redis_server_send (self, CLUSTER_ARGV ("CONFIG", "SET", "masterauth", password), error)
      || !redis_server_send (self, CLUSTER_ARGV ("ACL", "SETUSER", REPLICA_USER, "resetpass", rule), error))
    return FALSE;
  g_free (self->password);
  self->password = g_steal_pointer (&password);
  return TRUE;
}

static double
get_number (const char *info, const char *name)
{
  g_autofree char *text = redis_link_get_field (info, name);

  return text != NULL ? g_ascii_strtod (text, NULL) : 0;
}

/* The usage of a full server hovers around the limit. One that evicts keys is full only if eviction does not help. */
static void
report_memory (ReplicaServer *server, const char *info)
{
  const char *message = _ ("Redis has reached maxmemory and refuses writes. Raise the limit or delete keys");
  double limit = get_number (info, "maxmemory");
  double used = get_number (info, "used_memory") - get_number (info, "mem_not_counted_for_evict");
  gboolean is_full = field_is (info, "role", "master") && limit > 0 && used > limit * 0.99
                     && (field_is (info, "maxmemory_policy", "noeviction")
                         || get_number (info, "current_eviction_exceeded_time") > EVICTION_PATIENCE_MS);

  cluster_resource_set_degraded (server->resource, "memory-full", is_full ? message : NULL, NULL);
}

/* Redis runs one command at a time, and refuses all others once a script has exceeded busy-reply-threshold. It lets a
 * script be killed only if that has written nothing. A script gets any time, unless a user has set CheckTimeoutMs. */
static void
note_blockage (RedisServer *self, const GError *problem)
{
  ReplicaServer *server = &self->base;
  gint64 limit = cluster_resource_get_integer (server->resource, "CheckTimeoutMs") * G_TIME_SPAN_MILLISECOND;
  gboolean is_script =
    g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_BUSY) && strstr (problem->message, "BUSY ") != NULL;

  if (server->outage == NULL)
    self->blocked_at = g_get_monotonic_time ();
  server->is_working = is_script && !cluster_resource_is_set (server->resource, "CheckTimeoutMs");
  if (server->is_working)
    server->outage = _ ("A script or function blocks Redis, so no client is served. "
                        "To end it, send SCRIPT KILL or FUNCTION KILL, or set CheckTimeoutMs");
  else if (is_script)
    server->outage = _ ("A script or function blocks Redis, so no client is served. "
                        "The cluster ends it or fails over within CheckTimeoutMs");
  else if (g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT))
    server->outage = _ ("Redis does not respond, so no client is served");
  else
    server->outage = NULL;
  if (is_script && !server->is_working && g_get_monotonic_time () - self->blocked_at >= limit / 2
      && (redis_server_send (self, CLUSTER_ARGV ("SCRIPT", "KILL"), NULL)
          || redis_server_send (self, CLUSTER_ARGV ("FUNCTION", "KILL"), NULL)))
    cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, "%s",
                          _ ("Ended a read-only script that blocked all clients"));
}

/* A diskless transfer does not announce its size. */
static double
get_copy_progress (const char *info)
{
  double size = get_number (info, "master_sync_total_bytes");

  return size > 0 ? MIN (get_number (info, "master_sync_read_bytes") / size, 1) : -1;
}

/* A server that restarts gets a new replication ID, so it takes no part in elections until it has copied again. */
static gboolean
redis_read (ReplicaServer *server, const char *node, ReplicaReading *reading, GError **error)
{
  g_autoptr (GError) problem = NULL;
  g_autofree char *info = redis_server_call ((RedisServer *) server, node, CLUSTER_ARGV ("INFO"), &problem);
  g_autofree char *history = info != NULL ? redis_link_get_field (info, "master_replid") : NULL;
  g_autofree char *offset = info != NULL ? redis_link_get_field (info, "master_repl_offset") : NULL;

  if (node == NULL)
    note_blockage ((RedisServer *) server, problem);
  if (info == NULL)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (node == NULL)
    {
      report_memory (server, info);
      server->is_last_resort = field_is (info, "slave_priority", "0");
    }
  *reading = (ReplicaReading){
    .is_primary = field_is (info, "role", "master"),
    .is_streaming = field_is (info, "master_link_status", "up"),
    .has_position = field_is (info, "loading", "0"),
    .is_attached = !field_is (info, "master_port", REDIS_NOBODY_PORT),
    .is_copying = field_is (info, "master_sync_in_progress", "1"),
    .copy_progress = get_copy_progress (info),
    .position = g_ascii_strtoull (offset, NULL, 10),
  };
  g_strlcpy (reading->history, history, sizeof reading->history);
  /* The offset of a server that has restarted may come from an old snapshot. */
  if (!reading->is_primary && !field_is (info, "repl_backlog_active", "1"))
    reading->position = 0;
  reading->replayed = reading->position;
  /* A primary that refuses writes because of its disk refuses PING too. */
  return node != NULL || !reading->is_primary
         || redis_server_send ((RedisServer *) server, CLUSTER_ARGV ("PING"), error);
}

/* Redis reserves no connection, so those that an election needs are kept open. */
static gboolean
redis_shadow (ReplicaServer *server, const char *primary, GError **error)
{
  g_auto (GStrv) replicas = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_REPLICA);

  for (guint i = 0; replicas[i] != NULL; i++)
    if (!g_str_equal (replicas[i], cluster_resource_get_node_name (server->resource)))
      g_free (redis_server_call ((RedisServer *) server, replicas[i], CLUSTER_ARGV ("INFO", "cluster"), NULL));
  return TRUE;
}

static gboolean
redis_follow (ReplicaServer *server, const char *node, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *address =
    node != NULL ? redis_tunnel_dup_address (&self->tunnel, server, node, error) : g_strdup (REDIS_NOBODY);
  g_autofree char *port = node != NULL ? g_strdup_printf ("%u", server->port) : g_strdup (REDIS_NOBODY_PORT);
  g_autofree char *info = address != NULL ? redis_server_call (self, NULL, CLUSTER_ARGV ("INFO"), error) : NULL;

  if (info == NULL)
    return FALSE;
  if (field_is (info, "loading", "1")
      || (field_is (info, "master_host", address) && field_is (info, "master_port", port)))
    return TRUE;
  return redis_server_send (self, CLUSTER_ARGV ("REPLICAOF", address, port), error);
}

static gboolean
redis_enforce (ReplicaServer *server, const ReplicaRule *rule, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *lag =
    g_strdup_printf ("%u", (guint) MAX (replica_server_get_deadline (server, 0) / G_TIME_SPAN_SECOND, 2));

  g_free (self->copies);
  self->copies = g_strdup_printf ("%u", rule->copies);
  return redis_server_send (
    self, CLUSTER_ARGV ("CONFIG", "SET", "min-replicas-to-write", self->copies, "min-replicas-max-lag", lag), error);
}

static gboolean
redis_promote (ReplicaServer *server, const ReplicaRule *rule, gboolean is_planned, guint64 *start, GError **error)
{
  ReplicaRule guarded = { rule->nodes, MAX (rule->copies, 1) };
  ReplicaReading own;

  if (!redis_read (server, NULL, &own, error))
    return FALSE;
  *start = own.position;
  return redis_enforce (server, &guarded, error)
         && redis_server_send ((RedisServer *) server, CLUSTER_ARGV ("REPLICAOF", "NO", "ONE"), error);
}

/* Each replica has a line such as slave0:ip=192.0.2.2,port=6379,state=online,offset=1234,lag=0. */
static void
add_replicas (ReplicaServer *server, const char *info, GHashTable *positions)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ALL);
  gint64 lag_max = MAX (replica_server_get_deadline (server, 0) / G_TIME_SPAN_SECOND / 2, 2);

  for (guint i = 0; nodes[i] != NULL; i++)
    {
      g_autofree char *address = cluster_resource_dup_node_address (server->resource, nodes[i]);
      g_autofree char *label =
        g_strdup_printf (":ip=%s,port=%u,state=online,offset=", address != NULL ? address : "", server->port);
      /* A replica announces its first address in every network. Its old connection may still be listed. */
      const char *line = g_strrstr (info, label);
      char *rest = NULL;
      guint64 offset = line != NULL ? g_ascii_strtoull (line + strlen (label), &rest, 10) : 0;

      if (rest != NULL && g_str_has_prefix (rest, ",lag=")
          && g_ascii_strtoll (rest + strlen (",lag="), NULL, 10) <= lag_max)
        replica_positions_set (positions, nodes[i], offset);
    }
}

static gboolean
redis_list_replicas (ReplicaServer *server, GHashTable *positions, gboolean *is_enforced, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  g_autofree char *copies =
    redis_server_call (self, NULL, CLUSTER_ARGV ("CONFIG", "GET", "min-replicas-to-write"), error);
  g_autofree char *info =
    copies != NULL ? redis_server_call (self, NULL, CLUSTER_ARGV ("INFO", "replication"), error) : NULL;

  if (info == NULL)
    return FALSE;
  *is_enforced = g_strcmp0 (copies, self->copies) == 0;
  add_replicas (server, info, positions);
  return TRUE;
}

static gboolean
has_reached (ReplicaServer *server, const char *node, const ReplicaReading *own)
{
  ReplicaReading reading;

  g_cancellable_reset (server->hurry);
  return redis_read (server, node, &reading, NULL) && g_str_equal (reading.history, own->history)
         && reading.position >= own->position;
}

/* A demoted Redis supplies no replica any more, so the successor must get everything before the demotion. */
static gboolean
await_successor (ReplicaServer *server, const ReplicaReading *own, GError **error)
{
  g_auto (GStrv) promoting = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_PROMOTING);
  g_auto (GStrv) active = cluster_resource_dup_nodes (server->resource, CLUSTER_NODES_ACTIVE);
  gint64 deadline = replica_server_get_deadline (server, g_get_monotonic_time ());
  g_autofree char *info = redis_server_call ((RedisServer *) server, NULL, CLUSTER_ARGV ("INFO", "replication"), error);
  g_autoptr (GHashTable) connected = replica_positions_new ();
  char **nodes = promoting[0] != NULL ? promoting : active;

  if (info == NULL)
    return FALSE;
  add_replicas (server, info, connected);
  for (guint i = 0; nodes[i] != NULL; i++)
    while ((nodes == promoting || g_hash_table_contains (connected, nodes[i])) && !has_reached (server, nodes[i], own)
           && g_get_monotonic_time () < deadline)
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
  return TRUE;
}

static gboolean
redis_demote (ReplicaServer *server, guint64 *end, GError **error)
{
  RedisServer *self = (RedisServer *) server;
  ReplicaReading own;

  /* The pause must outlast the demotion, which lifts it. */
  if (!redis_server_send (self, CLUSTER_ARGV ("CLIENT", "PAUSE", "86400000", "WRITE"), error)
      || !redis_data_enable_log (server, error) || !redis_read (server, NULL, &own, error)
      || !await_successor (server, &own, error)
      || !redis_server_send (self, CLUSTER_ARGV ("REPLICAOF", REDIS_NOBODY, REDIS_NOBODY_PORT), error)
      || !redis_server_send (self, CLUSTER_ARGV ("CLIENT", "KILL", "TYPE", "normal"), error)
      || !redis_server_send (self, CLUSTER_ARGV ("CLIENT", "UNPAUSE"), error))
    return FALSE;
  *end = own.position;
  return TRUE;
}

const ReplicaDriver redis_driver = {
  .size = sizeof (RedisServer),
  .process_name = "^(redis|valkey)-server$",
  .stop_signal = SIGTERM,
  .init = redis_init,
  .locate = redis_server_locate,
  .open_network = redis_open_network,
  .close_network = redis_close_network,
  .disconnect = redis_disconnect,
  .clear = redis_clear,
  .examine = redis_data_examine,
  .measure = redis_data_measure,
  .is_occupied = redis_occupant_exists,
  .save_stray = redis_server_save_stray,
  .prepare = site_units_disable,
  .list_places = redis_data_list_places,
  .inspect = redis_data_inspect,
  .start = redis_data_load,
  .stop = redis_server_stop,
  .maintain = redis_maintain,
  .read = redis_read,
  .follow = redis_follow,
  .shadow = redis_shadow,
  .copy = redis_data_copy,
  .check_room = redis_data_check_room,
  .finish_replay = redis_data_enable_log,
  .promote = redis_promote,
  .demote = redis_demote,
  .enforce = redis_enforce,
  .list_replicas = redis_list_replicas,
};
