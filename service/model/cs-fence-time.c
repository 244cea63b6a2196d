/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-fence-time.h"

CsFenceTime
cs_fence_time_read (CsModel *model, const char *device_id)
{
  g_autofree char *key = g_strconcat (CS_FENCE_TIME_PREFIX, device_id, NULL);
  CsFenceTime time = { 0 };
  GVariant *value = cs_tree_lookup (cs_model_get_tree (model), key, &time.revision);

  if (value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE ("(ub)")))
    g_variant_get (value, "(ub)", &time.ms, &time.is_proven);
  return time;
}

/* Stores @time, on the condition that the record still has the revision in @time. */
void
cs_fence_time_write (CsTransaction *change, const char *device_id, CsFenceTime time)
{
  g_autofree char *key = g_strconcat (CS_FENCE_TIME_PREFIX, device_id, NULL);

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, time.revision);
  cs_transaction_set (change, key, g_variant_new ("(ub)", time.ms, time.is_proven));
}
