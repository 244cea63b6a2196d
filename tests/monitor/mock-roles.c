/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-resource.h"

/*
 * A promotable and migratable type for tests. Each call appends its name to the file Trace. The file TRACE.role holds
 * the role while the resource runs. The property Fault, such as `promote-hangs`, makes one entry point misbehave.
 */

static char *
dup_path (ClusterResource *resource, const char *suffix)
{
  g_autofree char *path = cluster_resource_dup_string (resource, "Trace");

  return g_strconcat (path, suffix, NULL);
}

static void
trace (ClusterResource *resource, const char *line)
{
  g_autofree char *path = dup_path (resource, "");
  FILE *file = fopen (path, "ae");

  if (file == NULL || fprintf (file, "%s\n", line) < 0 || fclose (file) != 0)
    abort ();
}

static gboolean
has_fault (ClusterResource *resource, const char *call, const char *way)
{
  g_autofree char *fault = cluster_resource_dup_string (resource, "Fault");
  g_autofree char *wanted = g_strconcat (call, "-", way, NULL);

  return g_strcmp0 (fault, wanted) == 0;
}

/* Waits until the test creates TRACE.go, or the call is cancelled. */
static void
wait_for_test (ClusterResource *resource, gboolean makes_progress)
{
  g_autofree char *path = dup_path (resource, ".go");

  for (guint step = 1; !g_file_test (path, G_FILE_TEST_EXISTS) && !cluster_resource_is_cancelled (resource); step++)
    {
      if (makes_progress)
        cluster_resource_report (resource, step, "step %u", step);
      if (step == 450)
        trace (resource, "has waited long");
      g_usleep (10000);
    }
}

/* @new_role: (nullable): the role after success */
static ClusterResourceResult
act (ClusterResource *resource, const char *call, const char *new_role, GError **error)
{
  g_autofree char *path = dup_path (resource, ".role");

  trace (resource, call);
  if (has_fault (resource, call, "exits"))
    _exit (1);
  while (has_fault (resource, call, "deadlocks"))
    pause ();
  if (has_fault (resource, call, "hangs") || has_fault (resource, call, "works"))
    wait_for_test (resource, has_fault (resource, call, "works"));
  if (has_fault (resource, call, "fails") || has_fault (resource, call, "refuses")
      || cluster_resource_is_cancelled (resource))
    {
      g_set_error (error, G_IO_ERROR, G_IO_ERROR_FAILED, "mock %s says no", call);
      return has_fault (resource, call, "refuses") ? CLUSTER_RESOURCE_NOT_ON_THIS_NODE : CLUSTER_RESOURCE_FAILED;
    }
  if (new_role != NULL && !g_file_set_contents (path, new_role, -1, error))
    return CLUSTER_RESOURCE_FAILED;
  return CLUSTER_RESOURCE_DONE;
}

static gpointer
mock_open (ClusterResource *resource, GError **error)
{
  return resource;
}

static ClusterResourceResult
mock_online (ClusterResource *resource, GError **error)
{
  const char *role = has_fault (resource, "online", "promotes") ? "primary" : "replica";

  return act (resource, "online", cluster_resource_was_found (resource) ? NULL : role, error);
}

static ClusterResourceResult
mock_offline (ClusterResource *resource, GError **error)
{
  return act (resource, "offline", "", error);
}

static void
mock_terminate (ClusterResource *resource)
{
  g_autofree char *path = dup_path (resource, ".role");

  trace (resource, "terminate");
  g_unlink (path);
}

static gboolean
mock_is_alive (ClusterResource *resource, GError **error)
{
  return act (resource, "is_alive", NULL, error) == CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
mock_promote (ClusterResource *resource, GError **error)
{
  if (has_fault (resource, "promote", "hurries"))
    cluster_resource_set_check_interval (resource, 50);
  return act (resource, "promote", "primary", error);
}

static ClusterResourceResult
mock_demote (ClusterResource *resource, GError **error)
{
  return act (resource, "demote", "replica", error);
}

static ClusterResourceResult
mock_notify (ClusterResource *resource, ClusterNotifyPhase phase, ClusterNotifyAction action, GError **error)
{
  g_auto (GStrv) nodes = cluster_resource_dup_nodes (resource, CLUSTER_NODES_PROMOTING);
  g_autofree char *list = g_strjoinv (",", nodes);
  g_autofree char *line = g_strdup_printf ("%s-promote %s", phase == CLUSTER_NOTIFY_PRE ? "pre" : "post", list);

  if (action == CLUSTER_NOTIFY_PROMOTE)
    trace (resource, line);
  return act (resource, "notify", NULL, error);
}

static ClusterRole
mock_role (ClusterResource *resource, GError **error)
{
  g_autofree char *path = dup_path (resource, ".role");
  g_autofree char *role = NULL;

  if (!g_file_get_contents (path, &role, NULL, error) || *role == '\0')
    return CLUSTER_ROLE_UNKNOWN;
  return g_str_equal (role, "primary") ? CLUSTER_ROLE_PRIMARY : CLUSTER_ROLE_REPLICA;
}

static ClusterProbeResult
mock_probe (ClusterResource *resource, char **finding, GError **error)
{
  if ((has_fault (resource, "probe", "hangs") || has_fault (resource, "probe", "exits"))
      && act (resource, "probe", NULL, error) != CLUSTER_RESOURCE_DONE)
    return CLUSTER_PROBE_UNKNOWN;
  return mock_role (resource, NULL) != CLUSTER_ROLE_UNKNOWN ? CLUSTER_PROBE_RUNNING : CLUSTER_PROBE_STOPPED;
}

static ClusterResourceResult
mock_migrate_to (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  cluster_resource_signal_failure (resource, "the copy has paused");
  cluster_resource_set_migration_percent (resource, 40);
  return act (resource, "migrate_to", "", error);
}

static ClusterResourceResult
mock_migrate_from (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  return act (resource, "migrate_from", "replica", error);
}

static ClusterCopyState
mock_migrate_settle (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  g_autofree char *path = dup_path (resource, ".role");
  g_autofree char *role = NULL;

  if (!g_file_get_contents (path, &role, NULL, NULL) || *role == '\0')
    return CLUSTER_COPY_ABSENT;
  return g_str_equal (role, "paused") ? CLUSTER_COPY_PAUSED : CLUSTER_COPY_RUNNING;
}

const ClusterResourceTable *
cluster_resource_startup (const char *type_name, guint abi_min, guint abi_max, GError **error)
{
  static const ClusterResourceTable table = {
    .abi = CLUSTER_RESOURCE_ABI,
    .size = sizeof (ClusterResourceTable),
    .type_name = "roles",
    .is_alive_poll_ms = 3600000,
    .open = mock_open,
    .online = mock_online,
    .offline = mock_offline,
    .terminate = mock_terminate,
    .is_alive = mock_is_alive,
    .probe = mock_probe,
    .promote = mock_promote,
    .demote = mock_demote,
    .notify = mock_notify,
    .role = mock_role,
    .migrate_to = mock_migrate_to,
    .migrate_from = mock_migrate_from,
    .migrate_settle = mock_migrate_settle,
  };

  return &table;
}
