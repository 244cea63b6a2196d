/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cluster-error.h"
#include "cs-aside.h"
#include "cs-durable.h"
#include "cs-snapshot-fill.h"
#include "cs-snapshot-install.h"

/*
 * At every moment one of two files is the whole database under its name: the old one, or the new one, which by then was checked and
 * is on the disk. What was promised is carried over, since a promise once given holds.
 */

/* What the steps share. */
typedef struct
{
  const CsOperation *operation;
  CsDatabaseFile *file; /* the old one, then the new one */
  CsTables tables;      /* of the new one */
  char *new_path;
  CsInstalled *installed;
} Install;

static void
make_meta (Install              *install,
           const CsSnapshotHead *head,
           CsMeta               *meta)
{
  const CsMeta *old = &install->file->tables.meta;
  g_autofree char *database = install->operation->is_new_database ? g_uuid_string_random () : g_strdup (old->database);

  cs_meta_init (meta, old->node, database, head->index);
  g_free (meta->lineage);
  meta->lineage = g_strdup (head->lineage);
  g_free (meta->cluster);
  meta->cluster = g_strdup (old->cluster);
  g_variant_unref (meta->voters);
  meta->voters = g_variant_ref (head->voters);
  meta->generation = head->generation;
  meta->promised = MAX (old->promised, install->operation->promised);
  meta->base_epoch = head->epoch;
  meta->base_time_us = head->time_us;
  memcpy (meta->base_hash, head->hash, sizeof meta->base_hash);
  meta->feature_level = head->feature_level;
  meta->digest = head->digest;
  meta->next_event = head->next_event;
  meta->incarnation = old->incarnation;
  meta->is_learner = TRUE;
}

/* Makes the new file, and checks it as any file is checked that is opened. */
static gboolean
build (Install  *install,
       GError  **error)
{
  g_auto(CsSnapshotReader) reader = { NULL };
  g_autoptr(CsSnapshotHead) head = cs_snapshot_reader_init (&reader, install->operation->snapshot, error);
  g_autoptr(CsDatabaseFile) file = NULL;
  CsInstalled *installed = install->installed;
  CsMeta meta;
  gboolean ok;

  if (head == NULL)
    return FALSE;
  cs_aside_remove (install->new_path);
  if (!cs_durable_create (install->new_path, error))
    return FALSE;
  file = cs_database_file_open (install->file->directory, CS_SNAPSHOT_INSTALL_NAME, error);
  if (file == NULL)
    return FALSE;
  make_meta (install, head, &meta);
  installed->is_overruled = head->generation > install->file->tables.meta.generation && install->file->last_index > 0;
  ok = cs_tables_create (file->sql, &meta, error) && cs_snapshot_fill (file->sql, &reader, error);
  cs_meta_clear (&meta);
  if (!ok || !cs_tables_load (file->sql, &file->tables, installed->start, installed->tree, error) || !cs_database_file_seal (file, error))
    return FALSE;
  install->tables = file->tables;
  memset (&file->tables, 0, sizeof file->tables);
  g_clear_pointer (&file, cs_database_file_close);
  return cs_durable_sync_file (install->new_path, error);
}

/* The new file takes the name; the old one keeps another one. */
static gboolean
put_in_place (Install  *install,
              GError  **error)
{
  CsDatabaseFile *old = install->file;
  g_autoptr(GError) cause = NULL;

  if (!install->operation->is_new_database)
    cs_database_file_lower_mark (old, install->tables.meta.applied);
  if (!cs_database_file_seal (old, error))
    return FALSE;
  g_clear_pointer (&old->sql, cs_sql_close);
  install->installed->kept_path = cs_aside_keep (old->path, &cause);
  if (cause != NULL)
    g_warning ("Cannot save a copy of the database before replacing it with a snapshot: %s", cause->message);
  return cs_durable_rename (install->new_path, old->path, error);
}

static gboolean
open_new (Install  *install,
          GError  **error)
{
  g_autoptr(CsDatabaseFile) old = g_steal_pointer (&install->file);
  g_autofree char *name = g_path_get_basename (old->path);
  CsDatabaseFile *file = cs_database_file_open (old->directory, name, error);

  if (file == NULL)
    return FALSE;
  install->tables.events_kept = old->tables.events_kept;
  file->tables = install->tables;
  memset (&install->tables, 0, sizeof install->tables);
  file->database = g_strdup (file->tables.meta.database);
  file->last_index = file->loaded_index = file->tables.meta.applied;
  file->lacks_reserve = old->lacks_reserve;
  install->file = file;
  cs_database_file_mark (file);
  cs_aside_prune (file->path, CS_SNAPSHOT_INSTALL_KEPT);
  return TRUE;
}

static CsOutcome
judge (const GError *error)
{
  if (g_error_matches (error, CS_SQL_ERROR, CS_SQL_ERROR_FULL) || g_error_matches (error, G_IO_ERROR, G_IO_ERROR_NO_SPACE))
    return CS_OUTCOME_FULL;
  if (g_error_matches (error, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT))
    return CS_OUTCOME_REFUSED;
  return CS_OUTCOME_FAILED;
}

static CsOutcome
run (Install  *install,
     GError  **error)
{
  g_autoptr(GError) cause = NULL;
  CsOutcome outcome;

  if (!build (install, &cause))
    {
      outcome = judge (cause);
      cs_aside_remove (install->new_path);
      g_propagate_error (error, g_steal_pointer (&cause));
      return outcome;
    }
  return put_in_place (install, error) && open_new (install, error) ? CS_OUTCOME_STORED : CS_OUTCOME_FAILED;
}

/**
 * cs_snapshot_install:
 * @file: (inout): the database; then the one that took its place
 * @operation: %CS_OPERATION_INSTALL
 * @installed: (out): what is there then; clear in any case
 * @error: a #CsSqlError, %CLUSTER_ERROR_INVALID_ARGUMENT: it is no sound snapshot; of the disk
 *
 * Puts a snapshot in the place of the database. Waits for the disk. After %CS_OUTCOME_FULL and %CS_OUTCOME_REFUSED the database is as it
 * was; after %CS_OUTCOME_FAILED @file must not be used any more, but is whole on the disk.
 *
 * Returns: what became of it
 */
CsOutcome
cs_snapshot_install (CsDatabaseFile     **file,
                     const CsOperation   *operation,
                     CsInstalled         *installed,
                     GError             **error)
{
  Install install = { .operation = operation, .file = *file, .installed = installed };
  CsOutcome outcome;

  *installed = (CsInstalled) { g_new0 (CsReplicaStart, 1), cs_tree_new (), NULL, FALSE };
  install.new_path = g_build_filename ((*file)->directory, CS_SNAPSHOT_INSTALL_NAME, NULL);
  outcome = run (&install, error);
  *file = install.file;
  cs_meta_clear (&install.tables.meta);
  g_free (install.new_path);
  return outcome;
}

/**
 * cs_installed_clear:
 * @self: what took a database's place
 *
 * Frees what @self holds.
 */
void
cs_installed_clear (CsInstalled *self)
{
  g_clear_pointer (&self->start, cs_replica_start_free);
  g_clear_pointer (&self->tree, cs_tree_free);
  g_clear_pointer (&self->kept_path, g_free);
}
