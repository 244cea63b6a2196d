/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CS_ENTRY_HASH_SIZE 16
#define CS_ENTRY_PAYLOAD_MAX (16 * 1024 * 1024)
#define CS_REQUEST_ID_MAX 128

/**
 * CsEntryKind:
 * @CS_ENTRY_EPOCH: a leader begins: payload (u node, s ring)
 * @CS_ENTRY_CONFIG: the voters from here on: payload (a(us) node and database, once for each vote, s basis)
 * @CS_ENTRY_UPDATE: a transaction on the tree
 * @CS_ENTRY_CHECK: payload (t index, ay digest of the tree at that index)
 * @CS_ENTRY_CANCEL: payload s: a request id that is not to be done any more
 * @CS_ENTRY_LEVEL: payload u: the level of the protocol from here on; never falls
 *
 * Kinds of log entries. An entry of a kind that is not known is never skipped: a kind that a level of the protocol brings is written only
 * when the cluster has raised itself to that level.
 */
typedef enum
{
  CS_ENTRY_EPOCH = 1,
  CS_ENTRY_CONFIG,
  CS_ENTRY_UPDATE,
  CS_ENTRY_CHECK,
  CS_ENTRY_CANCEL,
  CS_ENTRY_LEVEL,
} CsEntryKind;

/**
 * CsEntry:
 * @index: its place in the log, from 1
 * @epoch: of the leader that made it
 * @kind: a #CsEntryKind
 * @origin: with @sequence 0 the request id a client gave, else the database that made it
 * @sequence: makes the entries of a database distinct; 0: a client's request id
 * @time_us: the leader's time, microseconds UTC; never falls
 * @payload: serialised GVariant, little endian, of the type @kind says
 * @hash: over the hash of the entry before and all of the above
 *
 * An entry of the log. Immutable and reference counted, so that any thread may hold it.
 */
typedef struct
{
  guint64 index;
  guint64 epoch;
  CsEntryKind kind;
  char *origin;
  guint64 sequence;
  gint64 time_us;
  GBytes *payload;
  guint8 hash[CS_ENTRY_HASH_SIZE];

  /*< private >*/
  gatomicrefcount references;
} CsEntry;

CsEntry  *cs_entry_new          (guint64 index, guint64 epoch, CsEntryKind kind, const char *origin, guint64 sequence,
                                 gint64 time_us, GBytes *payload, const guint8 *previous_hash);
CsEntry  *cs_entry_ref          (CsEntry *self);
void      cs_entry_unref        (CsEntry *self);
void      cs_entry_compute_hash (const CsEntry *self, const guint8 *previous_hash, guint8 *hash);
gsize     cs_entry_get_size     (const CsEntry *self);
GVariant *cs_entry_read_payload (const CsEntry *self, GError **error);

GBytes   *cs_entry_payload_new  (GVariant *payload);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsEntry, cs_entry_unref)

G_END_DECLS
