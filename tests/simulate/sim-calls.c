/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-guests.h"
#include "sim-machine.h"
#include "sim-servers.h"

/* So long after all was mended nothing more is asked for. */
#define LAST_US (12 * SIM_S)

/* Two of them do not fit into one message. */
#define BIG 30000

/* Clients: they write and read on any node, and ask again under the same id, there or elsewhere. */

static SimCall *
get_call (Sim  *self,
          guint number)
{
  return &g_array_index (self->calls, SimCall, number - 1);
}

static SimCall *
new_call (Sim *self)
{
  SimCall call = { .number = self->calls->len + 1 };

  g_array_append_val (self->calls, call);
  return get_call (self, call.number);
}

static void
add_names (Sim           *self,
           CsTransaction *transaction)
{
  for (guint32 i = 1; i <= self->n_nodes; i++)
    {
      g_autofree char *key = g_strdup_printf ("/nodes/%u/Name", i);

      cs_transaction_set (transaction, key, g_variant_new_take_string (g_strdup_printf ("n%u", i)));
    }
  if (self->story->has_witness)
    cs_transaction_set (transaction, "/witness/Id", g_variant_new_string (self->witness->id));
  if (sim_guests_are_used (self->story))
    sim_guests_add (self->story, transaction);
  else if (self->sites != NULL)
    sim_servers_add (self->story, transaction);
  else if ((self->story->way & SIM_ENGINES) != 0)
    sim_groups_add (self->story, transaction);
  if ((self->story->way & SIM_ISOLATION) != 0)
    cs_transaction_set (transaction, "/cluster/OnLeaseLost", g_variant_new_string ("auto"));
  if (self->story->fence_levels > 0)
    sim_fences_add (self, transaction);
}

static GBytes *
write_down (Sim     *self,
            SimCall *call)
{
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autofree char *key = g_strdup_printf ("/applications/r%u", call->number);

  if (call->is_big)
    cs_transaction_set (transaction, key, g_variant_new_take_string (g_strnfill (BIG, 'x')));
  else
    cs_transaction_set (transaction, key, g_variant_new_uint32 (call->number));
  if (call->number == 1)
    add_names (self, transaction);
  if (call->votes_node != 0)
    {
      g_autofree char *votes = g_strdup_printf ("/nodes/%u/Votes", call->votes_node);

      cs_transaction_set (transaction, votes, g_variant_new_uint32 (call->votes));
    }
  return cs_entry_payload_new (cs_transaction_to_variant (transaction));
}

static void
attempt (Sim     *self,
         SimCall *call,
         guint32  number)
{
  SimNode *node = &self->nodes[number];
  SimAttempt made = { call->number, number, node->life, .floor = self->told, .is_first = call->attempts == 0, .at = self->now };
  g_autofree char *id = g_strdup_printf ("q%u", call->number);
  g_autoptr(GBytes) payload = NULL;
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  if (node->replica == NULL || node->paused_until > self->now)
    return;
  call->attempts++;
  made.epoch = cs_replica_get_leader (node->replica) != 0 ? node->replica->leader_epoch : 0;
  g_array_append_val (self->attempts, made);
  sim_mix (self, self->attempts->len * 7 + number);
  sim_node_read_clock (node, &now);
  if (call->is_read)
    cs_replica_read (node->replica, &now, self->attempts->len, &answers);
  else
    {
      CsReplicaRequest request = { self->attempts->len, CS_ENTRY_UPDATE, id, NULL, FALSE };

      request.payload = payload = write_down (self, call);
      cs_replica_request (node->replica, &now, &request, &answers);
    }
  sim_node_answers (node, &answers);
  sim_node_settle (node);
}

/* Who there is must be known for anything else. */
static void
make_first (Sim     *self,
            guint32  node)
{
  if (self->calls->len == 0)
    new_call (self);
  if (get_call (self, 1)->index != 0)
    return;
  attempt (self, get_call (self, 1), node);
  sim_queue_push (&self->queue, self->now + 500 * SIM_MS, SIM_CALL, 0, SIM_CALL_FIRST);
}

/* How soon is something done again? */
static void
make_urgent (Sim     *self,
             guint32  node)
{
  if (self->progress_at != 0)
    return;
  attempt (self, new_call (self), node);
  sim_queue_push (&self->queue, self->now + 100 * SIM_MS, SIM_CALL, 0, SIM_CALL_URGENT);
}

static void
make_raise (Sim     *self,
            SimNode *node)
{
  if (node->disk->level == CS_MESSAGE_LEVEL)
    return;
  if (node->replica != NULL && node->paused_until <= self->now)
    sim_service_raise (node->machine);
  sim_queue_push (&self->queue, self->now + SIM_S, SIM_CALL, 0, SIM_CALL_RAISE);
}

/* Somebody wants something: anything, or what @tag says. */
void
sim_call_make (Sim     *self,
               guint64  tag)
{
  guint32 node = 1 + sim_random_draw (&self->random, self->n_nodes);
  SimCall *call = NULL;

  if (tag == SIM_CALL_FIRST)
    make_first (self, node);
  else if (tag == SIM_CALL_URGENT)
    make_urgent (self, node);
  else if (tag == SIM_CALL_RAISE)
    make_raise (self, &self->nodes[node]);
  if (tag != SIM_CALL_ANY || (self->is_healed && self->now > self->healed_at + LAST_US))
    return;
  sim_queue_push (&self->queue, self->now + sim_random_spread (&self->random, self->story->call_us / 8, self->story->call_us * 2), SIM_CALL, 0, 0);
  if (self->is_quiet)
    return;
  if (self->calls->len > 1 && sim_random_hits (&self->random, 120))
    {
      call = get_call (self, self->calls->len - sim_random_draw (&self->random, MIN (self->calls->len - 1, 30)));
      self->counts[SIM_COUNT_RETRIED]++;
      if (!call->is_read)
        {
          attempt (self, call, node);
          return;
        }
    }
  call = new_call (self);
  call->is_read = sim_random_hits (&self->random, 200);
  call->is_big = sim_random_hits (&self->random, self->story->big);
  attempt (self, call, node);
}

void
sim_call_set_votes (Sim    *self,
                    guint32 node,
                    guint   votes)
{
  SimCall *call = new_call (self);

  call->votes_node = node;
  call->votes = votes;
  attempt (self, call, 1 + sim_random_draw (&self->random, self->n_nodes));
}

static void
note_done (SimNode               *node,
           SimCall               *call,
           SimAttempt            *made,
           const CsReplicaAnswer *answer)
{
  Sim *sim = node->sim;

  sim->counts[call->is_read ? SIM_COUNT_READS : SIM_COUNT_DONE]++;
  if (call->is_read)
    {
      if (answer->index < made->floor)
        sim_violate (sim, "a read on %u shows %" G_GUINT64_FORMAT ", and %" G_GUINT64_FORMAT " was done before it was made", node->number,
                     answer->index, made->floor);
      return;
    }
  /* Asked again, a node that has not heard of a force says what was true before it. */
  if (node->replica->generation < sim->generation && call->overruled == answer->index)
    return;
  if (call->applied != answer->index)
    sim_violate (sim, "call %u is told done at %" G_GUINT64_FORMAT ", and took effect at %" G_GUINT64_FORMAT, call->number, answer->index,
                 call->applied);
  if (made->is_first && answer->index <= made->floor)
    sim_violate (sim, "call %u was made after %" G_GUINT64_FORMAT " was done, and comes before it", call->number, made->floor);
  call->index = answer->index;
  sim->told = MAX (sim->told, answer->index);
  if (sim->is_healed && sim->progress_at == 0 && made->at >= sim->healed_at)
    sim->progress_at = sim->now;
  if (cs_replica_get_leader (node->replica) == node->number)
    return;
  sim->counts[SIM_COUNT_FORWARDED]++;
  if (made->epoch != 0 && node->replica->leader_epoch != made->epoch)
    sim->counts[SIM_COUNT_FORWARDED_LATE]++;
}

void
sim_call_answered (SimNode               *node,
                   const CsReplicaAnswer *answer)
{
  Sim *sim = node->sim;
  SimAttempt *made = &g_array_index (sim->attempts, SimAttempt, answer->token - 1);
  SimCall *call = get_call (sim, made->call);

  sim_mix (sim, answer->token * 31 + answer->kind);
  if (made->is_answered || made->node != node->number)
    sim_violate (sim, "call %u is answered once too often by %u", made->call, node->number);
  made->is_answered = TRUE;
  switch (answer->kind)
    {
    case CS_ANSWER_DONE:
      note_done (node, call, made, answer);
      break;
    case CS_ANSWER_NO_QUORUM:
      sim->counts[SIM_COUNT_REFUSED]++;
      call->refused++;
      break;
    case CS_ANSWER_BUSY:
    case CS_ANSWER_FULL:
      call->refused++;
      break;
    case CS_ANSWER_IN_DOUBT:
      sim->counts[SIM_COUNT_IN_DOUBT]++;
      break;
    default:
      sim_violate (sim, "call %u is answered with %d", made->call, answer->kind);
      break;
    }
}

/* In the end. */
void
sim_calls_check (Sim *self)
{
  for (guint i = 1; i <= self->calls->len; i++)
    {
      SimCall *call = get_call (self, i);

      if (call->attempts == call->refused && call->applied != 0)
        sim_violate (self, "call %u was refused, and done at %" G_GUINT64_FORMAT, i, call->applied);
      if (call->index != 0 && call->applied != call->index)
        sim_violate (self, "call %u was told done at %" G_GUINT64_FORMAT ", and is at %" G_GUINT64_FORMAT, i, call->index, call->applied);
    }
  for (guint i = 0; i < self->attempts->len; i++)
    {
      SimAttempt *made = &g_array_index (self->attempts, SimAttempt, i);

      if (!made->is_answered && self->nodes[made->node].life == made->life && made->at < self->now - 5 * SIM_S)
        sim_violate (self, "call %u of node %u is not answered", made->call, made->node);
    }
}
