/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-data.h"

#define CLIENTS 6

static FakeEntry *
get_last (const FakeLog *log)
{
  return &world.entries[log->length > 0 ? log->entries[log->length - 1] : 0];
}

static void
store (FakeNode *node, guint16 entry)
{
  node->data.log.entries[node->data.log.length++] = entry;
  world.entries[entry].holders |= 1U << node->index;
}

static void
check_record (void)
{
  guint holders = get_last (&world.acknowledged)->holders, copies = 0;

  FOR_EACH_NODE (node)
    copies += replica_rule_contains (&world.record->rule, node->name) && (holders & 1U << node->index) != 0;
  if (!world.is_redis && world.acknowledged.length > 0 && copies < world.record->rule.copies)
    world_violate ("the record promises %u copies of an acknowledged commit, and only %u had it",
                   world.record->rule.copies, copies);
}

static gboolean
is_confirmed (const FakeNode *primary, guint length)
{
  guint copies = 0;

  FOR_EACH_NODE (node)
    copies += (primary->server.rule_nodes & 1U << node->index) != 0 && fake_data_has_sender (primary, node)
              && (world.is_redis || primary->server.senders[node->index].confirmed >= length);
  return copies >= primary->server.rule_copies;
}

/* A confirmation may reach a deposed primary late. The commit is then part of what its successor began with. */
static gboolean
is_inherited (const FakeNode *node, guint length)
{
  return node->is_deposed && world.record != NULL && world.record->generation > node->server.generation
         && length <= world.promoted.length && world.promoted.entries[length - 1] == node->data.log.entries[length - 1];
}

/* Clients reach every server, also one that is partitioned or has no address. */
static void
serve_clients (FakeNode *node)
{
  FakeServer *server = &node->server;

  if (world.is_redis && !is_confirmed (node, 0))
    return;
  if (node->data.log.length - server->answered < CLIENTS && world.n_entries < ENTRIES_MAX * 3 / 4 && chance (30))
    fake_data_append (node, fake_log_get_timeline (&node->data.log));
  while (server->answered < node->data.log.length && is_confirmed (node, server->answered + 1))
    {
      if (is_inherited (node, server->answered + 1))
        {
          if (++server->answered > world.acknowledged.length)
            fake_data_acknowledge (node, server->answered);
          continue;
        }
      if (world.record == NULL || (!world.is_redis && world.record->generation != server->generation)
          || !g_str_equal (world.record->primary, node->name))
        world_violate ("%s has acknowledged a commit, and the record does not name it", node->name);
      else if (!fake_log_is_prefix (&world.acknowledged, &node->data.log))
        world_violate ("%s serves clients without an acknowledged commit", node->name);
      fake_data_acknowledge (node, ++server->answered);
      node->data.is_empty = FALSE;
      world.acknowledged_at = fiber_now ();
      world.counts.acknowledged++;
      if (world.record != NULL)
        check_record ();
    }
}

static void
synchronize_redis (FakeNode *node, const FakeNode *primary)
{
  if (node->server.streamed_at == 0 || !fake_log_is_prefix (&node->data.log, &primary->data.log))
    {
      fake_data_replace (node, primary, FALSE);
      node->data.n_rewrites++;
    }
  g_strlcpy (node->server.history, primary->server.history, sizeof node->server.history);
}

static void
stream (FakeNode *node)
{
  FakeServer *server = &node->server;
  FakeNode *upstream = server->upstream;
  FakeLog *log = &node->data.log;
  FakeSender *sender = &upstream->server.senders[node->index];

  if (!fake_data_serves (upstream) || !world_has_path (node, upstream, server->network)
      || (server->upstream_run != upstream->server.run && (upstream->server.is_closing || !chance (30))))
    return;
  if (world.is_redis && !upstream->server.is_primary)
    return;
  if (world.is_redis)
    synchronize_redis (node, upstream);
  else if (!fake_log_is_prefix (log, &upstream->data.log) || log->length < upstream->data.oldest)
    {
      if (upstream->server.is_primary && server->generation == upstream->server.generation
          && !fake_log_is_prefix (log, &upstream->data.log))
        world_violate ("%s follows the primary %s, from which it has diverged", node->name, upstream->name);
      server->upstream_run = 0;
      return;
    }
  if (server->upstream_run != upstream->server.run)
    *sender = (FakeSender){ .generation = server->generation };
  server->upstream_run = upstream->server.run;
  server->streamed_at = sender->heard_at = fiber_now ();
  if (world_lasts (node->until.lag))
    return;
  for (guint n = chance (70) ? draw (1, 30) : 0; n > 0 && log->length < upstream->data.log.length; n--)
    store (node, upstream->data.log.entries[log->length]);
  node->data.is_empty &= upstream->data.is_empty;
  if (chance (70))
    sender->confirmed = log->length;
}

gboolean
fake_log_is_prefix (const FakeLog *prefix, const FakeLog *log)
{
  guint length = prefix->length;

  return length == 0 || (length <= log->length && prefix->entries[length - 1] == log->entries[length - 1]);
}

guint
fake_log_get_timeline (const FakeLog *log)
{
  return get_last (log)->timeline;
}

void
fake_data_append (FakeNode *node, guint timeline)
{
  g_assert (world.n_entries + 1 < ENTRIES_MAX);
  world.entries[++world.n_entries].timeline = timeline;
  store (node, (guint16) world.n_entries);
}

void
fake_data_acknowledge (FakeNode *node, guint length)
{
  FakeLog *log = &world.acknowledged;

  if (!fake_log_is_prefix (log, &node->data.log))
    log->length = 0;
  for (; log->length < length; log->length++)
    {
      log->entries[log->length] = node->data.log.entries[log->length];
      world.entries[log->entries[log->length]].was_acknowledged = TRUE;
    }
}

void
fake_data_replace (FakeNode *node, const FakeNode *source, gboolean is_kept)
{
  const FakeLog *theirs = &source->data.log;
  FakeLog *own = &node->data.log;

  for (guint i = 0; i < own->length && !is_kept; i++)
    if (world.entries[own->entries[i]].was_acknowledged
        && (i >= theirs->length || theirs->entries[i] != own->entries[i]))
      world_violate ("%s has discarded an acknowledged commit that the primary lacks", node->name);
  for (own->length = 0; own->length < theirs->length;)
    store (node, theirs->entries[own->length]);
}

gboolean
fake_data_serves (const FakeNode *node)
{
  return node->server.run != 0 && !world_lasts (node->server.ready_at) && !world_lasts (node->until.hang)
         && !world_lasts (node->until.pause);
}

/* A machine that is unreachable closes no connection. */
gboolean
fake_data_is_streaming (const FakeNode *node)
{
  const FakeServer *server = &node->server;

  return server->upstream_run != 0 && world_lasts (server->streamed_at + REPLICA_TIMEOUT)
         && (server->upstream_run == server->upstream->server.run
             || !world_has_path (node, server->upstream, server->network));
}

gboolean
fake_data_has_sender (const FakeNode *primary, const FakeNode *node)
{
  const FakeSender *sender = &primary->server.senders[node->index];

  return sender->generation == primary->server.generation && world_lasts (sender->heard_at + REPLICA_TIMEOUT);
}

void
fake_data_note_record (FakeNode *writer, const char *text)
{
  g_autoptr (ReplicaRecord) previous = g_steal_pointer (&world.record);

  world.record = replica_record_parse (text);
  if (writer != world.owner && !writer->is_deposed)
    world_violate ("%s has written the record without the primary role", writer->name);
  if (previous != NULL && previous->generation > world.record->generation)
    world_violate ("%s has replaced the record of a later generation", writer->name);
  if (previous == NULL || previous->generation != world.record->generation)
    {
      gboolean is_forced = world.record->base == world.record->generation;
      gboolean is_failover = previous != NULL && previous->end == 0 && !g_str_equal (previous->primary, writer->name);

      world.promoted = writer->data.log;
      world.counts.unfenced += is_failover && world_find_node (previous->primary)->server.is_primary;
      /* What is lost then must still be set aside. */
      if ((world.was_rolled_back || (world.is_redis && is_failover))
          && !fake_log_is_prefix (&world.acknowledged, &writer->data.log))
        world.acknowledged.length = 0;
      if (is_forced && (world.forced_nodes & 1U << writer->index) != 0)
        {
          if (!fake_log_is_prefix (&world.acknowledged, &writer->data.log))
            world.acknowledged.length = 0;
          world.counts.forced++;
        }
      else if (!fake_log_is_prefix (&world.acknowledged, &writer->data.log))
        world_violate ("%s was promoted without an acknowledged commit", writer->name);
      else if (previous != NULL && !g_str_equal (previous->primary, writer->name))
        (*(previous->end != 0 ? &world.counts.switchovers : &world.counts.failovers))++;
    }
  /* A seal repeats the rule that it finds, which is outdated after a forced quorum. */
  if (!world.record->is_sealed)
    check_record ();
}

void
fake_data_tick (void)
{
  FOR_EACH_NODE (node)
    {
      FakeServer *server = &node->server;

      if (server->is_primary && node != world.owner && !node->is_deposed)
        world_violate ("%s is writable without the primary role", node->name);
      if (!fake_data_serves (node))
        continue;
      if (server->is_primary && !server->is_closing && !server->is_paused)
        serve_clients (node);
      else if (server->upstream != NULL)
        stream (node);
      if (chance (80))
        server->replayed = server->damaged_at != 0 ? server->damaged_at : node->data.log.length;
    }
}
