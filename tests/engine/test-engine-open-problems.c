/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-alert-incident.h"
#include "cs-problem-watch.h"
#include "team-problems.h"

/* The engine's record of the open problems, which the incidents follow. */

#define PROBLEM "node-down:n3"

static GVariant *found;
static guint n_raised;

static void
event_cb (TeamNode *author, GVariant *event)
{
  n_raised += g_str_equal (cs_alert_get_input (event, "id"), PROBLEM)
              && g_str_equal (cs_alert_get_text (event, "kind"), "problem-raised");
}

static gboolean
find_cb (const char *key, GVariant *event, guint64 revision, gpointer user_data)
{
  if (g_str_equal (cs_alert_get_input (event, "id"), PROBLEM))
    found = event;
  return TRUE;
}

/* Returns: (nullable): the record of PROBLEM after @wait_ms */
static GVariant *
find_after (guint wait_ms)
{
  team_run (team, wait_ms);
  found = NULL;
  cs_tree_visit (cs_model_get_tree (team->nodes[1].model), CS_OPEN_PROBLEMS_FOLDER, find_cb, NULL);
  return found;
}

static void
call (const char *object, const char *method, const char *parameters, const char *options)
{
  ck_assert_fine (
    team_do (team, 2, object, method, parameters != NULL ? g_variant_new_parsed (parameters) : NULL, options));
}

/* Only n3 can run "web", and n3 is down. */
static void
begin (void)
{
  team_clones_begin (3);
  team->fence_boot_ms = 0;
  team_add_fencing ();
  team_online ("web", 1);
  ck_assert_done (team_finish (1, "group:web", "Move", team_path (team, "n3")));
  team_allow_only ("web-0", "n3", NULL);
  n_raised = 0;
  team->on_event = event_cb;
  for (guint i = 0; i < 3; i++)
    cs_problem_watch_start (team->nodes[i].engine);
  team_power_off (team, 3);
  ck_assert_ptr_null (find_after (60000));
  call ("cluster", "CreateAlert", "('manager', {'Webhook': <'http://127.0.0.1/'>, 'Format': <'alertmanager'>})", NULL);
  ck_assert_str_eq (cs_alert_get_text (find_after (1000), "severity"), "critical");
}

START_TEST (the_record_follows_a_fall_and_the_next_rise_is_an_event)
{
  begin ();
  call ("group:web", "Offline", NULL, NULL);
  ck_assert_str_eq (cs_alert_get_text (find_after (5000), "severity"), "critical");
  ck_assert_str_eq (cs_alert_get_text (find_after (10000), "severity"), "error");
  ck_assert_ptr_null (strstr (cs_alert_get_text (found, "message"), "web"));
  ck_assert_uint_eq (n_raised, 1);
  team_do (team, 2, "group:web", "Online", NULL, NULL);
  ck_assert_str_eq (cs_alert_get_text (find_after (30000), "severity"), "critical");
  ck_assert_uint_eq (n_raised, 2);
}
END_TEST

START_TEST (the_record_follows_an_acknowledgement_until_it_expires)
{
  g_autofree char *options = NULL;

  begin ();
  options = g_strdup_printf ("{'reason': <'repair'>, 'until': <uint64 %" G_GINT64_FORMAT ">}",
                             team->now.wall_us + 2 * G_TIME_SPAN_MINUTE);
  call ("cluster", "AcknowledgeProblem", "('" PROBLEM "',)", options);
  ck_assert_str_eq (cs_alert_get_input (find_after (1000), "acknowledged"), "yes");
  ck_assert_str_eq (cs_alert_get_input (find_after (110000), "acknowledged"), "yes");
  ck_assert_str_eq (cs_alert_get_input (find_after (25000), "acknowledged"), "");
}
END_TEST

START_TEST (the_record_follows_the_text_and_then_rests)
{
  guint64 revision;

  begin ();
  call ("group:web", "Rename", "('shop',)", NULL);
  ck_assert_contains (cs_alert_get_text (find_after (45000), "message"), "shop");
  revision = cs_model_get_revision (team->nodes[1].model);
  team_run (team, 200000);
  ck_assert_uint_eq (cs_model_get_revision (team->nodes[1].model), revision);
}
END_TEST

int
main (void)
{
  const TTest *tests[] = {
    the_record_follows_a_fall_and_the_next_rise_is_an_event,
    the_record_follows_an_acknowledgement_until_it_expires,
    the_record_follows_the_text_and_then_rests,
  };

  return team_check_run ("open problems", tests, G_N_ELEMENTS (tests));
}
