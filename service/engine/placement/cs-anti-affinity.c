/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-anti-affinity.h"
#include "cs-ties.h"

/* Which groups anti-affinity keeps apart. */

/* Returns: (transfer container) (element-type CsGroup): the groups that have an AntiAffinity tag */
GPtrArray *
cs_anti_affinity_list_tagged (CsModel *model)
{
  g_autoptr(GPtrArray) groups = cs_model_list (model, CS_OBJECT_GROUP);
  GPtrArray *tagged = g_ptr_array_new ();

  for (guint i = 0; i < groups->len; i++)
    if (g_variant_n_children (cs_properties_get (&((CsGroup *) groups->pdata[i])->properties, CS_GROUP_ANTI_AFFINITY))
        > 0)
      g_ptr_array_add (tagged, groups->pdata[i]);
  return tagged;
}

static gboolean
share_tag (CsGroup *group, CsGroup *other)
{
  g_autofree const char **tags = cs_properties_get_strv (&group->properties, CS_GROUP_ANTI_AFFINITY);
  g_autofree const char **others = cs_properties_get_strv (&other->properties, CS_GROUP_ANTI_AFFINITY);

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
  g_autoptr(GPtrArray) tie = NULL;

  if (group == other || (only_enforced && !enforces (group) && !enforces (other)) || !share_tag (group, other))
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
