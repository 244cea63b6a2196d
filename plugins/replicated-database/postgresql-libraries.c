/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <gnu/libc-version.h>
#include <signal.h>

#include "cluster-resource-attributes.h"
#include "postgresql-access.h"
#include "postgresql-libraries.h"

/* The pause after a search that has found no use of a library, at least and as a multiple of the time that it took. */
#define SEARCH_PAUSE (5 * G_TIME_SPAN_SECOND)
#define SEARCH_PAUSE_FACTOR 50

/* The server may have other libraries than the module, so it is asked. The version of a language's rules includes that
 * of the CLDR. */
#define VERSIONS_SQL                                                                                                   \
  "SELECT coalesce((SELECT pg_collation_actual_version(oid) FROM pg_collation "                                        \
  "WHERE collprovider = 'c' AND collversion IS NOT NULL LIMIT 1), "                                                    \
  "(SELECT max(pg_database_collation_actual_version(oid)) FROM pg_database WHERE datlocprovider = 'c')), "             \
  "(SELECT max(pg_collation_actual_version(oid)) FROM pg_collation WHERE collname = 'de-x-icu')"
#define DATABASES_SQL                                                                                                  \
  "SELECT datname, datlocprovider = '%c' AND pg_database_collation_actual_version(oid) IS NOT NULL "                   \
  "FROM pg_database WHERE datallowconn AND datconnlimit <> -2 ORDER BY 2 DESC"
/* pg_depend leaves out the built-in collations. */
#define USED_SQL                                                                                                       \
  "SELECT EXISTS (SELECT FROM pg_collation WHERE collprovider = '%c' AND collversion IS NOT NULL AND oid IN "          \
  "(SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass "                                       \
  "UNION SELECT unnest(indcollation::oid[]) FROM pg_index))"
#define END_CLIENTS_SQL                                                                                                \
  "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE backend_type = 'client backend' "               \
  "AND pid <> pg_backend_pid() AND usename <> '" REPLICA_USER                                                          \
  "' AND (client_addr IS NOT NULL OR usename <> 'postgres')"

/* In the order of the columns of VERSIONS_SQL. */
static const struct
{
  const char *name;
  char provider;
} libraries[] = { { "libc", 'c' }, { "ICU", 'i' } };

/* The versions are separated by a slash. */
static char *
read_versions (PostgresqlServer *self)
{
  g_autoptr (PGresult) result = postgresql_server_query (self, NULL, VERSIONS_SQL, NULL);

  if (result == NULL)
    return NULL;
  return g_strconcat (PQgetisnull (result, 0, 0) ? gnu_get_libc_version () : PQgetvalue (result, 0, 0), "/",
                      PQgetvalue (result, 0, 1), NULL);
}

/* A database that cannot be examined may use the library. */
static gboolean
is_used_in (PostgresqlServer *self, const char *database, char provider)
{
  ReplicaServer *server = &self->base;
  g_autofree char *host = g_uri_escape_string (self->socket_directory, NULL, FALSE);
  g_autofree char *name = g_uri_escape_string (database, NULL, FALSE);
  g_autofree char *uri = g_strdup_printf ("postgresql://postgres@%s:%u/%s?application_name=cluster-server&options="
                                          "-csearch_path%%3Dpg_catalog%%20-clog_statement%%3Dnone%%20-crole%%3Dnone",
                                          host, server->port, name);
  g_autofree char *sql = g_strdup_printf (USED_SQL, provider);
  g_autoptr (PGconn) link = postgresql_link_open (uri, server->uid, REPLICA_LOCAL_TIMEOUT_MS, server->ending, NULL);
  g_autoptr (PGresult) result =
    link != NULL ? postgresql_link_query (link, sql, REPLICA_LOCAL_TIMEOUT_MS, server->ending, NULL) : NULL;

  return result == NULL || postgresql_link_is_true (result, 0, 0);
}

static gboolean
is_used (PostgresqlServer *self, char provider)
{
  g_autofree char *sql = g_strdup_printf (DATABASES_SQL, provider);
  g_autoptr (PGresult) databases = postgresql_server_query (self, NULL, sql, NULL);

  for (int row = 0; row < PQntuples (databases); row++)
    if (postgresql_link_is_true (databases, row, 1) || is_used_in (self, PQgetvalue (databases, row, 0), provider))
      return TRUE;
  return databases == NULL;
}

static char *
find_difference (PostgresqlServer *self, const char *published)
{
  g_auto (GStrv) own = g_strsplit (self->libraries != NULL ? self->libraries : "", "/", -1),
                 theirs = g_strsplit (published, "/", -1);

  for (guint i = 0; i < G_N_ELEMENTS (libraries) && own[i] != NULL && theirs[i] != NULL; i++)
    if (!g_str_equal (own[i], theirs[i]) && is_used (self, libraries[i].provider))
      return g_strdup_printf (_ ("%s has collation version %.20s of %s, and the primary has %.20s"),
                              cluster_resource_get_node_name (self->base.resource), own[i], libraries[i].name,
                              theirs[i]);
  return NULL;
}

static void
set_difference (PostgresqlServer *self, char *difference)
{
  g_free (self->difference);
  self->base.other_collation = self->difference = difference;
  if (postgresql_access_update_hba (self))
    cluster_process_signal (self->base.process, SIGHUP);
}

static void
compare (PostgresqlServer *self, const char *published)
{
  gint64 began = g_get_monotonic_time ();

  if (g_strcmp0 (published, self->compared_libraries) == 0 && (self->difference != NULL || began < self->compare_at))
    return;
  g_free (self->compared_libraries);
  self->compared_libraries = g_strdup (published);
  set_difference (self, find_difference (self, published));
  self->compare_at = began + MAX (SEARCH_PAUSE, (g_get_monotonic_time () - began) * SEARCH_PAUSE_FACTOR);
}

void
postgresql_libraries_compare (PostgresqlServer *self, gboolean is_primary)
{
  ClusterResource *resource = self->base.resource;
  g_autofree char *id = replica_server_dup_id (&self->base), *published = NULL;
  g_autofree char *name = g_strconcat ("replication-", id, "-collations", NULL);

  if (self->libraries == NULL)
    {
      self->libraries = read_versions (self);
      g_clear_pointer (&self->compared_libraries, g_free);
    }
  if (is_primary)
    compare (self, "");
  if (self->libraries == NULL
      || !cluster_resource_get_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, name, &published, NULL))
    return;
  if (!is_primary)
    compare (self, published != NULL ? published : "");
  else if (g_strcmp0 (published, self->libraries) != 0)
    cluster_resource_set_attribute (resource, CLUSTER_ATTRIBUTE_CLUSTER, name, self->libraries,
                                    CLUSTER_ATTRIBUTE_PERMANENT, NULL);
  if (self->difference != NULL)
    postgresql_server_execute (self, NULL, END_CLIENTS_SQL, NULL);
}
