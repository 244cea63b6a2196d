/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-initial-values.h"
#include "cs-level.h"
#include "cs-traits.h"

/* Commands and configuration files share these values. */

const CsInitialValue *
cs_initial_value_for_cluster (void)
{
  static const CsInitialValue fence = { "OnStopFailure", "fence" };

  return &fence;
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
