/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

/* Starting and stopping in the order of dependencies; the rules of order-rules.c watch, these tests see to progress and to time. */

static guint
elapsed_until (const char *name,
               const char *state)
{
  gint64 begin_us = team->now.steady_us;

  while (!g_str_equal (team_state (team, 1, name), state) && team_step (team, begin_us + 60 * G_USEC_PER_SEC))
    ;
  ck_assert_state (name, state);
  return (team->now.steady_us - begin_us) / 1000;
}

static void
online (const char *object)
{
  ck_assert_fine (team_do (team, 1, object, "Online", NULL, NULL));
}

static void
offline (const char *object)
{
  ck_assert_fine (team_do (team, 1, object, "Offline", NULL, NULL));
}

static void
make_diamond (void)
{
  team_single_make (team, "g", "ip", NULL);
  team_single_make (team, "g", "disk", NULL);
  team_single_make (team, "g", "left", "ip & disk");
  team_single_make (team, "g", "right", "ip & disk");
  team_single_make (team, "g", "top", "left & right");
}

START_TEST (a_diamond_goes_up_and_down_in_three_turns)
{
  make_diamond ();
  online ("group:g");
  ck_assert_uint_eq (elapsed_until ("top", "online"), 300);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE], 5);
  offline ("group:g");
  team_run (team, 149);
  ck_assert_str_ne (team_state (team, 1, "ip"), "offline");
  team_run (team, 1);
  ck_assert_state ("ip", "offline");
  ck_assert_state ("disk", "offline");
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_OFFLINE], 5);
}
END_TEST

START_TEST (one_of_several_is_enough)
{
  team_single_make (team, "g", "fast", NULL);
  team_single_make (team, "g", "slow", NULL);
  team_single_make (team, "g", "app", "(fast | slow)");
  team_monitor (team, 1, "slow")->online_ms = 5000;
  online ("group:g");
  ck_assert_uint_eq (elapsed_until ("app", "online"), 200);
  elapsed_until ("slow", "online");
  offline ("resource:fast");
  team_run (team, 1000);
  ck_assert_state ("fast", "offline");
  ck_assert_state ("app", "online");
  offline ("resource:slow");
  team_run (team, 1000);
  ck_assert_state ("app", "offline");
  ck_assert_state ("slow", "offline");
}
END_TEST

START_TEST (a_single_resource_takes_its_providers_along)
{
  make_diamond ();
  online ("resource:left");
  elapsed_until ("left", "online");
  team_run (team, 1000);
  ck_assert_state ("ip", "online");
  ck_assert_state ("disk", "online");
  ck_assert_state ("right", "offline");
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_PARTIAL);
  offline ("resource:disk");
  elapsed_until ("disk", "offline");
  ck_assert_state ("left", "offline");
  ck_assert_state ("ip", "online");
}
END_TEST

START_TEST (a_restart_takes_dependents_down_and_up)
{
  guint before;

  /* ids are in no order: each place of the dependents before and behind its provider comes up */
  team_single_make (team, "g", "base", NULL);
  for (guint i = 0; i < 8; i++)
    {
      g_autofree char *name = g_strdup_printf ("d%u", i);

      team_single_make (team, "g", name, "base");
      team_monitor (team, 1, name)->offline_ms = 10 + 30 * i;
    }
  online ("group:g");
  team_run (team, 2000);
  before = team->nodes->orders[CS_ORDER_ONLINE];
  ck_assert_fine (team_do (team, 1, "resource:base", "Restart", NULL, NULL));
  team_run (team, 5000);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE] - before, 9);
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_TERMINATE], 0);
}
END_TEST

START_TEST (going_offline_while_starting_and_back)
{
  make_diamond ();
  online ("group:g");
  team_run (team, 150);
  offline ("group:g");
  team_run (team, 20);
  online ("group:g");
  elapsed_until ("top", "online");
  offline ("group:g");
  team_run (team, 60);
  online ("group:g");
  elapsed_until ("top", "online");
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (a_new_resource_waits_to_be_asked_for)
{
  team_single_make (team, "g", "first", NULL);
  online ("group:g");
  team_run (team, 1000);
  team_single_make (team, "g", "second", "first");
  team_run (team, 1000);
  ck_assert_state ("second", "offline");
  online ("resource:second");
  elapsed_until ("second", "online");
  ck_assert_uint_eq (team_group (team, 1, "g")->state, CS_GROUP_ONLINE);
}
END_TEST

START_TEST (dependencies_may_change_while_all_runs)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", NULL);
  team_single_make (team, "g", "c", NULL);
  online ("group:g");
  team_run (team, 1000);
  offline ("resource:a");
  elapsed_until ("a", "offline");
  ck_assert_fine (team_do (team, 1, "resource:b", "SetDependencyExpression", g_variant_new ("(s)", "a"), NULL));
  elapsed_until ("b", "offline"); /* what it needs is not there */
  online ("resource:a");
  elapsed_until ("b", "online");
  ck_assert_state ("c", "online");
}
END_TEST

START_TEST (a_tree_moves_to_another_group_whole)
{
  g_autofree char *other = NULL;

  make_diamond ();
  team_single_make (team, "g", "alone", NULL);
  team_single_make (team, "other", NULL, NULL);
  other = team_single_path (team, CS_OBJECT_GROUP, "other");
  online ("group:g");
  team_run (team, 1000);
  ck_assert_fine (team_do (team, 1, "resource:left", "MoveToGroup", g_variant_new ("(o)", other), NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (team_group (team, 1, "other")->resources->len, 5);
  ck_assert_state ("top", "offline"); /* as its new group */
  ck_assert_state ("alone", "online");
  ck_assert_refused (team_do (team, 1, "resource:left", "MoveToGroup", g_variant_new ("(o)", "/org/cluster/group/x"), NULL), CLUSTER_ERROR_NOT_FOUND);
}
END_TEST

START_TEST (what_needs_no_restart_is_told_once)
{
  TeamMonitor *fake;

  team_single_make (team, "g", "r", NULL);
  fake = team_monitor (team, 1, "r");
  online ("group:g");
  team_run (team, 1000);
  fake->updates = 0;
  ck_assert_fine (team_do (team, 1, "resource:r", "SetProperties",
                              g_variant_new_parsed ("({'IsAlivePollIntervalMs': <uint32 9>, 'LooksAlivePollIntervalMs': <uint32 8>, 'Description': <'d'>},)"), NULL));
  team_run (team, 1000);
  ck_assert_uint_eq (fake->updates, 1);
}
END_TEST

static void
count_resources (CsModel    *model,
                 guint       kind,
                 const char *id,
                 guint      *count)
{
  *count += kind == CS_OBJECT_RESOURCE;
}

static void
report_pending (TeamMonitor *fake,
                guint        process,
                const char  *message)
{
  g_autoptr(CsReport) report = cs_report_new (CS_REPORT_STATE, fake->id, fake->run);

  report->state = CS_RESOURCE_ONLINE_PENDING;
  report->process = process;
  report->message = g_strdup (message);
  cs_engine_report (team->nodes->engine, report, &team->now);
}

START_TEST (only_news_of_a_resource_is_told)
{
  TeamMonitor *fake;
  guint count = 0;

  team_single_make (team, "g", "r", NULL);
  fake = team_monitor (team, 1, "r");
  fake->online_ms = 5000;
  online ("group:g");
  team_run (team, 1000);
  report_pending (fake, 7, NULL);
  g_signal_connect (team->nodes->model, "changed", G_CALLBACK (count_resources), &count);
  report_pending (fake, 7, NULL);
  ck_assert_uint_eq (count, 0);
  report_pending (fake, 8, NULL);
  ck_assert_uint_eq (count, 1);
  report_pending (fake, 8, "half of it is done");
  ck_assert_uint_eq (count, 2);
  g_signal_handlers_disconnect_by_data (team->nodes->model, &count);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_diamond_goes_up_and_down_in_three_turns, one_of_several_is_enough, a_single_resource_takes_its_providers_along,
    a_restart_takes_dependents_down_and_up, going_offline_while_starting_and_back, a_new_resource_waits_to_be_asked_for,
    dependencies_may_change_while_all_runs, a_tree_moves_to_another_group_whole, what_needs_no_restart_is_told_once,
    only_news_of_a_resource_is_told,
  };

  return team_check_run_single ("engine-order", tests, G_N_ELEMENTS (tests));
}
