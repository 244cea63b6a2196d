/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cluster-review-kind.h"
#include "cs-level.h"
#include "team-problems.h"

/* What one node learns about a resource on another: its health, and why it failed there. */

static void
report_health (guint number, const char *name, const char *text)
{
  TeamNode *node = &team->nodes[number - 1];
  g_autoptr (CsReport) report = cs_report_new (CS_REPORT_HEALTH, team_resource (team, number, name)->id, 0);

  report->health = g_variant_parse (G_VARIANT_TYPE (CS_HEALTH_TYPE), text, NULL, NULL, NULL);
  cs_engine_report (node->engine, report, &team->now);
  team_flush (node);
  team_run (team, 500);
}

START_TEST (figures_reach_every_node_without_a_commit)
{
  guint entries;
  int sessions = 0;

  team_begin (3);
  team_online ("web", 1);
  team_run (team, 60000);
  entries = team->log->len;
  report_health (1, "web-0", "([], {'sessions': <6>})");
  report_health (1, "web-0", "([], {'sessions': <7>})");
  ck_assert_uint_eq (team->log->len, entries);
  team_kill_service (team, 3);
  team_start_service (team, 3);
  team_run (team, 5000);
  for (guint number = 1; number <= 3; number++)
    {
      ck_assert (g_variant_lookup (team_resource (team, number, "web-0")->figures, "sessions", "i", &sessions));
      ck_assert_int_eq (sessions, 7);
      ck_assert_ptr_null (team_resource (team, number, "web-0")->degradations);
    }
}
END_TEST

START_TEST (health_ends_with_a_move_and_with_its_node)
{
  team_begin (3);
  team_online ("web", 1);
  report_health (1, "web-0", "([('cache', 'cold', '')], {})");
  ck_assert_ptr_nonnull (team_resource (team, 3, "web-0")->degradations);
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 2000);
  report_health (1, "web-0", "([('cache', 'late', '')], {})");
  for (guint number = 1; number <= 3; number++)
    ck_assert_ptr_null (team_resource (team, number, "web-0")->degradations);
  report_health (2, "web-0", "([], {'sessions': <7>})");
  ck_assert_ptr_nonnull (team_resource (team, 3, "web-0")->figures);
  team_power_off (team, 2);
  team_run (team, 5000);
  ck_assert_ptr_null (team_resource (team, 3, "web-0")->figures);
}
END_TEST

START_TEST (a_remedy_is_no_figure_and_reaches_other_nodes_at_level_7)
{
  team_begin (3);
  team_online ("web", 1);
  for (guint level = CS_LEVEL_OLDEST; level <= CS_LEVEL_7; level++)
    {
      g_autofree char *health =
        g_strdup_printf ("([('full', 'at %u', '')], {':remedies': <{'full': {'action': <'grow-volume'>}}>})", level);

      for (guint i = 0; i < team->n_nodes; i++)
        cs_level_set (team->nodes[i].model, level);
      report_health (1, "web-0", health);
      ck_assert_ptr_nonnull (team_resource (team, 1, "web-0")->remedies);
      ck_assert_ptr_nonnull (team_resource (team, 3, "web-0")->degradations);
      ck_assert_int_eq (team_resource (team, 3, "web-0")->remedies != NULL, level == CS_LEVEL_7);
      for (guint number = 1; number <= 3; number++)
        ck_assert_ptr_null (team_resource (team, number, "web-0")->figures);
    }
}
END_TEST

START_TEST (a_failed_move_gives_its_cause)
{
  CsJob *job;

  team_begin (3);
  team_online ("web", 1);
  team_set ("resource:web-0", "{'RestartThreshold': <uint32 0>}");
  team_break (2, "web-0");
  job = team_finish (3, "group:web", "Move", team_path (team, "n2"));
  ck_assert_int_eq (job->state, CS_JOB_FAILED);
  ck_assert_contains (job->message, "“web-0” failed there: ");
  ck_assert_contains (job->message, "cluster resource log web-0 --node n2");
}
END_TEST

START_TEST (the_loss_of_one_of_two_nodes_is_recorded)
{
  team_begin (2);
  team_online ("web", 1);
  team_power_off (team, 1);
  team_run (team, 20000);
  ck_assert_fine (team_do (team, 2, "node:n1", "ConfirmDown", NULL, TEAM_CONFIRM));
  team_run (team, 2000);
  ck_assert (team_has_event (team, "node-lost", "n1"));
}
END_TEST

START_TEST (only_a_preferred_owner_is_called_one)
{
  g_autofree char *text = NULL;

  team_begin (3);
  team_online ("web", 1);
  team_prefer ("web", "/org/cluster/node/2", "/org/cluster/node/1");
  text = team_explain (1, "group:web");
  ck_assert_contains (text, "moves to “n3” (next node)");
}
END_TEST

#define RUNS_JOB "([], {'move-wait-ms': <uint32 1800000>})"

static void
move_during_job (void)
{
  team_begin (3);
  team_online ("web", 2);
  report_health (1, "web-1", RUNS_JOB);
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 20000);
  ck_assert_seen (3, "web-0", "online");
  ck_assert_runs_on ("web-1", "n1");
}

START_TEST (a_move_waits_for_a_job_until_its_end_its_limit_or_a_failure)
{
  move_during_job ();
  report_health (1, "web-1", "([], {})");
  team_run (team, 2000);
  ck_assert_runs_on ("web-1", "n2");

  move_during_job ();
  team_run (team, 1770000);
  ck_assert_runs_on ("web-1", "n1");
  team_run (team, 20000);
  ck_assert_runs_on ("web-1", "n2");
  ck_assert_done (team_job (team));

  move_during_job ();
  team_fail (team, 1, "web-0");
  team_run (team, 2000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

#define IS_STOPPED "([('outage', 'the unit was stopped', 'start')], {'restarting': <true>})"

START_TEST (neither_a_drain_nor_a_failback_starts_what_a_person_has_stopped)
{
  g_autofree char *text = NULL;

  team_begin (3);
  team_online ("web", 1);
  report_health (1, "web-0", IS_STOPPED);
  ck_assert_fine (team_do (team, 1, "node:n1", "Pause", NULL, "{'drain': <true>}"));
  team_run (team, 120000);
  ck_assert_runs_on ("web-0", "n1");
  text = team_explain (2, "node:n1");
  ck_assert_contains (text, "“web” cannot move: the unit was stopped.");
  ck_assert_fine (team_move ("web", "n2"));
  team_run (team, 5000);
  ck_assert_runs_on ("web-0", "n2");

  team_begin (3);
  team_online ("web", 1);
  report_health (1, "web-0", IS_STOPPED);
  team_prefer ("web", "/org/cluster/node/2", "/org/cluster/node/1");
  team_set ("group:web", "{'AutoFailback': <true>}");
  team_run (team, 120000);
  ck_assert_runs_on ("web-0", "n1");
  report_health (1, "web-0", "([], {})");
  team_run (team, 120000);
  ck_assert_runs_on ("web-0", "n2");
}
END_TEST

START_TEST (a_primary_and_its_clients_keep_running_for_the_job_of_a_follower)
{
  for (int is_drain = 0; is_drain < 2; is_drain++)
    {
      team_database ();
      team_place ("backup", 1, "n2");
      team_place ("shop", 1, "n1");
      ck_assert_fine (team_depend ("backup", "db", "{'same-node': <true>, 'primary': <true>, 'follow-only': <true>}"));
      ck_assert_fine (team_depend ("shop", "db", "{'primary': <true>}"));
      ck_assert_done (team_finish (1, "group:backup", "Online", NULL));
      ck_assert_done (team_finish (1, "group:shop", "Online", NULL));
      report_health (2, "backup-0", RUNS_JOB);
      ck_assert_fine (is_drain ? team_do (team, 1, "node:n2", "Pause", NULL, "{'drain': <true>}")
                               : team_move ("db", "n3"));
      team_run (team, 400000);
      ck_assert_primaries ("db-0", "n2");
      ck_assert_runs_on ("backup-0", "n2");
      ck_assert_runs_on ("shop-0", "n1");
      report_health (2, "backup-0", "([], {})");
      team_run (team, 5000);
      ck_assert_primaries ("db-0", "n3");
      ck_assert_runs_on ("backup-0", "n3");
    }
}
END_TEST

/* Returns the commands of all problems that node 3 lists. */
static char *
list_commands (void)
{
  GString *text = g_string_new (NULL);
  g_autoptr (GVariantIter) problems = NULL;
  GVariant *problem, *remedy;

  ck_assert_fine (team_do (team, 3, "cluster", "GetProblems", NULL, NULL));
  g_variant_get_child (team->result, 0, "aa{sv}", &problems);
  while (g_variant_iter_loop (problems, "@a{sv}", &problem))
    {
      g_autoptr (GVariantIter) remedies = NULL;
      const char *command;

      ck_assert (g_variant_lookup (problem, "remedies", "aa{sv}", &remedies));
      while (g_variant_iter_loop (remedies, "@a{sv}", &remedy))
        if (g_variant_lookup (remedy, "command", "&s", &command))
          g_string_append_printf (text, "%s|", command);
    }
  return g_string_free (text, FALSE);
}

START_TEST (a_finding_has_the_remedies_of_its_module)
{
  g_autofree char *commands = NULL;
  g_autofree char *items =
    g_strdup_printf ("[(0, '', 'another disk'), (1, '', 'the data stays behind'),"
                     " (%1$d, 'obstacle', \"{'action': <'control'>, 'control': <'use-disks'>, 'node': <'n2'>}\"),"
                     " (%1$d, 'warning', \"{'action': <'accept'>, 'path': <'data:/a b'>}\"),"
                     " (%1$d, 'warning', \"{'action': <'evict'>}\"), (%1$d, 'warning', '{cut off')]",
                     CLUSTER_REVIEW_REMEDY);

  g_clear_pointer (&team, team_free);
  team = team_new (3);
  team->has_probes = team->has_reviews = TRUE;
  team->steps = g_string_new (NULL);
  team_start_all (team);
  team_add_fencing ();
  team_online ("web", 2);
  team_review_finds (team, 2, "web-1", items);
  team_run (team, 60000);
  commands = list_commands ();
  ck_assert_str_eq (commands, "cluster resource probe web-1|cluster resource control web-1 use-disks --node=n2|"
                              "cluster resource probe web-1|cluster resource accept web-1 'data:/a b'|");
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { figures_reach_every_node_without_a_commit,
                                 health_ends_with_a_move_and_with_its_node,
                                 a_remedy_is_no_figure_and_reaches_other_nodes_at_level_7,
                                 a_finding_has_the_remedies_of_its_module,
                                 a_failed_move_gives_its_cause,
                                 the_loss_of_one_of_two_nodes_is_recorded,
                                 only_a_preferred_owner_is_called_one,
                                 a_move_waits_for_a_job_until_its_end_its_limit_or_a_failure,
                                 neither_a_drain_nor_a_failback_starts_what_a_person_has_stopped,
                                 a_primary_and_its_clients_keep_running_for_the_job_of_a_follower };

  return team_check_run ("engine-reports", tests, G_N_ELEMENTS (tests));
}
