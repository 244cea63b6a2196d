/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-engine-state.h"
#include "cs-level.h"
#include "cs-ownership-change.h"
#include "cs-renamed-choices.h"
#include "cs-traits.h"

static void
rename_in (CsDecision *decision, CsResource *resource)
{
  GHashTableIter iter;
  gpointer name, stored;

  g_hash_table_iter_init (&iter, resource->private_properties);
  while (g_hash_table_iter_next (&iter, &name, &stored))
    {
      g_autofree char *property = g_strconcat ("private/", name, NULL);
      g_autoptr (GVariant) value = g_variant_ref (stored);

      if (!cs_traits_rename_choice (resource->type, name, &value))
        continue;
      cs_ownership_require_same (decision->engine, cs_decision_get_change (decision), CS_OBJECT_RESOURCE, resource->id,
                                 property);
      cs_decision_set (decision, CS_OBJECT_RESOURCE, resource->id, property, value);
    }
}

/* Stores the present names of the choices that a type has renamed, once no node knows only the former ones. */
void
cs_renamed_choices_decide (CsDecision *decision)
{
  CsModel *model = decision->engine->model;
  g_autoptr (GPtrArray) types = cs_model_list (model, CS_OBJECT_RESOURCE_TYPE);

  for (guint i = 0; cs_level_is_reached (model, CS_LEVEL_7) && i < types->len; i++)
    {
      const CsResourceType *type = types->pdata[i];

      if (type->traits == NULL || !g_hash_table_contains (type->traits, CS_TRAIT_RENAMED_CHOICE))
        continue;
      for (guint j = 0; j < type->resources->len; j++)
        rename_in (decision, type->resources->pdata[j]);
    }
  if (decision->change != NULL)
    decision->change->summary = g_strdup (_ ("Settings were given their present names"));
}
