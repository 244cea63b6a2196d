/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-data.h"
#include "fake-driver.h"

/* Where Redis differs. It acknowledges a write before a replica has it, forgets its position when it restarts, and
 * overwrites its data with that of any primary that it follows. */

#define POLL_MS 50

static void
begin_history (FakeServer *running)
{
  g_snprintf (running->history, sizeof running->history, "%u", ++world.n_runs);
}

static guint64
redis_measure (ReplicaServer *server)
{
  const FakeData *data = &server->resource->node->data;

  return (guint64) data->n_rewrites << 40 | data->log.length;
}

static void
redis_examine (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings)
{
  *findings = (ReplicaFindings){ .is_usable = TRUE,
                                 .is_restored = redis_measure (server) < (marker->stamp != 0 ? marker->extent : 1),
                                 .was_run_outside = server->resource->node->data.was_opened,
                                 .can_extend = TRUE };
}

static gboolean
redis_start (ReplicaServer *server, GError **error)
{
  server->resource->node->data.is_usable = TRUE;
  if (!fake_postgresql.start (server, error))
    return FALSE;
  begin_history (&server->resource->node->server);
  return TRUE;
}

static gboolean
redis_stop (ReplicaServer *server, GError **error)
{
  return world_step (server->resource, error) && replica_server_end (server, server->driver->stop_signal, error);
}

static gboolean
redis_read (ReplicaServer *server, const char *name, ReplicaReading *reading, GError **error)
{
  if (!fake_postgresql.read (server, name, reading, error))
    return FALSE;
  if (reading->has_restarted)
    reading->position = 0;
  reading->replayed = reading->position;
  reading->durable = 0;
  reading->has_restarted = FALSE;
  return TRUE;
}

static gboolean
redis_copy (ReplicaServer *server, const char *primary, ReplicaDisposal disposal, GError **error)
{
  FakeNode *node = server->resource->node;

  if (!fake_postgresql.check_room (server, error) || !redis_stop (server, error))
    return FALSE;
  world.counts.copies++;
  fake_data_replace (node, world_find_node (primary), disposal != REPLICA_DISPOSAL_DISCARD);
  node->data = (FakeData){ .is_empty = TRUE };
  return world_step (server->resource, error);
}

static gboolean
redis_promote (ReplicaServer *server, const ReplicaRule *rule, gboolean is_planned, guint64 *start, GError **error)
{
  FakeNode *node = server->resource->node;
  ReplicaRule guarded = { rule->nodes, MAX (rule->copies, 1) };
  ReplicaReading own;

  if (!redis_read (server, NULL, &own, error) || !server->driver->enforce (server, &guarded, error)
      || !fake_postgresql.follow (server, NULL, error))
    return FALSE;
  *start = own.position;
  if (node->server.run != 0)
    {
      begin_history (&node->server);
      node->server.streamed_at = fiber_now ();
      node->server.answered = node->data.log.length;
      node->server.is_primary = TRUE;
    }
  return world_step (server->resource, error);
}

static gboolean
is_awaited (const FakeNode *primary, const FakeNode *node)
{
  return (world.successor != NULL ? node == world.successor : fake_data_has_sender (primary, node))
         && node->data.log.length < primary->data.log.length;
}

/* A demoted server supplies no replica any more. */
static gboolean
redis_demote (ReplicaServer *server, guint64 *end, GError **error)
{
  FakeNode *primary = server->resource->node;
  gint64 deadline = fiber_now () + REPLICA_TIMEOUT;
  ReplicaReading own;

  if (!world_step (server->resource, error))
    return FALSE;
  primary->server.is_paused = TRUE;
  if (!redis_read (server, NULL, &own, error))
    return FALSE;
  FOR_EACH_NODE (node)
    while (is_awaited (primary, node) && world_lasts (deadline))
      if (!replica_server_pause (server, POLL_MS, error))
        return FALSE;
  if (!world_step (server->resource, error))
    return FALSE;
  primary->server.is_primary = primary->server.is_paused = FALSE;
  FOR_EACH_NODE (node)
    {
      primary->server.senders[node->index].heard_at = 0;
      if (node->server.upstream == primary)
        node->server.upstream_run = 0;
    }
  *end = own.position;
  return TRUE;
}

const ReplicaDriver *
fake_driver_get (void)
{
  static ReplicaDriver redis;

  redis = fake_postgresql;
  redis.has_log = FALSE;
  redis.find_end = NULL;
  redis.is_stranded = NULL;
  redis.keep_log = NULL;
  redis.rewind = NULL;
  redis.examine = redis_examine;
  redis.measure = redis_measure;
  redis.start = redis_start;
  redis.stop = redis_stop;
  redis.read = redis_read;
  redis.copy = redis_copy;
  redis.promote = redis_promote;
  redis.demote = redis_demote;
  return world.is_redis ? &redis : &fake_postgresql;
}
