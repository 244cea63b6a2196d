/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>

#include "cluster-error.h"
#include "fake-data.h"
#include "fake-driver.h"

#define PEER_TIMEOUT (REPLICA_PEER_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND)
#define LOCAL_TIMEOUT (REPLICA_LOCAL_TIMEOUT_MS * G_TIME_SPAN_MILLISECOND)

static gboolean
fail (GError **error, int code, const char *message)
{
  g_set_error_literal (error, CLUSTER_ERROR, code, message);
  return FALSE;
}

static gboolean
is_cancelled (gconstpointer cancellable)
{
  return g_cancellable_is_cancelled ((GCancellable *) cancellable);
}

static gboolean
take_time (ReplicaServer *server, gint64 duration, GError **error)
{
  fiber_wait (is_cancelled, server->ending, duration);
  return !g_cancellable_set_error_if_cancelled (server->ending, error) && world_step (server->resource, error);
}

static FakeNode *
resolve (ReplicaServer *server, const char *name, guint *network)
{
  g_autofree char *address = replica_server_dup_address (server, name, NULL);

  return world_parse_address (address, network);
}

/* Sends a query to the server of @name, or to the local one. Returns its node if it answers. */
static FakeNode *
query (ReplicaServer *server, const char *name, GError **error)
{
  GCancellable *cancellable = name != NULL ? server->hurry : server->ending;
  FakeNode *own = server->resource->node, *node = own;
  guint network = 0;

  if (g_cancellable_set_error_if_cancelled (cancellable, error) || !world_step (server->resource, error))
    return NULL;
  if (name != NULL)
    node = resolve (server, name, &network);
  if ((name != NULL && !world_has_path (own, node, network))
      || (node->server.run != 0 && world_lasts (node->until.hang)))
    {
      fiber_wait (is_cancelled, cancellable, name != NULL ? PEER_TIMEOUT : LOCAL_TIMEOUT);
      if (!g_cancellable_set_error_if_cancelled (cancellable, error))
        fail (error, CLUSTER_ERROR_TIMED_OUT, "The server does not respond");
      return NULL;
    }
  if (fake_data_serves (node) && !node->server.is_closing)
    return node;
  fail (error, CLUSTER_ERROR_NOT_READY, "Connection refused");
  return NULL;
}

static void
disconnect_upstream (FakeNode *node)
{
  FakeServer *running = &node->server;

  if (running->upstream_run != 0 && world_has_path (node, running->upstream, running->network))
    running->upstream->server.senders[node->index].heard_at = 0;
  running->upstream_run = 0;
}

/* The name under which a replica streams includes its generation. */
static void
configure (ReplicaServer *server)
{
  FakeNode *node = server->resource->node;
  gboolean is_promoted = server->promoted_generation != 0;
  guint64 generation = is_promoted ? server->promoted_generation : server->marker.generation;

  if (world.is_redis)
    return;
  if (generation != node->server.generation)
    disconnect_upstream (node);
  node->server.generation = generation;
  node->server.is_sealed = server->sealed_generation != 0 && server->sealed_generation == server->marker.generation;
  g_snprintf (node->server.history, sizeof node->server.history, "%s/%" PRIu64 "%s", server->marker.database,
              generation, is_promoted || replica_marker_may_vote (&server->marker) ? "" : "?");
}

static void
set_rule (ReplicaServer *server, const ReplicaRule *rule, guint least)
{
  FakeServer *running = &server->resource->node->server;

  running->rule_nodes = world.is_redis ? G_MAXUINT : 0;
  for (guint i = 0; rule->copies > 0 && rule->nodes[i] != NULL; i++)
    running->rule_nodes |= 1U << world_find_node (rule->nodes[i])->index;
  running->rule_copies = MAX (rule->copies, least);
}

static gboolean
fake_locate (ReplicaServer *server, GError **error)
{
  server->directory = g_strdup (DATA_DIRECTORY);
  server->port = 5432;
  return world_step (server->resource, error);
}

static void
do_nothing (ReplicaServer *server)
{
}

static void
fake_examine (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings)
{
  const FakeData *data = &server->resource->node->data;

  *findings = (ReplicaFindings){ 0 };
  if (data->is_usable)
    *findings = (ReplicaFindings){ .is_usable = TRUE,
                                   .is_restored = data->is_backup,
                                   .was_writable = data->was_writable && !data->is_backup,
                                   .was_opened = data->was_opened,
                                   .was_run_outside = data->was_opened,
                                   .can_extend = data->was_opened,
                                   .system = data->system,
                                   .timeline = fake_log_get_timeline (&data->log) };
}

static gboolean
fake_prepare (ReplicaServer *server, GError **error)
{
  return take_time (server, draw_time (10, 500), error);
}

static gboolean
fake_inspect (ReplicaServer *server, gboolean *has_data, GError **error)
{
  *has_data = server->resource->node->data.is_usable && !server->resource->node->data.is_empty;
  return take_time (server, draw_time (10, 1000), error);
}

static guint64
fake_find_end (ReplicaServer *server)
{
  return server->resource->node->data.log.length * ENTRY_BYTES;
}

static gboolean
fake_keeps_unlogged (ReplicaServer *server)
{
  return world.has_unlogged && server->resource->node->data.is_shut_down;
}

static gboolean
fake_start (ReplicaServer *server, GError **error)
{
  FakeNode *node = server->resource->node;

  if (!world_step (server->resource, error) || !replica_server_spawn (server, (ClusterProcessOptions){ 0 }, error))
    return FALSE;
  node->server.ready_at = fiber_now () + draw_time (100, chance (10) ? 8000 : 800);
  node->server.replayed = node->data.log.length;
  node->data.was_writable = node->data.was_opened = node->data.is_backup = FALSE;
  node->data.is_shut_down = node->data.has_unlogged_rows = FALSE;
  configure (server);
  return TRUE;
}

/* A primary ends its log with a checkpoint, which the replicas may or may not get. */
static gboolean
fake_stop (ReplicaServer *server, GError **error)
{
  FakeNode *node = server->resource->node;

  if (server->process == NULL)
    return TRUE;
  if (!take_time (server, MAX (node->until.hang - fiber_now (), 0), error))
    return FALSE;
  if (node->server.is_primary && !node->server.is_closing)
    fake_data_append (node, fake_log_get_timeline (&node->data.log));
  node->server.is_closing = TRUE;
  disconnect_upstream (node);
  fiber_sleep (draw_time (10, 500));
  if (!server->resource->is_dead && node->server.is_primary)
    node->data.is_shut_down = TRUE;
  return replica_server_end (server, server->driver->stop_signal, error);
}

static gboolean
fake_maintain (ReplicaServer *server, gboolean is_primary, GError **error)
{
  if (!world_step (server->resource, error))
    return FALSE;
  configure (server);
  server->has_unlogged = is_primary && world.has_unlogged;
  server->other_collation = !is_primary && server->resource->node->has_other_collation ? "Another libc" : NULL;
  return TRUE;
}

static gboolean
fake_read (ReplicaServer *server, const char *name, ReplicaReading *reading, GError **error)
{
  const FakeNode *node = query (server, name, error);
  ReplicaReading found;

  if (name == NULL)
    server->resource->is_silent = error != NULL && g_error_matches (*error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT);
  if (node == NULL)
    return FALSE;
  found = (ReplicaReading){ .is_primary = node->server.is_primary,
                            .is_attached = node->server.upstream != NULL,
                            .is_streaming = fake_data_is_streaming (node),
                            .may_confirm = !world.is_redis && !node->server.is_sealed,
                            .has_position = TRUE,
                            .position = node->data.log.length * ENTRY_BYTES,
                            .replayed = node->server.is_primary ? 0 : node->server.replayed * ENTRY_BYTES,
                            .durable = node->data.log.length * ENTRY_BYTES,
                            .has_restarted = node->server.streamed_at == 0 };
  g_strlcpy (found.history, node->server.history, sizeof found.history);
  if (!world_step (server->resource, error))
    return FALSE;
  *reading = found;
  return TRUE;
}

static gboolean
fake_follow (ReplicaServer *server, const char *name, GError **error)
{
  FakeNode *node = query (server, NULL, error), *upstream = NULL;
  guint network = 0;

  if (node == NULL)
    return FALSE;
  if (name != NULL)
    upstream = resolve (server, name, &network);
  if (upstream != node->server.upstream || network != node->server.network)
    disconnect_upstream (node);
  node->server.upstream = upstream;
  node->server.network = network;
  configure (server);
  return world_step (server->resource, error);
}

static gboolean
fake_shadow (ReplicaServer *server, const char *primary, GError **error)
{
  return query (server, primary, error) != NULL;
}

static gboolean
fake_is_stranded (ReplicaServer *server, const char *primary, guint64 position)
{
  const FakeNode *node = query (server, primary, NULL);

  return node != NULL && position < node->data.oldest * ENTRY_BYTES;
}

/* The data is unusable until the end. The primary's marker comes with its files. */
static gboolean
fetch (ReplicaServer *server, const char *primary, gboolean is_kept, GError **error)
{
  FakeNode *node = server->resource->node, *source;
  guint network, run;

  if (query (server, primary, error) == NULL || !fake_stop (server, error) || !world_step (server->resource, error))
    return FALSE;
  source = resolve (server, primary, &network);
  run = source->server.run;
  /* PostgreSQL's tools connect before they change a file. */
  if (run == 0)
    return fail (error, CLUSTER_ERROR_FAILED, "The source refuses the connection");
  fake_data_replace (node, source, is_kept);
  node->data.is_usable = FALSE;
  g_hash_table_remove (node->files, MARKER_PATH);
  if (!take_time (server, draw_time (200, 4000), error))
    return FALSE;
  if (run != source->server.run || !world_has_path (node, source, network))
    return fail (error, CLUSTER_ERROR_FAILED, "The source has closed the connection");
  fake_data_replace (node, source, TRUE);
  node->data = source->data;
  node->data.is_backup = TRUE;
  node->data.kept_from = 0;
  g_hash_table_insert (node->files, g_strdup (MARKER_PATH),
                       g_strdup (g_hash_table_lookup (source->files, MARKER_PATH)));
  return world_step (server->resource, error);
}

static gboolean
fake_keep_log (ReplicaServer *server, guint64 from, guint64 to, GError **error)
{
  if (!world_step (server->resource, error))
    return FALSE;
  server->resource->node->data.kept_from = from;
  return TRUE;
}

static gboolean
fake_rewind (ReplicaServer *server, const char *primary, GError **error)
{
  const FakeNode *node = server->resource->node;

  if (node->data.kept_from == 0)
    world_violate ("%s is rewound without keeping its log", node->name);
  world.counts.rewinds++;
  return fetch (server, primary, FALSE, error);
}

static gboolean
fake_check_room (ReplicaServer *server, GError **error)
{
  if (!world_lasts (server->resource->node->until.disk))
    return TRUE;
  g_set_error_literal (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE, "The disk is full");
  return FALSE;
}

static gboolean
fake_copy (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error)
{
  world.counts.copies++;
  return fake_check_room (server, error) && fetch (server, primary, disposal == REPLICA_DISPOSAL_KEEP, error);
}

static gboolean
fake_finish_replay (ReplicaServer *server, GError **error)
{
  FakeNode *node = query (server, NULL, error);

  if (node != NULL)
    node->server.replayed = node->server.damaged_at != 0 ? node->server.damaged_at : node->data.log.length;
  return node != NULL;
}

/* A running server begins a new timeline where its replay has ended. */
static gboolean
fake_promote (ReplicaServer *server, const ReplicaRule *rule, gboolean is_planned, guint64 *start, GError **error)
{
  FakeNode *node = server->resource->node;
  gboolean was_running = server->process != NULL;
  gboolean keeps_rows = !was_running && node->data.is_shut_down && node->data.has_unlogged_rows;

  if (!was_running && !fake_start (server, error))
    return FALSE;
  node->data.was_writable |= !was_running;
  node->data.has_unlogged_rows = keeps_rows;
  if (!take_time (server, MAX (node->server.ready_at - fiber_now (), 0) + draw_time (10, 300), error)
      || !fake_follow (server, NULL, error) || query (server, NULL, error) == NULL)
    return FALSE;
  if (node->server.damaged_at != 0)
    node->data.log.length = node->server.damaged_at;
  *start = node->data.log.length * ENTRY_BYTES;
  fake_data_append (node, fake_log_get_timeline (&node->data.log) + (was_running ? 1 : 0));
  set_rule (server, rule, 1);
  node->server.damaged_at = 0;
  node->server.answered = node->data.log.length;
  node->server.is_primary = node->data.was_writable = TRUE;
  return take_time (server, draw_time (10, 300), error);
}

static gboolean
fake_demote (ReplicaServer *server, guint64 *end, GError **error)
{
  FakeNode *node = server->resource->node;
  gboolean is_clean = node->server.run != 0;

  if (!fake_stop (server, error) || !world_step (server->resource, error))
    return FALSE;
  if (is_clean)
    *end = (node->data.log.length - 1) * ENTRY_BYTES + 1;
  return TRUE;
}

static gboolean
fake_enforce (ReplicaServer *server, const ReplicaRule *rule, GError **error)
{
  if (query (server, NULL, error) == NULL)
    return FALSE;
  set_rule (server, rule, 0);
  return world_step (server->resource, error);
}

static gboolean
fake_list_replicas (ReplicaServer *server, GHashTable *positions, gboolean *is_enforced, GError **error)
{
  const FakeNode *primary = query (server, NULL, error);

  if (primary == NULL)
    return FALSE;
  FOR_EACH_NODE (node)
    if (node->is_placed && fake_data_has_sender (primary, node))
      replica_positions_set (positions, node->name, primary->server.senders[node->index].confirmed * ENTRY_BYTES);
  return world_step (server->resource, error);
}

const ReplicaDriver fake_postgresql = {
  .size = sizeof (ReplicaServer),
  .has_log = TRUE,
  .locate = fake_locate,
  .disconnect = do_nothing,
  .clear = do_nothing,
  .examine = fake_examine,
  .prepare = fake_prepare,
  .inspect = fake_inspect,
  .find_end = fake_find_end,
  .keeps_unlogged = fake_keeps_unlogged,
  .start = fake_start,
  .stop = fake_stop,
  .maintain = fake_maintain,
  .read = fake_read,
  .follow = fake_follow,
  .shadow = fake_shadow,
  .is_stranded = fake_is_stranded,
  .keep_log = fake_keep_log,
  .rewind = fake_rewind,
  .copy = fake_copy,
  .check_room = fake_check_room,
  .finish_replay = fake_finish_replay,
  .promote = fake_promote,
  .demote = fake_demote,
  .enforce = fake_enforce,
  .list_replicas = fake_list_replicas,
};
