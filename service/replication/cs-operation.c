/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-operation.h"

/**
 * cs_effect_new:
 * @applied: (transfer full): what the entry did
 * @first_event: id of its first event
 *
 * Returns: (transfer full): an effect; the caller fills in the rest
 */
CsEffect *
cs_effect_new (CsApplied *applied,
               guint64    first_event)
{
  CsEffect *self = g_new0 (CsEffect, 1);

  self->applied = applied;
  self->first_event = first_event;
  return self;
}

/**
 * cs_effect_free:
 * @self: (transfer full): an effect
 *
 * Frees @self.
 */
void
cs_effect_free (CsEffect *self)
{
  cs_applied_free (self->applied);
  g_free (self->author);
  g_free (self->host);
  g_free (self->reason);
  g_free (self->summary);
  g_free (self->request_id);
  g_clear_pointer (&self->voters, g_variant_unref);
  g_free (self);
}

/**
 * cs_operation_new:
 * @number: higher than all before
 *
 * Returns: (transfer full): an operation that does nothing yet
 */
CsOperation *
cs_operation_new (guint64 number)
{
  CsOperation *self = g_new0 (CsOperation, 1);

  self->number = number;
  self->entries = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  self->discarded = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_entry_unref);
  self->effects = g_ptr_array_new_with_free_func ((GDestroyNotify) cs_effect_free);
  return self;
}

/**
 * cs_operation_free:
 * @self: (transfer full): an operation
 *
 * Frees @self.
 */
void
cs_operation_free (CsOperation *self)
{
  g_ptr_array_unref (self->entries);
  g_ptr_array_unref (self->discarded);
  g_ptr_array_unref (self->effects);
  g_free (self->lineage);
  g_clear_pointer (&self->head, cs_snapshot_head_free);
  g_clear_pointer (&self->snapshot, g_bytes_unref);
  g_clear_pointer (&self->start, cs_replica_start_free);
  g_free (self);
}

/**
 * cs_operation_only_appends:
 * @self: a write
 *
 * Returns: whether it changes nothing but that the log grows
 */
gboolean
cs_operation_only_appends (const CsOperation *self)
{
  return self->effects->len == 0 && self->promised == 0 && self->generation == 0 && self->lineage == NULL && self->truncate_from == 0;
}
