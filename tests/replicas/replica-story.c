/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-attributes.h"
#include "fake-coordinator.h"
#include "fake-data.h"
#include "fake-monitor.h"
#include "replica-drains.h"
#include "replica-faults.h"
#include "replica-instance.h"
#include "replica-restarts.h"
#include "replica-story.h"

#define PERIODS 3
#define POLL (SECONDS (1) / 4)
/* A node whose promotion has failed is skipped for up to a minute, and a copy is retried after a growing pause. */
#define RECOVERY_LIMIT SECONDS (240)
#define TAKEOVER_LIMIT SECONDS (75)
#define ALONE_LIMIT SECONDS (56)
#define REPORT_LIMIT SECONDS (7)
#define OPERATOR_PATIENCE SECONDS (20)

static gboolean
is_serving (gint64 since)
{
  return world.is_promoted && world.owner->server.is_primary && world.acknowledged_at > since;
}

static gboolean
is_healthy (gint64 since)
{
  guint copies = g_str_equal (world.mode, "asynchronous") ? 0 : world.n_nodes / 2;

  if (!is_serving (MAX (since, fiber_now () - SECONDS (1))) || world.record->rule.copies != copies
      || world.demoting != NULL)
    return FALSE;
  FOR_EACH_NODE (node)
    if (!fake_monitor_is_online (node)
        || (node != world.owner
            && !(world_lasts (node->server.streamed_at + SECONDS (1))
                 && replica_rule_contains (&world.record->rule, node->name)
                 && g_str_equal (node->server.history, world.record->history)
                 && node->server.replayed + 10 > world.acknowledged.length
                 && fake_attributes_get_score (node) == REPLICA_SCORE_READY)))
      return FALSE;
  return TRUE;
}

/* The operator does only what a problem recommends. */
static void
call_operator (void)
{
  guint first = replica_faults_pick_node ()->index;

  for (guint i = 0; i < world.n_nodes; i++)
    {
      FakeNode *node = &world.nodes[(first + i) % world.n_nodes];

      if (fake_monitor_is_online (node) && node->monitor->advice != NULL)
        {
          fake_monitor_order (node, FAKE_ORDER_ADVICE);
          return;
        }
    }
}

static void
recover (gboolean has_operator)
{
  gint64 began = fiber_now (), called_at = began;

  replica_faults_heal ();
  for (guint n_healthy = 0; n_healthy < 12 && world.violation == NULL;
       n_healthy = is_healthy (began) ? n_healthy + 1 : 0)
    {
      if (fiber_now () > began + RECOVERY_LIMIT)
        world_violate ("the database has not recovered after the faults had ended");
      if (has_operator && fiber_now () > called_at + OPERATOR_PATIENCE)
        {
          FOR_EACH_NODE (node)
            if (node->monitor != NULL)
              node->monitor->advice = NULL;
          fiber_sleep (SECONDS (3));
          call_operator ();
          called_at = fiber_now ();
        }
      fiber_sleep (POLL);
    }
  world.forced_nodes = 0;
  world.was_rolled_back = FALSE;
  if (world.violation == NULL)
    world_tell (NULL, "the database is healthy");
}

static void
suffer_faults (gboolean has_damage)
{
  g_autoptr (GHashTable) old = fake_attributes_copy (world.attributes);

  replica_faults_take_backups ();
  for (guint n = draw (4, 14); n > 0 && world.violation == NULL; n--)
    {
      fiber_sleep (draw_time (0, chance (50) ? 8000 : 1000));
      if (has_damage && chance (25))
        replica_faults_damage (old);
      else
        replica_faults_strike ();
    }
  fiber_sleep (draw_time (0, 15000));
  recover (has_damage);
}

static void
lose_primary (void)
{
  g_autoptr (GHashTable) old = fake_attributes_copy (world.attributes);
  FakeNode *lost = world.owner;
  gboolean forces_quorum = chance (20);
  gint64 began;

  replica_faults_lose_primary ();
  for (began = fiber_now (); world.violation == NULL; fiber_sleep (POLL))
    if (world.owner != lost && is_serving (fiber_now () - POLL))
      break;
    else if (fiber_now () > began + TAKEOVER_LIMIT)
      world_violate ("a majority of the replicas has every acknowledged commit, and none has taken over");
  if (forces_quorum)
    {
      replica_faults_force_quorum (lost, old);
      fiber_sleep (SECONDS (40));
    }
  recover (forces_quorum);
}

/* Only the replicas are shut out, so no failover comes. */
static void
shut_replicas_out (void)
{
  FakeNode *primary = world.owner;

  world_tell (primary, "has its port closed for the replicas");
  primary->until.port[0] = primary->until.port[1] = FOREVER;
  fiber_sleep (ALONE_LIMIT);
  if (!is_serving (fiber_now () - SECONDS (2)))
    world_violate ("the primary has not continued without its replicas");
  recover (FALSE);
}

/* No replica ever connects to the new primary, so its very first commit waits. */
static void
promote_without_replicas (void)
{
  FakeNode *lost = world.owner;
  gint64 since = fiber_now ();

  world_tell (lost, "loses power, and all ports are closed");
  lost->until.power = FOREVER;
  world_cut_power (lost);
  FOR_EACH_NODE (node)
    node->until.port[0] = node->until.port[1] = FOREVER;
  while ((world.owner == lost || !world.is_promoted) && world_lasts (since + TAKEOVER_LIMIT))
    fiber_sleep (POLL);
  since = fiber_now ();
  fiber_sleep (REPORT_LIMIT);
  if (world.is_promoted && world.acknowledged_at < since && !world.owner->monitor->is_stalled)
    world_violate ("the first commits of a new primary wait, and it reports no stall");
  recover (FALSE);
}

/* The commits that the last primary takes by hand must be served afterwards. Those of a replica must be kept. */
static void
start_by_hand (void)
{
  FakeNode *primary = world.owner, *node = chance (50) ? primary : replica_faults_pick_node ();
  FakeLog *log = &node->data.log;

  world.is_offline = TRUE;
  FOR_EACH_NODE (each)
    while (each->monitor->state != FAKE_STATE_STOPPED)
      fiber_sleep (POLL);
  world_tell (node, "takes a commit outside the cluster");
  fake_data_append (node, fake_log_get_timeline (log) + (node != primary ? 1 : 0));
  node->data.was_writable = node->data.was_opened = TRUE;
  world.entries[log->entries[log->length - 1]].was_acknowledged = TRUE;
  if (node == primary)
    fake_data_acknowledge (node, log->length);
  world.is_offline = FALSE;
  recover (node != primary);
}

/* Returns whether several nodes have data, so that the operator must choose. */
static gboolean
install (void)
{
  static const char *const modes[] = { "synchronous", "synchronous", "synchronous", "strict", "asynchronous" };
  static const guint sizes[] = { 2, 3, 3, 3, 4, 5 };
  guint n_with_data = 0;

  world.mode = modes[draw (0, G_N_ELEMENTS (modes) - 1)];
  world.n_nodes = sizes[draw (0, G_N_ELEMENTS (sizes) - 1)];
  world.n_networks = draw (1, NETWORKS_MAX);
  world.is_redis = chance (25);
  world.is_unfenced = !world.is_redis && !g_str_equal (world.mode, "asynchronous") && chance (50);
  world.has_unlogged = !world.is_redis && chance (30);
  world.attributes = fake_attributes_new ();
  world_tell (NULL, "%s on %u nodes, %u networks, %s, %s", world.is_redis ? "Redis" : "PostgreSQL", world.n_nodes,
              world.n_networks, world.mode, world.is_unfenced ? "unfenced" : "fenced");
  FOR_EACH_NODE (node)
    {
      node->index = (guint) (node - world.nodes);
      g_snprintf (node->name, sizeof node->name, "n%u", node->index + 1);
      node->files = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
      node->until.power = fiber_now () + draw_time (0, 3000);
      node->data = (FakeData){ .system = node->index + 1, .is_usable = TRUE, .was_writable = TRUE };
      node->data.is_empty = !chance (n_with_data == 0 ? 30 : 10);
      fake_data_append (node, 1);
      if (!node->data.is_empty)
        fake_data_acknowledge (node, 1);
      n_with_data += node->data.is_empty ? 0 : 1;
    }
  return n_with_data > 1;
}

static void
run_period (void)
{
  guint kind = draw (0, 9);

  if (world.is_unfenced && chance (40))
    {
      replica_faults_depose ();
      recover (FALSE);
    }
  else if (kind == 0)
    start_by_hand ();
  else if (kind == 1 && !world.is_redis)
    {
      replica_faults_lose_confirmations ();
      recover (TRUE);
    }
  else if (kind <= 4 && !g_str_equal (world.mode, "asynchronous")
           && (world.n_nodes > 2 || g_str_equal (world.mode, "synchronous")))
    lose_primary ();
  else
    suffer_faults (kind >= 8);
}

static void
stop_cleanly (void)
{
  if (world.violation == NULL && world.has_unlogged)
    {
      replica_restarts_keep_unlogged ();
      recover (FALSE);
    }
  if (world.violation == NULL && !world.is_redis && g_str_equal (world.mode, "synchronous") && chance (10))
    {
      replica_restarts_confirm_collation ();
      recover (FALSE);
    }
}

char *
replica_story_run (guint32 seed, gboolean is_verbose, FakeCounts *counts)
{
  gboolean has_conflict;

  fiber_begin (seed);
  world = (FakeWorld){ .is_verbose = is_verbose, .counts = *counts };
  has_conflict = install ();
  fake_coordinator_start ();
  if (chance (30))
    {
      FOR_EACH_NODE (node)
        node->until.errors = fiber_now () + SECONDS (15);
      replica_faults_pick_node ()->crash_countdown = draw (1, 400);
      fiber_sleep (SECONDS (15));
    }
  for (guint n = chance (30) ? draw (1, 4) : 0; n > 0; n--)
    {
      fiber_sleep (draw_time (0, 5000));
      replica_faults_strike ();
    }
  recover (has_conflict);
  for (guint i = 0; i < PERIODS && world.violation == NULL; i++)
    run_period ();
  stop_cleanly ();
  if (world.violation == NULL && chance (30))
    {
      replica_drains_run ();
      recover (FALSE);
    }
  if (world.violation == NULL && !world.is_redis && g_str_equal (world.mode, "synchronous") && chance (10))
    shut_replicas_out ();
  if (world.violation == NULL && world.n_nodes > 2 && !g_str_equal (world.mode, "asynchronous") && chance (10))
    promote_without_replicas ();
  fake_coordinator_stop ();
  FOR_EACH_NODE (node)
    {
      g_hash_table_unref (node->files);
      g_free (node->backup_marker);
    }
  g_hash_table_unref (world.attributes);
  g_clear_pointer (&world.record, replica_record_free);
  *counts = world.counts;
  return world.violation;
}
