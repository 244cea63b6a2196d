/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-recovery.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

/**
 * CsDatabase:
 *
 * The cluster database of this node: every change goes through the replicated log (service/replication/) to the disk
 * (one thread with libgda), and is then applied to the tree in memory.
 *
 * All functions are called, all signals and callbacks come, on the main context that was the thread's default when the
 * database was made. Only cs_database_open() and cs_database_close() wait for the disk.
 *
 * Signals:
 * `applied` (CsApplied *applied): an entry is durable and was applied to the tree; once an entry, in the order of their
 *   indices, before the callback of whoever submitted it. The tree is then exactly at that index. Events in it carry their `id`.
 * `storage-full` (gboolean full): the disk is full: every change is refused with %CLUSTER_ERROR_STORAGE_FULL until it is not.
 * `failed` (const char *message): the disk failed, or cannot be trusted any more. Nothing will be written again; the
 *   process must end (exit status 75) and be started again, so that the file is checked.
 */
#define CS_TYPE_DATABASE (cs_database_get_type ())
G_DECLARE_FINAL_TYPE (CsDatabase, cs_database, CS, DATABASE, GObject)

/**
 * CsDatabaseDone:
 * @index: index of the entry, the new revision; 0 when it is not known or there is none
 * @error: (nullable): %CLUSTER_ERROR_CONFLICT (a condition did not hold; durable, nothing changed), %CLUSTER_ERROR_BUSY,
 *   %CLUSTER_ERROR_STORAGE_FULL, %CLUSTER_ERROR_NOT_COMMITTED (the request was cancelled), %CLUSTER_ERROR_INVALID_ARGUMENT:
 *   certainly not done; %CLUSTER_ERROR_IN_DOUBT: the time limit passed or the disk failed first
 * @user_data: as given
 *
 * The outcome of a transaction, told exactly once, never from within cs_database_submit().
 */
typedef void (*CsDatabaseDone) (guint64 index, const GError *error, gpointer user_data);

/**
 * CsDatabaseVisible:
 * @key: a key
 * @user_data: as given
 *
 * Returns: whether its value may be shown; %FALSE for secrets
 */
typedef gboolean (*CsDatabaseVisible) (const char *key, gpointer user_data);

/* What GetRequest answers. */
typedef enum
{
  CS_REQUEST_STATE_UNKNOWN,
  CS_REQUEST_STATE_PENDING,
  CS_REQUEST_STATE_COMMITTED,
  CS_REQUEST_STATE_REFUSED,
  CS_REQUEST_STATE_CANCELLED,
} CsRequestState;

CsDatabase       *cs_database_new            (const char         *state_dir);
gboolean          cs_database_open           (CsDatabase         *self,
                                              CsTree             *tree,
                                              GError            **error);
void              cs_database_close          (CsDatabase         *self);
const CsRecovery *cs_database_get_recovery   (CsDatabase         *self);

CsTree           *cs_database_get_tree       (CsDatabase         *self);
guint64           cs_database_get_revision   (CsDatabase         *self);
guint64           cs_database_get_epoch      (CsDatabase         *self);
const char       *cs_database_get_path       (CsDatabase         *self);
char             *cs_database_get_digest     (CsDatabase         *self);
gboolean          cs_database_is_nearly_full (CsDatabase         *self);
gboolean          cs_database_is_full        (CsDatabase         *self);

void              cs_database_submit         (CsDatabase         *self,
                                              CsTransaction      *transaction,
                                              guint               timeout_ms,
                                              CsDatabaseDone      done,
                                              gpointer            user_data);
CsRequestState    cs_database_get_request    (CsDatabase         *self,
                                              const char         *request_id,
                                              guint64            *revision);
void              cs_database_cancel_request (CsDatabase         *self,
                                              const char         *request_id,
                                              guint               timeout_ms,
                                              CsDatabaseDone      done,
                                              gpointer            user_data);

/* aa{sv}, oldest first; filter: since t, until t, after t, limit u, object o, severity s, kind s */
void              cs_database_events_async   (CsDatabase         *self,
                                              GVariant           *filter,
                                              GAsyncReadyCallback callback,
                                              gpointer            user_data);
GVariant         *cs_database_events_finish  (CsDatabase         *self,
                                              GAsyncResult       *result,
                                              GError            **error);

/* aa{sv}, newest first; filter: since t, until t, after t, limit u, object o; @visible hides secrets */
void              cs_database_history_async  (CsDatabase         *self,
                                              GVariant           *filter,
                                              CsDatabaseVisible   visible,
                                              gpointer            visible_data,
                                              GAsyncReadyCallback callback,
                                              gpointer            user_data);
GVariant         *cs_database_history_finish (CsDatabase         *self,
                                              GAsyncResult       *result,
                                              GError            **error);

/* a(tas), oldest first, at or below @key (nullable), at most @limit (0: 10000) */
void              cs_database_changes_since_async  (CsDatabase         *self,
                                                    guint64             revision,
                                                    const char         *key,
                                                    guint               limit,
                                                    GAsyncReadyCallback callback,
                                                    gpointer            user_data);
GVariant         *cs_database_changes_since_finish (CsDatabase         *self,
                                                    GAsyncResult       *result,
                                                    GError            **error);

/* the tree as it was at a revision, or (revision 0) at a time in microseconds UTC */
void              cs_database_state_at_async  (CsDatabase         *self,
                                               guint64             revision,
                                               gint64              time_us,
                                               GAsyncReadyCallback callback,
                                               gpointer            user_data);
CsTree           *cs_database_state_at_finish (CsDatabase         *self,
                                               GAsyncResult       *result,
                                               guint64            *revision,
                                               GError            **error);

/* the inverse of a revision, ready to be completed (author, reason, …) and submitted */
void              cs_database_undo_async     (CsDatabase         *self,
                                              guint64             revision,
                                              GVariant           *earlier,
                                              GAsyncReadyCallback callback,
                                              gpointer            user_data);
CsTransaction    *cs_database_undo_finish    (CsDatabase         *self,
                                              GAsyncResult       *result,
                                              GError            **error);

/* a checked copy in @directory (nullable: the usual place); answers its path */
void              cs_database_backup_async   (CsDatabase         *self,
                                              const char         *directory,
                                              GAsyncReadyCallback callback,
                                              gpointer            user_data);
char             *cs_database_backup_finish  (CsDatabase         *self,
                                              GAsyncResult       *result,
                                              GError            **error);

/* aa{sv}, newest first: path s, time t, revision t; @directory NULL: the usual one */
void              cs_database_list_backups_async  (CsDatabase         *self,
                                                   const char         *directory,
                                                   GAsyncReadyCallback callback,
                                                   gpointer            user_data);
GVariant         *cs_database_list_backups_finish (CsDatabase         *self,
                                                   GAsyncResult       *result,
                                                   GError            **error);

/* the transaction that makes the tree equal to a backup's, ready to be completed and submitted */
void              cs_database_restore_async  (CsDatabase         *self,
                                              const char         *path,
                                              GAsyncReadyCallback callback,
                                              gpointer            user_data);
CsTransaction    *cs_database_restore_finish (CsDatabase         *self,
                                              GAsyncResult       *result,
                                              GError            **error);

G_END_DECLS
