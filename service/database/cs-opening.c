/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <sys/statvfs.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-aside.h"
#include "cs-backup.h"
#include "cs-durable.h"
#include "cs-mark.h"
#include "cs-opening.h"
#include "cs-reserve.h"

#define NEW_NAME "cluster-new.db"
#define LEAST_ROOM (64 * 1024)

/*
 * After a loss the revisions go on at the next multiple of this: above everything that can have been given out since the newest
 * backup, so that no revision ever names two things.
 */
#define REVISION_STEP G_GUINT64_CONSTANT (1000000000)

/* What the steps of one opening share. */
typedef struct
{
  const char *directory;
  CsDatabaseIdentity identity;
  char *path;
  CsMark mark;
  char *damage; /* what was wrong */
  gboolean is_shared; /* a backup shows that other nodes have the database, too */
  CsRecovery recovery;
} Opening;

static guint64
get_next_base (Opening   *opening,
               GPtrArray *backups)
{
  guint64 highest = opening->mark.index;

  for (guint i = 0; i < backups->len; i++)
    highest = MAX (highest, ((CsBackup *) backups->pdata[i])->revision);
  return (highest / REVISION_STEP + 1) * REVISION_STEP;
}

/* Gives the file made under another name its own: from then on it is the database. */
static gboolean
put_in_place (Opening  *opening,
              GError  **error)
{
  g_autofree char *from = g_build_filename (opening->directory, NEW_NAME, NULL);

  return cs_durable_sync_file (from, error) && cs_durable_rename (from, opening->path, error);
}

static gboolean
create (Opening  *opening,
        guint64   base_index,
        gboolean  is_learner,
        GError  **error)
{
  g_autofree char *path = g_build_filename (opening->directory, NEW_NAME, NULL);
  g_autofree char *database = g_uuid_string_random ();
  g_autoptr(CsDatabaseFile) file = NULL;
  g_autoptr(GError) cause = NULL;
  CsMeta meta;
  gboolean ok;

  cs_aside_remove (path);
  if (!cs_durable_create (path, &cause))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("Cannot create the cluster database: %s. Check the disk"), cause->message);
      return FALSE;
    }
  file = cs_database_file_open (opening->directory, NEW_NAME, error);
  if (file == NULL)
    return FALSE;
  cs_meta_init (&meta, opening->identity.node, database, base_index);
  meta.is_learner = is_learner;
  if (is_learner)
    meta.lineage[0] = '\0'; /* that of the others */
  ok = cs_tables_create (file->sql, &meta, error) && cs_database_file_seal (file, error);
  cs_meta_clear (&meta);
  if (!ok)
    return FALSE;
  g_clear_pointer (&file, cs_database_file_close);
  return put_in_place (opening, error);
}

/* A backup becomes another database: what it promised and gave out since is not known any more. */
static gboolean
restore (Opening     *opening,
         const char  *backup,
         guint64      base_index,
         GError     **error)
{
  g_autofree char *database = g_uuid_string_random ();
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsDatabaseFile) file = NULL;
  g_autoptr(CsReplica) replica = NULL;

  if (!cs_backup_take (backup, opening->directory, NEW_NAME, error))
    return FALSE;
  file = cs_database_file_open (opening->directory, NEW_NAME, error);
  if (file == NULL)
    return FALSE;
  replica = cs_database_file_settle (file, NULL, tree, error);
  opening->is_shared = replica != NULL && opening->mark.voters != 1 && cs_database_file_count_voters (file) > 1;
  if (opening->is_shared)
    {
      g_set_error (error, CS_SQL_ERROR, CS_SQL_ERROR_FAILED, _("other nodes also have the database and may have newer changes"));
      return FALSE;
    }
  if (replica == NULL || !cs_tables_rebase (file->sql, &file->tables, database, base_index, error) || !cs_database_file_seal (file, error))
    return FALSE;
  g_clear_pointer (&file, cs_database_file_close);
  return put_in_place (opening, error);
}

static gboolean
restore_newest (Opening   *opening,
                GPtrArray *backups)
{
  for (guint i = 0; i < backups->len && !opening->is_shared; i++)
    {
      CsBackup *backup = backups->pdata[i];
      g_autoptr(GError) error = NULL;

      if (restore (opening, backup->path, get_next_base (opening, backups), &error))
        {
          opening->recovery.kind = CS_RECOVERY_RESTORED;
          opening->recovery.backup_path = g_strdup (backup->path);
          opening->recovery.backup_time_us = backup->time_us;
          return TRUE;
        }
      g_warning ("Cannot use backup %s: %s", backup->path, error->message);
    }
  return FALSE;
}

static void
describe (Opening *opening)
{
  CsRecovery *recovery = &opening->recovery;
  g_autofree char *kept = recovery->damaged_path != NULL ? g_strdup_printf (_("The damaged file was saved as %s."), recovery->damaged_path)
                                                         : g_strdup (_("There was no damaged file to save."));
  g_autoptr(GDateTime) time = g_date_time_new_from_unix_local (recovery->backup_time_us / G_USEC_PER_SEC);
  g_autofree char *when = g_date_time_format (time, "%F %T %Z");

  if (recovery->kind == CS_RECOVERY_RESTORED)
    recovery->message = g_strdup_printf (_("The cluster database was damaged: %s. %s Backup %s from %s was restored, and later changes are lost. Check the configuration"),
                                         opening->damage, kept, recovery->backup_path, when);
  else
    recovery->message = g_strdup_printf (_("The cluster database was damaged: %s. %s No usable backup was found, so the cluster starts with an empty configuration. Restore "
                                           "a backup with “cluster database restore”, or apply an export with “cluster config apply”"),
                                         opening->damage, kept);
}

/* With other nodes the database is theirs, too: none of them may be overruled by a backup. */
static gboolean
learn (Opening  *opening,
       GError  **error)
{
  CsRecovery *recovery = &opening->recovery;

  if (!create (opening, 0, TRUE, error))
    return FALSE;
  recovery->kind = CS_RECOVERY_LEARNING;
  recovery->message = recovery->damaged_path != NULL
    ? g_strdup_printf (_("This node's cluster database was unusable: %s. It was saved as %s. The node is fetching a new copy from the other nodes"),
                       opening->damage, recovery->damaged_path)
    : g_strdup_printf (_("This node's cluster database was unusable: %s. The node is fetching a new copy from the other nodes"), opening->damage);
  return TRUE;
}

static gboolean
has_peers (Opening *opening)
{
  return opening->mark.voters > 1 || (opening->mark.voters == 0 && !opening->identity.may_found);
}

static gboolean
recover (Opening  *opening,
         GError  **error)
{
  g_autoptr(GPtrArray) backups = NULL;

  if (!cs_aside_move (opening->path, &opening->recovery.damaged_path, error))
    return FALSE;
  if (has_peers (opening))
    return learn (opening, error);
  backups = cs_backup_list (opening->directory);
  if (!restore_newest (opening, backups))
    {
      if (opening->is_shared)
        return learn (opening, error);
      if (!create (opening, get_next_base (opening, backups), FALSE, error))
        return FALSE;
      opening->recovery.kind = CS_RECOVERY_EMPTIED;
    }
  describe (opening);
  return TRUE;
}

static gboolean
open_file (Opening    *opening,
           CsOpening  *result,
           GError    **error)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsDatabaseFile) file = cs_database_file_open (opening->directory, CS_DATABASE_NAME, error);
  g_autoptr(CsReplica) replica = file != NULL ? cs_database_file_settle (file, &opening->identity, tree, error) : NULL;

  if (replica == NULL)
    return FALSE;
  result->tree = g_steal_pointer (&tree);
  result->file = g_steal_pointer (&file);
  result->replica = g_steal_pointer (&replica);
  return TRUE;
}

static void
close_file (CsOpening *result)
{
  g_clear_pointer (&result->replica, cs_replica_free);
  g_clear_pointer (&result->file, cs_database_file_close);
  g_clear_pointer (&result->tree, cs_tree_free);
}

/* A file that is sound but holds less than this node had: somebody put an older copy in its place. */
static gboolean
check_older (Opening    *opening,
             CsOpening  *result,
             GError    **error)
{
  g_autofree char *database = g_uuid_string_random ();
  guint64 base = (opening->mark.index / REVISION_STEP + 1) * REVISION_STEP;

  if (opening->mark.database == NULL || !g_str_equal (opening->mark.database, result->file->database)
      || opening->mark.index <= result->file->loaded_index)
    return TRUE;
  if (has_peers (opening) || cs_database_file_count_voters (result->file) > 1)
    {
      opening->damage = g_strdup_printf (_("it is an older copy that ends at revision %" PRIu64 ", but this node had reached revision %" PRIu64),
                                         result->file->loaded_index, opening->mark.index);
      close_file (result);
      return cs_aside_move (opening->path, &opening->recovery.damaged_path, error) && learn (opening, error)
             && open_file (opening, result, error);
    }
  opening->recovery.kind = CS_RECOVERY_RESTORED;
  opening->recovery.message =
    g_strdup_printf (_("The cluster database is an older copy that ends at revision %" PRIu64 ", but this node had reached revision %" PRIu64 ". The later changes are lost. "
                       "Check the configuration"),
                     result->file->loaded_index, opening->mark.index);
  if (!cs_tables_rebase (result->file->sql, &result->file->tables, database, base, error))
    return FALSE;
  close_file (result);
  return open_file (opening, result, error);
}

static gboolean
open_or_recover (Opening    *opening,
                 CsOpening  *result,
                 GError    **error)
{
  gboolean exists = g_file_test (opening->path, G_FILE_TEST_EXISTS);
  g_autoptr(GPtrArray) backups = cs_backup_list (opening->directory);
  g_autoptr(GError) cause = NULL;

  /* A node of a cluster that has backups had a database, too. */
  if (!exists && !opening->mark.exists && (opening->identity.cluster == NULL || backups->len == 0))
    {
      opening->recovery.kind = CS_RECOVERY_CREATED;
      return create (opening, 0, !opening->identity.may_found, error) && open_file (opening, result, error);
    }
  if (exists && open_file (opening, result, &cause))
    return check_older (opening, result, error);
  if (exists && !g_error_matches (cause, CS_SQL_ERROR, CS_SQL_ERROR_DAMAGED))
    {
      g_propagate_error (error, g_steal_pointer (&cause));
      return FALSE;
    }
  opening->damage = exists ? g_strdup (cause->message) : g_strdup_printf (_("%s is missing"), opening->path);
  return recover (opening, error) && open_file (opening, result, error);
}

/* SQLite does not always say why: a journal that cannot be switched, for one, has no reason given. */
static gboolean
has_no_room (const char *directory)
{
  struct statvfs status;

  return statvfs (directory, &status) == 0 && (guint64) status.f_bavail * status.f_frsize < LEAST_ROOM;
}

static void
translate_error (const char *directory,
                 GError     *cause,
                 GError    **error)
{
  gboolean is_full = g_error_matches (cause, CS_SQL_ERROR, CS_SQL_ERROR_FULL) || g_error_matches (cause, G_IO_ERROR, G_IO_ERROR_NO_SPACE)
                     || has_no_room (directory);

  if (cause->domain == CLUSTER_ERROR)
    {
      g_propagate_error (error, cause);
      return;
    }
  g_set_error (error, CLUSTER_ERROR, is_full ? CLUSTER_ERROR_STORAGE_FULL : CLUSTER_ERROR_FAILED,
               is_full ? _("Cannot open the cluster database in %s because the disk is full: %s. Free some space")
                       : _("Cannot open the cluster database in %s: %s"), directory, cause->message);
  g_error_free (cause);
}

/* What both ways of opening have in common at their end. */
static gboolean
finish (Opening    *opening,
        CsOpening  *result,
        gboolean    ok,
        GError     *cause,
        GError    **error)
{
  if (ok)
    {
      result->recovery = opening->recovery;
      cs_database_file_mark (result->file);
      result->file->lacks_reserve = !cs_reserve_make (opening->directory);
    }
  else
    {
      close_file (result);
      cs_recovery_clear (&opening->recovery);
      translate_error (opening->directory, cause, error);
    }
  g_free (opening->path);
  g_free (opening->damage);
  cs_mark_clear (&opening->mark);
  return ok;
}

/**
 * cs_opening_run:
 * @self: (out): what was opened
 * @directory: of the database; the lock is taken already
 * @identity: whose it is to be
 * @error: %CLUSTER_ERROR_STORAGE_FULL; %CLUSTER_ERROR_INVALID_STATE: it is another node's or another cluster's; %CLUSTER_ERROR_FAILED: it
 *   cannot be read or written; it was left as it is
 *
 * Opens the database of a directory, or makes it. A damaged one is put aside and replaced; @self says so. Waits for the disk.
 *
 * Returns: whether it is open
 */
gboolean
cs_opening_run (CsOpening                 *self,
                const char                *directory,
                const CsDatabaseIdentity  *identity,
                GError                   **error)
{
  Opening opening = { .directory = directory, .identity = *identity };
  GError *cause = NULL;
  gboolean ok;

  *self = (CsOpening) { NULL };
  opening.path = g_build_filename (directory, CS_DATABASE_NAME, NULL);
  cs_mark_read (&opening.mark, directory);
  opening.identity.incarnation = MAX (identity->incarnation, opening.mark.incarnation);
  cs_reserve_drop (directory); /* opening writes, also on a full disk; it is taken again afterwards */
  ok = open_or_recover (&opening, self, &cause);
  return finish (&opening, self, ok, cause, error);
}

/**
 * cs_opening_anew:
 * @self: (out): what was opened
 * @directory: of the database, which is closed; the lock is taken already
 * @identity: whose it is to be
 * @damage: what is wrong with it
 * @error: as for cs_opening_run()
 *
 * Puts the database aside and begins an empty one, which the other nodes are to fill. Waits for the disk.
 *
 * Returns: whether it is open
 */
gboolean
cs_opening_anew (CsOpening                 *self,
                 const char                *directory,
                 const CsDatabaseIdentity  *identity,
                 const char                *damage,
                 GError                   **error)
{
  Opening opening = { .directory = directory, .identity = *identity };
  GError *cause = NULL;
  gboolean ok;

  *self = (CsOpening) { NULL };
  opening.path = g_build_filename (directory, CS_DATABASE_NAME, NULL);
  opening.damage = g_strdup (damage);
  cs_reserve_drop (directory);
  ok = cs_aside_move (opening.path, &opening.recovery.damaged_path, &cause) && learn (&opening, &cause)
       && open_file (&opening, self, &cause);
  return finish (&opening, self, ok, cause, error);
}
