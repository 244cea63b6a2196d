/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-action.h"
#include "cs-commit.h"
#include "cs-dictionary.h"
#include "cs-engine-state.h"
#include "cs-gathering.h"
#include "cs-pair.h"
#include "cs-presence.h"
#include "cs-record.h"

/* Events on their way into the log. */

CsRecord *
cs_record_new (void)
{
  CsRecord *self = g_new0 (CsRecord, 1);

  self->last_ran = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  return self;
}

void
cs_record_free (CsRecord *self)
{
  g_clear_pointer (&self->events, cs_transaction_free);
  g_hash_table_unref (self->last_ran);
  g_free (self);
}

/* Returns: (transfer none): the next batch. It has no conditions, and is not repeated if its commit fails. */
CsTransaction *
cs_engine_get_record (CsEngine *self)
{
  if (self->record->events == NULL)
    self->record->events = cs_engine_new_change (self, NULL);
  return self->record->events;
}

/* Adds an event that happened on this node, and names the node in it. */
void
cs_engine_record (CsEngine *self, GVariant *event)
{
  g_autoptr (GVariant) plain = g_variant_ref_sink (event);
  CsTransaction *batch = cs_engine_get_record (self);
  GVariantBuilder named;

  g_variant_builder_init (&named, G_VARIANT_TYPE_VARDICT);
  cs_dictionary_add_all (&named, plain);
  if (batch->host != NULL)
    cs_dictionary_add (&named, "node", g_variant_new_string (batch->host));
  cs_transaction_add_event (batch, g_variant_builder_end (&named));
  cs_gathering_note_event (self, event);
}

/* Sends the collected events now, so that they precede later commits in the log. */
void
cs_engine_send_record (CsEngine *self)
{
  if (self->record->events == NULL || cs_pair_is_undecided (self)) /* they wait for quorum */
    return;
  cs_action_add (self, CS_ACTION_COMMIT, NULL)->transaction = g_steal_pointer (&self->record->events);
  self->gathering->record_due_us = 0;
  self->record->in_flight++;
}

/* Sends the collected events, unless a batch is in flight or more events are expected. */
void
cs_engine_flush_record (CsEngine *self)
{
  if (self->record->events != NULL && self->record->in_flight == 0 && !cs_pair_is_undecided (self)
      && !cs_gathering_record_waits (self))
    cs_engine_send_record (self);
}

/* Whether a batch is about to be committed. Without quorum it is not. */
gboolean
cs_record_is_pending (CsEngine *self)
{
  return self->presence->membership->has_quorum && (self->record->events != NULL || self->record->in_flight > 0);
}
