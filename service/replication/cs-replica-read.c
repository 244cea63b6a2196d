/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-replica-private.h"

/*
 * Reads that see everything that was done before they began: the leader takes note of the last entry it has, makes sure with a heartbeat
 * sent after that that nobody leads since, and says how far one must be. (What is committed may be known elsewhere before it knows it.)
 */

#define RETRY_US (1 * G_TIME_SPAN_SECOND)
#define GIVE_UP_US (10 * G_TIME_SPAN_SECOND)

static CsReading *
add_reading (CsReplica *self,
             guint32    origin,
             guint64    token)
{
  CsReading *reading = g_new0 (CsReading, 1);

  reading->origin = origin;
  reading->token = token;
  reading->since = self->now.monotonic_us;
  g_queue_push_tail (&self->readings, reading);
  if (self->request_at <= self->now.monotonic_us)
    self->request_at = self->now.monotonic_us + RETRY_US;
  return reading;
}

/* It is known how far one must be. */
static void
decide (CsReplica *self,
        CsReading *reading)
{
  reading->has_index = TRUE;
  if (reading->origin != self->node)
    cs_replica_send (self, CS_MESSAGE_READ_INDEX, reading->origin, self->promised, g_variant_new ("(tt)", reading->token, reading->index));
}

/* The first of the heartbeats still to be sent decides. */
static void
begin_round (CsReplica *self,
             CsReading *reading)
{
  reading->index = cs_log_get_last_index (&self->log);
  if (cs_replica_is_alone (self))
    {
      decide (self, reading);
      return;
    }
  reading->heartbeat = self->heartbeat + 1;
  reading->epoch = self->promised;
  if (cs_replica_heartbeat_may_hurry (self))
    cs_replica_heartbeat (self);
}

static void
ask_leader (CsReplica *self,
            CsReading *reading)
{
  reading->sent_at = self->now.monotonic_us;
  reading->asked_epoch = self->leader_epoch;
  cs_replica_send (self, CS_MESSAGE_READ, self->leader, self->leader_epoch, g_variant_new ("(t)", reading->token));
}

static void
go_on (CsReplica *self,
       CsReading *reading)
{
  if (reading->has_index)
    return;
  if (self->role == CS_ROLE_LEADER && self->is_open)
    {
      if (reading->heartbeat == 0 || reading->epoch != self->promised)
        begin_round (self, reading);
    }
  else if (self->role == CS_ROLE_FOLLOWER && self->leader != 0 && reading->origin == self->node
           && (reading->asked_epoch != self->leader_epoch || self->now.monotonic_us >= reading->sent_at + RETRY_US))
    ask_leader (self, reading);
}

/**
 * cs_replica_read:
 * @self: a replica
 * @now: the time
 * @token: names the read in its answer
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * Waits until this node has applied everything that was done, anywhere, before this call; the answer is %CS_ANSWER_DONE with the index,
 * or %CS_ANSWER_NO_QUORUM.
 */
void
cs_replica_read (CsReplica           *self,
                 const CsReplicaTime *now,
                 guint64              token,
                 GQueue              *answers)
{
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (self->failure != NULL || (cs_replica_is_alone (self) ? !self->is_open
                                                      : (self->leader == 0 || self->leader == self->node) && !cs_replica_view_decides (self)))
    {
      cs_replica_answer (answers, token, CS_ANSWER_NO_QUORUM, 0, -1, NULL);
      return;
    }
  go_on (self, add_reading (self, self->node, token));
  cs_replica_read_applied (self, answers);
}

static void
drop_reading (CsReplica *self,
              GList     *link)
{
  g_free (link->data);
  g_queue_delete_link (&self->readings, link);
}

/*
 * cs_replica_read_answered:
 *
 * A majority has answered the last heartbeat.
 */
void
cs_replica_read_answered (CsReplica *self)
{
  gboolean waits = FALSE;

  for (GList *l = self->readings.head; l != NULL; l = l->next)
    {
      CsReading *reading = l->data;

      if (reading->has_index || reading->epoch != self->promised || reading->heartbeat == 0)
        continue;
      if (reading->heartbeat > self->heartbeat)
        {
          waits = TRUE;
          continue;
        }
      decide (self, reading);
    }
  if (waits && cs_replica_heartbeat_may_hurry (self))
    cs_replica_heartbeat (self);
}

/*
 * cs_replica_read_applied:
 *
 * Answers the reads that this node is far enough for.
 */
void
cs_replica_read_applied (CsReplica *self,
                         GQueue    *answers)
{
  GList *next;

  for (GList *l = self->readings.head; l != NULL; l = next)
    {
      CsReading *reading = l->data;

      next = l->next;
      /* A new leader begins its reads when it has applied its first entry. */
      if (self->role == CS_ROLE_LEADER)
        go_on (self, reading);
      if (!reading->has_index || (reading->origin == self->node && self->applied < reading->index))
        continue;
      if (reading->origin == self->node)
        cs_replica_answer (answers, reading->token, CS_ANSWER_DONE, self->applied, -1, NULL);
      drop_reading (self, l);
    }
}

void
cs_replica_read_tick (CsReplica *self)
{
  GList *next;

  for (GList *l = self->readings.head; l != NULL; l = next)
    {
      CsReading *reading = l->data;
      gboolean is_old = self->now.monotonic_us >= reading->since + GIVE_UP_US;

      next = l->next;
      if (!is_old)
        {
          go_on (self, reading);
          continue;
        }
      if (reading->origin == self->node)
        cs_replica_answer (&self->late, reading->token, CS_ANSWER_NO_QUORUM, 0, -1, NULL);
      drop_reading (self, l);
    }
}

void
cs_replica_hear_read (CsReplica       *self,
                      CsPeer          *peer,
                      const CsMessage *message)
{
  guint64 token;

  g_variant_get (message->payload, "(t)", &token);
  if (self->role == CS_ROLE_LEADER && self->readings.length < CS_REPLICA_PENDING_MAX)
    go_on (self, add_reading (self, message->from, token));
}

void
cs_replica_hear_read_index (CsReplica       *self,
                            CsPeer          *peer,
                            const CsMessage *message)
{
  guint64 token, index;

  g_variant_get (message->payload, "(tt)", &token, &index);
  for (GList *l = self->readings.head; l != NULL; l = l->next)
    {
      CsReading *reading = l->data;

      if (reading->origin != self->node || reading->token != token || reading->has_index)
        continue;
      reading->index = index;
      reading->has_index = TRUE;
    }
}
