/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-migration.h"

static gboolean
can_migrate (ClusterObject *group)
{
  g_autoptr (GVariant) value = group != NULL ? cluster_object_get_value (group, "CanMigrate") : NULL;

  return value != NULL && g_variant_get_boolean (value);
}

/* Returns: whether a group, or any group of a node, moves by live migration */
gboolean
admin_migration_is_possible (ClusterObject *object)
{
  ClusterClient *client = cluster_object_get_client (object);
  g_autoptr (GVariant) groups = cluster_object_get_value (object, "Groups");
  g_autofree const char **paths = groups != NULL && client != NULL ? g_variant_get_objv (groups, NULL) : NULL;

  for (guint i = 0; paths != NULL && paths[i] != NULL; i++)
    if (can_migrate (cluster_client_get_object (client, paths[i])))
      return TRUE;
  return can_migrate (object);
}

/* Returns: (nullable): the node that the group is being copied to; %NULL after the handover or a failure */
ClusterObject *
admin_migration_get_target (ClusterObject *group)
{
  ClusterClient *client = cluster_object_get_client (group);
  g_autoptr (GVariant) migration = cluster_object_get_value (group, "Migration");
  const char *state, *target;

  if (client == NULL || migration == NULL || !g_variant_lookup (migration, "state", "&s", &state)
      || !g_variant_lookup (migration, "target", "&o", &target))
    return NULL;
  return g_str_equal (state, "preparing") || g_str_equal (state, "copying") ? cluster_client_get_object (client, target)
                                                                            : NULL;
}
