/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-alert-queue.h"
#include "cs-event.h"

static CsPropertyTable table;
static CsAlert *alert;
static CsAlertQueue queue;

static void
set_up (void)
{
  cs_property_table_init (&table, cs_alert_specs);
  alert = cs_alert_new ("a1", &table);
}

static void
tear_down (void)
{
  cs_alert_queue_clear (&queue);
  cs_alert_free (alert);
  cs_property_table_clear (&table);
}

/* Returns: whether the event was queued */
static gboolean
offer (guint64 id, const char *severity, const char *kind, const char *object)
{
  g_autoptr (GVariant) event = g_variant_ref_sink (
    g_variant_new_parsed ("{'id': <%t>, 'severity': <%s>, 'kind': <%s>, 'object': <%o>}", id, severity, kind, object));

  cs_alert_queue_offer (&queue, alert, event, FALSE);
  return g_queue_peek_tail (&queue.events) == event;
}

START_TEST (filters_select_by_severity_kind_and_class)
{
  ck_assert (!offer (1, CS_EVENT_NOTICE, "node-up", "/"));
  ck_assert (offer (2, CS_EVENT_WARNING, "restart", "/"));
  ck_assert (offer (3, CS_EVENT_ERROR, "alert-failed", "/org/cluster/alert/other"));
  ck_assert (!offer (4, CS_EVENT_ERROR, "alert-failed", alert->path));
  ck_assert (offer (5, CS_EVENT_ERROR, "alert-dropped", alert->path));
  alert->properties.values[CS_ALERT_KINDS] = g_variant_ref_sink (g_variant_new_parsed ("['failover', 'fencing']"));
  ck_assert (!offer (6, CS_EVENT_WARNING, "restart", "/"));
  ck_assert (offer (7, CS_EVENT_WARNING, "failover", "/"));
  ck_assert (offer (8, CS_EVENT_WARNING, "node-fenced", "/"));
}
END_TEST

START_TEST (the_position_never_passes_an_undelivered_event)
{
  offer (10, CS_EVENT_ERROR, "a", "/");
  offer (11, CS_EVENT_INFO, "b", "/");
  offer (12, CS_EVENT_ERROR, "c", "/");
  offer (13, CS_EVENT_INFO, "d", "/");
  ck_assert (!offer (12, CS_EVENT_ERROR, "c", "/"));
  ck_assert_uint_eq (cs_alert_queue_get_position (&queue), 9);
  cs_alert_queue_advance (&queue, 10);
  ck_assert_uint_eq (cs_alert_queue_get_position (&queue), 11);
  cs_alert_queue_advance (&queue, 12);
  ck_assert_uint_eq (cs_alert_queue_get_position (&queue), 13);
  cs_alert_queue_advance (&queue, 20); /* another node is ahead */
  ck_assert (!offer (20, CS_EVENT_ERROR, "e", "/"));
}
END_TEST

START_TEST (a_full_queue_drops_its_oldest_events)
{
  for (guint id = 1; id <= CS_ALERT_QUEUE_MAX + 5; id++)
    ck_assert (offer (id, CS_EVENT_ERROR, "a", "/"));
  ck_assert_uint_eq (queue.events.length, CS_ALERT_QUEUE_MAX);
  ck_assert_uint_eq (queue.dropped, 5);
  ck_assert_uint_eq (cs_alert_queue_get_position (&queue), 5);
}
END_TEST

START_TEST (a_resolution_follows_its_opening_event)
{
  alert->properties.values[CS_ALERT_SEVERITY] = g_variant_ref_sink (g_variant_new_string ("error"));
  ck_assert (offer (1, CS_EVENT_WARNING, "quorum-regained", "/"));
  ck_assert (!offer (2, CS_EVENT_NOTICE, "node-up", "/"));
  alert->properties.values[CS_ALERT_FORMAT] = g_variant_ref_sink (g_variant_new_string ("pagerduty"));
  ck_assert (offer (3, CS_EVENT_NOTICE, "node-up", "/"));
  ck_assert (!offer (4, CS_EVENT_ERROR, "resource-failed", "/"));
  ck_assert (offer (5, CS_EVENT_ERROR, "problem-resolved", "/"));
  for (guint id = 6; id <= CS_ALERT_QUEUE_MAX + 10; id++)
    ck_assert (offer (id, CS_EVENT_ERROR, "problem-raised", "/"));
  ck_assert_uint_eq (cs_alert_get_event_id (g_queue_peek_nth (&queue.events, 2)), 5);
}
END_TEST

START_TEST (people_are_not_told_of_every_retry)
{
  ck_assert (offer (1, CS_EVENT_ERROR, "resource-failed", "/a"));
  ck_assert (offer (2, CS_EVENT_ERROR, "resource-failed", "/a"));
  alert->properties.values[CS_ALERT_MAIL] = g_variant_ref_sink (g_variant_new_string ("root"));
  ck_assert (offer (3, CS_EVENT_ERROR, "resource-failed", "/a"));
  ck_assert (!offer (4, CS_EVENT_ERROR, "resource-failed", "/a"));
  ck_assert (offer (5, CS_EVENT_ERROR, "resource-failed", "/b"));
  alert->properties.values[CS_ALERT_FORMAT] = g_variant_ref_sink (g_variant_new_string ("slack"));
  ck_assert (!offer (6, CS_EVENT_ERROR, "resource-failed", "/c"));
  ck_assert (offer (7, CS_EVENT_ERROR, "problem-raised", "/c"));
}
END_TEST

static void
set_format (const char *format)
{
  g_clear_pointer (&alert->properties.values[CS_ALERT_FORMAT], g_variant_unref);
  alert->properties.values[CS_ALERT_FORMAT] = g_variant_ref_sink (g_variant_new_string (format));
}

START_TEST (a_link_that_may_return_is_sent_only_on_request)
{
  ck_assert (!offer (1, CS_EVENT_WARNING, "interface-down", "/"));
  ck_assert (!offer (2, CS_EVENT_WARNING, "node-away", "/"));
  ck_assert (offer (3, CS_EVENT_CRITICAL, "node-lost", "/"));
  alert->properties.values[CS_ALERT_KINDS] = g_variant_ref_sink (g_variant_new_parsed ("['interface-down']"));
  ck_assert (offer (4, CS_EVENT_WARNING, "interface-down", "/"));
  g_clear_pointer (&alert->properties.values[CS_ALERT_KINDS], g_variant_unref);
  alert->properties.values[CS_ALERT_SEVERITY] = g_variant_ref_sink (g_variant_new_string ("notice"));
  ck_assert (offer (5, CS_EVENT_WARNING, "interface-down", "/"));
}
END_TEST

START_TEST (an_update_is_announced_but_pages_nobody)
{
  ck_assert (offer (1, CS_EVENT_NOTICE, "update-started", "/"));
  set_format ("slack");
  ck_assert (offer (2, CS_EVENT_NOTICE, "update-started", "/"));
  ck_assert (offer (3, CS_EVENT_NOTICE, "update-done", "/"));
  ck_assert (offer (4, CS_EVENT_ERROR, "update-failed", "/"));
  set_format ("pagerduty");
  ck_assert (!offer (5, CS_EVENT_NOTICE, "update-started", "/"));
  set_format ("json");
  alert->properties.values[CS_ALERT_SEVERITY] = g_variant_ref_sink (g_variant_new_string ("error"));
  ck_assert (!offer (6, CS_EVENT_NOTICE, "update-done", "/"));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("alert queue");
  TCase *tests = tcase_create ("queue");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (tests, 60);
  tcase_add_checked_fixture (tests, set_up, tear_down);
  tcase_add_test (tests, filters_select_by_severity_kind_and_class);
  tcase_add_test (tests, the_position_never_passes_an_undelivered_event);
  tcase_add_test (tests, a_full_queue_drops_its_oldest_events);
  tcase_add_test (tests, a_resolution_follows_its_opening_event);
  tcase_add_test (tests, people_are_not_told_of_every_retry);
  tcase_add_test (tests, a_link_that_may_return_is_sent_only_on_request);
  tcase_add_test (tests, an_update_is_announced_but_pages_nobody);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
