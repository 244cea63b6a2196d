/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-freeze-state.h"
#include "cs-lease.h"

CsFreeze *
cs_freeze_new (void)
{
  CsFreeze *self = g_new0 (CsFreeze, 1);

  self->deadlines = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->old = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->in_doubt = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  return self;
}

void
cs_freeze_free (CsFreeze *self)
{
  g_hash_table_unref (self->deadlines);
  g_hash_table_unref (self->old);
  g_clear_pointer (&self->clones, g_ptr_array_unref);
  g_ptr_array_unref (self->in_doubt);
  g_free (self);
}

/* Whether the deadline of @resource has passed on this node. */
gboolean
cs_freeze_is_frozen (CsEngine *self, const CsResource *resource)
{
  const CsFreezeDeadline *deadline = g_hash_table_lookup (self->lease->freeze->deadlines, resource->id);

  return deadline != NULL && self->now.steady_us >= deadline->until_us;
}

/* Whether @resource must be frozen, and its monitor does that only on an order. */
gboolean
cs_freeze_is_ordered (CsEngine *self, const CsResource *resource)
{
  const CsFreezeDeadline *deadline = g_hash_table_lookup (self->lease->freeze->deadlines, resource->id);

  return deadline != NULL && deadline->until_us == 0 && g_hash_table_contains (self->lease->freeze->old, resource->id);
}
