/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-add-node.h"
#include "cs-agent-calls.h"
#include "cs-alerts.h"
#include "cs-bus.h"
#include "cs-checkpoint-sync.h"
#include "cs-cluster.h"
#include "cs-database-calls.h"
#include "cs-database.h"
#include "cs-device-monitor.h"
#include "cs-engine.h"
#include "cs-failure-logs.h"
#include "cs-fences.h"
#include "cs-guard-sync.h"
#include "cs-guest-list.h"
#include "cs-identity.h"
#include "cs-inspector.h"
#include "cs-link-news.h"
#include "cs-loop.h"
#include "cs-meter.h"
#include "cs-monitors.h"
#include "cs-node-list.h"
#include "cs-open-disks.h"
#include "cs-outer-calls.h"
#include "cs-probe-ports.h"
#include "cs-readdress.h"
#include "cs-rotate-key.h"
#include "cs-round.h"
#include "cs-runs-here.h"
#include "cs-service.h"
#include "cs-setup-calls.h"
#include "cs-statistics.h"
#include "cs-task-runner.h"
#include "cs-watchdog.h"
#include "cs-witness-calls.h"

G_BEGIN_DECLS

/* What the files of the service share. */

typedef struct CsOutages CsOutages;

struct _CsService
{
  GObject parent_instance;

  CsServiceOptions options;
  CsIdentity *identity;    /* NULL: a cluster of this node alone, made with --standalone */
  CsModel *model;
  CsEngine *engine;
  CsLoop loop;
  CsDatabase *database;
  CsDatabaseCalls *database_calls;
  CsCluster *cluster;      /* NULL: this node alone */
  CsRoute route;           /* of questions to the nodes, this one included */
  CsFences *fences;
  CsAlerts *alerts;
  CsStatistics *statistics;
  CsOutages *outages;
  CsMeter *meter;
  CsFailureLogs *failure_logs;
  CsAgentCalls *agent_calls;
  CsInspector *inspector;
  CsOpenDisks *open_disks;
  guint space_id;
  GFileMonitor *package_monitor;
  CsProbePorts *probe_ports; /* NULL with simulated monitors */
  CsRunsHere *runs_here;     /* likewise */
  CsWatchdog *watchdog;    /* NULL: this node alone */
  CsMonitors *monitors;
  CsCheckpointSync *checkpoint_sync; /* NULL with simulated monitors */
  CsGuestList *guest_list;
  CsGuardSync *guard_sync; /* NULL unless it guards units */
  CsBus *bus;
  CsSetupCalls *setup_calls;
  CsTaskRunner *task_runner;
  CsNodeList *node_list;   /* these five: NULL for this node alone */
  CsAddNode *add_node;
  CsRotateKey *rotate_key;
  CsReaddress *readdress;
  CsWitness *witness;
  CsWitnessCalls *witness_calls;
  CsLinkNews *link_news;   /* NULL: this node alone */
  guint link_news_id;      /* source that tells them */
  CsDeviceMonitor *device_monitor;
  CsOuterCalls outer_calls;
  guint flush_id;          /* source that carries out what the engine decided */
  guint leaving_id;        /* source that ends the service, which leaves its resources running */
  gint64 leaving_until_us; /* monotonic; the limit of the present wait before that */
  guint wake_id;           /* source of the engine's next timer */
  guint end_id;            /* source that emits `ended` */
  int exit_status;
  gboolean is_running;     /* the engine has begun */
  gboolean has_caught_up;  /* it has what the cluster did before it was started */
  GPtrArray *unwritten;    /* GVariant: events that are not in the journal yet */
  gboolean is_raising;     /* the entry for CS_LEVEL_OLDEST is on its way */
  gboolean is_founding;    /* the first entries of a new cluster are on their way */
  guint restart_id;        /* source that ends the longer lease for a restart of Corosync */
  guint lease_ms;          /* as it follows from the network's times; 0: they are not known yet */
  gboolean is_recovery_told; /* what opening the database found is recorded */
  gboolean is_full_told;     /* that its disk is full is recorded */
  gboolean has_corrected_identity; /* Corosync ran as another node */
  gboolean has_restarted_corosync; /* and that is not recorded yet */
  GTask *starting;         /* of cs_service_start_async() */
  gboolean is_attached;
  gboolean is_settling; /* the report that all monitors have attached waits for the types */
  gboolean are_types_known;
  gboolean follows_units;
};

/* cs-service.c */
void     cs_service_look_whether_started (CsService *self, GError *error);

/* cs-service-outages.c */
void cs_service_begin_outages (CsService *self);
void cs_service_end_outages (CsService *self);
void cs_service_look_at_outages (CsService *self);
void cs_service_explain_outages (CsService *self, GVariant *event);
void cs_service_get_outages (CsService *self, CsRequest *request);
void cs_service_read_outages (CsService *self, CsRequest *request);

/* cs-service-exit.c */
void     cs_service_finish         (CsService *self, int status);
void     cs_service_end            (CsService *self);

/* cs-service-turn.c: what the engine decides is carried out */
void cs_service_observe (CsAction *action, gpointer user_data);
extern const CsLoopHost cs_service_loop_host;

CsClock  cs_service_read_clock     (void);
int      cs_service_get_utc_offset (void);
void     cs_service_schedule       (CsService *self);

/* cs-service-events.c: what the database, the monitors and the bus say */
void     cs_service_watch_database (CsService *self);
void     cs_service_watch_monitors (CsService *self);
void     cs_service_watch_devices  (CsService *self);
void     cs_service_show_database  (CsService *self);
void     cs_service_note           (CsService *self, gboolean is_of_node, const char *severity, const char *kind, const char *message);
gboolean cs_service_admit          (CsRequest *request, CsTransaction *transaction, gpointer user_data);
GVariant *cs_service_plan         (CsTransaction *transaction, gpointer user_data);

/* cs-service-methods.c: dispatches D-Bus methods */
void     cs_service_handle_request (CsRequest *request, gpointer user_data);
void     cs_service_dispatch       (CsRequest *request, gpointer user_data);
void     cs_service_send           (CsRequest *request, const char *node_id, gpointer user_data);
void cs_service_clean_up_adoptions (CsService *self);
void cs_service_begin_reviews (CsService *self);
void cs_service_end_reviews (CsService *self);
void     cs_service_call_engine    (CsRequest *request, gpointer user_data);

/* cs-service-attributes.c */
gboolean cs_service_catch_up       (CsService *self, CsRequest *request);
void     cs_service_answer_module  (CsService *self, GDBusMethodInvocation *invocation);

/* cs-service-standalone.c: a cluster of this node alone */
void     cs_service_stand_alone    (CsService *self, const CsClock *now);
gboolean cs_service_awaits_admission (CsService *self);

/* cs-service-fences.c: fence devices are asked */
void     cs_service_begin_fences   (CsService *self);
void     cs_service_watch_fences   (CsService *self);

/* cs-service-watchdog.c: what ends this machine when it must not run on */
const char *cs_service_get_watchdog (guint *timeout_ms, gpointer user_data);
gboolean cs_service_feed_watchdog  (gint64 deadline_us, gpointer user_data);
void     cs_service_look_whether_withdrawn (CsService *self);
void     cs_service_reboot         (CsService *self, const char *why);

/* cs-service-setup.c: this machine as a node */
void     cs_service_open_setup     (CsService *self);
void     cs_service_open_node_list (CsService *self, CsDriver *driver);
void     cs_service_close_setup    (CsService *self);
void     cs_service_call_setup     (CsService *self, CsRequest *request);
void     cs_service_look_at_nodes  (CsService *self, CsApplied *applied);

/* cs-service-cluster.c: this node among others */
gboolean cs_service_open_cluster   (CsService *self, GError **error);
void     cs_service_look_at_cluster (CsService *self);
void     cs_service_tell_types     (CsService *self);
void     cs_service_show_witness   (gpointer service);

/* cs-service-network.c: problems of the network driver */
void     cs_service_watch_network  (CsService *self);
void     cs_service_show_network   (CsService *self);

/* cs-service-ready.c: what the other nodes run may come here */
void     cs_service_be_ready       (CsService *self, CsApplied *applied);

G_END_DECLS
