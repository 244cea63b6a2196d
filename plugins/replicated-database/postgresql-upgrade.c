/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "postgresql-upgrade.h"
#include "postgresql-version.h"
#include "replica-file.h"
#include "replica-stray.h"

#define STOP_MS 10000

static gboolean
inspect_target (ReplicaServer *target, gboolean *has_data, GError **error)
{
  if (!replica_server_locate (target, error))
    return FALSE;
  *has_data = replica_file_exists (target->directory, REPLICA_MARKER_FILE) || replica_stray_has_other_owner (target);
  if (*has_data)
    return TRUE;
  if (!replica_stray_stop (target, STOP_MS, NULL, error))
    return FALSE;
  replica_server_examine (target);
  return target->driver->inspect (target, has_data, error);
}

/* The package of Debian 12 creates an empty instance. One with data may be an earlier trial, which lacks later commits.
 */
static gboolean
drop_empty_target (ReplicaServer *server, guint version, const char *instance, GError **error)
{
  ReplicaServer *target = replica_server_new (server->driver, server->resource);
  g_autofree char *number = g_strdup_printf ("%u", version);
  gboolean has_data = TRUE, is_known;

  target->version = version;
  is_known = inspect_target (target, &has_data, error);
  replica_server_free (target);
  if (is_known && has_data)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS,
      _ (
        "The instance “%s” of PostgreSQL %u already has data, so the database cannot be upgraded into it. If you do not need that data, run: pg_dropcluster %u %s"),
      instance, version, version, instance);
  return is_known && !has_data
         && replica_server_call (server, NULL, CLUSTER_ARGV ("pg_dropcluster", number, instance), error);
}

char *
postgresql_upgrade_prepare (ReplicaServer *server, GError **error)
{
  g_autofree char *instance = cluster_resource_dup_string (server->resource, "Instance");
  g_autofree char *directory = postgresql_version_dup_directory (server->version, instance);
  guint wanted = (guint) cluster_resource_get_integer (server->resource, "Version");

  if (wanted <= server->version)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
        _ (
          "The database has PostgreSQL %u, and no later version is chosen. First run: cluster resource set %s Version=NUMBER"),
        server->version, cluster_resource_get_name (server->resource));
      return NULL;
    }
  /* start.conf must not keep the note of an earlier pg_upgradecluster. */
  if (!postgresql_version_check_installed (wanted, error) || !postgresql_version_record (server, error)
      || (postgresql_version_has_instance (wanted, instance) && !drop_empty_target (server, wanted, instance, error))
      || !replica_file_write (directory, "start.conf", "manual\n", server->uid, server->gid, error)
      || !replica_file_remove (server->directory, "standby.signal", server->uid, error))
    return NULL;
  return g_strdup_printf ("pg_upgradecluster -v %u -m upgrade %u %s", wanted, server->version, instance);
}
