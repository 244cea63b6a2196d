/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-chosen-check.h"
#include "cs-health-check.h"
#include "team-problems.h"

/* The first inspection of a resource, and the health check that its reviews choose. */

#define MINUTE_MS 60000

/* "web" runs on n1 and prefers n2 next. */
static void
begin (void)
{
  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team_start_all (team);
  team->fence_boot_ms = 0;
  team_add_fencing ();
  team_make (team, "web", 1);
  team_prefer ("web", "/org/cluster/node/1", "/org/cluster/node/2");
  ck_assert_fine (team_ask ("web", "Online"));
  team_run (team, 5000);
}

/* As an upgrade does. */
static void
make_inspectable (void)
{
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/app.so'>, 'CanProbe': <true>, "
                       "'Traits': <{'Inspectable': 'true'}>}");
}

static void
lose_n1 (void)
{
  team_power_off (team, 1);
  team_run (team, MINUTE_MS);
}

/* The reviews of n1 fail from the start. */
START_TEST (a_group_does_not_leave_before_its_first_inspection)
{
  begin ();
  team->nodes[0].fails_probes = TRUE;
  make_inspectable ();
  ck_assert_refused (team_move ("web", "n2"), CLUSTER_ERROR_NOT_POSSIBLE_OWNER);
  ck_assert_contains (team_last_error (team), "has not yet looked for the data of “web-0”");
  lose_n1 ();
  ck_assert_runs_on ("web-0", "");
  ck_assert_contains (team_group (team, 2, "web")->reason, "cluster resource accept web-0 'data:*'");
  team->nodes[0].fails_probes = FALSE;
  team_power_on (team, 1);
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("web-0", "n1");
  lose_n1 ();
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_group_can_fail_over_when_its_first_start_has_ended)
{
  begin ();
  make_inspectable ();
  team_make (team, "new", 1);
  team_prefer ("new", "/org/cluster/node/1", "/org/cluster/node/2");
  team->nodes[0].probe_ms = 2000;
  ck_assert_fine (team_ask ("new", "Online"));
  for (guint i = 0; i < 1000 && team_job (team)->state != CS_JOB_DONE; i++)
    team_run (team, 20);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_DONE);
  ck_assert_runs_on ("new-0", "n1");
  team_power_off (team, 1);
  team_run (team, MINUTE_MS);
  ck_assert_runs_on ("new-0", "n2");
}
END_TEST

static void
offer_check (const char *url)
{
  g_autofree char *items = g_strdup_printf ("[(%d, 'HealthCheck', '%s'), (%d, 'HealthCheckIntervalMs', '10000')]",
                                            CLUSTER_REVIEW_CHECK, url, CLUSTER_REVIEW_CHECK);

  team_review_finds (team, 1, "web-0", items);
  team_run (team, 2 * MINUTE_MS);
}

static void
assert_check (const char *url, guint interval_ms)
{
  const CsResource *resource = team_resource (team, 2, "web-0");

  ck_assert_str_eq (cs_resource_get_health_check (resource), url);
  ck_assert_uint_eq (cs_properties_get_uint (&resource->properties, CS_RESOURCE_HEALTH_CHECK_INTERVAL), interval_ms);
}

START_TEST (a_chosen_check_improves_and_gives_way_to_the_user)
{
  begin ();
  make_inspectable ();
  offer_check ("tcp://:80");
  assert_check ("tcp://:80", 10000);
  offer_check ("http://:80/");
  assert_check ("http://:80/", 10000);
  offer_check ("http://:81/");
  assert_check ("http://:80/", 10000);
  team_set ("resource:web-0", "{'HealthCheckIntervalMs': <@u 3000>}");
  team_run (team, 1000);
  assert_check ("http://:80/", 3000);
  team_set ("resource:web-0", "{'HealthCheck': <'none'>}");
  offer_check ("http://:82/");
  assert_check ("", 3000);

  begin ();
  team_set ("resource:web-0", "{'FenceOnFailure': <true>}");
  make_inspectable ();
  offer_check ("http://:80/");
  assert_check ("", 2000);
}
END_TEST

static void
report_check (guint number, CsHealthState state, const char *passed)
{
  TeamNode *node = &team->nodes[number - 1];
  const TeamMonitor *monitor = g_hash_table_lookup (node->monitors, team_resource (team, number, "web-0")->id);
  CsHealthResult result = { .state = state, .acts = passed != NULL, .passed = passed };
  CsReport *report = cs_report_new (CS_REPORT_CHECK, monitor->id, monitor->run);

  report->health = g_variant_ref_sink (cs_health_result_to_wire (&result));
  team_report (node, report);
  team_run (team, 5000);
}

static char *
dup_check_id (void)
{
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) config = NULL, check = NULL;
  char *id = NULL;

  cs_health_check_add_config (team->nodes[0].engine, team_resource (team, 1, "web-0"), &builder);
  config = g_variant_ref_sink (g_variant_builder_end (&builder));
  check = g_variant_lookup_value (config, "Check", G_VARIANT_TYPE_VARDICT);
  ck_assert (g_variant_lookup (check, "Id", "s", &id));
  return id;
}

START_TEST (a_chosen_check_that_fails_after_a_move_is_an_outage_if_it_has_ever_passed)
{
  for (int has_passed = 0; has_passed < 2; has_passed++)
    {
      g_autofree char *id = NULL, *problems = NULL;

      begin ();
      make_inspectable ();
      offer_check ("http://:80/");
      id = dup_check_id ();
      if (has_passed)
        report_check (1, CS_HEALTH_PASSING, id);
      ck_assert_fine (team_move ("web", "n2"));
      team_run (team, 5000);
      report_check (2, CS_HEALTH_FAILING, NULL);
      ck_assert_runs_on ("web-0", "n2");
      problems = team_list_problems (3);
      ck_assert_int_eq (strstr (problems, "group-down") != NULL, has_passed);
      ck_assert_int_eq (strstr (problems, "check-unproven") != NULL, !has_passed);
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_group_does_not_leave_before_its_first_inspection,
    a_group_can_fail_over_when_its_first_start_has_ended,
    a_chosen_check_improves_and_gives_way_to_the_user,
    a_chosen_check_that_fails_after_a_move_is_an_outage_if_it_has_ever_passed,
  };

  return team_check_run ("engine-inspection", tests, G_N_ELEMENTS (tests));
}
