/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-replica-private.h"

/* The log in memory, what is noted beside it, and how far it is committed. */

static gboolean
decides_alone (const char *basis)
{
  return g_str_has_prefix (basis, CS_REPLICA_BASIS_FENCE) || g_str_has_prefix (basis, CS_REPLICA_BASIS_FORCE);
}

static void
note_config (CsReplica *self,
             CsEntry   *entry)
{
  g_autoptr(GVariant) payload = cs_entry_read_payload (entry, NULL);
  g_autoptr(GVariant) list = payload != NULL ? g_variant_get_child_value (payload, 0) : NULL;
  const char *basis;

  if (list == NULL)
    return; /* applying it fails and says why */
  g_variant_get_child (payload, 1, "&s", &basis);
  g_clear_pointer (&self->voters_before, cs_voters_free);
  self->voters_before = g_steal_pointer (&self->voters);
  self->voters = cs_voters_from_variant (list);
  self->config_index = entry->index;
  /* A survivor, or an operator, has decided this without those who are gone. */
  if (decides_alone (basis))
    g_clear_pointer (&self->voters_before, cs_voters_free);
}

static void
note_entry (CsReplica *self,
            CsEntry   *entry)
{
  if (entry->sequence == 0)
    g_hash_table_insert (self->pending_ids, g_strdup (entry->origin), g_memdup2 (&entry->index, sizeof entry->index));
  if (entry->kind == CS_ENTRY_CONFIG)
    note_config (self, entry);
  self->last_time_us = MAX (self->last_time_us, entry->time_us);
}

/* The voters anew, from those applied and the log above. */
static void
note_configs (CsReplica *self)
{
  guint64 last = cs_log_get_last_index (&self->log);

  g_clear_pointer (&self->voters_before, cs_voters_free);
  g_clear_pointer (&self->voters, cs_voters_free);
  self->voters = cs_voters_copy (self->applied_voters);
  self->config_index = 0;
  for (guint64 index = self->applied + 1; index <= last; index++)
    {
      CsEntry *entry = cs_log_lookup (&self->log, index);

      if (entry->kind == CS_ENTRY_CONFIG)
        note_config (self, entry);
    }
}

/*
 * cs_replica_note_tail:
 *
 * Takes note of all entries above `applied`: at a start, and when a snapshot was installed.
 */
void
cs_replica_note_tail (CsReplica *self)
{
  g_hash_table_remove_all (self->pending_ids);
  note_configs (self);
  for (guint64 index = self->applied + 1; index <= cs_log_get_last_index (&self->log); index++)
    {
      CsEntry *entry = cs_log_lookup (&self->log, index);

      if (entry->kind != CS_ENTRY_CONFIG)
        note_entry (self, entry);
      else
        self->last_time_us = MAX (self->last_time_us, entry->time_us);
    }
}

/*
 * cs_replica_take_entry:
 * @entry: (transfer full): the entry after the last
 *
 * It is not issued to the disk before the next collect.
 */
void
cs_replica_take_entry (CsReplica *self,
                       CsEntry   *entry)
{
  cs_log_append (&self->log, entry);
  note_entry (self, entry);
}

/*
 * cs_replica_append:
 *
 * Puts an entry of this leader behind the last.
 */
void
cs_replica_append (CsReplica   *self,
                   CsEntryKind  kind,
                   const char  *request_id,
                   gint64       wall_us,
                   GBytes      *payload)
{
  guint64 index = cs_log_get_last_index (&self->log) + 1;

  cs_replica_take_entry (self, cs_entry_new (index, self->promised, kind, request_id != NULL ? request_id : self->database,
                                             request_id != NULL ? 0 : index, MAX (wall_us, self->last_time_us), payload,
                                             cs_log_get_last_hash (&self->log)));
}

void
cs_replica_append_own (CsReplica   *self,
                       CsEntryKind  kind,
                       GVariant    *payload)
{
  g_autoptr(GBytes) bytes = cs_entry_payload_new (payload);

  cs_replica_append (self, kind, NULL, self->last_time_us, bytes);
}

/*
 * cs_replica_truncate:
 *
 * Drops the entries from @from on, none of which is committed.
 *
 * Returns: (transfer full): what was dropped
 */
GPtrArray *
cs_replica_truncate (CsReplica *self,
                     guint64    from)
{
  GPtrArray *taken = cs_log_truncate (&self->log, from);
  gboolean had_config = self->config_index >= from;

  for (guint i = 0; i < taken->len; i++)
    {
      CsEntry *entry = taken->pdata[i];
      const guint64 *index = entry->sequence == 0 ? g_hash_table_lookup (self->pending_ids, entry->origin) : NULL;

      if (index != NULL && *index == entry->index)
        g_hash_table_remove (self->pending_ids, entry->origin);
    }
  if (had_config)
    note_configs (self);
  if (self->epoch_index >= from)
    self->epoch_index = 0;
  self->match = MIN (self->match, from - 1);
  self->streamed = MIN (self->streamed, from - 1);
  return taken;
}

/*
 * cs_replica_commit_to:
 *
 * Everything up to @index is committed.
 */
void
cs_replica_commit_to (CsReplica *self,
                      guint64    index)
{
  self->commit = MAX (self->commit, MIN (index, cs_log_get_last_index (&self->log)));
}

/* How far a voter is with the log of the leader of the day. */
guint64
cs_replica_get_acknowledged (const CsVoter *voter,
                             gpointer       replica)
{
  CsReplica *self = replica;
  CsPeer *peer;

  if (cs_replica_is_me (self, voter))
    {
      if (self->role == CS_ROLE_LEADER)
        return self->log.durable;
      return self->durable_promised == self->promised ? MIN (self->match, self->log.durable) : 0;
    }
  peer = cs_replica_get_voter_peer (self, voter);
  return peer != NULL && peer->match_epoch == self->promised ? peer->match : 0;
}

/*
 * cs_replica_count:
 *
 * Counts what the voters have on their disks. Only entries of the current epoch are committed by counting; what is below comes with
 * them. Everybody who follows may count, not only the leader: the acknowledgements go to all.
 */
void
cs_replica_count (CsReplica *self)
{
  gboolean follows = self->role == CS_ROLE_FOLLOWER && self->leader_epoch == self->promised;
  guint64 decided;
  CsEntry *entry;

  if (self->role != CS_ROLE_LEADER && !follows)
    return;
  decided = cs_replica_get_decided (self, cs_replica_get_acknowledged);
  if (follows)
    decided = MIN (decided, self->match);
  entry = cs_log_lookup (&self->log, decided);
  if (entry != NULL && entry->epoch == self->promised)
    cs_replica_commit_to (self, decided);
}

/* What takes memory because it is not applied yet. */
gsize
cs_replica_get_waiting_bytes (CsReplica *self)
{
  return self->log.bytes - self->log.applied_bytes;
}
