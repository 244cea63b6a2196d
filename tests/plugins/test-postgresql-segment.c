/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "postgresql-segment.h"

#define MIB (G_GUINT64_CONSTANT (1) << 20)

START_TEST (names_depend_on_the_size_of_a_segment)
{
  static const struct
  {
    guint64 size, number;
    const char *name;
  } cases[] = {
    { 16 * MIB, 0xFF, "0000001A00000000000000FF" },
    { 16 * MIB, 0x100, "0000001A0000000100000000" },
    { MIB, 0x2FFF, "0000001A0000000200000FFF" },
    { 1024 * MIB, 9, "0000001A0000000200000001" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *name = postgresql_segment_format (26, cases[i].number, cases[i].size);

      ck_assert_str_eq (name, cases[i].name);
      ck_assert_uint_eq (postgresql_segment_parse_number (name, cases[i].size), cases[i].number);
    }
  ck_assert_uint_eq (postgresql_segment_parse_number ("", 16 * MIB), 0);
}
END_TEST

START_TEST (a_segment_with_a_promotion_comes_from_the_new_timeline)
{
  static const char history[] = "# comment\n1\t0/3000148\tno recovery target specified\n\n"
                                "2\t0/30002A0\tno recovery target specified\n\n10\t1/5000000\tbefore 0/1\n";

  ck_assert_uint_eq (postgresql_segment_find_timeline (history, 12, 2, 16 * MIB), 1);
  ck_assert_uint_eq (postgresql_segment_find_timeline (history, 12, 3, 16 * MIB), 10);
  ck_assert_uint_eq (postgresql_segment_find_timeline (history, 12, 0x104, 16 * MIB), 10);
  ck_assert_uint_eq (postgresql_segment_find_timeline (history, 12, 0x105, 16 * MIB), 12);
  ck_assert_uint_eq (postgresql_segment_find_timeline ("", 1, 7, 16 * MIB), 1);
}
END_TEST

START_TEST (a_command_may_delete_nothing_from_the_archive)
{
  g_autofree char *command = postgresql_segment_expand_command ("get %f %p %r 100%% %%f %x %", "NAME", "PATH");

  ck_assert_str_eq (command, "get NAME PATH 000000000000000000000000 100% %f %x %");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("postgresql-segment");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tests, names_depend_on_the_size_of_a_segment);
  tcase_add_test (tests, a_segment_with_a_promotion_comes_from_the_new_timeline);
  tcase_add_test (tests, a_command_may_delete_nothing_from_the_archive);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
