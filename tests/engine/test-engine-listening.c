/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-check.h"

/* A node that boots, and is a majority by itself of a database that may have been overruled. */

#define DETECTION_MS 2000
#define LISTENS_MS (3 * DETECTION_MS)

/* The first node outweighs the others, and runs a group. */
static void
begin (guint n_nodes)
{
  team_begin (n_nodes);
  team->detection_ms = DETECTION_MS;
  team->hears_machines = TRUE;
  team->nodes[0].weight = n_nodes;
  team_online ("web", 1);
  team_run (team, 1000);
  ck_assert_runs_on ("web-0", "n1");
}

static void
boot_alone (void)
{
  for (guint i = 1; i <= team->n_nodes; i++)
    team_power_off (team, i);
  team_run (team, 1000);
  team->nodes[0].orders[CS_ORDER_ONLINE] = 0;
  team_power_on (team, 1);
}

static void
assert_waits (guint       ms,
              const char *reason)
{
  g_autofree char *text = NULL;

  team_run (team, ms);
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 0);
  ck_assert_fine (team_do (team, 1, "group:web", "Explain", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  ck_assert_msg (strstr (text, reason) != NULL, "it says %s", text);
}

static void
assert_starts (void)
{
  team_run (team, 1500);
  ck_assert_runs_on ("web-0", "n1");
}

START_TEST (it_listens_for_a_while)
{
  begin (2);
  boot_alone ();
  assert_waits (LISTENS_MS - 500, "waits for “n2” for up to 6s");
  assert_starts ();
}
END_TEST

START_TEST (it_listens_longer_for_a_machine_that_is_there)
{
  begin (3);
  boot_alone ();
  team->nodes[2].is_on = TRUE;
  assert_waits (29500, "waits for “n3” for up to 30s");
  assert_starts ();
}
END_TEST

START_TEST (time_without_corosync_does_not_count)
{
  begin (2);
  boot_alone ();
  team_leave_ring (team, 1);
  team_run (team, 2 * LISTENS_MS);
  team_reconnect (team, 1);
  assert_waits (LISTENS_MS - 500, "has just started and waits for");
  assert_starts ();
}
END_TEST

START_TEST (an_overruled_one_decides_nothing)
{
  guint entries;

  begin (2);
  boot_alone ();
  team_run (team, 1000);
  entries = team->log->len;
  team->nodes[1].generation = 1;
  team_power_on (team, 2);
  assert_waits (60000, "the new database from “n2”");
  ck_assert_uint_eq (team->log->len, entries);
  team_power_off (team, 2);
  assert_waits (LISTENS_MS - 500, "has just started and waits for");
  team->nodes[0].generation = 1;
  team_power_on (team, 2);
  assert_starts ();
}
END_TEST

START_TEST (nobody_waits_when_all_are_there)
{
  begin (2);
  boot_alone ();
  team_power_on (team, 2);
  assert_starts ();
}
END_TEST

START_TEST (the_only_node_does_not_wait)
{
  begin (1);
  boot_alone ();
  assert_starts ();
}
END_TEST

START_TEST (a_service_that_is_started_anew_does_not_wait)
{
  begin (2);
  team_power_off (team, 2);
  team_kill_service (team, 1);
  team_start_service (team, 1);
  team_run (team, 600);
  ck_assert (cs_node_is_admitted (cs_model_get_node (team->nodes[0].model, "1")));
  ck_assert_runs_on ("web-0", "n1");
  ck_assert_uint_eq (team->nodes[0].orders[CS_ORDER_ONLINE], 1);
}
END_TEST

START_TEST (who_is_forced_does_not_wait)
{
  begin (3);
  team->nodes[0].weight = 1;
  boot_alone ();
  team_run (team, 100);
  team_call (team, 1, "quorum", "ForceQuorum", g_variant_new_parsed ("([objectpath '/org/cluster/node/1'],)"), TEAM_CONFIRM);
  assert_starts ();
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    it_listens_for_a_while,
    it_listens_longer_for_a_machine_that_is_there,
    time_without_corosync_does_not_count,
    an_overruled_one_decides_nothing,
    nobody_waits_when_all_are_there,
    the_only_node_does_not_wait,
    a_service_that_is_started_anew_does_not_wait,
    who_is_forced_does_not_wait,
  };

  return team_check_run ("engine-listening", tests, G_N_ELEMENTS (tests));
}
