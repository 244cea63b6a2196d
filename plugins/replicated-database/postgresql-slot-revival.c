/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "postgresql-process.h"
#include "postgresql-slot-revival.h"
#include "postgresql-slot-store.h"
#include "replica-file.h"

/*
 * A consumer can have read log that a failed primary never sent to a replica. It then asks for the commits after a
 * position that the new primary has yet to reach, and would skip those before it. So the new primary leaves a gap: up
 * to where the old one was last seen, and this much more.
 */
#define GAP_MARGIN (32 << 20)
#define GAP_MAX (1 << 30)
/* A switch does nothing at the start of a segment. Consumers do not see a restore point. */
#define SWITCH_SQL                                                                                                     \
  "SELECT pg_create_restore_point('cluster_server_gap'); SELECT pg_switch_wal(); "                                     \
  "SELECT pg_current_wal_insert_lsn() - '0/0'"
/* More than the record of a checkpoint, with the header of a page. */
#define CHECKPOINT_BYTES 256
/* PostgreSQL's default for max_replication_slots. */
#define SPARE_SLOTS 10

/* The arguments are the data directory and the slots. The old primary has archived the segments. Replay has written the
 * newer mappings itself. A start removes a directory that ends in .tmp. */
#define INSTALL_SCRIPT                                                                                                 \
  "set -e; cd \"$1\"; shift; s=" POSTGRESQL_STORE "; "                                                                 \
  "for f in $s/*; do n=${f##*/}; case $n in "                                                                          \
  "*.snap) cp $f pg_logical/snapshots/; sync pg_logical/snapshots/$n;; *.*) ;; "                                       \
  "map-*) m=pg_logical/mappings/$n; [ -e $m ] || { cp $f $m; sync $m; };; "                                            \
  "*) : >pg_wal/archive_status/$n.done; mv $f pg_wal/;; esac; done; "                                                  \
  "sync pg_logical/snapshots pg_logical/mappings pg_wal/archive_status pg_wal/; "                                      \
  "for n; do d=pg_replslot/$n; mkdir -p -m 700 $d.tmp; cp $s/$n" POSTGRESQL_STORE_SUFFIX " $d.tmp/state; "             \
  "sync $d.tmp/state $d.tmp; rm -rf $d; mv $d.tmp $d; done; sync pg_replslot"

/* Only the checkpoint of a shutdown begins its own replay. The stop of this replica has recorded it. */
static gboolean
has_whole_log (PostgresqlServer *self, guint64 end)
{
  g_autofree char *control = postgresql_server_read_control (self, NULL);
  guint64 checkpoint = postgresql_server_find_control_position (control, "Latest checkpoint location:");

  return checkpoint == postgresql_server_find_control_position (control, "Latest checkpoint's REDO location:")
         && end < checkpoint + CHECKPOINT_BYTES;
}

gboolean
postgresql_slot_revival_check (PostgresqlServer *self, GError **error)
{
  g_auto (PostgresqlSlotStore) store = { 0 };
  g_autofree char *loss = NULL;

  if (!replica_file_exists (self->base.directory, POSTGRESQL_STORE))
    return TRUE;
  if (!postgresql_slot_store_open (&store, self, error))
    return FALSE;
  loss = postgresql_slot_store_describe_loss (&store);
  if (loss != NULL)
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, loss);
  return loss == NULL;
}

gboolean
postgresql_slot_revival_install (PostgresqlServer *self, guint64 *reach, GError **error)
{
  ReplicaServer *server = &self->base;
  g_autoptr (GPtrArray) names = postgresql_slot_store_list (server);
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_auto (PostgresqlSlotStore) store = { 0 };
  g_auto (GStrv) argv = NULL;

  *reach = 0;
  if (names->len == 0)
    return TRUE;
  if (!postgresql_slot_store_open (&store, self, error))
    return FALSE;
  g_strv_builder_add_many (builder, "sh", "-c", INSTALL_SCRIPT, "sh", server->directory, NULL);
  for (guint i = 0; i < names->len; i++)
    if (postgresql_slot_store_is_usable (&store, names->pdata[i]))
      g_strv_builder_add (builder, names->pdata[i]);
    else
      cluster_resource_log (server->resource, G_LOG_LEVEL_WARNING,
                            _ ("This node has no usable copy of the logical slot %s. If the slot is missing, create it "
                               "again and synchronize its consumer"),
                            (char *) names->pdata[i]);
  argv = g_strv_builder_end (builder);
  if (!postgresql_process_stop (server, error)
      || !replica_server_call (server, server->user, (const char *const *) argv, error))
    return FALSE;
  if (!has_whole_log (self, store.received))
    *reach = CLAMP (self->primary_end, store.received, store.received + GAP_MAX) + GAP_MARGIN;
  return TRUE;
}

gboolean
postgresql_slot_revival_overtake (PostgresqlServer *self, guint64 reach, GError **error)
{
  for (guint64 position = 0; position < reach;)
    {
      g_autoptr (PGresult) result = postgresql_server_query (self, NULL, SWITCH_SQL, error);

      if (result == NULL)
        return FALSE;
      position = postgresql_link_get_number (result, 0, 0);
      replica_server_report (&self->base, _ ("moving the log past its logical consumers"));
    }
  return TRUE;
}

/* ALTER SYSTEM may have raised these settings only on the last primary. */
gboolean
postgresql_slot_revival_add_options (PostgresqlServer *self, const char *config, GStrvBuilder *options, GError **error)
{
  g_autofree char *directory = g_build_filename (self->base.directory, "pg_replslot", NULL);
  g_autoptr (GPtrArray) names = replica_file_list (directory, "^[a-z0-9_]+$");
  g_autofree char *level = NULL, *limit = NULL;
  g_autofree char *raised = g_strdup_printf ("--max_replication_slots=%u", names->len + SPARE_SLOTS);
  gboolean has_logical = FALSE;
  PostgresqlSlotState state;

  for (guint i = 0; i < names->len && !has_logical; i++)
    {
      g_autofree char *path = g_build_filename (directory, names->pdata[i], NULL);

      has_logical = postgresql_slot_store_read (&self->base, path, "state", &state);
    }
  if (!has_logical)
    return TRUE;
  level = postgresql_server_read_setting (self, config, "wal_level", error);
  limit = level != NULL ? postgresql_server_read_setting (self, config, "max_replication_slots", error) : NULL;
  if (limit == NULL)
    return FALSE;
  if (!g_str_equal (level, "logical"))
    g_strv_builder_add (options, "--wal_level=logical");
  if (g_ascii_strtoull (limit, NULL, 10) < names->len)
    g_strv_builder_add (options, raised);
  return TRUE;
}
