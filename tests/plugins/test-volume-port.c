/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <sched.h>
#include <stdio.h>
#include <stdlib.h>

#include "volume-port.h"

static const struct
{
  const char *entries;
  guint port;
} cases[] = {
  { "'attributes': <{'volume-port.7700': 'other'}>", 7701 },
  { "'attributes': <{'volume-port.7700': 'other', 'volume-port.7701': 'shop'}>", 7701 },
  { "'attributes': <{'volume.shop': 'format=1 port=7705'}>", 7700 },
  { "'attributes': <{'volume.shop': 'format=1 port=7705'}>, 'is-kept': <true>", 7705 },
  { "'attributes': <{'volume-port.7800': 'other'}>, 'Port': <@u 7800>", 7800 },
  { "'port': <@u 7703>", 0 }, /* a service of release 0.5 has chosen */
};

START_TEST (the_port_is_foreseen)
{
  g_autofree char *text = g_strdup_printf ("{'VolumeName': <'shop'>, %s}", cases[_i].entries);
  g_autoptr (GVariant) input = g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);

  ck_assert_uint_eq (volume_port_foresee (input), cases[_i].port);
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tcase;
  SRunner *runner;
  int n_failed;

  /* The ports of this machine must not count. */
  if (unshare (CLONE_NEWNET) != 0)
    {
      puts ("needs a network namespace");
      return 77;
    }
  suite = suite_create ("volume-port");
  tcase = tcase_create ("all");
  tcase_add_loop_test (tcase, the_port_is_foreseen, 0, G_N_ELEMENTS (cases));
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
