/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-resource-query.h"
#include "cs-unlogged.h"

static gboolean
has_tables (const CsResource *definition)
{
  for (guint i = 0; i < definition->parts->len; i++)
    {
      const CsResource *part = definition->parts->pdata[i];

      if (part->figures != NULL && g_variant_lookup (part->figures, "unlogged-tables", "b", NULL)
          && cs_resource_find_degradation (part, "unreplicated-data") == NULL)
        return TRUE;
    }
  return FALSE;
}

gboolean
cs_unlogged_exists (CsModel *model)
{
  const GPtrArray *clones = cs_model_get_clones (model);
  g_autoptr (GPtrArray) warnings = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < clones->len; i++)
    cs_unlogged_warn (clones->pdata[i], warnings);
  return warnings->len > 0;
}

void
cs_unlogged_warn (const CsGroup *group, GPtrArray *warnings)
{
  const GPtrArray *resources = (group->part == CS_PART_PRIMARY ? group->clone : group)->resources;

  for (guint i = 0; i < resources->len; i++)
    {
      g_autofree char *text = NULL;

      if (!has_tables (resources->pdata[i]))
        continue;
      text = g_strdup_printf (_ ("“%s” has unlogged tables, which are emptied when its primary stops or moves"),
                              cs_resource_get_name (resources->pdata[i]));
      if (!g_ptr_array_find_with_equal_func (warnings, text, g_str_equal, NULL))
        g_ptr_array_add (warnings, g_steal_pointer (&text));
    }
}
