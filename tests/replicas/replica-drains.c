/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-attributes.h"
#include "fake-monitor.h"
#include "replica-drains.h"
#include "replica-instance.h"

#define POLL (SECONDS (1) / 4)
#define STALL_LIMIT SECONDS (3)

static void
watch_commits (gint64 duration)
{
  for (gint64 end = fiber_now () + duration; fiber_now () < end && world.violation == NULL; fiber_sleep (POLL))
    if (fiber_now () > world.acknowledged_at + STALL_LIMIT)
      world_violate ("commits have stalled during a drain");
}

static void
let_fall_behind (FakeNode *node)
{
  world_tell (node, "falls behind");
  node->until.lag = fiber_now () + SECONDS (14);
  watch_commits (SECONDS (8));
  if (fake_attributes_get_score (node) >= REPLICA_SCORE_READY)
    world_violate ("a replica that lags is still the first choice for a switchover");
}

static void
change_mode_while_alone (void)
{
  const char *before = world.mode;
  gint64 since;

  /* Redis may count a replica that has left for this long. */
  watch_commits (REPLICA_TIMEOUT);
  world_tell (world.owner, "gets strict replication while it is alone");
  world.mode = "strict";
  fiber_sleep (STALL_LIMIT);
  since = fiber_now ();
  fiber_sleep (2 * STALL_LIMIT);
  if (world.acknowledged_at > since || !world.owner->monitor->has_outage)
    world_violate ("strict replication has not stopped the commits of a lone primary, or does not report that");
  world.mode = before;
  fiber_sleep (STALL_LIMIT);
  watch_commits (STALL_LIMIT);
  if (world.owner->monitor->has_outage)
    world_violate ("a primary that takes commits again still reports an outage");
}

void
replica_drains_run (void)
{
  FakeNode *last = &world.nodes[(world.owner->index + 1) % world.n_nodes];

  if (world.n_nodes > 2)
    let_fall_behind (last);
  for (guint i = world.n_nodes - 1; i > (g_str_equal (world.mode, "strict") ? 1 : 0) && world.violation == NULL; i--)
    {
      FakeNode *node = &world.nodes[(last->index + i - 1) % world.n_nodes];

      world_tell (node, "is drained");
      node->until.drain = FOREVER;
      while (node->monitor->state != FAKE_STATE_STOPPED && world.violation == NULL)
        watch_commits (POLL);
      watch_commits (STALL_LIMIT + SECONDS (1));
    }
  if (world.violation == NULL && !g_str_equal (world.mode, "strict"))
    change_mode_while_alone ();
}
