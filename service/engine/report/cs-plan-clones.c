/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-clone-state.h"
#include "cs-clone.h"
#include "cs-engine-state.h"
#include "cs-plan.h"
/* What a plan cannot know about a clone: agents set the promotion scores while the instances start. */

static guint
count_in (const GPtrArray *resources, const CsGroup *clone, gboolean is_role)
{
  guint count = 0;

  for (guint i = 0; i < resources->len; i++)
    {
      const CsResource *resource = resources->pdata[i];

      count +=
        resource->group->clone == clone && (is_role ? resource->is_role : cs_resource_is_instance (resource)) ? 1 : 0;
    }
  return count;
}

static gboolean
is_restarted (CsPlan *plan, const CsGroup *clone)
{
  for (guint i = 0; i < clone->resources->len; i++)
    {
      CsResource *resource = clone->resources->pdata[i];

      if (cs_plan_get_outlook (plan, resource)->begins_afresh
          && !cs_properties_get_boolean (&resource->properties, CS_RESOURCE_PRIMARY_ONLY))
        return TRUE;
    }
  return FALSE;
}

void
cs_plan_note_clones (CsPlan *plan)
{
  const GPtrArray *clones = cs_model_get_clones (plan->engine->model);

  for (guint i = 0; i < clones->len; i++)
    {
      CsGroup *clone = clones->pdata[i];

      if (count_in (plan->starts, clone, FALSE) == 0)
        continue;
      if (is_restarted (plan, clone) && cs_clone_count_instances (clone) > 1)
        g_ptr_array_add (plan->notes,
                         g_strdup_printf (_ ("the instances of “%s” restart one at a time, so the others stay online"),
                                          cs_group_get_name (clone)));
      if (count_in (plan->starts, clone, TRUE) == 0 && cs_clone_get_primary (clone, "") != NULL)
        g_ptr_array_add (
          plan->notes,
          g_strdup_printf (_ ("the primary of “%s” is chosen by promotion score after its instances have started"),
                           cs_group_get_name (clone)));
      else if (count_in (plan->stops, clone, FALSE) > 0 && count_in (plan->stops, clone, TRUE) > 0
               && cs_clone_count_instances (clone) > 1)
        g_ptr_array_add (plan->notes, g_strdup_printf (_ ("the primary role of “%s” may pass to another node"),
                                                       cs_group_get_name (clone)));
    }
}
