/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-migration-record.h"

G_BEGIN_DECLS

/* No story is shorter. */
#define SIM_STORY_S 64
#define SIM_NODES_MAX 7
#define SIM_FAULTS_MAX 64

/* The source, the target and the coordinator of a migration. */
#define SIM_N_VICTIMS 3

/* What can go wrong. */
typedef enum
{
  SIM_FAULT_KILL,      /* a service dies, and comes back */
  SIM_FAULT_POWER,     /* a machine loses power, and gets it again */
  SIM_FAULT_POWER_ALL, /* all of them */
  SIM_FAULT_DIVIDE,    /* the network falls apart */
  SIM_FAULT_ISOLATE,   /* one machine is cut off */
  SIM_FAULT_JOIN,      /* the network is whole again */
  SIM_FAULT_BLINK,     /* a ring forms anew with the same machines, and one of them was gone meanwhile without noticing */
  SIM_FAULT_PAUSE,     /* a service stands still; the machine does not */
  SIM_FAULT_FREEZE,    /* a machine stands still, and is lost by the others */
  SIM_FAULT_LAG,       /* everything reaches a node late */
  SIM_FAULT_SLOW,      /* a disk is slow */
  SIM_FAULT_FULL,      /* a disk is full for a while */
  SIM_FAULT_ERROR,     /* a disk fails once */
  SIM_FAULT_LOSE,      /* a disk is replaced by an empty one */
  SIM_FAULT_COMPACT,   /* a disk forgets old entries */
  SIM_FAULT_RESIGN,    /* a leader is told to stop leading */
  SIM_FAULT_VOTES,     /* a node is to have so many votes, or none */
  SIM_FAULT_CLOCK,     /* the time of day jumps */
  SIM_N_DRAWN,         /* what follows is drawn apart, so that all else stays as it was */
  SIM_FAULT_BLIND = SIM_N_DRAWN, /* a machine does not reach the witness */
  SIM_FAULT_ONE_WAY,   /* some do not hear a node that hears them, and no ring breaks */
  SIM_FAULT_ASK,       /* an operator moves, stops or starts a group, or deletes a resource */
  SIM_FAULT_DEVICE,    /* a fence device is slow, fails or hangs for a while */
  SIM_FAULT_RESOURCE,  /* a resource fails, and perhaps cannot start there any more */
  SIM_FAULT_MONITOR,   /* a resource monitor dies */
  SIM_FAULT_MAINTAIN,  /* an operator pauses, drains or resumes a node */
  SIM_FAULT_FORCE,     /* an operator switches all other machines off, and forces the quorum */
  SIM_FAULT_TEAR,      /* a machine loses power in the middle of its next write */
  SIM_FAULT_SERVER,    /* see sim-servers.c */
  SIM_N_FAULTS,
} SimFaultKind;

typedef struct
{
  gint64 at;
  SimFaultKind kind;
  guint32 node;
  guint64 number; /* for what else there is to choose */
} SimFault;

/* What must happen now and then, or the rules are tested by nothing. */
typedef enum
{
  SIM_COUNT_LEADERS,
  SIM_COUNT_TRUNCATED,
  SIM_COUNT_TRUNCATED_TWO,
  SIM_COUNT_SNAPSHOTS,
  SIM_COUNT_OLD_READ,
  SIM_COUNT_FORWARDED,
  SIM_COUNT_FORWARDED_LATE,
  SIM_COUNT_REFUSED,
  SIM_COUNT_IN_DOUBT,
  SIM_COUNT_RETRIED,
  SIM_COUNT_READS,
  SIM_COUNT_STALE,
  SIM_COUNT_COUNTED,
  SIM_COUNT_SUSPECTED,
  SIM_COUNT_RESIGNED,
  SIM_COUNT_EVICTED,
  SIM_COUNT_VOTERS,
  SIM_COUNT_LEARNED,
  SIM_COUNT_FULL,
  SIM_COUNT_FAILED,
  SIM_COUNT_CUT_DONE,
  SIM_COUNT_CUT_LOST,
  SIM_COUNT_LATE,
  SIM_COUNT_DONE,
  SIM_COUNT_WITNESS_LATE,
  SIM_COUNT_WITNESS_RESTARTS,
  SIM_COUNT_WITNESS_RESTORES,
  SIM_COUNT_VOUCHED,
  SIM_N_REPLICA_COUNTS, /* what follows needs engines */
  SIM_COUNT_ONE_WAY = SIM_N_REPLICA_COUNTS,
  SIM_COUNT_MOVED,
  SIM_COUNT_TAKEN_OVER,
  SIM_COUNT_LEASE_ENDED,
  SIM_COUNT_BITTEN,
  SIM_COUNT_BEGUN_ANEW,
  SIM_COUNT_ONLINE,
  SIM_COUNT_FENCED,
  SIM_COUNT_FENCED_OVER,
  SIM_COUNT_FENCE_SLOW,
  SIM_COUNT_FENCE_FAILED,
  SIM_COUNT_FENCE_HUNG,
  SIM_COUNT_FENCE_LEVEL,
  SIM_COUNT_FENCE_ELSEWHERE,
  SIM_COUNT_SURVIVED,
  SIM_COUNT_FORCED,
  SIM_COUNT_OVERRULED,
  SIM_COUNT_RESTARTED,
  SIM_COUNT_FAILED_OVER,
  SIM_COUNT_MONITOR_DIED,
  SIM_COUNT_PAUSED,
  SIM_COUNT_DRAINED,
  SIM_COUNT_RESUMED,
  SIM_COUNT_DEPENDENT_STARTED,
  SIM_COUNT_TORN_LOST,
  SIM_COUNT_TORN_KEPT,
  SIM_N_ENGINE_COUNTS, /* what follows needs SIM_MANUAL */
  SIM_COUNT_BY_HAND = SIM_N_ENGINE_COUNTS,
  SIM_COUNT_ADOPTED,
  SIM_COUNT_WENT_BACK,
  SIM_N_MANUAL_COUNTS, /* what follows needs SIM_HEALTH */
  SIM_COUNT_HUNG_KILLED = SIM_N_MANUAL_COUNTS,
  SIM_COUNT_ERRORS_LEFT,
  SIM_COUNT_PORT_LEFT,
  SIM_COUNT_ADDRESS_MOVED,
  SIM_COUNT_STANDBY_AVOIDED,
  SIM_COUNT_STUCK_FENCED,
  SIM_COUNT_OUTAGE_REPORTED,
  SIM_N_HEALTH_COUNTS, /* what follows needs SIM_GUESTS */
  SIM_COUNT_MIGRATED = SIM_N_HEALTH_COUNTS,
  SIM_COUNT_NO_ROOM,
  SIM_COUNT_SHUT_DOWN,
  SIM_COUNT_HYPERVISOR_KILLED,
  SIM_COUNT_MONITOR_KILLED,
  SIM_COUNT_GUEST_CRASHED,
  SIM_COUNT_STRUCK, /* one for each active state of a migration and each victim */
  SIM_N_COUNTS = SIM_COUNT_STRUCK + (CS_MIGRATION_FAILED - CS_MIGRATION_PREPARING) * SIM_N_VICTIMS,
} SimCount;

/* How a seed is told: any of these, added to the number of a mutant or to 0. */
enum
{
  SIM_MUTANT_MASK = 0xff,
  SIM_ISOLATION = 1 << 10,      /* OnLeaseLost=auto, one harmless group, and a switch that reboots */
  SIM_SUSPENSION = 1 << 9,      /* the witness of two nodes with fence devices goes away, see sim-suspension.c */
  SIM_RAISE = 1 << 11,          /* the cluster starts at the oldest protocol level, and is raised among the faults */
  SIM_HEALTH = 1 << 12,         /* the groups are servers with health checks, see sim-servers.c */
  SIM_HANDOVER = 1 << 13,       /* two nodes with a witness are shut down and started, see sim-handover.c */
  SIM_ONLY_LINKS = 1 << 14,     /* only stories with dependencies between plain groups */
  SIM_GUESTS = 1 << 15,         /* the groups are guests that migrate live, see sim-guests.c */
  SIM_ONLY_WITNESS = 1 << 16,   /* only stories with a witness are told */
  SIM_ENGINES = 1 << 17,        /* each node has an engine, monitors and a watchdog, and there are groups */
  SIM_ENDLESS_LEASES = 1 << 18, /* a deliberate fault: an engine is told that its lease was renewed just now */
  SIM_LATE_WATCHDOGS = 1 << 19, /* another one: they bite three seconds later than they say */
  SIM_HASTY_DEVICES = 1 << 20,  /* a fence device is believed before it has answered */
  SIM_HALF_LEVELS = 1 << 21,    /* a fence level names one of a machine's two power supplies only */
  SIM_LYING_OPERATOR = 1 << 22, /* the quorum is forced while the others are only out of reach */
  SIM_MUTE_MONITORS = 1 << 23,  /* an engine is not told that a monitor died */
  SIM_WIDE_TEARS = 1 << 24,     /* a torn write spoils both sectors that a node has on the witness */
  SIM_ONLY_PAIRS = 1 << 25,     /* only stories of two nodes without a witness are told */
  SIM_ONLY_WATCHDOGS = 1 << 26, /* only stories in which watchdogs alone protect three or more nodes */
  SIM_ONLY_CLONES = 1 << 27,    /* only stories with a clone */
  SIM_FAST = 1 << 28,           /* leases switch between those of Detection=fast and relaxed, and watchdogs count down before the deadline */
  SIM_LATE_FEEDS = 1 << 29,     /* a deliberate fault of those watchdogs: they are fed until the deadline */
  SIM_MANUAL = 1 << 30,         /* an operator works by hand, see sim-manual.c */
};

/* Also a way: nothing fences, and most groups are safe without fencing. It does not fit the enumeration. */
#define SIM_UNFENCED (1U << 31)

/**
 * SimStory:
 *
 * All that a seed decides beforehand. The faults can be left out one by one, and the rest stays as it is.
 */
typedef struct
{
  guint64 seed;
  guint n_nodes;
  guint n_voters;
  SimFault faults[SIM_FAULTS_MAX];
  guint n_faults;
  gint64 calm_at;      /* then everything is mended */
  gint64 end_at;       /* at the earliest: engines are given time to come to rest */
  guint loss;          /* per mille of the messages, for one receiver */
  guint drop;          /* likewise, for all */
  guint repeat;        /* come once more, some time */
  guint disorder;      /* overtake others */
  gint64 delay_us;     /* on the way, at most */
  gint64 disk_low_us;
  gint64 disk_high_us;
  gint64 call_us;      /* between two calls, on the average */
  guint big;           /* per mille of the calls, which write much */
  gboolean has_votes;  /* who votes changes */
  gboolean has_weights; /* and how often */
  gboolean has_witness;
  gboolean has_watchdogs;
  guint fence_levels;  /* of each node; 0: there are no fence devices */
  guint way;           /* how it is told */
} SimStory;

/* The deliberate fault of the replica that is switched on, where it was built with any; 0: none. */
extern unsigned int sim_mutant;

void        sim_story_draw      (SimStory *self, guint64 seed, guint way);
void        sim_story_print     (const SimStory *self);
char       *sim_story_run       (const SimStory *self, guint64 *counts, guint64 *hash, gboolean is_told);
const char *sim_fault_to_string (SimFaultKind kind);
const char *sim_count_to_string (SimCount count);

G_END_DECLS
