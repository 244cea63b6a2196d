/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "update-fixture.h"

/* Updates that leave a small cluster in service. */

static void
begin_pair (void)
{
  g_clear_pointer (&team, team_free);
  team_room_begin (2);
  team_room_add ("web", "app", 1, 1);
  team_add_fencing ();
  ck_assert_fine (update_start (NULL));
}

START_TEST (a_failed_download_drains_nothing)
{
  begin_pair ();
  machines.lacks_mirror = 2;
  update_expect_end ("failed", "", "");
  ck_assert_contains (update->failure, "cluster update --log n2");
  ck_assert_int_eq (cs_sequence_find (update, "drain", "2")->state, CS_STEP_SKIPPED);
}
END_TEST

START_TEST (a_node_without_updates_is_skipped_unless_it_needs_a_reboot)
{
  begin_pair ();
  machines.has_nothing = 1;
  machines.is_current = TRUE;
  update_expect_end ("done", "c2", "");
  ck_assert_uint_eq (machines.n_moves, 0);
  ck_assert_fine (update_start (NULL));
  machines.has_nothing = 1;
  update_expect_end ("done", "c2 r2 c1 r1", "");
}
END_TEST

/* Runs until the command on the standby n2 has begun. The reviews that follow by themselves come too late. */
static void
begin_with_slow_reviews (const char *options)
{
  g_clear_pointer (&team, team_free);
  team_room_begin (2);
  team->has_reviews = TRUE;
  for (guint i = 0; i < 2; i++)
    cs_engine_enable_reviews (team->nodes[i].engine);
  team_room_add ("web", "app", 1, 1);
  team_add_fencing ();
  /* n2 began to review after it had joined, so n1 must still hear of that. */
  ck_assert_fine (team_do (team, 2, "cluster", "Validate", NULL, NULL));
  ck_assert_fine (update_start (options));
  update_run_until ("command", "2");
  team->nodes[1].probe_ms = 5000;
}

START_TEST (a_standby_on_which_the_command_broke_the_application_stays_paused)
{
  for (guint reboots = 0; reboots < 2; reboots++)
    {
      begin_with_slow_reviews (reboots ? NULL : "{'reboot': <'never'>}");
      team_review_finds (team, 2, "web", "[(0, '', 'nginx -t failed')]");
      update_expect_end ("failed", reboots ? "c2 r2" : "c2", "2");
      ck_assert_contains (update->failure, "“web” cannot start on node “n2”");
      ck_assert_runs_on ("web", "n1");
    }
}
END_TEST

START_TEST (slow_reviews_only_delay_an_update)
{
  begin_with_slow_reviews (NULL);
  update_expect_end ("done", "c2 r2 c1 r1", "");
}
END_TEST

START_TEST (a_failure_that_changed_nothing_leaves_the_node_in_service)
{
  begin_pair ();
  machines.fails = 1;
  machines.changes_nothing = TRUE;
  update_expect_end ("failed", "c2 r2 c1", "");
  ck_assert_runs_on ("web", "n1");
}
END_TEST

START_TEST (a_node_that_was_left_half_installed_needs_a_success)
{
  begin_pair ();
  machines.fails = 2;
  update_expect_end ("failed", "c2", "2");
  ck_assert_fine (update_start (NULL));
  machines.fails = 2;
  machines.changes_nothing = TRUE;
  update_expect_end ("failed", "c2", "2");
  ck_assert_fine (update_start (NULL));
  machines.has_nothing = 2;
  machines.is_current = TRUE;
  update_expect_end ("done", "c2 c1", "");
}
END_TEST

START_TEST (kept_back_packages_are_named)
{
  g_autofree const char **notes = NULL;

  begin_pair ();
  machines.has_nothing = 1;
  machines.is_current = TRUE;
  machines.kept_back = "nginx";
  update_expect_end ("done", "c2", "");
  ck_assert (g_variant_dict_lookup (update->data, "notes", "^a&s", &notes));
  ck_assert_contains (notes[0], "“n2”: nginx");
  ck_assert_contains (notes[1], "“n1”: nginx");
  ck_assert_ptr_null (notes[2]);
}
END_TEST

START_TEST (a_group_that_has_not_returned_is_named)
{
  g_autofree const char **notes = NULL;

  begin_pair ();
  update_run_until ("command", "1");
  ck_assert_fine (team_ask ("web", "Hold"));
  update_expect_end ("done", "c2 r2 c1 r1", "");
  ck_assert (g_variant_dict_lookup (update->data, "notes", "^a&s", &notes));
  ck_assert_str_eq (notes[0], "Group “web” has not returned to node “n1”");
}
END_TEST

START_TEST (broken_fencing_is_a_warning)
{
  g_autofree const char **notes = NULL;

  update_begin (2);
  team->fence = FENCE_FAILS;
  team_add_fencing ();
  team_run (team, 10000);
  ck_assert_fine (update_start (NULL));
  update_run_until ("command", "1");
  ck_assert (g_variant_dict_lookup (update->data, "notes", "^a&s", &notes));
  ck_assert_contains (notes[0], "cluster acknowledge fence-device-failed:switch");
  update_expect_end ("done", "c1 r1 c2 r2", "");
  ck_assert (!g_variant_dict_contains (update->data, "notes"));
}
END_TEST

START_TEST (the_paused_node_takes_over_after_its_command)
{
  begin_pair ();
  machines.is_slow = TRUE;
  update_run_until ("command", "2");
  team_power_off (team, 1);
  team_run (team, 30000);
  ck_assert_runs_on ("web", "");
  machines.is_slow = FALSE;
  update_run_until ("reboot", "2");
  team_run (team, 3000);
  ck_assert_runs_on ("web", "n2");
  update_expect_end ("failed", "c2", "");
  ck_assert_contains (update->failure, "was resumed to take over");
}
END_TEST

START_TEST (a_half_installed_node_does_not_take_over)
{
  begin_pair ();
  machines.fails = 2;
  update_expect_end ("failed", "c2", "2");
  team_power_off (team, 1);
  team_run (team, 60000);
  ck_assert_runs_on ("web", "");
}
END_TEST

START_TEST (a_node_that_came_back_late_takes_over)
{
  begin_pair ();
  machines.stays_off = 2;
  update_expect_end ("failed", "c2 r2", "2");
  team_power_on (team, 2);
  team_run (team, 30000);
  ck_assert_runs_on ("web", "n1");
  team_power_off (team, 1);
  team_run (team, 25000);
  ck_assert_runs_on ("web", "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_failed_download_drains_nothing,
    a_node_without_updates_is_skipped_unless_it_needs_a_reboot,
    a_standby_on_which_the_command_broke_the_application_stays_paused,
    slow_reviews_only_delay_an_update,
    a_failure_that_changed_nothing_leaves_the_node_in_service,
    a_node_that_was_left_half_installed_needs_a_success,
    kept_back_packages_are_named,
    a_group_that_has_not_returned_is_named,
    broken_fencing_is_a_warning,
    the_paused_node_takes_over_after_its_command,
    a_half_installed_node_does_not_take_over,
    a_node_that_came_back_late_takes_over,
  };

  return team_check_run ("small-update", tests, G_N_ELEMENTS (tests));
}
