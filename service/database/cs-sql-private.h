/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <libgda/libgda.h>
#include <sql-parser/gda-sql-parser.h>

#include "cs-sql.h"

G_BEGIN_DECLS

#define CS_SQL_PARAMETERS_MAX 20

/* So many rows are inserted with one statement: libgda's own work for a statement is more than SQLite's for a row. */
#define CS_SQL_ROWS 8
/* There is a statement for each power of two up to CS_SQL_ROWS. */
#define CS_SQL_BATCH_SIZES 4

typedef struct
{
  GdaStatement *statement;
  GdaSet *set;
  GdaHolder *holders[CS_SQL_PARAMETERS_MAX];
  GType columns[CS_SQL_PARAMETERS_MAX];
} CsSqlPrepared;

/* A statement that inserts a fixed number of rows. */
typedef struct
{
  GdaStatement *statement; /* NULL until it is first used */
  GdaSet *set;
  GdaHolder *holders[CS_SQL_ROWS * CS_SQL_PARAMETERS_MAX];
} CsSqlBatch;

/* Rows that wait until there are enough of them. */
typedef struct
{
  CsSqlBatch batches[CS_SQL_BATCH_SIZES];
  GValue *values[CS_SQL_ROWS * CS_SQL_PARAMETERS_MAX];
  guint n_values;
} CsSqlWaiting;

struct _CsSql
{
  GdaConnection *connection;
  GdaSqlParser *parser;
  char *path;
  CsSqlPrepared prepared[CS_N_SQL];
  CsSqlWaiting *waiting[CS_N_SQL]; /* (nullable): nothing was ever inserted with it */
};

gboolean       cs_sql_fail       (CsSql *self, GError *cause, GError **error);
GdaHolder     *cs_sql_find_holder (GdaSet *set, guint number);
GValue        *cs_sql_take_value (char letter, va_list *arguments);
gboolean       cs_sql_run_set    (CsSql *self, GdaStatement *statement, GdaSet *set, GError **error);
void           cs_sql_waiting_free (CsSqlWaiting *waiting);

G_END_DECLS
