/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>

#include "cluster-error.h"
#include "fake-world.h"

FakeWorld world;

void
world_tell (const FakeNode *node, const char *format, ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  if (!world.is_verbose || world.is_over)
    return;
  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  printf ("%9.3f %-2s %s\n", (double) fiber_now () / G_TIME_SPAN_SECOND, node != NULL ? node->name : "", text);
}

void
world_violate (const char *format, ...)
{
  va_list arguments;

  if (world.violation != NULL || world.is_over)
    return;
  va_start (arguments, format);
  world.violation = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  world_tell (NULL, "VIOLATION: %s", world.violation);
}

gboolean
world_lasts (gint64 until)
{
  return until > fiber_now ();
}

FakeNode *
world_find_node (const char *name)
{
  return &world.nodes[name[1] - '1'];
}

gboolean
world_is_member (const FakeNode *node)
{
  for (guint network = 0; network < world.n_networks && !world_lasts (node->until.membership); network++)
    if (world_has_link (node, node, network))
      return TRUE;
  return FALSE;
}

gboolean
world_has_link (const FakeNode *from, const FakeNode *to, guint network)
{
  return from->is_on && to->is_on && !world_lasts (from->until.cable[network])
         && !world_lasts (to->until.cable[network]) && !world_lasts (from->until.pause)
         && !world_lasts (to->until.pause);
}

gboolean
world_has_path (const FakeNode *from, const FakeNode *to, guint network)
{
  return world_has_link (from, to, network) && !world_lasts (to->until.port[network]);
}

char *
world_dup_address (const FakeNode *node, guint network)
{
  return g_strdup_printf ("127.0.%u.%u", network, node->index + 1);
}

FakeNode *
world_parse_address (const char *address, guint *network)
{
  *network = (guint) (address[sizeof "127.0"] - '0');
  return &world.nodes[address[sizeof "127.0.0"] - '1'];
}

void
world_kill_monitor (FakeNode *node)
{
  node->server = (FakeServer){ 0 };
  if (node->monitor == NULL)
    return;
  node->monitor->is_dead = TRUE;
  g_cancellable_cancel (node->monitor->cancellable);
  node->monitor = NULL;
}

void
world_cut_power (FakeNode *node)
{
  gint64 until = fiber_now () + draw_time (1000, 15000);

  world_tell (node, "loses power");
  node->is_on = FALSE;
  node->crash_countdown = node->pause_countdown = 0;
  node->until.pause = 0;
  node->until.power = MAX (node->until.power, until);
  world_kill_monitor (node);
}

void
world_pause (FakeNode *node)
{
  gint64 duration = draw_time (500, chance (50) ? 40000 : 8000);

  world_tell (node, "is paused for %d s", (int) (duration / G_TIME_SPAN_SECOND));
  node->until.pause = fiber_now () + duration;
}

gboolean
world_step (ClusterResource *resource, GError **error)
{
  FakeNode *node = resource->node;

  if (world_lasts (node->until.slowness) && chance (5))
    fiber_sleep (draw_time (100, 3000));
  else if (resource->is_dead || chance (20))
    fiber_sleep (draw_time (1, 20));
  if (!resource->is_dead && node->pause_countdown > 0 && --node->pause_countdown == 0)
    world_pause (node);
  while (!resource->is_dead && world_lasts (node->until.pause))
    fiber_sleep (draw_time (1, 200));
  if (!resource->is_dead && node->crash_countdown > 0 && --node->crash_countdown == 0)
    world_cut_power (node);
  if (!resource->is_dead && !(world_lasts (node->until.errors) && chance (3)))
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, "Simulated error");
  return FALSE;
}
