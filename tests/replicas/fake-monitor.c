/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-driver.h"
#include "fake-monitor.h"
#include "replica-control.h"
#include "replica-keeper.h"

#define CHECK_INTERVAL SECONDS (5)

typedef struct
{
  FakeOrderKind kind;
  ClusterNotifyPhase phase;
  ClusterNotifyAction action;
} Order;

static void
add_order (FakeNode *node, Order order)
{
  if (fake_monitor_is_online (node))
    g_queue_push_tail (&node->monitor->orders, g_memdup2 (&order, sizeof order));
}

static gboolean
is_start_due (gconstpointer data)
{
  const ClusterResource *self = data;

  return self->is_dead || (self->node->is_placed && !world.is_offline && world_is_member (self->node));
}

static gboolean
has_work (gconstpointer data)
{
  const ClusterResource *self = data;

  return self->is_dead || self->has_failed || self->orders.length > 0;
}

static void
promote (ClusterResource *self)
{
  FakeNode *node = self->node;
  g_autoptr (GError) error = NULL;
  ClusterResourceResult result = replica_keeper_promote (self, &error);

  if (self->is_dead)
    return;
  world_tell (node, "promote: %s", error != NULL ? error->message : "done");
  self->has_failed |= result == CLUSTER_RESOURCE_FAILED;
  if (node->is_deposed)
    return;
  world.is_promoted = result == CLUSTER_RESOURCE_DONE;
  if (world.is_promoted)
    {
      node->n_failed_promotions = 0;
      return;
    }
  world.counts.refusals++;
  node->skipped_until = fiber_now () + MIN (SECONDS (1) << MIN (node->n_failed_promotions, 6), SECONDS (60));
  node->n_failed_promotions++;
  if (result != CLUSTER_RESOURCE_FAILED)
    world.owner = NULL;
}

static void
demote (ClusterResource *self)
{
  g_autoptr (GError) error = NULL;

  self->has_failed |= replica_keeper_demote (self, &error) != CLUSTER_RESOURCE_DONE;
  if (self->is_dead)
    return;
  world_tell (self->node, "demote: %s", error != NULL ? error->message : "done");
  if (!self->has_failed && !self->node->is_deposed)
    {
      world.owner = NULL;
      world.is_promoted = FALSE;
    }
}

static void
follow_advice (ClusterResource *self)
{
  g_autoptr (GVariant) input = g_variant_ref_sink (g_variant_new_parsed ("{'node': <%s>}", self->node->name));
  g_autoptr (GVariant) output = NULL;

  if (g_strcmp0 (self->advice, REPLICA_VERB_FORCE) == 0)
    world.forced_nodes |= 1U << self->node->index;
  if (self->advice != NULL)
    replica_keeper_control (self, self->advice, input, &output, NULL);
}

/* Returns TRUE for a clean stop. */
static gboolean
serve (ClusterResource *self)
{
  while (!self->is_dead && !self->has_failed)
    {
      const Order *order = g_queue_peek_head (&self->orders);

      if (order == NULL)
        {
          if (!fiber_wait (has_work, self, CHECK_INTERVAL) && !replica_keeper_is_alive (self, NULL))
            self->has_failed = TRUE;
          continue;
        }
      if (order->kind == FAKE_ORDER_STOP)
        return replica_keeper_offline (self, NULL) == CLUSTER_RESOURCE_DONE;
      if (order->kind == FAKE_ORDER_NOTIFY)
        replica_keeper_notify (self, order->phase, order->action, NULL);
      else if (order->kind == FAKE_ORDER_ADVICE)
        follow_advice (self);
      else
        (order->kind == FAKE_ORDER_PROMOTE ? promote : demote) (self);
      g_free (g_queue_pop_head (&self->orders));
    }
  return FALSE;
}

static void
run_instance (ClusterResource *self)
{
  g_autoptr (GError) error = NULL;
  gboolean has_stopped = FALSE;

  world_tell (self->node, "starts its instance");
  self->has_failed = FALSE;
  self->advice = NULL;
  self->state = FAKE_STATE_STARTING;
  if (replica_keeper_online (self, &error) == CLUSTER_RESOURCE_DONE && !self->is_dead)
    {
      self->state = FAKE_STATE_ONLINE;
      self->node->is_active = !self->node->is_deposed;
      fake_monitor_notify_all (CLUSTER_NOTIFY_POST, CLUSTER_NOTIFY_START);
      has_stopped = serve (self);
    }
  if (!has_stopped)
    {
      self->state = FAKE_STATE_STOPPED;
      replica_keeper_terminate (self);
    }
  self->state = FAKE_STATE_STOPPED;
  g_queue_clear_full (&self->orders, g_free);
  if (self->is_dead)
    return;
  world_tell (self->node, "has stopped its instance. %s", error != NULL ? error->message : "");
  fake_monitor_release (self->node);
}

static gpointer
run_monitor (gpointer data)
{
  ClusterResource *self = data;

  self->keeper = replica_keeper_open (self, fake_driver_get ());
  while (fiber_wait (is_start_due, self, FOREVER) && !self->is_dead)
    {
      run_instance (self);
      fiber_sleep (draw_time (100, 3000));
    }
  replica_keeper_close (self);
  return NULL;
}

ClusterResource *
fake_monitor_new (FakeNode *node)
{
  ClusterResource *self = g_new0 (ClusterResource, 1);

  self->node = node;
  self->cancellable = g_cancellable_new ();
  self->fiber = fiber_spawn (run_monitor, self, self);
  return self;
}

void
fake_monitor_free (ClusterResource *monitor)
{
  fiber_join (monitor->fiber);
  g_object_unref (monitor->cancellable);
  g_free (monitor);
}

gboolean
fake_monitor_is_online (const FakeNode *node)
{
  return node->monitor != NULL && node->monitor->state == FAKE_STATE_ONLINE && world_is_member (node)
         && !node->is_deposed;
}

void
fake_monitor_order (FakeNode *node, FakeOrderKind kind)
{
  add_order (node, (Order){ .kind = kind });
}

void
fake_monitor_notify_all (ClusterNotifyPhase phase, ClusterNotifyAction action)
{
  FOR_EACH_NODE (node)
    add_order (node, (Order){ FAKE_ORDER_NOTIFY, phase, action });
}

void
fake_monitor_release (FakeNode *node)
{
  if (world.owner == node)
    {
      world.owner = NULL;
      world.is_promoted = FALSE;
    }
  if (node->is_active)
    fake_monitor_notify_all (CLUSTER_NOTIFY_POST, CLUSTER_NOTIFY_STOP);
  node->is_active = FALSE;
}
