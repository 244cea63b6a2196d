/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-bus-changes.h"

/* A signal with more keys than this says only where they are. */
#define KEYS_MAX 10000

/**
 * CsBusChanges:
 *
 * Database.Changed: one signal for all revisions that took effect in one turn of the main loop, told before the answers to those who made them.
 */
struct _CsBusChanges
{
  CsBusSignals *signals;
  CsBusObjects *objects;       /* lives longer than what waits in its queue */
  GHashTable *keys;            /* (element-type utf8): not told yet */
  guint64 revision;
};

/**
 * cs_bus_changes_new:
 * @signals: sends the signals; must live as long
 * @objects: whose queue they wait in; must live as long, and be flushed before
 *
 * Returns: (transfer full): no changes
 */
CsBusChanges *
cs_bus_changes_new (CsBusSignals    *signals,
                    CsBusObjects    *objects)
{
  CsBusChanges *self = g_new0 (CsBusChanges, 1);

  self->signals = signals;
  self->objects = objects;
  self->keys = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  return self;
}

/**
 * cs_bus_changes_free:
 * @self: (transfer full): changes
 */
void
cs_bus_changes_free (CsBusChanges *self)
{
  g_hash_table_unref (self->keys);
  g_free (self);
}

/* The key or, of several, the nearest one above all of them with a `/` behind it, as arg0path matches it. */
static char *
path_above (const char **keys,
            guint        n)
{
  gsize length = strlen (keys[0]);

  if (n == 1)
    return g_strdup (keys[0]);
  for (guint i = 1; i < n; i++)
    for (gsize at = 0; at < length; at++)
      if (keys[i][at] != keys[0][at])
        length = at;
  while (length > 0 && keys[0][length - 1] != '/')
    length--;
  return g_strndup (keys[0], length);
}

static gboolean
tell_cb (gpointer user_data)
{
  CsBusChanges *self = user_data;
  guint n;
  g_autofree const char **keys = (const char **) g_hash_table_get_keys_as_array (self->keys, &n);
  g_autofree char *path = path_above (keys, n);

  cs_bus_signals_emit (self->signals, "/org/cluster/Database", "org.cluster.Database", "Changed",
                       g_variant_new ("(st@as)", path, self->revision, g_variant_new_strv (keys, n > KEYS_MAX ? 0 : n)));
  g_hash_table_remove_all (self->keys);
  return G_SOURCE_REMOVE;
}

/**
 * cs_bus_changes_add:
 * @self: changes
 * @revision: higher than any before
 * @keys: (array zero-terminated=1): the keys that it changed; may be empty
 *
 * Tells of them when this turn's other changes are told.
 */
void
cs_bus_changes_add (CsBusChanges      *self,
                    guint64            revision,
                    const char *const *keys)
{
  gboolean waits = g_hash_table_size (self->keys) > 0;

  if (keys[0] == NULL)
    return;
  self->revision = revision;
  for (guint i = 0; keys[i] != NULL; i++)
    g_hash_table_add (self->keys, g_strdup (keys[i]));
  if (!waits)
    cs_bus_objects_run_later (self->objects, tell_cb, self);
}
