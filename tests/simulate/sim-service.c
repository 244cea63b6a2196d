/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "sim-machine.h"

/* In the place of CsService: it owns the product's CsCluster, and carries out what the engine decides, as cs-service-turn.c. */

/* Returns: (transfer none): the tree of a new model, for the replica to fill */
CsTree *
sim_service_open (SimMachine *self)
{
  self->service.tickets = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->host->model = cs_model_new (self->host->id);
  return cs_model_get_tree (self->host->model);
}

static void
open_cluster (SimMachine *self)
{
  static const char *const types[] = { "app", NULL };
  CsIdentity identity = { .cluster_id = (char *) SIM_CLUSTER_ID, .node = self->node->number };
  SimService *service = &self->service;

  service->driver = sim_driver_new (self->node);
  service->cluster = cs_cluster_new (&identity, NULL, "/nonexistent", service->driver, service->database, self->host->engine);
  g_signal_connect_swapped (service->cluster, "decide", G_CALLBACK (sim_machine_enter), self);
  g_signal_connect_swapped (service->cluster, "heard", G_CALLBACK (sim_machine_enter), self);
  cs_cluster_set_types (service->cluster, types);
  g_assert_true (cs_cluster_open (service->cluster, NULL));
}

void
sim_service_start (SimMachine *self)
{
  sim_machine_enter (self);
  team_start_engine (self->host, cs_replica_get_applied (self->node->replica));
  team_attach (self->host);
  self->service.database = cs_database_new ("/nonexistent");
  self->service.database->identity.node = self->node->number;
  self->service.database->incarnation = self->node->disk->incarnation;
  self->service.database->replica = self->node->replica;
  self->service.database->tree = self->node->tree;
  open_cluster (self);
}

/* Monitors, watchdog and the record of the lease stay. */
void
sim_service_end (SimMachine *self)
{
  sim_machine_enter (self);
  self->node->tree = NULL;
  if (self->service.cluster == NULL)
    return;
  self->service.database->replica = NULL;
  cs_cluster_close (self->service.cluster);
  g_object_unref (self->service.cluster);
  g_object_unref (self->service.database);
  g_object_unref (self->service.driver);
  g_clear_pointer (&self->host->engine, cs_engine_free);
  g_clear_object (&self->host->model);
  g_clear_pointer (&self->service.tickets, g_hash_table_unref);
  self->service = (SimService) { NULL };
}

void
sim_service_answered (SimMachine            *self,
                      const CsReplicaAnswer *answer)
{
  CsSubmission submission = { NULL };
  g_autofree gpointer ticket = NULL;
  g_autoptr(GError) error = NULL;

  if (!g_hash_table_steal_extended (self->service.tickets, GUINT_TO_POINTER (answer->token), NULL, &ticket))
    return;
  if (answer->kind != CS_ANSWER_DONE)
    {
      error = cs_database_make_error (self->service.database, &submission, answer);
      sim_note (self->node->sim, "a commit of %u is answered with %d", self->node->number, answer->kind);
    }
  cs_engine_committed (self->host->engine, *(guint64 *) ticket, answer->index, error, sim_machine_enter (self));
}

static void
timeout_cb (Team     *team,
            TeamNode *host,
            gpointer  token)
{
  CsReplicaAnswer answer = { GPOINTER_TO_UINT (token), CS_ANSWER_IN_DOUBT };

  if (host->engine != NULL)
    sim_service_answered (team->user_data, &answer);
}

static void
commit (SimMachine *self,
        CsAction   *action)
{
  g_autoptr(GBytes) payload = cs_entry_payload_new (cs_transaction_to_variant (action->transaction));
  guint token = SIM_ENGINE_TOKENS + self->commits++;
  CsReplicaRequest request = { token, CS_ENTRY_UPDATE, action->transaction->request_id, payload, action->transaction->author == NULL };
  CsReplicaTime now;

  sim_mix (self->node->sim, g_bytes_hash (payload));
  g_hash_table_insert (self->service.tickets, GUINT_TO_POINTER (token), g_memdup2 (&action->ticket, sizeof action->ticket));
  team_later (self->team, action->timeout_ms != 0 ? action->timeout_ms : CS_DATABASE_TIMEOUT_MS, self->host, timeout_cb, GUINT_TO_POINTER (token), NULL);
  sim_node_read_clock (self->node, &now);
  cs_replica_request (self->node->replica, &now, &request, &self->service.database->answers);
  self->service.has_asked = TRUE;
}

/* There are no fence devices, and nobody asks for a shutdown or overrules the majority. */
void
sim_service_carry_out (CsAction *action,
                       gpointer  user_data)
{
  SimMachine *self = user_data;

  if (action->kind == CS_ACTION_COMMIT)
    commit (self, action);
  else if (action->kind == CS_ACTION_GOSSIP)
    cs_cluster_gossip (self->service.cluster, action->status);
  else if (action->kind == CS_ACTION_REBOOT)
    self->service.wants_reboot = TRUE;
  else if (action->kind == CS_ACTION_RESTART)
    self->service.wants_restart = TRUE;
  else
    sim_violate (self->node->sim, "the engine of %u decides on action %d without a cause", self->node->number, action->kind);
}

static void
note_changes (SimNode   *node,
              CsApplied *applied)
{
  for (guint i = 0; i < applied->changes->len; i++)
    {
      CsAppliedChange *change = applied->changes->pdata[i];
      g_autofree char *text = change->after != NULL ? g_variant_print (change->after, FALSE) : g_strdup ("nothing");

      sim_note (node->sim, "%u applies %" G_GUINT64_FORMAT ": %s is %.80s", node->number, applied->index, change->key, text);
    }
}

void
sim_service_applied (SimMachine     *self,
                     const CsEffect *effect)
{
  if (self->node->sim->trace != NULL)
    note_changes (self->node, effect->applied);
  self->service.database->has_new_voters |= effect->voters != NULL;
  cs_model_applied (self->host->model, effect->applied);
  cs_engine_applied (self->host->engine, effect->applied, sim_machine_enter (self));
  g_signal_emit_by_name (self->service.database, "applied", effect->applied);
}

/* The tree is that of a snapshot now. */
void
sim_service_replaced (SimMachine *self)
{
  self->service.database->has_new_voters = TRUE;
  cs_engine_reload (self->host->engine, self->node->disk->applied, sim_machine_enter (self));
}

void
sim_service_send (SimMachine *self,
                  GPtrArray  *messages)
{
  sim_machine_visit (self);
  g_signal_emit_by_name (self->service.database, "send", messages);
}

/* Its driver gets one of the two. */
void
sim_service_receive (SimMachine      *self,
                     const SimPacket *packet,
                     const CsView    *view)
{
  sim_machine_visit (self);
  if (packet != NULL)
    cs_driver_tell_message (self->service.driver, packet->from, packet->frame);
  else
    cs_driver_tell_view (self->service.driver, view);
  sim_service_pump (self);
}

/* After the replica was told or asked something. */
void
sim_service_pump (SimMachine *self)
{
  sim_node_answers (self->node, &self->service.database->answers);
  sim_node_settle (self->node);
}

/* After all that the replica does: the database tells what has changed. */
void
sim_service_look (SimMachine *self)
{
  CsDatabase *database = self->service.database;

  sim_machine_visit (self);
  if (database->was_full != cs_database_is_full (database))
    {
      database->was_full = !database->was_full;
      g_signal_emit_by_name (database, "storage-full", database->was_full);
    }
  cs_database_tell_standing (database);
}
