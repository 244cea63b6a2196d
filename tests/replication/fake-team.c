/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "fake-team.h"

/* A cluster whose first @voters nodes vote, as if they had been set up so; none is started. */
FakeTeam *
fake_team_new (guint count,
                  guint voters)
{
  FakeTeam *self = g_new0 (FakeTeam, 1);
  g_autoptr(CsVoters) list = cs_voters_new ();

  self->count = count;
  self->now = (CsReplicaTime) { 10 * G_TIME_SPAN_SECOND, G_GINT64_CONSTANT (1600000000000000) };
  self->answers = g_array_new (FALSE, TRUE, sizeof (FakeAnswer));
  for (guint32 i = 1; i <= voters; i++)
    {
      g_autofree char *database = g_strdup_printf ("db%u", i);

      cs_voters_add (list, i, database);
    }
  for (guint32 i = 1; i <= count; i++)
    {
      FakeDisk *disk = fake_disk_new ();

      disk->node = i;
      g_free (disk->database);
      disk->database = g_strdup_printf ("db%u", i);
      g_free (disk->lineage);
      disk->lineage = g_strdup ("lineage");
      if (i <= voters)
        {
          g_variant_unref (disk->voters);
          disk->voters = g_variant_ref_sink (cs_voters_to_variant (list));
        }
      self->nodes[i].disk = disk;
    }
  return self;
}

void
fake_team_free (FakeTeam *self)
{
  for (guint32 i = 1; i <= self->count; i++)
    {
      fake_team_stop (self, i);
      fake_disk_free (self->nodes[i].disk);
    }
  g_queue_clear_full (&self->messages, (GDestroyNotify) cs_message_unref);
  g_array_unref (self->answers);
  g_clear_pointer (&self->witness, fake_witness_free);
  g_free (self);
}

void
fake_team_start (FakeTeam *self,
                    guint32      node)
{
  FakeNode *it = &self->nodes[node];

  it->disk->incarnation++;
  it->tree = cs_tree_new ();
  it->replica = fake_disk_start (it->disk, it->tree);
  it->is_up = TRUE;
}

/* As by a power cut: what the disk was doing is not done. */
void
fake_team_stop (FakeTeam *self,
                   guint32      node)
{
  FakeNode *it = &self->nodes[node];

  g_clear_pointer (&it->replica, cs_replica_free);
  g_clear_pointer (&it->tree, cs_tree_free);
  g_clear_pointer (&it->order, cs_witness_order_free);
  g_queue_clear_full (&it->operations, (GDestroyNotify) cs_operation_free);
  it->is_up = FALSE;
}

static void
take_answers (FakeTeam *self,
              guint32      node,
              GQueue      *answers)
{
  CsReplicaAnswer *answer;

  while ((answer = g_queue_pop_head (answers)) != NULL)
    {
      FakeAnswer taken = { answer->token, answer->kind, answer->index, node };

      ck_assert_msg (fake_team_answer (self, answer->token) == NULL, "%" G_GUINT64_FORMAT " was answered twice, %d and %d", answer->token,
                     fake_team_answer (self, answer->token)->kind, answer->kind);
      g_array_append_val (self->answers, taken);
      cs_replica_answer_free (answer);
    }
}

/* What the service does after each event. */
void
fake_team_settle (FakeTeam *self,
                     guint32      node)
{
  FakeNode *it = &self->nodes[node];
  g_autoptr(GPtrArray) messages = NULL;
  GQueue answers = G_QUEUE_INIT;
  CsOperation *operation;

  while (cs_replica_apply_next (it->replica, &self->now, it->tree, &answers) != NULL)
    ;
  take_answers (self, node, &answers);
  while ((operation = cs_replica_collect (it->replica, &self->now, FALSE)) != NULL)
    g_queue_push_tail (&it->operations, operation);
  messages = cs_replica_take_messages (it->replica);
  for (guint i = 0; i < messages->len; i++)
    {
      CsMessage *message = messages->pdata[i];

      self->counts[message->type]++;
      if (!it->is_mute)
        g_queue_push_tail (&self->messages, cs_message_ref (message));
    }
  if (it->order == NULL)
    {
      it->order = cs_replica_ask_witness (it->replica, &self->now);
      it->is_written = FALSE;
    }
}

/* Groups as in "12 3": who hears whom. Nodes that are not named are alone. */
void
fake_team_divide (FakeTeam *self,
                     const char  *groups)
{
  g_auto(GStrv) parts = g_strsplit (groups, " ", -1);
  GQueue answers = G_QUEUE_INIT;

  self->ring++;
  for (guint32 i = 1; i <= self->count; i++)
    self->nodes[i].group = 100 + i;
  for (guint group = 0; parts[group] != NULL; group++)
    for (const char *c = parts[group]; *c != '\0'; c++)
      self->nodes[*c - '0'].group = group + 1;
  for (guint32 i = 1; i <= self->count; i++)
    {
      g_autoptr(CsView) view = cs_view_new ();

      if (!self->nodes[i].is_up)
        continue;
      for (guint32 k = 1; k <= self->count; k++)
        if (self->nodes[k].is_up && self->nodes[k].group == self->nodes[i].group)
          cs_view_add (view, k);
      view->ring_node = g_array_index (view->nodes, guint32, 0);
      view->is_unplugged = self->nodes[i].is_unplugged;
      view->serves_less = self->nodes[i].serves_less;
      view->ring_sequence = self->ring;
      view->is_quorate = view->nodes->len > self->count / 2;
      cs_replica_view (self->nodes[i].replica, &self->now, view, &answers);
      take_answers (self, i, &answers);
    }
  for (guint32 i = 1; i <= self->count; i++)
    if (self->nodes[i].is_up)
      fake_team_settle (self, i);
}

static void
deliver (FakeTeam     *self,
         const CsMessage *message)
{
  for (guint32 i = 1; i <= self->count; i++)
    {
      FakeNode *it = &self->nodes[i];
      g_autoptr(GBytes) frame = NULL;
      g_autoptr(CsMessage) received = NULL;
      GQueue answers = G_QUEUE_INIT;

      if (!it->is_up || it->is_mute || it->group != self->nodes[message->from].group || (self->drops != NULL && self->drops (message, i)))
        continue;
      frame = cs_message_to_frame (message, 1);
      received = cs_message_from_frame (frame, 1, message->from, NULL);
      g_assert_nonnull (received);
      cs_replica_message (it->replica, &self->now, received, &answers);
      take_answers (self, i, &answers);
      fake_team_settle (self, i);
    }
}

/* Lets the disk of a node do the next thing; FALSE: it has nothing to do. */
gboolean
fake_team_disk (FakeTeam *self,
                   guint32      node)
{
  FakeNode *it = &self->nodes[node];
  CsOperation *operation = it->is_up && !it->is_slow ? g_queue_pop_head (&it->operations) : NULL;
  gboolean writes = operation != NULL && (operation->kind == CS_OPERATION_WRITE || operation->kind == CS_OPERATION_PROBE);
  CsOutcome outcome = CS_OUTCOME_FULL;
  GQueue answers = G_QUEUE_INIT;

  if (operation == NULL)
    return FALSE;
  if (!writes || !it->is_full)
    outcome = fake_disk_do (it->disk, operation);
  if (operation->kind == CS_OPERATION_INSTALL)
    {
      cs_tree_free (it->tree);
      it->tree = cs_tree_new ();
      fake_disk_fill (it->disk, it->tree);
      it->installed++;
    }
  cs_replica_stored (it->replica, &self->now, operation, outcome, &answers);
  take_answers (self, node, &answers);
  fake_team_settle (self, node);
  return TRUE;
}

/* Carries out half of what a node wants of the witness; FALSE: it wants nothing. */
static gboolean
run_witness (FakeTeam *self,
             guint32      node)
{
  FakeNode *it = &self->nodes[node];
  gboolean is_there = self->witness != NULL && !it->is_blind;
  g_autoptr(CsWitnessOrder) order = NULL;
  g_autoptr(GArray) blocks = NULL;

  if (!it->is_up || it->order == NULL)
    return FALSE;
  if (is_there && !it->is_written)
    {
      fake_witness_write (it->copy != NULL ? it->copy : self->witness, it->order);
      self->written += it->order->writes;
      it->is_written = TRUE;
      it->answered_at = self->now.monotonic_us + self->witness_us;
      return TRUE;
    }
  if (self->now.monotonic_us < it->answered_at)
    return FALSE;
  order = g_steal_pointer (&it->order);
  if (is_there)
    blocks = fake_witness_read (it->copy != NULL ? it->copy : self->witness, order);
  cs_replica_hear_witness (it->replica, &self->now, order, blocks);
  fake_team_settle (self, node);
  return TRUE;
}

static void
run_now (FakeTeam *self)
{
  gboolean goes_on = TRUE;
  CsMessage *message;
  guint steps = 0;

  while (goes_on)
    {
      goes_on = FALSE;
      g_assert_cmpuint (steps++, <, 100000);
      if ((message = g_queue_pop_head (&self->messages)) != NULL)
        {
          g_autofree char *text = steps > 99980 ? g_variant_print (message->payload, FALSE) : NULL;

          if (text != NULL)
            g_print ("%u to %u, %s: %s\n", message->from, message->to, cs_message_type_to_string (message->type), text);
          deliver (self, message);
          cs_message_unref (message);
          goes_on = TRUE;
        }
      for (guint32 i = 1; i <= self->count; i++)
        {
          goes_on = fake_team_disk (self, i) || goes_on;
          goes_on = run_witness (self, i) || goes_on;
        }
    }
}

/* Everything that happens in the next @us microseconds. The network and the disks take no time. */
void
fake_team_run (FakeTeam *self,
                  gint64       us)
{
  gint64 end = self->now.monotonic_us + us;

  run_now (self);
  while (TRUE)
    {
      gint64 next = end;

      for (guint32 i = 1; i <= self->count; i++)
        if (self->nodes[i].is_up)
          next = MIN (next, MAX (cs_replica_get_wake (self->nodes[i].replica), self->now.monotonic_us + 1000));
      for (guint32 i = 1; i <= self->count; i++)
        if (self->nodes[i].answered_at > self->now.monotonic_us)
          next = MIN (next, self->nodes[i].answered_at);
      self->now.wall_us += next - self->now.monotonic_us;
      self->now.monotonic_us = next;
      for (guint32 i = 1; i <= self->count; i++)
        if (self->nodes[i].is_up && cs_replica_get_wake (self->nodes[i].replica) <= self->now.monotonic_us)
          {
            cs_replica_wake (self->nodes[i].replica, &self->now);
            fake_team_settle (self, i);
          }
      run_now (self);
      if (next >= end)
        return;
    }
}

static guint64
request (FakeTeam    *self,
         guint32      node,
         CsEntryKind  kind,
         const char  *id,
         GVariant    *payload)
{
  g_autoptr(GBytes) bytes = cs_entry_payload_new (payload);
  GQueue answers = G_QUEUE_INIT;
  CsReplicaRequest request = { ++self->tokens, kind, id, bytes, FALSE };

  cs_replica_request (self->nodes[node].replica, &self->now, &request, &answers);
  take_answers (self, node, &answers);
  fake_team_settle (self, node);
  return self->tokens;
}

guint64
fake_team_request (FakeTeam   *self,
                   guint32     node,
                   const char *id,
                   const char *key,
                   guint       value)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();

  cs_transaction_set (transaction, key, g_variant_new_uint32 (value));
  return request (self, node, CS_ENTRY_UPDATE, id, cs_transaction_to_variant (transaction));
}

/* Raises the protocol. */
guint64
fake_team_raise (FakeTeam *self,
                 guint32   node,
                 guint     level)
{
  return request (self, node, CS_ENTRY_LEVEL, NULL, g_variant_new_uint32 (level));
}

guint64
fake_team_read (FakeTeam *self,
                   guint32      node)
{
  GQueue answers = G_QUEUE_INIT;

  cs_replica_read (self->nodes[node].replica, &self->now, ++self->tokens, &answers);
  take_answers (self, node, &answers);
  fake_team_settle (self, node);
  return self->tokens;
}

FakeAnswer *
fake_team_answer (FakeTeam *self,
                     guint64      token)
{
  for (guint i = 0; i < self->answers->len; i++)
    if (g_array_index (self->answers, FakeAnswer, i).token == token)
      return &g_array_index (self->answers, FakeAnswer, i);
  return NULL;
}

/* The one that leads and is open; 0: none, or more than one. */
guint32
fake_team_leader (FakeTeam *self)
{
  guint32 leader = 0;

  for (guint32 i = 1; i <= self->count; i++)
    {
      if (!self->nodes[i].is_up || !cs_replica_leads (self->nodes[i].replica))
        continue;
      if (leader != 0)
        return 0;
      leader = i;
    }
  return leader;
}

/* What must always hold: sound disks, no failure, the same entry wherever two nodes have applied one. */
void
fake_team_check (FakeTeam *self)
{
  for (guint32 i = 1; i <= self->count; i++)
    {
      FakeNode *a = &self->nodes[i];

      fake_disk_check (a->disk);
      ck_assert_msg (!a->is_up || cs_replica_get_failure (a->replica) == NULL, "node %u: %s", i,
                     a->is_up ? cs_replica_get_failure (a->replica) : "");
      for (guint32 k = i + 1; k <= self->count; k++)
        {
          FakeDisk *b = self->nodes[k].disk;

          for (guint64 index = 1; index <= MIN (a->disk->applied, b->applied); index++)
            {
              CsEntry *first = fake_disk_get (a->disk, index);
              CsEntry *second = fake_disk_get (b, index);

              if (first != NULL && second != NULL)
                ck_assert_mem_eq (first->hash, second->hash, CS_ENTRY_HASH_SIZE);
            }
          if (a->disk->applied == b->applied)
            ck_assert (cs_digest_equal (&a->disk->digest, &b->digest));
        }
    }
}
