/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <sys/resource.h>

#include "cs-sql.h"

#define ROWS_MAX 20

static char *directory, *path;
static CsSql *sql;

static void
open_log (void)
{
  g_autofree char *mode = NULL;

  directory = g_dir_make_tmp ("sql-insert-XXXXXX", NULL);
  path = g_build_filename (directory, "test.db", NULL);
  sql = cs_sql_open (path, NULL);
  ck_assert_ptr_nonnull (sql);
  mode = cs_sql_pragma (sql, "PRAGMA journal_mode", NULL);
  ck_assert_str_eq (mode, "wal");
  for (guint i = 0; cs_sql_schema[i] != NULL; i++)
    ck_assert (cs_sql_run (sql, cs_sql_schema[i], NULL));
}

static void
remove_log (void)
{
  cs_sql_close (sql);
  g_unlink (path);
  g_rmdir (directory);
  g_free (path);
  g_free (directory);
}

/* The epoch of each row is ten times its index. */
static gboolean
insert (gint64 first, guint count)
{
  g_autoptr (GBytes) bytes = g_bytes_new_static ("x", 1);
  g_autoptr (GError) error = NULL;

  for (gint64 index = first; index < first + count; index++)
    if (!cs_sql_insert (sql, CS_SQL_LOG_INSERT, &error, index, 10 * index, (gint64) 0, "", (gint64) 0, (gint64) 0,
                        bytes, bytes))
      return FALSE;
  return cs_sql_insert_rest (sql, &error);
}

/* Another connection sees only what is committed. */
static void
assert_rows (gint64 first, guint count)
{
  g_autoptr (CsSql) reader = cs_sql_open (path, NULL);
  g_autoptr (CsRows) status = cs_sql_query (reader, CS_SQL_LOG_STATUS, NULL);
  g_autoptr (CsRows) rows = cs_sql_query (reader, CS_SQL_LOG_READ, NULL, (gint64) 0);

  ck_assert_int_eq (cs_rows_get_int64 (status, 0, 0), count);
  for (guint i = 0; i < count; i++)
    {
      ck_assert_int_eq (cs_rows_get_int64 (rows, i, 0), first + i);
      ck_assert_int_eq (cs_rows_get_int64 (rows, i, 1), 10 * (first + i));
    }
}

START_TEST (any_number_of_rows_is_inserted)
{
  guint total = 0;

  for (guint count = 0; count <= ROWS_MAX; count++)
    {
      ck_assert (insert (total + 1, count));
      total += count;
    }
  assert_rows (1, total);
}
END_TEST

START_TEST (an_atomic_insert_leaves_nothing_if_its_last_row_fails)
{
  ck_assert (cs_sql_insert_is_atomic (1) && cs_sql_insert_is_atomic (2));
  ck_assert (insert (100, 1));
  for (guint count = 1; count <= ROWS_MAX; count++)
    if (cs_sql_insert_is_atomic (count))
      ck_assert (!insert (101 - count, count));
  ck_assert (insert (101, 2));
  assert_rows (100, 3);
}
END_TEST

/* SQLite first writes to the file when it commits. */
START_TEST (an_atomic_insert_fails_if_its_commit_fails)
{
  struct rlimit limit;
  gboolean is_inserted;

  ck_assert (insert (1, 1));
  signal (SIGXFSZ, SIG_IGN);
  getrlimit (RLIMIT_FSIZE, &limit);
  setrlimit (RLIMIT_FSIZE, &(struct rlimit){ 0, limit.rlim_max });
  is_inserted = insert (2, 2);
  setrlimit (RLIMIT_FSIZE, &limit);
  ck_assert (!is_inserted);
  assert_rows (1, 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("sql-insert");
  TCase *tcase = tcase_create ("sql-insert");
  SRunner *runner = srunner_create (suite);
  int failed;

  suite_add_tcase (suite, tcase);
  tcase_add_checked_fixture (tcase, open_log, remove_log);
  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, any_number_of_rows_is_inserted);
  tcase_add_test (tcase, an_atomic_insert_leaves_nothing_if_its_last_row_fails);
  tcase_add_test (tcase, an_atomic_insert_fails_if_its_commit_fails);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
