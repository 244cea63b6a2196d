/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-alert-incident.h"
#include "cs-alert-ledger.h"
#include "cs-event.h"
#include "cs-incident-list.h"

#define PROBLEM_KEY CS_OPEN_PROBLEMS_FOLDER "p"
#define assert_sent(expected) ck_assert_str_eq (deliver (FALSE), expected)

static CsModel *model;
static CsIncidentList list;
static GString *sent;
static GPtrArray *openings;
static gint64 now_us;
static guint n_events;

static void
apply (CsTransaction *change)
{
  n_events += change->events->len;
  cs_applied_free (cs_transaction_apply (change, cs_model_get_tree (model), 1, now_us));
  cs_transaction_free (change);
}

static void
set (guint property, const char *value)
{
  g_clear_pointer (&list.settings->properties.values[property], g_variant_unref);
  list.settings->properties.values[property] = g_variant_ref_sink (g_variant_new_string (value));
}

static void
set_up (void)
{
  g_autoptr (GVariant) stored = g_variant_ref_sink (g_variant_new_parsed ("{'Id': <'a1'>, 'Format': <'pagerduty'>}"));

  model = cs_model_new ("1");
  cs_incident_list_init (&list, model, "r1", stored);
  list.is_used = TRUE;
  sent = g_string_new (NULL);
  openings = g_ptr_array_new_with_free_func (g_free);
  now_us = G_TIME_SPAN_DAY;
  n_events = 0;
}

static void
tear_down (void)
{
  g_ptr_array_unref (openings);
  g_string_free (sent, TRUE);
  cs_incident_list_clear (&list);
  g_object_unref (model);
}

/* Returns: whether there are incidents */
static gboolean
update (void)
{
  for (guint i = 0; i < 5; i++)
    {
      CsTransaction *change = cs_transaction_new ();
      gboolean has_incidents = cs_incident_list_update (&list, ++now_us, change);
      gboolean is_settled = cs_transaction_is_empty (change);

      apply (change);
      if (is_settled)
        return has_incidents;
    }
  ck_abort_msg ("The list does not settle");
}

static void
set_problem (const char *severity, const char *message, const char *acknowledged)
{
  GVariant *inputs = g_variant_new_parsed ("{'id': <'node-down:n2'>, 'acknowledged': <%s>}", acknowledged);
  CsTransaction *change = cs_transaction_new ();

  cs_transaction_set (change, PROBLEM_KEY,
                      cs_event_new (now_us, severity, "problem-raised", "/", "n2", NULL, inputs, message));
  apply (change);
  update ();
}

static void
end_problem (void)
{
  cs_tree_remove (cs_model_get_tree (model), PROBLEM_KEY);
  update ();
}

/* Incidents are numbered in the order in which they are first sent. */
static void
note (GVariant *event)
{
  const char *opening = cs_alert_get_text (event, "opening"), *action = cs_alert_get_text (event, "action");
  guint number = openings->len;

  if (!g_ptr_array_find_with_equal_func (openings, opening, g_str_equal, &number))
    g_ptr_array_add (openings, g_strdup (opening));
  g_string_append_printf (sent, "%s%s %u", sent->len > 0 ? ", " : "", action, number + 1);
  if (g_str_equal (action, "trigger"))
    g_string_append_printf (sent, " %s %s", cs_alert_get_text (event, "severity"),
                            cs_alert_get_text (event, "message"));
}

/* Returns: everything that the receiver is told now */
static const char *
deliver (gboolean repeats)
{
  g_string_truncate (sent, 0);
  for (;; repeats = FALSE)
    {
      g_autoptr (CsTransaction) delivered = cs_transaction_new ();
      g_autoptr (GVariant) event = NULL, repeated = NULL;

      update ();
      event = cs_incident_list_get_next (&list, repeats, delivered);
      if (event == NULL)
        return sent->str;
      repeated = g_variant_lookup_value (g_variant_ref_sink (event), "repeated", NULL);
      if (repeated == NULL)
        note (event);
      for (gsize i = 0; repeated != NULL && i < g_variant_n_children (repeated); i++)
        {
          g_autoptr (GVariant) one = g_variant_get_child_value (repeated, i);

          note (one);
        }
      apply (g_steal_pointer (&delivered));
    }
}

START_TEST (pagerduty_follows_text_severity_and_acknowledgement)
{
  set_problem ("warning", "a", "");
  assert_sent ("trigger 1 warning a");
  ck_assert_str_eq (deliver (TRUE), "");
  set_problem ("warning", "b", "");
  assert_sent ("trigger 1 warning b");
  set_problem ("critical", "b", "");
  assert_sent ("trigger 2 critical b, resolve 1");
  set_problem ("critical", "b", "yes");
  assert_sent ("acknowledge 2");
  set_problem ("critical", "c", "yes");
  assert_sent ("");
  set_problem ("warning", "b", "yes");
  assert_sent ("trigger 2 warning b, acknowledge 2");
  set_problem ("warning", "b", "");
  assert_sent ("trigger 3 warning b, resolve 2");
  end_problem ();
  assert_sent ("resolve 3");
  ck_assert_uint_eq (cs_tree_get_size (cs_model_get_tree (model)), 0);
}
END_TEST

START_TEST (the_filter_applies_to_the_present_severity)
{
  set (CS_ALERT_SEVERITY, "error");
  set_problem ("critical", "a", "");
  assert_sent ("trigger 1 critical a");
  set_problem ("warning", "a", "");
  assert_sent ("resolve 1");
  set (CS_ALERT_SEVERITY, "warning");
  assert_sent ("trigger 2 warning a");
}
END_TEST

START_TEST (a_receiver_that_was_down_gets_no_outdated_severity)
{
  set_problem ("critical", "a", "");
  set_problem ("warning", "b", "");
  set_problem ("warning", "b", "yes");
  assert_sent ("trigger 1 warning b, acknowledge 1, resolve 2");
  end_problem ();
  set_problem ("error", "c", "");
  end_problem ();
  assert_sent ("resolve 1, trigger 3 error c, resolve 3");
}
END_TEST

START_TEST (alertmanager_is_told_of_an_end_for_five_minutes)
{
  set (CS_ALERT_FORMAT, "alertmanager");
  set_problem ("critical", "a", "");
  assert_sent ("trigger 1 critical a");
  set_problem ("warning", "b", "");
  assert_sent ("resolve 1, trigger 2 warning b");
  now_us += 4 * G_TIME_SPAN_MINUTE;
  set_problem ("warning", "b", "yes");
  assert_sent ("resolve 1, resolve 2");
  now_us += 2 * G_TIME_SPAN_MINUTE;
  ck_assert_str_eq (deliver (TRUE), "resolve 2");
  now_us += 4 * G_TIME_SPAN_MINUTE;
  ck_assert (!update ());
  set_problem ("warning", "b", "");
  assert_sent ("trigger 3 warning b");
}
END_TEST

START_TEST (a_former_receiver_gets_only_resolutions_and_is_given_up)
{
  set_problem ("critical", "a", "");
  list.is_used = FALSE;
  assert_sent ("resolve 1");
  list.is_used = TRUE;
  assert_sent ("trigger 2 critical a");
  list.is_used = FALSE;
  ck_assert (update ());
  now_us += G_TIME_SPAN_DAY;
  ck_assert (!update ());
  ck_assert_uint_eq (n_events, 1);
  ck_assert_ptr_null (cs_tree_lookup (cs_model_get_tree (model), CS_RECEIVERS_FOLDER "r1", NULL));
}
END_TEST

START_TEST (an_incident_of_release_0_3_keeps_its_identity)
{
  CsTransaction *change = cs_transaction_new ();
  g_autoptr (GVariant) raised = g_variant_ref_sink (cs_event_new (
    now_us, "critical", "problem-raised", "/", "n2", NULL, g_variant_new_parsed ("{'id': <'node-down:n2'>}"), "a"));

  cs_alert_ledger_record (model, list.settings, raised, change);
  apply (change);
  set_problem ("warning", "b", "");
  assert_sent ("trigger 1 warning b, resolve 2");
  ck_assert_str_eq (openings->pdata[1], "");
  ck_assert_ptr_null (cs_alert_ledger_find (model, list.settings, raised));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("incident list");
  TCase *tests = tcase_create ("incidents");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_test (tests, pagerduty_follows_text_severity_and_acknowledgement);
  tcase_add_test (tests, the_filter_applies_to_the_present_severity);
  tcase_add_test (tests, a_receiver_that_was_down_gets_no_outdated_severity);
  tcase_add_test (tests, alertmanager_is_told_of_an_end_for_five_minutes);
  tcase_add_test (tests, a_former_receiver_gets_only_resolutions_and_is_given_up);
  tcase_add_test (tests, an_incident_of_release_0_3_keeps_its_identity);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
