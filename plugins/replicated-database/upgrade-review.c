/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-package-lock.h"
#include "cluster-proc-stat.h"
#include "cluster-replaced-code.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "replica-file.h"
#include "upgrade-review.h"

#define DELETED " (deleted)"
/* dpkg empties this journal at the end of a run, unless it is interrupted. */
#define DPKG_JOURNAL "/var/lib/dpkg/updates"

static char *
read_process_file (const char *pid, const char *name)
{
  g_autofree char *path = g_strdup_printf ("/proc/%s/%s", pid, name);
  char *text = NULL;

  return g_file_get_contents (path, &text, NULL, NULL) ? text : g_strdup ("");
}

static gboolean
read_server (const ReplicaDriver *driver, pid_t pid, ClusterProcStat *status)
{
  return cluster_proc_stat_read (pid, status)
         && g_regex_match_simple (driver->process_name, status->name, G_REGEX_RAW, 0);
}

/* Returns the ID of the server's main process, or NULL. What only its children have loaded is renewed with them. */
static char *
find_server (const ReplicaDriver *driver, ClusterResource *resource)
{
  g_autoptr (GPtrArray) pids = replica_file_list ("/proc", "^[0-9]+$");

  for (guint i = 0; i < pids->len; i++)
    {
      const char *pid = pids->pdata[i];
      g_autofree char *cgroup = NULL;
      ClusterProcStat own, parent;

      if (!read_server (driver, (pid_t) g_ascii_strtoll (pid, NULL, 10), &own))
        continue;
      cgroup = read_process_file (pid, "cgroup");
      if (strstr (cgroup, cluster_resource_get_id (resource)) != NULL && !read_server (driver, own.parent, &parent))
        return g_strdup (pid);
    }
  return NULL;
}

static char *
find_program (const char *pid, gboolean *is_replaced)
{
  g_autofree char *link = g_strdup_printf ("/proc/%s/exe", pid);
  char *program = g_file_read_link (link, NULL);

  *is_replaced = program != NULL && g_str_has_suffix (program, DELETED);
  if (*is_replaced)
    program[strlen (program) - strlen (DELETED)] = '\0';
  return program;
}

static gboolean
is_package_manager_busy (ClusterReview *review)
{
  g_autoptr (GPtrArray) journal = replica_file_list (DPKG_JOURNAL, "^[0-9]+$");

  cluster_review_watch_path (review, CLUSTER_DPKG_LOCK);
  cluster_review_watch_path (review, CLUSTER_APT_LOCK);
  return journal->len > 0 || cluster_package_lock_is_held (CLUSTER_DPKG_LOCK)
         || cluster_package_lock_is_held (CLUSTER_APT_LOCK);
}

/* An upgrade that has failed halfway may have left a program without its libraries. */
static void
check_program (const ReplicaDriver *driver, ClusterResource *resource, const char *program, ClusterReview *review)
{
  ReplicaServer *server = replica_server_new (driver, resource);
  g_autoptr (GError) error = NULL;

  if (!replica_server_call (server, server->user, CLUSTER_ARGV (program, "--version"), &error))
    cluster_review_add_obstacle (review, "%s", error->message);
  replica_server_free (server);
}

/* By default, only the server's own package restarts it, as on a plain Debian system. */
static gboolean
should_restart (ClusterResource *resource, gboolean is_upgraded)
{
  return cluster_resource_get_boolean (resource, "RestartAfterUpgrade")
         && (is_upgraded || cluster_resource_is_set (resource, "RestartAfterUpgrade"));
}

void
upgrade_review_run (const ReplicaDriver *driver, ClusterResource *resource, ClusterReview *review)
{
  g_autofree char *pid = cluster_review_is_running (review) ? find_server (driver, resource) : NULL;
  g_autofree char *maps = pid != NULL ? read_process_file (pid, "maps") : NULL;
  g_autofree char *replaced = maps != NULL ? cluster_replaced_code_find (maps, NULL) : NULL;
  gboolean is_upgraded = FALSE;
  g_autofree char *program = replaced != NULL ? find_program (pid, &is_upgraded) : NULL;
  g_autofree char *message = NULL;
  const char *name = CLUSTER_REVIEW_UPGRADED;

  if (program == NULL)
    return;
  if (is_upgraded)
    message = g_strdup_printf (_ ("the program '%.256s' has been replaced"), program);
  else
    message = g_strdup_printf (_ ("the library '%.256s' has been replaced"), replaced);
  if (is_package_manager_busy (review))
    name = CLUSTER_REVIEW_UPGRADING;
  else
    check_program (driver, resource, program, review);
  cluster_review_add (review, CLUSTER_REVIEW_PENDING, should_restart (resource, is_upgraded) ? name : "", message);
}
