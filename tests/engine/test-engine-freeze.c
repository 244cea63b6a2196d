/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-engine-state.h"
#include "cs-freeze-promise.h"
#include "cs-freeze-state.h"
#include "cs-freeze.h"
#include "cs-lease.h"
#include "cs-level.h"
#include "cs-presence.h"
#include "cs-safety.h"
#include "team-clones.h"

/* The servers of a primary are frozen before a successor starts, and continue if there is none. */

#define TYPE(traits)                                                                                                   \
  "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, 'CanPromote': <true>, 'Traits': <{" traits "}>}"
#define SAFE "'SafeWithoutFencing': 'true'"
#define FREEZES SAFE ", 'FreezeWhenIsolated': 'true'"

#define DETECTION_MS 2400
/* cs_detection_get_freeze_ms(), the margin, and the election of a coordinator */
#define TAKEOVER_MS 6500

static void
begin (const char *type)
{
  team_database ();
  team->detection_ms = DETECTION_MS;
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

static gboolean
is_frozen (guint number)
{
  return team_is_frozen (&team->nodes[number - 1], get_server (number));
}

START_TEST (a_replaced_primary_never_runs_again)
{
  static const guint durations_ms[] = { TAKEOVER_MS, 30000 };

  for (guint i = 0; i < G_N_ELEMENTS (durations_ms); i++)
    {
      begin (TYPE (FREEZES));
      isolate (2);
      ck_assert (is_frozen (2));
      team_score ("n2", "db-0", "1");
      team_run (team, durations_ms[i]);
      team_reconnect (team, 2);
      team_run (team, 10000);
      ck_assert_primaries ("db-0", "n3");
      ck_assert_uint_eq (get_server (2)->thaws, 0);
      ck_assert (get_server (2)->state == MONITOR_UP && !is_frozen (2));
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
  team_run (team, TAKEOVER_MS);
  ck_assert (is_frozen (2) && get_server (3)->role == CS_ROLE_PRIMARY);
}

static void
assert_restarted_as_replica (void)
{
  ck_assert_uint_eq (get_server (2)->thaws, 0);
  ck_assert_primaries ("db-0", "n3");
  ck_assert (get_server (2)->state == MONITOR_UP && !is_frozen (2));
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
  ck_assert (is_frozen (2));
  for (guint number = 3; number > 0; number--)
    team_reconnect (team, number);
  team_run (team, 1000);
  ck_assert (!is_frozen (2));
  team_run (team, 20000);
  ck_assert_primaries ("db-0", "n2");
  ck_assert_uint_eq (get_server (2)->run, run);
}
END_TEST

START_TEST (nothing_else_is_frozen)
{
  begin (TYPE (FREEZES));
  isolate (1);
  ck_assert (!is_frozen (1));
  begin (TYPE (SAFE));
  isolate (2);
  ck_assert (!is_frozen (2));
  begin (TYPE (FREEZES));
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 1000);
  isolate (2);
  ck_assert (!is_frozen (2));
}
END_TEST

/* Gives the group a volume, and the server "shop" with this SafeWithoutFencing or its default. The primary is on n2. */
static void
begin_volume (const char *setting)
{
  g_autofree char *chosen =
    setting != NULL ? g_strdup_printf (", 'SafeWithoutFencing': <'%s'>", setting) : g_strdup ("");
  g_autofree char *arguments = g_strdup_printf ("('shop', 'server', {'PrimaryOnly': <true>%s}, @a{sv} {})", chosen);

  begin (TYPE (SAFE ", 'DirectoriesProperty': 'Directories'"));
  team_add_type (team, "{'Name': <'server'>, 'Module': <'/s.so'>, 'Traits': <{'FreezeWhenIsolated': 'true'}>}");
  ck_assert_fine (team_do (team, 1, "group:db", "CreateResource", g_variant_new_parsed (arguments), NULL));
  ck_assert_done (team_finish (1, "group:db", "Online", NULL));
  team_run (team, 1000);
  team->single_server = g_strcmp0 (setting, "yes") == 0 ? NULL : "shop";
}

static gboolean
serves (guint number)
{
  return team_count_serving (&team->nodes[number - 1], "shop") > 0;
}

static const char *
get_protection (void)
{
  CsModel *model = team->nodes[0].model;

  return cs_safety_get_protection (model, cs_model_get_resource (model, get_server (1)->id)->group->clone);
}

/* Corosync hangs, the service hangs, or the service has died. The node notices nothing in each case. */
START_TEST (a_successor_waits_until_the_servers_are_frozen)
{
  for (guint fault = 0; fault < 3; fault++)
    {
      begin_volume (NULL);
      ck_assert_str_eq (get_protection (), "safe");
      if (fault == 1)
        team_freeze (team, 2, FALSE);
      else if (fault == 2)
        team_kill_service (team, 2);
      team_disconnect (team, 2);
      team_run (team, 4500);
      ck_assert (serves (2) && !serves (3));
      team_run (team, TAKEOVER_MS - 4500);
      ck_assert (!serves (2) && serves (3));
    }
}
END_TEST

START_TEST (an_explicit_setting_decides)
{
  begin_volume ("yes");
  team_disconnect (team, 2);
  team_run (team, 1000);
  ck_assert (serves (2) && serves (3));
  begin_volume ("no");
  ck_assert_str_eq (get_protection (), "none");
  team_disconnect (team, 2);
  team_run (team, 9000);
  ck_assert (serves (2));
  team_run (team, 60000);
  ck_assert (!serves (3));
}
END_TEST

START_TEST (a_stopped_service_freezes_nothing)
{
  begin_volume (NULL);
  team->hears_machines = TRUE;
  team_stop_service (team, 2);
  team_run (team, 8000);
  ck_assert (serves (2));
  team_start_service (team, 2);
  team_run (team, 2000);
  ck_assert (serves (2));
  ck_assert_uint_eq (team_monitor (team, 2, "shop")->thaws, 0);
  team_disconnect (team, 2);
  team_run (team, TAKEOVER_MS);
  ck_assert (serves (3));
}
END_TEST

/* The first stop leaves a majority. The second service stays until the primary has withdrawn its promise. */
START_TEST (all_services_can_stop_together)
{
  CsEngine *second;

  begin_volume (NULL);
  second = team->nodes[2].engine;
  team->hears_machines = TRUE;
  ck_assert (!cs_freeze_needs_vote (second));
  team_stop_service (team, 1);
  ck_assert (cs_freeze_needs_vote (second));
  cs_engine_withdraw (team->nodes[1].engine, &team->now);
  ck_assert (cs_freeze_needs_service (team->nodes[1].engine));
  team_run (team, 1000);
  ck_assert (!cs_freeze_needs_vote (second) && !cs_freeze_needs_service (team->nodes[1].engine));
  team_kill_service (team, 3);
  team_kill_service (team, 2);
  team_run (team, 8000);
  ck_assert (serves (2));
}
END_TEST

/* The promise holds, so the server is frozen in time. The service stays until the end of the lease has killed it. */
START_TEST (a_service_without_a_majority_leaves_no_frozen_server)
{
  CsEngine *engine;

  begin_volume (NULL);
  engine = team->nodes[1].engine;
  team_disconnect (team, 2);
  cs_engine_withdraw (engine, &team->now);
  team_run (team, TAKEOVER_MS);
  ck_assert (!serves (2) && serves (3) && cs_freeze_needs_service (engine));
  ck_assert_int_eq (team_monitor (team, 2, "shop")->state, MONITOR_UP);
  team_run (team, 6000);
  ck_assert (!cs_freeze_needs_service (engine));
  ck_assert_int_ne (team_monitor (team, 2, "shop")->state, MONITOR_UP);
}
END_TEST

START_TEST (a_withdrawal_ends_the_doubt_about_a_promise)
{
  CsEngine *engine;

  begin_volume (NULL);
  engine = team->nodes[1].engine;
  g_ptr_array_add (engine->lease->freeze->in_doubt,
                   g_variant_ref (cs_freeze_get_promise (engine->model, team->nodes[1].id)));
  team->hears_machines = TRUE;
  team_stop_service (team, 2);
  team_run (team, 8000);
  ck_assert (serves (2));
}
END_TEST

START_TEST (a_server_continues_after_a_crash_of_the_service)
{
  guint64 run;

  begin_volume (NULL);
  run = team_monitor (team, 2, "shop")->run;
  team->hears_machines = TRUE;
  team_kill_service (team, 2);
  team_run (team, 7000);
  ck_assert (!serves (2));
  team_start_service (team, 2);
  team_run (team, 2000);
  ck_assert (serves (2));
  ck_assert_uint_eq (team_monitor (team, 2, "shop")->run, run);
}
END_TEST

static void
upgrade_service (guint number)
{
  team_stop_service (team, number);
  team->nodes[number - 1].has_old_monitors = TRUE;
  team_start_service (team, number);
  team_run (team, 2000);
}

START_TEST (an_old_monitor_promises_nothing)
{
  begin_volume (NULL);
  upgrade_service (2);
  ck_assert_str_eq (get_protection (), "none");
  team_disconnect (team, 2);
  team_run (team, 60000);
  ck_assert (!serves (3));

  begin (TYPE (FREEZES));
  upgrade_service (2);
  isolate (2);
  ck_assert (is_frozen (2));
  team_run (team, 1000);
  ck_assert (get_server (3)->role == CS_ROLE_PRIMARY);
}
END_TEST

START_TEST (old_nodes_keep_the_need_for_fencing)
{
  begin_volume (NULL);
  cs_level_set (team->nodes[0].model, CS_LEVEL_OLDEST);
  ck_assert_str_eq (get_protection (), "none");
}
END_TEST

/* The node runs on without a lease, so the majority must not take over, even if it ends maintenance mode. */
START_TEST (maintenance_mode_withdraws_the_promise)
{
  begin_volume (NULL);
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  team_run (team, 1000);
  isolate (2);
  ck_assert_fine (team_do (team, 1, "cluster", "SetMaintenance", g_variant_new ("(b)", FALSE), NULL));
  team_run (team, 60000);
  ck_assert (serves (2) && !serves (3));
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
    a_successor_waits_until_the_servers_are_frozen,
    an_explicit_setting_decides,
    a_stopped_service_freezes_nothing,
    all_services_can_stop_together,
    a_service_without_a_majority_leaves_no_frozen_server,
    a_withdrawal_ends_the_doubt_about_a_promise,
    a_server_continues_after_a_crash_of_the_service,
    an_old_monitor_promises_nothing,
    old_nodes_keep_the_need_for_fencing,
    maintenance_mode_withdraws_the_promise,
  };

  return team_check_run ("engine-freeze", tests, G_N_ELEMENTS (tests));
}
