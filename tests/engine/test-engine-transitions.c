/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdlib.h>
#include <sys/wait.h>
#include <unistd.h>

#include "cs-local-state.h"
#include "cs-recovery-state.h"
#include "team-check.h"

/* Exits with the level of the message, so that a fatal one leaves no core dump. */
static void
log_cb (const char *domain, GLogLevelFlags level, const char *message, gpointer expected)
{
  _exit (strstr (message, expected) != NULL ? level & G_LOG_LEVEL_MASK : EXIT_FAILURE);
}

START_TEST (an_illegal_transition_is_reported)
{
  int status;

  team_begin (3);
  team_online ("web", 1);
  if (fork () == 0)
    {
      g_log_set_default_handler (log_cb, (char *) "from online to online-pending");
      cs_engine_set_state (team->nodes[0].engine, team_resource (team, 1, "web-0"), CS_RESOURCE_ONLINE_PENDING, NULL);
      _exit (EXIT_SUCCESS);
    }
  ck_assert_int_gt (wait (&status), 0);
  ck_assert_int_eq (WEXITSTATUS (status), CLUSTER_TEST_BUILD ? G_LOG_LEVEL_ERROR : G_LOG_LEVEL_WARNING);
}
END_TEST

START_TEST (an_illegal_step_of_recovery_is_reported)
{
  CsResource *resource;
  int status;

  team_begin (3);
  team_online ("web", 1);
  resource = team_resource (team, 1, "web-0");
  if (fork () == 0)
    {
      g_log_set_default_handler (log_cb, (char *) "from stopping-to-leave to kept");
      cs_recovery_enter (team->nodes[0].engine, resource, CS_RECOVERY_STOPPING_TO_LEAVE, CS_EVIDENCE_ERRORS, "errors");
      cs_recovery_enter (team->nodes[0].engine, resource, CS_RECOVERY_KEPT, CS_EVIDENCE_ERRORS, "errors");
      _exit (EXIT_SUCCESS);
    }
  ck_assert_int_gt (wait (&status), 0);
  ck_assert_int_eq (WEXITSTATUS (status), CLUSTER_TEST_BUILD ? G_LOG_LEVEL_ERROR : G_LOG_LEVEL_WARNING);
}
END_TEST

START_TEST (a_reattached_monitor_may_be_in_any_state)
{
  g_autoptr (CsReport) report = NULL;

  team_begin (3);
  team_online ("web", 1);
  report = cs_report_new (CS_REPORT_ATTACHED, team_resource (team, 1, "web-0")->id, 1);
  report->state = CS_RESOURCE_ONLINE_PENDING;
  cs_engine_report (team->nodes[0].engine, report, &team->now);
  ck_assert_str_eq (team_state (team, 1, "web-0"), "online-pending");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = { an_illegal_transition_is_reported, an_illegal_step_of_recovery_is_reported,
                           a_reattached_monitor_may_be_in_any_state };

  return team_check_run ("engine-transitions", tests, G_N_ELEMENTS (tests));
}
