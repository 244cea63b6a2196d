/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-replica-private.h"

/* A node that is too far behind takes a snapshot in the place of all it has. */

#define RETRY_DOUBLINGS_MAX 5
#define REFUSED G_MAXUINT32

void
cs_replica_install_drop (CsReplica *self)
{
  g_clear_pointer (&self->incoming.bytes, g_byte_array_unref);
  self->incoming = (CsIncoming) { 0 };
  self->is_installing = FALSE;
}

static void
acknowledge (CsReplica *self,
             guint64    id,
             guint32    next)
{
  cs_replica_send (self, CS_MESSAGE_SNAPSHOT_ACK, self->leader, self->promised, g_variant_new ("(tu)", id, next));
}

/* Whether this comes from the leader it follows. */
static gboolean
is_from_leader (CsReplica       *self,
                const CsMessage *message)
{
  return self->role == CS_ROLE_FOLLOWER && self->leader == message->from && self->leader_epoch == message->epoch
         && self->promised == message->epoch;
}

/* What the snapshot would bring is here already: dropping what is behind it could drop what this node has acknowledged. */
static gboolean
has_all (CsReplica    *self,
         guint64       index,
         guint64       epoch,
         const guint8 *hash,
         guint64       generation)
{
  return generation == self->generation && (index <= self->commit || cs_log_holds (&self->log, index, epoch, hash));
}

static void
go_on_from (CsReplica *self,
            guint64    index)
{
  self->match = MAX (self->match, index);
  self->must_ack = TRUE;
  cs_replica_commit_to (self, index);
  cs_replica_follow_stored (self);
}

void
cs_replica_hear_begin (CsReplica       *self,
                       CsPeer          *peer,
                       const CsMessage *message)
{
  g_autoptr(GVariant) bytes = NULL;
  guint64 id, index, epoch, generation, size;
  const guint8 *hash;
  gsize length;

  g_variant_get (message->payload, "(ttt@aytt)", &id, &index, &epoch, &bytes, &generation, &size);
  hash = g_variant_get_fixed_array (bytes, &length, 1);
  if (!is_from_leader (self, message) || self->is_installing || length != CS_ENTRY_HASH_SIZE)
    return;
  if (has_all (self, index, epoch, hash, generation))
    go_on_from (self, index);
  else if (size > CS_SNAPSHOT_BYTES_MAX || self->is_full || generation < self->generation)
    acknowledge (self, id, REFUSED);
  else
    {
      if (self->incoming.id != id || self->incoming.from != message->from || self->incoming.leader_epoch != message->epoch)
        {
          cs_replica_install_drop (self);
          self->incoming = (CsIncoming) { .id = id, .from = message->from, .leader_epoch = message->epoch, .index = index, .epoch = epoch,
                                          .generation = generation, .size = size, .bytes = g_byte_array_new () };
          memcpy (self->incoming.hash, hash, length);
        }
      acknowledge (self, id, self->incoming.next);
    }
}

static gboolean
is_expected (CsReplica       *self,
             const CsMessage *message,
             guint64          id)
{
  return is_from_leader (self, message) && !self->is_installing && id != 0 && id == self->incoming.id
         && message->from == self->incoming.from && message->epoch == self->incoming.leader_epoch;
}

void
cs_replica_hear_chunk (CsReplica       *self,
                       CsPeer          *peer,
                       const CsMessage *message)
{
  g_autoptr(GVariant) bytes = NULL;
  guint64 id;
  guint32 number;
  gconstpointer data;
  gsize length;

  g_variant_get (message->payload, "(tu@ay)", &id, &number, &bytes);
  data = g_variant_get_fixed_array (bytes, &length, 1);
  if (!is_expected (self, message, id) || number != self->incoming.next || self->incoming.bytes->len + length > self->incoming.size)
    return;
  g_byte_array_append (self->incoming.bytes, data, length);
  self->incoming.next++;
  acknowledge (self, id, self->incoming.next);
}

void
cs_replica_hear_end (CsReplica       *self,
                     CsPeer          *peer,
                     const CsMessage *message)
{
  CsIncoming *incoming = &self->incoming;
  guint64 id;

  g_variant_get (message->payload, "(t)", &id);
  if (!is_expected (self, message, id))
    return;
  /* The log may have come here meanwhile by another way. */
  if (has_all (self, incoming->index, incoming->epoch, incoming->hash, incoming->generation))
    {
      guint64 index = incoming->index;

      cs_replica_install_drop (self);
      go_on_from (self, index);
      return;
    }
  if (self->incoming.bytes->len == self->incoming.size)
    self->is_installing = TRUE; /* with the next collect, when the disk has nothing else to do */
  else
    acknowledge (self, id, self->incoming.next);
}

/*
 * cs_replica_installed:
 *
 * The disk holds the snapshot now, or could not take it.
 */
void
cs_replica_installed (CsReplica   *self,
                      CsOperation *operation,
                      CsOutcome    outcome)
{
  guint64 id = self->incoming.id;

  cs_replica_install_drop (self);
  if (outcome == CS_OUTCOME_STORED && operation->start != NULL)
    {
      self->installs_without_room = 0;
      cs_replica_restart (self, operation->start);
      cs_replica_request_installed (self);
      cs_replica_elect_stored (self);
      cs_replica_send_state (self, 0);
      return;
    }
  if (outcome == CS_OUTCOME_FULL)
    {
      self->is_full = TRUE;
      /* Room for an entry is no room for a snapshot, and each try fills the disk again. */
      self->retry_at = self->now.monotonic_us + (CS_REPLICA_RETRY_US << MIN (self->installs_without_room, RETRY_DOUBLINGS_MAX));
      self->installs_without_room++;
    }
  if (self->leader != 0)
    acknowledge (self, id, REFUSED);
}
