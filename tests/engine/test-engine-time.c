/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"
#include "team-single.h"

#define MINUTE_MS 60000

/* Options with an "until" so many minutes from now. */
static char *
until (int minutes)
{
  return g_strdup_printf ("{'until': <uint64 %" G_GINT64_FORMAT ">}", team->now.wall_us + (gint64) minutes * MINUTE_MS * 1000);
}

static void
ask (const char *object,
     const char *method,
     GVariant   *arguments,
     int         minutes)
{
  g_autofree char *options = until (minutes);

  ck_assert_fine (team_do (team, 1, object, method, arguments, options));
}

static void
run_two (void)
{
  team_single_make (team, "g", "a", NULL);
  team_single_make (team, "g", "b", "a");
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, NULL));
  team_run (team, 1000);
}

START_TEST (a_group_comes_back_when_its_time_is_over)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 10);
  team_run (team, 9 * MINUTE_MS);
  ck_assert_state ("b", "offline");
  team_run (team, 2 * MINUTE_MS);
  ck_assert_state ("b", "online");
}
END_TEST

START_TEST (a_resource_and_its_dependents_come_back)
{
  run_two ();
  ask ("resource:a", "Offline", NULL, 10);
  team_run (team, 9 * MINUTE_MS);
  ck_assert_state ("a", "offline");
  ck_assert_state ("b", "offline");
  team_run (team, 2 * MINUTE_MS);
  ck_assert_state ("a", "online");
  ck_assert_state ("b", "online");
}
END_TEST

START_TEST (what_was_offline_before_stays_offline)
{
  run_two ();
  ck_assert_fine (team_do (team, 1, "resource:b", "Offline", NULL, NULL));
  team_run (team, 1000);
  ask ("resource:a", "Offline", NULL, 10);
  team_run (team, 11 * MINUTE_MS);
  ck_assert_state ("a", "online");
  ck_assert_state ("b", "offline");
}
END_TEST

START_TEST (a_resource_online_by_itself_comes_back)
{
  team_single_make (team, "g", "a", NULL);
  ck_assert_fine (team_do (team, 1, "resource:a", "Online", NULL, NULL));
  team_run (team, 1000);
  ask ("resource:a", "Offline", NULL, 10);
  team_run (team, 1000);
  ck_assert_state ("a", "offline");
  team_run (team, 11 * MINUTE_MS);
  ck_assert_state ("a", "online");
}
END_TEST

START_TEST (another_word_counts_instead)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 10);
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 20 * MINUTE_MS);
  ck_assert_state ("b", "offline");
}
END_TEST

START_TEST (hold_maintenance_and_pause_end)
{
  CsGroup *group;
  CsResource *resource;
  CsNode *node = cs_model_get_node (team->nodes->model, "1");

  run_two ();
  group = team_group (team, 1, "g");
  resource = team_resource (team, 1, "a");
  ask ("group:g", "Hold", NULL, 10);
  ask ("resource:a", "SetMaintenance", g_variant_new ("(b)", TRUE), 10);
  ask ("node:n1", "Pause", NULL, 10);
  team_run (team, 9 * MINUTE_MS);
  ck_assert_uint_ne (g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_HOLD)), 0);
  ck_assert (cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE));
  ck_assert_str_eq (cs_node_get_state (node), "paused");
  team_run (team, 2 * MINUTE_MS);
  ck_assert_uint_eq (g_variant_n_children (cs_properties_get (&group->properties, CS_GROUP_HOLD)), 0);
  ck_assert (!cs_properties_get_boolean (&resource->properties, CS_RESOURCE_MAINTENANCE));
  ck_assert_uint_eq (cs_properties_get_uint64 (&resource->properties, CS_RESOURCE_MAINTENANCE_UNTIL), 0);
  ck_assert_str_eq (cs_node_get_state (node), "up");
}
END_TEST

START_TEST (never_is_a_long_time)
{
  run_two ();
  ck_assert_fine (team_do (team, 1, "group:g", "Hold", NULL, "{'until': <uint64 18446744073709551615>}"));
  team_run (team, 100 * MINUTE_MS);
  ck_assert_uint_ne (g_variant_n_children (cs_properties_get (&team_group (team, 1, "g")->properties, CS_GROUP_HOLD)), 0);
}
END_TEST

START_TEST (a_clock_that_jumps)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 100);
  team_run (team, MINUTE_MS);
  team->now.wall_us += G_GINT64_CONSTANT (200) * MINUTE_MS * 1000;
  team_run (team, 2 * MINUTE_MS);
  ck_assert_state ("b", "online");
  ask ("group:g", "Offline", NULL, 100);
  team->now.wall_us -= G_GINT64_CONSTANT (50) * MINUTE_MS * 1000;
  team_run (team, 120 * MINUTE_MS);
  ck_assert_state ("b", "offline");
  team_run (team, 40 * MINUTE_MS);
  ck_assert_state ("b", "online");
}
END_TEST

static void
refuse (Team       *self,
        TeamCommit *commit)
{
  commit->fate = COMMIT_REFUSED;
  commit->code = CLUSTER_ERROR_STORAGE_FULL;
}

START_TEST (a_full_disk_puts_the_end_off)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 10);
  team->on_commit = refuse;
  team_run (team, 15 * MINUTE_MS);
  ck_assert_state ("b", "offline");
  team->on_commit = NULL;
  team_run (team, 2 * MINUTE_MS);
  ck_assert_state ("b", "online");
}
END_TEST

START_TEST (the_last_word_wins_over_the_clock)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 10);
  team_run (team, 10 * MINUTE_MS - 50);
  team->commit_ms = 200;
  ck_assert_fine (team_do (team, 1, "group:g", "Offline", NULL, NULL));
  team_run (team, 5 * MINUTE_MS);
  ck_assert_state ("b", "offline");
}
END_TEST

START_TEST (a_restart_of_the_service_keeps_the_time)
{
  run_two ();
  ask ("group:g", "Offline", NULL, 10);
  team_run (team, MINUTE_MS);
  team_single_restart (team);
  team_single_settle (team);
  team_run (team, 8 * MINUTE_MS);
  ck_assert_state ("b", "offline");
  team_run (team, 2 * MINUTE_MS);
  ck_assert_state ("b", "online");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_comes_back_when_its_time_is_over, a_resource_and_its_dependents_come_back, what_was_offline_before_stays_offline,
    a_resource_online_by_itself_comes_back, another_word_counts_instead, hold_maintenance_and_pause_end, never_is_a_long_time, a_clock_that_jumps,
    a_full_disk_puts_the_end_off, the_last_word_wins_over_the_clock, a_restart_of_the_service_keeps_the_time,
  };

  return team_check_run_single ("engine-time", tests, G_N_ELEMENTS (tests));
}
