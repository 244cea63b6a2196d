/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-error.h"
#include "cs-health-state.h"
#include "cs-loop.h"

#define TEAM_MAX 16
#define TEAM_LEASE_MS 10000
#define TEAM_HEARTBEAT_MS 500

/**
 * Team:
 *
 * A cluster of several nodes in one process on a virtual clock. Each node has a model and an engine of its own and monitors that do as they are
 * told. One log in a total order takes the place of the replication: it takes entries from the nodes that are connected to the majority, and
 * each of these applies it at its own pace. Whatever happens, no resource may run on two nodes: the first breach is kept in @violation.
 */
typedef struct _Team Team;

typedef enum
{
  MONITOR_DOWN,
  MONITOR_STARTING,
  MONITOR_UP,
  MONITOR_STOPPING,
  MONITOR_LOST,   /* it died, and what it had mounted is still there */
} MonitorState;

/* What becomes of it when the agents of a fence device are run. */
typedef enum
{
  FENCE_WORKS,    /* the machine is off, and on again after @fence_boot_ms */
  FENCE_FAILS,
  FENCE_LIES,     /* it says that it was done */
  FENCE_IS_MUTE,  /* no answer ever comes */
  FENCE_ONLY_ANSWERS, /* status checks succeed, and everything else fails */
  FENCE_IS_NOT_ASKED, /* the order does not reach the node that runs the agent */
  FENCE_IS_WEAK_SBD,  /* checks succeed, and find a software watchdog */
} TeamFence;

typedef enum
{
  PROMOTION_WORKS,
  PROMOTION_IS_REFUSED, /* it stays a replica */
  PROMOTION_BREAKS,     /* it may be a primary, and is terminated */
} TeamPromotion;

/* The next step of a guest's transfer. */
typedef enum
{
  TRANSFER_NONE,
  TRANSFER_BEGIN,
  TRANSFER_COPY,
  TRANSFER_PAUSE,
  TRANSFER_FINISH,  /* the target's copy becomes complete */
  TRANSFER_CONFIRM, /* the source learns that, and drops its copy */
} TeamTransferStep;

typedef enum
{
  TRANSFER_WORKS,
  TRANSFER_BREAKS,
  TRANSFER_IS_ENDLESS,
  TRANSFER_LOSES_REPLY,   /* the source resumes although the target's copy is complete */
  TRANSFER_LEAVES_PAUSED, /* both copies stay paused */
} TeamTransferFault;

/* A resource that can migrate, on one node. */
typedef struct
{
  gboolean is_used, is_agent;
  /* in the hypervisor */
  CsCopyState copy;
  guint version;          /* of the disk, as the copy last saw it */
  gboolean is_admitted, is_incoming;
  TeamTransferStep step;
  guint transfer, target; /* the numbers of the last transfer and of its target */
  gboolean is_canceled;
  /* in the monitor */
  GQueue orders;          /* migration orders without an answer */
  guint n_dropped;        /* so many of them will fail */
  gboolean is_prepared;   /* the next clusterd is told that something may be left */
  gboolean is_sending, is_resuming;
  gboolean is_unsettled;  /* the copy is not checked */
} TeamGuest;

/* What a node's resource monitor has of a resource. */
typedef struct
{
  char *id;
  MonitorState state;
  gboolean is_failing;
  gboolean is_confirmed;
  gboolean was_recent;    /* its last start had the hint RecentlyOnline */
  gboolean is_blind;      /* it does not know the process, until the next start */
  gboolean is_stray;      /* it is stopping a copy that the cluster did not start */
  guint64 run;
  guint generation;
  char name[32];        /* of an instance of a clone: the resource's name */
  guint max_primaries;
  CsRole role;          /* CS_ROLE_UNKNOWN from the order to promote or demote until it is done */
  gint64 busy_until_us; /* with role orders */
  gboolean is_maintained;
  gboolean is_told_to_freeze;
  char served[32];      /* the name of a resource that can get a deadline */
  guint thaws;          /* while it was up */
  gboolean is_gone;     /* it was stopped by hand, and the monitor has not noticed */
  CsRole hand_role;     /* likewise a role that was given by hand, or CS_ROLE_NONE */
  TeamGuest guest;
  CsHealthState check;  /* as last reported; see team-health.c */
  guint misses;
  CsEvidence evidence;
  gboolean awaits_check;
  gboolean is_hung;     /* until it is stopped */
  guint busy_checks;    /* its next start misses so many checks, and reports progress */
  guint updates;        /* orders of that kind so far */
  /* set by a test */
  guint online_ms, offline_ms, terminate_ms; /* 0: as the team says */
  guint fail_online;    /* so many of the next starts fail, with @verdict */
  CsVerdict verdict;
  guint hang_online;    /* so many hang until the monitor is killed */
  guint lie_offline;    /* so many end offline instead of failed */
  guint fail_offline;   /* so many of the next graceful stops fail */
} TeamMonitor;

typedef struct
{
  Team *team;
  guint number;           /* from 1 */
  char id[12];
  char name[12];
  CsModel *model;
  CsEngine *engine;       /* NULL: its service is not running */
  gboolean is_on;         /* the machine */
  gboolean is_connected;  /* to the others that are connected */
  gboolean has_left_ring; /* its Corosync was stopped in order: nothing is wrong with the net */
  gboolean has_vote;
  guint weight;           /* of that vote */
  gboolean attaches_late; /* its service finds the monitors only with team_attach() */
  gboolean is_settled;    /* its service was told that all monitors are found */
  gboolean has_met;       /* it has been with the majority since its service started */
  guint64 incarnation;
  guint boots;
  guint64 generation;     /* that it says its database is of */
  gint64 ahead_us;        /* by so much the others see its wall clock ahead of theirs */
  guint applied;          /* so many entries of the log */
  gint64 lease_us;
  gint64 lease_from_us;
  gint64 fed_until_us;    /* its watchdog */
  gint64 bites_us;
  const char *watchdog;   /* as the team had them when the service started */
  guint watchdog_ms;
  gboolean is_frozen;     /* its service gets nothing, does nothing, and does not know */
  guint freezes;          /* odd: nor does what feeds its watchdog */
  gboolean is_restart_asked; /* by its own engine: of the service */
  gboolean is_reboot_asked;  /* of the machine */
  gboolean is_behind;     /* it reports that its database has not caught up */
  gint64 stall_until_us;  /* applies nothing before */
  GHashTable *monitors;   /* id -> TeamMonitor */
  GHashTable *broken;     /* set of names of resources that cannot start here */
  GHashTable *sick;       /* set of names of resources that fail their health check here */
  CsEvidence evidence;    /* how they fail it; by default with errors */
  GHashTable *stuck;      /* set of names of resources that cannot be stopped here */
  GHashTable *refused;    /* likewise, and say that trying here is useless */
  GHashTable *strays;     /* id -> CsProbeResult: copies that the cluster did not start */
  TeamPromotion promotion;
  gboolean cannot_demote;
  gboolean strays_are_primaries;
  guint notify_ms;       /* if not 0, notifications take so long, and fail */
  GVariant *deadlines;    /* (nullable): as its service has last set them in this boot */
  gboolean has_old_monitors; /* they know no deadlines */
  gboolean is_mute;       /* its probes hang until this is reset */
  gboolean fails_probes;
  GHashTable *reviews;    /* resource id -> what its review finds here, CLUSTER_REVIEW_TYPE */
  gboolean reviews_devices; /* so they find nothing while a provider may be missing */
  guint n_reviews;
  guint probe_ms;         /* its probes take this much longer */
  char **types;
  gboolean has_exited;
  guint orders[CS_ORDER_N_KINDS];
  guint gossips;
  gboolean loses_gossip;  /* nobody receives it */
  gboolean is_unplugged;  /* it has no link */
  gboolean was_wedged;    /* its Corosync, a moment ago */
  gboolean is_hypervisor_down; /* its daemon; the guests continue */
  TeamTransferFault transfer_fault; /* of transfers from this node */
} TeamNode;

typedef struct
{
  TeamNode *node;
  guint64 incarnation;
  guint64 ticket;
  CsTransaction *transaction;
  gint64 time_us;
} TeamEntry;

typedef enum
{
  COMMIT_FINE,
  COMMIT_REFUSED,  /* not done, and answered with the code */
  COMMIT_IN_DOUBT, /* answered as in doubt after its timeout, and done after its delay */
  COMMIT_VANISHED, /* answered as in doubt after its timeout, and never done */
} TeamCommitFate;

/* A commit on its way to the log. */
typedef struct
{
  guint timeout_ms; /* of the caller; 0: none */
  guint delay_ms;
  TeamCommitFate fate;
  int code;
} TeamCommit;

typedef struct
{
  guint answers;
  GVariant *result;
  GError *error;
} TeamCall;

struct _Team
{
  TeamNode nodes[TEAM_MAX];
  guint n_nodes;
  guint leader;           /* number of the node that leads, 0: none */
  CsClock now;
  GSequence *queue;
  guint64 last_number;
  guint64 ids_made;
  GPtrArray *log;         /* TeamEntry */
  GPtrArray *calls;       /* TeamCall */
  GVariant *result;       /* of the last team_do() */
  guint last_asked;       /* number of the node that team_do() asked last */
  guint commit_ms, apply_ms, gossip_ms, online_ms, offline_ms, terminate_ms;
  gint64 last_commit_us;  /* no commit overtakes one that @on_commit has delayed until then */
  GPtrArray *types;       /* descriptions of more resource types */
  gboolean checks_order;  /* against order-rules.c, which knows no clones, guests or stray copies */
  TeamFence fence;
  guint fence_ms, fence_boot_ms; /* 0: it stays off */
  guint fences, fence_tests;     /* orders that were given */
  guint fence_withdrawals;
  guint fenced_from;             /* number of the node that did the last one */
  guint watchdog_ms;      /* after so long without food a machine is started anew; 0: there are no watchdogs */
  guint late_ms;          /* a deliberate fault: they bite so much later than they say */
  const char *watchdog;   /* what kind */
  guint reboot_ms;        /* how long that takes; 0: it stays off */
  guint resets;           /* by watchdogs, or because a node asked for it */
  gint64 leads_since_us;
  guint64 chaos;          /* state of random numbers that delays are drawn from; 0: they are as given */
  gboolean has_probes;    /* the resource type can be probed; set it before the nodes start */
  gboolean has_reviews;   /* likewise reviewed */
  GString *steps;        /* (nullable): the orders to instances of clones, a line each */
  guint adoptions;
  guint doubled;          /* starts while a stray copy ran */
  gboolean has_leases;    /* FALSE: a deliberate fault: they never end */
  gboolean has_witness;   /* it votes, and everybody reaches it */
  guint lacks_witness;    /* except the node with this number */
  guint device_wait_ms;   /* of a quorum device */
  guint lead_ms;          /* watchdogs are not fed for this long before the deadline */
  guint detection_ms;     /* as the engines are told */
  gboolean hears_machines; /* also those without a service, as Corosync does */
  gboolean is_taken_over; /* a takeover without fencing is meant to be possible: two may run */
  const char *single_server; /* (nullable): the name of a resource that must never serve on two nodes */
  const CsLoopHost *host; /* (nullable): carries out actions in place of the team; its user data is the TeamNode */
  gpointer user_data;
  guint64 hash;
  GString *trace;         /* NULL: not kept */
  char *violation;
  void (*on_order) (TeamNode *node, const CsOrder *order); /* (nullable) */
  void (*on_commit) (Team *self, TeamCommit *commit);      /* (nullable): may delay the commit or make it fail */
  void (*on_event) (TeamNode *author, GVariant *event);    /* (nullable): once for each committed event */
  void (*on_transfer) (TeamNode *source, const TeamMonitor *monitor); /* (nullable): after each step of a transfer */
  gboolean has_checks;    /* every resource has a health check */
  gboolean has_guests;    /* the types of team-guest.c exist; set it before the nodes start */
  guint transfer_ms;
  guint guest_boots;
  GHashTable *disks;      /* id of a guest -> version of its shared disk */
  TeamNode *(*find_machine) (TeamNode *from, guint number, gboolean must_reach); /* (nullable): if the machines are in other teams */
  guint64 last_applied;   /* the highest index that any node has applied */
};

Team     *team_new          (guint n_nodes);
void      team_free         (Team *self);
void      team_note         (Team *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
void      team_violate      (Team *self, const char *format, ...) G_GNUC_PRINTF (2, 3);
guint     team_draw         (Team *self, guint ms);

/* team-nodes.c: what becomes of machines */
void      team_add_type     (Team *self, const char *description);
void      team_start_all    (Team *self);
void      team_start_some   (Team *self, guint count);
void      team_power_on     (Team *self, guint number);
void      team_power_off    (Team *self, guint number);
void      team_kill_service (Team *self, guint number);
void      team_stop_service (Team *self, guint number);
void      team_start_service (Team *self, guint number);
void      team_start_engine (TeamNode *node, guint64 revision);
void      team_disconnect   (Team *self, guint number);
void      team_leave_ring   (Team *self, guint number);
void      team_reconnect    (Team *self, guint number);
void      team_view         (Team *self);
void      team_beat         (Team *self);

/* team-queue.c: what happens when */
typedef void (*TeamDeed) (Team *self, TeamNode *node, gpointer data);

void      team_later        (Team *self, guint ms, TeamNode *node, TeamDeed deed, gpointer data, GDestroyNotify destroy);
gint64    team_get_next     (Team *self);
gboolean  team_step         (Team *self, gint64 until_us);
void      team_run          (Team *self, guint ms);
CsLoop    team_get_loop     (TeamNode *node);
void      team_order_cb     (CsAction *action, gpointer user_data);
void      team_flush        (TeamNode *node);

/* team-watchdog.c */
gboolean  team_is_there     (TeamNode *node);
const char *team_get_watchdog (guint *timeout_ms, gpointer user_data);
gboolean  team_feed         (gint64 deadline_us, gpointer user_data);
void      team_test_watchdog_cb (CsAction *action, gpointer user_data);
void      team_reset        (TeamNode *node);
void      team_freeze       (Team *self, guint number, gboolean with_machine);
void      team_thaw         (Team *self, guint number);

/* team-deadlines.c */
gboolean  team_is_frozen    (TeamNode *node, const TeamMonitor *monitor);
gboolean  team_set_deadlines (GVariant *deadlines, gpointer user_data);
guint     team_count_serving (TeamNode *node, const char *name);

/* team-fence.c */
void      team_fence        (TeamNode *node, GVariant *order);

/* team-log.c */
void      team_commit       (TeamNode *node, CsAction *action);
void      team_apply        (TeamNode *node);
gboolean  team_has_quorum   (Team *self, TeamNode *node);
void      team_go_on        (TeamNode *node, const char *basis);

/* team-monitor.c */
void      team_monitor_free (gpointer data);
void      team_order        (TeamNode *node, CsOrder *order);
TeamMonitor *team_monitor_of (TeamNode *node, const char *id);
TeamMonitor *team_monitor   (Team *self, guint number, const char *name);
void      team_report       (TeamNode *node, CsReport *report);
void      team_find_monitors (TeamNode *node);
void      team_settle       (TeamNode *node);
void      team_attach       (TeamNode *node);
void      team_monitor_vanish (TeamNode *node, TeamMonitor *monitor, gboolean is_culprit);
void        team_monitor_fail (TeamNode *node, TeamMonitor *monitor);
void      team_monitor_come_up (TeamNode *node, TeamMonitor *monitor);
void      team_fail         (Team *self, guint number, const char *name);
void      team_lose         (Team *self, guint number, const char *name, gboolean is_culprit);
void      team_check        (Team *self);
const char *team_runs_on    (Team *self, const char *name);

/* team-health.c */
void      team_health_order (TeamMonitor *monitor, const CsOrder *order);
gboolean  team_health_start (TeamNode *node, TeamMonitor *monitor);

/* order-rules.c */
void      order_rules_check (TeamNode *node, TeamMonitor *monitor, const CsOrder *order);
gboolean  order_rules_wants (TeamNode *node, const char *id);
gboolean  order_rules_holds (TeamNode *node, const char *id, const char *without);

/* team-guest.c */
void      team_guest_describe_types (TeamNode *node);
void      team_guest_wake           (TeamNode *node, const TeamMonitor *monitor);
void      team_guest_drop_orders    (TeamNode *node, TeamMonitor *monitor);
void      team_guest_forget_orders  (TeamMonitor *monitor);
void      team_guest_order          (TeamNode *node, TeamMonitor *monitor, const CsOrder *order);
gboolean  team_guest_start          (TeamNode *node, TeamMonitor *monitor);
gboolean  team_guest_crash          (TeamNode *node, TeamMonitor *monitor);

/* team-roles.c */
TeamMonitor *team_find_instance (TeamNode *node, const char *name);
void        team_roles_order    (TeamNode *node, TeamMonitor *monitor, const CsOrder *order);
guint       team_roles_count    (TeamNode *node, const char *name);
void        team_roles_check    (Team *self);
char       *team_list_primaries (Team *self, const char *name);
char       *team_list_instances (Team *self, const char *name);

/* team-probe.c */
void     team_by_hand    (TeamNode *node, const char *name, gboolean runs, CsRole role);
gboolean team_really_runs (TeamNode *node, const char *id, CsRole *role);
void      team_stray        (Team *self, guint number, const char *name, CsProbeResult result);
gboolean  team_has_stray    (Team *self, guint number, const char *name);
void      team_review_finds (Team *self, guint number, const char *name, const char *items);
void      team_probe        (TeamNode *node, const CsOrder *order);
void      team_probe_take   (TeamNode *node, TeamMonitor *monitor, const CsOrder *order);

/* team-calls.c */
TeamCall *team_call         (Team *self, guint number, const char *object, const char *method, GVariant *arguments, const char *options);
int       team_do           (Team *self, guint number, const char *object, const char *method, GVariant *arguments, const char *options);
void      team_make         (Team *self, const char *group, guint n_resources);
CsGroup  *team_group        (Team *self, guint number, const char *name);
CsResource *team_resource   (Team *self, guint number, const char *name);
const char *team_owner      (Team *self, const char *group);
const char *team_state      (Team *self, guint number, const char *resource);
CsJob    *team_job          (Team *self);
GVariant *team_path         (Team *self, const char *node_name);
const char *team_last_error (Team *self);
gboolean  team_has_event    (Team *self, const char *kind, const char *name);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (Team, team_free)
