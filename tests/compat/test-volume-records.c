/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-volume-record.h"
#include "volume-record.h"

/* usage: test-volume-records VOLUME-RECORDS.TXT */

static char **lines;

/* A word can only be written again if it was read. */
START_TEST (every_word_is_kept)
{
  g_auto (GStrv) old_words = g_strsplit (lines[_i], " ", -1), new_words = NULL;
  g_autofree char *written = NULL;
  VolumeRecord record;

  ck_assert (volume_record_parse (&record, lines[_i], NULL));
  written = volume_record_format (&record);
  new_words = g_strsplit (written, " ", -1);
  for (guint i = 0; old_words[i] != NULL; i++)
    ck_assert_msg (g_strv_contains ((const char *const *) new_words, old_words[i]), "%s is lost", old_words[i]);
}
END_TEST

START_TEST (the_clients_read_what_the_module_reads)
{
  g_autoptr (ClusterVolumeRecord) seen = cluster_volume_record_new (lines[_i]);
  VolumeRecord record;

  ck_assert (volume_record_parse (&record, lines[_i], NULL));
  ck_assert_int_eq (seen->is_ready, record.is_ready);
  ck_assert_int_eq (seen->is_unfinished, !record.is_ready);
  ck_assert_uint_eq (seen->port, record.port);
  for (int i = 0; i < 2; i++)
    {
      ck_assert_str_eq (seen->copies[i].node, record.slots[i].node);
      ck_assert_str_eq (seen->copies[i].address, record.slots[i].address);
      ck_assert_uint_eq (seen->copies[i].size_bytes, record.slots[i].size);
      ck_assert_int_eq (seen->copies[i].is_current, (record.current & VOLUME_ONLY (i)) != 0);
    }
}
END_TEST

/* write-volume-records.c replaces the second disk, compares the copies, and cuts the power of the first node. */
START_TEST (the_survivor_has_the_only_current_copy)
{
  VolumeRecord record;
  int survivor;

  ck_assert (volume_record_parse (&record, lines[g_strv_length (lines) - 1], NULL));
  survivor = volume_record_find (&record, "node 2/ü");
  ck_assert_int_ne (survivor, VOLUME_NOBODY);
  ck_assert_int_eq (record.writer, survivor);
  ck_assert_uint_eq (record.current, VOLUME_ONLY (survivor));
  ck_assert_int_eq (record.slots[survivor].state, VOLUME_COPY_LIVE);
  ck_assert_uint_gt (record.slots[survivor].order, 0);
  ck_assert_uint_eq (record.capacity, 64 << 20);
  ck_assert_uint_gt (record.verified_at, 0);
  ck_assert (record.is_ready);
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("volume-records");
  TCase *tcase = tcase_create ("volume-records");
  SRunner *runner = srunner_create (suite);
  g_autofree char *text = NULL;
  int n_failed;

  if (argc != 2 || !g_file_get_contents (argv[1], &text, NULL, NULL))
    g_error ("cannot read the records");
  lines = g_strsplit (g_strchomp (text), "\n", -1);
  tcase_add_loop_test (tcase, every_word_is_kept, 0, g_strv_length (lines));
  tcase_add_loop_test (tcase, the_clients_read_what_the_module_reads, 0, g_strv_length (lines));
  tcase_add_test (tcase, the_survivor_has_the_only_current_copy);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  g_strfreev (lines);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
