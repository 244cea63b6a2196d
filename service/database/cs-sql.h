/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

#include "cs-rows.h"
#include "cs-sql-table.h"

G_BEGIN_DECLS

/**
 * CsSql:
 *
 * One connection to one SQLite file through libgda, with every statement parsed once. The only type that knows libgda. Used by one
 * thread at a time.
 *
 * libgda's traps decide its shape: 64-bit columns are read with explicit types (INTEGER would be cut to 32 bits), columns of bytes
 * are declared BINARY (a BLOB read leaves a transaction open), NULL is never bound (it leaks, and `= NULL` becomes IS NULL),
 * statements are never parsed twice (each stays in a cache), and transactions are statements of our own (libgda's are quadratic).
 */
typedef struct _CsSql CsSql;

/**
 * CsSqlError:
 * @CS_SQL_ERROR_FULL: the disk is full
 * @CS_SQL_ERROR_DAMAGED: the file is no sound database
 * @CS_SQL_ERROR_FAILED: anything else, such as an error of the disk
 */
typedef enum
{
  CS_SQL_ERROR_FULL,
  CS_SQL_ERROR_DAMAGED,
  CS_SQL_ERROR_FAILED,
} CsSqlError;

#define CS_SQL_ERROR (cs_sql_error_quark ())
GQuark      cs_sql_error_quark  (void);

CsSql      *cs_sql_open         (const char *path, GError **error);
void        cs_sql_close        (CsSql *self);
[[nodiscard]] gboolean    cs_sql_execute      (CsSql *self, CsSqlStatement statement, GError **error, ...);
[[nodiscard]] gboolean    cs_sql_insert       (CsSql *self, CsSqlStatement statement, GError **error, ...);
gboolean    cs_sql_insert_is_atomic (guint n_rows);
[[nodiscard]] gboolean    cs_sql_insert_rest  (CsSql *self, GError **error);
void        cs_sql_insert_nothing (CsSql *self);
[[nodiscard]] CsRows     *cs_sql_query        (CsSql *self, CsSqlStatement statement, GError **error, ...);
[[nodiscard]] char       *cs_sql_pragma       (CsSql *self, const char *text, GError **error);
[[nodiscard]] gboolean    cs_sql_run          (CsSql *self, const char *text, GError **error);

GBytes     *cs_sql_box          (GVariant *value);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CsSql, cs_sql_close)

G_END_DECLS
