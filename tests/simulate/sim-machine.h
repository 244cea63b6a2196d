/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-cluster.h"
#include "sim.h"
#include "team.h"

G_BEGIN_DECLS

/* Tokens from here on are of an engine's commits, those below of clients' calls. */
#define SIM_ENGINE_TOKENS (1u << 30)

#define SIM_CLUSTER_ID "5f0c1e52-7a3b-4c1d-9e8f-0123456789ab"

/* Of a function that meson.build has the linker wrap. */
#define SIM_WRAPS(name) __typeof__ (name) __wrap_##name, __real_##name

/**
 * SimService:
 * @database: never opened: it has the node's replica, and sim-node.c pumps in its place
 * @tickets: token → ticket of the commits that are not answered
 * @has_asked: the replica was asked for something in this turn
 *
 * What joins a replica and an engine, and ends with the process.
 */
typedef struct
{
  CsDriver *driver;
  CsDatabase *database;
  CsCluster *cluster;
  GHashTable *tickets;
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

/* (nullable): the machine whose service is running its code. */
extern SimMachine *sim_here;

/* sim-machine.c */
SimMachine    *sim_machine_new       (SimNode *node);
void           sim_machine_free      (SimMachine *self);
void           sim_machine_visit     (SimMachine *self);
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
void           sim_service_send      (SimMachine *self, GPtrArray *messages);
void           sim_service_receive   (SimMachine *self, const SimPacket *packet, const CsView *view);
void           sim_service_pump      (SimMachine *self);
void           sim_service_look      (SimMachine *self);

/* sim-driver.c */
CsDriver      *sim_driver_new        (SimNode *node);
CsMessage     *sim_driver_peek       (const SimPacket *packet);

/* sim-groups.c */
void           sim_groups_add        (CsTransaction *transaction);
void           sim_groups_ask        (SimNode *node, guint64 number);
void           sim_groups_check      (SimNode *node);
void           sim_groups_check_end  (Sim *sim);

G_END_DECLS
