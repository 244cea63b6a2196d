/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cs-replica-fork.h"
#include "cs-replica-private.h"

/* A follower takes what its leader has, and says when it is on the disk. */

#define UNSTORED_BYTES_MAX (32 * 1024 * 1024)

/*
 * cs_replica_nack:
 * @code: why what came cannot be taken
 */
void
cs_replica_nack (CsReplica *self,
                 guint      code)
{
  cs_replica_send (self, CS_MESSAGE_NACK, self->leader, self->promised,
                   g_variant_new ("(uttt)", code, cs_log_get_last_epoch (&self->log), cs_log_get_last_index (&self->log), self->commit));
}

/* The leader, which has committed up to @commit, contradicts a committed entry. A deposed leader may do that with an uncommitted one. */
static void
refuse_different (CsReplica *self,
                  guint64    index,
                  guint64    commit)
{
  if (index <= commit || self->seen_epoch <= self->promised)
    cs_replica_fork_prove (self, cs_replica_get_peer (self, self->leader));
  else
    cs_replica_candidate (self, CS_REASON_SUSPECT);
}

static void
drop_from (CsReplica *self,
           guint64    index)
{
  g_autoptr(GPtrArray) taken = cs_replica_truncate (self, index);

  for (guint i = 0; i < taken->len; i++)
    cs_replica_answer_all (self, ((CsEntry *) taken->pdata[i])->index, &self->late, CS_ANSWER_IN_DOUBT, 0, -1, NULL);
  self->truncate_from = self->truncate_from != 0 ? MIN (self->truncate_from, index) : index;
  g_ptr_array_extend_and_steal (self->discarded, g_steal_pointer (&taken));
}

static CsEntry *
read_entry (GVariant     *list,
            gsize         i,
            guint64       index,
            const guint8 *previous_hash)
{
  guint64 epoch, sequence;
  guint32 kind;
  const char *origin;
  gint64 time_us;
  g_autoptr(GVariant) payload = NULL, hash = NULL;
  g_autoptr(GBytes) bytes = NULL;
  g_autoptr(CsEntry) entry = NULL;
  gsize size, length;
  gconstpointer data;

  g_variant_get_child (list, i, "(tu&stx@ay@ay)", &epoch, &kind, &origin, &sequence, &time_us, &payload, &hash);
  data = g_variant_get_fixed_array (payload, &size, 1);
  bytes = g_bytes_new (data, size);
  entry = cs_entry_new (index, epoch, kind, origin, sequence, time_us, bytes, previous_hash);
  data = g_variant_get_fixed_array (hash, &length, 1);
  if (length != CS_ENTRY_HASH_SIZE || memcmp (data, entry->hash, length) != 0)
    return NULL;
  return g_steal_pointer (&entry);
}

/* Takes the entry if it is not there; what is there instead, and all behind it, goes. FALSE: it contradicts a committed entry. */
static gboolean
take_entry (CsReplica *self,
            CsEntry   *entry,
            guint64    commit)
{
  if (entry->index <= self->log.base_index || cs_log_holds (&self->log, entry->index, entry->epoch, entry->hash))
    return TRUE;
  if (entry->index <= cs_log_get_last_index (&self->log))
    {
      if (entry->index <= self->commit)
        {
          refuse_different (self, entry->index, commit);
          return FALSE;
        }
      drop_from (self, entry->index);
    }
  cs_replica_take_entry (self, cs_entry_ref (entry));
  return TRUE;
}

static void
take_entries (CsReplica    *self,
              guint64       previous,
              const guint8 *previous_hash,
              GVariant     *list,
              guint64       commit)
{
  guint8 hash[CS_ENTRY_HASH_SIZE];

  memcpy (hash, previous_hash, sizeof hash);
  for (gsize i = 0; i < g_variant_n_children (list); i++)
    {
      g_autoptr(CsEntry) entry = read_entry (list, i, previous + 1, hash);

      /* Below the base nothing can be compared; what reaches above it must fit on it. */
      if (entry == NULL || (entry->index == self->log.base_index
                            && !cs_log_holds (&self->log, entry->index, entry->epoch, entry->hash)))
        {
          if (entry != NULL)
            refuse_different (self, entry->index, commit);
          return;
        }
      if (!take_entry (self, entry, commit))
        return;
      memcpy (hash, entry->hash, sizeof hash);
      previous = entry->index;
    }
  /* Nothing could be compared, so the entries may belong to another history. */
  if (MAX (self->match, previous) < self->log.base_index)
    {
      if (self->now.monotonic_us >= self->stated_at + self->timing.state_us / 5)
        cs_replica_send_state (self, 0);
      return;
    }
  self->match = MAX (self->match, previous);
  self->must_ack = TRUE;
  cs_replica_commit_to (self, MIN (commit, self->match));
}

/* A new database, or one whose majority was overruled and that agrees so far, goes on as part of the leader's. */
static void
take_lineage (CsReplica  *self,
              guint64     generation,
              const char *lineage)
{
  if (generation == self->generation && g_str_equal (lineage, self->lineage))
    return;
  self->generation = generation;
  g_free (self->lineage);
  self->lineage = g_strdup (lineage);
  self->is_lineage_new = TRUE;
}

static gboolean
is_same_lineage (CsReplica  *self,
                 guint64     generation,
                 const char *lineage)
{
  return cs_log_get_last_index (&self->log) == 0 || (generation == self->generation && g_str_equal (lineage, self->lineage));
}

/* What a full disk does not take stays in memory, applied or not. */
static gboolean
has_too_much (CsReplica *self)
{
  return self->is_full && (cs_replica_get_waiting_bytes (self) > CS_REPLICA_PENDING_BYTES_MAX || self->log.bytes > UNSTORED_BYTES_MAX);
}

void
cs_replica_hear_append (CsReplica       *self,
                        CsPeer          *peer,
                        const CsMessage *message)
{
  guint64 previous, epoch, commit, generation;
  g_autoptr(GVariant) bytes = NULL, list = NULL;
  const char *lineage;
  const guint8 *hash;
  gsize length;

  g_variant_get (message->payload, "(tt@aytt&s@a(tustxayay))", &previous, &epoch, &bytes, &commit, &generation, &lineage, &list);
  hash = g_variant_get_fixed_array (bytes, &length, 1);
  if ((guint32) message->epoch != message->from || length != CS_ENTRY_HASH_SIZE || !cs_replica_accepts (self, generation, lineage))
    return;
  if (message->epoch < self->promised)
    {
      cs_replica_reject_stale (self, message);
      return;
    }
  cs_replica_adopt (self, message->epoch, message->from);
  if (self->is_installing)
    return;
  if (has_too_much (self))
    cs_replica_nack (self, CS_NACK_STORAGE);
  else if (!is_same_lineage (self, generation, lineage))
    cs_replica_nack (self, CS_NACK_LINEAGE);
  else if (previous > cs_log_get_last_index (&self->log))
    cs_replica_nack (self, CS_NACK_GAP);
  else if (previous >= self->log.base_index && !cs_log_holds (&self->log, previous, epoch, hash))
    {
      if (previous <= self->commit)
        refuse_different (self, previous, commit);
      else
        cs_replica_nack (self, CS_NACK_CONFLICT);
    }
  else
    {
      take_lineage (self, generation, lineage);
      take_entries (self, previous, hash, list, commit);
      cs_replica_follow_stored (self);
    }
}

/*
 * cs_replica_follow_stored:
 *
 * Says what is durable and the leader's. Never after a promise to somebody else: the old leader could commit what the new one lacks.
 * A leader says it, too, so that all can count.
 */
void
cs_replica_follow_stored (CsReplica *self)
{
  guint64 match = MIN (self->match, self->log.durable);

  if (self->role == CS_ROLE_LEADER)
    match = self->log.durable;
  else if (self->role != CS_ROLE_FOLLOWER || self->leader == 0 || self->leader_epoch != self->promised)
    return;
  if (self->durable_promised != self->promised || (match <= self->acked && !self->must_ack))
    return;
  /* What is to be said again is said when nothing new is on its way to the disk. */
  if (match <= self->acked && match < self->match)
    return;
  self->acked = match;
  self->must_ack = FALSE;
  cs_replica_send (self, CS_MESSAGE_ACK, 0, self->promised, g_variant_new ("(tts)", match, self->applied, self->database));
}
