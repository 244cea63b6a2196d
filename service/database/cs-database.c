/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <unistd.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-database-private.h"
#include "cs-reserve.h"
#include "cs-state-lock.h"

G_DEFINE_FINAL_TYPE (CsDatabase, cs_database, G_TYPE_OBJECT)

/* Opening, on the store's thread. */
typedef struct
{
  CsDatabase *database;
  CsOpening opening;
  GError *error;
  gboolean ok;
} OpenWork;

static void
open_work (gpointer data)
{
  OpenWork *work = data;

  work->ok = cs_opening_run (&work->opening, work->database->directory, &work->database->identity, &work->error);
  work->database->file = work->opening.file;
}

static void
close_work (gpointer data)
{
  CsDatabase *self = data;

  cs_database_stop_making (self);
  if (self->file != NULL && !self->has_failed)
    cs_database_file_mark (self->file);
  g_clear_pointer (&self->file, self->has_failed ? cs_database_file_abandon : cs_database_file_close);
}

static void
wait_work (gpointer data)
{
}

static void
cs_database_dispose (GObject *object)
{
  cs_database_close (CS_DATABASE (object));
  G_OBJECT_CLASS (cs_database_parent_class)->dispose (object);
}

static void
cs_database_finalize (GObject *object)
{
  CsDatabase *self = CS_DATABASE (object);

  g_free (self->directory);
  g_free (self->path);
  g_free (self->cluster);
  g_clear_pointer (&self->view, cs_view_free);
  g_clear_pointer (&self->order, cs_witness_order_free);
  g_ptr_array_unref (self->under_way);
  cs_recovery_clear (&self->recovery);
  g_hash_table_unref (self->submissions);
  g_hash_table_unref (self->former_values);
  g_queue_clear_full (&self->answers, (GDestroyNotify) cs_replica_answer_free);
  g_main_context_unref (self->context);
  G_OBJECT_CLASS (cs_database_parent_class)->finalize (object);
}

static void
cs_database_class_init (CsDatabaseClass *klass)
{
  GObjectClass *object_class = G_OBJECT_CLASS (klass);

  object_class->dispose = cs_database_dispose;
  object_class->finalize = cs_database_finalize;
  g_signal_new ("applied", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  g_signal_new ("storage-full", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_BOOLEAN);
  g_signal_new ("failed", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_STRING);
  g_signal_new ("send", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  g_signal_new ("witness", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 1, G_TYPE_POINTER);
  g_signal_new ("leader-changed", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("lease-changed", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("voters-changed", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("witness-changed", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("replaced", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
  g_signal_new ("notice", CS_TYPE_DATABASE, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 3, G_TYPE_STRING, G_TYPE_STRING, G_TYPE_STRING);
}

static void
cs_database_init (CsDatabase *self)
{
  self->lock = -1;
  self->identity = (CsDatabaseIdentity) { .node = CS_DATABASE_FIRST_NODE, .may_found = TRUE };
  self->timing = CS_REPLICA_TIMING_DEFAULT;
  self->under_way = g_ptr_array_new ();
  self->context = g_main_context_ref_thread_default ();
  self->submissions = g_hash_table_new_full (g_int64_hash, g_int64_equal, NULL, cs_database_submission_free);
  self->former_values = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  g_queue_init (&self->answers);
  g_queue_init (&self->questions);
}

/**
 * cs_database_new:
 * @state_dir: directory of the database, which exists
 *
 * Returns: (transfer full): a database, not open yet
 */
CsDatabase *
cs_database_new (const char *state_dir)
{
  CsDatabase *self = g_object_new (CS_TYPE_DATABASE, NULL);

  self->directory = g_canonicalize_filename (state_dir, NULL);
  self->path = g_build_filename (self->directory, CS_DATABASE_NAME, NULL);
  return self;
}

static gboolean
wake_cb (gpointer user_data)
{
  g_autoptr(CsDatabase) self = g_object_ref (user_data);

  cs_database_wake (self);
  return G_SOURCE_CONTINUE;
}

/**
 * cs_database_open:
 * @self: a database that is not open
 * @tree: an empty tree, filled; it must live as long as @self is open, and is changed by @self only
 * @error: %CLUSTER_ERROR_BUSY: another process has it open, and which; %CLUSTER_ERROR_NOT_FOUND: the directory is not there;
 *   %CLUSTER_ERROR_STORAGE_FULL; %CLUSTER_ERROR_INVALID_STATE: it is another node's or another cluster's; %CLUSTER_ERROR_FAILED: it cannot
 *   be read or written
 *
 * Opens the database, or makes it: checks all of it, and applies what was committed but not applied. A node that decides alone begins a
 * new epoch; with others it is open for work when they have agreed on who leads. What was found is in cs_database_get_recovery(). Waits
 * for the disk: for the start only.
 *
 * Returns: whether it is open
 */
gboolean
cs_database_open (CsDatabase  *self,
                  CsTree      *tree,
                  GError     **error)
{
  OpenWork work = { .database = self };

  g_return_val_if_fail (self->store == NULL, FALSE);
  self->lock = cs_state_lock_take (self->directory, error);
  if (self->lock < 0)
    return FALSE;
  self->store = cs_store_new ();
  cs_store_call (self->store, open_work, &work);
  if (!work.ok)
    {
      g_propagate_error (error, work.error);
      cs_database_close (self);
      return FALSE;
    }
  self->replica = work.opening.replica;
  self->recovery = work.opening.recovery;
  self->incarnation = self->identity.incarnation = self->file->tables.meta.incarnation;
  self->tree = tree;
  cs_database_replace_tree (self, work.opening.tree);
  cs_tree_free (work.opening.tree);
  cs_replica_set_timing (self->replica, &self->timing);
  self->wake = cs_wake_new (self->context, wake_cb, self);
  self->turn = cs_database_turn_new (self);
  self->handed = cs_replica_get_applied (self->replica);
  self->was_full = cs_replica_is_full (self->replica);
  self->is_exclusive = cs_tree_lookup (tree, "/cluster/Name", NULL) != NULL;
  cs_database_backup_begin (self);
  cs_database_pump (self, FALSE);
  return TRUE;
}

/**
 * cs_database_close:
 * @self: a database
 *
 * Writes what is left to write, answers everybody, and closes the file. Waits for the disk: for the end only.
 */
void
cs_database_close (CsDatabase *self)
{
  while (self->replica != NULL && !self->has_failed)
    {
      cs_database_tell_queued (self);
      if (!cs_database_is_writing (self))
        cs_database_pump (self, TRUE);
      if (!cs_database_is_writing (self))
        break;
      cs_store_call (self->store, wait_work, NULL);
      cs_database_finish_works (self);
    }
  if (self->store != NULL)
    cs_database_push_questions (self, TRUE);
  cs_database_answer_all (self, CS_ANSWER_IN_DOUBT);
  cs_database_tell_queued (self);
  if (self->answer_source != NULL)
    g_source_destroy (self->answer_source);
  g_clear_pointer (&self->answer_source, g_source_unref);
  g_clear_pointer (&self->wake, cs_wake_free);
  g_clear_pointer (&self->turn, cs_trigger_free);
  if (self->store != NULL)
    cs_store_call (self->store, close_work, self);
  g_clear_pointer (&self->store, cs_store_free);
  g_clear_pointer (&self->replica, cs_replica_free);
  g_ptr_array_set_size (self->under_way, 0); /* their callbacks free them */
  self->identity.incarnation = 0;
  if (self->lock >= 0)
    close (self->lock);
  self->lock = -1;
}

/**
 * cs_database_get_recovery:
 * @self: an open database
 *
 * Returns: (transfer none): what opening it found
 */
const CsRecovery *
cs_database_get_recovery (CsDatabase *self)
{
  return &self->recovery;
}

/**
 * cs_database_get_tree:
 * @self: an open database
 *
 * Returns: (transfer none): the tree given to cs_database_open()
 */
CsTree *
cs_database_get_tree (CsDatabase *self)
{
  return self->tree;
}

/**
 * cs_database_get_revision:
 * @self: a database
 *
 * Returns: index of the last entry applied; 0 when it is not open
 */
guint64
cs_database_get_revision (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_applied (self->replica) : 0;
}

/**
 * cs_database_get_epoch:
 * @self: a database
 *
 * Returns: the epoch: its count in the upper, the leading node in the lower 32 bits
 */
guint64
cs_database_get_epoch (CsDatabase *self)
{
  return self->replica != NULL ? cs_replica_get_epoch (self->replica) : 0;
}

/**
 * cs_database_get_path:
 * @self: a database
 *
 * Returns: path of its file
 */
const char *
cs_database_get_path (CsDatabase *self)
{
  return self->path;
}

/**
 * cs_database_get_digest:
 * @self: an open database
 *
 * Returns: (transfer full): digest of the tree in hexadecimal, equal on two nodes at the same revision; empty while there is none
 */
char *
cs_database_get_digest (CsDatabase *self)
{
  return self->replica != NULL ? cs_digest_to_string (cs_replica_get_digest (self->replica)) : g_strdup ("");
}

/* Whether the disk has little more free space than the released reserve. A disk with room is not queried again. */
gboolean
cs_database_is_nearly_full (CsDatabase *self)
{
  self->has_room = self->has_room || self->store == NULL || cs_reserve_can_be_spared (self->directory);
  return !self->has_room;
}

/**
 * cs_database_is_full:
 * @self: a database
 *
 * Returns: whether its disk is full
 */
gboolean
cs_database_is_full (CsDatabase *self)
{
  return self->replica != NULL && cs_replica_is_full (self->replica);
}

/**
 * cs_database_get_request:
 * @self: an open database
 * @request_id: the request
 * @revision: (out) (optional): of the entry that decided; 0 when there is none
 *
 * Returns: what became of a request; unknown: never heard of, or more than a day ago
 */
CsRequestState
cs_database_get_request (CsDatabase *self,
                         const char *request_id,
                         guint64    *revision)
{
  const CsDedupItem *item = self->replica != NULL ? cs_replica_find_request (self->replica, request_id) : NULL;

  if (revision != NULL)
    *revision = item != NULL ? item->index : 0;
  if (item == NULL)
    return self->replica != NULL && cs_replica_is_pending (self->replica, request_id) ? CS_REQUEST_STATE_PENDING : CS_REQUEST_STATE_UNKNOWN;
  if (item->status == CS_DEDUP_DONE)
    return CS_REQUEST_STATE_COMMITTED;
  return item->status == CS_DEDUP_CANCELLED ? CS_REQUEST_STATE_CANCELLED : CS_REQUEST_STATE_REFUSED;
}
