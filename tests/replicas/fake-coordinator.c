/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-attributes.h"
#include "fake-coordinator.h"
#include "fake-data.h"
#include "fake-monitor.h"

#define TICK (50 * G_TIME_SPAN_MILLISECOND)

static Fiber *machines, *coordinator;
static GPtrArray *monitors;
static FakeNode *requested;

static void
declare_down (FakeNode *node)
{
  node->fence_at = 0;
  node->is_placed = FALSE;
  fake_attributes_forget (node);
  fake_monitor_release (node);
}

/* A machine that was paused does not know that its lease has ended, so its instance runs until some time after it has
 * rejoined. */
static void
watch_deposed (FakeNode *node)
{
  if (node->terminate_at == 0 && world_is_member (node))
    node->terminate_at = fiber_now () + draw_time (0, chance (25) ? 15000 : 1500);
  if (node->monitor != NULL && (node->terminate_at == 0 || world_lasts (node->terminate_at) || !world_is_member (node)))
    return;
  world_tell (node, "ends its deposed instance");
  world_kill_monitor (node);
  node->is_deposed = FALSE;
  node->terminate_at = 0;
}

static void
watch_machine (FakeNode *node)
{
  if (node->is_deposed)
    watch_deposed (node);
  if (node->is_deposed)
    return;
  if (!node->is_on && !world_lasts (node->until.power))
    {
      world_tell (node, "boots");
      declare_down (node);
      node->is_on = TRUE;
    }
  if (node->is_on && node->monitor == NULL)
    {
      fake_monitor_release (node);
      node->monitor = fake_monitor_new (node);
      g_ptr_array_add (monitors, node->monitor);
    }
  if (world_is_member (node))
    {
      node->fence_at = 0;
      node->is_placed = !world_lasts (node->until.drain) || node->monitor->state != FAKE_STATE_STOPPED;
    }
  else if (node->fence_at == 0 && node->is_placed)
    node->fence_at = fiber_now () + draw_time (1000, chance (25) ? 20000 : 5000);
  else if (node->fence_at != 0 && !world_lasts (node->fence_at))
    {
      world_tell (node, world.is_unfenced ? "is given up without fencing" : "is fenced");
      node->is_deposed = world.is_unfenced;
      if (!world.is_unfenced)
        world_cut_power (node);
      declare_down (node);
    }
}

static gpointer
run_machines (gpointer unused)
{
  while (!world.is_over)
    {
      FOR_EACH_NODE (node)
        watch_machine (node);
      fake_data_tick ();
      fiber_sleep (TICK);
    }
  return NULL;
}

static gboolean
are_orders_done (gconstpointer unused)
{
  FOR_EACH_NODE (node)
    if (node->monitor != NULL && node->monitor->orders.length > 0
        && (node == world.owner || fake_monitor_is_online (node)))
      return FALSE;
  return TRUE;
}

static void
act (FakeNode *node, FakeOrderKind kind, ClusterNotifyAction action)
{
  const ClusterResource *monitor = node->monitor;

  fake_monitor_notify_all (CLUSTER_NOTIFY_PRE, action);
  fiber_wait (are_orders_done, NULL, FOREVER);
  if (node->monitor == monitor && fake_monitor_is_online (node))
    {
      if (kind == FAKE_ORDER_PROMOTE)
        {
          world_tell (node, "gets the primary role");
          world.owner = node;
        }
      fake_monitor_order (node, kind);
      fiber_wait (are_orders_done, NULL, FOREVER);
    }
  fake_monitor_notify_all (CLUSTER_NOTIFY_POST, action);
}

static gboolean
is_candidate (const FakeNode *node)
{
  return node != world.owner && fake_monitor_is_online (node) && fake_attributes_get_score (node) >= 0
         && !world_lasts (node->until.ban) && !world_lasts (node->until.drain) && !world.is_offline;
}

static FakeNode *
choose_best (void)
{
  FakeNode *best = NULL;

  FOR_EACH_NODE (node)
    if (is_candidate (node) && !world_lasts (node->skipped_until)
        && (best == NULL || fake_attributes_get_score (node) > fake_attributes_get_score (best)))
      best = node;
  return best;
}

static void
move_role (void)
{
  FakeNode *owner = world.owner, *next = g_steal_pointer (&requested);

  if (owner != NULL && !(world.is_promoted && fake_monitor_is_online (owner)))
    return;
  if (next != NULL && !is_candidate (next))
    next = NULL;
  if (next == NULL && (owner == NULL || world_lasts (owner->until.drain) || world_lasts (owner->until.address)))
    next = choose_best ();
  world.successor = next;
  if (owner != NULL && (next != NULL || world.is_offline || world_lasts (owner->until.ban)))
    {
      world.demoting = owner;
      act (owner, FAKE_ORDER_DEMOTE, CLUSTER_NOTIFY_DEMOTE);
    }
  if (world.owner == NULL && next != NULL && is_candidate (next))
    act (next, FAKE_ORDER_PROMOTE, CLUSTER_NOTIFY_PROMOTE);
  world.successor = world.demoting = NULL;
}

static gpointer
coordinate (gpointer unused)
{
  while (!world.is_over)
    {
      move_role ();
      FOR_EACH_NODE (node)
        if (node != world.owner && fake_monitor_is_online (node)
            && (world.is_offline || world_lasts (node->until.drain)))
          {
            world.stopping = node;
            act (node, FAKE_ORDER_STOP, CLUSTER_NOTIFY_STOP);
            world.stopping = NULL;
          }
      fiber_sleep (draw_time (10, 400));
    }
  return NULL;
}

void
fake_coordinator_start (void)
{
  requested = NULL;
  monitors = g_ptr_array_new_with_free_func ((GDestroyNotify) fake_monitor_free);
  machines = fiber_spawn (run_machines, NULL, NULL);
  coordinator = fiber_spawn (coordinate, NULL, NULL);
}

void
fake_coordinator_stop (void)
{
  world.is_over = TRUE;
  FOR_EACH_NODE (node)
    world_cut_power (node);
  fiber_join (machines);
  fiber_join (coordinator);
  g_ptr_array_unref (monitors);
}

void
fake_coordinator_switch_over (FakeNode *node)
{
  world_tell (node, "is asked to take over");
  requested = node;
}
