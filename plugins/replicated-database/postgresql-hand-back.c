/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <signal.h>

#include "postgresql-hand-back.h"
#include "postgresql-settings.h"
#include "postgresql-slot-store.h"
#include "postgresql-slots.h"
#include "replica-file.h"
#include "site-units.h"

#define PASSWORD_FILE "replication.pgpass"
/* A limit that was raised for replication. Any standby needs it again at its next start. */
#define LIMITS_SQL                                                                                                        \
  "SELECT name, setting FROM pg_settings WHERE name ~ '^(max_|wal_level)' "                                               \
  "AND (source = 'command line' OR sourcefile = current_setting('config_file') OR sourcefile ~ '/" POSTGRESQL_SHARED_FILE \
  "$')"
/* Only the cluster advances its slots, so they would fill the disk. */
#define DROP_SQL                                                                                                       \
  "SELECT pg_terminate_backend(active_pid, 1000), pg_drop_replication_slot(slot_name) FROM pg_replication_slots "      \
  "WHERE starts_with(slot_name, '" POSTGRESQL_SLOT_PREFIX "') AND NOT temporary"

static gboolean
write_file (ReplicaServer *server, const char *directory, const char *name, const char *text, GError **error)
{
  return replica_file_write (directory, name, text, server->uid, server->gid, error);
}

static void
append_replication (PostgresqlServer *self,
                    const PostgresqlFiles *site,
                    const char *etc,
                    gboolean is_strict,
                    GString *text)
{
  const char *const *cleared =
    CLUSTER_ARGV ("synchronous_standby_names", "synchronized_standby_slots", "primary_slot_name", "primary_conninfo");
  g_autofree char *name = postgresql_server_name_standby (self, cluster_resource_get_node_name (self->base.resource));
  g_autofree char *old = g_build_filename (self->base.run_directory, "pgpass", NULL),
                  *new = g_build_filename (etc, PASSWORD_FILE, NULL);
  g_autoptr (GString) conninfo = g_string_new (self->upstream_conninfo);

  for (guint i = 0; cleared[i] != NULL; i++)
    if (*postgresql_files_get (site, cleared[i], "") != '\0')
      postgresql_settings_append (text, cleared[i], "");
  if (is_strict)
    postgresql_settings_append (text, "synchronous_standby_names", self->standby_names);
  if (self->upstream_conninfo == NULL)
    return;
  g_string_replace (conninfo, old, new, 1);
  g_string_append_printf (conninfo, " application_name=%s", name);
  postgresql_settings_append (text, "primary_conninfo", conninfo->str);
}

/* Only the file of ALTER SYSTEM is sure to override the site's other files. */
static gboolean
save_settings (PostgresqlServer *self, const char *etc, gboolean is_primary, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autoptr (PostgresqlFiles) site = postgresql_files_read (self->own_config, POSTGRESQL_ETC, server->user);
  g_autoptr (PGresult) limits = postgresql_server_query (self, NULL, LIMITS_SQL, error);
  g_autofree char *old = NULL;
  g_autoptr (GString) text = NULL;

  if (limits == NULL)
    return FALSE;
  old = replica_file_exists (server->directory, POSTGRESQL_AUTO_FILE)
          ? replica_file_read (server->directory, POSTGRESQL_AUTO_FILE, server->uid, error)
          : g_strdup ("");
  if (old == NULL)
    return FALSE;
  text = g_string_append (g_string_new (old), "\n# The settings that this server had in Cluster Server\n");
  postgresql_files_add_altered (site);
  postgresql_settings_append_changes (text, site, !replica_server_has_mode (server, "asynchronous"));
  postgresql_settings_append_property (server->resource, text);
  for (int row = 0; row < PQntuples (limits); row++)
    postgresql_settings_append (text, PQgetvalue (limits, row, 0), PQgetvalue (limits, row, 1));
  if (postgresql_server_requires_tls (self))
    postgresql_settings_append (text, "ssl", "on");
  postgresql_settings_append_network (self, text);
  append_replication (self, site, etc, is_primary && replica_server_has_mode (server, "strict"), text);
  return write_file (server, server->directory, POSTGRESQL_AUTO_FILE, text->str, error);
}

static gboolean
save_password (ReplicaServer *server, const char *etc, GError **error)
{
  g_autofree char *text = replica_file_read (server->run_directory, "pgpass", server->uid, error);

  return text != NULL && write_file (server, etc, PASSWORD_FILE, text, error);
}

static gboolean
enable_service (ReplicaServer *server, const char *etc, GError **error)
{
  return write_file (server, etc, "start.conf", "auto\n", error)
         && (site_units_is_enabled (server, "postgresql.service") || site_units_enable (server, error));
}

/* The cluster's lines become the site's, so a later takeover keeps them. They work with their mark too. */
static void
release_rules (PostgresqlServer *self)
{
  g_autofree char *directory = g_path_get_dirname (self->hba_file), *name = g_path_get_basename (self->hba_file);
  g_autofree char *old = replica_file_read (directory, name, self->base.uid, NULL);
  g_autoptr (GString) text = g_string_new (old);

  if (g_string_replace (text, POSTGRESQL_MARK, "", 0) > 0)
    write_file (&self->base, directory, name, text->str, NULL);
}

/* The running server goes on reading the generated file, which from now on only includes the site's. */
static gboolean
release (PostgresqlServer *self, const SiteHandBack *order, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autofree char *etc = g_path_get_dirname (self->own_config), *shared = g_build_filename (etc, "conf.d", NULL);
  g_autofree char *config = g_strdup_printf ("include '%s'\n", self->own_config);

  /* After an error, the next round writes the cluster's configuration again. */
  g_clear_pointer (&self->written_config, g_free);
  if ((!order->is_primary && !save_password (server, etc, error)) || !postgresql_slot_store_delete (self, error)
      || !postgresql_server_execute (self, NULL, DROP_SQL, error)
      || (order->is_at_boot && !enable_service (server, etc, error))
      || !save_settings (self, etc, order->is_primary, error)
      || !write_file (server, server->run_directory, "postgresql.conf", config, error))
    {
      write_file (server, etc, "start.conf", "manual\n", NULL);
      site_units_disable (server, NULL);
      return FALSE;
    }
  replica_file_remove (shared, POSTGRESQL_SHARED_FILE, server->uid, NULL);
  release_rules (self);
  cluster_process_signal (server->process, SIGHUP);
  return TRUE;
}

gboolean
postgresql_hand_back (ReplicaServer *server, const SiteHandBack *order, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  /* With an error in the site's files, the server could neither reload nor start. */
  g_autofree char *port = postgresql_server_read_setting (self, self->own_config, "port", error);

  if (port == NULL)
    return FALSE;
  site_notes_add (order->notes->notes, _ ("The settings are saved in %s/%s."), server->directory, POSTGRESQL_AUTO_FILE);
  if (self->upstream != NULL)
    site_notes_add (order->notes->notes, _ ("The server stays a replica of %s."), self->upstream);
  else if (!order->is_primary)
    site_notes_add (order->notes->warnings, "%s", _ ("The server has no primary, and stays read-only."));
  if (!order->is_plan && !release (self, order, error))
    return FALSE;
  site_hand_back_use_unit (server, order);
  return TRUE;
}
