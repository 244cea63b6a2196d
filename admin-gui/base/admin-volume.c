/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-value.h"
#include "admin-volume.h"
#include "cluster-volume-record.h"

static gboolean
is_type (ClusterResourceType *type)
{
  g_autoptr (GVariant) declared = type != NULL ? cluster_object_get_value (CLUSTER_OBJECT (type), "Properties") : NULL;

  return cluster_volume_is_type (declared);
}

static gboolean
is_volume (ClusterObject *object)
{
  ClusterClient *client = CLUSTER_IS_RESOURCE_OBJECT (object) ? cluster_object_get_client (object) : NULL;
  g_autoptr (GVariant) name = client != NULL ? cluster_object_get_value (object, "Type") : NULL;

  return name != NULL && g_variant_is_of_type (name, G_VARIANT_TYPE_STRING)
         && is_type (cluster_client_find_resource_type (client, g_variant_get_string (name, NULL)));
}

/* Returns: (transfer none) (nullable): the type of replicated volumes */
ClusterResourceType *
admin_volume_find_type (ClusterClient *client)
{
  GListModel *types = cluster_client_get_resource_types (client);

  for (guint i = 0; i < g_list_model_get_n_items (types); i++)
    {
      g_autoptr (ClusterResourceType) type = g_list_model_get_item (types, i);

      if (is_type (type))
        return type;
    }
  return NULL;
}

/* Returns: (transfer none) (nullable): @object if it is a volume, or the volume of the group @object */
ClusterObject *
admin_volume_find (ClusterObject *object)
{
  g_autoptr (GPtrArray) resources = NULL;

  if (!CLUSTER_IS_GROUP (object))
    return is_volume (object) ? object : NULL;
  resources = admin_value_list_objects (object, "Resources");
  for (guint i = 0; i < resources->len; i++)
    if (is_volume (resources->pdata[i]))
      return resources->pdata[i];
  return NULL;
}
