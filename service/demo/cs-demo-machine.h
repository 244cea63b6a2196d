/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-demo-monitors.h"
#include "cs-demo-network.h"
#include "cs-service.h"

G_BEGIN_DECLS

/**
 * CsDemoPlace:
 * @folder: each machine has a folder below it
 * @bus_address: where the services show themselves
 * @cluster_id: UUID of the cluster
 * @network: between the machines
 * @setup_socket: where cluster-setup is asked
 * @fence_socket: where cluster-fence is asked
 * @alert_socket: where cluster-alert is asked
 * @witness_socket: where cluster-witness is asked
 * @found: adds to the first entries of the cluster
 * @found_data: for @found
 * @shut_down: the cluster was shut down on request, and with it a machine, which is off now
 * @shut_down_data: for @shut_down
 * @extra_pauses: see cs_problem_watch_slow_down()
 *
 * What all machines share; outlives them.
 */
typedef struct
{
  char *folder;
  char *bus_address;
  char *cluster_id;
  CsDemoNetwork *network;
  const char *setup_socket;
  const char *fence_socket;
  const char *alert_socket;
  const char *witness_socket;
  CsServiceFound found;
  gpointer found_data;
  void (*shut_down) (gpointer data);
  gpointer shut_down_data;
  guint extra_pauses;
} CsDemoPlace;

/**
 * CsDemoMachine:
 *
 * A machine that is only played, with the real Cluster Service on it. The name org.cluster.Service is that of the first machine that is on.
 */
typedef struct _CsDemoMachine CsDemoMachine;

CsDemoMachine  *cs_demo_machine_new          (const CsDemoPlace *place, guint32 node, const char *name, CsDemoMonitors *monitors);
void            cs_demo_machine_free         (CsDemoMachine *self);
gboolean        cs_demo_machine_switch_on    (CsDemoMachine *self, GError **error);
void            cs_demo_machine_switch_off   (CsDemoMachine *self);
void            cs_demo_machine_update       (CsDemoMachine *self);
GVariant       *cs_demo_machine_run_task     (CsDemoMachine *self, const char *operation, GVariant *fields);
void            cs_demo_machine_retire       (CsDemoMachine *self);
gboolean        cs_demo_machine_is_on        (CsDemoMachine *self);
gboolean        cs_demo_machine_is_node      (CsDemoMachine *self);
gboolean        cs_demo_machine_is_shown     (CsDemoMachine *self);
const char     *cs_demo_machine_get_name     (CsDemoMachine *self);
CsDemoMonitors *cs_demo_machine_get_monitors (CsDemoMachine *self);
CsService      *cs_demo_machine_get_service  (CsDemoMachine *self);
CsModel        *cs_demo_machine_get_model    (CsDemoMachine *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsDemoMachine, cs_demo_machine_free)

G_END_DECLS
