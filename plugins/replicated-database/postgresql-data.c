/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "postgresql-access.h"
#include "postgresql-data.h"
#include "postgresql-migrate.h"
#include "replica-file.h"
#include "replica-storage.h"
#include "site-units.h"

/* An instance is empty if it has only the objects of initdb, whose IDs are below 16384. */
#define EMPTY_SQL                                                                                                         \
  "SELECT max(id) < 16384 AS is_empty FROM (SELECT oid FROM pg_database UNION ALL SELECT oid FROM pg_authid "             \
  "UNION ALL SELECT oid FROM pg_tablespace UNION ALL SELECT oid FROM pg_namespace UNION ALL SELECT objid FROM pg_depend " \
  "UNION ALL SELECT 16384 FROM pg_largeobject_metadata) objects (id)\n"
#define LOG_DIRECTORY_FILE "wal-directory"
/* A promotion starts a new segment, and the next one must fit too. */
#define FIRST_NORMAL_OBJECT_ID 16384
#define PROMOTION_BYTES (33 << 20)
/* A checkpoint record, with a page header in the middle of it. */
#define CHECKPOINT_BYTES 160
/* After a clean shutdown, the tables hold every commit, whatever happens to the log. */
#define SEAL_CLEAN 1
/* The pause after a search for unlogged tables, as a multiple of the time that it took. */
#define SEARCH_PAUSE_FACTOR 500

/* The start of global/pg_control, which is the same in all supported versions. */
typedef struct
{
  guint64 system;
  guint32 format;
  guint32 catalog;
  guint32 state;
} ControlHeader;

enum
{
  STATE_SHUT_DOWN = 1,
  STATE_SHUT_DOWN_IN_RECOVERY = 2,
  STATE_SHUTTING_DOWN = 3,
  STATE_IN_ARCHIVE_RECOVERY = 5,
};

static gboolean
read_control (ReplicaServer *server, ControlHeader *header)
{
  g_autofree char *global = g_build_filename (server->directory, "global", NULL);

  *header = (ControlHeader){ 0 };
  return replica_file_read_at (global, "pg_control", server->uid, 0, header, sizeof *header);
}

/* The name of a segment begins with its timeline. */
static guint64
find_timeline (ReplicaServer *server)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (log, "^[0-9A-F]{24}$");
  g_autofree char *digits = names->len > 0 ? g_strndup (names->pdata[names->len - 1], 8) : NULL;

  return digits != NULL ? g_ascii_strtoull (digits, NULL, 16) : 0;
}

/* A checksum of the last bytes of the log before @extent, or 0 if they are gone. */
static guint64
sum_log (ReplicaServer *server, guint64 extent)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (log, "^[0-9A-F]{24}$");
  const char *newest = names->len > 0 ? names->pdata[names->len - 1] : "";
  g_autofree char *path = g_build_filename (log, newest, NULL);
  g_autofree char *name = NULL, *sum = NULL;
  guint32 last = (guint32) (extent - 1), end;
  guchar bytes[256] = { 0 };
  struct stat segment;

  if (extent == 0 || stat (path, &segment) != 0 || segment.st_size == 0)
    return 0;
  name = g_strdup_printf ("%.8s%08X%08X", newest, (guint32) ((extent - 1) >> 32), (guint32) (last / segment.st_size));
  end = (guint32) (last % segment.st_size) + 1;
  if (!replica_file_read_at (log, name, server->uid, (off_t) (end - MIN (end, sizeof bytes)), bytes,
                             MIN (end, sizeof bytes)))
    return 0;
  sum = g_compute_checksum_for_data (G_CHECKSUM_SHA256, bytes, sizeof bytes);
  return g_ascii_strtoull (sum + strlen (sum) - 15, NULL, 16);
}

/* Somebody else has opened the data of a primary. No standby can continue a log of the level minimal, which pg_resetwal
 * also sets. */
static void
examine_outside_run (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings)
{
  g_autofree char *control = postgresql_server_read_control ((PostgresqlServer *) server, NULL);
  g_autofree char *level = postgresql_server_find_control_value (control, "wal_level setting:");
  gboolean is_minimal = g_strcmp0 (level, "minimal") == 0;

  findings->was_run_outside = is_minimal || !replica_file_exists (server->directory, "standby.signal");
  findings->can_extend = !is_minimal && marker->seal != 0
                         && (marker->seal == SEAL_CLEAN || marker->seal == sum_log (server, marker->extent));
}

/* Unlike the time of modification, the time of change cannot be restored. */
static guint64
find_last_change (ReplicaServer *server, const char *names)
{
  g_autofree char *pattern = g_build_filename (server->directory, names, NULL);
  glob_t found = { 0 };
  guint64 last = 0;
  struct stat status;

  glob (pattern, GLOB_BRACE | GLOB_NOSORT, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    if (stat (found.gl_pathv[i], &status) == 0)
      last = MAX (last, (guint64) status.st_ctim.tv_sec * G_TIME_SPAN_SECOND + (guint64) status.st_ctim.tv_nsec / 1000);
  globfree (&found);
  return last;
}

/* Whether the directory of a database has changed after a clean stop, while the control file has not. */
static gboolean
is_mixed (ReplicaServer *server, const ReplicaMarker *marker, const ControlHeader *control)
{
  return marker->is_closed && (control->state == STATE_SHUT_DOWN || control->state == STATE_SHUT_DOWN_IN_RECOVERY)
         && !replica_marker_predates (marker, find_last_change (server, "global/pg_control"))
         && replica_marker_predates (marker, find_last_change (server, "{base,pg_tblspc/*/*}/[0-9]*{,/PG_VERSION}"));
}

/* Returns NULL unless @name is a link that leads out of the data directory. */
static char *
resolve_link (ReplicaServer *server, const char *name)
{
  g_autofree char *path = g_build_filename (server->directory, name, NULL);
  g_autofree char *inside = g_strconcat (server->directory, "/", NULL);
  g_autofree char *target = realpath (path, NULL);

  return target != NULL && !g_str_has_prefix (target, inside) ? g_steal_pointer (&target) : NULL;
}

/* At boot, the distribution's service would start a former primary as a writable server. */
static gboolean
disable_service (PostgresqlServer *self, GError **error)
{
  static const char manual[] = "# Cluster Server starts this instance.\nmanual\n";
  ReplicaServer *server = &self->base;
  g_autofree char *directory = g_path_get_dirname (self->own_config);
  g_autofree char *start = replica_file_read (directory, "start.conf", server->uid, NULL);

  /* Only the data directory tells this server from one of another version, whose guard may be left from an upgrade. */
  site_units_guard (server, server->directory);
  /* `systemctl reload postgresql` works only while this empty unit is active. No instance starts with it. */
  replica_server_call (
    server, NULL,
    CLUSTER_ARGV ("systemctl", "start", "--no-block", "--job-mode=ignore-requirements", "postgresql.service"), NULL);
  return g_strcmp0 (start, manual) == 0
         || (replica_server_call (server, NULL,
                                  CLUSTER_ARGV ("systemctl", "disable", "--no-reload", "--", server->unit), error)
             && replica_file_write (directory, "start.conf", manual, server->uid, server->gid, error)
             && replica_server_call (server, NULL, CLUSTER_ARGV ("systemctl", "daemon-reload"), error));
}

/* Single-user mode needs no connection, and recovers from a crash first. */
static gboolean
is_empty (PostgresqlServer *self, const char *database)
{
  g_autofree char *program = postgresql_server_get_program (self, "postgres");
  g_autofree char *option = g_strconcat ("--config-file=", self->own_config, NULL);
  g_autofree char *output =
    replica_server_run (&self->base, self->base.user,
                        CLUSTER_ARGV (program, "--single", option, "--statement_timeout=0", database), EMPTY_SQL, NULL);

  return output != NULL && strstr (output, "is_empty = \"t\"") != NULL;
}

gboolean
postgresql_data_is_shut_down (ReplicaServer *server)
{
  ControlHeader control;

  return read_control (server, &control) && control.state == STATE_SHUT_DOWN;
}

gboolean
postgresql_data_is_shutting_down (ReplicaServer *server)
{
  ControlHeader control;

  return read_control (server, &control) && control.state == STATE_SHUTTING_DOWN;
}

char *
postgresql_data_dup_log_directory (ReplicaServer *server)
{
  if (replica_file_exists (server->directory, "pg_wal"))
    return resolve_link (server, "pg_wal");
  return replica_file_read (server->state_directory, LOG_DIRECTORY_FILE, server->uid, NULL);
}

GHashTable *
postgresql_data_list_links (ReplicaServer *server)
{
  GHashTable *links = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  g_autofree char *directory = g_build_filename (server->directory, "pg_tblspc", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (directory, "^[0-9]+$");
  char *target = postgresql_data_dup_log_directory (server);

  if (target != NULL)
    g_hash_table_insert (links, g_strdup ("pg_wal"), target);
  for (guint i = 0; i < names->len; i++)
    {
      g_autofree char *name = g_build_filename ("pg_tblspc", names->pdata[i], NULL);

      target = resolve_link (server, name);
      if (target != NULL)
        g_hash_table_insert (links, g_steal_pointer (&name), target);
    }
  return links;
}

gboolean
postgresql_data_abandon_rewind (ReplicaServer *server, GError **error)
{
  g_autofree char *label = replica_file_read (server->directory, "backup_label", server->uid, NULL);
  gboolean is_restored = label != NULL && strstr (label, "pg_rewind") == NULL;

  if (!replica_file_exists (server->state_directory, POSTGRESQL_INCOMPLETE_FILE))
    return TRUE;
  return (is_restored
          || replica_file_write (server->directory, POSTGRESQL_INCOMPLETE_FILE, "", server->uid, server->gid, error))
         && replica_file_remove (server->state_directory, POSTGRESQL_INCOMPLETE_FILE, server->uid, error);
}

/* The server writes its command line into postmaster.opts at every start, except in single-user mode. */
void
postgresql_data_examine (ReplicaServer *server, const ReplicaMarker *marker, ReplicaFindings *findings)
{
  const char *directory = server->directory;
  g_autofree char *options = replica_file_read (directory, "postmaster.opts", server->uid, NULL);
  g_autofree char *control_file = g_build_filename (directory, "global", "pg_control", NULL);
  ControlHeader control;

  *findings = (ReplicaFindings){ 0 };
  if (!read_control (server, &control) || !replica_file_exists (directory, "PG_VERSION")
      || replica_file_exists (directory, POSTGRESQL_INCOMPLETE_FILE)
      || replica_file_exists (server->state_directory, POSTGRESQL_INCOMPLETE_FILE))
    return;
  findings->is_usable = TRUE;
  findings->system = control.system;
  findings->timeline = find_timeline (server);
  findings->is_restored = replica_file_exists (directory, "backup_label");
  findings->wants_recovery = replica_file_exists (directory, "recovery.signal");
  findings->was_writable = !findings->is_restored && control.state != STATE_SHUT_DOWN_IN_RECOVERY
                           && control.state != STATE_IN_ARCHIVE_RECOVERY;
  findings->was_opened = server->process == NULL
                         && ((options != NULL && strstr (options, REPLICA_RUN_DIRECTORY) == NULL)
                             || replica_marker_predates (marker, replica_file_get_time (control_file)));
  findings->is_mixed = !findings->was_opened && is_mixed (server, marker, &control);
  if (findings->was_opened && findings->was_writable)
    examine_outside_run (server, marker, findings);
}

guint64
postgresql_data_seal (ReplicaServer *server, guint64 extent)
{
  return server->process == NULL && postgresql_data_is_shut_down (server) ? SEAL_CLEAN : sum_log (server, extent);
}

/* Databases and tables are files that are named by their object IDs. initdb uses only those below FirstNormalObjectId.
 */
gboolean
postgresql_data_is_occupied (ReplicaServer *server)
{
  g_autofree char *pattern = g_build_filename (server->directory, "{base,base/*,pg_tblspc}", "[0-9]*", NULL);
  gboolean is_found = FALSE;
  glob_t found = { 0 };

  glob (pattern, GLOB_NOSORT | GLOB_BRACE, NULL, &found);
  for (gsize i = 0; i < found.gl_pathc; i++)
    is_found |= g_ascii_strtoull (strrchr (found.gl_pathv[i], '/') + 1, NULL, 10) >= FIRST_NORMAL_OBJECT_ID;
  globfree (&found);
  return is_found;
}

gboolean
postgresql_data_prepare (ReplicaServer *server, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autoptr (GPtrArray) places = postgresql_data_list_places (server);
  g_autofree char *log = postgresql_data_dup_log_directory (server);

  /* pg_basebackup and pg_rewind fail on a directory that they cannot read. */
  g_ptr_array_add (places, g_build_filename (server->directory, "pg_wal", NULL));
  for (guint i = 0; i < places->len; i++)
    replica_file_remove_lost_and_found (places->pdata[i], server->uid);
  /* The link goes away with the data directory, and a new copy must put its WAL in the same place. */
  if (log == NULL)
    replica_file_remove (server->state_directory, LOG_DIRECTORY_FILE, server->uid, NULL);
  else if (!replica_file_update (server->state_directory, LOG_DIRECTORY_FILE, log, server->uid, server->gid, error))
    return FALSE;
  /* No server runs here, but after a reboot another process may have its old ID. */
  replica_file_remove (server->directory, "postmaster.pid", server->uid, NULL);
  return disable_service (self, error) && postgresql_migrate_rewind_flag (server, error)
         && postgresql_data_abandon_rewind (server, error) && postgresql_access_write_password (self, error);
}

GPtrArray *
postgresql_data_list_places (ReplicaServer *server)
{
  g_autoptr (GHashTable) links = postgresql_data_list_links (server);
  g_autoptr (GList) targets = g_hash_table_get_values (links);
  GPtrArray *places = g_ptr_array_new_with_free_func (g_free);

  g_ptr_array_add (places, g_strdup (server->directory));
  for (GList *item = targets; item != NULL; item = item->next)
    g_ptr_array_add (places, g_strdup (item->data));
  return places;
}

/* Single-user mode cannot open a standby, and would spoil a backup. */
gboolean
postgresql_data_inspect (ReplicaServer *server, gboolean *has_data, GError **error)
{
  PostgresqlServer *self = (PostgresqlServer *) server;
  g_autoptr (GPtrArray) names = replica_file_list (server->directory, "^(?!pg_wal$)");

  if (server->findings.was_writable && !server->findings.wants_recovery)
    *has_data = !is_empty (self, "template1") || !is_empty (self, "postgres");
  else
    *has_data = names->len > 0 && !replica_file_exists (server->directory, POSTGRESQL_INCOMPLETE_FILE);
  return !g_cancellable_set_error_if_cancelled (server->ending, error);
}

guint64
postgresql_data_find_end (ReplicaServer *server)
{
  g_autofree char *control = postgresql_server_read_control ((PostgresqlServer *) server, NULL);
  guint64 checkpoint = postgresql_server_find_control_position (control, "Latest checkpoint location:");
  guint64 replayed = postgresql_server_find_control_position (control, "Minimum recovery ending location:");
  ControlHeader header;

  read_control (server, &header);
  if (header.state == STATE_SHUT_DOWN)
    return checkpoint + CHECKPOINT_BYTES;
  return header.state == STATE_SHUT_DOWN_IN_RECOVERY ? MAX (checkpoint, replayed) : 0;
}

gboolean
postgresql_data_check_room (ReplicaServer *server, GError **error)
{
  g_autofree char *log = g_build_filename (server->directory, "pg_wal", NULL);

  return replica_storage_check_room (log, PROMOTION_BYTES, error)
         && replica_storage_check_room (server->directory, 1 << 20, error);
}

static gboolean
has_files (ReplicaServer *server, const char *names)
{
  g_autofree char *pattern = g_build_filename (server->directory, names, NULL);
  glob_t found = { 0 };
  gboolean is_found = glob (pattern, GLOB_NOSORT, NULL, &found) == 0;

  globfree (&found);
  return is_found;
}

/* Only an unlogged relation has an initialization fork. A query would need a connection to each database, which would
 * make DROP DATABASE fail. */
static gboolean
has_unlogged (PostgresqlServer *self)
{
  g_autofree char *in_tablespaces = g_strdup_printf ("pg_tblspc/*/PG_%u_*/*/*_init", self->version);

  return has_files (&self->base, "base/*/*_init") || has_files (&self->base, in_tablespaces);
}

gboolean
postgresql_data_keeps_unlogged (ReplicaServer *server)
{
  return postgresql_data_is_shut_down (server) && has_unlogged ((PostgresqlServer *) server);
}

void
postgresql_data_search_unlogged (PostgresqlServer *self)
{
  gint64 began = g_get_monotonic_time ();

  if (began < self->next_search)
    return;
  self->base.has_unlogged = has_unlogged (self);
  self->next_search = began + MIN ((g_get_monotonic_time () - began) * SEARCH_PAUSE_FACTOR, 5 * G_TIME_SPAN_MINUTE);
}
