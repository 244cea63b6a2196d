/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>

#include "cs-replica-private.h"

/*
 * Requests. The only voter puts them into its log and knows their fate. With others a request has an id, goes to whoever leads, and again
 * to whoever leads next, until it is applied here: the id sees to it that it is done at most once.
 */

#define RETRY_US (500 * G_TIME_SPAN_MILLISECOND)
#define RESEND_US (2 * G_TIME_SPAN_SECOND)
/* So many requests of one node go on their way one by one. More wait until those are answered, and then share messages and syncs. */
#define SINGLY_MAX 4
/* Who was answered in a crowd often asks again at once. While they come that closely they are waited for, but not long. */
#define LINGER_US (5 * G_TIME_SPAN_MILLISECOND)
#define LINGER_MAX_US (20 * G_TIME_SPAN_MILLISECOND)
/* A leader is waited for so long, when a majority is there. */
#define LEADER_US (10 * G_TIME_SPAN_SECOND)
/* Then nobody waits any more. */
#define FORGET_US (180 * G_TIME_SPAN_SECOND)

static CsWaiting *
waiting_ensure (CsReplica *self,
                guint64    index)
{
  CsWaiting *waiting = g_hash_table_lookup (self->waiting, &index);

  if (waiting != NULL)
    return waiting;
  waiting = g_new0 (CsWaiting, 1);
  waiting->tokens = g_array_new (FALSE, FALSE, sizeof (guint64));
  g_hash_table_insert (self->waiting, g_memdup2 (&index, sizeof index), waiting);
  return waiting;
}

void
cs_replica_pending_free (gpointer data)
{
  CsPending *pending = data;

  g_free (pending->id);
  g_bytes_unref (pending->payload);
  g_array_unref (pending->tokens);
  g_free (pending);
}

static void
drop_pending (CsReplica *self,
              CsPending *pending)
{
  self->stirred_at = self->answered_at = self->now.monotonic_us;
  self->pending_bytes -= g_bytes_get_size (pending->payload);
  g_queue_delete_link (&self->pending_order, pending->link);
  g_hash_table_remove (self->pendings, pending->id);
}

static void
answer_pending (CsReplica    *self,
                CsPending    *pending,
                GQueue       *answers,
                CsAnswerKind  kind,
                guint64       index,
                int           condition,
                const char   *key)
{
  for (guint i = 0; i < pending->tokens->len; i++)
    cs_replica_answer (answers, g_array_index (pending->tokens, guint64, i), kind, index, condition, key);
  drop_pending (self, pending);
}

/* The entry with that id was applied. */
void
cs_replica_request_answer (CsReplica    *self,
                           const char   *id,
                           GQueue       *answers,
                           CsAnswerKind  kind,
                           guint64       index,
                           int           condition,
                           const char   *key)
{
  CsPending *pending = g_hash_table_lookup (self->pendings, id);

  if (pending != NULL)
    answer_pending (self, pending, answers, kind, index, condition, key);
}

static CsAnswerKind
read_item (const CsDedupItem *item,
           int               *condition)
{
  *condition = item->status >= CS_DEDUP_CONFLICT ? (int) (item->status - CS_DEDUP_CONFLICT) : -1;
  if (item->status >= CS_DEDUP_CONFLICT)
    return CS_ANSWER_CONFLICT;
  return item->status == CS_DEDUP_CANCELLED ? CS_ANSWER_CANCELLED : CS_ANSWER_DONE;
}

static gboolean
answer_known (CsReplica              *self,
              const CsReplicaRequest *request,
              GQueue                 *answers)
{
  const CsDedupItem *item;
  const guint64 *index;
  CsPending *pending;
  int condition;

  if (request->request_id == NULL)
    return FALSE;
  item = cs_dedup_lookup (self->dedup, request->request_id);
  if (item != NULL)
    {
      CsAnswerKind kind = read_item (item, &condition);

      cs_replica_answer (answers, request->token, kind, item->index, condition, NULL);
      return TRUE;
    }
  pending = g_hash_table_lookup (self->pendings, request->request_id);
  index = g_hash_table_lookup (self->pending_ids, request->request_id);
  if (pending != NULL)
    g_array_append_val (pending->tokens, request->token);
  else if (index != NULL && cs_replica_is_alone (self))
    g_array_append_val (waiting_ensure (self, *index)->tokens, request->token);
  else
    return FALSE;
  return TRUE;
}

gboolean
cs_replica_is_busy (CsReplica *self,
                    gsize      size)
{
  guint64 count = cs_log_get_last_index (&self->log) - self->applied;
  gsize bytes = cs_replica_get_waiting_bytes (self);

  return count >= CS_REPLICA_PENDING_MAX || (count > 0 && bytes + size > CS_REPLICA_PENDING_BYTES_MAX);
}

static gboolean
is_busy_sending (CsReplica *self,
                 gsize      size)
{
  guint count = self->pending_order.length;

  return count >= CS_REPLICA_PENDING_MAX || (count > 0 && self->pending_bytes + size > CS_REPLICA_PENDING_BYTES_MAX);
}

static gboolean
refuse_early (CsReplica              *self,
              const CsReplicaRequest *request,
              GQueue                 *answers)
{
  gboolean is_alone = cs_replica_is_alone (self);
  gboolean leads = self->role == CS_ROLE_LEADER;
  gsize size = g_bytes_get_size (request->payload);
  CsAnswerKind kind;

  if (self->failure != NULL)
    kind = CS_ANSWER_IN_DOUBT;
  else if (is_alone ? !self->is_open : self->leader == 0 && !cs_replica_view_decides (self))
    kind = CS_ANSWER_NO_QUORUM;
  else if (!is_alone && leads && !cs_replica_view_decides (self))
    kind = CS_ANSWER_NO_QUORUM;
  else if (is_alone && self->is_full && !request->is_essential)
    kind = CS_ANSWER_FULL;
  else if ((leads && cs_replica_is_busy (self, size)) || (!is_alone && is_busy_sending (self, size)))
    kind = CS_ANSWER_BUSY;
  else
    return FALSE;
  cs_replica_answer (answers, request->token, kind, 0, -1, NULL);
  return TRUE;
}

static void
note_sent (CsReplica *self,
           CsPending *pending,
           guint64    epoch)
{
  pending->is_repeated = pending->was_sent;
  pending->was_sent = TRUE;
  pending->is_held = FALSE;
  pending->sent_epoch = epoch;
  pending->sent_at = self->now.monotonic_us;
}

static void
put_into_log (CsReplica *self,
              CsPending *pending)
{
  note_sent (self, pending, self->promised);
  if (cs_dedup_lookup (self->dedup, pending->id) == NULL && !g_hash_table_contains (self->pending_ids, pending->id))
    cs_replica_append (self, pending->kind, pending->id, self->now.wall_us, pending->payload);
}

static void
send_pending (CsReplica *self,
              CsPending *pending)
{
  gsize size;
  gconstpointer data = g_bytes_get_data (pending->payload, &size);

  note_sent (self, pending, self->leader_epoch);
  cs_replica_send (self, CS_MESSAGE_REQUEST, self->leader, self->leader_epoch,
                   g_variant_new ("(su@ayb)", pending->id, (guint32) pending->kind,
                                  g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, data, size, 1), pending->is_essential));
}

static void
go_on (CsReplica *self,
       CsPending *pending)
{
  pending->is_held = FALSE;
  if (self->role == CS_ROLE_LEADER && self->epoch_index != 0)
    put_into_log (self, pending);
  else if (self->role == CS_ROLE_FOLLOWER && self->leader != 0)
    send_pending (self, pending);
}

static gboolean
is_held (GList *link)
{
  return link != NULL && ((CsPending *) link->data)->is_held;
}

static void
add_pending (CsReplica              *self,
             const CsReplicaRequest *request)
{
  CsPending *pending = g_new0 (CsPending, 1);

  pending->id = request->request_id != NULL ? g_strdup (request->request_id)
                                            : g_strdup_printf ("%s:%" PRIu64 ":%" PRIu64, self->database, self->incarnation, ++self->requests);
  pending->kind = request->kind;
  pending->payload = g_bytes_ref (request->payload);
  pending->is_essential = request->is_essential;
  pending->tokens = g_array_new (FALSE, FALSE, sizeof (guint64));
  g_array_append_val (pending->tokens, request->token);
  pending->since = self->now.monotonic_us;
  g_queue_push_tail (&self->pending_order, pending);
  pending->link = self->pending_order.tail;
  g_hash_table_insert (self->pendings, pending->id, pending);
  self->pending_bytes += g_bytes_get_size (pending->payload);
  if (self->request_at <= self->now.monotonic_us)
    self->request_at = self->now.monotonic_us + RETRY_US;
  if (self->pending_order.length == 1 && self->now.monotonic_us >= self->stirred_at + LINGER_MAX_US)
    self->crowd = 0;
  self->crowd = MAX (self->crowd, self->pending_order.length);
  self->stirred_at = self->now.monotonic_us;
  pending->is_held = is_held (pending->link->prev) || self->crowd > SINGLY_MAX;
  if (!pending->is_held)
    go_on (self, pending);
}

/* Half of a crowd is worth a message and a sync; the others are answered and ask again meanwhile. */
static gboolean
is_half_there (CsReplica *self)
{
  return self->pending_order.length >= self->crowd / 2;
}

/* When what is held goes on; G_MAXINT64: nothing is, or not before an answer. The cluster's own decisions wait for no caller. */
static gint64
get_release (CsReplica *self)
{
  GList *first = self->pending_order.head;

  if (!is_held (first))
    return G_MAXINT64;
  if (is_half_there (self))
    return self->stirred_at;
  for (GList *l = first; l != NULL; l = l->next)
    if (((CsPending *) l->data)->is_essential)
      return self->stirred_at;
  return MIN (self->stirred_at + LINGER_US, self->answered_at + LINGER_MAX_US);
}

/*
 * cs_replica_request_release:
 *
 * What was held goes on, in its order, once nothing is under way before it.
 */
void
cs_replica_request_release (CsReplica *self)
{
  if (self->now.monotonic_us < get_release (self))
    return;
  if (!is_half_there (self))
    self->crowd = self->pending_order.length;
  for (GList *l = self->pending_order.head; is_held (l); l = l->next)
    go_on (self, l->data);
}

/**
 * cs_replica_request:
 * @self: a replica
 * @now: the time
 * @request: what is wanted
 * @answers: (element-type CsReplicaAnswer): answers are appended
 *
 * A request comes in. One with an id that is known gets the first one's outcome. On a node that does not lead it goes to the leader.
 */
void
cs_replica_request (CsReplica              *self,
                    const CsReplicaTime    *now,
                    const CsReplicaRequest *request,
                    GQueue                 *answers)
{
  CsWaiting *waiting;
  CS_REPLICA_STEP (self);

  self->now = *now;
  if (answer_known (self, request, answers) || refuse_early (self, request, answers))
    return;
  if (!cs_replica_is_alone (self))
    {
      add_pending (self, request);
      return;
    }
  cs_replica_append (self, request->kind, request->request_id, now->wall_us, request->payload);
  waiting = waiting_ensure (self, cs_log_get_last_index (&self->log));
  waiting->is_essential = request->is_essential;
  g_array_append_val (waiting->tokens, request->token);
}

/* Whoever has @token hears what becomes of the last entry. */
void
cs_replica_wait_for_last (CsReplica *self,
                          guint64    token)
{
  g_array_append_val (waiting_ensure (self, cs_log_get_last_index (&self->log))->tokens, token);
}

/*
 * cs_replica_request_lead:
 *
 * This node leads now: what it waits for goes into its own log.
 */
void
cs_replica_request_lead (CsReplica *self)
{
  for (GList *l = self->pending_order.head; l != NULL; l = l->next)
    put_into_log (self, l->data);
}

/*
 * cs_replica_request_installed:
 *
 * A snapshot was installed: what it already holds is answered from it.
 */
void
cs_replica_request_installed (CsReplica *self)
{
  GList *next;

  for (GList *l = self->pending_order.head; l != NULL; l = next)
    {
      CsPending *pending = l->data;
      const CsDedupItem *item = cs_dedup_lookup (self->dedup, pending->id);
      int condition;

      next = l->next;
      if (item != NULL)
        {
          CsAnswerKind kind = read_item (item, &condition);

          answer_pending (self, pending, &self->late, kind, item->index, condition, NULL);
        }
      else
        pending->sent_epoch = 0;
    }
}

/* The disk failed: whether they are done cannot be known here. */
void
cs_replica_request_failed (CsReplica *self,
                           GQueue    *answers)
{
  while (self->pending_order.head != NULL)
    answer_pending (self, self->pending_order.head->data, answers, CS_ANSWER_IN_DOUBT, 0, -1, NULL);
}

/* FALSE: it was given up. */
static gboolean
keep_waiting (CsReplica *self,
              CsPending *pending)
{
  gint64 waited = self->now.monotonic_us - pending->since;

  if (!pending->was_sent && (waited >= LEADER_US || !cs_replica_view_decides (self)) && self->leader == 0)
    answer_pending (self, pending, &self->late, CS_ANSWER_NO_QUORUM, 0, -1, NULL);
  else if (waited >= FORGET_US)
    answer_pending (self, pending, &self->late, CS_ANSWER_IN_DOUBT, 0, -1, NULL);
  else
    return TRUE;
  return FALSE;
}

void
cs_replica_request_tick (CsReplica *self)
{
  gint64 now = self->now.monotonic_us;
  GList *next;

  cs_replica_request_release (self);
  for (GList *l = self->pending_order.head; l != NULL; l = next)
    {
      CsPending *pending = l->data;

      next = l->next;
      if (keep_waiting (self, pending) && (pending->sent_epoch != self->leader_epoch || now >= pending->sent_at + RESEND_US))
        go_on (self, pending);
    }
  self->request_at = now + RETRY_US;
}

gint64
cs_replica_request_get_wake (CsReplica *self)
{
  return self->pending_order.length > 0 || self->readings.length > 0 ? MIN (self->request_at, get_release (self)) : G_MAXINT64;
}

void
cs_replica_hear_reply (CsReplica       *self,
                       CsPeer          *peer,
                       const CsMessage *message)
{
  CsPending *pending;
  const char *id;
  guint code;

  g_variant_get (message->payload, "(&su)", &id, &code);
  pending = g_hash_table_lookup (self->pendings, id);
  if (pending == NULL || pending->sent_epoch != message->epoch)
    return;
  pending->sent_epoch = 0;
  pending->was_sent = pending->is_repeated;
  /* Refused by the only one that ever had it: certainly not done. Else it is tried again, since it may be in a log. */
  if (pending->is_repeated || code == CS_REPLY_NOT_LEADER)
    return;
  answer_pending (self, pending, &self->late,
                  code == CS_REPLY_FULL ? CS_ANSWER_FULL : code == CS_REPLY_BUSY ? CS_ANSWER_BUSY : CS_ANSWER_CANCELLED, 0, -1, NULL);
}
