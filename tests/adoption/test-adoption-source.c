/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-adoption-source.h"

/* A package's own database has 200 files here, and 202 while its server runs. */
static const struct
{
  CsSourceCandidate nodes[3];
  int source;
} cases[] = {
  { { { 0 }, { 0 }, { 0 } }, 0 },
  { { { 0 }, { 0 }, { 7 } }, 2 },
  { { { 205, TRUE }, { 202, TRUE }, { 202, TRUE } }, 0 },
  { { { 200, TRUE }, { 200 }, { 0 } }, 0 },
  { { { 202, TRUE }, { 205, TRUE }, { 200 } }, -1 }, /* the caller is on a standby */
  { { { 202, TRUE }, { 203 }, { 200 } }, -1 },       /* and the real server is stopped */
  { { { 201 }, { 202, TRUE }, { 0 } }, -1 },
  { { { 202, TRUE }, { 202, TRUE }, { 0 } }, -1 },
  { { { 205 }, { 200 }, { 200 } }, -1 },
  { { { 0, TRUE }, { 7 }, { 0 } }, -1 },
};

START_TEST (the_source_is_chosen_only_if_it_is_clear)
{
  ck_assert_int_eq (cs_adoption_choose_source (cases[_i].nodes, 3), cases[_i].source);
}
END_TEST

/* In MiB */
static const struct
{
  guint64 data;
  guint64 room;
  const char *size;
} sizes[] = {
  { 0, 100 << 10, "1G" },
  { 150, 100 << 10, "2G" },
  { 10 << 10, 100 << 10, "21G" },
  { 10 << 10, 31 << 10, "15G" },    /* half of the room */
  { 10 << 10, 16 << 10, "13760M" }, /* the data needs more than half */
  { 150, 1000, "448M" },
  { 150, 0, "320M" }, /* the node's check refuses it */
  { 4 << 20, 100 << 20, "8193G" },
};

START_TEST (the_size_follows_from_the_data_and_the_room)
{
  g_autofree char *size =
    cs_adoption_format_size (cs_adoption_choose_size (sizes[_i].data << 20, sizes[_i].room << 20));

  ck_assert_str_eq (size, sizes[_i].size);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("adoption-source");
  TCase *tcase = tcase_create ("source");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tcase, the_source_is_chosen_only_if_it_is_clear, 0, G_N_ELEMENTS (cases));
  tcase_add_loop_test (tcase, the_size_follows_from_the_data_and_the_room, 0, G_N_ELEMENTS (sizes));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
