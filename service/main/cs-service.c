/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <inttypes.h>

#include "cluster-error.h"
#include "cs-database-cluster.h"
#include "cs-exposure.h"
#include "cs-first-start.h"
#include "cs-freeze-record.h"
#include "cs-freeze.h"
#include "cs-gate.h"
#include "cs-problem-watch.h"
#include "cs-service-private.h"


#define REPORTED_VALUES_MAX 10

G_DEFINE_FINAL_TYPE (CsService, cs_service, G_TYPE_OBJECT)

static void
copy_options (CsServiceOptions       *to,
              const CsServiceOptions *from)
{
  *to = *from;
  to->state_dir = g_strdup (from->state_dir);
  to->run_dir = g_strdup (from->run_dir);
  to->cluster_name = g_strdup (from->cluster_name);
  to->node_name = g_strdup (from->node_name);
  to->setup_socket = g_strdup (from->setup_socket);
  to->boot_id = g_strdup (from->boot_id);
  to->fence_socket = g_strdup (from->fence_socket);
  to->alert_socket = from->alert_socket != NULL ? g_strdup (from->alert_socket) : g_strconcat (from->run_dir, "-alert.socket", NULL);
  to->witness_socket = g_strdup (from->witness_socket);
  to->watchdog_page = g_strdup (from->watchdog_page);
  if (to->driver != NULL)
    g_object_ref (to->driver);
  g_object_ref (to->monitors);
}

static void
cs_service_dispose (GObject *object)
{
  CsService *self = CS_SERVICE (object);

  cs_service_close (self);
  G_OBJECT_CLASS (cs_service_parent_class)->dispose (object);
}

static void
cs_service_finalize (GObject *object)
{
  CsService *self = CS_SERVICE (object);

  g_ptr_array_unref (self->unwritten);
  g_object_unref (self->route.stop);
  g_free (self->options.state_dir);
  g_free (self->options.run_dir);
  g_free (self->options.cluster_name);
  g_free (self->options.node_name);
  g_free (self->options.setup_socket);
  g_free (self->options.boot_id);
  g_free (self->options.fence_socket);
  g_free (self->options.alert_socket);
  g_free (self->options.witness_socket);
  g_free (self->options.watchdog_page);
  g_clear_object (&self->options.driver);
  g_clear_object (&self->options.monitors);
  G_OBJECT_CLASS (cs_service_parent_class)->finalize (object);
}

static void
cs_service_class_init (CsServiceClass *class)
{
  G_OBJECT_CLASS (class)->dispose = cs_service_dispose;
  G_OBJECT_CLASS (class)->finalize = cs_service_finalize;
  g_signal_new ("ended", CS_TYPE_SERVICE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_INT);
}

static void
cs_service_init (CsService *self)
{
  self->unwritten = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->route = (CsRoute){ cs_service_send, self, g_cancellable_new () };
}

/**
 * cs_service_new:
 * @options: what it is to be; copied
 *
 * Returns: (transfer full): a service that does nothing yet
 */
CsService *
cs_service_new (const CsServiceOptions *options)
{
  CsService *self = g_object_new (CS_TYPE_SERVICE, NULL);

  copy_options (&self->options, options);
  return self;
}

static const char *
node_name_of (CsService *self)
{
  return self->identity != NULL ? self->identity->node_name : cs_model_get_name (self->model, CS_OBJECT_NODE, CS_FIRST_NODE_ID);
}

/* The machine's identity, or none when the cluster is this node alone. */
static gboolean
find_identity (CsService  *self,
               GError    **error)
{
  g_autoptr(GError) problem = NULL;

  self->identity = cs_identity_load (self->options.state_dir, &problem);
  if (self->identity != NULL || g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}

static gboolean
open_database (CsService  *self,
               GError    **error)
{
  self->database = cs_database_new (self->options.state_dir);
  if (self->identity != NULL)
    cs_database_set_identity (self->database, self->identity->node, self->identity->cluster_id, self->identity->is_founder);
  cs_database_set_understood (self->database, self->options.understood);
  if (!cs_database_open (self->database, cs_model_get_tree (self->model), error))
    return FALSE;
  cs_service_watch_database (self);
  cs_model_load (self->model, cs_database_get_revision (self->database));
  return self->identity != NULL
         || cs_first_start_run (self->database, self->model, self->options.is_standalone, self->options.cluster_name, self->options.node_name, error);
}

/**
 * cs_service_open:
 * @self: a new service
 * @connection: the bus
 * @error: why not: the database cannot be opened, is in use, or the objects cannot be put on the bus
 *
 * Opens the database, makes the cluster at the first start, and puts the objects on the bus. Waits for the disk.
 *
 * Returns: whether it is open
 */
gboolean
cs_service_open (CsService        *self,
                 GDBusConnection  *connection,
                 GError          **error)
{
  g_autofree char *node = NULL;

  if (!find_identity (self, error))
    return FALSE;
  node = self->identity != NULL ? g_strdup_printf ("%" PRIu32, self->identity->node) : g_strdup (CS_FIRST_NODE_ID);
  self->model = cs_model_new (node);
  self->engine = cs_engine_new (self->model);
  cs_problem_watch_slow_down (self->engine, self->options.extra_pauses);
  self->loop = (CsLoop) { self->engine, &cs_service_loop_host, self };
  if (!open_database (self, error))
    return FALSE;
  self->database_calls = cs_database_calls_new (self->database, node_name_of (self));
  cs_database_calls_set_visible (self->database_calls, cs_exposure_is_visible, self->model);
  cs_database_calls_set_exported (self->database_calls, cs_exposure_is_exported, self->model);
  cs_database_calls_set_check (self->database_calls, self->model, cs_service_admit, self);
  cs_database_calls_set_planner (self->database_calls, cs_service_plan, self);
  cs_database_calls_set_state (self->database_calls, cs_exposure_render_past, self->model);
  cs_service_open_setup (self);
  self->bus = cs_bus_new (self->model, connection, cs_service_handle_request, self);
  cs_bus_set_fact (self->bus, "org.cluster.Cluster", "Epoch", g_variant_new_uint64 (cs_database_get_epoch (self->database)));
  cs_bus_set_fact (self->bus, "org.cluster.Setup", "ProtocolLevel", g_variant_new_uint32 (cs_database_get_understood (self->database)));
  cs_bus_set_fact (self->bus, "org.cluster.Database", "Path", g_variant_new_string (cs_database_get_path (self->database)));
  cs_service_show_database (self);
  return cs_bus_export (self->bus, error);
}

static void
report_invalid_values (CsService *self)
{
  g_autoptr(GVariant) findings = cs_gate_audit (self->engine);

  for (gsize i = 0; i < MIN (g_variant_n_children (findings), REPORTED_VALUES_MAX); i++)
    {
      g_autoptr(GVariant) finding = g_variant_get_child_value (findings, i);
      const char *what = "", *advice = "";

      g_variant_lookup (finding, "what", "&s", &what);
      g_variant_lookup (finding, "advice", "&s", &advice);
      g_warning ("%s. %s", what, advice);
    }
  if (g_variant_n_children (findings) > REPORTED_VALUES_MAX)
    g_warning ("%s", _("The database holds more invalid values. List them with: cluster validate"));
}

/* Answers the task of cs_service_start_async() once monitors are attached and types known, or at once with an error. */
void
cs_service_look_whether_started (CsService *self,
                                 GError    *error)
{
  g_autoptr(GTask) task = NULL;

  cs_service_schedule (self);
  if (self->starting == NULL || (error == NULL && (!self->is_attached || !self->are_types_known || cs_service_awaits_admission (self))))
    return;
  task = g_steal_pointer (&self->starting);
  if (error != NULL)
    g_task_return_error (task, error);
  else
    {
      report_invalid_values (self);
      g_task_return_boolean (task, TRUE);
    }
}

static void
monitors_started (GObject      *source,
              GAsyncResult *result,
              gpointer      user_data)
{
  g_autoptr(CsService) self = user_data;
  GError *error = NULL;

  self->is_attached = cs_monitors_start_finish (CS_MONITORS (source), result, &error);
  cs_service_look_whether_started (self, error);
}

/**
 * cs_service_start_async:
 * @self: an open service
 * @callback: called when resource types are known and resources that ran before are found again
 * @user_data: for @callback
 *
 * Begins to work.
 */
void
cs_service_start_async (CsService           *self,
                        GAsyncReadyCallback  callback,
                        gpointer             user_data)
{
  g_autoptr(CsMembership) membership = cs_membership_new ();
  g_autoptr(GVariant) deadlines = cs_freeze_record_load (self->options.run_dir);
  CsClock now = cs_service_read_clock ();
  GError *error = NULL;

  self->starting = g_task_new (self, NULL, callback, user_data);
  self->monitors = g_object_ref (self->options.monitors);
  cs_service_watch_monitors (self);
  self->outer_calls = (CsOuterCalls) { self->model, self->engine, self->database, self->monitors };
  cs_service_begin_fences (self);
  self->statistics = cs_statistics_new (self->engine);
  self->meter = cs_meter_new (self->model, self->options.simulate_load, self->options.load_data);
  cs_service_begin_outages (self);
  self->failure_logs = cs_failure_logs_new (self->model, self->database);
  self->alerts = cs_alerts_new (self->model, self->database, self->options.alert_socket);
  cs_alerts_look_at_cluster (self->alerts, TRUE);
  self->agent_calls = cs_agent_calls_new (self->options.fence_socket, self->model, cs_service_call_engine, self);
  self->open_disks = cs_open_disks_new (self->engine, &self->route);
  self->inspector = cs_inspector_new (self->engine, self->monitors, self->agent_calls, &self->route, cs_service_dispatch, self);
  cs_engine_set_utc_offset (self->engine, cs_service_get_utc_offset ());
  cs_engine_set_size (self->engine, (guint64) sysconf (_SC_PHYS_PAGES) * sysconf (_SC_PAGESIZE) >> 20, sysconf (_SC_NPROCESSORS_ONLN));
  if (self->identity != NULL)
    cs_engine_set_membership (self->engine, membership, &now); /* no node is known to be up yet */
  else
    cs_service_stand_alone (self, &now);
  if (deadlines != NULL)
    cs_freeze_inherit (self->engine, deadlines);
  cs_loop_start (&self->loop, &now);
  cs_problem_watch_start (self->engine);
  self->is_running = TRUE;
  cs_service_watch_devices (self);
  cs_service_begin_reviews (self);
  if (self->identity != NULL && !cs_service_open_cluster (self, &error))
    {
      cs_service_look_whether_started (self, error);
      return;
    }
  cs_monitors_start_async (self->monitors, NULL, monitors_started, g_object_ref (self));
}

/**
 * cs_service_start_finish:
 * @self: a service
 * @result: of cs_service_start_async()
 * @error: why not
 *
 * Returns: whether it works
 */
gboolean
cs_service_start_finish (CsService     *self,
                         GAsyncResult  *result,
                         GError       **error)
{
  return g_task_propagate_boolean (G_TASK (result), error);
}

/* The demo adds groups with it. */
CsDatabase *
cs_service_get_database (CsService *self)
{
  return self->database;
}

/**
 * cs_service_get_model:
 * @self: an open service
 *
 * Returns: (transfer none): the cluster as this node sees it
 */
CsModel *
cs_service_get_model (CsService *self)
{
  return self->model;
}

/**
 * cs_service_shut_down:
 * @self: a running service
 * @with_machine: the machine is shutting down too
 *
 * Takes everything offline in order, then emits `ended`.
 */
void
cs_service_shut_down (CsService  *self,
                      gboolean    with_machine)
{
  CsClock now = cs_service_read_clock ();

  if (self->alerts != NULL)
    cs_alerts_note_shutdown (self->alerts);
  cs_engine_shut_down (self->engine, with_machine, &now);
  cs_service_schedule (self);
}

/**
 * cs_service_close:
 * @self: a service
 *
 * Leaves the bus and closes the database; every resource runs on. Waits for the disk.
 */
void
cs_service_close (CsService *self)
{
  g_autoptr(CsCluster) cluster = NULL;

  g_clear_handle_id (&self->flush_id, g_source_remove);
  g_clear_handle_id (&self->wake_id, g_source_remove);
  g_clear_handle_id (&self->leaving_id, g_source_remove);
  g_clear_handle_id (&self->end_id, g_source_remove);
  self->is_running = FALSE;
  g_cancellable_cancel (self->route.stop);
  g_clear_pointer (&self->device_monitor, cs_device_monitor_free);
  if (self->starting != NULL)
    g_task_return_new_error (self->starting, G_IO_ERROR, G_IO_ERROR_CANCELLED, "%s", g_strerror (ECANCELED));
  g_clear_object (&self->starting);
  cs_service_end_reviews (self);
  cs_service_end_outages (self);
  g_clear_pointer (&self->open_disks, cs_open_disks_free);
  if (self->inspector != NULL)
    cs_inspector_cancel (self->inspector);
  g_clear_pointer (&self->agent_calls, cs_agent_calls_free);
  if (self->bus != NULL)
    cs_bus_close (self->bus);
  if (self->cluster != NULL)
    cs_cluster_close (self->cluster);
  cluster = g_steal_pointer (&self->cluster);
  g_clear_handle_id (&self->link_news_id, g_source_remove);
  g_clear_handle_id (&self->restart_id, g_source_remove);
  g_clear_pointer (&self->link_news, cs_link_news_free);
  g_clear_pointer (&self->fences, cs_fences_free);
  g_clear_pointer (&self->alerts, cs_alerts_close);
  g_clear_pointer (&self->statistics, cs_statistics_free);
  g_clear_pointer (&self->meter, cs_meter_free);
  g_clear_pointer (&self->failure_logs, cs_failure_logs_free);
  g_clear_pointer (&self->watchdog, cs_watchdog_free);
  /* A pending call can keep the closed service alive, and its caller's objects still emit signals. */
  g_signal_handlers_disconnect_by_data (self->options.monitors, self);
  if (self->options.driver != NULL)
    g_signal_handlers_disconnect_by_data (self->options.driver, self);
  g_clear_object (&self->monitors);
  g_clear_pointer (&self->checkpoint_sync, cs_checkpoint_sync_free);
  g_clear_pointer (&self->guest_list, cs_guest_list_free);
  g_clear_pointer (&self->guard_sync, cs_guard_sync_free);
  if (self->database != NULL)
    cs_database_close (self->database);
  cs_service_close_setup (self);
  g_clear_object (&cluster); /* it fails the calls to other nodes, and nobody must go on with the next */
  g_clear_pointer (&self->database_calls, cs_database_calls_free);
  g_clear_pointer (&self->engine, cs_engine_free);
  self->loop.engine = NULL;
  g_clear_pointer (&self->inspector, cs_inspector_free);
  g_clear_object (&self->database);
  g_clear_object (&self->bus);
  g_clear_object (&self->model);
  g_clear_pointer (&self->identity, cs_identity_free);
}
