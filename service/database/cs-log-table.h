/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-tables.h"

G_BEGIN_DECLS

/*
 * The log keeps at least so many entries, unless they take more than so many bytes: what a node that was away catches up from. Who is
 * further behind gets a snapshot.
 */
#define CS_LOG_TABLE_KEPT 10000
#define CS_LOG_TABLE_SLICE 2048
#define CS_LOG_TABLE_BYTES (64 * 1024 * 1024)

/* So much of it is read for another node at once. */
#define CS_LOG_TABLE_READ_BYTES (4 * 1024 * 1024)

gboolean   cs_log_table_is_long  (const CsTables *tables);
gboolean   cs_log_table_compact  (CsSql *sql, CsTables *tables, GError **error);
GPtrArray *cs_log_table_read     (CsSql *sql, const CsTables *tables, guint64 from, guint64 to, GError **error);
CsEntry   *cs_log_table_read_row (CsRows *rows, guint row, const guint8 *previous_hash);
gboolean   cs_log_table_check_row (CsRows *rows, guint row, const CsEntry *entry, GError **error);

G_END_DECLS
