/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "postgresql-access.h"
#include "postgresql-altered.h"
#include "postgresql-collation.h"
#include "postgresql-driver.h"
#include "postgresql-files.h"
#include "postgresql-review.h"
#include "postgresql-rules.h"
#include "postgresql-server.h"
#include "postgresql-settings.h"
#include "postgresql-terms.h"
#include "postgresql-tls.h"
#include "postgresql-version.h"
#include "replica-file.h"

/* A rule that can never match has an error too, but also a type. Since version 16, the views name the file. */
#define ERROR_SQL(view, column)                                                                                        \
  "SELECT to_json(r)->>'file_name', line_number, coalesce(error, 'error') FROM " view " r WHERE " column " IS NULL"
/* Each database costs a connection. */
#define DATABASES_SQL                                                                                                  \
  "SELECT datname FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND NOT datistemplate ORDER BY oid LIMIT 100"
#define LIBRARIES_SQL "SELECT DISTINCT probin FROM pg_proc WHERE oid >= 16384 AND probin IS NOT NULL ORDER BY 1"

/* The lines of postmaster.pid. */
enum
{
  LOCK_PORT = 3,
  LOCK_SOCKET_DIRECTORY = 4,
  LOCK_STATUS = 7,
};

typedef struct
{
  PostgresqlServer *server;
  PostgresqlFiles *files;
  PGconn *connection; /* NULL if the server does not accept any */
} Site;

static void
site_clear (Site *site)
{
  g_clear_pointer (&site->connection, PQfinish);
  g_clear_pointer (&site->files, postgresql_files_free);
  replica_server_free (&site->server->base);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Site, site_clear)

/* Unlike the driver's locate, this also works while the files have an error. */
static gboolean
site_open (Site *site, ClusterResource *resource, GError **error)
{
  g_autofree char *instance = cluster_resource_dup_string (resource, "Instance");
  PostgresqlServer *server = (PostgresqlServer *) replica_server_new (&postgresql_driver, resource);

  site->server = server;
  replica_server_recall (&server->base);
  server->version = postgresql_version_choose (resource, error);
  if (server->version == 0)
    return FALSE;
  server->programs = g_strdup_printf ("/usr/lib/postgresql/%u/bin", server->version);
  server->own_config = g_strdup_printf (POSTGRESQL_ETC "%u/%s/postgresql.conf", server->version, instance);
  site->files = postgresql_files_read (server->own_config, POSTGRESQL_ETC, server->base.user);
  server->base.directory = g_strdup (postgresql_files_get (site->files, "data_directory", "/"));
  return TRUE;
}

static PGconn *
connect_to (const Site *site, const char *database)
{
  ReplicaServer *server = &site->server->base;
  g_autofree char *lock = replica_file_read (server->directory, "postmaster.pid", server->uid, NULL);
  g_auto (GStrv) lines = g_strsplit (lock != NULL ? lock : "", "\n", -1);
  g_autofree char *name = g_uri_escape_string (database, NULL, FALSE), *host = NULL, *uri = NULL;

  if (g_strv_length (lines) <= LOCK_STATUS || *lines[LOCK_SOCKET_DIRECTORY] != '/'
      || !g_regex_match_simple ("^(ready|standby)", lines[LOCK_STATUS], G_REGEX_RAW, 0))
    return NULL;
  host = g_uri_escape_string (lines[LOCK_SOCKET_DIRECTORY], NULL, FALSE);
  uri = g_strdup_printf ("postgresql://postgres@%s:%u/%s?application_name=cluster-server&client_encoding=UTF8&options="
                         "-csearch_path%%3Dpg_catalog%%20-clog_statement%%3Dnone%%20-crole%%3Dnone",
                         host, (guint) g_ascii_strtoull (lines[LOCK_PORT], NULL, 10), name);
  return postgresql_link_open (uri, server->uid, REPLICA_LOCAL_TIMEOUT_MS, server->ending, NULL);
}

/* Closes the connection after an error. */
static PGresult *
query (const Site *site, PGconn **connection, const char *sql)
{
  PGresult *result = *connection != NULL ? postgresql_link_query (*connection, sql, REPLICA_LOCAL_TIMEOUT_MS,
                                                                  site->server->base.ending, NULL)
                                         : NULL;

  if (result == NULL)
    g_clear_pointer (connection, PQfinish);
  return result;
}

static gboolean
check_view (Site *site, const char *sql, const char *path, GError **error)
{
  g_autoptr (PGresult) result = query (site, &site->connection, sql);

  if (PQntuples (result) == 0)
    return TRUE;
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, PQgetvalue (result, 0, 2));
  g_prefix_error (error, _ ("%s, line %u: "), PQgetisnull (result, 0, 0) ? path : PQgetvalue (result, 0, 0),
                  (guint) postgresql_link_get_number (result, 0, 1));
  return FALSE;
}

static gboolean
check_rules (Site *site, GError **error)
{
  const PostgresqlFiles *files = site->files;
  guint count = 0;

  if (files->access_error != NULL)
    {
      g_propagate_error (error, g_error_copy (files->access_error));
      return FALSE;
    }
  for (guint i = 0; i < files->files->len; i++)
    {
      const PostgresqlFile *file = files->files->pdata[i];

      if (file->kind == POSTGRESQL_FILE_ACCESS && !postgresql_rules_check_file (file->path, file->text, &count, error))
        return FALSE;
    }
  if (count > 0)
    return check_view (site, ERROR_SQL ("pg_hba_file_rules", "type"), files->hba_file, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _ ("%s has no rules"), files->hba_file);
  return FALSE;
}

static gboolean
check_ident (Site *site, GError **error)
{
  return check_view (site, ERROR_SQL ("pg_ident_file_mappings", "map_name"), site->files->ident_file, error);
}

static gboolean
check_settings (const Site *site, GError **error)
{
  g_autofree char *port = postgresql_server_read_setting (site->server, site->server->own_config, "port", error);
  const char *cause;

  if (port != NULL)
    return TRUE;
  /* The log's prefix has the time, so the finding would change with each review. */
  cause = strstr ((*error)->message, ":  ");
  if (cause != NULL)
    {
      G_GNUC_UNUSED g_autofree char *old = (*error)->message;
      g_autoptr (GRegex) prefix = g_regex_new ("\\d{4}-\\d\\d-\\d\\d [^[]*\\[\\d+] ", G_REGEX_RAW, 0, NULL);

      (*error)->message = g_regex_replace_literal (prefix, cause + 3, -1, 0, "", 0, NULL);
    }
  return FALSE;
}

/* Searches as PostgreSQL does. Returns the path at which a missing library is expected, or NULL if it exists. */
static char *
find_missing_library (const Site *site, const char *name, ClusterReview *review)
{
  g_autofree char *own = g_strdup_printf ("/usr/lib/postgresql/%u/lib", site->server->version);
  const char *search = strchr (name, '/') == NULL ? postgresql_files_get (site->files, "dynamic_library_path", "") : "";
  g_auto (GStrv) directories = g_strsplit (*search != '\0' ? search : "$libdir", ":", -1);
  g_autofree char *expected = NULL;

  for (guint i = 0; directories[i] != NULL; i++)
    {
      g_autoptr (GString) path = g_string_new (name);

      if (strchr (name, '/') == NULL)
        g_string_printf (path, "%s/%s", directories[i], name);
      g_string_replace (path, "$libdir", own, 1);
      if (!g_str_has_suffix (path->str, ".so") && !g_file_test (path->str, G_FILE_TEST_IS_REGULAR))
        g_string_append (path, ".so");
      if (!g_path_is_absolute (path->str))
        return NULL;
      cluster_review_watch_path (review, path->str);
      if (g_file_test (path->str, G_FILE_TEST_IS_REGULAR))
        return NULL;
      if (expected == NULL)
        expected = g_strdup (path->str);
    }
  /* Since version 18, an extension's library is also looked for in dynamic_library_path. */
  if (site->server->version >= 18 && g_str_has_prefix (name, "$libdir/") && strchr (name + 8, '/') == NULL)
    return find_missing_library (site, name + 8, review);
  return g_steal_pointer (&expected);
}

static void
review_preloads (const Site *site, ClusterReview *review)
{
  static const char *const lists[] = { "shared_preload_libraries", "session_preload_libraries", "archive_library" };

  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      g_auto (GStrv) names = g_strsplit (postgresql_files_get (site->files, lists[i], ""), ",", -1);

      for (guint j = 0; names[j] != NULL; j++)
        {
          const char *name = g_strstrip (g_strdelimit (names[j], "\"", ' '));
          g_autofree char *path = *name != '\0' ? find_missing_library (site, name, review) : NULL;

          if (path != NULL)
            cluster_review_add_obstacle (review, _ ("%s needs the missing library %s; install its package"), lists[i],
                                         path);
        }
    }
}

/* @seen has the libraries that other databases use. */
static void
review_extensions (const Site *site, PGconn **connection, const char *database, GHashTable *seen, ClusterReview *review)
{
  g_autoptr (PGresult) libraries = query (site, connection, LIBRARIES_SQL);

  for (int i = 0; i < PQntuples (libraries); i++)
    {
      const char *name = PQgetvalue (libraries, i, 0);
      g_autofree char *path =
        g_hash_table_add (seen, g_strdup (name)) ? find_missing_library (site, name, review) : NULL;

      if (path != NULL)
        cluster_review_add_warning (
          review, _ ("the library %s is missing, so its functions fail in database “%s”; install its package"), path,
          database);
    }
}

static void
review_collations (const Site *site, PGconn **connection, const char *sql, GPtrArray *findings)
{
  g_autoptr (PGresult) result = query (site, connection, sql);

  postgresql_collation_collect (result, findings);
}

/* A refused login would be logged at every review, so this leaves out a server that asks postgres for a password. */
static void
review_databases (Site *site, ClusterReview *review)
{
  const PostgresqlFile *rules = postgresql_files_find (site->files, site->files->hba_file);
  g_autoptr (PGresult) databases = query (site, &site->connection, DATABASES_SQL);
  g_autoptr (GHashTable) seen = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) collations = g_ptr_array_new_with_free_func (g_free);

  review_collations (site, &site->connection, POSTGRESQL_DEFAULT_COLLATIONS_SQL, collations);
  for (int row = 0; row < PQntuples (databases); row++)
    {
      const char *database = PQgetvalue (databases, row, 0);
      gboolean is_own = g_str_equal (database, "postgres");
      gboolean is_open = rules != NULL && strstr (rules->text, POSTGRESQL_PEER_LINE) == NULL;
      g_autoptr (PGconn) other = is_open && !is_own ? connect_to (site, database) : NULL;
      PGconn **connection = is_own ? &site->connection : &other;

      review_extensions (site, connection, database, seen, review);
      review_collations (site, connection, POSTGRESQL_USED_COLLATIONS_SQL, collations);
    }
  postgresql_collation_report (collations, review);
}

static void
review_tls_file (const Site *site, const char *setting, const char *fallback, ClusterReview *review)
{
  ReplicaServer *server = &site->server->base;
  const char *name = postgresql_files_get (site->files, setting, fallback);
  g_autofree char *path = g_canonicalize_filename (name, server->directory), *text = NULL;
  g_autoptr (GError) error = NULL;
  struct stat status;

  /* A file in the data directory arrives with the copy. */
  if (*name == '\0' || (!g_path_is_absolute (name) && !replica_file_exists (server->directory, "PG_VERSION")))
    return;
  cluster_review_watch_path (review, path);
  text = site_file_read (path, server->user, &status, &error);
  if (text == NULL)
    cluster_review_add_obstacle (review, "%s: %s", setting, error->message);
  else if (g_str_equal (setting, "ssl_key_file") && (status.st_mode & (status.st_uid == 0 ? 0037 : 0077)) != 0)
    cluster_review_add_obstacle (review, _ ("other users have access to the key %s; run: chmod %s %s"), path,
                                 status.st_uid == 0 ? "640" : "600", path);
}

static void
review_tls (const Site *site, ClusterReview *review)
{
  if (!postgresql_tls_needs_certificate (site->server, site->files))
    {
      review_tls_file (site, "ssl_cert_file", "server.crt", review);
      review_tls_file (site, "ssl_key_file", "server.key", review);
    }
  review_tls_file (site, "ssl_ca_file", "", review);
  review_tls_file (site, "ssl_crl_file", "", review);
}

static void
add_finding (ClusterReview *review, gboolean is_obstacle, GError **error)
{
  if (is_obstacle)
    cluster_review_add_obstacle (review, "%s", (*error)->message);
  else
    cluster_review_add_warning (review, "%s", (*error)->message);
  g_clear_error (error);
}

void
postgresql_review_run (ClusterResource *resource, ClusterReview *review)
{
  g_auto (Site) site = { 0 };
  g_autoptr (GError) error = NULL;
  g_autoptr (GTree) altered = NULL;

  /* Without the recorded version, the files are not listed and would seem to be missing. */
  if (!site_open (&site, resource, &error) && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND)
      && !g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    cluster_review_set_unknown (review, error->message);
  if (error != NULL || cluster_review_may_lack_storage (review))
    return;
  site.connection = connect_to (&site, "postgres");
  altered = postgresql_altered_read (&site.server->base, site.files);
  postgresql_settings_add_property (resource, site.files);
  postgresql_terms_review (site.server, review);
  /* A running instance reports this error itself. */
  if (!cluster_review_is_running (review) && !check_settings (&site, &error))
    add_finding (review, TRUE, &error);
  if (!check_rules (&site, &error))
    add_finding (review, TRUE, &error);
  if (!check_ident (&site, &error))
    add_finding (review, FALSE, &error);
  review_tls (&site, review);
  review_preloads (&site, review);
  if (site.connection != NULL)
    postgresql_altered_review (&site.server->base, altered, review);
  review_databases (&site, review);
  for (guint i = 0; i < site.files->unread->len; i++)
    cluster_review_watch_path (review, site.files->unread->pdata[i]);
}

/* A sync writes as root, and postgres can include any path. So it gets only the files that postgres could write. */
GVariant *
postgresql_review_list_files (ClusterResource *resource)
{
  GVariantBuilder paths, mentions;
  g_autofree char *package = NULL;
  const PostgresqlFile *rules;
  g_auto (Site) site = { 0 };

  if (!site_open (&site, resource, NULL))
    return NULL;
  rules = postgresql_files_find (site.files, site.files->hba_file);
  package = g_strdup_printf ("postgresql-%u", site.server->version);
  g_variant_builder_init (&paths, G_VARIANT_TYPE_STRING_ARRAY);
  g_variant_builder_init (&mentions, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < site.files->files->len + site.files->unread->len; i++)
    {
      GPtrArray *files = site.files->files;
      const char *path =
        i < files->len ? ((PostgresqlFile *) files->pdata[i])->path : site.files->unread->pdata[i - files->len];
      g_autofree char *valid = g_utf8_make_valid (path, -1);

      g_variant_builder_add (g_str_has_prefix (path, POSTGRESQL_ETC) ? &paths : &mentions, "s", valid);
    }
  return g_variant_new_parsed (
    "{'paths': %v, 'mentions': %v, 'directory': <%s>, 'node-lines': <%s>, 'packages': <[%s]>, 'provisional': <%b>}",
    g_variant_builder_end (&paths), g_variant_builder_end (&mentions), POSTGRESQL_ETC,
    POSTGRESQL_NODE_LINES (POSTGRESQL_NODE_SETTINGS), package,
    rules != NULL && strstr (rules->text, POSTGRESQL_MARK) == NULL);
}

gboolean
postgresql_review_reload (ClusterResource *resource, GError **error)
{
  g_auto (Site) site = { 0 };
  g_autoptr (GError) problem = NULL;
  g_autoptr (PGresult) result = NULL;

  if (!site_open (&site, resource, error))
    return FALSE;
  site.connection = connect_to (&site, "postgres");
  if (!check_settings (&site, &problem) || !check_rules (&site, &problem) || !check_ident (&site, &problem))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  result = query (&site, &site.connection, "SELECT pg_reload_conf()");
  if (result == NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _ ("PostgreSQL does not respond"));
  return result != NULL;
}
