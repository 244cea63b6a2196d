/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

/* Reports the outcome of one of the engine's own changes. `error` is NULL if it is in the log. */
typedef void (*CsOwnDone) (CsEngine *self, const char *subject, const GError *error);

/* Runs once a change is durable, before its job begins. */
typedef void (*CsCallAfter) (CsEngine *self, CsRequest *request, const CsClock *now);

/* A transaction in flight, and what follows its commit. */
typedef struct
{
  CsRequest *request; /* NULL: the engine's own change */
  char *job_kind;     /* NULL: no job */
  GHashTable *counts; /* for a restart, see cs_jobs_note_counts() */
  char *object_path;  /* of the object that it creates */
  char *name_key;     /* the name that it takes */
  gboolean is_exclusive;
  gboolean is_shared;
  CsCallAfter after;
  CsOwnDone done;
  char *subject; /* for `done` */
} CsPending;

typedef struct _CsCommits
{
  GHashTable *pending;        /* ticket -> CsPending */
  GHashTable *names;          /* names that are being taken, as "KIND/NAME" */
  gboolean is_exclusive_busy; /* a change of the structure is in flight */
  guint shared_busy;          /* the number of additions to the structure in flight */
  guint64 last_ticket;
} CsCommits;

CsCommits *cs_commits_new (void);
void cs_commits_free (CsCommits *self);
CsTransaction *cs_engine_new_change (CsEngine *self, CsRequest *request);
void cs_engine_commit (CsEngine *self, CsTransaction *transaction, CsPending *pending);
void cs_engine_commit_own (CsEngine *self, CsTransaction *transaction, CsOwnDone done, const char *subject);
gboolean cs_engine_may_repeat (const GError *error);
void cs_engine_try_again (CsEngine *self);

G_END_DECLS
