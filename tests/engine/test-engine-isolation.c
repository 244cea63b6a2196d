/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-lease.h"
#include "isolation-fixture.h"
#include "team-problems.h"

/* What a node without quorum keeps running with OnLeaseLost=auto. */

static void
separate_all (guint ms)
{
  for (guint number = 1; number <= team->n_nodes; number++)
    team_disconnect (team, number);
  team_run (team, ms);
}

static void
waive (const char *group)
{
  ck_assert_fine (team_do (team, 1, "cluster", "SetProperties", g_variant_new_parsed ("({'FencingPolicy': <'none'>},)"),
                           TEAM_CONFIRM));
  team_set (group, "{'AllowUnfencedTakeover': <true>}");
  team_run (team, 1000);
}

static void
place (const char *group)
{
  team_place (group, 1, "n2");
  ck_assert_fine (team_ask (group, "Online"));
  team_run (team, 5000);
}

#define NO_LINK "([('outage', 'no carrier', '')], {'no-link': <true>})"

static void
report_health (const char *health)
{
  const TeamMonitor *monitor = team_monitor (team, 2, "vip");
  CsReport *report = cs_report_new (CS_REPORT_HEALTH, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (g_variant_new_parsed (health));
  team_report (&team->nodes[1], report);
  team_flush (&team->nodes[1]);
}

START_TEST (a_switch_reboot_stops_and_fences_nothing)
{
  guint stops;

  isolation_begin (3, "virtual");
  team_add_fencing ();
  place ("web");
  isolation_add_balancer (FALSE);
  stops = isolation_count_stops ();
  separate_all (60000);
  team_reconnect (team, 1);
  team_reconnect (team, 3);
  team_run (team, 25000);
  team_reconnect (team, 2);
  team_run (team, 60000);
  ck_assert_uint_eq (isolation_count_stops (), stops);
  ck_assert_uint_eq (team->fences + team->resets, 0);
  ck_assert_holders ("web-0", "2");
  ck_assert_holders ("vip", "2");
  ck_assert_group ("front", "online");
}
END_TEST

START_TEST (a_node_that_does_not_return_is_fenced)
{
  isolation_begin (3, NULL);
  team_add_fencing ();
  place ("web");
  separate_all (60000);
  team_reconnect (team, 1);
  team_reconnect (team, 3);
  team_run (team, 40000);
  ck_assert_uint_eq (team->fences, 1);
  ck_assert_str_ne (team_owner (team, "web"), "n2");
  ck_assert_runs_on ("web-0", team_owner (team, "web"));
}
END_TEST

START_TEST (a_kept_group_is_restarted_after_a_crash_or_a_hang)
{
  isolation_begin (3, NULL);
  place ("web");
  separate_all (20000);
  team_fail (team, 2, "web-0");
  team_run (team, 1000000);
  ck_assert_holders ("web-0", "2");
  team_monitor (team, 2, "web-0")->is_hung = TRUE;
  team_run (team, 60000);
  ck_assert_holders ("web-0", "2");
  ck_assert (!team_monitor (team, 2, "web-0")->is_hung);
  ck_assert_uint_eq (team->resets, 0);
}
END_TEST

START_TEST (what_is_taken_over_after_a_delay_stops_with_its_dependents)
{
  isolation_begin (3, NULL);
  place ("web");
  place ("disk");
  place ("user");
  ck_assert_fine (team_depend ("user", "disk", SAME_NODE));
  waive ("group:disk");
  separate_all (TEAM_LEASE_MS + 1000);
  ck_assert_holders ("web-0", "2");
  ck_assert_holders ("disk-0", "");
  ck_assert_holders ("user-0", "");
}
END_TEST

START_TEST (a_waiver_that_the_owner_has_not_seen_does_not_count)
{
  isolation_begin (3, NULL);
  place ("seen");
  place ("unseen");
  waive ("group:seen");
  team_disconnect (team, 2);
  team_run (team, 100);
  waive ("group:unseen");
  team_set ("cluster", "{'OnLeaseLost': <'terminate'>}");
  team_run (team, 120000);
  ck_assert_str_ne (team_owner (team, "seen"), "n2");
  ck_assert_owner ("unseen", "n2");
  ck_assert_holders ("unseen-0", "2");
}
END_TEST

START_TEST (a_safe_primary_stops)
{
  isolation_begin (3, NULL);
  team_clone ("db", 0, 1);
  team_set ("resource:db-0", "{'SafeWithoutFencing': <'yes'>}");
  team_set ("resource:db-ip", "{'SafeWithoutFencing': <'yes'>}");
  team_score ("n2", "db-0", "10");
  ck_assert_fine (team_ask ("db", "Online"));
  team_run (team, 30000);
  ck_assert_primaries ("db-0", "n2");
  separate_all (TEAM_LEASE_MS + 1000);
  ck_assert_primaries ("db-0", "");
}
END_TEST

START_TEST (a_trusted_watchdog_spares_only_harmless_groups)
{
  isolation_begin (3, "hardware");
  place ("web");
  isolation_add_balancer (FALSE);
  separate_all (60000);
  ck_assert_holders ("web-0", "");
  ck_assert_holders ("vip", "2");
  team_reconnect (team, 1);
  team_reconnect (team, 3);
  team_run (team, 90000);
  team_reconnect (team, 2);
  team_run (team, 60000);
  ck_assert_instances ("lb-0", "n1 n2 n3");
  ck_assert_uint_eq (team->resets, 0);
}
END_TEST

START_TEST (a_watchdog_does_not_delay_a_safe_group)
{
  isolation_begin (3, "hardware");
  isolation_add_balancer (FALSE);
  team_power_off (team, 2);
  team_run (team, 2000);
  ck_assert_uint_eq (strlen (isolation_list_holders ("vip")), 1);
}
END_TEST

START_TEST (an_isolated_holder_gives_way_and_keeps_its_instance)
{
  guint starts;

  isolation_begin (3, NULL);
  isolation_add_balancer (FALSE);
  team_allow_only ("vip", "n2", "n3");
  team_run (team, 100);
  starts = team->nodes[1].orders[CS_ORDER_ONLINE];
  team_disconnect (team, 2);
  team_run (team, 5000);
  ck_assert_holders ("vip", "3");
  ck_assert_fine (team_ask ("front", "Offline"));
  team_run (team, 60000);
  ck_assert_holders ("vip", "");
  team_reconnect (team, 2);
  team_run (team, 30000);
  ck_assert_instances ("lb-0", "n1 n2 n3");
  ck_assert_uint_eq (team->nodes[1].orders[CS_ORDER_ONLINE], starts);
}
END_TEST

START_TEST (an_address_that_cannot_be_checked_ends_with_the_lease)
{
  isolation_begin (3, NULL);
  isolation_add_balancer (TRUE);
  net.is_blind = TRUE;
  separate_all (TEAM_LEASE_MS - 1000);
  ck_assert_holders ("vip", "2");
  team_run (team, 2000);
  ck_assert_holders ("vip", "");
}
END_TEST

START_TEST (an_address_without_a_link_fails_only_if_it_can_leave)
{
  isolation_begin (3, NULL);
  isolation_add_balancer (FALSE);
  separate_all (1000);
  report_health (NO_LINK);
  team_run (team, 60000);
  ck_assert (!team_has_event (team, "resource-failed", "vip"));
  ck_assert_holders ("vip", "2");
  team_break (2, "vip");
  for (guint number = 1; number <= 3; number++)
    team_reconnect (team, number);
  team_run (team, 10000);
  ck_assert_str_ne (team_owner (team, "front"), "n2");
}
END_TEST

START_TEST (quorum_may_return_before_the_report_of_the_link)
{
  isolation_begin (3, NULL);
  isolation_add_balancer (FALSE);
  separate_all (1000);
  report_health (NO_LINK);
  team_run (team, 20000);
  for (guint number = 1; number <= 3; number++)
    team_reconnect (team, number);
  while (!cs_lease_is_connected (team->nodes[1].engine))
    team_run (team, 10);
  team_run (team, 2000);
  report_health ("(@a(sss) [], @a{sv} {})");
  team_run (team, 10000);
  ck_assert (!team_has_event (team, "resource-failed", "vip"));
  ck_assert_str_eq (team_owner (team, "front"), "n2");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_switch_reboot_stops_and_fences_nothing,
    a_node_that_does_not_return_is_fenced,
    a_kept_group_is_restarted_after_a_crash_or_a_hang,
    what_is_taken_over_after_a_delay_stops_with_its_dependents,
    a_waiver_that_the_owner_has_not_seen_does_not_count,
    a_safe_primary_stops,
    a_trusted_watchdog_spares_only_harmless_groups,
    a_watchdog_does_not_delay_a_safe_group,
    an_isolated_holder_gives_way_and_keeps_its_instance,
    an_address_that_cannot_be_checked_ends_with_the_lease,
    an_address_without_a_link_fails_only_if_it_can_leave,
    quorum_may_return_before_the_report_of_the_link,
  };

  return team_check_run ("engine-isolation", tests, G_N_ELEMENTS (tests));
}
