/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database-file.h"

G_BEGIN_DECLS

#define CS_QUERY_LIMIT_DEFAULT 1000
#define CS_QUERY_LIMIT_MAX 10000
/* A reply stays below this: the bus drops a service that sends more than 32 MiB. */
#define CS_QUERY_BYTES_MAX (12 * 1024 * 1024)

GVariant *cs_query_events     (CsDatabaseFile *file, GVariant *filter, GError **error);
GVariant *cs_query_history    (CsDatabaseFile *file, GVariant *filter, GError **error);
GVariant *cs_query_changes    (CsDatabaseFile *file, guint64 revision, const char *key, guint limit, GError **error);
CsTree   *cs_query_state_at   (CsDatabaseFile *file, gint64 time_us, guint64 *revision, GError **error);
GVariant *cs_query_difference (CsDatabaseFile *file, guint64 revision, char **summary, GError **error);

G_END_DECLS
