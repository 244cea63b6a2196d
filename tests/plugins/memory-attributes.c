/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "memory-attributes.h"

/* Node attributes for modules that run without a cluster service. All resources of the process share them. */

static GMutex lock;
static GHashTable *values; /* "NODE/NAME" -> value */

static GVariant *
list (GVariant *options)
{
  const char *node = NULL, *name = "";
  GVariantBuilder items;
  GHashTableIter iter;
  gpointer key, value;

  g_variant_lookup (options, "node", "&s", &node);
  g_variant_lookup (options, "name", "&s", &name);
  g_variant_builder_init (&items, G_VARIANT_TYPE ("aa{sv}"));
  g_hash_table_iter_init (&iter, values);
  while (g_hash_table_iter_next (&iter, &key, &value))
    {
      g_auto (GStrv) parts = g_strsplit (key, "/", 2);

      if (*(char *) value != '\0' && g_str_equal (parts[1], name) && (node == NULL || g_str_equal (parts[0], node)))
        g_variant_builder_add_parsed (&items, "{'node': <%s>, 'value': <%s>}", parts[0], value);
    }
  return g_variant_new ("(aa{sv})", &items);
}

GVariant *
memory_attributes_ask (gpointer unused,
                       const char *method,
                       GVariant *arguments,
                       GVariant *options,
                       GCancellable *cancellable,
                       GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  const char *node, *name, *value;

  if (values == NULL)
    values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  if (g_str_equal (method, "ListAttributes"))
    return g_variant_ref_sink (list (options));
  g_variant_get (arguments, "(&s&s&s)", &node, &name, &value);
  g_hash_table_insert (values, g_strconcat (node, "/", name, NULL), g_strdup (value));
  return g_variant_ref_sink (g_variant_new ("()"));
}
