/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-message.h"

/* Frames that a release wrote (see write-frames.c) decode to the same message, and encode to the same bytes. */

#define CLUSTER_TAG 0x0123456789abcdef

static const char *frames_path;

static void
check_frame (const char *line)
{
  g_auto (GStrv) fields = g_strsplit (line, "\t", 4);
  gsize size;
  guchar *bytes = g_base64_decode (fields[3], &size);
  g_autoptr (GBytes) frame = g_bytes_new_take (bytes, size);
  g_autoptr (GVariant) payload = g_variant_parse (NULL, fields[2], NULL, NULL, NULL);
  g_autoptr (GError) error = NULL;
  g_autoptr (CsMessage) message = cs_message_from_frame (frame, CLUSTER_TAG, 7, &error);
  g_autoptr (GBytes) encoded = NULL;

  ck_assert_msg (message != NULL, "%s: %s", fields[0], error != NULL ? error->message : "");
  ck_assert_str_eq (cs_message_type_to_string (message->type), fields[0]);
  ck_assert_uint_eq (message->level, g_ascii_strtoull (fields[1], NULL, 10));
  ck_assert_uint_eq (message->to, 9);
  ck_assert_uint_eq (message->incarnation, 5);
  ck_assert_uint_eq (message->epoch, 6);
  ck_assert_uint_eq (message->sequence, 8);
  ck_assert_msg (g_variant_equal (message->payload, payload), "%s has another payload", fields[0]);

  encoded = cs_message_to_frame (message, CLUSTER_TAG);
  ck_assert_msg (g_bytes_equal (encoded, frame), "%s is encoded differently", fields[0]);
}

START_TEST (released_frames_round_trip)
{
  g_autofree char *text = NULL;
  g_auto (GStrv) lines = NULL;

  ck_assert (g_file_get_contents (frames_path, &text, NULL, NULL));
  lines = g_strsplit (g_strchomp (text), "\n", -1);
  ck_assert_uint_gt (g_strv_length (lines), 0);
  for (guint i = 0; lines[i] != NULL; i++)
    check_frame (lines[i]);
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("frames");
  TCase *tcase = tcase_create ("frames");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  frames_path = argv[1];
  tcase_add_test (tcase, released_frames_round_trip);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
