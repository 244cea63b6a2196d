/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "postgresql-data.h"
#include "postgresql-migrate.h"
#include "replica-file.h"

/* The real one needs a resource, and changes to the user. */
gboolean
replica_server_call (ReplicaServer *server, const char *user, const char *const *argv, GError **error)
{
  int status;

  return g_spawn_sync (NULL, (char **) argv, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, &status, error)
         && g_spawn_check_wait_status (status, error);
}

START_TEST (an_interrupted_rewind_of_release_0_2_stays_known)
{
  g_autofree char *root = g_dir_make_tmp ("postgresql-migrate-XXXXXX", NULL);
  g_autofree char *directory = g_build_filename (root, "main", NULL),
                  *flag = g_strconcat (directory, ".rewinding", NULL);
  ReplicaServer server = { .directory = directory, .state_directory = root, .uid = getuid (), .gid = getgid () };

  ck_assert (postgresql_migrate_rewind_flag (&server, NULL));
  ck_assert (!replica_file_exists (root, POSTGRESQL_INCOMPLETE_FILE));

  /* The old flag must outlast a failure to write the new one. */
  ck_assert (g_file_set_contents (flag, "", 0, NULL));
  server.state_directory = directory;
  ck_assert (!postgresql_migrate_rewind_flag (&server, NULL));
  ck_assert (g_file_test (flag, G_FILE_TEST_EXISTS));

  server.state_directory = root;
  ck_assert (postgresql_migrate_rewind_flag (&server, NULL));
  ck_assert (replica_file_exists (root, POSTGRESQL_INCOMPLETE_FILE));
  ck_assert (!g_file_test (flag, G_FILE_TEST_EXISTS));
  ck_assert (replica_file_remove (root, POSTGRESQL_INCOMPLETE_FILE, server.uid, NULL));
  ck_assert_int_eq (g_rmdir (root), 0);
}
END_TEST

START_TEST (only_a_database_from_before_release_0_5_keeps_32_senders)
{
  ck_assert_str_eq (postgresql_migrate_get_senders ("generation=1", NULL), "max_wal_senders = 32\n");
  ck_assert_ptr_null (postgresql_migrate_get_senders ("generation=1", "samenet"));
  ck_assert_ptr_null (postgresql_migrate_get_senders (NULL, NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("postgresql migrate");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 30);
  tcase_add_test (all, an_interrupted_rewind_of_release_0_2_stays_known);
  tcase_add_test (all, only_a_database_from_before_release_0_5_keeps_32_senders);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
