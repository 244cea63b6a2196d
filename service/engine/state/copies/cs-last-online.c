/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-last-online.h"
#include "cs-path.h"
#include "cs-run.h"

/*
 * Remembers when each resource was last online on any node, for cluster_resource_was_recently_online(). The answer
 * comes from gossip, so it is only a hint to the module. No decision of the engine depends on it.
 */

#define RECENT_US G_TIME_SPAN_MINUTE
#define STILL_ONLINE G_MAXINT64

/* FNV-1a */
static guint64
hash_bytes (guint64 hash, const guint8 *bytes, gsize size)
{
  for (gsize i = 0; i < size; i++)
    hash = (hash ^ bytes[i]) * G_GUINT64_CONSTANT (0x100000001b3);
  return hash;
}

/* The sum does not depend on the order of the properties. */
static guint64
hash_properties (CsResource *resource)
{
  GHashTableIter iter;
  gpointer name, value;
  guint64 sum = 0;

  g_hash_table_iter_init (&iter, resource->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &value))
    {
      guint64 hash = hash_bytes (G_GUINT64_CONSTANT (0xcbf29ce484222325), name, strlen (name) + 1);

      sum += hash_bytes (hash, g_variant_get_data (value), g_variant_get_size (value));
    }
  return sum;
}

/* The state of @resource has changed, here or on its owner. */
void
cs_last_online_note_state (CsEngine *self, CsResource *resource)
{
  CsLastOnline *last = &cs_engine_resource_run (resource)->last_online;

  if (resource->state == CS_RESOURCE_ONLINE)
    {
      /* An owner that was unreachable for a while still runs it with the properties that it had at the start. */
      if (last->until_us == 0 || last->since_us != resource->state_since_us)
        last->properties = hash_properties (resource);
      last->since_us = resource->state_since_us;
      last->until_us = STILL_ONLINE;
    }
  else if (resource->state == CS_RESOURCE_FAILED)
    last->until_us = 0;
  else if (last->until_us == STILL_ONLINE)
    last->until_us = self->now.steady_us;
}

/* @event is in the log. A failover can be faster than the gossip about the failure that caused it. */
void
cs_last_online_note_event (CsEngine *self, GVariant *event)
{
  const char *kind, *object;
  g_autofree char *id = NULL;
  CsObjectKind object_kind;
  CsResource *resource;
  guint64 time_us;

  if (!g_variant_lookup (event, "kind", "&s", &kind)
      || (!g_str_equal (kind, "resource-failed") && !g_str_equal (kind, "resource-failing"))
      || !g_variant_lookup (event, "time", "t", &time_us) || !g_variant_lookup (event, "object", "&o", &object)
      || !cs_path_parse (object, &object_kind, &id) || object_kind != CS_OBJECT_RESOURCE)
    return;
  resource = cs_model_get_resource (self->model, id);
  if (resource != NULL)
    cs_engine_resource_run (resource)->last_online.failed_us = (gint64) time_us;
}

/* Whether @resource was online within the last minute, with its current properties, and has not failed since. */
gboolean
cs_last_online_is_recent (CsEngine *self, CsResource *resource)
{
  const CsLastOnline *last = &cs_engine_resource_run (resource)->last_online;
  gint64 failed_us = cs_engine_resource_run (cs_resource_get_definition (resource))->last_online.failed_us;

  return last->until_us != 0 && last->until_us >= self->now.steady_us - RECENT_US && failed_us < last->since_us
         && last->properties == hash_properties (resource);
}

/* Whether the defined @resource has failed on any node after the wall time @since_us, and has not started since. */
gboolean
cs_last_online_has_failed (CsResource *resource, gint64 since_us)
{
  const CsLastOnline *last = &cs_engine_resource_run (resource)->last_online;

  since_us = MAX (since_us, last->since_us);
  for (guint i = 0; i < resource->parts->len; i++)
    since_us = MAX (since_us, cs_engine_resource_run (resource->parts->pdata[i])->last_online.since_us);
  return last->failed_us > since_us;
}

void
cs_last_online_count_start (CsResource *resource)
{
  cs_engine_resource_run (resource)->times_online++;
}

/* Takes the number of starts from the owner's gossip. */
void
cs_last_online_note_count (CsResource *resource, guint64 times_online)
{
  cs_engine_resource_run (resource)->times_online = times_online;
}
