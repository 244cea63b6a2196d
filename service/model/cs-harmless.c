/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-harmless.h"
#include "cs-safety.h"
#include "cs-traits.h"

/* Derives from the configuration which safe groups may run twice for any length of time, and which of those may also
 * start without quorum. */

/* A longer chain of dependencies does not count as harmless. */
#define DEPTH_MAX 4

gboolean
cs_harmless_is_address (const CsResource *resource)
{
  return resource->type != NULL && g_strcmp0 (resource->type->class_name, "network") == 0
         && g_hash_table_contains (resource->private_properties, "Address");
}

static gboolean
is_harmless (CsModel *model, CsGroup *group, guint depth)
{
  const GArray *links;

  if (group == NULL || depth > DEPTH_MAX || cs_group_is_promotable (group) || !cs_safety_is_safe (model, group))
    return FALSE;
  links = cs_group_links_get (model, group);
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);

      if (cs_link_is_binding (link) && !is_harmless (model, cs_model_get_group (model, link->provider), depth + 1))
        return FALSE;
    }
  return TRUE;
}

/* Whether @group and all that it depends on are safe, and have no primary. */
gboolean
cs_harmless_is_group (CsModel *model, CsGroup *group)
{
  return is_harmless (model, group->clone != NULL ? group->clone : group, 0);
}

/* A name may accompany them. Only types that declare themselves safe count. */
static gboolean
has_only_addresses (const CsGroup *group)
{
  gboolean has_address = FALSE;

  for (guint i = 0; i < group->resources->len; i++)
    {
      GVariant *is_checked =
        g_hash_table_lookup (((CsResource *) group->resources->pdata[i])->private_properties, "ConflictCheck");

      if (cs_resource_get_trait (group->resources->pdata[i], CS_TRAIT_SAFE_WITHOUT_FENCING) == NULL)
        return FALSE;
      if (is_checked != NULL && g_variant_is_of_type (is_checked, G_VARIANT_TYPE_BOOLEAN)
          && !g_variant_get_boolean (is_checked))
        return FALSE;
      has_address |= cs_harmless_is_address (group->resources->pdata[i]);
    }
  return has_address;
}

/* Returns why FailoverWithoutQuorum cannot apply to the configured @group, or NULL if it can. */
const char *
cs_harmless_why_needs_quorum (CsModel *model, CsGroup *group)
{
  const GArray *links = cs_group_links_get (model, group);

  if (cs_group_is_clone (group) || !has_only_addresses (group))
    return _ ("it is not a plain group of addresses with ConflictCheck");
  if (!cs_harmless_is_group (model, group))
    return _ ("it or a group that it depends on needs fencing (SafeWithoutFencing) or has a primary");
  if (cs_group_links_is_provider (model, group))
    return _ ("another group depends on it");
  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (model, link->provider);

      if (!cs_link_is_binding (link) || !(link->flags & CS_LINK_SAME_NODE) || !cs_group_is_clone (provider)
          || cs_group_links_get (model, provider)->len > 0)
        return _ ("it depends on more than the instances on its own node");
    }
  return NULL;
}

/* Whether @group, or for a clone one of its dependents, has FailoverWithoutQuorum. With @must_apply, a setting that
 * cannot apply does not count. */
static gboolean
has_setting (CsModel *model, CsGroup *group, gboolean must_apply)
{
  CsGroup *defined = group->clone != NULL ? group->clone : group;
  const GPtrArray *ids;

  if (!cs_group_is_clone (defined))
    return cs_properties_get_boolean (&group->properties, CS_GROUP_FAILOVER_WITHOUT_QUORUM)
           && (!must_apply || cs_harmless_why_needs_quorum (model, group) == NULL);
  ids = cs_group_links_get_dependent_ids (model, defined);
  for (guint i = 0; i < ids->len; i++)
    {
      CsGroup *dependent = cs_model_get_group (model, ids->pdata[i]);

      if (dependent != NULL && !cs_group_is_clone (dependent) && has_setting (model, dependent, must_apply))
        return TRUE;
    }
  return FALSE;
}

/* Unlike cs_harmless_needs_no_quorum(), this works before the resource types are known. */
gboolean
cs_harmless_is_opted_in (CsModel *model, CsGroup *group)
{
  return has_setting (model, group, FALSE);
}

/* Whether a node without quorum may start @group: its addresses, or the instance that serves them. */
gboolean
cs_harmless_needs_no_quorum (CsModel *model, CsGroup *group)
{
  return has_setting (model, group, TRUE);
}
