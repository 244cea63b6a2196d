/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-plan.h"
#include "cs-safety.h"

/* Warns of a change after which a group no longer fails over without fencing. */

/* Returns the IDs of the groups in the scope that rely on being safe. Call this before the change is applied. */
GPtrArray *
cs_plan_list_safe (CsPlan *plan)
{
  GPtrArray *ids = g_ptr_array_new_with_free_func (g_free);

  for (guint i = 0; i < plan->scope->len; i++)
    {
      CsGroup *group = plan->scope->pdata[i];

      if (group->clone != NULL && group != group->clone->instances->pdata[0])
        continue;
      group = group->clone != NULL ? group->clone : group;
      if (g_str_equal (cs_safety_get_protection (plan->engine->model, group), "safe"))
        g_ptr_array_add (ids, g_strdup (group->id));
    }
  return ids;
}

/* The change has been applied on trial. @safe is from cs_plan_list_safe(). */
void
cs_plan_protection (CsPlan *plan, const GPtrArray *safe)
{
  CsModel *model = plan->engine->model;

  for (guint i = 0; i < safe->len; i++)
    {
      CsGroup *group = cs_model_get_group (model, safe->pdata[i]);
      CsResource *unsafe = group != NULL ? cs_safety_find_unsafe (model, group) : NULL;

      if (unsafe == NULL || g_str_equal (cs_safety_get_protection (model, group), "fencing"))
        continue;
      g_ptr_array_add (
        plan->notes, g_strdup_printf (_("group “%s” will need fencing to fail over, because “%s” is not safe without "
                                          "it (SafeWithoutFencing)"),
                                         cs_group_get_name (group), cs_resource_get_name (unsafe)));
    }
}
