/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-monitor.h"
#include "replica-restarts.h"

#define POLL (SECONDS (1) / 4)
#define TAKEOVER_LIMIT SECONDS (75)

static gboolean
await_commits (void)
{
  gint64 since = fiber_now ();

  while (!(world.is_promoted && world.acknowledged_at > since) && world_lasts (since + TAKEOVER_LIMIT))
    fiber_sleep (POLL);
  if (world.acknowledged_at <= since)
    world_violate ("no node has become the primary");
  return world.violation == NULL;
}

static void
power_off (FakeNode *node)
{
  node->until.power = FOREVER;
  world_cut_power (node);
}

/* The lost primary has log that no replica received. It must not take the next generation for its own future. */
static gboolean
fail_over_first (void)
{
  FOR_EACH_NODE (node)
    node->until.lag = fiber_now () + SECONDS (3);
  fiber_sleep (SECONDS (2));
  power_off (world.owner);
  if (!await_commits ())
    return FALSE;
  fiber_sleep (2 * REPLICA_TIMEOUT);
  return TRUE;
}

static void
expect_no_primary (const char *violation)
{
  guint64 generation = world.record->generation;

  fiber_sleep (SECONDS (40));
  if (world.record->generation != generation)
    world_violate ("%s", violation);
}

static void
shut_node_down (FakeNode *primary)
{
  world_tell (primary, "shuts down");
  primary->until.ban = FOREVER;
  while (world.owner == primary)
    fiber_sleep (POLL);
  power_off (primary);
  expect_no_primary ("a replica was promoted while the node with the unlogged tables was rebooting");
}

static void
take_offline (void)
{
  world_tell (NULL, "the group is taken offline");
  world.is_offline = TRUE;
  FOR_EACH_NODE (node)
    while (node->monitor != NULL && node->monitor->state != FAKE_STATE_STOPPED)
      fiber_sleep (POLL);
  world.is_offline = FALSE;
}

void
replica_restarts_keep_unlogged (void)
{
  gboolean has_successor = !g_str_equal (world.mode, "strict") || world.n_nodes > 3;
  FakeNode *primary;

  if (world.n_nodes > 2 && !g_str_equal (world.mode, "asynchronous") && chance (50) && !fail_over_first ())
    return;
  primary = world.owner;
  primary->data.has_unlogged_rows = TRUE;
  if (chance (50))
    take_offline ();
  else
    shut_node_down (primary);
  if (!primary->is_on && has_successor && !g_str_equal (world.mode, "asynchronous") && chance (30))
    {
      world_tell (NULL, "the loss of the unlogged tables is accepted");
      world.accepts_loss = TRUE;
      await_commits ();
      return;
    }
  primary->until = (FakeFaults){ 0 };
  if (await_commits () && (world.owner != primary || !primary->data.has_unlogged_rows))
    world_violate ("a clean restart of %s has emptied its unlogged tables", primary->name);
  world.counts.restarts++;
}

void
replica_restarts_confirm_collation (void)
{
  FakeNode *primary = world.owner, *chosen = &world.nodes[(primary->index + 1) % world.n_nodes];

  FOR_EACH_NODE (node)
    node->has_other_collation = node != primary;
  fiber_sleep (SECONDS (5));
  power_off (primary);
  expect_no_primary ("a copy with another collation was promoted without a confirmation");
  if (g_strcmp0 (chosen->monitor->advice, "accept-collation") != 0)
    world_violate ("no problem names the command that accepts another collation");
  fake_monitor_order (chosen, FAKE_ORDER_ADVICE);
  if (await_commits () && world.owner != chosen)
    world_violate ("the confirmation for %s has promoted %s", chosen->name, world.owner->name);
  FOR_EACH_NODE (node)
    node->has_other_collation = FALSE;
}
