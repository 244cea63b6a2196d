/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-problem-watch.h"
#include "cs-reviews.h"
#include "update-fixture.h"

/* Routine work is listed at once but raises nothing, and one cause is one problem. */

#define assert_problems(expected) team_assert_nodes (team_list_problems (2), expected, __LINE__)
#define MINUTE_MS 60000

static char events[2048], last_message[1024];
static void (*other_cb) (TeamNode *author, GVariant *event);

/* Notes "+ID/CLIENTS" for a raised problem, and "-ID/CLIENTS" for a resolved one. */
static void
event_cb (TeamNode *author, GVariant *event)
{
  g_autoptr (GVariant) inputs = g_variant_lookup_value (event, "inputs", NULL);
  const char *kind = "", *message = "", *id = "", *clients = "";
  gsize length = strlen (events);

  if (other_cb != NULL)
    other_cb (author, event);
  g_variant_lookup (event, "kind", "&s", &kind);
  if (!g_str_has_prefix (kind, "problem-r"))
    return;
  g_variant_lookup (inputs, "id", "&s", &id);
  g_variant_lookup (inputs, "clients", "&s", &clients);
  g_snprintf (events + length, sizeof events - length, " %c%s/%s", g_str_equal (kind, "problem-raised") ? '+' : '-', id,
              clients);
  g_variant_lookup (event, "message", "&s", &message);
  g_strlcpy (last_message, message, sizeof last_message);
}

static void
listen (void)
{
  events[0] = '\0';
  other_cb = team->on_event;
  team->on_event = event_cb;
  machines.watches_problems = TRUE;
  for (guint i = 0; i < team->n_nodes; i++)
    cs_problem_watch_start (team->nodes[i].engine);
}

/* The clone "proxy" runs on three nodes. */
static void
begin (void)
{
  team_clones_begin (3);
  team_add_fencing ();
  team_clone ("proxy", 0, 0);
  ck_assert_done (team_finish (1, "group:proxy", "Online", NULL));
  listen ();
}

static void
assert_listed (const char *words)
{
  g_autofree char *text = g_variant_print (team->result, FALSE);

  ck_assert_contains (text, words);
}

/* Each character of @texts is the text of a node's answer, or "-" for an empty answer. */
static void
review (ClusterReviewKind kind, const char *name, const char *texts, guint wait_ms)
{
  for (guint i = 0; i < team->n_nodes; i++)
    for (guint j = 0; j < team->n_nodes; j++)
      {
        g_autofree char *id = cs_model_find (team->nodes[i].model, CS_OBJECT_RESOURCE, "proxy-0");
        g_autofree char *text = g_strndup (texts + j, 1);

        cs_reviews_set (team->nodes[i].engine, team->nodes[j].id, id,
                        *text == '-' ? g_variant_new_parsed ("@a(yss) []")
                                     : g_variant_new_parsed ("[(%y, %s, %s)]", (guchar) kind, name, text));
      }
  team_run (team, wait_ms);
}

static void
report (guint number, CsReportKind kind, GVariant *health)
{
  TeamMonitor *monitor = team_monitor (team, number, "proxy-0");
  CsReport *sent = cs_report_new (kind, monitor->id, monitor->run);

  sent->health = g_variant_ref_sink (health);
  team_report (&team->nodes[number - 1], sent);
  team_run (team, 500);
}

static void
stop_by_hand (guint number)
{
  report (number, CS_REPORT_HEALTH, g_variant_new_parsed ("([('outage', 'It was stopped', 'start')], @a{sv} {})"));
}

static void
acknowledge (const char *id)
{
  ck_assert_fine (
    team_do (team, 1, "cluster", "AcknowledgeProblem", g_variant_new ("(s)", id), "{'reason': <'known'>}"));
  team_run (team, 1000);
}

START_TEST (drift_is_raised_only_if_it_outlasts_a_deployment)
{
  begin ();
  review (CLUSTER_REVIEW_FACT, "package:app", "211", MINUTE_MS);
  assert_problems ("configuration-differs:proxy-0:n1");
  review (CLUSTER_REVIEW_FACT, "package:app", "221", MINUTE_MS);
  review (CLUSTER_REVIEW_FACT, "package:app", "222", 10 * MINUTE_MS);
  ck_assert_str_eq (events, "");
  review (CLUSTER_REVIEW_FACT, "package:app", "322", 6 * MINUTE_MS);
  ck_assert_str_eq (events, " +configuration-differs:proxy-0:n1/unaffected");
}
END_TEST

START_TEST (a_pending_restart_is_only_listed)
{
  begin ();
  review (CLUSTER_REVIEW_PENDING, "", "xx-", 60 * MINUTE_MS);
  assert_problems ("restart-pending:proxy-0 >restart-pending:proxy-0:n1 >restart-pending:proxy-0:n2");
  ck_assert_str_eq (events, "");
}
END_TEST

START_TEST (one_wrong_check_is_one_problem_and_one_alert)
{
  begin ();
  team_set ("resource:proxy-0", "{'HealthCheck': <'http://:81/'>}");
  for (guint number = 1; number <= 3; number++)
    report (number, CS_REPORT_CHECK,
            cs_health_result_to_wire (&(CsHealthResult){ CS_HEALTH_FAILING, .message = "refused" }));
  team_run (team, MINUTE_MS);
  assert_problems ("check-unproven:proxy-0 >check-unproven:proxy-0:n1 >check-unproven:proxy-0:n2 "
                   ">check-unproven:proxy-0:n3");
  assert_listed ("'nodes': <['n1', 'n2', 'n3']>");
  ck_assert_str_eq (events, " +check-unproven:proxy-0/unknown");
  ck_assert_str_eq (last_message, "The health check of “proxy-0” on nodes “n1”, “n2”, “n3” has never passed, so it "
                                  "starts no recovery: refused");
}
END_TEST

START_TEST (a_problem_that_spreads_and_shrinks_is_still_raised)
{
  begin ();
  for (guint i = 0; i < 4; i++)
    review (CLUSTER_REVIEW_WARNING, "", i % 2 == 0 ? "x--" : "xx-", 80000);
  ck_assert_str_eq (events, " +resource-at-risk:proxy-0/unaffected");
}
END_TEST

START_TEST (either_id_can_be_acknowledged)
{
  begin ();
  review (CLUSTER_REVIEW_WARNING, "", "xyz", 1000);
  acknowledge ("resource-at-risk:proxy-0:n1");
  assert_problems ("resource-at-risk:proxy-0 >resource-at-risk:proxy-0:n2 >resource-at-risk:proxy-0:n3 "
                   "resource-at-risk:proxy-0:n1~");
  assert_listed ("On node “n2”: y");
  acknowledge ("resource-at-risk:proxy-0");
  team_run (team, 10 * MINUTE_MS);
  assert_problems ("resource-at-risk:proxy-0~ >resource-at-risk:proxy-0:n2~ >resource-at-risk:proxy-0:n3~ "
                   "resource-at-risk:proxy-0:n1~");
  ck_assert_str_eq (events, "");
}
END_TEST

START_TEST (a_sick_clone_names_all_its_nodes)
{
  const CsHealthResult busy = { .state = CS_HEALTH_FAILING, .acts = TRUE, .evidence = CS_EVIDENCE_BUSY };

  begin ();
  for (guint number = 1; number <= 3; number++)
    report (number, CS_REPORT_CHECK, cs_health_result_to_wire (&busy));
  team_run (team, 12000);
  ck_assert_str_eq (events, " +group-down:proxy/affected");
  ck_assert_contains (last_message, "runs on nodes “n1”, “n2”, “n3”, but fails");
}
END_TEST

START_TEST (a_stopped_instance_is_an_outage_only_if_it_was_the_last)
{
  begin ();
  stop_by_hand (1);
  team_run (team, MINUTE_MS);
  assert_problems ("resource-degraded:proxy-0:n1:outage");
  ck_assert_str_eq (events, "");
  stop_by_hand (2);
  stop_by_hand (3);
  team_run (team, 12000);
  ck_assert_str_eq (events, " +resource-degraded:proxy-0:outage/affected");
}
END_TEST

START_TEST (a_certificate_is_a_warning_and_then_an_error)
{
  begin ();
  report (1, CS_REPORT_HEALTH, g_variant_new_parsed ("([('certificate-expiring', 'Soon', '')], @a{sv} {})"));
  team_run (team, MINUTE_MS);
  assert_problems ("resource-degraded:proxy-0:n1:certificate-expiring");
  assert_listed ("'severity': <'warning'>");
  report (1, CS_REPORT_HEALTH, g_variant_new_parsed ("([('certificate-expired', 'Now', '')], @a{sv} {})"));
  team_run (team, MINUTE_MS);
  assert_problems ("resource-degraded:proxy-0:n1:certificate-expired");
  assert_listed ("'severity': <'error'>");
  ck_assert_contains (events, "+resource-degraded:proxy-0:n1:certificate-expired/unknown");
}
END_TEST

START_TEST (a_new_group_that_waits_for_its_provider_is_no_outage)
{
  team_clones_begin (3);
  team_add_fencing ();
  team_clone ("proxy", 0, 0);
  team_place ("addresses", 1, "n1");
  ck_assert_fine (team_depend ("addresses", "proxy", SAME_NODE));
  listen ();
  team_ask ("addresses", "Online");
  team_do (team, 1, "group:proxy", "Offline", NULL, NULL);
  team_run (team, 10 * MINUTE_MS);
  assert_problems ("group-down:addresses");
  ck_assert_str_eq (events, "");
}
END_TEST

START_TEST (an_update_raises_nothing)
{
  for (guint n_nodes = 2; n_nodes <= 3; n_nodes++)
    {
      update_begin (n_nodes);
      team_add_fencing ();
      ck_assert_fine (update_start (NULL));
      listen ();
      update_expect_end ("done", n_nodes == 2 ? "c1 r1 c2 r2" : "c3 r3 c1 r1 c2 r2", "");
      team_run (team, MINUTE_MS);
      ck_assert_str_eq (events, "");
    }
}
END_TEST

START_TEST (an_update_hides_neither_a_lost_node_nor_its_own_failure)
{
  update_begin (3);
  team_add_fencing ();
  ck_assert_fine (update_start (NULL));
  listen ();
  update_run_until ("command", "1");
  machines.is_slow = TRUE;
  team_run (team, MINUTE_MS);
  ck_assert_str_eq (events, "");
  team_power_off (team, 3);
  team_run (team, 30000);
  ck_assert_contains (events, ":n3/");

  update_begin (3);
  team_add_fencing ();
  ck_assert_fine (update_start (NULL));
  listen ();
  machines.stays_off = 3;
  update_expect_end ("failed", "c3 r3", "3");
  ck_assert_str_eq (events, "");
  team_run (team, 15000);
  ck_assert_str_eq (events, " +update-failed:n3/unaffected +node-down:n3/unaffected");
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    drift_is_raised_only_if_it_outlasts_a_deployment,
    a_pending_restart_is_only_listed,
    one_wrong_check_is_one_problem_and_one_alert,
    a_problem_that_spreads_and_shrinks_is_still_raised,
    either_id_can_be_acknowledged,
    a_sick_clone_names_all_its_nodes,
    a_stopped_instance_is_an_outage_only_if_it_was_the_last,
    a_certificate_is_a_warning_and_then_an_error,
    a_new_group_that_waits_for_its_provider_is_no_outage,
    an_update_raises_nothing,
    an_update_hides_neither_a_lost_node_nor_its_own_failure,
  };

  return team_check_run ("quiet", tests, G_N_ELEMENTS (tests));
}
