/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anti-affinity.h"
#include "cs-clone.h"
#include "cs-group-links.h"
#include "cs-ties.h"

/* Which groups anti-affinity keeps apart. */

/* The tags of a clone apply to its primaries if it has any, and otherwise to its instances. */
gboolean
cs_anti_affinity_is_tagged (CsGroup *group)
{
  return g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_ANTI_AFFINITY)) > 0
         && !cs_group_is_clone (group) && !(group->part == CS_PART_INSTANCE && cs_group_is_promotable (group->clone));
}

/* Returns: (transfer container): the tags that apply to @group */
const char **
cs_anti_affinity_get_tags (CsGroup *group)
{
  return cs_anti_affinity_is_tagged (group) ? cs_properties_get_strv (&group->properties, CS_GROUP_ANTI_AFFINITY)
                                            : g_new0 (const char *, 1);
}

/* Returns: (transfer container) (element-type CsGroup): the groups that have an AntiAffinity tag */
GPtrArray *
cs_anti_affinity_list_tagged (CsModel *model)
{
  g_autoptr (GPtrArray) groups = cs_model_list_runnable (model, CS_OBJECT_GROUP);
  GPtrArray *tagged = g_ptr_array_new ();

  for (guint i = 0; i < groups->len; i++)
    if (cs_anti_affinity_is_tagged (groups->pdata[i]))
      g_ptr_array_add (tagged, groups->pdata[i]);
  return tagged;
}

static gboolean
share_tag (CsGroup *group, CsGroup *other)
{
  g_autofree const char **tags = cs_anti_affinity_get_tags (group);
  g_autofree const char **others = cs_anti_affinity_get_tags (other);

  for (guint i = 0; tags[i] != NULL; i++)
    if (g_strv_contains (others, tags[i]))
      return TRUE;
  return FALSE;
}

static gboolean
enforces (CsGroup *group)
{
  return cs_properties_get_boolean (&group->properties, CS_GROUP_ENFORCE_ANTI_AFFINITY);
}

/* Whether the groups share a tag. With @only_enforced, one of them must also have EnforceAntiAffinity. A same-node
 * dependency overrides the tag. */
gboolean
cs_anti_affinity_are_rivals (CsModel *model, CsGroup *group, CsGroup *other, gboolean only_enforced)
{
  g_autoptr (GPtrArray) tie = NULL;

  if (group == other || (group->clone != NULL && group->clone == other->clone)
      || (only_enforced && !enforces (group) && !enforces (other)) || !share_tag (group, other))
    return FALSE;
  tie = cs_ties_collect (model, group);
  return !g_ptr_array_find (tie, other, NULL);
}

/* Whether @group keeps the node when both groups run on it. */
gboolean
cs_anti_affinity_outranks (CsGroup *group, CsGroup *other)
{
  guint own = cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY);
  guint its = cs_properties_get_uint (&other->properties, CS_GROUP_PRIORITY);

  return own != its ? own > its : g_strcmp0 (group->id, other->id) < 0;
}

/* Whether @group cannot run without @other, directly or through other groups. */
static gboolean
needs (CsModel *model, CsGroup *group, CsGroup *other, GHashTable *seen)
{
  const GArray *links = cs_group_links_get (model, group->clone != NULL ? group->clone : group);

  for (guint i = 0; i < links->len; i++)
    {
      const CsLink *link = &g_array_index (links, CsLink, i);
      CsGroup *provider = cs_model_get_group (model, link->provider);

      if (provider != NULL && !(link->flags & CS_LINK_OPTIONAL) && g_hash_table_add (seen, provider)
          && (provider == other || provider == other->clone || needs (model, provider, other, seen)))
        return TRUE;
    }
  return FALSE;
}

/* Whether @group may take a node from @rival, which then moves or stops. */
gboolean
cs_anti_affinity_displaces (CsModel *model, CsGroup *group, CsGroup *rival)
{
  g_autoptr (GHashTable) seen = NULL;

  if (cs_properties_get_uint (&group->properties, CS_GROUP_PRIORITY)
        <= cs_properties_get_uint (&rival->properties, CS_GROUP_PRIORITY)
      || (!enforces (group) && !enforces (rival)) || cs_group_is_held (rival))
    return FALSE;
  seen = g_hash_table_new (NULL, NULL);
  return !needs (model, group, rival, seen);
}
