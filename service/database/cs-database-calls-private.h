/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database-calls.h"

G_BEGIN_DECLS

/* A reply stays below this: the bus drops a service that sends more than 32 MiB. */
#define CS_DATABASE_CALLS_REPLY_MAX (16 * 1024 * 1024)

/* Calls under way hold a reference: they end after the database is closed, at the latest. */
struct _CsDatabaseCalls
{
  grefcount references;
  CsDatabase *database; /* owned */
  char *host;
  CsDatabaseVisible visible;
  gpointer visible_data;
  CsDatabaseVisible exported;
  gpointer exported_data;
  CsDatabaseCallsCheck check;
  gpointer check_data;
  CsModel *model; /* (nullable) */
  CsDatabaseCallsPlanner planner;
  gpointer planner_data;
  CsDatabaseCallsState state;
  gpointer state_data;
};

/* A call that goes on later. */
typedef struct
{
  CsDatabaseCalls *calls;
  CsRequest *request; /* owned */
  char *summary;
} CsDatabaseCall;

typedef void (*CsDatabaseCallFunction) (CsDatabaseCalls *self, CsRequest *request);

CsDatabaseCall *cs_database_call_new      (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_call_free     (CsDatabaseCall *call);

gboolean        cs_database_calls_is_visible  (CsDatabaseCalls *self, const char *key);
gboolean        cs_database_calls_is_exported (const char *key, gpointer calls);
gboolean        cs_database_calls_is_known    (CsDatabaseCalls *self, CsRequest *request);
gboolean        cs_database_calls_admit       (CsDatabaseCalls *self, CsRequest *request, CsTransaction *transaction,
                                               gboolean is_checked);
void            cs_database_calls_finish      (CsDatabaseCalls *self, CsRequest *request, CsTransaction *transaction,
                                               const char *summary, gboolean is_checked);

void            cs_database_calls_get          (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_get_many     (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_list         (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_snapshot     (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_flush        (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_changes      (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_get_request  (CsDatabaseCalls *self, CsRequest *request);

void            cs_database_calls_set          (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_delete       (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_transact     (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_cancel       (CsDatabaseCalls *self, CsRequest *request);

void            cs_database_calls_backup       (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_restore      (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_export       (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_import       (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_events       (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_backups      (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_history      (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_state_at     (CsDatabaseCalls *self, CsRequest *request);
void            cs_database_calls_undo         (CsDatabaseCalls *self, CsRequest *request);

/* cs-database-calls-config.c */
CsTransaction  *cs_database_calls_read_text    (CsDatabaseCalls *self, CsRequest *request, const char *written, GError **error);
char           *cs_database_calls_write_text   (CsDatabaseCalls *self, CsRequest *request, const char *scope, GError **error);

G_END_DECLS
