/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-meta.h"
#include "cs-replica.h"
#include "cs-sql.h"

G_BEGIN_DECLS

/**
 * CsTables:
 * @meta: the row of the table meta
 * @log_count: entries in the log
 * @log_bytes: bytes of their payloads
 * @events_kept: how many events are kept
 *
 * What is known about the tables of an open database without asking them.
 */
typedef struct
{
  CsMeta meta;
  guint64 log_count;
  guint64 log_bytes;
  guint64 events_kept;
} CsTables;

[[nodiscard]] gboolean cs_tables_create   (CsSql *sql, const CsMeta *meta, GError **error);
[[nodiscard]] gboolean cs_tables_load     (CsSql *sql, CsTables *tables, CsReplicaStart *start, CsTree *tree, GError **error);
[[nodiscard]] gboolean cs_tables_begin    (CsSql *sql, CsTables *tables, guint64 incarnation, const char *cluster, GError **error);
[[nodiscard]] gboolean cs_tables_write    (CsSql *sql, CsTables *tables, const CsOperation *operation, GError **error);
[[nodiscard]] gboolean cs_tables_rebase   (CsSql *sql, CsTables *tables, const char *database, guint64 base_index, GError **error);
[[nodiscard]] gboolean cs_tables_compact  (CsSql *sql, CsTables *tables, GError **error);

G_END_DECLS
