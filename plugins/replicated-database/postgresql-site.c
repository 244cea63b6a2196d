/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>
#include <stdint.h>

#include "cluster-resource-health.h"
#include "postgresql-clients.h"
#include "postgresql-files.h"
#include "postgresql-settings.h"
#include "postgresql-site.h"
#include "postgresql-tls.h"
#include "replica-file.h"
#include "site-network.h"

#define ENTRIES_SQL                                                                                                    \
  "SELECT coalesce(name, 'error'), setting FROM pg_file_settings WHERE name IS NULL OR "                               \
  "(sourcefile <> current_setting('config_file') AND sourcefile !~ '/(postgresql.auto|cluster-server).conf$') "        \
  "ORDER BY seqno"
#define TLS_FILES_SQL                                                                                                  \
  "SELECT current_setting('ssl_' || name) FROM unnest('{cert_file,key_file,ca_file,crl_file,crl_dir}'::text[]) name"
#define CERTIFICATE_SQL "SELECT current_setting('ssl_cert_file') WHERE current_setting('ssl')::bool"
#define PID_FILE_SQL "SELECT path FROM current_setting('external_pid_file') path WHERE path ~ '^/'"

char *
postgresql_site_dup_config (PostgresqlServer *self)
{
  return self->uses_saved_site ? g_build_filename (self->base.run_directory, POSTGRESQL_SAVED_FILE, NULL)
                               : g_strdup (self->own_config);
}

void
postgresql_site_check (PostgresqlServer *self)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *port = postgresql_server_read_setting (self, self->own_config, "port", &error);
  gboolean was_bad = self->uses_saved_site;

  if (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return;
  self->uses_saved_site = port == NULL && replica_file_exists (self->base.run_directory, POSTGRESQL_SAVED_FILE);
  if (self->uses_saved_site == was_bad)
    return;
  g_prefix_error_literal (&error, _ ("The last good configuration is in use, and the resource cannot restart: "));
  replica_server_show (&self->base, "configuration", error != NULL ? error->message : NULL);
  cluster_resource_set_degraded (self->base.resource, "configuration", error != NULL ? error->message : NULL, NULL);
  if (error != NULL)
    cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING, "%s", error->message);
}

gboolean
postgresql_site_read_network (PostgresqlServer *self, GError **error)
{
  g_autoptr (PostgresqlFiles) files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, self->base.user);
  g_auto (GStrv) names = NULL;
  const char *list;

  /* An editor may have emptied the file to write it again. */
  if (self->base.served != NULL && (self->uses_saved_site || g_hash_table_size (files->settings) == 0))
    return TRUE;
  postgresql_files_add_altered (files);
  postgresql_settings_add_property (self->base.resource, files);
  list = postgresql_clients_stay_wide (self) ? "*" : postgresql_files_get (files, "listen_addresses", "localhost");
  if (g_strcmp0 (list, self->listen_addresses) != 0)
    {
      names = g_strsplit_set (list, ", \t\"", -1);
      g_free (self->listen_addresses);
      g_strfreev (self->base.served);
      self->listen_addresses = g_strdup (list);
      self->base.served = site_network_resolve ((const char *const *) names);
    }
  return postgresql_tls_prepare (self, files, error);
}

gboolean
postgresql_site_has_altered_addresses (PostgresqlServer *self)
{
  g_autofree char *text = replica_file_read (self->base.directory, POSTGRESQL_AUTO_FILE, self->base.uid, NULL);

  return text != NULL
         && g_regex_match_simple ("^\\h*listen_addresses\\b(?! = '\\*')", text,
                                  G_REGEX_RAW | G_REGEX_MULTILINE | G_REGEX_CASELESS, 0);
}

/* The ctime also changes when a file is replaced by an older one, or becomes readable. */
static void
append_stamp (PostgresqlServer *self, GString *stamps, const char *name)
{
  g_autofree char *path = g_canonicalize_filename (name, self->base.directory);
  struct stat status;

  if (*name != '\0' && stat (path, &status) == 0)
    g_string_append_printf (stamps, "%ju %jd.%ld\n", (uintmax_t) status.st_ino, (intmax_t) status.st_ctim.tv_sec,
                            status.st_ctim.tv_nsec);
}

static char **
list_access_files (PostgresqlServer *self)
{
  g_autoptr (PostgresqlFiles) files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, self->base.user);
  g_autoptr (GStrvBuilder) paths = g_strv_builder_new ();

  g_strv_builder_add_many (paths, self->hba_file, self->ident_file, NULL);
  for (guint i = 0; i < files->files->len; i++)
    if (((PostgresqlFile *) files->files->pdata[i])->kind != POSTGRESQL_FILE_SETTINGS)
      g_strv_builder_add (paths, ((PostgresqlFile *) files->files->pdata[i])->path);
  for (guint i = 0; i < files->directories->len; i++)
    g_strv_builder_add (paths, files->directories->pdata[i]);
  for (guint i = 0; i < files->unread->len; i++)
    g_strv_builder_add (paths, files->unread->pdata[i]);
  return g_strv_builder_end (paths);
}

void
postgresql_site_follow_access (PostgresqlServer *self)
{
  g_autoptr (PGresult) tls_files = postgresql_server_query (self, NULL, TLS_FILES_SQL, NULL);
  g_autoptr (GString) stamps = g_string_new (NULL);

  for (int row = 0; row < PQntuples (tls_files); row++)
    append_stamp (self, stamps, PQgetvalue (tls_files, row, 0));
  for (guint i = 0; self->access_files != NULL && self->access_files[i] != NULL; i++)
    append_stamp (self, stamps, self->access_files[i]);
  if (tls_files == NULL || self->base.process == NULL || g_strcmp0 (stamps->str, self->access_stamps) == 0)
    return;
  g_free (self->access_stamps);
  self->access_stamps = g_strdup (stamps->str);
  g_strfreev (self->access_files);
  self->access_files = list_access_files (self);
  cluster_process_signal (self->base.process, SIGHUP);
}

static void
read_expiry (PostgresqlServer *self, const char *path, const char *authority)
{
  g_autoptr (GString) stamps = g_string_new (NULL);
  g_autofree char *chain = NULL, *bundle = NULL;

  append_stamp (self, stamps, path);
  append_stamp (self, stamps, authority);
  if (g_strcmp0 (stamps->str, self->expiry_stamps) == 0)
    return;
  chain = site_file_read (path, self->base.user, NULL, NULL);
  /* The server keeps the certificate that it has loaded. The review reports the file. */
  if (chain == NULL)
    return;
  bundle = *authority != '\0' ? site_file_read (authority, self->base.user, NULL, NULL) : NULL;
  if (!g_tls_backend_supports_tls (g_tls_backend_get_default ()))
    cluster_resource_log (self->base.resource, G_LOG_LEVEL_WARNING, _ ("The expiry of %s is not watched: %s"), path,
                          _ ("TLS is not available on this node; install the package glib-networking, and reboot"));
  self->expiry = (ClusterExpiry){ 0 };
  cluster_expiry_add_pem (&self->expiry, chain, bundle);
  g_free (self->expiry_stamps);
  self->expiry_stamps = g_strdup (stamps->str);
}

/* A replica needs its certificate once it is promoted, and elections connect to it before that. */
void
postgresql_site_report_certificate (PostgresqlServer *self)
{
  ClusterResource *resource = self->base.resource;
  g_autoptr (PGresult) result = postgresql_server_query (self, NULL, CERTIFICATE_SQL, NULL);
  g_autofree char *mode = cluster_resource_dup_string (resource, "ReplicationTls");
  gboolean is_verified = g_str_has_prefix (mode, "verify");
  g_autofree char *authority = is_verified ? cluster_resource_dup_string (resource, "ReplicationCaFile") : NULL;
  g_autofree char *path = NULL;

  if (result == NULL)
    return;
  if (PQntuples (result) > 0)
    {
      path = g_canonicalize_filename (PQgetvalue (result, 0, 0), self->base.directory);
      read_expiry (self, path, authority != NULL ? authority : "");
    }
  cluster_expiry_report (
    path != NULL ? &self->expiry : &(ClusterExpiry){ 0 }, resource, "replication-", path,
    is_verified
      ? _ (
          "Without a valid one, replicas cannot connect again, and a failover can fail. Renew it; the cluster then reloads the server")
      : _ ("Clients that verify it refuse an expired certificate. Renew it; the cluster then reloads the server"));
}

/* systemd deletes the file when a start of the distribution's service fails. pg_lsclusters then shows "down". */
void
postgresql_site_restore_pid_file (PostgresqlServer *self)
{
  ReplicaServer *server = &self->base;
  g_autoptr (PGresult) result = postgresql_server_query (self, NULL, PID_FILE_SQL, NULL);
  g_autofree char *directory = NULL, *name = NULL, *text = NULL;

  if (PQntuples (result) == 0 || server->process == NULL)
    return;
  directory = g_path_get_dirname (PQgetvalue (result, 0, 0));
  name = g_path_get_basename (PQgetvalue (result, 0, 0));
  text = g_strdup_printf ("%d\n", cluster_process_get_pid (server->process));
  if (!replica_file_exists (directory, name)
      && replica_file_write (directory, name, text, server->uid, server->gid, NULL))
    site_file_set_rights (PQgetvalue (result, 0, 0), server->uid,
                          &(struct stat){ .st_uid = server->uid, .st_gid = server->gid, .st_mode = 0644 });
}

void
postgresql_site_review (PostgresqlServer *self)
{
  ReplicaServer *server = &self->base;
  g_autoptr (PGresult) entries = self->uses_saved_site ? NULL : postgresql_server_query (self, NULL, ENTRIES_SQL, NULL);
  g_autofree char *saved = replica_file_read (server->run_directory, POSTGRESQL_SAVED_FILE, server->uid, NULL);
  g_autoptr (GString) text = g_string_new (NULL);

  for (int row = 0; row < PQntuples (entries); row++)
    postgresql_settings_append (text, PQgetvalue (entries, row, 0), PQgetvalue (entries, row, 1));
  if (g_strcmp0 (saved, text->str) == 0)
    return;
  postgresql_site_check (self);
  /* The defaults in conf.d depend on what the site has set. */
  if (entries != NULL && !self->uses_saved_site
      && replica_file_write (server->run_directory, POSTGRESQL_SAVED_FILE, text->str, server->uid, server->gid, NULL))
    g_clear_pointer (&self->written_config, g_free);
}
