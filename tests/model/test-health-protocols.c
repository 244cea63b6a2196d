/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-health-url.h"

#define BYTES(text) text, sizeof text - 1

static const struct
{
  const char *url;
  const char *reply;
  gsize length;
  CsHealthAnswer answer;
} replies[] = {
  { "nfs://",
    BYTES ("\x80\0\0\x18"
           "clus\0\0\0\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0"),
    CS_ANSWER_PASSED },
  { "nfs://",
    BYTES ("\x80\0\0\x20"
           "clus\0\0\0\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\2"),
    CS_ANSWER_PASSED },
  { "nfs://",
    BYTES ("\x80\0\0\x18"
           "clus\0\0\0\1\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\1"),
    CS_ANSWER_MISSED },
  { "nfs://", BYTES ("HTTP/1.1 400 Bad Request\r\n\r\n"), CS_ANSWER_MISSED },
  { "postgresql://", BYTES ("R\0\0\0\x17"), CS_ANSWER_PASSED },
  { "postgresql://",
    BYTES ("E\0\0\0\x0f"
           "C28000\0Mx\0\0"),
    CS_ANSWER_PASSED },
  { "postgresql://",
    BYTES ("E\0\0\0\x0f"
           "C57P03\0Mx\0\0"),
    CS_ANSWER_UNKNOWN },
  { "postgresql://",
    BYTES ("E\0\0\0\x0f"
           "C58P01\0Mx\0\0"),
    CS_ANSWER_MISSED },
  { "postgresql://", BYTES ("Ecoul"), CS_ANSWER_MISSED },
  { "postgresql://", BYTES ("HTTP/"), CS_ANSWER_MISSED },
  { "redis://", BYTES ("+PONG\r\n"), CS_ANSWER_PASSED },
  { "redis://", BYTES ("-NOAUTH Authentication required.\r\n"), CS_ANSWER_PASSED },
  { "redis://", BYTES ("-LOADING\r\n"), CS_ANSWER_UNKNOWN },
  { "redis://", BYTES ("-MISCONF\r\n"), CS_ANSWER_MISSED },
  { "smb://", BYTES ("\0\0\0\xca\xfeSMB\x40\0\0\0\0\0\0\0"), CS_ANSWER_PASSED },
  { "smb://", BYTES ("\0\0\0\x49\xfeSMB\x40\0\0\0\xbb\0\0\xc0"), CS_ANSWER_PASSED },
  { "smb://", BYTES ("\0\0\0\x49\xfeSMB\x40\0\0\0\x9a\0\0\xc0"), CS_ANSWER_MISSED },
  { "dns://", BYTES ("cc\x80\5\0\1\0\0\0\0\0\0"), CS_ANSWER_PASSED },
  { "dns://", BYTES ("cc\0\0\0\1\0\0\0\0\0\0"), CS_ANSWER_MISSED },
  { "dns:///a.test", BYTES ("cc\x81\x80\0\1\0\0\0\0\0\0"), CS_ANSWER_PASSED },
  { "dns:///a.test", BYTES ("cc\x81\x82\0\1\0\0\0\0\0\0"), CS_ANSWER_CLOSED },
  { "dns:///a.test", BYTES ("cc\x81\x83\0\1\0\0\0\0\0\0"), CS_ANSWER_MISSED },
  { "greeting://:21", BYTES ("220 "), CS_ANSWER_PASSED },
  { "greeting://:21", BYTES ("421 "), CS_ANSWER_CLOSED },
  { "greeting://:21", BYTES ("500 "), CS_ANSWER_MISSED },
  { "greeting://:25", BYTES ("554-"), CS_ANSWER_MISSED },
  { "greeting://:25", BYTES ("5000"), CS_ANSWER_PASSED },
  { "greeting://:143", BYTES ("*"), CS_ANSWER_PASSED },
  { "socket://:22", BYTES (""), CS_ANSWER_PASSED },
};

START_TEST (a_reply_is_judged_when_its_last_needed_byte_arrives)
{
  g_autoptr (CsHealthUrl) url = cs_health_url_parse (replies[_i].url, "127.0.0.1", NULL);

  ck_assert_ptr_nonnull (url);
  for (gsize length = 0; length <= replies[_i].length; length++)
    {
      g_autoptr (GString) reply = g_string_new_len (replies[_i].reply, (gssize) length);
      g_autofree char *message = NULL;
      CsHealthAnswer answer = url->scheme->judge (url, reply, FALSE, &message);

      ck_assert_int_eq (answer, length < replies[_i].length ? CS_ANSWER_PENDING : replies[_i].answer);
      ck_assert ((message == NULL) == (answer == CS_ANSWER_PENDING || answer == CS_ANSWER_PASSED));
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("health-protocols");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tests, a_reply_is_judged_when_its_last_needed_byte_arrives, 0, G_N_ELEMENTS (replies));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
