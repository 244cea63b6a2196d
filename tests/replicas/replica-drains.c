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
}
