/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "backup-contents.h"
#include "backup-definition.h"
#include "backup-restic.h"

/* usage: test-backup-manifest BACKUP-MANIFEST-1.TXT */

static char *text;
static BackupTask *task;
static GVariant *manifest;

static void
set_up (void)
{
  task = backup_task_new ("0123456789ab", "/nonexistent", g_variant_new ("a{sv}", NULL));
  manifest = backup_restic_parse_manifest (task, text, NULL);
  ck_assert_ptr_nonnull (manifest);
}

static void
tear_down (void)
{
  backup_task_free (task);
}

static const char *
join (GPtrArray *list)
{
  g_ptr_array_add (list, NULL);
  return backup_task_keep (task, g_strjoinv ("|", (char **) list->pdata));
}

START_TEST (the_paths_are_found)
{
  g_autoptr (GPtrArray) paths = backup_contents_list_paths (task, manifest);

  ck_assert_str_eq (join (paths), "/etc/ssl/wiki.pem|/etc/systemd/system/wiki.service|/etc/wiki|/opt/Zürich|/srv/wiki");
}
END_TEST

START_TEST (the_plan_names_the_contents)
{
  static const char *const named[][2] = { { "notes", "“database”" },
                                          { "notes", "/var/www/wiki" },
                                          { "notes", "/etc/wiki" },
                                          { "warnings", "/opt/Zürich" },
                                          { "warnings", "/var/cache/wiki" } };

  backup_contents_describe (task, manifest);
  for (guint i = 0; i < G_N_ELEMENTS (named); i++)
    {
      g_auto (GStrv) lines = NULL;

      ck_assert (g_variant_dict_lookup (task->status, named[i][0], "^as", &lines));
      ck_assert_msg (strstr (backup_task_keep (task, g_strjoinv ("\n", lines)), named[i][1]) != NULL, "the %s lack %s",
                     named[i][0], named[i][1]);
    }
}
END_TEST

START_TEST (the_definition_suits_another_cluster)
{
  g_autoptr (GHashTable) addresses = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) omitted = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *definition = NULL;

  g_hash_table_insert (addresses, (char *) "192.0.2.10", (char *) "198.51.100.10");
  definition = backup_definition_detach (cluster_lookup_text (manifest, "definition"), addresses, "a, b", omitted);
  ck_assert_ptr_nonnull (strstr (definition, "\nAddress = 198.51.100.10\n"));
  ck_assert_ptr_nonnull (strstr (definition, "\nServiceName = wiki.service\n"));
  ck_assert_ptr_nonnull (strstr (definition, "\nPossibleOwners = a, b\n"));
  ck_assert_ptr_null (strstr (definition, "n1"));
  ck_assert_str_eq (join (omitted), "wiki: DependsOn.db");
}
END_TEST

START_TEST (a_later_format_is_refused)
{
  g_autoptr (GVariant) later =
    g_variant_ref (backup_task_merge (task, manifest, g_variant_new_parsed ("{'format': <@u 99>}")));
  g_autoptr (GError) error = NULL;

  ck_assert_ptr_null (
    backup_restic_parse_manifest (task, backup_task_keep (task, g_variant_print (later, TRUE)), &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("backup-manifest");
  TCase *tcase = tcase_create ("backup-manifest");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  if (argc != 2 || !g_file_get_contents (argv[1], &text, NULL, NULL))
    g_error ("cannot read the manifest");
  tcase_add_checked_fixture (tcase, set_up, tear_down);
  tcase_add_test (tcase, the_paths_are_found);
  tcase_add_test (tcase, the_plan_names_the_contents);
  tcase_add_test (tcase, the_definition_suits_another_cluster);
  tcase_add_test (tcase, a_later_format_is_refused);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  g_free (text);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
