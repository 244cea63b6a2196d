/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

/* What the cluster stores about the backups and rehearsals of a group, and the decisions that follow from it. Nothing
 * here does I/O. Times are seconds since 1970, and 0 is none. */

#define BACKUP_NEVER G_MAXINT64

typedef enum
{
  BACKUP_KIND_SAVE,
  BACKUP_KIND_TEST,
  BACKUP_N_KINDS,
} BackupKind;

typedef struct
{
  gint64 started; /* the last attempt */
  gint64 ended;   /* 0 while it runs */
  gboolean was_interrupted;
  char job[16];
  char error[768];   /* why the last attempt that ended has failed */
  char warning[768]; /* what it has left undone although it succeeded */
  char doubt[768];   /* the first thing that may not restore from it */
  gint64 succeeded;  /* when the last good one began */
  gint64 seconds;    /* how long that backup took, or a real restore would */
  gint64 bytes;
  gint64 earlier_bytes; /* of the good one before it, or before it has shrunk */
} BackupRun;

typedef struct
{
  guint repository; /* a hash of the repository or the command; the runs belong to it */
  gint64 since;
  BackupRun runs[BACKUP_N_KINDS];
} BackupRecord;

/* Returns when the schedule of @kind first elapses after @time, or BACKUP_NEVER. */
typedef gint64 (*BackupCalendar) (BackupKind kind, gint64 time, gpointer data);

/* The verb of the job that makes such a run */
const char *backup_kind_get_verb (BackupKind kind);

/* A record of another repository is read as a new one. */
void backup_record_read (BackupRecord *self, GVariant *state, guint repository, gint64 now);
/* Returns a floating a{sv}. */
GVariant *backup_record_write (const BackupRecord *self);

/* A smaller backup may lack data. */
gint64 backup_run_get_least_bytes (const BackupRun *self);
gboolean backup_run_has_shrunk (const BackupRun *self);
gboolean backup_run_is_open (const BackupRun *self);
/* A run that the user has requested accepts the size of the one before it. */
void backup_run_begin (BackupRun *self, const char *job, gboolean is_requested, gint64 now);
/* @status is that of its job, or NULL if this node has no such job. */
void backup_run_end (BackupRun *self, GVariant *status, gint64 now);

gint64
backup_record_get_due (const BackupRecord *self, BackupKind kind, gint64 now, BackupCalendar next, gpointer data);
gboolean backup_record_is_overdue (const BackupRecord *self, gint64 now, BackupCalendar next, gpointer data);
