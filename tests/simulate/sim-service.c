/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "sim-machine.h"

/* Between an engine and its replica: as cs-service-turn.c, cs-service-events.c and cs-database-submit.c. */

#define INTRODUCE_MS 60000
#define COMMIT_MS 60000

/* Returns: (transfer none): the tree of a new model, for the replica to fill */
CsTree *
sim_service_open (SimMachine *self)
{
  self->service.members = cs_members_new (self->node->number);
  self->service.tickets = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->host->model = cs_model_new (self->host->id);
  return cs_model_get_tree (self->host->model);
}

static void
introduce_cb (Team     *team,
              TeamNode *host,
              gpointer  life)
{
  SimMachine *self = team->user_data;

  if (host->engine == NULL || self->node->life != GPOINTER_TO_UINT (life))
    return;
  sim_members_introduce (self, TRUE);
  team_later (team, INTRODUCE_MS, host, introduce_cb, life, NULL);
}

void
sim_service_start (SimMachine *self)
{
  sim_machine_enter (self);
  team_start_engine (self->host, cs_replica_get_applied (self->node->replica));
  team_attach (self->host);
  team_later (self->team, INTRODUCE_MS, self->host, introduce_cb, GUINT_TO_POINTER (self->node->life), NULL);
}

/* Monitors, watchdog and the record of the lease stay. */
void
sim_service_end (SimMachine *self)
{
  sim_machine_enter (self);
  self->node->tree = NULL;
  g_clear_pointer (&self->host->engine, cs_engine_free);
  g_clear_object (&self->host->model);
  g_clear_pointer (&self->service.members, cs_members_free);
  g_clear_pointer (&self->service.view, cs_view_free);
  g_clear_pointer (&self->service.tickets, g_hash_table_unref);
  g_queue_clear_full (&self->service.answers, (GDestroyNotify) cs_replica_answer_free);
  self->service = (SimService) { NULL };
}

void
sim_service_answered (SimMachine            *self,
                      const CsReplicaAnswer *answer)
{
  static const int codes[] = {
    [CS_ANSWER_CONFLICT] = CLUSTER_ERROR_CONFLICT, [CS_ANSWER_CANCELLED] = CLUSTER_ERROR_NOT_COMMITTED,
    [CS_ANSWER_ALREADY_DONE] = CLUSTER_ERROR_INVALID_STATE, [CS_ANSWER_BUSY] = CLUSTER_ERROR_BUSY, [CS_ANSWER_FULL] = CLUSTER_ERROR_STORAGE_FULL,
    [CS_ANSWER_NO_QUORUM] = CLUSTER_ERROR_NO_QUORUM, [CS_ANSWER_IN_DOUBT] = CLUSTER_ERROR_IN_DOUBT,
  };
  g_autofree gpointer ticket = NULL;
  g_autoptr(GError) error = NULL;

  if (!g_hash_table_steal_extended (self->service.tickets, GUINT_TO_POINTER (answer->token), NULL, &ticket))
    return;
  if (answer->kind != CS_ANSWER_DONE)
    {
      error = g_error_new_literal (CLUSTER_ERROR, codes[answer->kind], "not done");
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
  team_later (self->team, action->timeout_ms != 0 ? action->timeout_ms : COMMIT_MS, self->host, timeout_cb, GUINT_TO_POINTER (token), NULL);
  sim_node_read_clock (self->node, &now);
  cs_replica_request (self->node->replica, &now, &request, &self->service.answers);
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
    sim_members_send (self, CS_MESSAGE_STATUS, action->status);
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
  self->service.is_news |= effect->voters != NULL;
  cs_model_applied (self->host->model, effect->applied);
  cs_engine_applied (self->host->engine, effect->applied, sim_machine_enter (self));
  sim_members_introduce (self, FALSE);
  sim_members_tell_lease (self);
}

/* The tree is that of a snapshot now. */
void
sim_service_replaced (SimMachine *self)
{
  self->service.is_news = TRUE;
  cs_engine_reload (self->host->engine, self->node->disk->applied, sim_machine_enter (self));
}
