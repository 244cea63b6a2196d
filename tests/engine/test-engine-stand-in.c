/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-engine-state.h"
#include "cs-harmless.h"
#include "cs-presence.h"
#include "cs-run.h"
#include "cs-safety.h"
#include "cs-serving.h"
#include "isolation-fixture.h"

/* FailoverWithoutQuorum. */

static void
begin (guint n_nodes)
{
  isolation_begin (n_nodes, NULL);
  isolation_add_balancer (TRUE);
}

static void
make_sick (guint number)
{
  team->nodes[number - 1].evidence = CS_EVIDENCE_CLOSED;
  g_hash_table_add (team->nodes[number - 1].sick, g_strdup ("lb-0"));
}

static void
strike (GRand *random)
{
  guint number = g_rand_int_range (random, 1, (int) team->n_nodes + 1), kind = g_rand_int_range (random, 0, 6);
  const TeamNode *node = &team->nodes[number - 1];

  if (!node->is_on)
    team_power_on (team, number);
  else if (kind == 0)
    team_power_off (team, number);
  else if (kind == 1)
    {
      team_kill_service (team, number);
      team_start_service (team, number);
    }
  else if (!node->is_connected)
    team_reconnect (team, number);
  else
    team_disconnect (team, number);
  net.segments[number] = !node->is_connected && kind == 2 ? number : 0;
}

/* If any node is on the gateway's segment, exactly one of those has the address. */
static void
check_served (guint seed)
{
  const char *holders = isolation_list_holders ("vip");
  guint n_able = 0, n_holders = 0;

  for (guint number = 1; number <= team->n_nodes; number++)
    if (team->nodes[number - 1].is_on && net.segments[number] == 0)
      {
        n_able++;
        n_holders += strchr (holders, (int) ('0' + number)) != NULL;
      }
  if (n_holders != MIN (n_able, 1) && team->trace != NULL)
    g_printerr ("%s", team->trace->str);
  ck_assert_msg (n_holders == MIN (n_able, 1), "seed %u: the holders are “%s”", seed, holders);
}

static void
run_story (guint seed)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (seed);

  begin (2 + seed % 3);
  for (guint i = 0; i < 12; i++)
    {
      strike (random);
      team_run (team, i % 3 == 2 ? 45000 : g_rand_int_range (random, 0, 4000));
      if (i % 3 == 2)
        check_served (seed);
    }
  for (guint number = 1; number <= team->n_nodes; number++)
    {
      if (!team->nodes[number - 1].is_on)
        team_power_on (team, number);
      team_reconnect (team, number);
      net.segments[number] = 0;
    }
  team_run (team, 30000);
  check_served (seed);
  ck_assert_runs_on ("vip", team_owner (team, "front"));
  ck_assert_group ("front", "online");
  ck_assert_group ("lb", "online");
  ck_assert_pstr_eq (team->violation, NULL);
}

START_TEST (the_survivor_takes_over_commits_nothing_and_keeps_the_address)
{
  guint entries, stops;

  begin (2);
  ck_assert_str_eq (cs_safety_get_protection (team->nodes[0].model, team_group (team, 1, "front")), "safe");
  entries = team->log->len;
  stops = isolation_count_stops ();
  team_power_off (team, 2);
  team_run (team, 500);
  ck_assert_holders ("vip", "1");
  team_run (team, 60000);
  ck_assert_contains (team_group (team, 1, "front")->reason, "taken over without quorum");
  ck_assert_uint_eq (team->log->len, entries);
  team_power_on (team, 2);
  team_run (team, 30000);
  ck_assert_owner ("front", "n1");
  ck_assert_seen (2, "vip", "online");
  ck_assert_uint_eq (isolation_count_stops (), stops);
}
END_TEST

START_TEST (a_survivor_takes_over_nothing_whose_data_it_lacks)
{
  g_autofree char *fact = g_strdup_printf ("[(%d, 'data:/srv/web', 'written')]", CLUSTER_REVIEW_FACT);

  begin (2);
  team->has_reviews = TRUE;
  cs_engine_enable_reviews (team->nodes[1].engine);
  team_review_finds (team, 2, "vip", fact);
  for (guint i = 0; i < 2; i++)
    g_hash_table_insert (team_resource (team, i + 1, "vip")->type->traits, g_strdup ("Inspectable"), g_strdup ("true"));
  team_run (team, 60000);
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_holders ("vip", "");
}
END_TEST

START_TEST (the_last_node_serves_after_a_reboot)
{
  begin (3);
  team_set ("cluster", "{'OnLeaseLost': <'terminate'>}");
  team_run (team, 1000);
  for (guint number = 1; number <= 3; number++)
    team_power_off (team, number);
  team_power_on (team, 3);
  team_run (team, 9000);
  ck_assert_holders ("vip", "");
  team_run (team, 5000);
  ck_assert_holders ("vip", "3");
  team_run (team, 60000);
  ck_assert_instances ("lb-0", "n3");
}
END_TEST

START_TEST (a_takeover_needs_the_gateway_and_a_healthy_instance)
{
  begin (2);
  net.segments[1] = 1;
  team_power_off (team, 2);
  team_run (team, 30000);
  ck_assert_contains (team_group (team, 1, "front")->reason, "gateway");
  make_sick (1);
  team_run (team, 30000);
  net.segments[1] = 0;
  team_run (team, 30000);
  ck_assert_holders ("vip", "");
  g_hash_table_remove_all (team->nodes[0].sick);
  team_run (team, 10000);
  ck_assert_holders ("vip", "1");
}
END_TEST

START_TEST (a_rebooted_survivor_is_not_interrupted_when_the_other_returns)
{
  for (guint survivor = 1; survivor <= 2; survivor++)
    {
      guint stops;

      begin (2);
      team_power_off (team, 1);
      team_power_off (team, 2);
      team_power_on (team, survivor);
      team_run (team, 60000);
      stops = isolation_count_stops ();
      team_power_on (team, 3 - survivor);
      team_run (team, 30000);
      ck_assert_holders ("vip", survivor == 1 ? "1" : "2");
      ck_assert_uint_eq (isolation_count_stops (), stops);
    }
}
END_TEST

START_TEST (an_instance_that_a_person_has_repaired_is_adopted)
{
  begin (2);
  team_power_off (team, 1);
  team_run (team, 1000);
  team_break (2, "lb-0");
  team_fail (team, 2, "lb-0");
  team_run (team, 200000);
  ck_assert_holders ("vip", "");
  g_hash_table_remove_all (team->nodes[1].broken);
  team_by_hand (&team->nodes[1], "lb-0", TRUE, CS_ROLE_NONE);
  team_run (team, 4000);
  ck_assert_uint_eq (team->adoptions, 1);
  ck_assert_holders ("vip", "2");
}
END_TEST

START_TEST (a_lost_holder_whose_service_was_stopped_is_replaced)
{
  begin (3);
  team_stop_service (team, 2);
  team_run (team, 60000);
  ck_assert_owner ("front", "n2");
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_uint_eq (strlen (isolation_list_holders ("vip")), 1);
}
END_TEST

START_TEST (an_instance_without_an_owner_counts_as_serving)
{
  begin (3);
  cs_engine_shut_down (team->nodes[2].engine, TRUE, &team->now);
  team_flush (&team->nodes[2]);
  team_run (team, 30000);
  for (guint number = 1; number <= 3; number++)
    team_power_off (team, number);
  team_power_on (team, 3);
  team_run (team, 30000);
  ck_assert_holders ("vip", "3");
  ck_assert (cs_serving_is_running (team_group (team, 3, "lb")));
}
END_TEST

START_TEST (a_leader_does_not_wait_for_its_heartbeats_to_time_out)
{
  g_autoptr (CsMembership) view = NULL;

  begin (2);
  view = cs_membership_copy (team->nodes[0].engine->presence->membership);
  g_ptr_array_set_size (view->machines, 1);
  cs_engine_set_membership (team->nodes[0].engine, view, &team->now);
  team_flush (&team->nodes[0]);
  ck_assert (view->has_quorum);
  ck_assert_contains (cs_engine_group_run (team_group (team, 1, "front"))->stand_in.withheld, "checking whether");
}
END_TEST

START_TEST (an_existing_group_must_opt_in)
{
  isolation_begin (2, NULL);
  isolation_add_balancer (FALSE);
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_holders ("vip", "");
}
END_TEST

START_TEST (it_never_applies_beside_what_needs_fencing)
{
  begin (2);
  team_online ("db", 1);
  ck_assert_refused (
    team_do (team, 1, "group:db", "SetProperties", g_variant_new_parsed ("({'FailoverWithoutQuorum': <true>},)"), NULL),
    CLUSTER_ERROR_INVALID_ARGUMENT);
  team_run (team, 5000);
  ck_assert_fine (team_depend ("front", "db", NULL));
  team_run (team, 5000);
  ck_assert_str_eq (cs_safety_get_protection (team->nodes[0].model, team_group (team, 1, "front")), "none");
  team_power_off (team, 2);
  team_run (team, 60000);
  ck_assert_holders ("vip", "");
}
END_TEST

START_TEST (one_of_two_holders_gives_way_before_quorum_returns)
{
  begin (2);
  net.segments[2] = 2;
  team_disconnect (team, 2);
  team_run (team, 30000);
  ck_assert_holders ("vip", "12");
  net.segments[2] = 0;
  team_run (team, 1000);
  ck_assert_holders ("vip", "1");
  team_reconnect (team, 2);
  team_run (team, 5000);
  ck_assert_holders ("vip", "1");
  ck_assert_owner ("front", "n1");
}
END_TEST

START_TEST (a_sick_holder_offers_the_address_once)
{
  guint stops;

  begin (2);
  team_disconnect (team, 2);
  team_run (team, 20000);
  make_sick (2);
  team_run (team, 20000);
  ck_assert_holders ("vip", "1");
  stops = isolation_count_stops ();
  make_sick (1);
  team_run (team, 120000);
  ck_assert_holders ("vip", "1");
  ck_assert_uint_eq (isolation_count_stops (), stops + 1);
}
END_TEST

START_TEST (random_faults_leave_one_holder)
{
  const char *count = g_getenv ("CLUSTER_SIMULATION_SEEDS");

  for (guint seed = 1; seed <= (count != NULL ? g_ascii_strtoull (count, NULL, 10) : 12); seed++)
    run_story (seed);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_survivor_takes_over_commits_nothing_and_keeps_the_address,
    a_survivor_takes_over_nothing_whose_data_it_lacks,
    the_last_node_serves_after_a_reboot,
    a_takeover_needs_the_gateway_and_a_healthy_instance,
    a_rebooted_survivor_is_not_interrupted_when_the_other_returns,
    an_instance_that_a_person_has_repaired_is_adopted,
    a_lost_holder_whose_service_was_stopped_is_replaced,
    an_instance_without_an_owner_counts_as_serving,
    a_leader_does_not_wait_for_its_heartbeats_to_time_out,
    an_existing_group_must_opt_in,
    it_never_applies_beside_what_needs_fencing,
    one_of_two_holders_gives_way_before_quorum_returns,
    a_sick_holder_offers_the_address_once,
    random_faults_leave_one_holder,
  };

  return team_check_run ("engine-stand-in", tests, G_N_ELEMENTS (tests));
}
