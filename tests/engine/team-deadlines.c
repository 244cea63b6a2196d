/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team.h"

/* Monitors freeze a server at its deadline, whatever their service does. */

gboolean
team_is_frozen (TeamNode *node, const TeamMonitor *monitor)
{
  gint64 until_us = G_MAXINT64;

  if (node->has_old_monitors)
    return monitor->is_told_to_freeze;
  if (node->deadlines != NULL)
    g_variant_lookup (node->deadlines, monitor->id, "(tx)", NULL, &until_us);
  return node->team->now.steady_us >= until_us;
}

gboolean
team_set_deadlines (GVariant *deadlines, gpointer user_data)
{
  TeamNode *node = user_data;
  g_autoptr (GPtrArray) frozen = g_ptr_array_new ();
  GHashTableIter iter;
  TeamMonitor *monitor;

  g_hash_table_iter_init (&iter, node->monitors);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &monitor))
    if (monitor->state == MONITOR_UP && team_is_frozen (node, monitor))
      g_ptr_array_add (frozen, monitor);
  g_clear_pointer (&node->deadlines, g_variant_unref);
  node->deadlines = g_variant_ref (deadlines);
  for (guint i = 0; i < frozen->len; i++)
    ((TeamMonitor *) frozen->pdata[i])->thaws += team_is_frozen (node, frozen->pdata[i]) ? 0 : 1;
  return TRUE;
}

/* Counts the resources with this @name that could answer a client on @node. */
guint
team_count_serving (TeamNode *node, const char *name)
{
  GHashTableIter iter;
  TeamMonitor *monitor;
  guint count = 0;

  g_hash_table_iter_init (&iter, node->monitors);
  while (g_hash_table_iter_next (&iter, NULL, (gpointer *) &monitor))
    if (g_str_equal (monitor->served, name) && monitor->state != MONITOR_DOWN && monitor->state != MONITOR_LOST
        && !team_is_frozen (node, monitor))
      count++;
  return count;
}
