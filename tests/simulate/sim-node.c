/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-machine.h"

/* A service on its machine. */

void
sim_node_read_clock (SimNode       *self,
                     CsReplicaTime *now)
{
  now->monotonic_us = self->sim->now + self->offset_us;
  now->wall_us = self->sim->now + self->wall_us;
}

void
sim_node_start (SimNode *self)
{
  Sim *sim = self->sim;

  if (self->replica != NULL || !self->has_power)
    return;
  self->disk->incarnation++;
  self->life++;
  if (self->machine == NULL && (sim->story->way & SIM_ENGINES) != 0)
    self->machine = sim_machine_new (self);
  self->tree = self->machine != NULL ? sim_service_open (self->machine) : cs_tree_new ();
  self->replica = fake_disk_start (self->disk, self->tree);
  self->last_commit = self->last_applied = 0;
  self->wake_at = 0;
  self->paused_until = 0;
  sim_note (sim, "%u starts: applied %" G_GUINT64_FORMAT ", log to %" G_GUINT64_FORMAT ", promised %" G_GUINT64_FORMAT, self->number,
            self->disk->applied, fake_disk_get_last (self->disk), self->replica->promised >> 32);
  if (self->replica->promised < self->said_epoch)
    sim_violate (sim, "node %u forgot a promise", self->number);
  if (self->machine != NULL)
    sim_service_start (self->machine);
  sim_node_settle (self);
  if (self->ring != 0)
    sim_rings_tell (sim, self->ring);
}

/* The process is gone, whatever it was doing. */
void
sim_node_end (SimNode *self)
{
  if (self->replica == NULL)
    return;
  sim_disk_cut (self);
  sim_witness_cut (self);
  g_clear_pointer (&self->replica, cs_replica_free);
  if (self->machine != NULL)
    sim_service_end (self->machine);
  g_clear_pointer (&self->tree, cs_tree_free);
  self->life++;
  self->last_role = CS_ROLE_IDLE;
  sim_network_empty (self);
  if (self->ring != 0 && self->has_power)
    sim_rings_tell (self->sim, self->ring);
}

void
sim_node_answers (SimNode *self,
                  GQueue  *answers)
{
  CsReplicaAnswer *answer;

  while ((answer = g_queue_pop_head (answers)) != NULL)
    {
      if (answer->token >= SIM_ENGINE_TOKENS)
        sim_service_answered (self->machine, answer);
      else
        sim_call_answered (self, answer);
      cs_replica_answer_free (answer);
    }
}

static void
arrange_wake (SimNode *self)
{
  gint64 wake = cs_replica_get_wake (self->replica);

  if (wake == G_MAXINT64)
    return;
  wake = MAX (wake - self->offset_us, self->sim->now + SIM_MS);
  if (self->wake_at != 0 && self->wake_at <= wake)
    return;
  self->wake_at = wake;
  sim_queue_push (&self->sim->queue, wake, SIM_WAKE, self->number, self->life);
}

static void
say (SimNode   *self,
     CsMessage *message)
{
  g_autoptr(SimPacket) packet = self->machine == NULL ? sim_packet_new (self->number, message->sequence, message, NULL) : NULL;

  sim_mix (self->sim, message->type * 1000003 + message->sequence);
  sim_rules_sent (self, message);
  if (packet != NULL)
    sim_network_send (self, packet);
}

static void
hand_out (SimNode *self)
{
  g_autoptr(GPtrArray) messages = NULL;

  sim_disk_take (self);
  messages = cs_replica_take_messages (self->replica);
  for (guint i = 0; i < messages->len; i++)
    say (self, messages->pdata[i]);
  if (self->machine != NULL && messages->len > 0)
    sim_service_send (self->machine, messages);
}

/* What a service does after each event; as cs_database_pump(). */
void
sim_node_settle (SimNode *self)
{
  const CsEffect *effect;
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  sim_node_read_clock (self, &now);
  sim_rules_look (self);
  hand_out (self);
  while ((effect = cs_replica_apply_next (self->replica, &now, self->tree, &answers)) != NULL)
    {
      sim_rules_applied (self, effect);
      if (self->machine != NULL)
        sim_service_applied (self->machine, effect);
      sim_node_answers (self, &answers);
    }
  sim_node_answers (self, &answers);
  hand_out (self);
  sim_witness_take (self);
  if (self->machine != NULL)
    sim_service_look (self->machine);
  sim_rules_look (self);
  arrange_wake (self);
}

void
sim_node_wake (SimNode *self)
{
  CsReplicaTime now;

  self->wake_at = 0;
  sim_node_read_clock (self, &now);
  if (cs_replica_get_wake (self->replica) <= now.monotonic_us)
    {
      cs_replica_wake (self->replica, &now);
      sim_node_settle (self);
    }
  else
    arrange_wake (self);
}
