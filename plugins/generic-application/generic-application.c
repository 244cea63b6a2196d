/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "application-check.h"
#include "application-copy.h"
#include "application-options.h"
#include "application-probe.h"
#include "application-progress.h"
#include "application-wrapper.h"
#include "cluster-command.h"
#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-process-source.h"
#include "cluster-process.h"
#include "cluster-resource-files.h"
#include "cluster-resource-private.h"
#include "cluster-run.h"

/* How long after its program has ended a daemon may take to write its pid file, and between two looks */
#define PID_FILE_LIMIT_MS 10000
#define PID_FILE_LOOK_MS 10
#define RELOAD_LIMIT_MS 60000

typedef struct
{
  GMutex lock;
  ClusterProcess *main; /* (nullable) (owned): guarded by @lock */
} Application;

static ClusterProcess *
spawn (ClusterResource           *resource,
       const ApplicationOptions  *options,
       GError                   **error)
{
  const ClusterProcessOptions process_options = {
    .argv = (const char *const *) options->argv,
    .directory = options->directory,
    .environment = (const char *const *) options->environment,
    .user = options->user,
  };

  return cluster_process_spawn (resource, &process_options, error);
}

/* Runs a command of the application to its end, at most @timeout_ms. Returns: whether it answered 0 */
static gboolean
run_command (ClusterResource           *resource,
             const ApplicationOptions  *options,
             char                     **argv,
             guint                      timeout_ms,
             GCancellable              *cancellable,
             GError                   **error)
{
  const ClusterRun run = {
    .argv = (const char *const *) argv,
    .resource = resource,
    .starts_daemon = TRUE,
    .directory = options->directory,
    .environment = (const char *const *) options->environment,
    .user = options->user,
    .output = CLUSTER_RUN_OUTPUT_TAIL,
    .quote = CLUSTER_RUN_QUOTE_LAST_LINE,
    .cancellable = cancellable,
  };

  return cluster_run (&run, timeout_ms, NULL, error);
}

static gboolean
main_ended_cb (gpointer user_data)
{
  ClusterResource *resource = user_data;
  Application *application = cluster_resource_get_instance (resource);
  g_autofree char *end = NULL;

  g_mutex_lock (&application->lock);
  if (application->main != NULL && !cluster_process_is_running (application->main))
    end = cluster_run_describe_end (cluster_process_get_wait_status (application->main));
  g_mutex_unlock (&application->lock);
  if (end != NULL)
    cluster_resource_signal_failure (resource, _("the application %s"), end);
  return G_SOURCE_REMOVE;
}

static void
set_main (Application    *application,
          ClusterProcess *process)
{
  ClusterProcess *old;

  g_mutex_lock (&application->lock);
  old = application->main;
  application->main = process;
  g_mutex_unlock (&application->lock);
  if (old != NULL)
    cluster_process_free (old);
}

/* From now on @process is the application. Its end may be told before this returns, and must find it there. */
static void
watch_main (ClusterResource *resource,
            ClusterProcess  *process)
{
  g_autoptr(GSource) source = cluster_process_source_new (process);

  g_source_set_callback (source, main_ended_cb, resource, NULL);
  application_wrapper_set_main (resource, cluster_process_get_pid (process));
  set_main (cluster_resource_get_instance (resource), process);
  cluster_resource_add_source (resource, source);
}

static gpointer
application_open (ClusterResource  *resource,
                  GError          **error)
{
  Application *application = g_new0 (Application, 1);

  g_mutex_init (&application->lock);
  return application;
}

static void
application_close (ClusterResource *resource)
{
  Application *application = cluster_resource_get_instance (resource);

  set_main (application, NULL);
  g_mutex_clear (&application->lock);
  g_free (application);
}

/* A file of an earlier run would name a process that is no longer, or somebody else's. Anything that is not a pid file is left alone. */
static void
remove_old_pid_file (const char *path)
{
  g_autofree char *text = NULL;
  gsize length;

  if (path != NULL && g_file_get_contents (path, &text, &length, NULL) && length < 32
      && strspn (g_strstrip (text), "0123456789") == strlen (text))
    unlink (path);
}

static int
read_pid_file (const char *path)
{
  g_autofree char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? atoi (text) : 0;
}

/* Waits for the program that was started to go into the background, and takes the daemon that its pid file names. */
static ClusterProcess *
find_daemon (ClusterResource           *resource,
             const ApplicationOptions  *options,
             ClusterProcess            *starter,
             GError                   **error)
{
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  g_autofree char *end = NULL;
  int pid = 0;

  if (!cluster_process_wait (starter, G_MAXUINT, cancellable, error))
    return NULL;
  if (cluster_process_get_wait_status (starter) != 0)
    {
      end = cluster_run_describe_end (cluster_process_get_wait_status (starter));
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%.256s' %s before its daemon started; see the journal for its output"),
                   options->argv[0], end);
      return NULL;
    }
  for (guint waited_ms = 0; (pid = read_pid_file (options->pid_file)) <= 0; waited_ms += PID_FILE_LOOK_MS)
    if (waited_ms >= PID_FILE_LIMIT_MS || !cluster_command_pause (PID_FILE_LOOK_MS, cancellable))
      {
        g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the application did not write the PID file '%.256s'; check PidFile"),
                     options->pid_file);
        return NULL;
      }
  return cluster_process_adopt (resource, pid, error);
}

/* What no retry on this node would change is said as such. */
static ClusterResourceResult
get_start_result (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND)
      || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_AUTHORIZED)
      || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  return CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
application_online (ClusterResource  *resource,
                    GError          **error)
{
  g_autoptr(ApplicationOptions) options = application_options_read (resource, error);
  g_autoptr(ClusterProcess) process = NULL;
  g_autoptr(GError) problem = NULL;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  application_copy_claim (resource, options);
  if (application_copy_watch (resource))
    return CLUSTER_RESOURCE_DONE;
  /* A second copy beside one that was lost would damage the application's data. */
  application_copy_stop (resource, SIGKILL, 0, NULL);
  cluster_process_tree_kill (resource);
  remove_old_pid_file (options->pid_file);
  process = spawn (resource, options, &problem);
  if (process == NULL)
    {
      ClusterResourceResult result = get_start_result (problem);

      g_propagate_error (error, g_steal_pointer (&problem));
      return result;
    }
  cluster_resource_report (resource, 1, _("started process %d"), cluster_process_get_pid (process));
  if (options->pid_file != NULL)
    {
      g_autoptr(ClusterProcess) daemon = find_daemon (resource, options, process, error);

      if (daemon == NULL)
        return CLUSTER_RESOURCE_FAILED;
      cluster_process_free (process);
      process = g_steal_pointer (&daemon);
    }
  cluster_resource_note_process (resource, cluster_process_get_pid (process), options->pid_file == NULL);
  watch_main (resource, g_steal_pointer (&process));
  return CLUSTER_RESOURCE_DONE;
}

static guint
get_remaining_ms (gint64 deadline)
{
  return (guint) CLAMP ((deadline - g_get_monotonic_time ()) / 1000, 0, G_MAXINT);
}

static ClusterResourceResult
application_offline (ClusterResource  *resource,
                     GError          **error)
{
  g_autoptr(ApplicationOptions) options = application_options_read (resource, NULL);
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  guint timeout_ms = options != NULL ? options->stop_timeout_ms : 0;
  gint64 deadline = g_get_monotonic_time () + (gint64) timeout_ms * 1000;
  int signal_number = options != NULL ? options->stop_signal : SIGTERM;
  guint n_waits = options != NULL && options->stop_argv != NULL ? 2 : 1;
  ApplicationProgress *progress = application_progress_start (resource, n_waits * (timeout_ms / 1000));
  g_autoptr(GError) problem = NULL;
  gboolean is_copy_gone;

  application_copy_claim (resource, options);
  if (options != NULL && options->stop_argv != NULL && (!cluster_process_tree_is_empty (resource) || application_copy_is_running (resource)))
    {
      if (run_command (resource, options, options->stop_argv, timeout_ms, cancellable, &problem))
        signal_number = 0;
      else
        cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("StopCommand failed, sending the stop signal instead: %s"), problem->message);
    }
  /* The signal has the whole time, also after a StopCommand that used it up. */
  is_copy_gone = application_copy_stop (resource, signal_number, signal_number != 0 ? timeout_ms : get_remaining_ms (deadline), cancellable);
  if (!cluster_process_tree_stop (resource, signal_number, signal_number != 0 ? timeout_ms : get_remaining_ms (deadline), cancellable))
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING, _("the application did not exit within %u ms and was killed"), timeout_ms);
  application_progress_stop (progress);
  application_wrapper_set_main (resource, 0);
  set_main (cluster_resource_get_instance (resource), NULL);
  if (is_copy_gone && cluster_process_tree_is_empty (resource))
    return CLUSTER_RESOURCE_DONE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
               _("cannot kill the processes of '%s'; they are blocked on an unresponsive device or file server"),
               cluster_resource_get_name (resource));
  return CLUSTER_RESOURCE_FAILED;
}

static void
application_terminate (ClusterResource *resource)
{
  g_autoptr(ApplicationOptions) options = application_options_read (resource, NULL);

  application_copy_claim (resource, options);
  if (!application_copy_stop (resource, SIGKILL, 0, NULL))
    cluster_resource_signal_remains (resource, "%s", _("the resource's processes were killed but have not exited; they are blocked on an unresponsive device or file server"));
  cluster_process_tree_kill (resource);
  application_wrapper_set_main (resource, 0);
  set_main (cluster_resource_get_instance (resource), NULL);
}

static gboolean
is_main_running (ClusterResource *resource)
{
  Application *application = cluster_resource_get_instance (resource);
  gboolean is_running;

  g_mutex_lock (&application->lock);
  is_running = application->main != NULL && cluster_process_is_running (application->main);
  g_mutex_unlock (&application->lock);
  return is_running || application_copy_is_running (resource);
}

static gboolean
application_is_alive (ClusterResource  *resource,
                      GError          **error)
{
  if (is_main_running (resource))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("the application of '%s' is no longer running"), cluster_resource_get_name (resource));
  return FALSE;
}

/* There is no default signal, because SIGHUP ends a program that does not handle it. */
static ClusterResourceResult
application_control (ClusterResource  *resource,
                     const char       *verb,
                     GVariant         *input,
                     GVariant        **output,
                     GError          **error)
{
  Application *application = cluster_resource_get_instance (resource);
  g_autoptr(ApplicationOptions) options = NULL;

  if (g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return cluster_hand_back_add (output, "warnings", _("it will not start after a reboot, unless you enable a systemd unit for it"));
  if (!g_str_equal (verb, "reload"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  options = application_options_read (resource, error);
  if (options == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (options->reload_argv != NULL)
    return run_command (resource, options, options->reload_argv, RELOAD_LIMIT_MS, cluster_resource_get_cancellable (resource), error)
           ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
  if (options->reload_signal == 0)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _("neither ReloadSignal nor ReloadCommand is set"));
      return CLUSTER_RESOURCE_FAILED;
    }
  g_mutex_lock (&application->lock);
  if (application->main != NULL)
    cluster_process_signal (application->main, options->reload_signal);
  g_mutex_unlock (&application->lock);
  application_copy_signal_main (resource, options->reload_signal);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
answer_problems (GVariant  *properties,
                 gboolean   is_local,
                 GVariant **output)
{
  GVariantDict answer;

  g_variant_dict_init (&answer, NULL);
  g_variant_dict_insert_value (&answer, "problems", application_check (properties, is_local));
  *output = g_variant_ref_sink (g_variant_dict_end (&answer));
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
application_type_control (const char  *type_name,
                          const char  *verb,
                          GVariant    *input,
                          GVariant   **output,
                          GError     **error)
{
  if (g_str_equal (verb, "validate"))
    return answer_problems (input, FALSE, output);
  if (g_str_equal (verb, "check"))
    return answer_problems (input, TRUE, output);
  if (g_str_equal (verb, "browse"))
    return cluster_resource_list_files (input, output, error);
  return CLUSTER_RESOURCE_UNKNOWN_VERB;
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "CommandLine", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | CLUSTER_PROPERTY_COMMAND | RESTART, N_("Program and arguments, with shell-style quoting; no shell is used") },
  { "CurrentDirectory", "s", "''", 0, 0, NULL, NULL, RESTART, N_("Working directory; / if empty") },
  { "Environment", "as", "@as []", 0, 0, NULL, NULL, RESTART, N_("Additional environment variables, each as NAME=VALUE") },
  { "User", "s", "''", 0, 0, NULL, NULL, RESTART, N_("User to run the program as, with that user's groups; root if empty") },
  { "PidFile", "s", "''", 0, 0, NULL, NULL, RESTART, N_("File to which the program writes its process ID, if it daemonizes") },
  { "StopSignal", "s", "'SIGTERM'", 0, 0, APPLICATION_STOP_SIGNALS, NULL, 0, N_("Signal that stops the program and its child processes") },
  { "StopTimeoutMs", "u", "20000", 0, 86400000, NULL, "ms", 0, N_("Time allowed for the program to exit before its remaining processes are killed") },
  { "StopCommand", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_COMMAND, N_("Command that stops the program, used instead of StopSignal") },
  { "ReloadSignal", "s", "'none'", 0, 0, APPLICATION_RELOAD_SIGNALS, NULL, 0, N_("Signal that makes the main process reload its configuration") },
  { "ReloadCommand", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_COMMAND, N_("Command that makes the program reload its configuration, used instead of ReloadSignal") },
  { "CheckCommand", "s", "''", 0, 0, NULL, NULL, CLUSTER_PROPERTY_COMMAND, N_("Command for IsAlive; exit code 0 means healthy. Startup waits until it succeeds") },
  { "CheckTimeoutMs", "u", "10000", 1, 3600000, NULL, "ms", 0, N_("Timeout for CheckCommand") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "generic-application",
  .display_name = N_("Generic Application"),
  .description = N_("A program that is not cluster-aware"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_CHECK_COMMAND,
  .properties = properties,
  .open = application_open,
  .close = application_close,
  .online = application_online,
  .offline = application_offline,
  .probe = application_probe,
  .review = application_probe_review,
  .terminate = application_terminate,
  .looks_alive = is_main_running,
  .is_alive = application_is_alive,
  .resource_control = application_control,
  .resource_type_control = application_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
