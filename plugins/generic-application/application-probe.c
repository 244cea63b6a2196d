/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "application-probe.h"
#include "application-wrapper.h"
#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cluster-process-children.h"
#include "cluster-review-private.h"

/*
 * Finds the application among processes that the cluster did not start. A process matches only if everything that the
 * resource configures is the same: command line (or PidFile and program), user, working directory and environment.
 */

/* A scan of /proc is reused for ten times as long as it took, at most one second, so that a thousand probes share a few
 * scans. */
#define REUSE_FACTOR 10

/* The kernel's limit for /proc/PID/comm */
#define COMM_LENGTH 15

/* The interpreter of a script and its optional argument */
#define INTERPRETER_WORDS_MAX 2

/* The entry command of a container starts within this time of its init process. */
#define ENTRY_COMMAND_S 60

typedef struct
{
  int pid;
  char **argv;
} Command;

static GMutex scan_lock;
static GArray *last_scan; /* Command */
static gint64 last_scan_expires_us;

/* Returns: (nullable): the NUL-separated words of a file in /proc/PID */
static char **
read_words (int pid, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d/%s", pid, name), *text = NULL;
  g_autoptr (GStrvBuilder) words = g_strv_builder_new ();
  gsize length;

  if (!g_file_get_contents (path, &text, &length, NULL) || length == 0)
    return NULL;
  for (const char *word = text; word < text + length; word += strlen (word) + 1)
    g_strv_builder_add (words, word);
  return g_strv_builder_end (words);
}

static void
command_clear (gpointer data)
{
  g_strfreev (((Command *) data)->argv);
}

static gboolean
belongs_to_resource (int pid)
{
  g_auto (GStrv) environment = NULL;

  /* This spares reading /proc for each of the thousands of applications that the monitor itself may run. */
  if (cluster_process_children_has (pid))
    return TRUE;
  environment = read_words (pid, "environ");
  return environment != NULL && g_environ_getenv (environment, "CLUSTER_RESOURCE_ID") != NULL;
}

/* Returns: (transfer full) (element-type Command) */
static GArray *
list_commands (void)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&scan_lock);
  gint64 begin_us = g_get_monotonic_time (), end_us;
  g_autoptr (GDir) directory = NULL;
  const char *name;

  if (last_scan != NULL && begin_us < last_scan_expires_us)
    return g_array_ref (last_scan);
  g_clear_pointer (&last_scan, g_array_unref);
  last_scan = g_array_new (FALSE, FALSE, sizeof (Command));
  g_array_set_clear_func (last_scan, command_clear);
  directory = g_dir_open ("/proc", 0, NULL);
  while (directory != NULL && (name = g_dir_read_name (directory)) != NULL)
    {
      Command command = { .pid = (int) g_ascii_strtoll (name, NULL, 10) };

      command.argv = command.pid > 1 && !belongs_to_resource (command.pid) ? read_words (command.pid, "cmdline") : NULL;
      if (command.argv != NULL)
        g_array_append_val (last_scan, command);
    }
  end_us = g_get_monotonic_time ();
  last_scan_expires_us = end_us + MIN (REUSE_FACTOR * (end_us - begin_us), G_TIME_SPAN_SECOND);
  return g_array_ref (last_scan);
}

/* Whether the link /proc/PID/@name leads to @path. */
static gboolean
leads_to (int pid, const char *name, const char *path)
{
  g_autofree char *link = g_strdup_printf ("/proc/%d/%s", pid, name);
  struct stat one, other;

  return path != NULL && stat (link, &one) == 0 && stat (path, &other) == 0 && one.st_dev == other.st_dev
         && one.st_ino == other.st_ino;
}

static gboolean
runs_program (int pid, const char *program)
{
  g_autofree char *path = g_find_program_in_path (program);

  return leads_to (pid, "exe", path);
}

/* The kernel names the process of a script after the script. An editor that has the script open has its own name. */
static gboolean
runs_script (int pid, const char *script)
{
  g_autofree char *base = g_path_get_basename (script);
  g_auto (GStrv) name = read_words (pid, "comm");

  return name != NULL && strncmp (g_strchomp (name[0]), base, COMM_LENGTH) == 0;
}

static gboolean
has_command_line (const ApplicationOptions *options, int pid, char **argv)
{
  guint wanted = g_strv_length (options->argv), length = argv != NULL ? g_strv_length (argv) : 0;
  g_autofree char *name = NULL, *wanted_name = NULL;
  char **words;

  if (length < wanted || length > wanted + INTERPRETER_WORDS_MAX)
    return FALSE;
  words = argv + (length - wanted);
  if (!g_strv_equal ((const char *const *) words + 1, (const char *const *) options->argv + 1))
    return FALSE;
  if (length > wanted)
    return g_str_equal (words[0], options->argv[0]) && runs_script (pid, words[0]);
  if (g_str_equal (words[0], options->argv[0]))
    return TRUE;
  name = g_path_get_basename (words[0]);
  wanted_name = g_path_get_basename (options->argv[0]);
  return g_str_equal (name, wanted_name) && runs_program (pid, options->argv[0]);
}

static gboolean
has_user (const ApplicationOptions *options, int pid)
{
  g_autofree char *path = g_strdup_printf ("/proc/%d", pid);
  struct passwd entry, *user = NULL;
  struct stat info;
  char buffer[4096];

  if (stat (path, &info) < 0)
    return FALSE;
  if (options->user == NULL)
    return info.st_uid == geteuid ();
  return getpwnam_r (options->user, &entry, buffer, sizeof buffer, &user) == 0 && user != NULL
         && user->pw_uid == info.st_uid;
}

/* Processes in containers and those of other resources are never a copy. */
static gboolean
has_surroundings (const ApplicationOptions *options, int pid)
{
  g_auto (GStrv) environment = read_words (pid, "environ");

  if (!has_user (options, pid) || !leads_to (pid, "ns/pid", "/proc/self/ns/pid") || !leads_to (pid, "root", "/")
      || (options->directory != NULL && !leads_to (pid, "cwd", options->directory)))
    return FALSE;
  if (belongs_to_resource (pid))
    return FALSE;
  for (guint i = 0; options->environment != NULL && options->environment[i] != NULL; i++)
    if (environment == NULL || !g_strv_contains ((const char *const *) environment, options->environment[i]))
      return FALSE;
  return TRUE;
}

/* Whether the process is in a transient unit, such as those that systemd-run creates. */
static gboolean
is_in_transient_unit (int pid)
{
  g_auto (GStrv) text = read_words (pid, "cgroup");
  g_auto (GStrv) parts = g_strsplit_set (text != NULL ? text[0] : "", "/\n", -1);

  for (guint i = 0; parts[i] != NULL; i++)
    {
      g_autofree char *path = g_build_filename ("/run/systemd/transient", parts[i], NULL);

      if (g_str_has_suffix (parts[i], ".service") && g_file_test (path, G_FILE_TEST_EXISTS))
        return TRUE;
    }
  return FALSE;
}

/* Whether the process does the work of a systemd service, or is the entry command of the container that this node runs
 * in. */
static gboolean
is_supervised (int pid)
{
  g_auto (GStrv) environment = read_words (pid, "environ");
  const char *executed = environment != NULL ? g_environ_getenv (environment, "SYSTEMD_EXEC_PID") : NULL;
  gint64 executed_pid = executed != NULL ? g_ascii_strtoll (executed, NULL, 10) : 0;
  ClusterProcStat identity, init;

  if (cluster_proc_stat_read (pid, &identity) && cluster_proc_stat_read (1, &init) && identity.parent == 1
      && identity.session == init.session
      && identity.start_time <= init.start_time + (guint64) sysconf (_SC_CLK_TCK) * ENTRY_COMMAND_S)
    return TRUE;
  for (int ancestor = pid; ancestor > 1 && cluster_proc_stat_read (ancestor, &identity); ancestor = identity.parent)
    if (ancestor == executed_pid)
      return !is_in_transient_unit (pid);
  return FALSE;
}

/* A daemon may have changed its command line. The file alone proves nothing: it may be stale, or come from another
 * node. */
static int
find_by_pid_file (const ApplicationOptions *options)
{
  g_autofree char *text = NULL;
  int pid = options->pid_file != NULL && g_file_get_contents (options->pid_file, &text, NULL, NULL)
              ? (int) g_ascii_strtoll (text, NULL, 10)
              : 0;

  return pid > 1 && runs_program (pid, options->argv[0]) && has_surroundings (options, pid) ? pid : 0;
}

static gboolean
matches (const ApplicationOptions *options, int pid)
{
  g_auto (GStrv) argv = read_words (pid, "cmdline");

  return has_command_line (options, pid, argv) && has_surroundings (options, pid);
}

/* Returns: (transfer full) (element-type int): the main process of each match; workers that it forked are not listed */
static GArray *
find_matches (const ApplicationOptions *options)
{
  GArray *pids = g_array_new (FALSE, FALSE, sizeof (int));
  g_autoptr (GArray) commands = NULL;
  int daemon = find_by_pid_file (options);

  if (daemon != 0)
    return g_array_append_val (pids, daemon);
  commands = list_commands ();
  for (guint i = 0; i < commands->len; i++)
    {
      const Command *command = &g_array_index (commands, Command, i);
      ClusterProcStat identity;

      if (has_command_line (options, command->pid, command->argv) && matches (options, command->pid)
          && cluster_proc_stat_read (command->pid, &identity) && identity.parent != getpid ()
          && !matches (options, identity.parent))
        g_array_append_val (pids, command->pid);
    }
  return pids;
}

/* @supervised: (out): a match that belongs to something else, or 0. Returns: (transfer full) (element-type int): the
 * main process of each copy */
GArray *
application_probe_find (ClusterResource *resource, const ApplicationOptions *options, int *supervised)
{
  GArray *pids = find_matches (options);
  g_autoptr (ApplicationOptions) executed = pids->len == 0 ? application_wrapper_resolve (resource, FALSE) : NULL;

  if (executed != NULL)
    {
      g_array_unref (pids);
      pids = find_matches (executed);
    }
  *supervised = 0;
  for (guint i = pids->len; i-- > 0;)
    if (is_supervised (g_array_index (pids, int, i)))
      {
        *supervised = g_array_index (pids, int, i);
        g_array_remove_index (pids, i);
      }
  return pids;
}

static gboolean
lacks_user (const char *name)
{
  struct passwd entry, *user = NULL;
  char buffer[4096];

  return getpwnam_r (name, &entry, buffer, sizeof buffer, &user) == 0 && user == NULL;
}

static void
check_installed (const ApplicationOptions *options, GError **error)
{
  const char *program = options->argv[0];
  g_autofree char *path = g_find_program_in_path (program);
  gboolean is_searched = strchr (program, '/') == NULL && g_environ_getenv (options->environment, "PATH") == NULL;

  if (path == NULL && (is_searched || g_path_is_absolute (program)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND, _ ("program '%.256s' is not installed"), program);
  else if (options->user != NULL && lacks_user (options->user))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
                 _ ("user '%.64s' does not exist on this node; create the user or choose a different one"),
                 options->user);
}

ClusterProbeResult
application_probe (ClusterResource *resource, char **finding, GError **error)
{
  g_autoptr (ApplicationOptions) options = application_options_read (resource, NULL);
  int supervised = 0;
  g_autoptr (GArray) pids = options != NULL ? application_probe_find (resource, options, &supervised) : NULL;

  if (supervised != 0 && pids->len == 0)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
        _ (
          "ignoring process %d, which has the same command line but belongs to another service. For details, run: systemctl status %d"),
        supervised, supervised);
      return CLUSTER_PROBE_UNKNOWN;
    }
  if (pids != NULL && pids->len == 0)
    check_installed (options, error);
  if (pids == NULL || pids->len == 0)
    return CLUSTER_PROBE_STOPPED;
  *finding = g_strdup_printf (_ ("process %d is running '%.256s'"), g_array_index (pids, int, 0), options->argv[0]);
  return pids->len == 1 ? CLUSTER_PROBE_RUNNING : CLUSTER_PROBE_PARTIAL;
}

/* Returns the command line of the process @pid, or NULL if it is the configured one. */
char **
application_probe_read_other_command (const ApplicationOptions *options, int pid)
{
  g_auto (GStrv) argv = read_words (pid, "cmdline");

  return has_command_line (options, pid, argv) ? NULL : g_steal_pointer (&argv);
}

/* A title is padded to the length of what it has overwritten. */
static gboolean
has_title (char **argv, char **title)
{
  g_autofree char *one = g_strjoinv (" ", argv), *other = g_strjoinv (" ", title);

  return g_str_equal (g_strchomp (one), g_strchomp (other));
}

/* Another instance of the program may have the same title, and a title overwrites the environment that would tell them
 * apart. So such a process is only reported. */
static void
review_titles (ClusterResource *resource, const ApplicationOptions *options, ClusterReview *review)
{
  g_autoptr (GArray) commands = list_commands ();
  g_autoptr (ApplicationOptions) titled = NULL;

  for (guint i = 0; i < commands->len; i++)
    {
      const Command *command = &g_array_index (commands, Command, i);

      if ((command->argv[1] != NULL && *command->argv[1] != '\0') || !runs_program (command->pid, options->argv[0]))
        continue;
      if (titled == NULL && (titled = application_wrapper_resolve (resource, TRUE)) == NULL)
        return;
      g_clear_pointer (&titled->environment, g_strfreev);
      if (!has_title (command->argv, titled->argv) || !has_surroundings (titled, command->pid))
        continue;
      cluster_review_add_warning (review,
                                  _ ("process %d looks like a stray copy. It is left running, because the program "
                                     "changes its command line. Stop the process, or set PidFile"),
                                  command->pid);
      return;
    }
}

/* A program without a path may be a link to the group's disk. */
static gboolean
may_lack_program (ClusterReview *review, const char *program)
{
  g_autofree char *local = g_canonicalize_filename (program, "/usr/local/bin");
  g_autofree char *system = g_canonicalize_filename (program, "/usr/bin");

  return cluster_review_may_lack_path (review, local) || cluster_review_may_lack_path (review, system);
}

void
application_probe_review (ClusterResource *resource, ClusterReview *review)
{
  g_autoptr (ApplicationOptions) options = application_options_read (resource, NULL);
  g_autoptr (GError) error = NULL;

  if (options == NULL)
    return;
  review->can_reload = options->reload_argv != NULL || options->reload_signal != 0;
  if (cluster_review_is_running (review))
    application_wrapper_learn (resource, options);
  else if (options->pid_file == NULL)
    review_titles (resource, options, review);
  if (options->user != NULL && lacks_user (options->user))
    cluster_review_add_obstacle (
      review, _ ("user '%.64s' does not exist on this node; create the user or choose a different one"), options->user);
  else if (!may_lack_program (review, options->argv[0]))
    check_installed (options, &error);
  if (error != NULL)
    cluster_review_add_obstacle (review, "%s", error->message);
  if (options->directory != NULL && !cluster_review_may_lack_path (review, options->directory)
      && !g_file_test (options->directory, G_FILE_TEST_IS_DIR))
    cluster_review_add_obstacle (
      review, _ ("directory '%.256s' does not exist on this node; create it or choose a different one"),
      options->directory);
}
