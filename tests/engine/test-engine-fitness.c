/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "team-problems.h"

/* Which nodes are a last resort or barred for a group, and until when. */

#define assert_problems(expected) team_assert_nodes (team_list_problems (team->leader), expected, __LINE__)

#define MINUTE_MS 60000

/* "web" runs on n1 and prefers n2 next. "web-ip" needs a device. */
static void
begin (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team->steps = g_string_new (NULL);
  team_add_type (team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Traits': <{'NeedsDevice': 'true'}>, "
                       "'Properties': <[('Interface', 's', <''>, int64 0, int64 0, '', '', uint32 0, 'Interface')]>}");
  for (guint i = 0; i < 3; i++)
    {
      g_strfreev (team->nodes[i].types);
      team->nodes[i].types = g_strsplit ("app vip", " ", -1);
    }
  team_start_all (team);
  team->fence_boot_ms = 0;
  team_add_fencing ();
  team_make (team, "web", 1);
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('web-ip', 'vip', @a{sv} {}, @a{sv} {})"), NULL));
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 5000);
}

/* Leaves "web" on n1, and nothing against n2 but the failed start. */
static void
fail_start_on_n2 (const char *resource)
{
  team_break (2, resource);
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, MINUTE_MS);
  g_hash_table_remove_all (team->nodes[1].broken);
  ck_assert_fine (team_move ("web", "n1"));
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-0", "n1");
}

static void
assert_explained (const char *words)
{
  g_autofree char *text = team_explain (team->leader, "group:web");

  ck_assert_contains (text, words);
}

static void
drain (const char *node)
{
  ck_assert_fine (team_do (team, team->leader, node, "Pause", NULL, "{'drain': <true>}"));
}

START_TEST (a_failed_standby_is_the_last_resort_on_every_occasion)
{
  for (guint occasion = 0; occasion < 3; occasion++)
    {
      begin ();
      fail_start_on_n2 ("web-0");
      assert_explained ("Node “n2” is a last resort for “web” (until a start succeeds there");
      team_break (1, "web-0");
      if (occasion == 0)
        team_fail (team, 1, "web-0");
      else if (occasion == 1)
        team_power_off (team, 1);
      else
        drain ("node:n1");
      team_run (team, MINUTE_MS);
      ck_assert_runs_on ("web-0", "n3");
      drain ("node:n3");
      team_run (team, MINUTE_MS);
      ck_assert_runs_on ("web-0", "n2");
    }
}
END_TEST

START_TEST (a_provider_avoids_the_failed_standby_of_its_dependent)
{
  begin ();
  fail_start_on_n2 ("web-0");
  team_place ("db", 1, "n1");
  team_prefer ("db", "/org/cluster/node/1", "/org/cluster/node/2");
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 5000);
  ck_assert_fine (team_depend ("web", "db", SAME_NODE));
  team_break (1, "db-0");
  team_fail (team, 1, "db-0");
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("db-0", "n3");
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (a_new_instance_avoids_an_obstacle)
{
  begin ();
  team_clone ("proxy", 1, 0);
  team_prefer ("proxy", "/org/cluster/node/1", "/org/cluster/node/2");
  ck_assert_fine (team_ask ("proxy", "Online"));
  team_run (team, 5000);
  team_review_finds (team, 1, "proxy-0", "[(0, '', 'the image is missing')]");
  team_run (team, MINUTE_MS);
  ck_assert_instances ("proxy-0", "n2");
  team_power_off (team, 2);
  team_run (team, MINUTE_MS);
  ck_assert_instances ("proxy-0", "n3");
}
END_TEST

START_TEST (a_node_that_was_fenced_for_a_group_does_not_get_it_back)
{
  for (guint variant = 0; variant < 4; variant++)
    {
      begin ();
      team->fence_boot_ms = variant & 1 ? 20000 : 1;
      team_set ("group:web", "{'AutoFailback': <true>}");
      team_set ("resource:web-0", variant & 2 ? "{'FenceOnFailure': <true>}" : "{'OnStopFailure': <'fence'>}");
      g_hash_table_add (team->nodes[0].stuck, g_strdup ("web-0"));
      team_fail (team, 1, "web-0");
      team_run (team, 2 * MINUTE_MS);
      ck_assert_uint_eq (team->fences, 1);
      ck_assert_runs_on ("web-0", "n2");
      assert_explained ("Node “n1” is barred for a failback of “web” (for up to ");
      assert_explained ("has failed over 1 time");
    }
}
END_TEST

START_TEST (a_recent_failure_counts_for_ten_minutes)
{
  for (guint minutes = 9; minutes <= 11; minutes += 2)
    {
      begin ();
      team_set ("resource:web-0", "{'RestartThreshold': <uint32 0>}");
      team_fail (team, 1, "web-0");
      team_run (team, minutes * MINUTE_MS);
      drain ("node:n2");
      team_run (team, 5000);
      ck_assert_runs_on ("web-0", minutes < 10 ? "n3" : "n1");
    }
}
END_TEST

START_TEST (a_returning_link_ends_only_the_failed_start_of_an_address)
{
  for (guint is_address = 0; is_address < 2; is_address++)
    {
      begin ();
      fail_start_on_n2 (is_address ? "web-ip" : "web-0");
      assert_problems ("standby-failed:web:n2");
      cs_engine_machine_changed (team->nodes[1].engine, FALSE, &team->now);
      team_flush (&team->nodes[1]);
      team_run (team, 5000);
      assert_problems (is_address ? "" : "standby-failed:web:n2");
    }
}
END_TEST

START_TEST (a_changed_file_or_setting_ends_a_failed_start)
{
  g_autofree char *fact = g_strdup_printf ("[(%d, 'file:/etc/web.conf', 'new')]", CLUSTER_REVIEW_FACT);

  begin ();
  fail_start_on_n2 ("web-0");
  for (guint number = 1; number <= 3; number++)
    team_review_finds (team, number, "web-0", fact);
  team_run (team, MINUTE_MS);
  assert_problems ("");

  fail_start_on_n2 ("web-ip");
  assert_problems ("standby-failed:web:n2");
  ck_assert_fine (team_do (team, 1, "resource:web-ip", "SetPrivateProperties",
                           g_variant_new_parsed ("({'Interface': <'eth1'>},)"), NULL));
  ck_assert_fine (team_do (team, 1, "resource:web-ip", "Restart", NULL, NULL));
  team_run (team, MINUTE_MS);
  assert_problems ("");

  /* An earlier change does not explain a new failure. */
  fail_start_on_n2 ("web-ip");
  assert_problems ("standby-failed:web:n2");
}
END_TEST

START_TEST (a_resumed_node_is_tried_at_once_whatever_its_id)
{
  g_clear_pointer (&team, team_free);
  team = team_new (2);
  g_strlcpy (team->nodes[1].id, "129", sizeof team->nodes[1].id);
  team->nodes[1].has_vote = FALSE;
  team_start_all (team);
  drain ("node:n2");
  team_online ("web", 1);
  team_break (1, "web-0");
  team_fail (team, 1, "web-0");
  team_run (team, 7 * MINUTE_MS);
  ck_assert_fine (team_do (team, 1, "node:n2", "Resume", NULL, NULL));
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

static void
report_data (guint number, const char *prefix, const char *kind)
{
  g_autofree char *fact = g_strdup_printf ("[(%d, '%s:/srv/web', '%s')]", CLUSTER_REVIEW_FACT, prefix, kind);

  team_review_finds (team, number, "web-0", fact);
}

static void
make_inspectable (void)
{
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, 'CanPromote': <true>, "
                       "'Traits': <{'Inspectable': 'true'}>}");
}

/* The data appears after the last review. n2 has no files there, and n3 has some. */
static void
begin_with_data (const char *kind)
{
  begin ();
  make_inspectable ();
  team_run (team, MINUTE_MS);
  report_data (1, "data", kind);
  report_data (2, "other", "");
  report_data (3, "standby-data", "filled");
}

static void
accept_data (void)
{
  ck_assert_fine (team_do (team, 2, "resource:web-0", "SetProperties",
                           g_variant_new_parsed ("({'AcceptedDifferences': <['data:/srv/web']>},)"), NULL));
}

START_TEST (written_data_refuses_a_move_and_a_drain_until_it_is_accepted)
{
  begin_with_data ("written");
  ck_assert_refused (team_move ("web", "n3"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "cluster resource accept web-0 data:/srv/web");

  begin_with_data ("written");
  ck_assert_refused (team_do (team, 2, "node:n1", "Pause", NULL, "{'drain': <true>}"),
                     CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  accept_data ();
  drain ("node:n1");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (other_data_bars_at_most_an_empty_node)
{
  begin_with_data ("named");
  ck_assert_refused (team_move ("web", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  drain ("node:n1");
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n3");

  begin_with_data ("doubtful");
  ck_assert_fine (team_move ("web", "n2"));
}
END_TEST

START_TEST (a_failed_service_stays_with_its_data)
{
  begin_with_data ("written");
  team_run (team, MINUTE_MS);
  team_break (1, "web-0");
  report_data (1, "standby-data", "filled");
  team_fail (team, 1, "web-0");
  team_run (team, 20 * MINUTE_MS);
  ck_assert_owner ("web", "n1");
  assert_explained ("cluster resource accept web-0 data:/srv/web");
  accept_data ();
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

static void
lose_n1 (gboolean is_clean)
{
  team_run (team, MINUTE_MS);
  if (is_clean)
    cs_engine_shut_down (team->nodes[0].engine, TRUE, &team->now);
  team_flush (&team->nodes[0]);
  team_run (team, MINUTE_MS);
  team_power_off (team, 1);
  report_data (1, "standby-data", "filled");
  team_run (team, MINUTE_MS);
}

static void
assert_waits_for_n1 (void)
{
  ck_assert_runs_on ("web-0", "");
  ck_assert_int_eq (team_group (team, 2, "web")->state, CS_GROUP_BLOCKED);
  ck_assert_contains (team_group (team, 2, "web")->reason, "waiting for node “n1”, which has the data in /srv/web");
  assert_explained ("cluster resource accept web-0 data:/srv/web");
}

static void
reboot_standbys (void)
{
  team_power_off (team, 2);
  team_power_off (team, 3);
  team_run (team, 5000);
  team_power_on (team, 2);
  team_power_on (team, 3);
  team_run (team, 2 * MINUTE_MS);
}

START_TEST (a_group_waits_for_the_node_with_its_data)
{
  for (guint is_clean = 0; is_clean < 2; is_clean++)
    {
      begin_with_data ("written");
      team_prefer ("web", "/org/cluster/node/2", "/org/cluster/node/3");
      team_run (team, MINUTE_MS);
      assert_problems ("no-standby:web");
      lose_n1 (is_clean);
      assert_waits_for_n1 ();
      reboot_standbys ();
      assert_waits_for_n1 ();
      ck_assert_refused (team_move ("web", "n3"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
      team_power_on (team, 1);
      team_run (team, MINUTE_MS);
      ck_assert_runs_on ("web-0", "n1");
    }
}
END_TEST

START_TEST (the_data_of_an_earlier_run_must_be_accepted)
{
  begin_with_data ("doubtful");
  ck_assert_fine (team_move ("web", "n3"));
  team_run (team, 2 * MINUTE_MS);
  ck_assert_fine (team_move ("web", "n1"));
  report_data (1, "data", "written");
  lose_n1 (FALSE);
  assert_waits_for_n1 ();
  accept_data ();
  team_run (team, 3000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_waiting_group_starts_where_its_documents_appear)
{
  begin_with_data ("named");
  report_data (3, "other", "");
  lose_n1 (FALSE);
  reboot_standbys ();
  assert_waits_for_n1 ();
  report_data (3, "standby-data", "filled");
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-0", "n3");
}
END_TEST

START_TEST (caches_former_data_and_accepted_data_fail_over)
{
  for (guint variant = 0; variant < 3; variant++)
    {
      begin_with_data (variant == 0 ? "doubtful" : "written");
      team_run (team, MINUTE_MS);
      if (variant == 1)
        report_data (1, "other", "");
      if (variant == 2)
        team_set ("resource:web-0", "{'AcceptedDifferences': <['data:*']>}");
      team_run (team, MINUTE_MS);
      assert_problems ("");
      lose_n1 (FALSE);
      ck_assert_runs_on ("web-0", "n2");
    }
}
END_TEST

START_TEST (an_offline_group_leaves_its_data_only_for_a_named_node)
{
  for (guint is_lost = 0; is_lost < 2; is_lost++)
    {
      begin_with_data ("written");
      team_run (team, MINUTE_MS);
      ck_assert_fine (team_ask ("web", "Offline"));
      team_run (team, 5000);
      if (is_lost)
        {
          lose_n1 (FALSE);
          team_ask ("web", "Online");
          team_run (team, 5000);
          assert_waits_for_n1 ();
          ck_assert_fine (team_ask ("web", "Offline"));
        }
      else
        {
          drain ("node:n1");
          team_run (team, 5000);
          ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
          ck_assert_owner ("web", "n1");
        }
      ck_assert_fine (team_move ("web", "n3"));
      team_run (team, 5000);
      ck_assert_fine (team_ask ("web", "Online"));
      team_run (team, 5000);
      ck_assert_runs_on ("web-0", "n3");
    }
}
END_TEST

START_TEST (a_primary_fails_over_without_a_follower_that_has_data)
{
  for (guint variant = 0; variant < 4; variant++)
    {
      begin_with_data ("written");
      team_clone ("db", 0, 1);
      team_score ("n1", "db-0", "100");
      team_score ("n2", "db-0", "10");
      ck_assert_done (team_finish (1, "group:db", "Online", NULL));
      team_run (team, 6000);
      ck_assert_fine (team_depend ("web", "db",
                                   variant % 2 == 0
                                     ? "{'same-node': <true>, 'primary': <true>}"
                                     : "{'same-node': <true>, 'primary': <true>, 'follow-only': <true>}"));
      team_run (team, MINUTE_MS);
      if (variant < 2)
        {
          lose_n1 (FALSE);
          assert_waits_for_n1 ();
        }
      else
        {
          team_break (1, "db-0");
          team_fail (team, 1, "db-0");
          team_run (team, MINUTE_MS);
        }
      ck_assert_primaries ("db-0", "n2");
      ck_assert_runs_on ("web-0", "");
      assert_explained ("cluster resource accept web-0 data:/srv/web");
      accept_data ();
      team_run (team, 5000);
      ck_assert_runs_on ("web-0", "n2");
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_failed_standby_is_the_last_resort_on_every_occasion,
    a_provider_avoids_the_failed_standby_of_its_dependent,
    a_new_instance_avoids_an_obstacle,
    a_node_that_was_fenced_for_a_group_does_not_get_it_back,
    a_recent_failure_counts_for_ten_minutes,
    a_returning_link_ends_only_the_failed_start_of_an_address,
    a_changed_file_or_setting_ends_a_failed_start,
    a_resumed_node_is_tried_at_once_whatever_its_id,
    written_data_refuses_a_move_and_a_drain_until_it_is_accepted,
    other_data_bars_at_most_an_empty_node,
    a_failed_service_stays_with_its_data,
    a_group_waits_for_the_node_with_its_data,
    the_data_of_an_earlier_run_must_be_accepted,
    a_waiting_group_starts_where_its_documents_appear,
    caches_former_data_and_accepted_data_fail_over,
    an_offline_group_leaves_its_data_only_for_a_named_node,
    a_primary_fails_over_without_a_follower_that_has_data,
  };

  return team_check_run ("engine-fitness", tests, G_N_ELEMENTS (tests));
}
