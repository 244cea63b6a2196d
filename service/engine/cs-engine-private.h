/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-gossip.h"
#include "cs-ownership.h"
#include "cs-probes.h"
#include "cs-retry.h"
#include "cs-self-fencing.h"
#include "cs-standing.h"
#include "cs-survivor.h"
#include "cs-timers.h"

G_BEGIN_DECLS

/* What the files of the engine share. */

#define CS_DURATIONS_KEPT 8

/* How long the last starts or stops took. */
typedef struct
{
  guint count;
  guint ms[CS_DURATIONS_KEPT];
} CsDurations;

/* What a plan has found out about a resource. */
typedef struct
{
  guint plan;                  /* number of that plan; what follows says nothing about another */
  guint is_retried : 1;        /* it no longer counts as given up */
  guint fails : 1;             /* its failure is simulated */
  guint is_gone : 1;           /* it cannot be stopped, and is confirmed to be offline */
  guint begins_afresh : 1;     /* what runs of it goes down first, whatever is wanted */
  guint goes_down : 1;
  guint is_missed : 1;         /* it should be online, and is down or goes down */
  guint is_due : 1;            /* with that: only its node could still keep it from starting */
  guint comes_up : 1;
  guint ready_ms;              /* when that is done, from the beginning of all stops, or of all starts */
} CsOutlook;

/**
 * CsResourceRun:
 *
 * What the engine keeps about a resource while it runs.
 */
typedef struct
{
  guint64 run;                 /* number of the last order */
  gint64 order_us;             /* steady time of the last order, 0: none */
  gboolean is_restart_asked;   /* down first, whatever is wanted */
  gboolean is_failure_asked;   /* the operator's simulated failure: what goes down now has failed */
  gboolean is_failing;         /* it failed; its monitor is making sure that nothing is left of it */
  gboolean is_left;            /* its monitor died: what is no process of that, as a mount, an address or a service of systemd, may still be here */
  gboolean remains;            /* it was terminated and is not known to be gone; only while it is offline-pending here */
  gboolean is_confirmed;       /* it remains, and an operator says that it is gone */
  gboolean is_fencing_asked;   /* it remains, and this node has asked to be fenced for that */
  guint n_reports_due;         /* it remains, and fencing waits for this many more failed attempts to stop it */
  gboolean is_suspended;       /* CancelOperation: leave it as it is until somebody asks again */
  gint64 restart_us;           /* steady time of the next restart, 0: none is due */
  gint64 retry_us;             /* steady time when it is tried again after it was given up, 0: never */
  gboolean is_given_up;        /* no restart in sight */
  CsRetry retry;
  gboolean is_failing_over;    /* its group is to leave this node because of it */
  gboolean is_barred;          /* with that: only because it may not be started here */
  guint64 times_online;        /* how often it came online */
  guint64 said_settled;        /* the token under which the others were last told a state that is not pending; else 0 */
  CsDurations starts, stops;
  CsOutlook outlook;           /* see cs_plan_get_outlook() */
  guint visit;                 /* of the last cs_dependencies_order() that came by */
  GVariant *decision;          /* last decision about it, an event; NULL: none */
  gboolean is_touched;         /* stands among the touched of its group */
  guint mark;                  /* of the pass that computed what follows */
  gboolean stays;
  CsResourceState here;        /* what this node itself knows of it, whoever owns it */
} CsResourceRun;

/**
 * CsGroupRun:
 *
 * What the engine keeps about a group while it runs.
 */
typedef struct
{
  gboolean is_dirty;           /* to be looked at */
  gboolean is_dirty_whole;     /* all its resources, not only those in @touched */
  GPtrArray *touched;          /* CsResource; not to be used when the whole group is looked at: they may be gone */
  gboolean is_change_asked;    /* a change of its ownership is under way into the log */
  gboolean is_turning_back;    /* with that: it ends a move whose target cannot own the group */
  gboolean is_cold_held;       /* not started when the cluster started, until somebody asks */
  gint64 since_us;             /* wall time of the last change of state */
  guint64 token;               /* index of the log entry that gave it to its owner; 0: not looked up yet */
  gboolean has_given_up;       /* one of its resources may be waiting for a retry */
  guint64 candidates;          /* with that: the last result of cs_retry_get_candidates() */
  gint64 round_us;             /* agreed time of the last retry; earlier failures bar no node from a failover */
  gboolean is_mine;            /* this node ran it when it was looked at last */
  GVariant *decision;
  GVariant *said;              /* what the others were told of it last; NULL: nothing */
  guint64 said_settled;        /* as of a resource */
} CsGroupRun;

/* A change of the engine's own is in the log (@error: NULL), or not. */
typedef void (*CsOwnDone) (CsEngine *self, const char *subject, const GError *error);

/* How a committed change goes on. */
typedef struct
{
  CsRequest *request;          /* NULL: the engine's own change */
  char *job_kind;              /* NULL: no job */
  GHashTable *counts;          /* of a restart, see cs_jobs_note_counts() */
  char *object_path;           /* what was made */
  char *name_key;              /* name that is being taken */
  gboolean is_exclusive;
  gboolean is_shared;
  void (*after) (CsEngine *self, CsRequest *request, const CsClock *now); /* once it is durable, before the job begins */
  CsOwnDone done;              /* the engine's own change: how it went */
  char *subject;               /* what it was about */
} CsPending;

struct _CsEngine
{
  CsModel *model;
  CsTimers *timers;
  GPtrArray *actions;          /* CsAction */
  GPtrArray *dirty;            /* ids of groups to look at, in order */
  GHashTable *pending;         /* ticket -> CsPending */
  GHashTable *names;           /* names that are being taken, "KIND/NAME" */
  GQueue waiting;              /* CsRequest: structural changes wait for the one in flight */
  gboolean is_exclusive_busy;
  guint shared_busy;           /* how many shared ones are in flight */
  CsTransaction *record;       /* events to keep, gathered */
  guint records_busy;          /* so many such transactions are in flight */
  gint64 record_due_us;        /* steady time until which more of them are waited for; 0: there are none */
  gint64 gossip_due_us;        /* likewise for what the others are to be told */
  gint64 many_until_us;        /* many resources have set out at once: until then both may wait */
  GHashTable *on_way;          /* set of ids of groups that are pending here, and maybe of some that were */
  guint64 last_ticket;
  guint64 last_job;
  GPtrArray *jobs;             /* CsJobRun */
  guint mark;
  guint last_plan;
  guint last_visit;
  gboolean is_started;
  gboolean is_settled;         /* every monitor from before is back or gone */
  gboolean is_shutting_down;
  gboolean has_ended;          /* it was told that all is down after the shutdown */
  CsTransaction *plan_sink;    /* Cluster.Plan: calls put their changes here instead of committing them */
  GString *plan_summary;       /* and what they are, in words */
  GPtrArray *plan_afresh;      /* and what begins anew */
  GHashTable *fencings;        /* id of an intent -> how it goes, see cs-fencing.c */
  GHashTable *fence_results;   /* id of an intent -> name of the device that did it when another node led */
  GHashTable *fence_tests;     /* id of an order -> CsRequest, or NULL: nobody asked */
  guint64 last_fence_order;
  gint64 fence_monitor_us;     /* steady time when devices are to be asked again */
  CsStanding standing;
  CsProbes *probes;
  CsWatch watch;
  CsSurvivor survivor;
  CsClock now;                 /* of the event being handled */
};

/* cs-run.c */
CsResourceRun *cs_engine_resource_run  (CsResource *resource);
CsGroupRun    *cs_engine_group_run     (CsGroup *group);
void           cs_engine_mark_group    (CsEngine *self, CsGroup *group);
void           cs_engine_mark_resource (CsEngine *self, CsResource *resource);
void           cs_engine_touch_resource (CsEngine *self, CsResource *resource);
void           cs_engine_mark_all      (CsEngine *self);
int            cs_engine_compare_priorities (gconstpointer a, gconstpointer b);
void           cs_engine_give_order    (CsEngine *self, CsResource *resource, CsOrderKind kind);
void           cs_engine_set_state     (CsEngine *self, CsResource *resource, CsResourceState state, const char *detail);
void           cs_engine_set_reason    (CsEngine *self, CsResource *resource, const char *reason);

/* cs-commit.c */
CsTransaction *cs_engine_new_change    (CsEngine *self, CsRequest *request);
void           cs_engine_commit        (CsEngine *self, CsTransaction *transaction, CsPending *pending);
void           cs_engine_commit_own    (CsEngine *self, CsTransaction *transaction, CsOwnDone done, const char *subject);
gboolean       cs_engine_may_repeat    (const GError *error);
void           cs_engine_try_again     (CsEngine *self);
void           cs_engine_record        (CsEngine *self, GVariant *event);
void           cs_engine_flush_record  (CsEngine *self);
void           cs_engine_send_record   (CsEngine *self);
void           cs_engine_pending_free  (gpointer pending);
char          *cs_engine_key           (CsObjectKind kind, const char *id, const char *property);

/* cs-gathering.c: what waits a moment for more of its kind */
void           cs_gathering_note       (CsEngine *self, CsGroup *group);
void           cs_gathering_note_event (CsEngine *self, GVariant *event);
void           cs_gathering_note_outdated (CsEngine *self);
gboolean       cs_gathering_record_waits (CsEngine *self);
gboolean       cs_gathering_gossip_waits (CsEngine *self);

/* cs-decide.c: what is wanted, what may start, what must stop */
gboolean       cs_decide_wants         (CsEngine *self, CsResource *resource);
gboolean       cs_decide_is_satisfied  (CsEngine *self, CsResource *resource);
gboolean       cs_decide_stays         (CsEngine *self, CsResource *resource);
gboolean       cs_decide_may_start     (CsEngine *self, CsResource *resource, char **why_not);
gboolean       cs_decide_is_forbidden  (CsEngine *self, CsResource *resource);
gboolean       cs_decide_is_blocked    (CsEngine *self, CsResource *resource);
gboolean       cs_decide_may_stop      (CsEngine *self, CsResource *resource);
void           cs_decide_group         (CsEngine *self, CsGroup *group);

/* cs-failure.c */
void           cs_failure_happened     (CsEngine *self, CsResource *resource, CsVerdict verdict, gboolean counts, const char *message);
void           cs_failure_forget       (CsEngine *self, CsResource *resource);
void           cs_failure_go_on        (CsEngine *self, CsResource *resource);
gboolean       cs_failure_leave_barred_node (CsEngine *self, CsResource *resource);
gboolean       cs_failure_must_leave   (CsNode *owner, CsResource *resource);
guint          cs_failure_count        (CsResource *resource, gint64 wall_us);

/* cs-monitoring.c: reports, configuration for monitors, durations */
GVariant      *cs_monitoring_config    (CsEngine *self, CsResource *resource, gboolean is_start);
void           cs_monitoring_report    (CsEngine *self, CsReport *report);
void           cs_monitoring_changed   (CsEngine *self, CsResource *resource);
void           cs_monitoring_end_left  (CsEngine *self, CsResource *resource);
guint          cs_monitoring_expected_ms (CsResource *resource, gboolean online);
void           cs_monitoring_load_durations (CsEngine *self, CsResource *resource);

/* cs-remains.c */
void           cs_remains_found        (CsEngine *self, CsResource *resource, const char *what);
void           cs_remains_look         (CsEngine *self, CsResource *resource);
void           cs_remains_lost         (CsEngine *self, CsResource *resource, const char *why);
void           cs_remains_try_again    (CsEngine *self, CsResource *resource);
void           cs_remains_confirm      (CsEngine *self, CsResource *resource);
void           cs_remains_forget       (CsEngine *self, CsResource *resource);
gboolean       cs_remains_are_told     (CsResource *resource);
gboolean       cs_remains_are_none     (CsEngine *self, CsResource *resource);
CsResource    *cs_remains_find         (CsGroup *group);

/* cs-jobs.c */
CsJob         *cs_jobs_begin           (CsEngine *self, const char *kind, CsObjectKind target_kind, const char *target_id, GHashTable *counts);
GHashTable    *cs_jobs_note_counts     (CsEngine *self, const char *resource_id);
void           cs_jobs_free_run        (gpointer data);
void           cs_jobs_look            (CsEngine *self);
void           cs_jobs_cancel          (CsEngine *self, CsObjectKind kind, const char *target_id, const char *why);
gboolean       cs_jobs_stop            (CsEngine *self, const char *id, const char *why);
void           cs_jobs_expired         (CsEngine *self, const char *id);

/* cs-deadlines.c: "until" times */
void           cs_deadlines_arm        (CsEngine *self, CsObjectKind kind, const char *id);
void           cs_deadlines_reached    (CsEngine *self, CsTimerKind kind, const char *id);

/* cs-agreed-time.c */
gint64         cs_agreed_time_get      (CsEngine *self);
gint64         cs_agreed_time_get_skew (CsEngine *self, const CsMember *member);

/* cs-dependencies.c */
typedef enum
{
  CS_COLLECT_PROVIDERS = 1 << 0,
  CS_COLLECT_DEPENDENTS = 1 << 1,
} CsCollect;

CsExpression  *cs_dependencies_resolve (CsEngine *self, CsResource *resource, const char *text, GError **error);
gboolean       cs_dependencies_check   (CsEngine *self, CsResource *resource, CsExpression *expression, GError **error);
GPtrArray     *cs_dependencies_order   (CsEngine *self, GPtrArray *resources);
void           cs_dependencies_collect (CsEngine *self, CsResource *resource, CsCollect which, GPtrArray *into);
gboolean       cs_dependencies_check_all (CsEngine *self, GPtrArray *resources, CsResource **culprit, GError **error);
char          *cs_dependencies_to_text (CsEngine *self, CsExpression *expression);

/* cs-plan.c, cs-explain.c, cs-validate.c */
GVariant      *cs_plan_make            (CsEngine *self, CsTransaction *change, CsRequest *request, GPtrArray *afresh);
GVariant      *cs_explain_object       (CsEngine *self, CsObjectKind kind, const char *id);
GVariant      *cs_validate             (CsEngine *self, const char *only_object);
void           cs_validate_find        (GVariantBuilder *findings, const char *object, const char *severity, const char *advice, const char *format, ...) G_GNUC_PRINTF (5, 6);
void           cs_validate_cluster     (CsEngine *self, GPtrArray *nodes, const char *only_object, GVariantBuilder *findings);
void           cs_validate_networks    (CsEngine *self, const char *only_object, GVariantBuilder *findings);

/* cs-calls.c: calls from the bus */
typedef void (*CsCallHandler) (CsEngine *self, CsRequest *request);
typedef void (*CsCallAfter) (CsEngine *self, CsRequest *request, const CsClock *now);

typedef struct
{
  const char *interface;
  const char *method;
  const char *signature;       /* of the arguments without the options */
  CsCallHandler handler;
  gboolean is_exclusive;       /* changes the structure: one at a time, and not beside those that are shared */
  gboolean is_shared;          /* adds to the structure: any number at a time */
} CsCall;

extern const CsCall cs_calls_common[], cs_calls_cluster[], cs_calls_application[], cs_calls_node[], cs_calls_member[], cs_calls_group[], cs_calls_move[], cs_calls_resource[], cs_calls_structure[], cs_calls_checkpoint[], cs_calls_fence[], cs_calls_probe[], cs_calls_quorum[];

void           cs_calls_dispatch       (CsEngine *self, CsRequest *request);
gboolean       cs_calls_knows          (CsRequest *request);
void           cs_calls_go_on          (CsEngine *self);
void           cs_calls_submit         (CsEngine *self, CsRequest *request, CsTransaction *change, const char *job_kind, GPtrArray *afresh, CsCallAfter after);
void           cs_calls_submit_named   (CsEngine *self, CsRequest *request, CsTransaction *change, CsObjectKind kind, const char *name, const char *made);
void           cs_calls_submit_new     (CsEngine *self, CsRequest *request, CsTransaction *change, CsObjectKind made, const char *name);
void           cs_calls_set            (CsTransaction *change, CsObjectKind kind, const char *id, const char *property, GVariant *value);
void           cs_calls_unset          (CsTransaction *change, CsObjectKind kind, const char *id, const char *property);
gboolean       cs_calls_check_name     (CsEngine *self, CsObjectKind kind, const char *name, GError **error);
gboolean       cs_calls_add_properties (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id, GVariant *values, GError **error);
gboolean       cs_calls_add_private    (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id, CsResourceType *type, GVariant *values,
                                        GError **error);
CsNode        *cs_calls_find_node      (CsEngine *self, CsRequest *request, const char *path);
void           cs_calls_note_operator  (CsEngine *self, CsTransaction *change, CsRequest *request, const char *kind, const char *message);
gboolean       cs_calls_is_confirmed   (CsEngine *self, CsRequest *request, const char *what);
gboolean       cs_calls_check_online   (CsEngine *self, CsRequest *request, GPtrArray *resources);
void           cs_calls_repeat         (CsEngine *self, CsRequest *request);
void           cs_calls_take_name      (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *name, const char *id);
void           cs_calls_leave_name     (CsEngine *self, CsTransaction *change, CsObjectKind kind, const char *id);
void           cs_calls_mark_structure (CsEngine *self, CsTransaction *change, const char *mark, gboolean is_alone);
void           cs_calls_send_group     (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *node, const char *reason);
void           cs_calls_find_host      (CsEngine *self, CsTransaction *change, CsRequest *request, CsGroup *group);
GVariant      *cs_calls_list_checkpoints (CsEngine *self, CsResource *resource, gboolean with_files);
GVariant      *cs_calls_plan           (CsEngine *self, CsRequest *outer, GVariant *calls, GError **error);

G_END_DECLS
