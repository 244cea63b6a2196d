/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "backup-catalog.h"
#include "backup-definition.h"
#include "backup-record.h"
#include "cluster-lookup.h"
#include "volume-snapshot.h"

#define HOUR ((gint64) 3600)
#define DAY (24 * HOUR)
#define NOON (1000 * DAY + 12 * HOUR)
#define MIB ((guint64) 1 << 20)

/* Backups are due each midnight, and rehearsals at each thirtieth. */
static gint64
find_next (BackupKind kind, gint64 time, gpointer data)
{
  gint64 period = kind == BACKUP_KIND_SAVE ? DAY : 30 * DAY;

  return data != NULL ? BACKUP_NEVER : (time / period + 1) * period;
}

/* The record passes through the database, as it does to another node. @status is GVariant text, or NULL. */
static void
run (BackupRecord *record, BackupKind kind, gint64 start, const char *status)
{
  g_autoptr (GVariant) result = status != NULL ? g_variant_parse (NULL, status, NULL, NULL, NULL) : NULL, state = NULL;

  backup_run_begin (&record->runs[kind], "0123456789ab", FALSE, start);
  backup_run_end (&record->runs[kind], result, start + 60);
  state = g_variant_ref_sink (backup_record_write (record));
  backup_record_read (record, state, record->repository, 0);
}

#define DUE(kind, now) backup_record_get_due (&record, BACKUP_KIND_##kind, now, find_next, NULL)
#define IS_OVERDUE(now) backup_record_is_overdue (&record, now, find_next, NULL)

START_TEST (runs_are_due_once)
{
  BackupRecord record = { .since = NOON };

  ck_assert_int_eq (DUE (SAVE, NOON), NOON);
  ck_assert_int_eq (DUE (TEST, NOON), BACKUP_NEVER);
  ck_assert_int_eq (backup_record_get_due (&record, BACKUP_KIND_SAVE, NOON, find_next, &record), BACKUP_NEVER);
  run (&record, BACKUP_KIND_SAVE, NOON, "{'seconds': <@x 60>}");
  ck_assert_int_eq (DUE (SAVE, NOON + HOUR), 1001 * DAY);
  ck_assert_int_eq (DUE (TEST, NOON + HOUR), 1020 * DAY);
  /* After a week offline, one run makes up for all. */
  run (&record, BACKUP_KIND_SAVE, NOON + 7 * DAY, "{'seconds': <@x 60>}");
  ck_assert_int_eq (DUE (SAVE, NOON + 7 * DAY), 1008 * DAY);
  /* The clock was a week ahead. */
  ck_assert_int_eq (DUE (SAVE, NOON), NOON);
}
END_TEST

START_TEST (a_failure_is_repeated_and_stays_known)
{
  BackupRecord record = { .since = NOON };

  run (&record, BACKUP_KIND_SAVE, NOON, "{'seconds': <@x 60>}");
  run (&record, BACKUP_KIND_SAVE, 1001 * DAY, NULL);
  ck_assert_int_eq (DUE (SAVE, 1001 * DAY + 60), 1001 * DAY + 360);
  run (&record, BACKUP_KIND_SAVE, 1001 * DAY + 360, "{'error': <'full'>}");
  ck_assert_int_eq (DUE (SAVE, 1001 * DAY + 420), 1001 * DAY + 420 + HOUR);
  ck_assert_int_eq (record.runs[BACKUP_KIND_SAVE].succeeded, NOON);
  ck_assert (!IS_OVERDUE (1001 * DAY + 6 * HOUR));
  ck_assert (IS_OVERDUE (1001 * DAY + 7 * HOUR));
  backup_run_begin (&record.runs[BACKUP_KIND_SAVE], "0123456789ab", FALSE, 1002 * DAY);
  ck_assert_str_eq (record.runs[BACKUP_KIND_SAVE].error, "full");
  run (&record, BACKUP_KIND_SAVE, 1002 * DAY, "{'seconds': <@x 60>}");
  ck_assert_str_eq (record.runs[BACKUP_KIND_SAVE].error, "");
  ck_assert (!IS_OVERDUE (1002 * DAY + 7 * HOUR));
}
END_TEST

START_TEST (a_loss_of_data_stays_known_until_the_user_accepts_it)
{
  BackupRecord record = { .since = NOON };
  BackupRun *backup = &record.runs[BACKUP_KIND_SAVE];

  run (&record, BACKUP_KIND_SAVE, NOON, "{'bytes': <@x 1000>}");
  for (int day = 1; day < 4; day++)
    {
      run (&record, BACKUP_KIND_SAVE, NOON + day * DAY, "{'bytes': <@x 99>, 'doubts': <['one', 'two']>}");
      ck_assert (backup_run_has_shrunk (backup));
      ck_assert_int_eq (backup_run_get_least_bytes (backup), 100);
      ck_assert_str_eq (backup->doubt, "one");
    }
  backup_run_begin (backup, "0123456789ab", TRUE, NOON + 4 * DAY);
  ck_assert_int_eq (backup_run_get_least_bytes (backup), 9);
  run (&record, BACKUP_KIND_SAVE, NOON + 5 * DAY, "{'bytes': <@x 99>}");
  ck_assert (!backup_run_has_shrunk (backup));
  ck_assert_str_eq (backup->doubt, "");
}
END_TEST

START_TEST (another_repository_has_no_backup)
{
  BackupRecord record = { .repository = 1, .since = NOON };
  g_autoptr (GVariant) state = NULL;

  run (&record, BACKUP_KIND_SAVE, NOON, "{'seconds': <@x 60>}");
  state = g_variant_ref_sink (backup_record_write (&record));
  backup_record_read (&record, state, 2, NOON + HOUR);
  ck_assert_int_eq (record.runs[BACKUP_KIND_SAVE].succeeded, 0);
  ck_assert_int_eq (DUE (SAVE, NOON + HOUR), NOON + HOUR);
}
END_TEST

#define SNAPSHOT(id, day, host, rest)                                                                                  \
  "{'id':'" id "','time':'1970-01-" day "T01:00:00.5+01:00','hostname':'" host "','tags':['cluster-backup'" rest "}"

/* e0 marks d4 as incomplete, and 07 is not the cluster's. */
static const char snapshots[] =
  "[" SNAPSHOT ("b2", "03", "wiki.1", "]") "," SNAPSHOT ("a1", "02", "wiki.1", "]") "," SNAPSHOT (
    "d4",
    "04",
    "wiki.1",
    "]") ",{'id':'e0','tags':['incomplete=d4']}," SNAPSHOT ("b5",
                                                            "05",
                                                            "wiki.2",
                                                            "]") "," SNAPSHOT ("f6",
                                                                               "06",
                                                                               "shop.x.3",
                                                                               "]") ",{'id':'07','hostname':'wiki.1'}]";

static const struct
{
  const char *group, *series, *id;
  gint64 at;
  const char *chosen;
} choices[] = {
  { "wiki", "wiki.1", "", G_MAXINT64, "b2" },
  { "wiki", "", "", G_MAXINT64, "b5" },
  { "wiki", "wiki.2", "", 3 * DAY, "b2" },
  { "wiki", "wiki.1", "", 2 * DAY - 1, "a1" },
  { "wiki", "wiki.1", "", DAY - 1, NULL },
  { "wiki", "wiki.1", "d", 0, "d4" },
  { "wiki", "wiki.1", "e0", 0, NULL },
  { "wiki", "wiki.1", "b", 0, NULL },
  { "", "", "", G_MAXINT64, NULL },
  { "shop.x", "", "", G_MAXINT64, "f6" },
  { "wiki", "", "07", 0, NULL },
};

START_TEST (the_right_backup_is_chosen)
{
  g_autofree char *json = g_strdelimit (g_strdup (snapshots), "'", '"');
  g_autoptr (GError) error = NULL;
  g_autoptr (GVariant) backups = backup_catalog_read (json, choices[_i].group, NULL);
  g_autoptr (GVariant) chosen =
    backup_catalog_choose (backups, choices[_i].series, choices[_i].id, choices[_i].at, &error);

  ck_assert_pstr_eq (chosen != NULL ? cluster_lookup_text (chosen, "id") : NULL, choices[_i].chosen);
  ck_assert ((error == NULL) == (chosen != NULL));
}
END_TEST

START_TEST (a_damaged_list_is_no_empty_repository)
{
  g_autoptr (GVariant) empty = backup_catalog_read ("null", "", NULL);

  ck_assert_uint_eq (g_variant_n_children (empty), 0);
  ck_assert_ptr_null (backup_catalog_read ("[{\"id\":", "", NULL));
  ck_assert_ptr_null (backup_catalog_read ("", "", NULL));
}
END_TEST

START_TEST (a_definition_loses_what_names_the_old_machines)
{
  g_autoptr (GHashTable) addresses = g_hash_table_new (g_str_hash, g_str_equal);
  g_autoptr (GPtrArray) omitted = g_ptr_array_new_with_free_func (g_free);
  g_autofree char *saved = backup_definition_remove_type (
    "format = 3\nscope = group w\n\n[group w]\nPreferredOwners = n1\nDependsOn.db = anywhere\n\n"
    "[resource b]\nType = backup\nEnvironment = KEY=x\n\n[resource ip]\nAddress = 192.0.2.1/24\nInterface = eth9\n\n"
    "[resource v]\nPossibleOwners = n1, n2\nSource = n1\nPort = 7701\nVolumeName = w\n\n"
    "[resource r]\nPort = 6380\nParameters.key = (secret)\n# Password is a secret and stays in the database\n",
    "backup");
  g_autofree char *text = NULL;

  g_hash_table_insert (addresses, (char *) "192.0.2.1/24", (char *) "198.51.100.1");
  text = backup_definition_detach (saved, addresses, "a, b", omitted);
  ck_assert_str_eq (text, "format = 3\n[group w]\n[resource ip]\nAddress = 198.51.100.1\n"
                          "[resource v]\nVolumeName = w\nPossibleOwners = a, b\n[resource r]\nPort = 6380\n");
  ck_assert_uint_eq (omitted->len, 3);
  ck_assert_str_eq (omitted->pdata[0], "w: DependsOn.db");
  ck_assert_str_eq (omitted->pdata[1], "r: Parameters.key");
  ck_assert_str_eq (omitted->pdata[2], "r: Password");
}
END_TEST

START_TEST (a_snapshot_leaves_room_in_the_pool)
{
  ck_assert_uint_eq (volume_snapshot_choose_size (10000 * MIB, 50000 * MIB), 2000 * MIB);
  ck_assert_uint_eq (volume_snapshot_choose_size (640 * MIB, 50000 * MIB), 256 * MIB);
  ck_assert_uint_eq (volume_snapshot_choose_size (10000 * MIB, 1000 * MIB), 500 * MIB);
  ck_assert_uint_eq (volume_snapshot_choose_size (10000 * MIB, 0), 32 * MIB);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("backup-decisions");
  TCase *cases = tcase_create ("decisions");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (cases, runs_are_due_once);
  tcase_add_test (cases, a_failure_is_repeated_and_stays_known);
  tcase_add_test (cases, a_loss_of_data_stays_known_until_the_user_accepts_it);
  tcase_add_test (cases, another_repository_has_no_backup);
  tcase_add_loop_test (cases, the_right_backup_is_chosen, 0, G_N_ELEMENTS (choices));
  tcase_add_test (cases, a_damaged_list_is_no_empty_repository);
  tcase_add_test (cases, a_definition_loses_what_names_the_old_machines);
  tcase_add_test (cases, a_snapshot_leaves_room_in_the_pool);
  suite_add_tcase (suite, cases);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
