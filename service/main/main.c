/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>
#include <glib-unix.h>
#include <glib/gi18n-lib.h>
#include <libintl.h>
#include <locale.h>
#include <stdlib.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include "cluster-bounded-call.h"
#include "cluster-error.h"
#include "cluster-guard.h"
#include "cs-bus-signals.h"
#include "cs-corosync-driver.h"
#include "cs-maintenance.h"
#include "cs-message.h"
#include "cs-guard-sync.h"
#include "cs-monitor-pool.h"
#include "cs-service.h"
#include "cs-setup-wire.h"
#include "cs-unconfigured.h"
#include "cs-variant-types.h"

#define BUS_NAME "org.cluster.Service"

typedef struct
{
  CsServiceOptions options;
  char *resource_type_dir;
  char *monitor_program; /* (nullable): the installed one */
  gboolean use_systemd;  /* resource monitors are its units */
  char *bus_address;
  gboolean show_version;

  GMainLoop *loop;
  GDBusConnection *connection;
  CsService *service; /* or */
  CsUnconfigured *unconfigured;
  guint name_id;
  int status;
} Program;

static void
quit (Program *program,
      int      status)
{
  program->status = status;
  g_main_loop_quit (program->loop);
}

static gboolean
watchdog_cb (gpointer user_data)
{
  sd_notify (0, "WATCHDOG=1");
  return G_SOURCE_CONTINUE;
}

static void
start_watchdog (void)
{
  guint64 limit_us = 0;

  if (sd_watchdog_enabled (0, &limit_us) > 0)
    g_timeout_add (MAX (limit_us / 3000, 1), watchdog_cb, NULL);
}

static void
name_acquired (GDBusConnection *connection,
               const char      *name,
               gpointer         user_data)
{
  sd_notify (0, "READY=1\nSTATUS=Running");
  g_message (_("The cluster service is ready as %s"), name);
}

static void
name_lost (GDBusConnection *connection,
           const char      *name,
           gpointer         user_data)
{
  Program *program = user_data;

  if (g_dbus_connection_is_closed (program->connection))
    g_printerr (_("clusterd: lost the D-Bus connection; exiting, and leaving resources running\n"));
  else
    g_printerr (_("clusterd: cannot own the bus name %s: another process owns it, or the bus policy forbids it\n"), name);
  quit (program, EXIT_FAILURE);
}

static void
own_name (Program *program)
{
  program->name_id = g_bus_own_name_on_connection (program->connection, BUS_NAME, G_BUS_NAME_OWNER_FLAGS_DO_NOT_QUEUE, name_acquired, name_lost, program, NULL);
}

static void
service_started (GObject      *source,
                 GAsyncResult *result,
                 gpointer      user_data)
{
  Program *program = user_data;
  g_autoptr(GError) error = NULL;

  if (!cs_service_start_finish (CS_SERVICE (source), result, &error))
    {
      g_printerr (_("clusterd: cannot start: %s\n"), error->message);
      quit (program, EXIT_FAILURE);
      return;
    }
  own_name (program);
}

static void
service_ended (CsService *service,
               int        status,
               Program   *program)
{
  quit (program, status);
}

static gboolean terminate_cb (gpointer user_data);

static gboolean
ask_again_cb (gpointer user_data)
{
  terminate_cb (user_data);
  return G_SOURCE_REMOVE;
}

/* Removing the package creates this file before it stops the unit. The request applies to one stop only. */
static gboolean
take_stop_resources_request (Program *program)
{
  g_autofree char *path = g_build_filename (program->options.run_dir, "stop-resources", NULL);

  return unlink (path) == 0;
}

static void
system_state_read (GObject      *source,
                   GAsyncResult *result,
                   gpointer      user_data)
{
  Program *program = user_data;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) answer = cluster_bounded_call_finish (result, &error);
  g_autoptr(GVariant) boxed = answer != NULL ? g_variant_get_child_value (answer, 0) : NULL;
  g_autoptr(GVariant) state = boxed != NULL ? g_variant_get_variant (boxed) : NULL;

  /* Without an answer the machine may be going down, and the resources would be killed with it. */
  if (cluster_bounded_call_is_transient (error) && !g_dbus_connection_is_closed (program->connection))
    g_timeout_add (100, ask_again_cb, program);
  else if (state != NULL && g_strcmp0 (g_variant_get_string (state, NULL), "stopping") == 0)
    {
      sd_notify (0, "STOPPING=1\nSTATUS=The machine is shutting down: taking resources offline");
      cs_service_shut_down (program->service, TRUE);
    }
  else if (take_stop_resources_request (program) && !cs_cluster_is_maintained (cs_model_get_cluster (cs_service_get_model (program->service))))
    {
      sd_notify (0, "STOPPING=1\nSTATUS=Taking resources offline");
      cs_service_shut_down (program->service, FALSE);
    }
  else
    cs_service_leave (program->service);
}

static gboolean
corosync_restart_cb (gpointer user_data)
{
  Program *program = user_data;

  if (program->service != NULL)
    cs_service_prepare_corosync_restart (program->service);
  return G_SOURCE_CONTINUE;
}

/* Ended alone, the service leaves every resource running; when the machine goes down, it takes them offline in order first. */
static gboolean
terminate_cb (gpointer user_data)
{
  Program *program = user_data;

  if (!program->use_systemd || program->service == NULL)
    {
      quit (program, EXIT_SUCCESS);
      return G_SOURCE_CONTINUE;
    }
  cluster_bounded_call (program->connection, "org.freedesktop.systemd1", "/org/freedesktop/systemd1", "org.freedesktop.DBus.Properties", "Get",
                        g_variant_new ("(ss)", "org.freedesktop.systemd1.Manager", "SystemState"), G_VARIANT_TYPE ("(v)"), G_DBUS_CALL_FLAGS_NONE, 25000, NULL,
                        system_state_read, program);
  return G_SOURCE_CONTINUE;
}

static gboolean
parse_options (Program  *program,
               int      *argc,
               char   ***argv,
               GError  **error)
{
  CsServiceOptions *options = &program->options;
  const GOptionEntry entries[] = {
    { "standalone", 0, 0, G_OPTION_ARG_NONE, &options->is_standalone, N_("Create a single-node cluster if this machine "
                                                                         "does not belong to a cluster"), NULL },
    { "cluster-name", 0, 0, G_OPTION_ARG_STRING, &options->cluster_name, N_("Cluster name for --standalone (default: "
                                                                            "the node name)"), N_("NAME") },
    { "node-name", 0, 0, G_OPTION_ARG_STRING, &options->node_name, N_("Node name for --standalone (default: the host "
                                                                      "name)"), N_("NAME") },
    { "state-dir", 0, 0, G_OPTION_ARG_FILENAME, &options->state_dir, N_("Directory of the cluster database"), N_("DIR") },
    { "run-dir", 0, 0, G_OPTION_ARG_FILENAME, &options->run_dir, N_("Directory for sockets and runtime state"), N_("DIR") },
    { "resource-type-dir", 0, 0, G_OPTION_ARG_FILENAME, &program->resource_type_dir, N_("Directory of the resource type modules"), N_("DIR") },
    { "resource-monitor", 0, 0, G_OPTION_ARG_FILENAME, &program->monitor_program, N_("Resource monitor program"), N_("PROGRAM") },
    { "setup-socket", 0, 0, G_OPTION_ARG_FILENAME, &options->setup_socket, N_("Socket of cluster-setup"), N_("PATH") },
    { "bus-address", 0, 0, G_OPTION_ARG_STRING, &program->bus_address, N_("Use this bus instead of the system bus"), N_("ADDRESS") },
#if CLUSTER_TEST_BUILD
    { "protocol-level", 0, 0, G_OPTION_ARG_INT, &options->understood, "Highest protocol level to use", "LEVEL" },
#endif
    { "version", 0, 0, G_OPTION_ARG_NONE, &program->show_version, N_("Show the version"), NULL },
    { NULL },
  };
  g_autoptr(GOptionContext) context = g_option_context_new (NULL);

  g_option_context_set_summary (context, _("The cluster service of Cluster Server, a high-availability cluster manager."));
  g_option_context_add_main_entries (context, entries, GETTEXT_PACKAGE);
  return g_option_context_parse (context, argc, argv, error);
}

static void
fill_in_defaults (Program *program)
{
  CsServiceOptions *options = &program->options;

  if (options->state_dir == NULL)
    options->state_dir = g_strdup (CLUSTER_STATE_DIR);
  if (options->run_dir == NULL)
    options->run_dir = g_strdup (CLUSTER_RUN_DIR);
  if (program->resource_type_dir == NULL)
    program->resource_type_dir = g_strdup (CLUSTER_RESOURCE_TYPE_DIR);
  if (options->setup_socket == NULL)
    options->setup_socket = g_strdup (CS_SETUP_SOCKET);
  g_setenv ("XDG_DATA_HOME", options->state_dir, FALSE); /* libgda keeps a list of data sources below it */
  /* units of systemd when it started us as one; else we spawn monitors ourselves, with our own rights */
  program->use_systemd = program->bus_address == NULL && sd_booted () > 0 && g_getenv ("INVOCATION_ID") != NULL;
}

static GDBusConnection *
connect_to_bus (Program  *program,
                GError  **error)
{
  if (program->bus_address == NULL)
    return g_bus_get_sync (G_BUS_TYPE_SYSTEM, NULL, error);
  return g_dbus_connection_new_for_address_sync (program->bus_address, G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL,
                                                 NULL, error);
}

static void
again_cb (gpointer user_data)
{
  quit (user_data, CS_EXIT_AGAIN);
}

static CsMonitors *
make_monitors (Program *program)
{
  CsMonitorPool *pool = cs_monitor_pool_new (program->options.run_dir, program->resource_type_dir, program->use_systemd);

  if (program->monitor_program != NULL)
    cs_monitor_pool_set_program (pool, program->monitor_program);
  return CS_MONITORS (pool);
}

/* The service, or what there is without a cluster. */
static gboolean
begin (Program  *program,
       GError  **error)
{
  const CsCorosyncDriverOptions network = { NULL };
  g_autofree char *problem = NULL;

  if (cs_unconfigured_is_needed (program->options.state_dir, program->options.is_standalone, &problem))
    {
      program->unconfigured = cs_unconfigured_new (program->connection, program->options.setup_socket,
                                                   program->options.understood != 0 ? (guint) program->options.understood : CS_MESSAGE_LEVEL, problem, again_cb, program, error);
      if (program->use_systemd && problem == NULL && g_file_test (CLUSTER_GUARD_DIRECTORY, G_FILE_TEST_EXISTS))
        {
          program->options.monitors = make_monitors (program);
          cs_guard_sync_release_all (program->options.monitors);
        }
      return program->unconfigured != NULL;
    }
  program->options.driver = cs_corosync_driver_new (&network);
  program->options.monitors = make_monitors (program);
  program->options.guards_units = program->use_systemd;
  program->service = cs_service_new (&program->options);
  g_signal_connect (program->service, "ended", G_CALLBACK (service_ended), program);
  return cs_service_open (program->service, program->connection, error);
}

static int
run (Program *program)
{
  G_GNUC_UNUSED g_autoptr(GPtrArray) types = cs_variant_types_hold ();
  g_autoptr(GError) error = NULL;

  program->connection = connect_to_bus (program, &error);
  if (program->connection == NULL)
    {
      g_printerr (_("clusterd: cannot connect to D-Bus: %s\n"), error->message);
      return EXIT_FAILURE;
    }
  g_dbus_connection_set_exit_on_close (program->connection, FALSE);
  cs_bus_signals_require_name (program->connection);
  if (!begin (program, &error))
    {
      g_printerr (_("clusterd: cannot start: %s\n"), error->message);
      return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE) ? CS_EXIT_OUTDATED : EXIT_FAILURE;
    }
  start_watchdog ();
  g_unix_signal_add (SIGTERM, terminate_cb, program);
  g_unix_signal_add (SIGINT, terminate_cb, program);
  g_unix_signal_add (SIGWINCH, corosync_restart_cb, program); /* an older clusterd ignores this signal */
  if (program->service != NULL)
    cs_service_start_async (program->service, service_started, program);
  else
    own_name (program);
  g_main_loop_run (program->loop);
  sd_notify (0, "STOPPING=1");
  g_clear_handle_id (&program->name_id, g_bus_unown_name);
  if (program->service != NULL)
    cs_service_close (program->service);
  g_dbus_connection_flush_sync (program->connection, NULL, NULL);
  return program->status;
}

static void
program_clear (Program *program)
{
  g_clear_object (&program->service);
  g_clear_object (&program->options.driver);
  g_clear_object (&program->options.monitors);
  g_clear_pointer (&program->unconfigured, cs_unconfigured_free);
  g_clear_object (&program->connection);
  g_main_loop_unref (program->loop);
  g_free (program->bus_address);
  g_free (program->options.setup_socket);
  g_free (program->options.state_dir);
  g_free (program->options.run_dir);
  g_free (program->resource_type_dir);
  g_free (program->monitor_program);
  g_free (program->options.cluster_name);
  g_free (program->options.node_name);
}

int
main (int    argc,
      char **argv)
{
  Program program = { .loop = g_main_loop_new (NULL, FALSE) };
  g_autoptr(GError) error = NULL;
  int status = EXIT_SUCCESS;

  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  textdomain (GETTEXT_PACKAGE);
  g_set_prgname ("clusterd");
  if (!parse_options (&program, &argc, &argv, &error))
    {
      g_printerr ("clusterd: %s\n", error->message);
      program_clear (&program);
      return 2;
    }
  /* Messages leave this process in English, and each client translates them. */
  setlocale (LC_MESSAGES, "C");
  fill_in_defaults (&program);
  if (program.show_version)
    g_print ("clusterd %s\n", PACKAGE_VERSION);
  else
    status = run (&program);
  program_clear (&program);
  return status;
}
