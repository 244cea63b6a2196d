/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdarg.h>

#include "team.h"

#define BEGIN_WALL_US G_GINT64_CONSTANT (1700000000000000)

/* Everything that happens goes into the hash, so that two runs can be compared, and into the trace when one is kept. */
void
team_note (Team       *self,
           const char *format,
           ...)
{
  g_autofree char *text = NULL;
  va_list arguments;

  va_start (arguments, format);
  text = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  for (const char *at = text; *at != '\0'; at++)
    self->hash = (self->hash ^ (guchar) *at) * G_GUINT64_CONSTANT (1099511628211);
  if (self->trace != NULL)
    g_string_append_printf (self->trace, "%10.3f %s\n", (self->now.steady_us - G_USEC_PER_SEC) / 1e6, text);
}

void
team_violate (Team       *self,
              const char *format,
              ...)
{
  va_list arguments;

  if (self->violation != NULL)
    return;
  va_start (arguments, format);
  self->violation = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  team_note (self, "BROKEN: %s", self->violation);
}

/* A duration: as given, or by chance up to five times as long. */
guint
team_draw (Team  *self,
           guint  ms)
{
  guint64 z;

  if (self->chaos == 0)
    return ms;
  z = (self->chaos += G_GUINT64_CONSTANT (0x9e3779b97f4a7c15));
  z = (z ^ (z >> 30)) * G_GUINT64_CONSTANT (0xbf58476d1ce4e5b9);
  z = (z ^ (z >> 27)) * G_GUINT64_CONSTANT (0x94d049bb133111eb);
  return (z ^ (z >> 31)) % (5 * ms + 1);
}

static void
call_free (gpointer data)
{
  TeamCall *call = data;

  g_clear_pointer (&call->result, g_variant_unref);
  g_clear_error (&call->error);
  g_free (call);
}

/* Machines that are off. */
Team *
team_new (guint n_nodes)
{
  Team *self = g_new0 (Team, 1);

  self->now.steady_us = G_USEC_PER_SEC;
  self->now.wall_us = BEGIN_WALL_US;
  self->hash = G_GUINT64_CONSTANT (14695981039346656037);
  self->calls = g_ptr_array_new_with_free_func (call_free);
  self->n_nodes = n_nodes;
  self->has_leases = TRUE;
  self->watchdog = "hardware";
  self->reboot_ms = 5000;
  self->commit_ms = self->apply_ms = self->gossip_ms = 2;
  self->online_ms = 100;
  self->offline_ms = 50;
  self->terminate_ms = 1;
  self->types = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->transfer_ms = 300;
  self->disks = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  for (guint i = 0; i < n_nodes; i++)
    {
      TeamNode *node = &self->nodes[i];

      node->team = self;
      node->number = i + 1;
      node->is_connected = node->has_vote = TRUE;
      node->weight = 1;
      g_snprintf (node->id, sizeof node->id, "%u", i + 1);
      g_snprintf (node->name, sizeof node->name, "n%u", i + 1);
      node->monitors = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, team_monitor_free);
      node->broken = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      node->sick = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      node->stuck = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      node->refused = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
      node->reviews = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
      node->strays = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
    }
  return self;
}

void
team_free (Team *self)
{
  for (guint i = 0; i < self->n_nodes; i++)
    {
      TeamNode *node = &self->nodes[i];

      g_clear_pointer (&node->engine, cs_engine_free);
      g_clear_object (&node->model);
      g_hash_table_unref (node->monitors);
      g_clear_pointer (&node->deadlines, g_variant_unref);
      g_hash_table_unref (node->broken);
      g_hash_table_unref (node->sick);
      g_hash_table_unref (node->stuck);
      g_hash_table_unref (node->refused);
      g_hash_table_unref (node->reviews);
      g_hash_table_unref (node->strays);
      g_strfreev (node->types);
    }
  g_clear_pointer (&self->queue, g_sequence_free);
  g_clear_pointer (&self->log, g_ptr_array_unref);
  g_ptr_array_unref (self->calls);
  g_ptr_array_unref (self->types);
  g_hash_table_unref (self->disks);
  g_clear_pointer (&self->result, g_variant_unref);
  if (self->trace != NULL)
    g_string_free (self->trace, TRUE);
  if (self->steps != NULL)
    g_string_free (self->steps, TRUE);
  g_free (self->violation);
  g_free (self);
}
