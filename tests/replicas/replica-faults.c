/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-attributes.h"
#include "fake-coordinator.h"
#include "fake-data.h"
#include "replica-faults.h"

#define KEPT_ENTRIES 12U

static const struct
{
  const char *name;
  gsize offset; /* in FakeFaults */
} lasting[] = {
  { "loses cable 0", G_STRUCT_OFFSET (FakeFaults, cable[0]) },
  { "loses cable 1", G_STRUCT_OFFSET (FakeFaults, cable[1]) },
  { "has its port closed in network 0", G_STRUCT_OFFSET (FakeFaults, port[0]) },
  { "has its port closed in network 1", G_STRUCT_OFFSET (FakeFaults, port[1]) },
  { "has a server that hangs", G_STRUCT_OFFSET (FakeFaults, hang) },
  { "lags", G_STRUCT_OFFSET (FakeFaults, lag) },
  { "lags", G_STRUCT_OFFSET (FakeFaults, lag) },
  { "gets errors", G_STRUCT_OFFSET (FakeFaults, errors) },
  { "is slow", G_STRUCT_OFFSET (FakeFaults, slowness) },
  { "restarts clusterd", G_STRUCT_OFFSET (FakeFaults, service) },
  { "has a full disk", G_STRUCT_OFFSET (FakeFaults, disk) },
  { "is drained", G_STRUCT_OFFSET (FakeFaults, drain) },
  { "may not be the primary", G_STRUCT_OFFSET (FakeFaults, ban) },
  { "cannot serve clients", G_STRUCT_OFFSET (FakeFaults, address) },
};

static void
close_port (FakeNode *node, gint64 until)
{
  world_tell (node, "has its port closed");
  node->until.port[0] = node->until.port[1] = until;
}

static void
power_off (FakeNode *node)
{
  node->until.power = FOREVER;
  world_cut_power (node);
}

static void
strike_once (FakeNode *node, gint64 until)
{
  switch (draw (0, 9))
    {
    case 0:
    case 1:
      world_cut_power (node);
      break;
    case 2:
      world_tell (node, "loses its server");
      node->server = (FakeServer){ 0 };
      break;
    case 3:
      world_tell (node, "loses its monitor");
      world_kill_monitor (node);
      break;
    case 4:
      world_tell (node, "is isolated");
      node->until.cable[0] = node->until.cable[1] = until;
      break;
    case 5:
      close_port (node, until);
      break;
    case 6:
      world_tell (node, "recycles its log");
      node->data.oldest = MAX (node->data.log.length, KEPT_ENTRIES) - KEPT_ENTRIES;
      break;
    case 7:
      /* The power fails in the middle of the switchover. */
      node->crash_countdown = draw (1, 150);
      fake_coordinator_switch_over (node == world.owner ? replica_faults_pick_node () : node);
      break;
    default:
      fake_coordinator_switch_over (node);
    }
}

/* These faults matter only if a lost machine is not powered off. */
static void
strike_unfenced (FakeNode *node, gint64 until)
{
  switch (draw (0, 4))
    {
    case 0:
      world_pause (node);
      break;
    case 1:
      node->until.stumble = until;
      break;
    case 2:
      world_tell (node, "loses its membership");
      node->until.membership = until;
      break;
    default:
      node->pause_countdown = draw (1, chance (50) ? 400 : 60);
    }
}

static void
set_marker (FakeNode *node, const char *text)
{
  g_hash_table_insert (node->files, g_strdup (MARKER_PATH), g_strdup (text));
}

/* A restore is recognized only if the marker was written after the backup. */
static void
restore (FakeNode *node, const FakeNode *source)
{
  g_autofree char *path = g_strconcat (STATE_DIRECTORY "/", REPLICA_MARKER_FILE, NULL);
  const char *text = g_hash_table_lookup (node->files, path);
  ReplicaMarker old, duplicate;

  replica_marker_parse (&old, source->backup_marker != NULL ? source->backup_marker : "");
  replica_marker_parse (&duplicate, text != NULL ? text : "");
  if (old.stamp == 0 || old.stamp >= duplicate.stamp)
    return;
  world_cut_power (node);
  world_tell (node, "is restored from a backup of %s", source->name);
  node->data = source->backup;
  set_marker (node, source->backup_marker);
}

FakeNode *
replica_faults_pick_node (void)
{
  return &world.nodes[draw (0, world.n_nodes - 1)];
}

void
replica_faults_strike (void)
{
  FakeNode *node = world.owner != NULL && chance (35) ? world.owner : replica_faults_pick_node ();
  gint64 duration = draw_time (500, chance (50) ? 40000 : 8000);
  guint kind = draw (0, G_N_ELEMENTS (lasting) - 1);

  if (world.is_unfenced && chance (40))
    {
      strike_unfenced (node, fiber_now () + duration);
      return;
    }
  if (chance (50))
    {
      strike_once (node, fiber_now () + duration);
      return;
    }
  world_tell (node, "%s for %d s", lasting[kind].name, (int) (duration / G_TIME_SPAN_SECOND));
  G_STRUCT_MEMBER (gint64, &node->until, lasting[kind].offset) = fiber_now () + duration;
}

void
replica_faults_force_quorum (FakeNode *node, GHashTable *old)
{
  world_tell (node, "has its quorum forced");
  FOR_EACH_NODE (each)
    {
      each->until = (FakeFaults){ .power = each != node ? fiber_now () + draw_time (0, 60000) : 0 };
      world_cut_power (each);
    }
  fake_attributes_force_quorum (old);
}

void
replica_faults_damage (GHashTable *old)
{
  FakeNode *node = replica_faults_pick_node ();
  guint kind = draw (0, 5), n_other_copies = 0;

  FOR_EACH_NODE (other)
    n_other_copies += other != node && other->data.is_usable && !other->data.is_empty;
  if (kind == 0 && n_other_copies > 0)
    {
      world_cut_power (node);
      world_tell (node, "is emptied");
      node->data = (FakeData){ 0 };
      set_marker (node, NULL);
    }
  else if (kind == 1)
    replica_faults_force_quorum (node, old);
  else if (kind == 2 && !world.is_redis && node->server.run != 0 && !node->server.is_primary)
    {
      world_tell (node, "cannot replay any further");
      node->server.damaged_at = node->server.replayed;
    }
  else
    restore (node, chance (70) ? node : replica_faults_pick_node ());
}

void
replica_faults_take_backups (void)
{
  FOR_EACH_NODE (node)
    {
      node->backup = node->data;
      g_free (node->backup_marker);
      node->backup_marker = g_strdup (g_hash_table_lookup (node->files, MARKER_PATH));
    }
}

static void
roll_back (FakeNode *node)
{
  g_autofree char *path = g_strconcat (STATE_DIRECTORY "/", REPLICA_MARKER_FILE, NULL);

  world_cut_power (node);
  world_tell (node, "is rolled back to a snapshot");
  world.was_rolled_back = TRUE;
  node->data = node->backup;
  set_marker (node, node->backup_marker);
  g_hash_table_insert (node->files, g_steal_pointer (&path), g_strdup (node->backup_marker));
}

void
replica_faults_lose_confirmations (void)
{
  FakeNode *primary = world.owner;
  FakeNode *witness = &world.nodes[(primary->index + draw (1, world.n_nodes - 1)) % world.n_nodes];
  guint kind = draw (0, 2);

  replica_faults_take_backups ();
  FOR_EACH_NODE (node)
    if (node != witness && chance (80))
      node->until.lag = FOREVER;
  if (kind == 0)
    witness->server.damaged_at = witness->server.replayed;
  /* By then the primary's marker says that later commits were acknowledged. */
  fiber_sleep (SECONDS (8));
  witness->until.lag = FOREVER;
  if (kind == 1)
    restore (witness, witness);
  else if (kind == 2)
    roll_back (witness);
  witness->until.power = 0;
  fiber_sleep (draw_time (0, 5000));
  power_off (primary);
  fiber_sleep (SECONDS (30));
}

/* Of three nodes, a replica that is ahead has the only other copy of a commit, so it must be within reach. */
static void
hinder_replica (FakeNode *node)
{
  guint kind = draw (0, 3);

  if (kind == 0 && world.n_nodes > 3)
    power_off (node);
  else if (kind <= 2)
    {
      world_tell (node, "may not be the primary");
      node->until.ban = FOREVER;
    }
  if (kind != 1)
    return;
  close_port (node, FOREVER);
  if (world.n_nodes == 3)
    node->until.lag = FOREVER;
}

/* The role stays vacant until the replicas' earlier scores have expired. */
static void
delay_promotion (gint64 lost_at)
{
  gint64 until = MAX (lost_at, fiber_now () + REPLICA_TIMEOUT) + SECONDS (5);

  FOR_EACH_NODE (node)
    node->until.ban = MAX (node->until.ban, until);
}

void
replica_faults_lose_primary (void)
{
  FakeNode *primary = world.owner;
  FakeNode *other = &world.nodes[(primary->index + draw (1, world.n_nodes - 1)) % world.n_nodes];
  guint kind = draw (0, 3);
  gboolean has_firewall = world.n_networks > 1 && chance (30);

  /* With Redis, whatever only one node has may have been acknowledged, and only a primary can send it. */
  if (world.is_redis && kind != 0)
    kind = 3;
  if (world.n_nodes > 2 && !world.is_redis)
    hinder_replica (other);
  if (other->until.lag == FOREVER)
    fiber_sleep (SECONDS (2));
  FOR_EACH_NODE (node)
    {
      if (chance (40) && other->until.lag != FOREVER)
        node->until.lag = fiber_now () + SECONDS (4);
      if (has_firewall)
        node->until.port[0] = FOREVER;
    }
  fiber_sleep (draw_time (0, 2000));
  world_tell (primary, "is lost in way %u%s", kind, has_firewall ? "; network 0 is closed for the database" : "");
  if (kind == 0)
    primary->until.cable[0] = FOREVER;
  else if (kind == 1)
    close_port (primary, FOREVER);
  /* The primary does not go on alone before the cluster has had time to notice. */
  if (kind == 1 && (!world.is_redis || g_str_equal (world.mode, "strict")))
    fiber_sleep (draw_time (0, 30000));
  primary->until.address = FOREVER;
  if (kind > 1)
    {
      fiber_sleep (kind == 2 ? draw_time (0, 1500) : 0);
      power_off (primary);
      primary->fence_at = fiber_now () + draw_time (1000, 25000);
      if (kind == 2)
        delay_promotion (primary->fence_at);
    }
  fiber_sleep (SECONDS (2));
  other->until.lag = 0;
}

void
replica_faults_depose (void)
{
  FakeNode *primary = world.owner;

  /* The primary then has a reason to write the record. */
  if (chance (40))
    {
      FOR_EACH_NODE (node)
        if (node != primary && chance (70))
          node->until.cable[0] = node->until.cable[1] = fiber_now () + draw_time (20000, 25000);
      primary->until.stumble = fiber_now () + SECONDS (25);
      fiber_sleep (SECONDS (22));
    }
  world_tell (primary, "loses its membership");
  primary->until.membership = fiber_now () + draw_time (2000, 20000);
  while (world.owner == primary && world_lasts (primary->until.membership))
    fiber_sleep (draw_time (1, 100));
  for (guint n = draw (0, 4); n > 0; n--)
    {
      FakeNode *node = replica_faults_pick_node ();

      if (chance (25))
        close_port (node, fiber_now () + SECONDS (20));
      else
        strike_unfenced (node, fiber_now () + draw_time (500, 20000));
      fiber_sleep (draw_time (0, 300));
    }
  fiber_sleep (draw_time (5000, 40000));
}

void
replica_faults_heal (void)
{
  world_tell (NULL, "all faults end");
  FOR_EACH_NODE (node)
    {
      gint64 boot_at = fiber_now () + draw_time (0, 5000);

      node->until = (FakeFaults){ .power = MIN (node->until.power, boot_at) };
      node->crash_countdown = node->pause_countdown = node->server.damaged_at = 0;
    }
}
