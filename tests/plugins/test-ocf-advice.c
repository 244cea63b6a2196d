/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The timeouts that an agent's metadata advises. This program can stop the module's clock. */
#include "config.h"

#include <check.h>
#include <time.h>
#include <unistd.h>

#include "agent-fixture.h"

static gint64 stopped_clock_us;

/* The module calls this in place of GLib's function. */
G_MODULE_EXPORT gint64
g_get_monotonic_time (void)
{
  struct timespec now;

  clock_gettime (CLOCK_MONOTONIC, &now);
  return stopped_clock_us != 0 ? stopped_clock_us : now.tv_sec * G_USEC_PER_SEC + now.tv_nsec / 1000;
}

/* Its first meta-data fails; each action succeeds only with the time that the agent advises.
 * In the second round, the failure and the start fall into the same microsecond, as they can on a fast machine. */
START_TEST (advised_timeouts_are_used)
{
  static const guint cases[][2] = { { 0, 30000 }, { 15, 45000 }, { 20, 60000 } };

  stopped_clock_us = _i == 1 ? g_get_monotonic_time () : 0;
  unlink ("/usr/lib/ocf/resource.d/test/advising.asked");
  agent_fixture_make (
    "advising", "[ $1 = start ] && exec test $OCF_RESKEY_CRM_meta_timeout = 120000\n"
                "[ $1 = monitor ] && exec test $OCF_RESKEY_CRM_meta_timeout = $OCF_RESKEY_expected\n"
                "[ -e $0.asked ] || { touch $0.asked; exit 1; }\n"
                "echo '<resource-agent name=\"advising\"><actions><action name=\"start\" timeout=\"120s\"/>"
                "<action name=\"monitor\" depth=\"20\" timeout=\"60s\"/><action name=\"monitor\" timeout=\"30s\"/>"
                "<action name=\"monitor\" depth=\"10\" timeout=\"45s\"/></actions></resource-agent>'");
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (ModuleHost) host = agent_fixture_open ("advising",
                                                        "{'Agent': <'ocf:test:advising'>, 'MonitorDepth': <uint32 %u>,"
                                                        " 'Parameters': <{'expected': '%u'}>}",
                                                        cases[i][0], cases[i][1]);

      agent_fixture_bring_online (host);
      ck_assert_msg (module_host_is_alive (host, NULL), "depth %u", cases[i][0]);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ocf-advice");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (agent_fixture_prepare () != 0)
    return 77;
  tcase_add_checked_fixture (tests, agent_fixture_setup, agent_fixture_teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_loop_test (tests, advised_timeouts_are_used, 0, 2);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
