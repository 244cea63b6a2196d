/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-level.h"
#include "cs-outside-check.h"
#include "outside-fixture.h"

#define CHECKED "{'HealthCheck': <'http://:80/'>}"

START_TEST (a_group_without_a_check_leaves_a_failed_interface)
{
  outside_begin (3, TRUE, TRUE);
  outside_start_web (NULL);
  outside_kill_ports (N1);
  outside_expect (7000, "n2", 1, NULL);
  ck_assert_refused (team_move ("web", "n1"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "sdddd", "");
  outside_kill_ports (0);
  outside_expect (60000, "n2", 1, "");
  ck_assert_uint_eq (net.n_observations, 0);
}
END_TEST

START_TEST (placement_avoids_a_failed_interface_but_not_the_last_node)
{
  outside_begin (3, TRUE, FALSE);
  outside_start_web (NULL);
  team_prefer ("web", "/org/cluster/node/2", NULL);
  outside_kill_ports (N2);
  team_run (team, 5000);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  outside_expect (5000, "n3", 0, NULL);
  team_power_off (team, 3);
  outside_expect (30000, "n2", 1, NULL);
}
END_TEST

START_TEST (a_closed_port_moves_the_group_once)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      outside_begin (n_nodes, FALSE, FALSE);
      outside_start_web (CHECKED);
      net.closed = N1;
      outside_expect (20000, "n2", 1, "standby-unreachable:web:n1");
      net.closed = 0;
      outside_expect (35000, "n2", 1, "");
      net.closed = N2 | N3;
      outside_expect (20000, "n1", 2, NULL);
    }
}
END_TEST

START_TEST (a_request_that_fails_everywhere_is_reported_after_one_move)
{
  outside_begin (3, TRUE, TRUE);
  outside_start_web (CHECKED);
  net.answer = CS_REQUEST_SLOW;
  outside_expect (120000, "n1", 0, "");
  net.answer = CS_REQUEST_ERROR;
  outside_expect (300000, "n2", 1, "group-unreachable:web!");
  team_kill_service (team, 2);
  team_start_service (team, 2);
  outside_expect (120000, "n2", 1, "group-unreachable:web!");
  net.answer = CS_REQUEST_PASSED;
  outside_expect (6000, "n2", 1, "");
}
END_TEST

START_TEST (a_healthy_server_that_changes_its_port_is_only_reported)
{
  outside_begin (3, TRUE, TRUE);
  outside_start_web ("{'HealthCheck': <'/usr/bin/mysqladmin ping'>, 'OutsideCheck': <'tcp://:3306'>}");
  net.answer = CS_REQUEST_RESET;
  outside_expect (300000, "n1", 0, "group-unreachable:web!");
  /* A node on which the server has never listened is still left. */
  ck_assert_fine (team_move ("web", "n2"));
  outside_expect (120000, "n1", 1, NULL);

  /* If the same request passes on the owner, the reset comes from its firewall. */
  outside_begin (3, TRUE, TRUE);
  outside_start_web (CHECKED);
  net.answer = CS_REQUEST_RESET;
  outside_expect (120000, "n2", 1, NULL);
}
END_TEST

START_TEST (nodes_without_an_address_in_the_network_prove_nothing)
{
  outside_begin (3, FALSE, TRUE);
  net.muzzled = net.unnumbered = ALL;
  outside_start_web (CHECKED);
  outside_expect (120000, "n1", 0, "");
  net.unnumbered = 0;
  outside_expect (120000, "n1", 0, "outside-check-unproven:web");
}
END_TEST

START_TEST (a_firewall_that_admits_only_clients_moves_nothing)
{
  outside_begin (3, TRUE, TRUE);
  net.closed = ALL;
  outside_start_web (CHECKED);
  outside_expect (120000, "n1", 0, "outside-check-unproven:web");
  net.closed = 0;
  outside_expect (35000, "n1", 0, "");
  team_run (team, 35000);
  net.closed = ALL;
  outside_expect (120000, "n1", 0, "group-unreachable:web!");
  team_set ("resource:web-0", "{'OutsideCheck': <'gateway'>}");
  outside_expect (1000, "n1", 0, "");
}
END_TEST

/* The fixture's requests fail with the message "no answer". */
START_TEST (a_problem_hides_the_secret_of_a_request)
{
  g_autofree char *text = NULL;

  outside_begin (3, TRUE, TRUE);
  net.closed = ALL;
  outside_start_web ("{'HealthCheck': <'http://:80/?token=answer'>}");
  outside_expect (120000, "n1", 0, "outside-check-unproven:web");
  ck_assert_fine (team_do (team, 1, "cluster", "GetProblems", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  ck_assert_contains (text, "no ***");
}
END_TEST

START_TEST (a_faulty_observer_moves_nothing)
{
  outside_begin (3, FALSE, FALSE);
  outside_start_web (CHECKED);
  net.muzzled = N2;
  outside_expect (60000, "n1", 0, NULL);
  for (guint has_gateway = 0; has_gateway <= 1; has_gateway++)
    {
      outside_begin (2, TRUE, has_gateway);
      outside_start_web (CHECKED);
      outside_kill_ports (N2);
      outside_expect (60000, "n1", 0, NULL);
      outside_kill_ports (0);
      outside_expect (60000, "n1", 0, "");
    }
}
END_TEST

START_TEST (a_dead_port_is_found_without_a_cluster_network)
{
  outside_begin (3, FALSE, FALSE);
  outside_start_web (CHECKED);
  outside_kill_ports (N1);
  outside_expect (25000, "n3", 1, NULL);
  outside_begin (2, TRUE, TRUE);
  outside_start_web (CHECKED);
  outside_kill_ports (N1);
  outside_expect (15000, "n2", 1, NULL);
}
END_TEST

START_TEST (a_lost_gateway_moves_the_group_unless_all_lose_it)
{
  outside_begin (3, TRUE, TRUE);
  outside_start_web (CHECKED);
  net.no_gateway = ALL;
  outside_expect (60000, "n1", 0, "group-unreachable:web!");
  net.no_gateway = N1;
  team_run (team, 20000);
  net.no_gateway = 0;
  outside_expect (60000, "n1", 0, "");
  net.no_gateway = N1 | N2;
  outside_expect (15000, "n3", 1, "standby-unreachable:web >standby-unreachable:web:n1 >standby-unreachable:web:n2");
}
END_TEST

START_TEST (a_rebooting_switch_moves_nothing)
{
  for (guint i = 0; i < 16; i++)
    {
      outside_begin (2 + i % 2, (i & 2) != 0, (i & 4) != 0);
      outside_start_web (i < 8 ? CHECKED : NULL);
      outside_kill_ports (ALL);
      team_run (team, 30000);
      outside_kill_ports (N1);
      team_run (team, 25000);
      outside_kill_ports (0);
      outside_expect (60000, "n1", 0, "");
    }
}
END_TEST

START_TEST (addresses_follow_a_reachable_instance)
{
  outside_begin (3, FALSE, FALSE);
  team_clone ("proxy", 0, 0);
  team_set ("resource:proxy-0", CHECKED);
  team_make (team, "web", 0);
  outside_add_address ("first", "10.0.0.80", "@a{sv} {}");
  outside_add_address ("second", "10.0.0.81", "@a{sv} {}");
  ck_assert_fine (team_depend ("web", "proxy", SAME_NODE));
  ck_assert_fine (team_ask ("proxy", "Online"));
  ck_assert_fine (team_ask ("web", "Online"));
  outside_expect (20000, "n1", 0, "");
  net.closed = N1 | N2;
  outside_expect (25000, "n3", 1, NULL);
  ck_assert_instances ("proxy-0", "n1 n2 n3");
}
END_TEST

START_TEST (a_primary_takes_its_address_to_a_reachable_node)
{
  outside_begin (3, TRUE, FALSE);
  team_clone ("db", 0, 1);
  net.group = "db";
  outside_add_address ("vip", "10.0.0.80", "{'PrimaryOnly': <true>, 'OutsideCheck': <'tcp://:5432'>}");
  team_score ("n1", "db-0", "1000");
  team_score ("n2", "db-0", "900");
  team_score ("n3", "db-0", "800");
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 20000);
  ck_assert_primaries ("db-0", "n1");
  net.closed = N1;
  team_run (team, 25000);
  ck_assert_primaries ("db-0", "n2");
  team_run (team, 120000);
  ck_assert_primaries ("db-0", "n2");
}
END_TEST

START_TEST (a_drill_keeps_away_from_a_closed_port)
{
  g_autoptr (CsSequence) drill = NULL;

  outside_begin (3, TRUE, FALSE);
  outside_start_web (CHECKED);
  net.closed = N2;
  outside_expect (45000, "n1", 0, "standby-unreachable:web:n2");
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "sdddd", "");
  drill = drill_read ();
  ck_assert_contains (((CsStep *) drill->steps->pdata[0])->message, "the clients' port is closed");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], 0);
  ck_assert_fine (team_do (team, 1, "node:n3", "Pause", NULL, NULL));
  ck_assert_refused (drill_start ("web", NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_contains (team_last_error (team), "node “n2” cannot run it: the clients' port is closed");
}
END_TEST

/* The port is closed too late for the cluster to know. */
START_TEST (a_drill_reports_the_outage_of_the_clients)
{
  g_autoptr (CsSequence) drill = NULL;
  guint outage_ms = 0, elapsed_ms;
  gint64 began_us;

  outside_begin (2, TRUE, FALSE);
  outside_start_web (CHECKED);
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("done", "dddd", "");
  net.closed = N2;
  began_us = team->now.steady_us;
  ck_assert_fine (drill_start ("web", NULL));
  drill_assert_end ("failed", "fsds", "“web” is unreachable on node “n2”");
  elapsed_ms = (team->now.steady_us - began_us) / G_TIME_SPAN_MILLISECOND;
  ck_assert_owner ("web", "n1");
  drill = drill_read ();
  ck_assert (!g_variant_dict_contains (((CsStep *) drill->steps->pdata[0])->data, "outage-ms"));
  g_variant_dict_lookup (((CsStep *) drill->steps->pdata[2])->data, "outage-ms", "u", &outage_ms);
  ck_assert_uint_ge (outage_ms, 5000);
  ck_assert_uint_le (elapsed_ms - outage_ms, 1000);
}
END_TEST

START_TEST (settings_and_holds_prevent_the_move)
{
  outside_begin (3, TRUE, FALSE);
  outside_start_web ("{'HealthCheck': <'http://:80/'>, 'HealthCheckAction': <'report'>}");
  net.closed = N1;
  outside_expect (60000, "n1", 0, "group-unreachable:web!");
  team_set ("resource:vip", "{'OutsideCheck': <'none'>}");
  outside_expect (1000, "n1", 0, "");
  outside_kill_ports (N1);
  outside_expect (60000, "n1", 0, NULL);
  ck_assert_fine (team_ask ("web", "Hold"));
  team_set ("resource:vip", "{'OutsideCheck': <''>}");
  outside_expect (60000, "n1", 0, NULL);
  ck_assert_fine (team_ask ("web", "Release"));
  outside_expect (5000, "n2", 1, NULL);
}
END_TEST

START_TEST (the_links_of_a_joining_node_are_no_problem_at_first)
{
  outside_begin (3, TRUE, FALSE);
  outside_start_web (NULL);
  team_kill_service (team, 3);
  team_start_service (team, 3);
  team_run (team, 500);
  outside_kill_ports (N3);
  outside_expect (1000, "n1", 0, "");
  outside_expect (4000, "n1", 0, "interface-failed:n3:0:n3 >network-failed:network-0");
}
END_TEST

static void
report_both_networks (guint number, guint peer)
{
  g_autofree char *text = g_strdup_printf ("[(0, '10.0.0.%u', 24, 'eth0', 'up', [(%u, 100)]), "
                                           "(1, '10.1.0.%u', 24, 'eth1', 'up', [(%u, 100)])]",
                                           number, peer, number, peer);
  g_autoptr (GVariant) links = g_variant_parse (CS_LINKS_TYPE, text, NULL, NULL, NULL);

  for (guint i = 0; i < team->n_nodes; i++)
    {
      cs_model_set_links (team->nodes[i].model, team->nodes[number - 1].id, links);
      team_flush (&team->nodes[i]);
    }
}

START_TEST (a_network_that_corosync_has_not_loaded_is_a_problem)
{
  outside_begin (2, TRUE, FALSE);
  outside_start_web (NULL);
  ck_assert_fine (
    team_do (team, 1, "cluster", "AddNetwork", g_variant_new_parsed ("(['n1=10.1.0.1', 'n2=10.1.0.2'],)"), NULL));
  report_both_networks (1, 2);
  outside_expect (15000, "n1", 0, "");
  outside_expect (10000, "n1", 0, "interface-failed:n2:1:n2");
  ck_assert_str_eq (cs_model_get_network (team->nodes[0].model, "1")->state, "unavailable");
  report_both_networks (2, 1);
  outside_expect (1000, "n1", 0, "");
  ck_assert_str_eq (cs_model_get_network (team->nodes[0].model, "1")->state, "up");
}
END_TEST

static void
begin_with_check_command (guint level)
{
  outside_begin (3, TRUE, TRUE);
  outside_start_web (NULL);
  for (guint i = 0; i < 3; i++)
    cs_level_set (team->nodes[i].model, level);
  ck_assert_fine (team_do (team, 1, "resource:vip", "SetPrivateProperties",
                           g_variant_new_parsed ("({'CheckCommand': <'curl -f http://localhost/'>},)"), NULL));
}

START_TEST (a_check_command_is_observed_like_a_health_check)
{
  begin_with_check_command (7);
  team_run (team, 20000);
  net.closed = N1;
  outside_expect (20000, "n2", 1, NULL);
}
END_TEST

START_TEST (a_check_command_is_observed_at_level_6_only_on_request)
{
  begin_with_check_command (6);
  team_run (team, 20000);
  ck_assert_uint_eq (net.n_observations, 0);
  team_set ("resource:vip", "{'HealthCheckMisses': <uint32 3>}");
  team_run (team, 20000);
  net.closed = N1;
  outside_expect (20000, "n2", 1, NULL);
}
END_TEST

START_TEST (a_healthy_cluster_commits_nothing)
{
  guint n_entries;

  outside_begin (3, TRUE, TRUE);
  outside_start_web (CHECKED);
  n_entries = team->log->len;
  net.n_observations = team->nodes[1].gossips = 0;
  outside_expect (50000, "n1", 0, "");
  ck_assert_uint_eq (team->log->len, n_entries);
  ck_assert_uint_eq (team->nodes[1].gossips, 0);
  ck_assert_uint_le (net.n_observations, 60);
}
END_TEST

START_TEST (the_request_follows_from_the_check)
{
  static const struct
  {
    const char *setting, *check, *url;
    gboolean is_guess;
  } cases[] = {
    { "", "http://:8080/ok", "http://:8080/ok", FALSE },
    { "", "http://127.0.0.1:8404/", "http://127.0.0.1:8404/", TRUE },
    { "", "curl -fsS -o /dev/null https://10.0.0.80/", "tcp://:443", TRUE },
    { "", "sh -c 'curl -s localhost:8001/ | grep -q ok'", "tcp://:8001", TRUE },
    { "", "nc -z 10.0.0.80 25", "tcp://:25", TRUE },
    { "", "pg_isready -p 5433", "tcp://:5433", TRUE },
    { "", "check --port=99999 -p", NULL, TRUE },
    { "tcp://:3306", "mariadb-admin ping", "tcp://:3306", FALSE },
    { "gateway", "http://:80/", NULL, FALSE },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      gboolean is_guess;
      g_autofree char *url = cs_outside_check_dup_url (cases[i].setting, cases[i].check, "10.0.0.80", &is_guess);

      ck_assert_pstr_eq (url, cases[i].url);
      ck_assert_int_eq (is_guess, cases[i].is_guess);
    }
  outside_begin (1, FALSE, FALSE);
  outside_start_web (NULL);
  ck_assert_refused (
    team_do (team, 1, "resource:web-0", "SetProperties", g_variant_new_parsed ("({'OutsideCheck': <'off'>},)"), NULL),
    CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_without_a_check_leaves_a_failed_interface,
    placement_avoids_a_failed_interface_but_not_the_last_node,
    a_closed_port_moves_the_group_once,
    a_request_that_fails_everywhere_is_reported_after_one_move,
    a_healthy_server_that_changes_its_port_is_only_reported,
    nodes_without_an_address_in_the_network_prove_nothing,
    a_firewall_that_admits_only_clients_moves_nothing,
    a_problem_hides_the_secret_of_a_request,
    a_faulty_observer_moves_nothing,
    a_dead_port_is_found_without_a_cluster_network,
    a_lost_gateway_moves_the_group_unless_all_lose_it,
    a_rebooting_switch_moves_nothing,
    addresses_follow_a_reachable_instance,
    a_primary_takes_its_address_to_a_reachable_node,
    a_drill_keeps_away_from_a_closed_port,
    a_drill_reports_the_outage_of_the_clients,
    settings_and_holds_prevent_the_move,
    the_links_of_a_joining_node_are_no_problem_at_first,
    a_network_that_corosync_has_not_loaded_is_a_problem,
    a_check_command_is_observed_at_level_6_only_on_request,
    a_check_command_is_observed_like_a_health_check,
    a_healthy_cluster_commits_nothing,
    the_request_follows_from_the_check,
  };

  return team_check_run ("engine-outside", tests, G_N_ELEMENTS (tests));
}
