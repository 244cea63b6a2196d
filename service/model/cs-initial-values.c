/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-initial-values.h"
#include "cs-level.h"
#include "cs-traits.h"

/* Commands and configuration files share these values. */

/* @model is NULL for a cluster that is being created. */
const CsInitialValue *
cs_initial_value_for_cluster (CsModel *model)
{
  static const CsInitialValue fence = { "OnStopFailure", "fence" }, all = { "OnLeaseLost", "auto", &fence };

  return model == NULL || cs_level_is_reached (model, CS_LEVEL_6) ? &all : &fence;
}

/* Returns NULL if a resource of @type (nullable) has none. */
const CsInitialValue *
cs_initial_value_for_resource (CsModel *model, const CsResourceType *type)
{
  static const CsInitialValue safe = { "SafeWithoutFencing", "auto" };

  if (type == NULL || type->traits == NULL || !cs_level_is_reached (model, CS_LEVEL_5))
    return NULL;
  return g_hash_table_contains (type->traits, CS_TRAIT_SAFE_WITHOUT_FENCING) ? &safe : NULL;
}

/* Returns the value of @property in the list @values (nullable), or NULL. */
const char *
cs_initial_value_find (const CsInitialValue *values, const char *property)
{
  while (values != NULL && !g_str_equal (values->property, property))
    values = values->next;
  return values != NULL ? values->value : NULL;
}
