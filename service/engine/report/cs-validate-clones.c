/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-validate.h"

static gboolean
has_promotable_resource (const CsGroup *clone)
{
  for (guint i = 0; i < clone->resources->len; i++)
    if (cs_resource_is_promotable (clone->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

void
cs_validate_clone (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  guint count = cs_properties_get_uint (&group->properties, CS_GROUP_INSTANCE_COUNT);

  if (!cs_group_is_clone (group))
    return;
  if (MAX (count, group->primaries->len) > group->instances->len)
    cs_validate_find (findings, group->path, "warning", _ ("Add nodes, or lower InstanceCount and PrimaryCount."),
                      _ ("Group “%s” needs %u nodes, but the cluster has %u"), cs_group_get_name (group),
                      MAX (count, group->primaries->len), group->instances->len);
  if (cs_group_is_promotable (group) && group->resources->len > 0 && !has_promotable_resource (group))
    cs_validate_find (findings, group->path, "error", _ ("Add a resource whose type has roles, or set PrimaryCount=0."),
                      _ ("Group “%s” has no resource that can be promoted"), cs_group_get_name (group));
}
