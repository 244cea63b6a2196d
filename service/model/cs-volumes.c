/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-clone.h"
#include "cs-resource-query.h"
#include "cs-traits.h"
#include "cs-volumes.h"

gboolean
cs_resource_is_volume (const CsResource *resource)
{
  return cs_resource_get_trait (resource, CS_TRAIT_DIRECTORIES) != NULL;
}

/* The list is empty for other resources. */
char **
cs_volume_dup_directories (const CsResource *resource)
{
  const char *property = cs_resource_get_trait (resource, CS_TRAIT_DIRECTORIES);
  GVariant *value = property != NULL ? g_hash_table_lookup (resource->private_properties, property) : NULL;

  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE_STRING_ARRAY) ? g_variant_dup_strv (value, NULL)
                                                                                    : g_new0 (char *, 1);
}

gboolean
cs_group_has_volume (const CsGroup *group)
{
  for (guint i = 0; i < group->resources->len; i++)
    if (cs_resource_is_volume (group->resources->pdata[i]))
      return TRUE;
  return FALSE;
}

/* Whether the resource of an instance receives a resynchronization, or has just completed one. Its promotion score and
 * the primary's consent to a switchover follow a moment later. */
static gboolean
is_catching_up (CsModel *model, CsResource *copy)
{
  const char *state = "", *disk = "";
  int score;

  if (copy->figures == NULL || !cs_resource_is_instance (copy) || copy->is_primary)
    return FALSE;
  if (g_variant_lookup (copy->figures, "resync-percent", "u", NULL)
      || cs_resource_find_degradation (copy, "catching-up") != NULL)
    return TRUE;
  g_variant_lookup (copy->figures, "replication", "&s", &state);
  g_variant_lookup (copy->figures, "disk", "&s", &disk);
  return g_str_equal (state, "streaming") && g_str_equal (disk, "up-to-date")
         && (!cs_clone_get_score (model, copy->group->clone, copy->group->node, &score)
             || cs_resources_find_degradation (copy->definition->parts, "no-switchover") != NULL);
}

/* Whether a copy in the clone of @group is being brought up to date. That can take hours, and ends by itself. */
gboolean
cs_group_is_resynchronizing (CsModel *model, const CsGroup *group)
{
  const GPtrArray *resources = (group->clone != NULL ? group->clone : group)->resources;

  for (guint i = 0; i < resources->len; i++)
    {
      const GPtrArray *parts = ((CsResource *) resources->pdata[i])->parts;

      for (guint j = 0; j < parts->len; j++)
        if (is_catching_up (model, parts->pdata[j]))
          return TRUE;
    }
  return FALSE;
}

/* Returns the parts of a volume of @clone of which one reports `imported` as @is_wanted, or NULL. */
static const GPtrArray *
find_import (const CsGroup *clone, gboolean is_wanted)
{
  for (guint i = 0; i < clone->resources->len; i++)
    {
      const GPtrArray *parts = ((CsResource *) clone->resources->pdata[i])->parts;

      for (guint j = 0; j < parts->len; j++)
        {
          const CsResource *copy = parts->pdata[j];
          gboolean is_imported;

          if (copy->figures != NULL && g_variant_lookup (copy->figures, "imported", "b", &is_imported)
              && is_imported == is_wanted)
            return parts;
        }
    }
  return NULL;
}

/* Whether the first copy to a volume of the clone @group is under way. Its servers still run on their own files. */
gboolean
cs_group_is_importing (const CsGroup *group)
{
  const GPtrArray *parts = find_import (group, FALSE);

  return parts != NULL && cs_resources_find_degradation (parts, "import-failed") == NULL;
}

/* Whether the part @resource runs on a volume that is not known to have its data yet. */
gboolean
cs_resource_awaits_import (const CsResource *resource)
{
  const CsGroup *clone = resource->group->clone;

  return clone != NULL && !cs_resource_is_instance (resource) && cs_group_has_volume (clone)
         && find_import (clone, TRUE) == NULL;
}
