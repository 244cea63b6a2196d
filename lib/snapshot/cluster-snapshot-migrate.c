/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-snapshot-migrate.h"

/* Brings the snapshots of earlier releases into today's form. */

#define NODE "org.cluster.Node"

static gboolean
lacks_quorum (GVariant *objects)
{
  g_autoptr (GVariant) interfaces = g_variant_lookup_value (objects, "/org/cluster/Cluster", NULL);
  g_autoptr (GVariant) quorum =
    interfaces != NULL ? g_variant_lookup_value (interfaces, "org.cluster.Quorum", NULL) : NULL;
  gboolean is_quorate;

  return quorum != NULL && g_variant_lookup (quorum, "Quorate", "b", &is_quorate) && !is_quorate;
}

/* Returns: (transfer floating) (nullable): the interfaces of a node that is down and lacks the property Unreachable */
static GVariant *
mark_unreachable (GVariant *interfaces)
{
  g_autoptr (GVariant) node = g_variant_lookup_value (interfaces, NODE, NULL);
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (node);
  const char *state;

  if (!g_variant_dict_lookup (&properties, "State", "&s", &state) || !g_str_equal (state, "down")
      || g_variant_dict_contains (&properties, "Unreachable"))
    return NULL;
  g_variant_dict_insert (&properties, "Unreachable", "b", TRUE);
  return g_variant_new_parsed ("{%s: %@a{sv}}", NODE, g_variant_dict_end (&properties));
}

/* A node without quorum cannot know that another is down. Releases 0.1 to 0.3 did not say so.
 * Returns: (transfer full): @objects, an a{oa{sa{sv}}}, with the properties that can be derived */
GVariant *
cluster_snapshot_migrate (GVariant *objects)
{
  GVariantBuilder migrated;
  GVariant *interfaces;
  GVariantIter iter;
  const char *path;

  if (!lacks_quorum (objects))
    return g_variant_ref (objects);
  g_variant_builder_init (&migrated, g_variant_get_type (objects));
  g_variant_iter_init (&iter, objects);
  while (g_variant_iter_loop (&iter, "{&o@a{sa{sv}}}", &path, &interfaces))
    {
      GVariant *marked = mark_unreachable (interfaces);

      g_variant_builder_add (&migrated, "{o@a{sa{sv}}}", path, marked != NULL ? marked : interfaces);
    }
  return g_variant_ref_sink (g_variant_builder_end (&migrated));
}
