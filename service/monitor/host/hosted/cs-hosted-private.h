/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource-private.h"
#include "cs-hosted-secrets.h"
#include "cs-hosted.h"

G_BEGIN_DECLS

typedef struct
{
  GQueue   orders;          /* (owned): CsOrder, not begun yet */
  CsOrder *order;           /* (owned) (nullable): the one that runs */
  char    *problem;         /* (owned) (nullable): why it fails */
  gint64   deadline;        /* of the running call; 0 if there is none, or it was canceled */
  gint64   progress_told;
  gboolean is_progress_due;
  gboolean is_unsettled;    /* the state may be untrue: an online resource may have left, and a stopped one may have arrived */
  gboolean has_departed;    /* the last copy that ran here was handed over */
} CsHostedMigration;

typedef struct CsHostedChecks CsHostedChecks;

struct _CsHosted
{
  CsInstance             instance;
  const CsHostedContext *context;
  GVariant              *config;            /* (owned) (nullable) */
  GVariant              *started;           /* (owned) (nullable): the private properties at its last start */
  CsHostedSecrets       *secrets;           /* (owned) */

  CsAlarm                alarm;
  guint                  session;           /* rises whenever a clusterd attaches */

  CsResourceState        state;
  guint64                run;
  char                  *message;           /* (owned) (nullable): why it is in @state */
  CsVerdict              verdict;
  GTree                 *status;            /* (owned) (nullable): what its module publishes, as text by name */
  int                    is_health_due;     /* (atomic): a report of its health is scheduled */

  CsCall                *call;              /* the one call under way, but for terminate and cancel */
  gboolean               is_operation;      /* @call is online, offline, a role order or a migration order */
  guint                  start_rank;        /* of the call of the latest online order */
  gboolean               is_waiting;        /* the module answered pending and has not completed yet */
  CsOrder               *next;              /* (owned) (nullable): waits until nothing is under way */
  GQueue                 controls;          /* (owned): CsCall, wait as well */
  gboolean               is_closing;

  GQueue                 role_orders;       /* (owned): CsOrder, not begun yet */
  CsOrder               *role_order;        /* (owned) (nullable): the one that @call runs, until it is answered */
  gint64                 role_deadline;     /* of @call, if it runs a role order; otherwise 0 */

  CsHostedMigration      migration;

  CsHostedChecks        *checks;            /* (owned) (nullable) */
  gboolean               is_awaiting_check; /* the module has started it, and it is pending until its checks pass */

  gboolean               is_terminating;
  CsCall                *terminate_call;
  CsResourceState        after_terminate;
  gboolean               is_overlapped;     /* terminate ran beside an online or offline: something may have been started or kept behind it, so it runs again */
  gint64                 terminate_began;
  gint64                 terminate_due;     /* something remains: when it is tried again; 0: that is not waited for */
  gboolean               is_confirmed;      /* an operator says that nothing remains */

  gint64                 began;             /* when the pending operation began; times in monotonic microseconds, 0: none */
  gint64                 pending_deadline;
  gboolean               is_pending_told;
  guint                  checkpoint;
  gint64                 checkpoint_told;
  gboolean               is_checkpoint_due;

  guint                  pending_timeout_ms;
  guint                  deadlock_timeout_ms;
  guint                  looks_alive_ms;
  guint                  is_alive_ms;
  gboolean               is_maintained;
  gboolean               is_frozen;
  gint64                 looks_alive_due;
  gint64                 is_alive_due;
  gboolean               is_unconfirmed;    /* its start is to be checked, and that check has not ended yet */
  char                  *suspicion;         /* (owned) (nullable): check at once */

  GMutex                 lock;              /* guards what is below: set by the module's threads */
  GPtrArray             *sources;           /* (owned): GSource */
  gboolean               has_source;
  gboolean               is_told;           /* an event is on its way to the main loop */
  guint                  new_checkpoint;
  char                  *progress;          /* (owned) (nullable): what the last checkpoint said */
  gboolean               is_completed;
  ClusterResourceResult  completion;
  GError                *completion_error;  /* (owned) (nullable) */
  char                  *new_suspicion;     /* (owned) (nullable) */
  gboolean               is_certain;
};

/* Whether an order to stop the resource waits for the current call. */
static inline gboolean
cs_hosted_is_to_stop (const CsHosted *self)
{
  return self->next != NULL && self->next->kind == CS_ORDER_OFFLINE;
}

/* cs-hosted-events.c: what a module calls */
extern const ClusterResourceHost cs_hosted_host;
CsHosted *cs_hosted_ref             (CsHosted *self);
void      cs_hosted_drop_sources    (CsHosted *self);
void      cs_hosted_forget_events   (CsHosted *self);
char     *cs_hosted_dup_status      (CsHosted *self);
void      cs_hosted_report_health   (ClusterResource *resource);

/* cs-hosted-watch.c: the time and the resource's health */
void      cs_hosted_wake_at         (CsHosted *self, gint64 time);
void      cs_hosted_await_check     (CsHosted *self);
void      cs_hosted_excuse_wait     (CsHosted *self);
void      cs_hosted_apply_config    (CsHosted *self);
void      cs_hosted_watch           (CsHosted *self);
void      cs_hosted_unwatch         (CsHosted *self);
void      cs_hosted_check           (CsHosted *self,
                                     gboolean  is_quick);
void      cs_hosted_begin_pending   (CsHosted *self);

/* cs-hosted-checks.c: HealthCheck and CheckCommand */
gboolean   cs_hosted_checks_begin     (CsHosted *self);
void       cs_hosted_checks_configure (CsHosted *self);
void       cs_hosted_checks_wake      (CsHosted *self);
void       cs_hosted_checks_give_way  (CsHosted *self);
void       cs_hosted_checks_repeat    (CsHosted *self);
void       cs_hosted_checks_time_out  (CsHosted *self);
GPtrArray *cs_hosted_checks_list      (CsHosted *self);
void       cs_hosted_checks_end       (CsHosted *self);

/* cs-hosted-terminate.c: stopping at once, until nothing is left */
void      cs_hosted_terminate        (CsHosted        *self,
                                      CsResourceState  after,
                                      const char      *message);
void      cs_hosted_finish_terminate (CsHosted        *self);
gint64    cs_hosted_tick_terminate   (CsHosted        *self,
                                      gint64           now);


/* cs-hosted-role.c: roles and notifications */
void      cs_hosted_set_role           (CsHosted *self, ClusterRole role);
CsRole    cs_hosted_get_role           (CsHosted *self);
gboolean  cs_hosted_wants_notify       (CsHosted *self);
void      cs_hosted_take_clone         (CsHosted *self, GVariant *config);
void      cs_hosted_give_role_order    (CsHosted *self, CsOrder *order);
void      cs_hosted_begin_role_order   (CsHosted *self);
void      cs_hosted_fail_role_orders   (CsHosted *self, const char *why);
void      cs_hosted_forget_role_orders (CsHosted *self);
gint64    cs_hosted_tick_role          (CsHosted *self, gint64 now);
void      cs_hosted_finish_start       (CsHosted *self);

/* cs-hosted-migration.c: live migration */
void      cs_hosted_give_migration_order    (CsHosted *self, CsOrder *order);
void      cs_hosted_begin_migration_order   (CsHosted *self);
void      cs_hosted_cancel_migration        (CsHosted *self);
void      cs_hosted_forget_migration_orders (CsHosted *self);
void      cs_hosted_take_migration_progress (CsHosted *self, gint64 now);
gint64    cs_hosted_tick_migration          (CsHosted *self, gint64 now);
void      cs_hosted_begin_resume            (CsHosted *self, GVariant *config);

/* cs-hosted-hand-back.c: leaving a resource running */
void      cs_hosted_admit_hand_back (CsHosted *self, CsCall *control);

/* cs-hosted-orders.c: what clusterd wants */
void      cs_hosted_take_config     (CsHosted *self, GVariant *config);
void      cs_hosted_advance         (CsHosted *self);

/* cs-hosted.c: the states */
CsCall   *cs_hosted_new_call        (CsHosted              *self,
                                     void                 (*run) (CsCall *call),
                                     void                 (*done) (CsCall *call, gpointer user_data));
void      cs_hosted_start_call      (CsHosted              *self,
                                     void                 (*run) (CsCall *call),
                                     void                 (*done) (CsCall *call, gpointer user_data));
void      cs_hosted_call_ended      (CsHosted              *self);
void      cs_hosted_operated        (CsCall                *call,
                                     gpointer               user_data);
void      cs_hosted_enter           (CsHosted              *self,
                                     CsResourceState        state,
                                     const char            *message);
void      cs_hosted_report          (CsHosted              *self,
                                     CsReportKind           kind,
                                     const char            *message);
void      cs_hosted_finish          (CsHosted              *self,
                                     ClusterResourceResult  result,
                                     const GError          *error);
void      cs_hosted_fail            (CsHosted              *self,
                                     const char            *message);
void      cs_hosted_fail_now        (CsHosted              *self,
                                     const char            *message);
void      cs_hosted_enter_online    (CsHosted              *self);
void      cs_hosted_take_back       (CsHosted *self);

const char      *cs_hosted_get_text     (GVariant   *config,
                                         const char *key);
ClusterResource *cs_hosted_new_resource (CsHosted   *self,
                                         const char *id);

G_END_DECLS
