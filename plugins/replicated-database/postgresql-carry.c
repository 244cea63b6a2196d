/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-resource-health.h"
#include "postgresql-carry.h"
#include "replica-file.h"

#define BUNDLE_FILE "cluster-server.files"
#define BUNDLE_SQL "SELECT convert_from(pg_read_binary_file('" BUNDLE_FILE "', 0, 16777216, true), 'UTF8')"
#define VALID_SQL "SELECT bool_and(type IS NOT NULL) FROM pg_hba_file_rules"
/* In the state directory: the path of the backup, if it has lines that the administrator wrote. */
#define REPLACED_FILE "replaced-configuration"
#define BACKUPS "/var/backups/cluster"

static void
show_replaced (ReplicaServer *server)
{
  g_autofree char *path = replica_file_read (server->state_directory, REPLACED_FILE, server->uid, NULL);
  g_autofree char *message = NULL;

  if (path != NULL && g_utf8_validate (path, -1, NULL) && g_file_test (path, G_FILE_TEST_IS_DIR))
    message = g_strdup_printf (
      _ (
        "The primary's configuration has replaced settings or access rules of this node. Check the previous files, then delete them: %s"),
      path);
  cluster_resource_set_degraded (server->resource, "configuration-replaced", message, NULL);
}

void
postgresql_carry_offer (PostgresqlServer *self)
{
  ReplicaServer *server = &self->base;
  g_autoptr (PostgresqlFiles) files = postgresql_files_read (self->own_config, POSTGRESQL_ETC, server->user);
  g_autofree char *old = replica_file_read (server->directory, BUNDLE_FILE, server->uid, NULL);
  g_autofree char *text = postgresql_bundle_format (files);
  gboolean is_valid;

  show_replaced (server);
  /* The next check repeats a write that fails, and the review lists any difference that a replica gets from it. */
  if (g_strcmp0 (old, text) != 0 && !self->uses_saved_site && files->access_error == NULL
      && postgresql_server_ask (self, NULL, VALID_SQL, &is_valid, NULL) && is_valid)
    (void) replica_file_write (server->directory, BUNDLE_FILE, text, server->uid, server->gid, NULL);
}

PostgresqlInstallation
postgresql_carry_begin (PostgresqlServer *self)
{
  return (PostgresqlInstallation){ .config = self->own_config,
                                   .root = POSTGRESQL_ETC,
                                   .backups = BACKUPS,
                                   .user = self->base.user,
                                   .uid = self->base.uid,
                                   .gid = self->base.gid };
}

void
postgresql_carry_report (ReplicaServer *server, const PostgresqlInstallation *done, const char *primary)
{
  if (done->backup != NULL)
    cluster_resource_log (server->resource, done->has_replaced_edits ? G_LOG_LEVEL_WARNING : G_LOG_LEVEL_MESSAGE,
                          _ ("Copied the configuration files of %s. The previous files are in %s"), primary,
                          done->backup);
  if (done->skipped != NULL)
    cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING, "%s", done->skipped->message);
  if (done->has_replaced_edits)
    replica_server_note (server, REPLACED_FILE, done->backup);
}

gboolean
postgresql_carry_fetch (PostgresqlServer *self, const char *primary, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *rules = site_file_read (self->hba_file, server->user, NULL, NULL);
  g_auto (PostgresqlInstallation) installation = postgresql_carry_begin (self);
  g_autoptr (PGresult) result = NULL;
  gboolean is_done;

  if (rules != NULL && strstr (rules, POSTGRESQL_MARK) != NULL)
    return TRUE;
  result = postgresql_server_query (self, primary, BUNDLE_SQL, error);
  /* If the primary offers nothing, the review lists the differences. */
  if (result == NULL || PQgetisnull (result, 0, 0))
    return result != NULL;
  is_done = postgresql_bundle_install (PQgetvalue (result, 0, 0), &installation, error);
  postgresql_carry_report (server, &installation, primary);
  /* If a setting is invalid on this node, the start reports it. The data can be copied meanwhile. */
  postgresql_server_read_site_settings (self, NULL);
  return is_done;
}
