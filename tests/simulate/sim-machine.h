/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-members.h"
#include "sim.h"
#include "team.h"

G_BEGIN_DECLS

/* Tokens from here on are of an engine's commits, those below of clients' calls. */
#define SIM_ENGINE_TOKENS (1u << 30)

/* What a database tells its listeners of when it changes. Without padding: it is compared as a whole. */
typedef struct
{
  guint64 epoch;
  guint64 lease_commit;
  gint64 lease_us;
  guint64 leader;
  gboolean leads, is_open, has_contact, is_synced, is_evicted, is_full;
} SimStanding;

/**
 * SimService:
 * @view: (nullable): the last one
 * @is_news: the engine is to be told who is there, whatever @standing says
 * @lease_from_us: 0: the lease is a predecessor's
 * @tickets: token → ticket of the commits that are not answered
 * @answers: (element-type CsReplicaAnswer): given at once, and told after the turn
 * @has_asked: the replica was asked for something in this turn
 *
 * What joins a replica and an engine, and ends with the process.
 */
typedef struct
{
  CsMembers *members;
  CsView *view;
  SimStanding standing;
  gboolean is_news;
  gboolean said_synced, said_full;
  gint64 lease_from_us;
  GHashTable *tickets;
  GQueue answers;
  gboolean has_asked;
  gboolean wants_restart, wants_reboot;
} SimService;

/**
 * SimMachine:
 * @team: of @host alone, on this machine's clocks: model, engine, monitors and watchdog
 * @boot: another number at each
 * @lease_us: as in the record that a service leaves for its successor
 * @turn_at: when there is something to do, in the time of the simulation; 0: never
 *
 * A machine from its boot until it loses power.
 */
struct _SimMachine
{
  SimNode *node;
  Team *team;
  TeamNode *host;
  guint64 boot;
  gint64 lease_us;
  gint64 turn_at;
  guint commits;
  SimService service;
};

/* sim-machine.c */
SimMachine    *sim_machine_new       (SimNode *node);
void           sim_machine_free      (SimMachine *self);
const CsClock *sim_machine_enter     (SimMachine *self);
void           sim_machine_turn      (SimMachine *self);

/* sim-service.c */
CsTree        *sim_service_open      (SimMachine *self);
void           sim_service_start     (SimMachine *self);
void           sim_service_end       (SimMachine *self);
void           sim_service_carry_out (CsAction *action, gpointer user_data);
void           sim_service_answered  (SimMachine *self, const CsReplicaAnswer *answer);
void           sim_service_applied   (SimMachine *self, const CsEffect *effect);
void           sim_service_replaced  (SimMachine *self);

/* sim-members.c */
void           sim_members_send      (SimMachine *self, CsMessageType type, GVariant *payload);
void           sim_members_introduce (SimMachine *self, gboolean anew);
void           sim_members_tell_lease (SimMachine *self);
void           sim_members_look      (SimMachine *self);
void           sim_members_view      (SimMachine *self, const CsView *view);
void           sim_members_hear      (SimMachine *self, const CsMessage *message);

/* sim-groups.c */
void           sim_groups_add        (CsTransaction *transaction);
void           sim_groups_ask        (SimNode *node, guint64 number);
void           sim_groups_check      (SimNode *node);
void           sim_groups_check_end  (Sim *sim);

G_END_DECLS
