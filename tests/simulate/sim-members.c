/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-boot-time.h"
#include "sim-machine.h"

/* What an engine is told of the others and of its lease, and what they say to each other: as cs-cluster.c. */

static gint64 boot_time_us;

/* Takes the place of the product's, which cs_members_hear() reads. */
gint64
cs_boot_time_get (void)
{
  return boot_time_us;
}

void
sim_members_send (SimMachine    *self,
                  CsMessageType  type,
                  GVariant      *payload)
{
  g_autoptr(CsMessage) message = cs_message_new (type, self->node->number, 0, payload);

  message->incarnation = self->node->replica->incarnation;
  message->sequence = ++self->node->replica->sequence;
  sim_network_send (self->node, message);
}

/* Says what this node is to all, when that changed or @anew. */
void
sim_members_introduce (SimMachine *self,
                       gboolean    anew)
{
  CsReplica *replica = self->node->replica;
  SimService *service = &self->service;
  GVariantDict facts;

  if (!anew && service->said_synced == cs_replica_is_synced (replica) && service->said_full == cs_replica_is_full (replica))
    return;
  service->said_synced = cs_replica_is_synced (replica);
  service->said_full = cs_replica_is_full (replica);
  g_variant_dict_init (&facts, NULL);
  g_variant_dict_insert (&facts, "incarnation", "t", replica->incarnation);
  g_variant_dict_insert_value (&facts, "boot-id", g_variant_new_printf ("boot-%" G_GUINT64_FORMAT, self->boot));
  g_variant_dict_insert (&facts, "level", "u", CS_MESSAGE_LEVEL);
  g_variant_dict_insert (&facts, "can-host", "b", TRUE);
  g_variant_dict_insert (&facts, "synced", "b", service->said_synced);
  g_variant_dict_insert (&facts, "full", "b", service->said_full);
  g_variant_dict_insert (&facts, "clock", "x", sim_machine_enter (self)->wall_us);
  sim_members_send (self, CS_MESSAGE_MEMBER, g_variant_dict_end (&facts));
}

void
sim_members_tell_lease (SimMachine *self)
{
  CsReplica *replica = self->node->replica;
  const CsClock *now = sim_machine_enter (self);
  guint64 commit = 0;
  gint64 lease_us = cs_replica_get_lease (replica, &commit);

  if (lease_us > self->lease_us || (lease_us != 0 && self->lease_us == G_MAXINT64))
    {
      self->lease_us = lease_us;
      self->service.lease_from_us = cs_replica_get_lease_start (replica);
    }
  if (self->lease_us == 0)
    return;
  if ((self->node->sim->story->way & SIM_ENDLESS_LEASES) != 0)
    {
      self->service.lease_from_us = now->steady_us;
      self->lease_us = now->steady_us + replica->timing.lease_us;
    }
  cs_engine_set_lease (self->host->engine, self->service.lease_from_us, self->lease_us,
                       lease_us != 0 && cs_replica_get_applied (replica) >= commit && !cs_replica_is_evicted (replica), now);
}

static void
add_silent_nodes (SimMachine   *self,
                  CsMembership *membership)
{
  membership->leads_since_us = cs_replica_get_established (self->node->replica);
  for (guint32 i = 1; i <= self->node->sim->n_nodes; i++)
    if (self->service.view == NULL || !cs_view_contains (self->service.view, i))
      {
        g_autofree char *id = g_strdup_printf ("%u", i);

        cs_membership_add_silent (membership, id, cs_replica_get_last_heard (self->node->replica, i));
      }
}

static void
tell_engine (SimMachine *self)
{
  CsReplica *replica = self->node->replica;
  const CsVoters *voters = cs_replica_get_voters (replica);
  g_autoptr(CsMembership) membership = NULL;

  membership = cs_members_make_membership (self->service.members, cs_replica_get_leader (replica), cs_replica_has_contact (replica),
                                           cs_replica_leads (replica));
  if (membership->leads)
    add_silent_nodes (self, membership);
  membership->generation = cs_replica_get_generation (replica);
  membership->has_witness = cs_replica_get_witness_state (replica) > CS_WITNESS_AHEAD;
  membership->has_votes = TRUE;
  for (guint i = 0; i < voters->voters->len; i++)
    {
      CsVoter *voter = voters->voters->pdata[i];

      cs_membership_add_voter (membership, voter->node, voter->votes);
    }
  cs_engine_set_membership (self->host->engine, membership, sim_machine_enter (self));
  sim_members_tell_lease (self);
}

/* After all that the replica does. The engine is told no more often than the signals of a database would have it told. */
void
sim_members_look (SimMachine *self)
{
  CsReplica *replica = self->node->replica;
  SimStanding now = {
    .epoch = cs_replica_get_epoch (replica), .leader = cs_replica_get_leader (replica), .leads = cs_replica_leads (replica),
    .is_open = cs_replica_is_open (replica), .has_contact = cs_replica_has_contact (replica), .is_synced = cs_replica_is_synced (replica),
    .is_evicted = cs_replica_is_evicted (replica), .is_full = cs_replica_is_full (replica),
  };

  now.lease_us = cs_replica_get_lease (replica, &now.lease_commit);
  if (!self->service.is_news && memcmp (&now, &self->service.standing, sizeof now) == 0)
    return;
  self->service.standing = now;
  self->service.is_news = FALSE;
  sim_members_introduce (self, FALSE);
  tell_engine (self);
}

/* Before the replica gets it. */
void
sim_members_view (SimMachine   *self,
                  const CsView *view)
{
  g_clear_pointer (&self->service.view, cs_view_free);
  self->service.view = cs_view_copy (view);
  self->service.is_news = TRUE;
  if (!cs_members_view (self->service.members, view))
    return;
  sim_members_introduce (self, TRUE);
  cs_engine_greet (self->host->engine, sim_machine_enter (self));
}

/* A message that is not for the replica. */
void
sim_members_hear (SimMachine      *self,
                  const CsMessage *message)
{
  g_autofree char *id = g_strdup_printf ("%u", message->from);
  const CsClock *now = sim_machine_enter (self);

  boot_time_us = now->steady_us;
  if (message->type == CS_MESSAGE_STATUS)
    cs_engine_hear (self->host->engine, id, message->payload, now);
  else if (cs_members_hear (self->service.members, message->from, message->payload))
    tell_engine (self);
}
