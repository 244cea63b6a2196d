/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-driver.h"
#include "cs-model.h"
#include "cs-monitors.h"
#include "cs-reading.h"
#include "cs-transaction.h"
#include "cs-outage-log.h"

G_BEGIN_DECLS

/**
 * CsService:
 *
 * The Cluster Service of one node: database, engine, resource monitors and bus, put together. Several may live in one process.
 *
 * Signal `ended` (int status): the service has ended or must end; the process exits with that status.
 */
#define CS_TYPE_SERVICE (cs_service_get_type ())
G_DECLARE_FINAL_TYPE (CsService, cs_service, CS, SERVICE, GObject)

/* Exit statuses of clusterd. */
#define CS_EXIT_SHUT_DOWN 3  /* the cluster was shut down on request: not to be started again by itself */
#define CS_EXIT_AGAIN 4      /* the machine became a node, is none any more, or was counted as stopped: start again with what it is now */
#define CS_EXIT_OUTDATED 5   /* the cluster speaks a newer protocol: not to be started again before an update */
#define CS_EXIT_STORAGE 75   /* the disk failed: start again, so that the database is checked */

/**
 * CsServiceFound:
 * @first: the transaction that makes a cluster of several nodes; more may be added
 * @user_data: as given
 *
 * A cluster begins with what is added here.
 */
typedef void (*CsServiceFound) (CsTransaction *first, gpointer user_data);

/**
 * CsServiceOptions:
 * @state_dir: where the database is
 * @run_dir: sockets and records that last until the next boot
 * @cluster_name: (nullable): name of the cluster when it is made at the first start
 * @setup_socket: (nullable): where cluster-setup listens; %NULL: the usual place
 * @node_name: (nullable): name of this node when it is made; %NULL: the host's
 * @is_standalone: make a cluster of this node alone at the first start
 * @guards_units: this is the machine's own service, so it decides which systemd units may start
 * @understood: highest level of the protocol between the nodes; 0: what this version understands. Others are for tests
 * @driver: (nullable): the network between the nodes, not open; only a cluster of this node alone needs none
 * @monitors: what runs the resources, not started
 * @boot_id: (nullable): of a machine that is only played, and was started just now; %NULL: this one's
 * @fence_socket: (nullable): where cluster-fence listens; %NULL: the usual place
 * @alert_socket: (nullable): where cluster-alert listens; %NULL: beside @run_dir
 * @witness_socket: (nullable): where cluster-witness listens; %NULL: the usual place
 * @watchdog_page: (nullable): what is shared with cluster-watchdog; %NULL: the usual place
 * @found: (nullable): adds to the first entries of a new cluster
 * @found_data: for @found
 * @simulate_load: (nullable): replaces the measurements of this machine
 * @load_data: for @simulate_load
 * @extra_pauses: see cs_problem_watch_slow_down()
 */
typedef struct
{
  char *state_dir;
  char *run_dir;
  char *cluster_name;
  char *node_name;
  char *setup_socket;
  gboolean is_standalone;
  gboolean guards_units;
  int understood;
  CsDriver *driver;
  CsMonitors *monitors;
  char *boot_id;
  char *fence_socket;
  char *alert_socket;
  char *witness_socket;
  char *watchdog_page;
  CsServiceFound found;
  gpointer found_data;
  CsReadingFunc simulate_load;
  gpointer load_data;
  guint extra_pauses;
} CsServiceOptions;

CsService *cs_service_new          (const CsServiceOptions *options);
gboolean   cs_service_open         (CsService *self, GDBusConnection *connection, GError **error);
void       cs_service_start_async  (CsService *self, GAsyncReadyCallback callback, gpointer user_data);
gboolean   cs_service_start_finish (CsService *self, GAsyncResult *result, GError **error);
CsDatabase *cs_service_get_database (CsService *self);
CsModel   *cs_service_get_model    (CsService *self);
void       cs_service_shut_down    (CsService *self, gboolean with_machine);
void       cs_service_prepare_corosync_restart (CsService *self);
void       cs_service_leave        (CsService *self);
void       cs_service_close        (CsService *self);
CsOutageLog *cs_service_get_outage_log (CsService *self);

G_END_DECLS
