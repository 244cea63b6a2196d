/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-database-private.h"
#include "cs-level.h"
#include "sim-guests.h"
#include "sim-handover.h"
#include "sim-servers.h"

/* In the place of CsService: it owns the product's CsCluster, and is the host of the product's loop. */

/* In the place of a ticket: the engine asked to go on alone. */
#define ALONE G_MAXUINT64

/* Returns: (transfer none): the tree of a new model, for the replica to fill */
CsTree *
sim_service_open (SimMachine *self)
{
  self->service.tickets = g_hash_table_new_full (NULL, NULL, NULL, g_free);
  self->host->model = cs_model_new (self->host->id);
  cs_level_set (self->host->model, self->node->disk->level);
  return cs_model_get_tree (self->host->model);
}

static void
send_fence_cb (guint32   node,
               gboolean  is_result,
               GVariant *payload,
               gpointer  user_data)
{
  SimMachine *self = user_data;
  const char *verb;

  self->node->sim->counts[SIM_COUNT_FENCE_ELSEWHERE] += g_variant_lookup (payload, "verb", "&s", &verb) && g_str_equal (verb, "fence");
  cs_peers_send_new (cs_cluster_get_peers (self->service.cluster), is_result ? CS_MESSAGE_FENCE_RESULT : CS_MESSAGE_FENCE_RUN, node, payload);
}

static void
fenced_cb (const char *id,
           gboolean    ok,
           const char *device,
           const char *const *failed,
           const char *message,
           gpointer    user_data)
{
  SimMachine *self = user_data;

  cs_engine_fence_result (self->host->engine, id, ok, device, failed, message, sim_machine_enter (self));
}

static void
fence_cb (CsFences *fences,
          gboolean  is_result,
          GVariant *payload)
{
  (is_result ? cs_fences_told : cs_fences_ordered) (fences, payload);
}

static void
open_cluster (SimMachine *self)
{
  static const char *const types[] = { "app", "volume", "server", NULL };
  static const char *const guest_types[] = { "guest", "guest-agent", "app", NULL };
  static const char *const site_types[] = { "app", "vip", NULL };
  CsIdentity identity = { .cluster_id = (char *) SIM_CLUSTER_ID, .node = self->node->number };
  SimService *service = &self->service;

  service->driver = sim_driver_new (self->node);
  service->cluster = cs_cluster_new (&identity, NULL, "/nonexistent", service->driver, service->database, self->host->engine);
  service->fences = cs_fences_new ("/nonexistent", self->host->id, send_fence_cb, fenced_cb, self);
  g_signal_connect_swapped (service->cluster, "fence", G_CALLBACK (fence_cb), service->fences);
  g_signal_connect_swapped (service->cluster, "decide", G_CALLBACK (sim_machine_enter), self);
  g_signal_connect_swapped (service->cluster, "heard", G_CALLBACK (sim_machine_enter), self);
  cs_cluster_set_types (service->cluster, self->team->has_guests ? guest_types : self->node->sim->sites != NULL ? site_types : types);
  g_assert_true (cs_cluster_open (service->cluster, NULL));
  /* Each message of a bundle is a step: the next one may bring other voters. */
  g_signal_connect_swapped (cs_cluster_get_peers (service->cluster), "message", G_CALLBACK (sim_rules_look), self->node);
}

void
sim_service_start (SimMachine *self)
{
  sim_machine_enter (self);
  team_start_engine (self->host, cs_replica_get_applied (self->node->replica));
  team_attach (self->host);
  if (self->node->sim->sites != NULL)
    sim_checks_repeat (self->node);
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
  cs_fences_free (self->service.fences);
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
  if (*(guint64 *) ticket == ALONE)
    cs_engine_went_on (self->host->engine, error, sim_machine_enter (self));
  else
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

/* Returns: the token of what the replica is about to be asked */
static guint
await (SimMachine *self,
       guint64     ticket,
       guint       timeout_ms)
{
  guint token = SIM_ENGINE_TOKENS + self->commits++;

  g_hash_table_insert (self->service.tickets, GUINT_TO_POINTER (token), g_memdup2 (&ticket, sizeof ticket));
  team_later (self->team, timeout_ms != 0 ? timeout_ms : CS_DATABASE_TIMEOUT_MS, self->host, timeout_cb, GUINT_TO_POINTER (token), NULL);
  self->service.has_asked = TRUE;
  return token;
}

static SimMachine *
machine_of (TeamNode *host)
{
  return host->team->user_data;
}

static void
commit_cb (CsAction *action,
           gpointer  user_data)
{
  SimMachine *self = machine_of (user_data);
  g_autoptr(GBytes) payload = cs_entry_payload_new (cs_transaction_to_variant (action->transaction));
  guint token = await (self, action->ticket, action->timeout_ms);
  CsReplicaRequest request = { token, CS_ENTRY_UPDATE, action->transaction->request_id, payload, action->transaction->author == NULL };
  CsReplicaTime now;

  sim_mix (self->node->sim, g_bytes_hash (payload));
  sim_node_read_clock (self->node, &now);
  cs_replica_request (self->node->replica, &now, &request, &self->service.database->answers);
}

/* Nobody waits for the answer. */
void
sim_service_raise (SimMachine *self)
{
  g_autoptr(GBytes) payload = cs_entry_payload_new (g_variant_new_uint32 (CS_MESSAGE_LEVEL));
  CsReplicaRequest request = { SIM_ENGINE_TOKENS + self->commits++, CS_ENTRY_LEVEL, NULL, payload, TRUE };
  GQueue answers = G_QUEUE_INIT;
  CsReplicaTime now;

  sim_node_read_clock (self->node, &now);
  cs_replica_request (self->node->replica, &now, &request, &answers);
  sim_node_answers (self->node, &answers);
  sim_node_settle (self->node);
}

static void
go_on_alone_cb (CsAction *action,
                gpointer  user_data)
{
  SimMachine *self = machine_of (user_data);
  GQueue *answers = &self->service.database->answers;
  guint refused = answers->length;
  CsReplicaTime now;

  sim_note (self->node->sim, "%u wants to go on alone: %s", self->node->number, g_variant_get_string (action->status, NULL));
  sim_node_read_clock (self->node, &now);
  if (action->kind == CS_ACTION_FORCE)
    cs_replica_force (self->node->replica, &now, await (self, ALONE, 0), answers);
  else
    cs_replica_survive (self->node->replica, &now, g_variant_get_string (action->status, NULL), await (self, ALONE, 0), answers);
  self->node->sim->counts[SIM_COUNT_SURVIVED] += action->kind == CS_ACTION_SURVIVE && answers->length == refused;
}

static void
gossip_cb (CsAction *action,
           gpointer  user_data)
{
  cs_cluster_gossip (machine_of (user_data)->service.cluster, action->status);
}

static void
give_fence_cb (CsAction *action,
               gpointer  user_data)
{
  cs_fences_give (machine_of (user_data)->service.fences, action->status);
}

static void
reboot_cb (CsAction *action,
           gpointer  user_data)
{
  machine_of (user_data)->service.wants_reboot = TRUE;
}

static void
restart_cb (CsAction *action,
            gpointer  user_data)
{
  machine_of (user_data)->service.wants_restart = TRUE;
}

/* Only stories with guests or a handover ask for a shutdown. */
static void
exit_cb (CsAction *action,
         gpointer  user_data)
{
  SimMachine *self = machine_of (user_data);

  if (self->team->has_guests)
    sim_guests_exit (self->node);
  else if (sim_handover_is_used (self->node->sim->story))
    sim_queue_push (&self->node->sim->queue, self->node->sim->now, SIM_EXIT, self->node->number, 2 * self->node->life);
  else
    sim_violate (self->node->sim, "the engine of %u decides on action %d without a cause", self->node->number, action->kind);
}

const CsLoopHost sim_service_host = {
  .get_watchdog = team_get_watchdog,
  .feed_watchdog = team_feed,
  .set_deadlines = team_set_deadlines,
  .commit = commit_cb,
  .order = team_order_cb,
  .gossip = gossip_cb,
  .fence = give_fence_cb,
  .observe = sim_checks_observe_cb,
  .survive = go_on_alone_cb,
  .force = go_on_alone_cb,
  .reboot = reboot_cb,
  .restart = restart_cb,
  .exit = exit_cb,
};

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
  CsLoop loop = team_get_loop (self->host);
  gboolean is_raised = !cs_level_is_reached (self->host->model, effect->level);

  if (self->node->sim->trace != NULL)
    note_changes (self->node, effect->applied);
  self->service.database->has_new_voters |= effect->voters != NULL || is_raised;
  cs_level_set (self->host->model, self->node->replica->level);
  cs_loop_apply (&loop, effect->applied, sim_machine_enter (self));
  if (is_raised)
    cs_engine_look (self->host->engine, sim_machine_enter (self));
  g_signal_emit_by_name (self->service.database, "applied", effect->applied);
}

/* The tree is that of a snapshot now. */
void
sim_service_replaced (SimMachine *self)
{
  self->service.database->has_new_voters = TRUE;
  cs_level_set (self->host->model, self->node->disk->level);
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
