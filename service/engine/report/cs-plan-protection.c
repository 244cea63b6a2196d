/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-plan.h"
#include "cs-safety.h"

/* Warns of a change after which a group no longer fails over without fencing, or that cannot make it do so. */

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

static void
note_void_claim (CsPlan *plan, const CsChange *change)
{
  const char *property;
  CsObjectKind kind;
  g_autofree char *id = cs_trial_split_key (change->key, &kind, &property);
  CsResource *resource = id != NULL && kind == CS_OBJECT_RESOURCE && g_str_equal (property, "SafeWithoutFencing")
                           ? cs_model_get_resource (plan->engine->model, id)
                           : NULL;

  if (resource == NULL || resource->type == NULL || cs_safety_is_resource_safe (resource)
      || !g_str_equal (cs_properties_get_string (&resource->properties, CS_RESOURCE_SAFE_WITHOUT_FENCING), "yes"))
    return;
  g_ptr_array_add (plan->notes,
                   g_strdup_printf (_ ("SafeWithoutFencing=yes has no effect on “%s”, because a second copy "
                                       "could lose data. It still needs fencing to fail over"),
                                    cs_resource_get_name (resource)));
}

/* @change has been applied on trial. @safe is from cs_plan_list_safe(). */
void
cs_plan_protection (CsPlan *plan, const GPtrArray *safe, const CsTransaction *change)
{
  CsModel *model = plan->engine->model;

  for (guint i = 0; i < change->changes->len; i++)
    note_void_claim (plan, change->changes->pdata[i]);
  for (guint i = 0; i < safe->len; i++)
    {
      CsGroup *group = cs_model_get_group (model, safe->pdata[i]);
      CsResource *unsafe = group != NULL ? cs_safety_find_unsafe (model, group) : NULL;

      if (unsafe == NULL || g_str_equal (cs_safety_get_protection (model, group), "fencing"))
        continue;
      g_ptr_array_add (
        plan->notes, g_strdup_printf (_ ("group “%s” will need fencing to fail over, because “%s” is not safe without "
                                         "it (SafeWithoutFencing)"),
                                      cs_group_get_name (group), cs_resource_get_name (unsafe)));
    }
}
