/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-resource-attributes.h"
#include "cluster-review-private.h"
#include "postgresql-version.h"
#include "replica-file.h"

#define VERSION_MAX 99
/* pg_upgradecluster writes this into the old start.conf, once it has succeeded. */
#define UPGRADED_TEXT "was upgraded"

/* The value of the attribute is "VERSION PORT INSTANCE". Both numbers are 0 if nothing is recorded. */
typedef struct
{
  guint version;
  guint port;
} Recorded;

static char *
name_attribute (ClusterResource *resource)
{
  g_autofree char *id = replica_server_dup_resource_id (resource);

  return g_strconcat ("replication-", id, "-version", NULL);
}

static gboolean
fetch_recorded (ClusterResource *resource, Recorded *recorded, GError **error)
{
  g_autofree char *name = name_attribute (resource);
  g_autofree char *instance = cluster_resource_dup_string (resource, "Instance");
  g_autofree char *text = NULL;
  g_auto (GStrv) words = NULL;
  guint64 version, port;

  *recorded = (Recorded){ 0 };
  if (!cluster_resource_get_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, name, &text, error))
    return FALSE;
  words = g_strsplit (text != NULL ? text : "", " ", -1);
  if (g_strv_length (words) >= 3 && g_str_equal (words[2], instance)
      && g_ascii_string_to_unsigned (words[0], 10, POSTGRESQL_VERSION_MIN, VERSION_MAX, &version, NULL)
      && g_ascii_string_to_unsigned (words[1], 10, 1, G_MAXUINT16, &port, NULL))
    *recorded = (Recorded){ (guint) version, (guint) port };
  return TRUE;
}

static char *
read_instance_file (guint version, const char *instance, const char *name)
{
  g_autofree char *directory = postgresql_version_dup_directory (version, instance);
  GStatBuf status;
  char *text = g_stat (directory, &status) == 0 ? replica_file_read (directory, name, status.st_uid, NULL) : NULL;

  return text != NULL ? text : g_strdup ("");
}

/* When the cluster last ran a server in the instance, or 0. Debian's tools keep the directory in postgresql.conf. */
static guint64
find_last_use (guint version, const char *instance)
{
  g_autofree char *config = read_instance_file (version, instance, "postgresql.conf");
  g_autoptr (GRegex) regex = g_regex_new ("(?s:.*)^\\h*data_directory\\h*=?\\h*'([^'\\n]+)'",
                                          G_REGEX_MULTILINE | G_REGEX_RAW | G_REGEX_ANCHORED, 0, NULL);
  g_autoptr (GMatchInfo) match = NULL;
  g_autofree char *directory = g_regex_match (regex, config, 0, &match)
                                 ? g_match_info_fetch (match, 1)
                                 : g_strdup_printf ("/var/lib/postgresql/%u/%s", version, instance);
  g_autofree char *marker = g_build_filename (directory, REPLICA_MARKER_FILE, NULL);

  return replica_file_get_time (marker);
}

static gboolean
was_upgraded (guint version, const char *instance)
{
  g_autofree char *start = read_instance_file (version, instance, "start.conf");

  return strstr (start, UPGRADED_TEXT) != NULL;
}

static guint
choose (ClusterResource *resource, const Recorded *recorded, gboolean may_change, GError **error)
{
  g_autofree char *instance = cluster_resource_dup_string (resource, "Instance");
  guint wanted = (guint) cluster_resource_get_integer (resource, "Version");

  if (recorded->version == 0)
    return postgresql_version_find (instance, wanted, error);
  return may_change && wanted != 0 ? wanted : recorded->version;
}

/* Debian gives each new instance the next free port, and pg_upgradecluster gives that port to the old instance. */
static gboolean
provide_instance (ReplicaServer *server, const char *instance, guint port, GError **error)
{
  g_autofree char *version = g_strdup_printf ("%u", server->version);
  g_autofree char *number = g_strdup_printf ("%u", port);

  if (!postgresql_version_check_installed (server->version, error))
    return FALSE;
  if (!postgresql_version_has_instance (server->version, instance)
      && !replica_server_call (server, NULL,
                               CLUSTER_ARGV ("pg_createcluster", "--start-conf=manual", version, instance), error))
    return FALSE;
  return (find_last_use (server->version, instance) != 0 && !was_upgraded (server->version, instance))
         || replica_server_call (server, server->user,
                                 CLUSTER_ARGV ("pg_conftool", version, instance, "set", "port", number), error);
}

char *
postgresql_version_dup_directory (guint version, const char *instance)
{
  return g_strdup_printf ("/etc/postgresql/%u/%s", version, instance);
}

gboolean
postgresql_version_has_instance (guint version, const char *instance)
{
  g_autofree char *directory = postgresql_version_dup_directory (version, instance);

  return replica_file_exists (directory, "postgresql.conf");
}

gboolean
postgresql_version_check_installed (guint version, GError **error)
{
  g_autofree char *program = g_strdup_printf ("/usr/lib/postgresql/%u/bin/postgres", version);

  if (g_file_test (program, G_FILE_TEST_IS_EXECUTABLE))
    return TRUE;
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
    _ (
      "PostgreSQL %u is not installed on this node. Install the package postgresql-%u, from the PostgreSQL project's apt repository if this Debian release has another version"),
    version, version);
  return FALSE;
}

/* Guessing between two versions could start the wrong data after an upgrade. */
guint
postgresql_version_find (const char *instance, guint wanted, GError **error)
{
  guint count = 0, version = 0;
  guint64 last_use = 0;

  for (guint i = POSTGRESQL_VERSION_MIN; i <= VERSION_MAX; i++)
    if ((wanted == 0 || wanted == i) && postgresql_version_has_instance (i, instance))
      {
        guint64 use = find_last_use (i, instance);

        count++;
        version = use >= last_use ? i : version;
        last_use = MAX (last_use, use);
      }
  if (count == 1 || last_use != 0)
    return version;
  if (count == 0)
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND,
      _ (
        "PostgreSQL instance “%s” was not found in /etc/postgresql, or its version is wrong. Install PostgreSQL %d or later, or create the instance with pg_createcluster"),
      instance, POSTGRESQL_VERSION_MIN);
  else
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("Several versions of PostgreSQL have an instance “%s”. Choose one with the property Version"),
                 instance);
  return 0;
}

guint
postgresql_version_choose (ClusterResource *resource, GError **error)
{
  Recorded recorded;

  return fetch_recorded (resource, &recorded, error) ? choose (resource, &recorded, FALSE, error) : 0;
}

gboolean
postgresql_version_record (ReplicaServer *server, GError **error)
{
  g_autofree char *name = name_attribute (server->resource);
  g_autofree char *instance = cluster_resource_dup_string (server->resource, "Instance");
  g_autofree char *text = g_strdup_printf ("%u %u %s", server->version, server->port, instance);

  return cluster_resource_set_attribute (server->resource, CLUSTER_ATTRIBUTE_CLUSTER, name, text,
                                         CLUSTER_ATTRIBUTE_PERMANENT, error);
}

gboolean
postgresql_version_adopt (ReplicaServer *server, gboolean may_change, gboolean *is_upgraded, GError **error)
{
  g_autofree char *instance = cluster_resource_dup_string (server->resource, "Instance");
  Recorded recorded;

  if (!fetch_recorded (server->resource, &recorded, error))
    return FALSE;
  server->version = choose (server->resource, &recorded, may_change, error);
  *is_upgraded = server->version > recorded.version && was_upgraded (recorded.version, instance);
  return server->version != 0 && (recorded.version == 0 || provide_instance (server, instance, recorded.port, error));
}

void
postgresql_version_review (ClusterResource *resource, ClusterReview *review)
{
  guint wanted = (guint) cluster_resource_get_integer (resource, "Version");
  const char *name = cluster_resource_get_name (resource);
  Recorded recorded;

  if (wanted == 0 || !fetch_recorded (resource, &recorded, NULL) || recorded.version == 0 || recorded.version == wanted)
    return;
  cluster_review_add_warning (
    review,
    _ (
      "Version is %u, but the database has not been upgraded from PostgreSQL %u. To upgrade it, take the group offline and run: cluster resource control %s prepare-upgrade"),
    wanted, recorded.version, name);
  cluster_review_add_remedy (review, g_variant_new_parsed ("{'action': <'control'>, 'control': <'prepare-upgrade'>}"));
}
