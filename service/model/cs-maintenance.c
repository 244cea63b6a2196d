/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-maintenance.h"

/* Maintenance mode is inherited: from the cluster to its groups, and from a group to its resources. */

gboolean
cs_cluster_is_maintained (const CsProperties *cluster)
{
  return cs_properties_get_boolean (cluster, CS_CLUSTER_MAINTENANCE);
}

/* Whether nothing in @group (nullable) is started, stopped or moved. */
gboolean
cs_group_is_maintained (CsGroup *group)
{
  if (group == NULL)
    return FALSE;
  return cs_properties_get_boolean (&group->properties, CS_GROUP_MAINTENANCE)
         || (group->cluster != NULL && cs_cluster_is_maintained (group->cluster));
}

/* Whether failures of @resource are ignored. */
gboolean
cs_resource_is_maintained (CsResource *resource)
{
  return cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE)
         || cs_group_is_maintained (resource->group);
}
