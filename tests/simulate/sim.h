/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <stdio.h>

#include "cs-replica-private.h"
#include "cs-witness-disk.h"
#include "fake-disk.h"
#include "fake-witness.h"
#include "sim-queue.h"
#include "sim-random.h"
#include "sim-story.h"

G_BEGIN_DECLS

#define SIM_MS 1000
#define SIM_S 1000000

#define SIM_DEVICES 3
#define SIM_GROUPS 3
#define SIM_N_GUESTS 4
#define SIM_RESOURCES (2 * SIM_GROUPS)

/* Tags of calls. */
enum
{
  SIM_CALL_ANY,
  SIM_CALL_FIRST,  /* repeated until it is done */
  SIM_CALL_URGENT, /* repeated until something is done */
  SIM_CALL_RAISE,  /* repeated until a node has the newest protocol level */
};

typedef struct _Sim Sim;
typedef struct _SimMachine SimMachine;
typedef struct _SimSites SimSites;

/* What the network carries; a GRcBox. */
typedef struct
{
  guint32 from;
  guint64 sequence;
  CsMessage *message; /* (nullable): of a replica alone */
  GBytes *frame;      /* (nullable): of a whole service, as its driver got it */
} SimPacket;

/* What a node will get: a packet, or a view. */
typedef struct
{
  gint64 at;
  SimPacket *packet;  /* (nullable) */
  CsView *view;       /* (nullable) */
} SimItem;

/* What lies between a node and the witness; see sim-witness-faults.c. */
typedef struct
{
  guint64 connection;
  guint64 writer;          /* the connection that wrote the node's block last */
  CsWitnessBlock late;     /* a write that is still in the network; node 0: none */
  guint64 late_connection;
  FakeWitness *backup;     /* (nullable): an earlier state of the witness */
  gint64 restored_until;   /* the node gets @backup in place of the witness */
} SimWitnessLink;

/**
 * SimNode:
 * @disk: what is on the disk; @operations were handed to it, the first is being done
 * @replica: (nullable): %NULL: the service does not run
 * @has_power: the machine runs
 * @off_until: a fence device keeps it off; @is_kept_off: an operator does
 * @tears_next: it loses power during its next write, on the witness if there is one
 * @life: rises with each start and end of the service: what was meant for one before is dropped
 * @offset_us, @wall_us: what this node's clocks are ahead
 * @part: machines of one part reach each other
 * @ring: number of the ring it is in; 0: none
 * @is_stalled: its ring is breaking, and nothing gets through
 * @is_deaf: its network process stands still, and so the others lose it
 * @was_alone: all others left since the last quorate view
 * @paused_until: the service stands still
 * @inbox: (element-type SimItem): in the order of the ring
 * @outbox: (element-type SimPacket): said while the ring was stalled
 * @lag_us: so much later everything arrives
 * @order: (nullable): for the witness; @is_written: its first half is done
 * @blind_until: it cannot reach the witness
 * @unheard_by: a bit for each node that does not hear it before @unheard_until
 * @machine: (nullable): what is there beside the replica, in a story with engines; @tree is its model's then
 */
typedef struct
{
  Sim *sim;
  guint32 number;
  FakeDisk *disk;
  guint disks;
  CsTree *tree;
  CsReplica *replica;
  gboolean has_power;
  gint64 off_until;
  gboolean is_kept_off;
  gboolean tears_next;
  guint64 life;
  gint64 offset_us;
  gint64 wall_us;
  gint64 wake_at;
  SimMachine *machine;

  guint part;
  guint ring;
  gboolean is_stalled;
  gboolean is_deaf;
  gboolean was_alone;
  gint64 paused_until;
  GQueue inbox;
  GQueue outbox;
  gint64 inbox_at;
  gint64 lag_us;
  guint unheard_by;
  gint64 unheard_until;

  GQueue operations;
  guint64 disk_life;
  gint64 full_until;
  gint64 slow_until;
  gboolean fails_next;

  CsWitnessOrder *order;
  guint64 order_life;
  gboolean is_written;
  gint64 blind_until;
  SimWitnessLink link;

  /* what the rules remember */
  guint64 last_commit;
  guint64 last_applied;
  guint64 said_epoch; /* the highest epoch it promised or acknowledged something in, with this disk */
  CsReplicaRole last_role;
  guint64 withdrawn;  /* index of the entry that withdrew its last watchdog promise, or 0 */
  gint64 lease_us;    /* in the time of the simulation */
  gint64 lease_length_us;
  guint64 lease_epoch;
} SimNode;

/* A client's request, with one id, however often it is made. */
typedef struct
{
  guint number;
  gboolean is_read;
  gboolean is_big;
  guint32 votes_node; /* it says that this node has so many votes; 0: it says something else */
  guint votes;
  guint attempts;
  guint refused;   /* so many of them were certainly not it */
  guint64 index;   /* told done at; 0: not yet */
  guint64 applied; /* where it took effect; 0: nowhere yet */
  guint64 overruled; /* where it had, before a force took that back */
} SimCall;

typedef struct
{
  guint call;
  guint32 node;
  guint64 life;
  guint64 epoch; /* of the leader that the node knew then */
  guint64 floor; /* highest index that anybody was told was done by then */
  gboolean is_first;
  gboolean is_answered;
  gint64 at;
} SimAttempt;

/* A committed entry. */
typedef struct
{
  guint8 hash[CS_ENTRY_HASH_SIZE];
  guint64 commit_epoch; /* in which it was committed, which can be later than its own */
  gboolean is_applied; /* somewhere, and then with that digest */
  CsDigest digest;
} SimEntry;

/* Who led, and since when. */
typedef struct
{
  guint64 epoch;
  guint32 node;
  guint64 incarnation;
  gint64 at;
} SimReign;

/* What is wrong with a fence device. */
typedef struct
{
  SimCount trouble; /* SIM_COUNT_FENCE_SLOW, _FAILED or _HUNG */
  gint64 until;
} SimDevice;

/* What the rules about dependencies remember of a group. */
typedef struct
{
  gboolean is_live; /* a resource starts or runs */
  guint32 node;     /* where one last did */
  gint64 stopped_at;
  gint64 up_at[SIM_NODES_MAX + 1]; /* just after it was last seen wholly up: on any node, then on each */
  gboolean is_excused;             /* it has not recovered from a failure of its own */
  gint64 excused_at;
} SimLinkState;

/* A guest's migration, as last committed. */
typedef struct
{
  CsMigrationState state; /* CS_MIGRATION_NONE unless it is active */
  guint32 source, target;
  gboolean is_excused;    /* there has been a cause for a reboot since it was last healthy */
  gboolean has_lost_provider;
} SimGuest;

struct _Sim
{
  const SimStory *story;
  SimRandom random;
  SimQueue queue;
  gint64 now;
  SimNode nodes[SIM_NODES_MAX + 1]; /* by number, from 1 */
  guint n_nodes;

  FakeWitness *witness;
  guint64 orders;
  CsWitnessDisk *sectors; /* (nullable): the witness in the product's format, in the file @sectors_fd */
  int sectors_fd;

  SimDevice devices[SIM_DEVICES];
  CsTree *backup;      /* (nullable): the operator's */
  CsTransaction *undo; /* (nullable): of the operator's last change */
  GPtrArray *fencings; /* of sim-fences.c */
  gint64 busy_at;      /* one of them was under way then, after all was mended */
  guint32 forced;      /* the node on which an operator forces the quorum; 0: none */
  guint64 generation;  /* of @entries */
  guint64 overruled;   /* so much was committed in the generation before */
  gboolean is_quiet;   /* clients make no calls */
  gboolean was_at_rest;
  gboolean is_over;

  guint rings;
  gint64 ring_at;  /* one will have formed then; 0: none is forming */
  gint64 stall_us; /* the longest that one took */
  GPtrArray *strays; /* SimPacket: what was said lately, and may come once more */
  guint next_stray;
  guint64 sent;
  gboolean is_healed;
  gint64 healed_at;
  gint64 progress_at; /* something made after that was done then; 0: not yet */

  GArray *calls;    /* SimCall, by number, from 1 */
  GArray *attempts; /* SimAttempt: a token is its place, from 1 */
  GArray *entries;  /* SimEntry, of what is committed, from index 1 */
  GArray *reigns;   /* SimReign */
  guint64 settled;  /* so much must be applied everywhere in the end */
  guint64 told;     /* highest index that anybody was told was done */
  guint32 ran_on[SIM_RESOURCES]; /* the node where each did last */
  SimLinkState links[SIM_GROUPS + 1]; /* the last is for the clone */
  SimGuest guests[SIM_N_GUESTS];
  GHashTable *disks; /* (nullable): the guests' storage, which all teams share */
  guint first_level; /* of the protocol; no entry of the log sets it, so every new disk has it */
  SimSites *sites;   /* (nullable): with SIM_HEALTH */

  guint64 hash;
  FILE *trace;
  char *violation;
  guint64 counts[SIM_N_COUNTS];
};

/* sim.c */
void      sim_note            (Sim *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void      sim_violate         (Sim *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void      sim_mix             (Sim *self, guint64 value);

/* sim-node.c */
void      sim_node_start      (SimNode *self);
void      sim_node_end        (SimNode *self);
void      sim_node_settle     (SimNode *self);
void      sim_node_wake       (SimNode *self);
void      sim_node_read_clock (SimNode *self, CsReplicaTime *now);
void      sim_node_answers    (SimNode *self, GQueue *answers);

/* sim-disk.c */
void      sim_disk_take       (SimNode *self);
void      sim_disk_cut        (SimNode *self);
void      sim_disk_done       (SimNode *self);
void      sim_disk_flush      (SimNode *self);
void      sim_disk_lose       (SimNode *self);
void      sim_disk_hurry      (SimNode *self);

/* sim-witness.c */
void      sim_witness_take    (SimNode *self);
void      sim_witness_cut     (SimNode *self);
void      sim_witness_go_on   (SimNode *self, guint64 tag);
const CsWitnessBlock *sim_witness_get_tag (Sim *self);

/* sim-witness-faults.c */
gboolean  sim_witness_is_server (Sim *self);
void      sim_witness_serve   (SimNode *self);
void      sim_witness_abandon (SimNode *self);
void      sim_witness_disturb (SimNode *self);

/* sim-sectors.c */
void      sim_sectors_open    (Sim *self);
void      sim_sectors_close   (Sim *self);
void      sim_sectors_write   (Sim *self, const CsWitnessOrder *order);
void      sim_sectors_tear    (Sim *self, const CsWitnessOrder *order);

/* sim-force.c */
void      sim_force_begin     (SimNode *node);
void      sim_force_go_on     (SimNode *node);
void      sim_force_write     (SimNode *node, const CsOperation *operation);

/* sim-packet.c */
SimPacket *sim_packet_new     (guint32 from, guint64 sequence, CsMessage *message, GBytes *frame);
void      sim_packet_unref    (SimPacket *self);
gboolean  sim_packet_is_for   (const SimPacket *self, guint32 node);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (SimPacket, sim_packet_unref)

/* sim-network.c */
void      sim_network_send    (SimNode *from, SimPacket *packet);
void      sim_network_deliver (SimNode *self);
void      sim_network_stray   (SimNode *self, guint64 tag);
void      sim_network_put     (SimNode *self, SimPacket *packet, CsView *view, gint64 at);
void      sim_network_empty   (SimNode *self);
void      sim_network_hurry   (SimNode *self);

/* sim-rings.c */
void      sim_rings_break     (Sim *self, gint64 us);
void      sim_rings_form      (Sim *self);
void      sim_rings_tell      (Sim *self, guint ring);
void      sim_rings_blink     (SimNode *self);

/* sim-faults.c */
void      sim_fault_strike    (Sim *self, const SimFault *fault);
void      sim_fault_end       (Sim *self, SimNode *node, guint64 tag);
void      sim_fault_restart   (SimNode *node, gboolean with_machine);
void      sim_fault_cut_power (SimNode *node, gint64 us);
void      sim_fault_power_on  (SimNode *node);
void      sim_fault_heal      (Sim *self);

/* sim-calls.c */
void      sim_call_make       (Sim *self, guint64 tag);
void      sim_call_answered   (SimNode *node, const CsReplicaAnswer *answer);
void      sim_call_set_votes  (Sim *self, guint32 node, guint votes);
void      sim_calls_check     (Sim *self);

/* sim-rules.c */
void      sim_rules_applied   (SimNode *self, const CsEffect *effect);
void      sim_rules_look      (SimNode *self);
void      sim_rules_sent      (SimNode *self, const CsMessage *message);
void      sim_rules_write     (SimNode *self, const CsOperation *operation);
void      sim_rules_end       (Sim *self);

G_END_DECLS
