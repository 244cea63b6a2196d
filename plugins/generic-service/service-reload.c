/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <pwd.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-proc-stat.h"
#include "cluster-review-private.h"
#include "cluster-run.h"
#include "service-bus.h"
#include "service-job.h"
#include "service-reload.h"
#include "service-unit.h"

#define RELOAD_LIMIT_US G_TIME_SPAN_MINUTE
#define WORKERS_LIMIT_US (10 * G_TIME_SPAN_SECOND)
#define WORKERS_POLL_US (100 * G_TIME_SPAN_MILLISECOND)

/* The reload of these servers is only a signal, which always succeeds. They then start new workers, or keep the old
 * configuration if the new one fails, for example on a port that is in use. */
#define REPLACES_WORKERS "^\"?(nginx: master|(\\S*/)?haproxy .*-W)"
/* This server replaces its workers too, but also starts others under load. */
#define ADDS_WORKERS "^\"?(\\S*/)?(apache2|httpd)\\b"
/* These servers read their changed files by themselves. */
#define HIDES_RELOAD "^(smbd?|nmbd?|samba|winbind)\\b"
/* PostgreSQL's tools reload it with a signal or a query, which systemd does not see. The lines 4 and 5 of the lock file
 * have the port and the socket directory that are in use. A new session inherits the time from the postmaster. */
#define IS_POSTGRESQL "^postgresql\\b"
#define ASK_LIMIT_MS 5000
static const char ask_script[] =
  "lock=/proc/$1/cwd/postmaster.pid; exec psql -XAtw -p \"$(sed -n 4p $lock)\" -h \"$(sed -n 5p $lock)\" -d postgres "
  "-c 'SELECT (extract(epoch FROM pg_catalog.pg_conf_load_time()) * 1e6)::bigint'";

/* Returns: (nullable): the unit's processes as a(sus): control group, PID and command line */
static GVariant *
list_processes (const char *unit)
{
  g_autoptr (GVariant) reply =
    service_bus_call (NULL, NULL, "GetUnitProcesses", g_variant_new ("(s)", unit), "(a(sus))", NULL);

  return reply != NULL ? g_variant_get_child_value (reply, 0) : NULL;
}

/* Returns: (nullable): the set of the unit's PIDs, if its server replaces its workers at a reload */
static GHashTable *
list_workers (const char *unit)
{
  g_autoptr (GVariant) processes = list_processes (unit);
  g_autoptr (GHashTable) pids = g_hash_table_new (NULL, NULL);
  gboolean replaces = FALSE;

  for (gsize i = 0; processes != NULL && i < g_variant_n_children (processes); i++)
    {
      const char *command;
      guint pid;

      g_variant_get_child (processes, i, "(&su&s)", NULL, &pid, &command);
      g_hash_table_add (pids, GUINT_TO_POINTER (pid));
      replaces |= g_regex_match_simple (REPLACES_WORKERS, command, 0, 0);
    }
  return replaces ? g_steal_pointer (&pids) : NULL;
}

/* Whether systemd lists the unit's processes, and all are among the @old ones. */
static gboolean
has_only (const char *unit, GHashTable *old)
{
  g_autoptr (GVariant) processes = list_processes (unit);
  guint pid;

  for (gsize i = 0; processes != NULL && i < g_variant_n_children (processes); i++)
    {
      g_variant_get_child (processes, i, "(&su&s)", NULL, &pid, NULL);
      if (!g_hash_table_contains (old, GUINT_TO_POINTER (pid)))
        return FALSE;
    }
  return processes != NULL;
}

/* The job has parsed the configuration too, so the time since @began_us shows how slow the server may be. */
static gboolean
await_workers (const char *unit, GHashTable *old, gint64 began_us, GCancellable *cancellable, GError **error)
{
  gint64 now_us = g_get_monotonic_time ();
  gint64 end_us = MIN (now_us + WORKERS_LIMIT_US + 3 * (now_us - began_us), began_us + RELOAD_LIMIT_US);

  while (has_only (unit, old))
    {
      if (g_cancellable_set_error_if_cancelled (cancellable, error))
        return FALSE;
      if (g_get_monotonic_time () >= end_us)
        {
          g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                       _ ("'%s' has started no new workers, so it still uses the old configuration. A port may be in "
                          "use; see the server's error log"),
                       unit);
          return FALSE;
        }
      g_usleep (WORKERS_POLL_US);
    }
  return TRUE;
}

static gboolean
check_can_reload (const char *unit, const char *path, GError **error)
{
  g_autoptr (GVariant) reply =
    service_bus_call (path, "org.freedesktop.DBus.Properties", "Get",
                      g_variant_new ("(ss)", "org.freedesktop.systemd1.Unit", "CanReload"), "(v)", error);
  g_autoptr (GVariant) value = NULL;

  if (reply == NULL)
    return FALSE;
  g_variant_get (reply, "(v)", &value);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN) && g_variant_get_boolean (value))
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED, _ ("'%s' has no ExecReload"), unit);
  return FALSE;
}

ClusterResourceResult
service_reload_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  const gint64 began_us = g_get_monotonic_time ();
  GCancellable *cancellable = cluster_resource_get_cancellable (resource);
  const ServiceLimit limit = { began_us + RELOAD_LIMIT_US, cancellable };
  g_autoptr (GHashTable) workers = NULL;
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = NULL, *path = NULL, *result = NULL, *state = NULL;

  if (!g_str_equal (verb, "reload"))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  unit = service_unit_parse_name (name, error);
  path = unit != NULL ? service_unit_find (unit, error) : NULL;
  if (path == NULL || !check_can_reload (unit, path, error))
    return CLUSTER_RESOURCE_FAILED;
  workers = list_workers (unit);
  result = service_job_run ("ReloadUnit", unit, &limit, error);
  if (result == NULL)
    return CLUSTER_RESOURCE_FAILED;
  if (!g_str_equal (result, "done"))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("systemd's reload of '%s' ended with the result '%s'"),
                 unit, result);
  else if (!service_unit_is_active (path, &state, NULL) && state != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("'%s' is %s after the reload"), unit, state);
  else if (workers == NULL || await_workers (unit, workers, began_us, cancellable, error))
    return CLUSTER_RESOURCE_DONE;
  return CLUSTER_RESOURCE_FAILED;
}

/* Returns the wall time at which @pid started, rounded up, or 0 unless it is a child of @parent. */
static gint64
read_child_start (guint pid, guint parent)
{
  ClusterProcStat status;
  struct timespec uptime;

  if (!cluster_proc_stat_read ((pid_t) pid, &status) || status.parent != parent
      || clock_gettime (CLOCK_BOOTTIME, &uptime) != 0)
    return 0;
  return g_get_real_time () - uptime.tv_sec * G_USEC_PER_SEC - uptime.tv_nsec / 1000
         + ((gint64) status.start_time + 1) * G_USEC_PER_SEC / sysconf (_SC_CLK_TCK);
}

/* Returns when the server has last replaced its workers, or 0 if its workers do not show that. Sets
 * @is_only_proof if a reload without new workers has failed. */
static gint64
find_workers_start (const ServiceMember *unit, gboolean *is_only_proof)
{
  g_autoptr (GVariant) leader = service_unit_get_own (unit->name, unit->path, "MainPID", "u", NULL);
  g_autoptr (GVariant) processes = leader != NULL ? list_processes (unit->name) : NULL;
  gboolean replaces = FALSE, adds = FALSE;
  gint64 newest_us = 0, oldest_us = 0;
  const char *command;
  guint pid;

  for (gsize i = 0; processes != NULL && i < g_variant_n_children (processes); i++)
    {
      g_variant_get_child (processes, i, "(&su&s)", NULL, &pid, &command);
      if (pid != g_variant_get_uint32 (leader))
        continue;
      replaces = g_regex_match_simple (REPLACES_WORKERS, command, 0, 0);
      adds = g_regex_match_simple (ADDS_WORKERS, command, 0, 0);
    }
  for (gsize i = 0; (replaces || adds) && i < g_variant_n_children (processes); i++)
    {
      gint64 start_us;

      g_variant_get_child (processes, i, "(&su&s)", NULL, &pid, NULL);
      start_us = read_child_start (pid, g_variant_get_uint32 (leader));
      newest_us = MAX (newest_us, start_us);
      if (start_us != 0 && (oldest_us == 0 || start_us < oldest_us))
        oldest_us = start_us;
    }
  *is_only_proof = replaces;
  return replaces ? newest_us : oldest_us;
}

/* Returns: (nullable): the user that the process @pid runs as */
static char *
dup_user (const char *pid)
{
  g_autofree char *path = g_strconcat ("/proc/", pid, NULL);
  struct passwd entry, *found = NULL;
  char buffer[4096];
  struct stat info;

  if (stat (path, &info) != 0 || getpwuid_r (info.st_uid, &entry, buffer, sizeof buffer, &found) != 0 || found == NULL)
    return NULL;
  return g_strdup (entry.pw_name);
}

static gint64
ask_postgresql (ClusterResource *resource)
{
  g_autofree char *name = cluster_resource_dup_string (resource, "ServiceName");
  g_autofree char *unit = service_unit_parse_name (name, NULL);
  g_autofree char *path = unit != NULL ? service_unit_find (unit, NULL) : NULL;
  g_autoptr (GVariant) leader = path != NULL ? service_unit_get_own (unit, path, "MainPID", "u", NULL) : NULL;
  g_autofree char *pid = g_strdup_printf ("%u", leader != NULL ? g_variant_get_uint32 (leader) : 0);
  g_autofree char *user = dup_user (pid), *answer = NULL;
  const char *const argv[] = { "sh", "-c", ask_script, "sh", pid, NULL };

  if (user != NULL)
    answer =
      cluster_run_for_output (&(ClusterRun){ .argv = argv, .resource = resource, .user = user }, ASK_LIMIT_MS, NULL);
  return answer != NULL ? g_ascii_strtoll (answer, NULL, 10) : 0;
}

/* Tells the monitor when the running @unit has last read its files. A reload changes the unit's state twice. */
void
service_reload_review (const ServiceMember *unit, ClusterReview *review)
{
  g_autoptr (GVariant) result = NULL;
  gboolean is_only_proof;
  gint64 workers_us;

  review->can_reload = service_member_get_flag (unit, "CanReload", FALSE);
  review->hides_reload =
    !g_str_has_suffix (unit->name, ".service") || g_regex_match_simple (HIDES_RELOAD, unit->name, 0, 0);
  if (!review->hides_reload && g_regex_match_simple (IS_POSTGRESQL, unit->name, 0, 0))
    review->ask_loaded = ask_postgresql;
  review->started_us = review->loaded_us = (gint64) service_member_get_time (unit, "ActiveEnterTimestamp");
  if (!g_str_has_suffix (unit->name, ".service")
      || !(g_variant_lookup (review->config, "ConfigurationPaths", "as", NULL)
           || g_variant_lookup (review->config, "CheckpointVersions", "b", NULL)))
    return;
  workers_us = find_workers_start (unit, &is_only_proof);
  review->loaded_us = MAX (review->loaded_us, workers_us);
  result = !is_only_proof ? service_unit_get_own (unit->name, unit->path, "ReloadResult", "s", NULL) : NULL;
  if (result != NULL && g_str_equal (g_variant_get_string (result, NULL), "success"))
    review->loaded_us = MAX (review->loaded_us, (gint64) service_member_get_time (unit, "StateChangeTimestamp"));
}
