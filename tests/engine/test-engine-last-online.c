/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "team-clones.h"

/* When a start order says that the resource was online a moment ago. */

#define ck_assert_started(number, name, is_recent) ck_assert_int_eq (was_recent (number, name), is_recent)

/* Returns the hint in the order that started the resource on that node, where it must be running. */
static gboolean
was_recent (guint number, const char *name)
{
  TeamNode *node = &team->nodes[number - 1];
  CsResource *resource = team_resource (team, number, name);
  const TeamMonitor *monitor;

  if (resource->parts != NULL && resource->parts->len > 0)
    resource = resource->parts->pdata[0];
  monitor = g_hash_table_lookup (node->monitors, resource->id);
  ck_assert_msg (monitor != NULL && monitor->state == MONITOR_UP, "%s does not run on %s", name, node->name);
  return monitor->was_recent;
}

static void
ask (const char *object, const char *method, GVariant *arguments)
{
  ck_assert_fine (team_do (team, 1, object, method, arguments, NULL));
  team_run (team, 1000);
}

/* The group "web" is online on n2. */
static void
begin (void)
{
  team_begin (3);
  team_make (team, "web", 2);
  ask ("group:web", "Move", team_path (team, "n2"));
  ask ("group:web", "Online", NULL);
}

static void
lose_n2 (guint wait_ms)
{
  team_power_off (team, 2);
  team_run (team, wait_ms);
  ck_assert_fine (team_do (team, 3, "node:n2", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 1000);
}

static guint
get_owner (const char *group)
{
  return (guint) g_ascii_digit_value (team_owner (team, group)[1]);
}

START_TEST (a_move_has_the_hint_and_a_first_start_has_not)
{
  begin ();
  ck_assert_started (2, "web-0", FALSE);
  team_run (team, 120000);
  ask ("group:web", "Move", team_path (team, "n3"));
  ck_assert_started (3, "web-0", TRUE);
  ck_assert_started (3, "web-1", TRUE);
  ask ("group:web", "Move", team_path (team, "n2"));
  ck_assert_started (2, "web-0", TRUE);
}
END_TEST

START_TEST (the_hint_lasts_a_minute)
{
  begin ();
  ask ("group:web", "Offline", NULL);
  team_run (team, 55000);
  ask ("group:web", "Online", NULL);
  ck_assert_started (2, "web-0", TRUE);
  ask ("group:web", "Offline", NULL);
  team_run (team, 61000);
  ask ("group:web", "Online", NULL);
  ck_assert_started (2, "web-0", FALSE);
}
END_TEST

START_TEST (a_prompt_takeover_has_the_hint_and_a_late_one_has_not)
{
  begin ();
  lose_n2 (25000);
  ck_assert_started (get_owner ("web"), "web-0", TRUE);
  begin ();
  lose_n2 (90000);
  ck_assert_started (get_owner ("web"), "web-0", FALSE);
}
END_TEST

START_TEST (a_changed_property_drops_the_hint)
{
  g_autoptr (GVariant) type = g_variant_ref_sink (g_variant_new_parsed (
    "{'Name': <'app'>, 'Module': <'/app.so'>, 'Properties': <@a(ssvxxssus) [('Address', 's', <''>, 0, 0, '', '', 4, '')]>}"));

  begin ();
  for (guint i = 0; i < team->n_nodes; i++)
    cs_model_describe_type (team->nodes[i].model, type);
  ask ("resource:web-0", "SetPrivateProperties", g_variant_new_parsed ("({'Address': <'192.0.2.8'>},)"));
  ask ("group:web", "Move", team_path (team, "n3"));
  ck_assert_started (3, "web-0", FALSE);
  ck_assert_started (3, "web-1", TRUE);
  ask ("group:web", "Move", team_path (team, "n1"));
  ck_assert_started (1, "web-0", TRUE);
}
END_TEST

START_TEST (a_failure_drops_the_hint_until_the_next_start)
{
  begin ();
  team_fail (team, 2, "web-0");
  team_run (team, 1000);
  ck_assert_started (2, "web-0", FALSE);
  ask ("group:web", "Move", team_path (team, "n3"));
  ck_assert_started (3, "web-0", TRUE);
}
END_TEST

START_TEST (a_failover_knows_of_the_failure_without_gossip)
{
  begin ();
  ask ("resource:web-0", "SetProperties", g_variant_new_parsed ("({'RestartThreshold': <uint32 0>},)"));
  team->gossip_ms = 5000;
  team_fail (team, 2, "web-0");
  team_run (team, 1000);
  ck_assert_uint_ne (get_owner ("web"), 2);
  ck_assert_started (get_owner ("web"), "web-0", FALSE);
  ck_assert_started (get_owner ("web"), "web-1", TRUE);
}
END_TEST

START_TEST (the_address_of_a_primary_has_the_hint)
{
  team_database ();
  ck_assert_started (2, "db-ip", FALSE);
  ask ("group:db", "Promote", team_path (team, "n1"));
  ck_assert_started (1, "db-ip", TRUE);
  team_database ();
  lose_n2 (25000);
  ck_assert_started (3, "db-ip", TRUE);
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    a_move_has_the_hint_and_a_first_start_has_not,
    the_hint_lasts_a_minute,
    a_prompt_takeover_has_the_hint_and_a_late_one_has_not,
    a_changed_property_drops_the_hint,
    a_failure_drops_the_hint_until_the_next_start,
    a_failover_knows_of_the_failure_without_gossip,
    the_address_of_a_primary_has_the_hint,
  };

  return team_check_run ("last-online", tests, G_N_ELEMENTS (tests));
}
