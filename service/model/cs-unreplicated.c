/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-resource-query.h"
#include "cs-unreplicated.h"

const char *
cs_group_find_unreplicated_data (CsGroup *group)
{
  if (group->part == CS_PART_PRIMARY)
    group = cs_clone_get_instance (group->clone, cs_group_get_owner (group));
  return group != NULL && group->part == CS_PART_INSTANCE
           ? cs_resources_find_degradation (group->resources, "unreplicated-data")
           : NULL;
}
