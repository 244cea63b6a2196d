/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database-clock.h"
#include "cs-database-cluster.h"
#include "cs-opening.h"
#include "cs-snapshot-install.h"
#include "cs-snapshot-maker.h"
#include "cs-store.h"
#include "cs-trigger.h"
#include "cs-wake.h"

G_BEGIN_DECLS

/* Settings are keys in the tree; these are their defaults. */
#define CS_DATABASE_KEY_EVENTS_KEPT "/cluster/EventsKept"
#define CS_DATABASE_KEY_BACKUP_INTERVAL "/cluster/BackupIntervalMs"
#define CS_DATABASE_KEY_BACKUPS_KEPT "/cluster/BackupsKept"
#define CS_DATABASE_EVENTS_KEPT 100000
#define CS_DATABASE_BACKUP_INTERVAL_MS (24 * 60 * 60 * 1000)
#define CS_DATABASE_BACKUPS_KEPT 10

/* No wait is without a limit. */
#define CS_DATABASE_TIMEOUT_MS (60 * 1000)

#define CS_DATABASE_FIRST_NODE 1

/* Somebody who submitted something and was not answered yet. */
typedef struct
{
  CsDatabase *database; /* not owned */
  guint64 token;
  CsDatabaseDone done;
  gpointer user_data;
  char *request_id; /* (nullable) */
  GSource *timeout;
} CsSubmission;

/* One operation under way between the replica and the disk. */
typedef struct
{
  CsDatabase *database; /* owned */
  CsOperation *operation;
  guint64 events_kept;
  guint64 handed_before;
  CsOutcome outcome;
  GError *error;
  char *discarded_path; /* (nullable): where what it drops was written */
  CsInstalled installed;
  gboolean is_long;       /* the log is to be compacted */
  gboolean is_begun;
  CsSnapshotMaker *maker; /* (nullable): of a snapshot; the store's thread only */
  gboolean is_carried_out;
  gboolean is_finished;
} CsDatabaseWork;

/* Something about the tables that must not be asked before they reflect @revision. */
typedef struct
{
  CsStoreWork work;
  CsStoreDone done;
  gpointer data;
  guint64 revision;
} CsDatabaseQuestion;

/* What listeners were last told. */
typedef struct
{
  guint32 leader, rival;
  gboolean leads, is_open, has_contact, is_synced, is_evicted;
  guint64 epoch;
  gint64 lease_us;
  guint64 lease_commit;
} CsDatabaseStanding;

struct _CsDatabase
{
  GObject parent_instance;

  char *directory;
  char *path;
  int lock;
  GMainContext *context;
  CsDatabaseIdentity identity;
  char *cluster; /* of @identity */
  guint64 incarnation;
  CsReplicaTiming timing;

  CsStore *store;
  CsDatabaseFile *file;    /* the store's thread only */
  CsDatabaseWork *making;  /* (nullable): the snapshot that is being made; the store's thread only */
  CsReplica *replica;
  GPtrArray *under_way;    /* (element-type CsDatabaseWork): not owned */
  guint64 handed;          /* the tables reflect this, or will with what was handed to the store */
  GQueue questions;        /* (element-type CsDatabaseQuestion): wait until the tables reflect what they must */
  CsTree *tree;            /* not owned */
  CsRecovery recovery;
  CsView *view;            /* (nullable): the last one */
  CsWitnessOrder *order;   /* (nullable): for the witness, not answered yet */
  CsDatabaseStanding standing;
  gboolean has_new_voters;
  gboolean is_exclusive; /* see cs_database_is_exclusive() */
  guint32 disputant;       /* that was told of */

  GHashTable *submissions; /* token -> CsSubmission */
  guint64 tokens;
  GHashTable *former_values; /* cs-former-values.c: path -> the revision of the object and its values */
  GQueue answers;          /* (element-type CsReplicaAnswer): to be told from the main loop */
  GSource *answer_source;
  CsWake *wake;
  CsTrigger *turn;         /* fired when there is something to pump */
  gboolean is_pumping;
  gboolean has_room;       /* free space was seen since the start, and since the disk was last full */
  gboolean was_full;
  gboolean lacks_witness;
  gint64 ordered_us;   /* when @order was given */
  guint slow_answers; /* of the witness, in a row */
  gboolean has_failed;
  gboolean is_renewing;    /* the database is put aside and begun anew */
  gboolean is_compacting;
  guint64 had_revision;    /* of the one that was put aside, until the new one has got so far; else 0 */
  guint64 had_generation;

  gint64 backup_us;         /* CLOCK_BOOTTIME, when the last automatic backup was made */
  guint64 backup_revision;  /* the last one that changed the tree at the last one */
  guint64 changed_revision; /* the last one that changed the tree */
  gboolean is_backing_up;
};

void     cs_database_fail            (CsDatabase *self, const char *message);
void     cs_database_notice          (CsDatabase *self, const char *severity, const char *kind, const char *message);
void     cs_database_pump            (CsDatabase *self, gboolean flush);
void     cs_database_pump_soon       (CsDatabase *self);
CsTrigger *cs_database_turn_new      (CsDatabase *self);
void     cs_database_wake            (CsDatabase *self);
void     cs_database_ask_witness     (CsDatabase *self);
void     cs_database_tell            (CsDatabase *self, GQueue *answers);
void     cs_database_tell_queued     (CsDatabase *self);
void     cs_database_tell_replaced   (CsDatabase *self);
void     cs_database_tell_standing   (CsDatabase *self);
void     cs_database_queue_answers   (CsDatabase *self);
void     cs_database_answer_all      (CsDatabase *self, CsAnswerKind kind);
GError  *cs_database_make_error      (CsDatabase *self, CsSubmission *submission, const CsReplicaAnswer *answer);
guint64  cs_database_register        (CsDatabase *self, const char *request_id, guint timeout_ms, CsDatabaseDone done, gpointer user_data);
void     cs_database_request         (CsDatabase *self, CsReplicaRequest *request, const char *request_id, guint timeout_ms, CsDatabaseDone done,
                                      gpointer user_data);
gboolean cs_database_check_ready     (CsDatabase *self, CsDatabaseDone done, gpointer user_data);
void     cs_database_refuse          (CsDatabase *self, CsDatabaseDone done, gpointer user_data, GError *error);

void     cs_database_begin_work      (CsDatabase *self, CsOperation *operation);
void     cs_database_finish_works    (CsDatabase *self);
void     cs_database_ask             (CsDatabase *self, CsStoreWork work, CsStoreDone done, gpointer data);
GVariant *cs_database_history_finish_unmasked (GAsyncResult *result, GError **error);
void     cs_database_push_questions  (CsDatabase *self, gboolean all);
gboolean cs_database_is_writing      (CsDatabase *self);
void     cs_database_stop_making     (CsDatabase *self);
void     cs_database_replace_tree    (CsDatabase *self, CsTree *tree);
void     cs_database_renew           (CsDatabase *self, const char *damage);

void     cs_database_submission_free (gpointer submission);
void     cs_database_backup_begin    (CsDatabase *self);
void     cs_database_backup_check    (CsDatabase *self);
gint64   cs_database_backup_get_due  (CsDatabase *self);
guint64  cs_database_get_setting     (CsDatabase *self, const char *key, guint64 fallback);

G_END_DECLS
