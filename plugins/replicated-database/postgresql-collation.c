/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "postgresql-collation.h"

/* The others are listed when these have been repaired. */
#define FINDINGS_MAX 4

enum
{
  COLUMN_DATABASE,
  COLUMN_COLLATION,
  COLUMN_RECORDED,
  COLUMN_ACTUAL,
};

void
postgresql_collation_collect (const PGresult *result, GPtrArray *findings)
{
  for (int row = 0; row < PQntuples (result); row++)
    {
      const char *database = PQgetvalue (result, row, COLUMN_DATABASE);
      g_autofree char *refresh =
        PQgetisnull (result, row, COLUMN_COLLATION)
          ? g_strdup_printf ("ALTER DATABASE %s REFRESH COLLATION VERSION", database)
          : g_strdup_printf ("ALTER COLLATION %s REFRESH VERSION", PQgetvalue (result, row, COLUMN_COLLATION));

      g_ptr_array_add (
        findings,
        g_strdup_printf (
          _ (
            "database %s was sorted with collation version %s, and this node has %s (in that database, run: REINDEX DATABASE %s; %s)"),
          database, PQgetvalue (result, row, COLUMN_RECORDED), PQgetvalue (result, row, COLUMN_ACTUAL), database,
          refresh));
    }
}

void
postgresql_collation_report (const GPtrArray *findings, ClusterReview *review)
{
  if (findings->len > 0)
    cluster_review_add_warning (
      review, "%s",
      _ (
        "a collation has changed, so indexes on text can give wrong results on this node. Give all nodes the same versions of libc and ICU, and then rebuild the indexes with psql on the primary"));
  for (guint i = 0; i < MIN (findings->len, FINDINGS_MAX); i++)
    cluster_review_add_warning (review, "%s", (const char *) findings->pdata[i]);
}
