/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-presence.h"
#include "team-clones.h"

/* The primary of an isolated node is frozen until that node knows whether it was replaced. */

#define TYPE(traits)                                                                                                   \
  "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, 'CanPromote': <true>, 'Traits': <{" traits "}>}"
#define SAFE "'SafeWithoutFencing': 'true'"
#define FREEZES SAFE ", 'FreezeWhenIsolated': 'true'"

static void
begin (const char *type)
{
  team_database ();
  team_add_type (team, type);
  team_set ("resource:db-0", "{'SafeWithoutFencing': <'auto'>}");
  team_set ("resource:db-ip", "{'SafeWithoutFencing': <'auto'>}");
  team_run (team, 1000);
  team->is_taken_over = TRUE;
}

/* The team's Corosync lists no machine on an isolated node. A real one lists that node. */
static void
isolate (guint number)
{
  TeamNode *node = &team->nodes[number - 1];
  g_autoptr (CsMembership) membership = NULL;

  team_disconnect (team, number);
  team_run (team, 10);
  membership = cs_membership_copy (node->engine->presence->membership);
  g_ptr_array_add (membership->machines, g_strdup (node->id));
  cs_engine_set_membership (node->engine, membership, &team->now);
  team_run (team, 10);
}

static const TeamMonitor *
get_server (guint number)
{
  return team_monitor (team, number, "db-0");
}

START_TEST (a_replaced_primary_never_runs_again)
{
  static const guint durations_ms[] = { 4000, 30000 };

  for (guint i = 0; i < G_N_ELEMENTS (durations_ms); i++)
    {
      begin (TYPE (FREEZES));
      isolate (2);
      ck_assert (get_server (2)->is_frozen);
      team_score ("n2", "db-0", "1");
      team_run (team, durations_ms[i]);
      team_reconnect (team, 2);
      team_run (team, 10000);
      ck_assert_primaries ("db-0", "n3");
      ck_assert_uint_eq (get_server (2)->thaws, 0);
      ck_assert (get_server (2)->state == MONITOR_UP && !get_server (2)->is_frozen);
    }
}
END_TEST

/* The node rejoins, and applies what it has missed only @delay_ms later. It may have its instance back by then. */
static void
rejoin_busy (guint delay_ms)
{
  TeamNode *node = &team->nodes[1];

  node->stall_until_us = team->now.steady_us + (delay_ms + 1) * G_TIME_SPAN_MILLISECOND;
  team_reconnect (team, 2);
  team_run (team, delay_ms);
  team_apply_at_once (node);
  team_beat (team);
  team_run (team, 10000);
}

static void
replace_primary (void)
{
  begin (TYPE (FREEZES));
  isolate (2);
  team_score ("n2", "db-0", "1");
  team_run (team, 4000);
  ck_assert (get_server (2)->is_frozen && get_server (3)->role == CS_ROLE_PRIMARY);
}

static void
assert_restarted_as_replica (void)
{
  ck_assert_uint_eq (get_server (2)->thaws, 0);
  ck_assert_primaries ("db-0", "n3");
  ck_assert (get_server (2)->state == MONITOR_UP && !get_server (2)->is_frozen);
}

START_TEST (a_busy_node_does_not_thaw_a_replaced_primary)
{
  for (guint delay_ms = 0; delay_ms <= 2000; delay_ms += 500)
    {
      replace_primary ();
      rejoin_busy (delay_ms);
      assert_restarted_as_replica ();
    }
}
END_TEST

START_TEST (a_setting_that_keeps_resources_does_not_thaw_a_replaced_primary)
{
  replace_primary ();
  team_set ("cluster", "{'OnLeaseLost': <'keep'>}");
  rejoin_busy (1000);
  assert_restarted_as_replica ();
}
END_TEST

START_TEST (a_primary_continues_after_the_whole_network_has_failed)
{
  guint64 run;

  begin (TYPE (FREEZES));
  run = get_server (2)->run;
  team_disconnect (team, 1);
  team_disconnect (team, 3);
  isolate (2);
  team_run (team, 4000);
  ck_assert (get_server (2)->is_frozen);
  for (guint number = 3; number > 0; number--)
    team_reconnect (team, number);
  team_run (team, 1000);
  ck_assert (!get_server (2)->is_frozen);
  team_run (team, 20000);
  ck_assert_primaries ("db-0", "n2");
  ck_assert_uint_eq (get_server (2)->run, run);
}
END_TEST

START_TEST (nothing_else_is_frozen)
{
  begin (TYPE (FREEZES));
  isolate (1);
  ck_assert (!get_server (1)->is_frozen);
  begin (TYPE (SAFE));
  isolate (2);
  ck_assert (!get_server (2)->is_frozen);
  begin (TYPE (FREEZES));
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 1000);
  isolate (2);
  ck_assert (!get_server (2)->is_frozen);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_replaced_primary_never_runs_again,
    a_busy_node_does_not_thaw_a_replaced_primary,
    a_setting_that_keeps_resources_does_not_thaw_a_replaced_primary,
    a_primary_continues_after_the_whole_network_has_failed,
    nothing_else_is_frozen,
  };

  return team_check_run ("engine-freeze", tests, G_N_ELEMENTS (tests));
}
