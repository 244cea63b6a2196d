/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-copy-state.h"
#include "cs-engine-types.h"
#include "cs-evidence.h"

G_BEGIN_DECLS

#define CS_DURATIONS_KEPT 8

/* How long the last starts or stops took. */
typedef struct
{
  guint count;
  guint ms[CS_DURATIONS_KEPT];
} CsDurations;

/* How far the recovery of a resource has got. The values are in gossip, so add new ones at the end. */
typedef enum : guint8
{
  CS_RECOVERY_IDLE,
  CS_RECOVERY_REPORTING, /* it runs and does not serve, but the evidence permits no stop */
  CS_RECOVERY_STOPPING_TO_RESTART,
  CS_RECOVERY_STOPPING_TO_LEAVE,
  CS_RECOVERY_RESTARTING, /* until it serves again */
  CS_RECOVERY_LEAVING,    /* its group fails over */
  CS_RECOVERY_WAITING,    /* it is down, and nothing is left to try before the next retry */
  CS_RECOVERY_KEPT,       /* likewise, but it runs */
  CS_N_RECOVERY_STEPS
} CsRecoveryStep;

/* Other nodes have the step, the evidence and the time of a retry from the owner's gossip. */
typedef struct
{
  CsRecoveryStep step;
  CsEvidence evidence; /* that has led to the step */
  char *cause;         /* (nullable): the same for people; only the owner has it */
  gint64 due_us;       /* steady time of a delayed restart or of the next retry; 0: there is none */
} CsRecoveryRun;

/* What a node remembers of an outage. It survives moves of the group, so that a group that fails on every node still
 * backs off. */
typedef struct
{
  CsEvidence last_run;       /* what its health check showed when it last stopped being online, on any node */
  guint wait_ms;             /* the current back-off */
  guint waits;               /* number of back-offs; each is twice as long as the previous one */
  guint early_retries;       /* number of retries that an event brought forward */
  gint64 early_us;           /* steady time of the last such retry; it may be in the future */
  gint64 outage_us;          /* agreed time before which failures belong to an earlier outage */
  gboolean prefers_failover; /* only another node has changed, so the next retry skips this node */
} CsRetry;

/* The last time that a resource was online on any node, see cs-last-online.c. */
typedef struct
{
  gint64 since_us;    /* its owner's wall time at the start */
  gint64 until_us;    /* steady time at which this node learned of the end; 0: unknown, or it failed */
  guint64 properties; /* hash of its private properties at the start */
  gint64 failed_us;   /* its owner's wall time at the last failure in the log */
} CsLastOnline;

/* Whether a resource was terminated and is not known to be gone. It is offline-pending meanwhile. */
typedef enum
{
  CS_REMAINS_NONE,
  CS_REMAINS_FOUND,
  CS_REMAINS_CONFIRMED, /* an operator has confirmed that it is gone */
} CsRemains;

/* How far FenceOnFailure has got. The resource neither restarts nor moves meanwhile. */
typedef enum
{
  CS_FENCE_STEP_NONE,
  CS_FENCE_STEP_DUE,
  CS_FENCE_STEP_ASKING, /* the request is being committed, or this node is resetting itself */
  CS_FENCE_STEP_ASKED,
} CsFenceStep;

/* Operators' requests that are still in effect. */
typedef enum
{
  CS_ASK_RESTART = 1 << 0, /* stop it first, whatever its desired state */
  CS_ASK_FAILURE = 1 << 1, /* the next stop counts as a failure */
  CS_ASK_SUSPEND = 1 << 2, /* its operation was canceled: leave it alone until the next request */
} CsAsk;

/* This node's calls of a module's sync_definition. The times are steady. */
typedef struct
{
  gboolean is_due;
  guint64 serial;  /* of the awaited order, or 0 */
  gint64 next_us;  /* of the next routine call or retry */
  gint64 retry_us; /* the pause after the last failure, or 0 */
  guint64 move;    /* the revision of the move for which the last changes were asked for */
  gint64 holds_until_us;
  gint64 follows_until_us; /* until which the definition is expected to follow its group to a new owner */

  /* At the last pass */
  guint64 state_revision, owner_revision;
  gboolean was_desired, was_maintained, has_conflict, is_moving;
} CsDefinitionRun;

/* The runtime state of a resource. tests/house/check-owners.py enforces the "Written by" lines. */
typedef struct
{
  /* Written by cs-local-state.c */
  CsResourceState here; /* its state on this node, whichever node owns it */
  CsRemains remains;
  gboolean is_failing;  /* it failed, and its monitor is terminating it */
  gboolean is_forced;   /* it was terminated, and has not been online since */
  gboolean has_run;     /* it has been online here since this node last asked to change its group's ownership */
  gboolean is_left;     /* see CS_ACTIVITY_LEFTOVER; it lasts through the next start or stop */
  guint64 run;          /* number of the last order */
  gint64 order_us;      /* steady time of the last order; 0: none */
  GVariant *health;     /* (nullable): CS_HEALTH_TYPE, as its monitor on this node last reported */
  CsHealthResult check; /* likewise */
  /* Written by cs-run.c */
  CsAsk asks;
  GVariant *decision;  /* (nullable): the event of the last decision about it */
  gboolean is_touched; /* it is in its group's `touched` */
  /* Written by cs-handover.c */
  gboolean is_mine; /* this node owned it at the last pass or report */
  /* Written by cs-stop-failure.c */
  gboolean is_fencing_asked; /* while it remains: this node has asked to be fenced for that */
  guint n_reports_due;       /* while it remains: fencing waits for this many more failed stops */
  gint64 evacuation_us;      /* while it remains: steady time at which the other groups began to leave; or 0 */
  /* Written by cs-abandon.c */
  gint64 overdue_us;     /* while it is being terminated: steady time until which a safe group waits; else 0 */
  gboolean is_abandoned; /* its group moves on without waiting for it */
  /* Written by cs-fence-on-failure.c */
  CsFenceStep fence_step;
  /* Written by cs-recovery-state.c */
  CsRecoveryRun recovery;
  CsRetry retry;
  /* Written by cs-last-online.c */
  guint64 times_online;
  CsLastOnline last_online;
  /* Written by cs-gossip.c */
  guint64 said_settled; /* the token under which gossip last carried a settled state; else 0 */
  /* Written by cs-monitoring.c */
  CsDurations starts, stops;
  gint64 progress_us; /* steady time at which a start last reported progress */
  /* Written by cs-sickness.c */
  gint64 starting_us; /* steady time since which its start waits for the health check; else 0 */
  guint n_standbys;   /* while it is kept: the other nodes on which nothing is known to be wrong */
  /* Written by cs-sick-instance.c */
  gint64 alone_us;     /* steady time since which this instance is sick while another is healthy; else 0 */
  gboolean was_shared; /* all other instances have been sick too */
  /* Written by cs-definition-sync.c */
  CsDefinitionRun sync;
  /* Written by cs-dependencies.c */
  guint visit; /* the last cs_dependencies_order() that visited it */
  /* Written by cs-decide.c */
  guint mark; /* the pass that computed `stays` */
  gboolean stays;
  /* Written by cs-phase-keeper.c */
  const CsGroup *served; /* the group in which it has been online since it was last not wanted; only compared */
} CsResourceRun;

/* How far a dependent has got with its present start. */
typedef enum
{
  CS_CLEARANCE_NONE,
  CS_CLEARANCE_ASKED,   /* this service has committed "waiting" */
  CS_CLEARANCE_GRANTED, /* its providers have confirmed, so it may start */
} CsClearance;

/* Whether the dependents of a provider may use it. */
typedef enum
{
  CS_SUPPLY_NONE,
  CS_SUPPLY_SERVING,
  CS_SUPPLY_WITHDRAWING, /* it has stopped serving, and the log does not say so yet */
} CsSupply;

/* The phase that is being committed, by what its success means. */
typedef enum
{
  CS_PHASE_COMMIT_NONE,
  CS_PHASE_COMMIT_PLAIN, /* the clearance stays as it is */
  CS_PHASE_COMMIT_ASK,   /* leads to CS_CLEARANCE_ASKED */
  CS_PHASE_COMMIT_CLAIM, /* leads to CS_CLEARANCE_GRANTED */
} CsPhaseCommit;

/* What the owner knows about a group that has providers or dependents, beyond its Phase. */
typedef struct
{
  CsClearance clearance;
  CsSupply supply;
  CsPhaseCommit commit;
  gboolean is_unsupported; /* a mandatory provider is missing, so it must stop */
  gboolean is_unrecorded;  /* the log refused the last phase */
  gint64 failed_us;        /* with that: the steady time of the refusal */
  guint64 token;           /* the ownership token at the last pass */
  gint64 terminated_us;    /* CsLease.terminated_us at the last pass */
} CsPhaseRun;

typedef enum
{
  CS_SEAT_NONE, /* the group has no rivals, or cannot start for another reason */
  CS_SEAT_TAKEN,
  CS_SEAT_DENIED,
  CS_SEAT_CLAIMED, /* denied until the rivals that it displaces have stopped */
} CsSeatState;

/* A group's standing on this node against its rivals under enforced anti-affinity. */
typedef struct
{
  guint64 token; /* the ownership token that this is valid for */
  CsSeatState state;
  gboolean is_busy; /* some resource was not down */
} CsSeat;

static inline gboolean
cs_seat_is_denied (CsSeat seat)
{
  return seat.state == CS_SEAT_DENIED || seat.state == CS_SEAT_CLAIMED;
}

/* A group's room on this node. See cs-room-keeper.c. */
typedef struct
{
  guint64 token; /* the ownership token that this is valid for */
  gboolean is_granted;
  guint n_pushes; /* how often it was sent away for a group that still waits */
} CsRoomRun;

/* How far this node has got with the work of a migration's current state. */
typedef enum
{
  CS_WORK_NEW,
  CS_WORK_ORDERED,  /* the preparation or the transfer runs */
  CS_WORK_SETTLING, /* the monitor ends the transfer and looks for a copy */
  CS_WORK_ANSWERED,
  CS_WORK_FINISHING, /* the copy is being resumed or terminated */
} CsMigrationWork;

/* This node's part in a live migration. */
typedef struct
{
  guint64 revision; /* of the record that the next fields belong to */
  gint64 seen_us;   /* steady time at which this node saw that record */
  CsMigrationWork work;
  guint64 order; /* number of the awaited migration order */
  gboolean succeeded;
  CsCopyState copy;
  char *error;     /* (nullable): the first reason for a failure */
  gint64 retry_us; /* steady time at which an unknown answer is asked for again */
  guint n_resumes;
  guint percent; /* of the transfer; other nodes have it from gossip */

  gboolean is_host;           /* this node was allowed a copy at the last pass, even if it was not the owner */
  GHashTable *failed_targets; /* (nullable): set of node ids, since the group last had no record */
  guint64 failed_move;        /* the move that was counted there last */
  gboolean has_failed_again;  /* its target was among them already */
  gboolean is_reclaimed;      /* a start has been tried since the guest was last online */
  gboolean could_migrate;     /* CanMigrate at the last pass */
} CsMigrationRun;

/* Whether another machine answers for an address. For a group, the highest value among its addresses counts. */
typedef enum
{
  CS_HOLDER_NOBODY,
  CS_HOLDER_UNKNOWN,
  CS_HOLDER_OTHER,
  CS_HOLDER_SENIOR, /* it keeps the address if neither machine has quorum */
} CsHolder;

/* The checks for other holders of a group's addresses. */
typedef struct
{
  /* The last complete round */
  CsHolder answer;
  guint n_alike;        /* rounds in a row with that answer; 0: there is none */
  gboolean has_gateway; /* it answers */
  guint n_unpinged;     /* rounds in a row in which it answered only on the link */
  gint64 ended_us;

  /* The round in progress */
  guint n_running;
  CsHolder highest;
  guint lowest_level; /* CsGatewayLevel */
} CsHolderRun;

/* What a node that lacks quorum, or has just regained it, has decided about a harmless group. All times are steady. */
typedef struct
{
  const char *withheld; /* (nullable): why the group must not run here */
  gboolean has_started; /* the group was not running here when quorum was lost */
  gint64 released_us;   /* when it left a bad instance; 0: it has not, or another machine has taken it since */
  gint64 offered_us;    /* when it was last released from an instance that still ran */
  gint64 rejoined_us;   /* when quorum returned; 0: it has not */
  gint64 claimed_us;    /* when this node last asked to become its owner */
} CsStandInRun;

/* The runtime state of a group. The file that writes a nested struct writes all of its fields. */
typedef struct
{
  /* Written by cs-run.c */
  gboolean is_dirty;       /* it must be reconciled, and is in CsRuns.dirty */
  gboolean is_dirty_whole; /* with all its resources, not only those in `touched` */
  GPtrArray *touched;      /* CsResource; invalid with is_dirty_whole, because they may be deleted */
  gint64 since_us;         /* wall time of the last change of state */
  GVariant *decision;      /* (nullable): the event of the last decision about it */
  /* Written by cs-ownership.c */
  guint64 token;         /* index of the log entry that gave it to its owner; 0: not looked up yet */
  gboolean is_cold_held; /* it was not started with the cluster, and waits for a request */
  /* Written by cs-moves.c */
  gboolean is_change_asked;  /* a change of its ownership is being committed */
  gboolean is_turning_back;  /* that change ends a move whose target cannot own the group */
  gboolean begins_migration; /* that change begins a migration */
  /* Written by cs-move-wait.c */
  guint64 awaited_move;  /* revision of the move that was last looked at */
  gint64 waits_since_us; /* steady time since which that move waits for a job; else 0 */
  /* Written by cs-last-ran.c */
  gint64 runs_since_us; /* wall time since which it is online on this node; 0: it is not */
  /* Written by cs-reason.c */
  gint64 slow_us; /* steady time from which its pending state has a reason; 0: it is not pending */
  /* Written by cs-retry.c */
  gboolean has_given_up; /* one of its resources may be waiting for a retry */
  char **candidates;     /* with has_given_up: see cs_retry_update_candidates() */
  gint64 round_us;       /* agreed time of the last retry; earlier failures bar no node */
  /* Written by cs-asked.c */
  gint64 asked_us; /* steady time of the last request to bring it online */
  /* Written by cs-roles.c */
  guint64 failed_token; /* of a primary role: the token under which a promotion failed */
  /* Written by cs-clone-release.c */
  guint64 scored_token; /* of a primary role: the token under which this node had a score */
  /* Written by cs-gossip.c */
  GVariant *said;       /* (nullable): the last gossip about it */
  guint64 said_settled; /* as for a resource */
  gint64 said_round_us; /* the owner's round_us in the last gossip, so that plans agree on all nodes */
  /* Written by cs-phase-keeper.c */
  CsPhaseRun phase;
  /* Written by cs-rivals.c */
  CsSeat seat;
  /* Written by cs-room-keeper.c */
  CsRoomRun room;
  /* Written by cs-migration-steps.c */
  CsMigrationRun migration;
  /* Written by cs-holder-check.c */
  CsHolderRun holder;
  /* Written by cs-stand-in.c */
  CsStandInRun stand_in;
  /* Written by cs-lost-link.c */
  gint64 unlinked_us; /* steady time since which one of its addresses has no link; else 0 */
} CsGroupRun;

typedef struct _CsRuns
{
  GPtrArray *dirty; /* ids of the groups to reconcile, in order */
  guint mark;       /* the current pass, see CsResourceRun */
  guint last_visit;
  guint64 last_migration_order;
} CsRuns;

CsRuns *cs_runs_new (void);
void cs_runs_free (CsRuns *self);
CsResourceRun *cs_engine_resource_run (CsResource *resource);
CsGroupRun *cs_engine_group_run (CsGroup *group);
void cs_engine_mark_group (CsEngine *self, CsGroup *group);
void cs_engine_touch_group (CsEngine *self, CsGroup *group);
void cs_engine_touch_resource (CsEngine *self, CsResource *resource);
void cs_engine_mark_resource (CsEngine *self, CsResource *resource);
int cs_engine_compare_priorities (gconstpointer a, gconstpointer b);
void cs_engine_mark_all (CsEngine *self);
void cs_engine_widen_pass (CsGroup *group);
CsGroup *cs_engine_take_dirty (CsEngine *self);
GPtrArray *cs_engine_take_touched (CsGroup *group);
void cs_engine_untouch (CsResource *resource);
void cs_run_set_asked (CsResource *resource, CsAsk asks, gboolean is_asked);
void cs_run_set_decision (CsResource *resource, GVariant *event);
void cs_run_set_group_decision (CsGroup *group, GVariant *event);
gboolean cs_run_set_group_state (CsEngine *self, CsGroup *group, CsGroupState state, gint64 since_us);

G_END_DECLS
