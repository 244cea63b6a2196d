/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-database-private.h"
#include "cs-replica-departure.h"
#include "cs-discarded.h"
#include "cs-event.h"
#include "cs-log-table.h"

/* The operations of the replica, carried to the store's thread and back. */

static void
work_free (CsDatabaseWork *work)
{
  g_clear_pointer (&work->operation, cs_operation_free);
  g_clear_error (&work->error);
  g_free (work->discarded_path);
  cs_installed_clear (&work->installed);
  g_clear_object (&work->database);
  g_free (work);
}

static void
keep_discarded (CsDatabaseWork *work)
{
  g_autoptr(GError) error = NULL;

  work->discarded_path = cs_discarded_write (work->database->directory, work->operation->discarded, g_get_real_time (), &error);
  if (error != NULL)
    g_warning ("Cannot save a copy of the uncommitted entries that are being discarded from the log: %s", error->message);
}

static void
write_work (gpointer data)
{
  CsDatabaseWork *work = data;
  CsDatabaseFile *file = work->database->file;

  file->tables.events_kept = work->events_kept;
  if (work->operation->discarded->len > 0)
    keep_discarded (work);
  work->outcome = cs_database_file_write (file, work->operation, &work->error);
  work->is_long = cs_log_table_is_long (&file->tables);
  work->is_carried_out = TRUE;
}

static void
read_work (gpointer data)
{
  CsDatabaseWork *work = data;

  work->outcome = cs_database_file_read (work->database->file, work->operation, &work->error);
  work->is_carried_out = TRUE;
}

static void
install_work (gpointer data)
{
  CsDatabaseWork *work = data;
  CsDatabase *self = work->database;

  cs_database_stop_making (self);
  work->outcome = cs_snapshot_install (&self->file, work->operation, &work->installed, &work->error);
  work->is_carried_out = TRUE;
}

/* On the store's thread: the file that a snapshot is made of is to go. */
void
cs_database_stop_making (CsDatabase *self)
{
  if (self->making != NULL)
    g_clear_pointer (&self->making->maker, cs_snapshot_maker_free);
  self->making = NULL;
}

/* One slice. */
static void
snapshot_work (gpointer data)
{
  CsDatabaseWork *work = data;
  CsDatabase *self = work->database;
  gboolean is_done = FALSE;

  if (!work->is_begun && self->making == NULL && self->file != NULL)
    {
      work->maker = cs_snapshot_maker_new (self->file->path, &work->error);
      self->making = work;
    }
  work->is_begun = TRUE;
  work->outcome = CS_OUTCOME_REFUSED;
  work->is_carried_out = work->maker == NULL || !cs_snapshot_maker_step (work->maker, &is_done, &work->error) || is_done;
  if (!work->is_carried_out)
    return;
  if (is_done)
    {
      work->operation->snapshot = cs_snapshot_maker_end (work->maker, &work->operation->head);
      work->outcome = CS_OUTCOME_STORED;
    }
  if (self->making == work)
    cs_database_stop_making (self);
}

static void
compact_work (gpointer data)
{
  CsDatabaseWork *work = data;
  CsDatabaseFile *file = work->database->file;

  work->outcome = cs_tables_compact (file->sql, &file->tables, &work->error) ? CS_OUTCOME_STORED
                  : g_error_matches (work->error, CS_SQL_ERROR, CS_SQL_ERROR_FULL) ? CS_OUTCOME_FULL : CS_OUTCOME_FAILED;
  work->is_long = cs_log_table_is_long (&file->tables) && work->outcome == CS_OUTCOME_STORED;
}

static void compact (CsDatabase *self);

static void
compact_done (gpointer data)
{
  CsDatabaseWork *work = data;
  CsDatabase *self = work->database;

  self->is_compacting = FALSE;
  if (work->outcome == CS_OUTCOME_FAILED)
    cs_database_fail (self, work->error->message);
  else if (work->is_long)
    compact (self);
  work_free (work);
}

/* A slice of the log's beginning, when nobody waits for the disk but whoever comes now. */
static void
compact (CsDatabase *self)
{
  CsDatabaseWork *work;

  if (self->is_compacting || self->store == NULL || self->has_failed)
    return;
  work = g_new0 (CsDatabaseWork, 1);
  work->database = g_object_ref (self);
  self->is_compacting = TRUE;
  cs_store_push (self->store, compact_work, compact_done, work);
}

static void
tell_full (CsDatabase *self)
{
  gboolean is_full = cs_replica_is_full (self->replica);

  if (is_full == self->was_full)
    return;
  self->was_full = is_full;
  self->has_room = FALSE;
  g_signal_emit_by_name (self, "storage-full", is_full);
}

static void
tell_discarded (CsDatabase     *self,
                CsDatabaseWork *work)
{
  g_autofree char *message = NULL;

  if (work->discarded_path == NULL || work->outcome != CS_OUTCOME_STORED)
    return;
  message = g_strdup_printf (_("Discarded changes that this node accepted before it lost contact with the others: %u. They were never committed or acknowledged to a client. A copy is in "
                               "%s"),
                             work->operation->discarded->len, work->discarded_path);
  cs_database_notice (self, CS_EVENT_WARNING, "changes-discarded", message);
}

/* Whether both trees end with the same clean shutdown of this node. The other nodes have then overruled no data. */
static gboolean
agree_on_departure (CsDatabase *self, CsTree *installed)
{
  CsWanted before = { self->identity.node }, after = { self->identity.node };

  cs_replica_read_departure (&before, self->tree);
  cs_replica_read_departure (&after, installed);
  return before.left != 0 && before.left == after.left;
}

/* Hands the installed tree to the replica before it continues. */
static void
take_over (CsDatabase     *self,
           CsDatabaseWork *work)
{
  work->installed.is_overruled &= !agree_on_departure (self, work->installed.tree);
  work->operation->start = g_steal_pointer (&work->installed.start);
  work->operation->start->incarnation = self->identity.incarnation;
  self->handed = work->operation->start->applied;
  cs_database_replace_tree (self, work->installed.tree);
}

static void
tell_installed (CsDatabase     *self,
                CsDatabaseWork *work)
{
  const char *kept = work->installed.kept_path != NULL ? work->installed.kept_path : _("none (it could not be saved)");
  g_autofree char *message = work->installed.is_overruled
    ? g_strdup_printf (_("The other nodes continued with forced quorum, so their cluster database replaced this node's. Copy of the previous database, with the changes "
                         "that only this node had: %s"), kept)
    : g_strdup_printf (_("This node was too far behind and fetched the entire cluster database from another node. Copy of the previous database: %s"), kept);

  cs_database_backup_begin (self);
  cs_database_tell_replaced (self);
  cs_database_notice (self, work->installed.is_overruled ? CS_EVENT_WARNING : CS_EVENT_NOTICE, "database-replaced", message);
}

static void
finish (CsDatabase     *self,
        CsDatabaseWork *work)
{
  CsReplicaTime now = cs_database_clock_read ();
  CsOperationKind kind = work->operation->kind;
  CsOutcome outcome = work->outcome;
  GQueue answers = G_QUEUE_INIT;

  work->is_finished = TRUE;
  g_ptr_array_remove (self->under_way, work);
  tell_discarded (self, work);
  if (kind == CS_OPERATION_INSTALL && outcome == CS_OUTCOME_STORED)
    take_over (self, work);
  if (kind == CS_OPERATION_WRITE && outcome != CS_OUTCOME_STORED)
    self->handed = work->handed_before;
  if (outcome == CS_OUTCOME_REFUSED)
    g_warning ("%s", work->error != NULL ? work->error->message : "the snapshot was abandoned");
  cs_replica_stored (self->replica, &now, g_steal_pointer (&work->operation), outcome, &answers);
  if (kind == CS_OPERATION_INSTALL && outcome == CS_OUTCOME_STORED)
    tell_installed (self, work);
  if (outcome == CS_OUTCOME_FAILED)
    cs_database_fail (self, work->error->message);
  tell_full (self);
  cs_database_tell (self, &answers);
}

/*
 * cs_database_finish_works:
 *
 * Hands the replica the outcomes of what was carried out, in order, wherever they are heard of first: from the main loop, or from
 * cs_database_close().
 */
void
cs_database_finish_works (CsDatabase *self)
{
  guint i = 0;

  while (self->replica != NULL && i < self->under_way->len)
    {
      CsDatabaseWork *work = self->under_way->pdata[i];

      if (!work->is_carried_out)
        {
          i++;
          continue;
        }
      finish (self, work);
      i = 0;
    }
}

static void
work_done (gpointer data)
{
  CsDatabaseWork *work = data;
  g_autoptr(CsDatabase) self = g_object_ref (work->database);

  if (!work->is_finished && self->replica != NULL && self->store != NULL)
    {
      finish (self, work);
      if (work->is_long && work->outcome == CS_OUTCOME_STORED)
        compact (self);
      cs_database_pump (self, FALSE);
    }
  work_free (work);
}

static void
snapshot_done (gpointer data)
{
  CsDatabaseWork *work = data;

  if (!work->is_carried_out && work->database->store != NULL) /* the thread of the store still knows it */
    {
      cs_store_push (work->database->store, snapshot_work, snapshot_done, work);
      return;
    }
  work_done (work);
}

/* Whether something is under way that changes the disk. */
gboolean
cs_database_is_writing (CsDatabase *self)
{
  for (guint i = 0; i < self->under_way->len; i++)
    {
      CsOperationKind kind = ((CsDatabaseWork *) self->under_way->pdata[i])->operation->kind;

      if (kind == CS_OPERATION_WRITE || kind == CS_OPERATION_PROBE || kind == CS_OPERATION_INSTALL)
        return TRUE;
    }
  return FALSE;
}

/* Asks what may be asked now: what comes to the store's thread later is behind what was handed to it before. */
void
cs_database_push_questions (CsDatabase *self,
                            gboolean    all)
{
  CsDatabaseQuestion *question;

  while ((question = g_queue_peek_head (&self->questions)) != NULL && (all || question->revision <= self->handed))
    {
      g_queue_pop_head (&self->questions);
      cs_store_push (self->store, question->work, question->done, question->data);
      g_free (question);
    }
}

/* Does work about the tables when they reflect all that is applied: that is flushed to them first. */
void
cs_database_ask (CsDatabase  *self,
                 CsStoreWork  work,
                 CsStoreDone  done,
                 gpointer     data)
{
  CsDatabaseQuestion *question = g_new0 (CsDatabaseQuestion, 1);

  question->work = work;
  question->done = done;
  question->data = data;
  question->revision = cs_replica_get_applied (self->replica);
  g_queue_push_tail (&self->questions, question);
  cs_database_pump (self, TRUE);
  /* A disk that is full or failed takes nothing more: what is in the tables is all there is. */
  if (self->store != NULL && (self->has_failed || self->is_renewing || cs_replica_is_full (self->replica)))
    cs_database_push_questions (self, TRUE);
}

/* Hands an operation to the disk. */
void
cs_database_begin_work (CsDatabase  *self,
                        CsOperation *operation)
{
  CsDatabaseWork *work = g_new0 (CsDatabaseWork, 1);

  work->database = g_object_ref (self);
  work->operation = operation;
  work->events_kept = cs_database_get_setting (self, CS_DATABASE_KEY_EVENTS_KEPT, CS_DATABASE_EVENTS_KEPT);
  g_ptr_array_add (self->under_way, work);
  switch (operation->kind)
    {
    case CS_OPERATION_READ:
      cs_store_push (self->store, read_work, work_done, work);
      break;
    case CS_OPERATION_SNAPSHOT:
      cs_store_push (self->store, snapshot_work, snapshot_done, work);
      break;
    case CS_OPERATION_INSTALL:
      cs_store_push (self->store, install_work, work_done, work);
      break;
    case CS_OPERATION_PROBE:
      cs_store_push (self->store, write_work, work_done, work);
      break;
    case CS_OPERATION_WRITE:
    default:
      work->handed_before = self->handed;
      self->handed = operation->applied;
      cs_store_push (self->store, write_work, work_done, work);
      break;
    }
}
