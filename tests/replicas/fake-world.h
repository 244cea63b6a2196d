/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

/* The state of the simulation: machines, networks, database servers and the cluster that gives out the primary role. */

#include "fake-threads.h"
#include "replica-server.h"

#define NODES_MAX 5
#define NETWORKS_MAX 2
#define ENTRIES_MAX 16384
/* An entry is larger than the incomplete one that a promotion may drop. */
#define ENTRY_BYTES ((guint64) 2 << 20)
#define DATA_DIRECTORY "/nonexistent/data"
#define STATE_DIRECTORY "/nonexistent/state"
#define MARKER_PATH DATA_DIRECTORY "/" REPLICA_MARKER_FILE
#define REPLICA_TIMEOUT SECONDS (10)

#define FOR_EACH_NODE(node) for (FakeNode *node = world.nodes; node < world.nodes + world.n_nodes; node++)

typedef struct _FakeNode FakeNode;

/* Entries have unique numbers, so two logs that share one also share all before it. */
typedef struct
{
  guint length;
  guint16 entries[ENTRIES_MAX];
} FakeLog;

typedef struct
{
  guint timeline;
  guint holders;             /* a bit for each node that has ever stored it */
  gboolean was_acknowledged; /* stays set after an operator has accepted its loss */
} FakeEntry;

/* The data directory, without the marker. */
typedef struct
{
  FakeLog log;
  guint64 system;
  guint oldest;      /* the entries before this one can no longer be sent */
  guint64 kept_from; /* the position from which its log was saved for a rewind, or 0 */
  guint n_rewrites;  /* of the append-only file of Redis */
  gboolean is_usable;
  gboolean is_empty; /* a new installation */
  gboolean is_backup;
  gboolean was_writable;
  gboolean was_opened;   /* by hand */
  gboolean is_shut_down; /* cleanly, as a primary */
  gboolean has_unlogged_rows;
} FakeData;

/* What a server knows about one that streams from it. */
typedef struct
{
  guint64 generation;
  guint confirmed;
  gint64 heard_at; /* 0 if there is no connection */
} FakeSender;

/* A running server. */
typedef struct
{
  guint run; /* a unique number, or 0 if no server runs */
  gint64 ready_at;
  gboolean is_primary;
  gboolean is_closing; /* it takes no more commits */
  gboolean is_paused;  /* the same, but Redis still accepts connections */
  guint replayed;
  guint damaged_at; /* replay does not get beyond this length, unless it is 0 */
  guint answered;   /* the clients of the commits up to here have their answers */
  guint64 generation;
  char history[80];
  gboolean is_sealed;
  guint rule_nodes; /* a bit for each node */
  guint rule_copies;
  FakeNode *upstream;
  guint network;
  guint upstream_run; /* of the server that it is connected to, or 0 */
  gint64 streamed_at; /* 0 if it has not streamed since its start */
  FakeSender senders[NODES_MAX];
} FakeServer;

/* Each fault lasts until this time. */
typedef struct
{
  gint64 power;
  gint64 cable[NETWORKS_MAX];
  gint64 port[NETWORKS_MAX]; /* a firewall drops what is sent to the server */
  gint64 hang;               /* of the server */
  gint64 lag;                /* it stays connected, but receives nothing */
  gint64 errors;             /* some calls fail, before or after they have had their effect */
  gint64 slowness;           /* some calls take seconds */
  gint64 service;            /* clusterd restarts */
  gint64 pause;              /* of the whole machine */
  gint64 membership;         /* the cluster has lost it, but its server and module run and reach the others */
  gint64 stumble;            /* it may be paused just before it writes the record */
  gint64 disk;               /* it is full */
  gint64 drain;
  gint64 ban;     /* a placement rule keeps the role from it */
  gint64 address; /* the virtual IP address fails, so the role moves on, but it may come back */
} FakeFaults;

struct _FakeNode
{
  char name[4];
  guint index;
  FakeFaults until;
  guint crash_countdown; /* the power fails at this step of the module, unless it is 0 */
  guint pause_countdown; /* the same for a pause */
  gboolean is_on;
  gboolean has_other_collation;
  FakeData data;
  GHashTable *files; /* path -> text */
  FakeServer server;
  FakeData backup;
  char *backup_marker;

  /* As the cluster sees it */
  ClusterResource *monitor; /* NULL while the node is off */
  gboolean is_active;
  gboolean is_placed;  /* it is meant to have an instance */
  gint64 fence_at;     /* 0 unless it is lost */
  gboolean is_deposed; /* it was given up without fencing, and its instance may still run */
  gint64 terminate_at; /* when it ends that instance, or 0 while it has not rejoined */
  gint64 skipped_until;
  guint n_failed_promotions;
};

typedef enum
{
  FAKE_STATE_STOPPED,
  FAKE_STATE_STARTING,
  FAKE_STATE_ONLINE,
} FakeState;

/* One run of a resource monitor. A dead one still runs to its end, to free its memory, but has no effect any more. */
struct _ClusterResource
{
  FakeNode *node;
  gpointer keeper;
  Fiber *fiber;
  GCancellable *cancellable;
  GQueue orders; /* the first one is being carried out */
  FakeState state;
  gboolean is_dead;
  gboolean has_failed;
  gboolean has_outage; /* it reports that condition */
  gboolean is_stalled; /* it reports that commits wait */
  gboolean is_silent;  /* the last reading of its own server has timed out */
  GCancellable *polled;
  const char *advice; /* the control verb that a problem recommends, or NULL */
};

typedef struct
{
  guint acknowledged;
  guint failovers;
  guint switchovers;
  guint refusals;
  guint rewinds;
  guint copies;
  guint forced;
  guint relayed;
  guint restarts; /* of a primary that has kept its unlogged tables */
  guint unfenced; /* failovers while the old primary was still writable */
} FakeCounts;

typedef struct
{
  gboolean is_verbose;
  char *violation;
  FakeCounts counts;
  gboolean is_redis;
  gboolean is_unfenced;
  gboolean has_unlogged; /* the database has unlogged tables */
  gboolean accepts_loss; /* the property ExpendableUnloggedTables */
  const char *mode;      /* the property Replication */
  guint n_nodes;
  guint n_networks;
  FakeNode nodes[NODES_MAX];

  FakeEntry entries[ENTRIES_MAX];
  guint n_entries;
  guint n_runs;
  FakeLog acknowledged; /* up to the last acknowledged commit */
  gint64 acknowledged_at;
  FakeLog promoted; /* what the last promotion began with */

  GHashTable *attributes; /* name -> FakeAttribute */
  ReplicaRecord *record;  /* as it is stored, or NULL */
  FakeNode *owner;        /* of the primary role */
  gboolean is_promoted;   /* the owner's promotion has succeeded */
  FakeNode *successor;    /* of a switchover, or the node that is being promoted */
  FakeNode *demoting;
  FakeNode *stopping;
  guint forced_nodes;       /* a bit for each node that the operator has chosen with force-promote */
  gboolean was_rolled_back; /* a whole machine was, so the next election may miss commits */
  gboolean is_offline;
  gboolean is_over;
} FakeWorld;

extern FakeWorld world;

void world_tell (const FakeNode *node, const char *format, ...) G_GNUC_PRINTF (2, 3);
/* Keeps the first violation. */
void world_violate (const char *format, ...) G_GNUC_PRINTF (1, 2);
gboolean world_lasts (gint64 until);
FakeNode *world_find_node (const char *name);
/* Whether the node is a member of the cluster. */
gboolean world_is_member (const FakeNode *node);
gboolean world_has_link (const FakeNode *from, const FakeNode *to, guint network);
/* Whether packets of @from reach the server's port on @to. */
gboolean world_has_path (const FakeNode *from, const FakeNode *to, guint network);
char *world_dup_address (const FakeNode *node, guint network);
FakeNode *world_parse_address (const char *address, guint *network);
void world_kill_monitor (FakeNode *node);
void world_cut_power (FakeNode *node);
void world_pause (FakeNode *node);
/* Call before and after each effect of the module. Time passes, and a fault may strike. */
gboolean world_step (ClusterResource *resource, GError **error);
