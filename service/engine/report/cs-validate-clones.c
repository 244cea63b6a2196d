/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-findings.h"
#include "cs-ownership.h"
#include "cs-phrase.h"
#include "cs-placement.h"
#include "cs-validate.h"
static gboolean
has_promotable_resource (const CsGroup *clone)
{
  for (guint i = 0; i < clone->resources->len; i++)
    if (cs_resource_is_promotable (clone->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

static void
validate_roles (CsEngine *self, CsGroup *clone, GVariantBuilder *findings)
{
  const char *name = cs_group_get_name (clone),
             *advice = CS_FORMAT (_("For details, run: cluster group explain %s"), CS_WORD (name));
  g_autoptr (CsPlacement) placement = cs_placement_new (self, NULL);
  CsGroup *primary = clone->primaries->pdata[0];
  g_auto (CsPlace) place = { NULL };

  if (clone->resources->len > 0 && !has_promotable_resource (clone))
    cs_validate_find (findings, clone->path, "error",
                      _("Add a resource whose type has roles, or set PrimaryCount=0."),
                         _("Group “%s” has no resource that can be promoted"), name);
  else if (clone->state == CS_GROUP_PARTIAL && cs_clone_state_lacks_primary (self, clone))
    cs_validate_find (findings, clone->path, "error", advice, _("Group “%s” lacks a primary"), name);
  else if (clone->state == CS_GROUP_ONLINE && cs_clone_count_instances (clone) > clone->primaries->len
           && *cs_group_get_owner (primary) != '\0'
           && !cs_placement_choose (placement, primary, CS_PLACE_NODE_LOSS, cs_group_get_owner (primary), &place))
    cs_validate_find (findings, clone->path, "warning", advice,
                      _("No replica of group “%s” can be promoted, so failover is not possible"), name);
}

void
cs_validate_clone (CsEngine *self, CsGroup *group, GVariantBuilder *findings)
{
  guint count = cs_properties_get_uint (&group->properties, CS_GROUP_INSTANCE_COUNT);

  if (!cs_group_is_clone (group))
    return;
  if (MAX (count, group->primaries->len) > group->instances->len)
    cs_validate_find (findings, group->path, "warning",
                      _("Add nodes, or lower InstanceCount and PrimaryCount."),
                         _("Group “%s” needs %u nodes, but the cluster has %u"), cs_group_get_name (group),
                            MAX (count, group->primaries->len), group->instances->len);
  if (cs_group_is_promotable (group))
    validate_roles (self, group, findings);
}
