/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-entry.h"
#include "cs-transaction.h"

static const char *const payload_types[] = {
  [CS_ENTRY_EPOCH] = "(us)",
  [CS_ENTRY_CONFIG] = "(a(us)s)",
  [CS_ENTRY_UPDATE] = CS_TRANSACTION_TYPE,
  [CS_ENTRY_CHECK] = "(tay)",
  [CS_ENTRY_CANCEL] = "s",
  [CS_ENTRY_LEVEL] = "u",
};

static void
update_number (GChecksum *checksum,
               guint64    number)
{
  guint64 little = GUINT64_TO_LE (number);

  g_checksum_update (checksum, (const guchar *) &little, sizeof little);
}

/**
 * cs_entry_new:
 * @index: its place in the log
 * @epoch: of the leader
 * @kind: kind
 * @origin: a client's request id, or a database
 * @sequence: 0 with a client's request id
 * @time_us: microseconds UTC
 * @payload: see cs_entry_payload_new()
 * @previous_hash: hash of the entry at @index - 1
 *
 * Returns: (transfer full): an entry with its hash
 */
CsEntry *
cs_entry_new (guint64       index,
              guint64       epoch,
              CsEntryKind   kind,
              const char   *origin,
              guint64       sequence,
              gint64        time_us,
              GBytes       *payload,
              const guint8 *previous_hash)
{
  CsEntry *self = g_new0 (CsEntry, 1);

  g_atomic_ref_count_init (&self->references);
  self->index = index;
  self->epoch = epoch;
  self->kind = kind;
  self->origin = g_strdup (origin);
  self->sequence = sequence;
  self->time_us = time_us;
  self->payload = g_bytes_ref (payload);
  cs_entry_compute_hash (self, previous_hash, self->hash);
  return self;
}

/**
 * cs_entry_ref:
 * @self: an entry
 *
 * Returns: (transfer full): @self
 */
CsEntry *
cs_entry_ref (CsEntry *self)
{
  g_atomic_ref_count_inc (&self->references);
  return self;
}

/**
 * cs_entry_unref:
 * @self: (transfer full): an entry
 *
 * Drops a reference.
 */
void
cs_entry_unref (CsEntry *self)
{
  if (!g_atomic_ref_count_dec (&self->references))
    return;
  g_free (self->origin);
  g_bytes_unref (self->payload);
  g_free (self);
}

/**
 * cs_entry_compute_hash:
 * @self: an entry
 * @previous_hash: %CS_ENTRY_HASH_SIZE bytes
 * @hash: (out): %CS_ENTRY_HASH_SIZE bytes
 *
 * What the hash of @self must be. The lengths of the variable fields go in too, so that no byte can move from one to the next.
 */
void
cs_entry_compute_hash (const CsEntry *self,
                       const guint8  *previous_hash,
                       guint8        *hash)
{
  g_autoptr(GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint8 digest[32];
  gsize length = sizeof digest;
  gsize size;
  gconstpointer data = g_bytes_get_data (self->payload, &size);

  g_checksum_update (checksum, previous_hash, CS_ENTRY_HASH_SIZE);
  update_number (checksum, self->epoch);
  update_number (checksum, self->index);
  update_number (checksum, self->kind);
  update_number (checksum, strlen (self->origin));
  g_checksum_update (checksum, (const guchar *) self->origin, strlen (self->origin));
  update_number (checksum, self->sequence);
  update_number (checksum, self->time_us);
  update_number (checksum, size);
  if (size > 0)
    g_checksum_update (checksum, data, size);
  g_checksum_get_digest (checksum, digest, &length);
  memcpy (hash, digest, CS_ENTRY_HASH_SIZE);
}

/**
 * cs_entry_get_size:
 * @self: an entry
 *
 * Returns: about how many bytes it takes in the log
 */
gsize
cs_entry_get_size (const CsEntry *self)
{
  return g_bytes_get_size (self->payload) + strlen (self->origin) + 64;
}

/**
 * cs_entry_read_payload:
 * @self: an entry
 * @error: %CLUSTER_ERROR_INCOMPATIBLE: a kind that is not known, or bytes that are no such payload
 *
 * Returns: (transfer full): the payload, or %NULL
 */
GVariant *
cs_entry_read_payload (const CsEntry  *self,
                       GError        **error)
{
  g_autoptr(GVariant) payload = NULL;

  if (self->kind < CS_ENTRY_EPOCH || self->kind > CS_ENTRY_LEVEL)
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
                   _("Log entry %" PRIu64 " has kind %d, which this version does not support. Upgrade this node"),
                   self->index, self->kind);
      return NULL;
    }
  payload = g_variant_ref_sink (g_variant_new_from_bytes (G_VARIANT_TYPE (payload_types[self->kind]), self->payload, FALSE));
  if (G_BYTE_ORDER == G_BIG_ENDIAN)
    {
      g_autoptr(GVariant) little = g_steal_pointer (&payload);

      payload = g_variant_byteswap (little);
    }
  if (g_variant_is_normal_form (payload))
    return g_steal_pointer (&payload);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
               _("Log entry %" PRIu64 " has an invalid payload"), self->index);
  return NULL;
}

/**
 * cs_entry_payload_new:
 * @payload: of the type the kind says; a floating reference is taken over
 *
 * Returns: (transfer full): its bytes, little endian
 */
GBytes *
cs_entry_payload_new (GVariant *payload)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (payload);

  if (G_BYTE_ORDER == G_BIG_ENDIAN)
    {
      g_autoptr(GVariant) little = g_variant_byteswap (owned);

      return g_variant_get_data_as_bytes (little);
    }
  return g_variant_get_data_as_bytes (owned);
}
