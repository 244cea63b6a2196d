/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "postgresql-slot-state.h"

/* PostgreSQL 15 has written this on a little-endian machine, for a slot at 0/15007C8 and 0/1500800. */
/* clang-format off */
static const guint8 sample[200] = {
  0xa1, 0x1c, 0x05, 0x01, 0xc7, 0x2d, 0x94, 0xa7, 0x02, 0, 0, 0, 0xb8, 0, 0, 0, 'c', 'd', 'c',
  [80] = 5, [92] = 0xd4, 0x02, 0, 0, 0xc8, 0x07, 0x50, 0x01, [112] = 0, 0x08, 0x50, 0x01,
  [129] = 't', 'e', 's', 't', '_', 'd', 'e', 'c', 'o', 'd', 'i', 'n', 'g',
};
/* clang-format on */

START_TEST (a_slot_moves_only_forward)
{
  PostgresqlSlotState state, again;

  ck_assert (postgresql_slot_state_parse (&state, sample, sizeof sample));
  ck_assert_uint_eq (state.restart, 0x15007C8);
  ck_assert_uint_eq (state.confirmed, 0x1500800);
  postgresql_slot_state_confirm (&state, 0x1500000);
  ck_assert_mem_eq (state.bytes, sample, sizeof sample);
  postgresql_slot_state_confirm (&state, 0x200000028);
  ck_assert (postgresql_slot_state_parse (&again, state.bytes, state.size));
  ck_assert_uint_eq (again.restart, 0x15007C8);
  ck_assert_uint_eq (again.confirmed, 0x200000028);
}
END_TEST

/* The server would not start with such a file. */
START_TEST (a_damaged_file_is_refused)
{
  for (gsize i = 0; i < sizeof sample; i++)
    {
      g_autofree guint8 *bytes = g_memdup2 (sample, sizeof sample);
      PostgresqlSlotState state;

      ck_assert (!postgresql_slot_state_parse (&state, bytes, i));
      bytes[i] ^= 1;
      ck_assert (!postgresql_slot_state_parse (&state, bytes, sizeof sample));
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("postgresql-slot-state");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tests, a_slot_moves_only_forward);
  tcase_add_test (tests, a_damaged_file_is_refused);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
