/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-health-check.h"
#include "team-links.h"
#include "team-problems.h"

/* What the engine makes of the results of health checks that start no recovery. */

#define assert_problems(number, expected) team_assert_nodes (team_list_problems (number), expected, __LINE__)
#define APP_WITH_FLAGS(flags)                                                                                          \
  "{'Name': <'app'>, 'Module': <'/a.so'>, 'Properties': <[('Line', 's', <''>, @x 0, @x 0, '', '', @u " flags ", '')]>}"

static void
begin (const char *values)
{
  team_begin (3);
  team_add_fencing ();
  team_online ("web", 1);
  team_set ("resource:web-0", values);
  team_run (team, 60000);
}

static void
report_check (guint number, CsHealthResult result)
{
  TeamNode *node = &team->nodes[number - 1];
  g_autoptr (CsReport) report = cs_report_new (CS_REPORT_CHECK, team_resource (team, number, "web-0")->id, 0);

  report->health = g_variant_ref_sink (cs_health_result_to_wire (&result));
  cs_engine_report (node->engine, report, &team->now);
  team_flush (node);
  team_run (team, 2000);
}

static char *
dup_id (void)
{
  g_auto (GVariantBuilder) builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) config = NULL, check = NULL;
  char *id = NULL;

  cs_health_check_add_config (team->nodes[0].engine, team_resource (team, 1, "web-0"), &builder);
  config = g_variant_ref_sink (g_variant_builder_end (&builder));
  check = g_variant_lookup_value (config, "Check", NULL);
  ck_assert (g_variant_lookup (check, "Id", "s", &id));
  return id;
}

static gboolean
acts (guint number)
{
  return cs_health_check_acts (team->nodes[number - 1].engine, team_resource (team, number, "web-0"));
}

static int
try_set (const char *method, const char *values)
{
  return team_do (team, 1, "resource:web-0", method, g_variant_new ("(@a{sv})", g_variant_new_parsed (values)), NULL);
}

START_TEST (one_pass_is_remembered_until_the_check_changes)
{
  g_autofree char *id = NULL;
  guint entries;

  begin ("{'HealthCheck': <'http://:80/'>}");
  id = dup_id ();
  report_check (1, (CsHealthResult){ CS_HEALTH_FAILING, .message = "HTTP 401" });
  assert_problems (3, "check-unproven:web-0:n1");
  ck_assert_runs_on ("web-0", "n1");
  ck_assert (!acts (3));
  report_check (1, (CsHealthResult){ CS_HEALTH_PASSING, TRUE, .passed = id });
  assert_problems (3, "");
  entries = team->log->len;
  report_check (1, (CsHealthResult){ CS_HEALTH_MISSED, TRUE, .passed = id });
  report_check (1, (CsHealthResult){ CS_HEALTH_PASSING, TRUE, .passed = id });
  ck_assert_uint_eq (team->log->len, entries);
  team_kill_service (team, 3);
  team_start_service (team, 3);
  team_run (team, 5000);
  ck_assert (acts (3));
  ck_assert_int_eq (team_resource (team, 3, "web-0")->check.state, CS_HEALTH_PASSING);
  team_set ("resource:web-0", "{'HealthCheck': <'http://:81/'>}");
  report_check (1, (CsHealthResult){ CS_HEALTH_MISSED, .passed = id });
  ck_assert (!acts (1));
}
END_TEST

START_TEST (a_check_that_only_reports_or_cannot_run_is_a_problem)
{
  g_autofree char *text = NULL;

  begin ("{'HealthCheck': <'true'>, 'HealthCheckAction': <'report'>}");
  report_check (1, (CsHealthResult){ CS_HEALTH_SUSPECT });
  assert_problems (2, "");
  report_check (1, (CsHealthResult){ CS_HEALTH_FAILING, .message = "HTTP 502" });
  assert_problems (2, "check-failing:web-0:n1");
  text = team_explain (2, "group:web");
  ck_assert_contains (text, "fails its health check on node “n1” (HTTP 502)");
  report_check (1, (CsHealthResult){ CS_HEALTH_UNKNOWN, .message = "no program" });
  assert_problems (2, "check-unknown:web-0:n1");
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 2000);
  assert_problems (3, "");
}
END_TEST

START_TEST (an_operation_waits_until_the_process_has_settled)
{
  begin ("{'RestartAction': <'none'>}");
  report_check (1, (CsHealthResult){ .is_settling = TRUE });
  ck_assert_fine (team_do (team, 2, "resource:web-0", "Online", NULL, NULL));
  team_run (team, 500);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_RUNNING);
  team_fail (team, 1, "web-0");
  team_run (team, 500);
  ck_assert_int_eq (team_job (team)->state, CS_JOB_FAILED);
}
END_TEST

START_TEST (shell_syntax_is_refused_and_reported_where_it_is_stored)
{
  begin ("{'HealthCheck': <'sh -c \"a && b\"'>}");
  ck_assert_refused (try_set ("SetProperties", "{'HealthCheck': <'a && b'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (try_set ("SetProperties", "{'HealthCheck': <'tcp://host'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (try_set ("SetProperties", "{'ConfigurationTest': <'a >b'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  team_add_type (team, APP_WITH_FLAGS ("0"));
  ck_assert_fine (try_set ("SetPrivateProperties", "{'Line': <'a | b'>}"));
  team_add_type (team, APP_WITH_FLAGS ("8"));
  team_run (team, 2000);
  assert_problems (1, "shell-syntax:web-0");
  ck_assert_refused (try_set ("SetPrivateProperties", "{'Line': <'a; b'>}"), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_fine (try_set ("SetPrivateProperties", "{'Line': <'a'>}"));
  team_run (team, 2000);
  assert_problems (1, "");
}
END_TEST

static gboolean
is_advised (const char *part)
{
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 1, "cluster", "Validate", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

START_TEST (validation_names_the_servers_whose_hang_is_not_noticed)
{
  begin ("{'RestartAction': <'failover'>}");
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/a.so'>, 'Class': <'generic'>}");
  team_add_type (team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>}");
  ck_assert_fine (team_do (team, 1, "group:web", "CreateResource",
                           g_variant_new_parsed ("('vip', 'vip', {'OutsideCheck': <'gateway'>}, @a{sv} {})"), NULL));
  ck_assert (is_advised ("has no health check"));
  team_set ("resource:web-0", "{'OutsideCheck': <'http://:80/'>}");
  ck_assert (!is_advised ("has no health check"));
  team_set ("resource:web-0", "{'OutsideCheck': <'tcp://:80'>}");
  ck_assert (is_advised ("has no health check"));
  team_set ("resource:web-0", "{'HealthCheck': <'tcp://:80'>}");
  ck_assert (is_advised ("tests only the port") && !is_advised ("has no health check"));
  team_set ("resource:web-0", "{'HealthCheck': <'socket://:80'>}");
  ck_assert (!is_advised ("tests only the port"));
}
END_TEST

static void
depend (const char *resource, const char *providers)
{
  ck_assert_fine (team_do (team, 1, resource, "SetDependencyExpression", g_variant_new ("(s)", providers), NULL));
}

START_TEST (a_check_is_advised_for_the_server_and_not_for_its_storage)
{
  team_begin (3);
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/a.so'>, 'Class': <'generic'>}");
  team_add_type (team, "{'Name': <'vip'>, 'Module': <'/v.so'>, 'Class': <'network'>}");
  ck_assert_fine (team_do (team, 1, "cluster", "CreateGroup", g_variant_new_parsed ("('web', @a{sv} {})"), NULL));
  for (const char *const *name = (const char *const[]){ "one", "other", "vip", NULL }; *name != NULL; name++)
    ck_assert_fine (team_do (
      team, 1, "group:web", "CreateResource",
      g_variant_new_parsed ("(%s, %s, @a{sv} {}, @a{sv} {})", *name, g_str_equal (*name, "vip") ? "vip" : "app"),
      NULL));
  depend ("resource:one", "other");
  ck_assert (is_advised ("cluster resource set one HealthCheck"));
  depend ("resource:one", "");
  depend ("resource:other", "one");
  ck_assert (is_advised ("cluster resource set other HealthCheck"));
}
END_TEST

static gboolean
explains (const char *part)
{
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 1, "resource:web-0", "Explain", NULL, NULL));
  text = g_variant_print (team->result, FALSE);
  return strstr (text, part) != NULL;
}

START_TEST (an_unchecked_guest_gets_advice_but_is_no_problem)
{
  begin ("{'RestartAction': <'failover'>}");
  ck_assert (!is_advised ("operating system") && !explains ("operating system"));
  team_add_type (team, "{'Name': <'app'>, 'Module': <'/a.so'>, 'Traits': <{'HasDefinition': 'true'}>, "
                       "'Properties': <[('AgentTimeoutMs', 'u', <@u 0>, @x 0, @x 0, '', 'ms', @u 0, '')]>}");
  ck_assert (is_advised ("set web-0 AgentTimeoutMs=60s") && explains ("set web-0 AgentTimeoutMs=60s"));
  assert_problems (1, "");
  team_set ("resource:web-0", "{'HealthCheck': <'http://192.0.2.1/'>}");
  ck_assert (!is_advised ("operating system"));
  team_set ("resource:web-0", "{'HealthCheck': <''>}");
  ck_assert_fine (team_do (team, 1, "resource:web-0", "SetProperties", g_variant_new_parsed ("(@a{sv} {},)"),
                           "{'private': <{'AgentTimeoutMs': <uint32 60000>}>}"));
  ck_assert (!is_advised ("operating system") && !explains ("operating system"));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    one_pass_is_remembered_until_the_check_changes,           a_check_that_only_reports_or_cannot_run_is_a_problem,
    an_operation_waits_until_the_process_has_settled,         shell_syntax_is_refused_and_reported_where_it_is_stored,
    validation_names_the_servers_whose_hang_is_not_noticed,   an_unchecked_guest_gets_advice_but_is_no_problem,
    a_check_is_advised_for_the_server_and_not_for_its_storage
  };

  return team_check_run ("engine-checks", tests, G_N_ELEMENTS (tests));
}
