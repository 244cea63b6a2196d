/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-cluster.h"
#include "cs-fences.h"
#include "sim.h"
#include "team.h"

G_BEGIN_DECLS

/* Tokens from here on are of an engine's commits, those below of clients' calls. */
#define SIM_ENGINE_TOKENS (1u << 30)

/* A fence agent that hangs is ended then. */
#define SIM_AGENT_LIMIT_US (60 * SIM_S)

#define SIM_CLUSTER_ID "5f0c1e52-7a3b-4c1d-9e8f-0123456789ab"

/* Of a function that meson.build has the linker wrap. */
#define SIM_WRAPS(name) __typeof__ (name) __wrap_##name, __real_##name

/**
 * SimService:
 * @database: never opened: it has the node's replica, and sim-node.c pumps in its place
 * @tickets: token → ticket of the commits that are not answered
 * @forcing: (nullable): the last call of ForceQuorum
 * @has_asked: the replica was asked for something in this turn
 *
 * What joins a replica and an engine, and ends with the process.
 */
typedef struct
{
  CsDriver *driver;
  CsDatabase *database;
  CsCluster *cluster;
  CsFences *fences;
  GHashTable *tickets;
  TeamCall *forcing;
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
extern const CsLoopHost sim_service_host;

CsTree        *sim_service_open      (SimMachine *self);
void           sim_service_raise     (SimMachine *self);
void           sim_service_start     (SimMachine *self);
void           sim_service_end       (SimMachine *self);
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
void           sim_groups_add        (const SimStory *story, CsTransaction *transaction);
void           sim_groups_ask        (SimNode *node, guint64 number);
void           sim_groups_check      (SimNode *node);
void           sim_groups_fail       (Sim *sim, const SimFault *fault);
char          *sim_groups_find_unrest (SimNode *node);
guint          sim_groups_count_online (SimNode *node);

/* sim-operator.c */
gboolean       sim_operator_reaches  (SimNode *node);
TeamCall      *sim_operator_call     (SimNode *node, const char *object, const char *method, GVariant *arguments, const char *options);
void           sim_operator_maintain (SimNode *node, guint64 number);
void           sim_operator_resume   (SimNode *node);
void           sim_operator_read     (Sim *sim, const CsApplied *applied);

/* sim-fences.c */
void           sim_fences_add        (Sim *sim, CsTransaction *transaction);
void           sim_fences_trouble    (Sim *sim, guint64 number);
void           sim_fences_go_on      (Sim *sim, guint64 tag);
gboolean       sim_fences_are_busy   (Sim *sim);
void           sim_fencing_free      (gpointer data);

/* sim-rest.c */
void           sim_rest_look         (Sim *sim);

G_END_DECLS
