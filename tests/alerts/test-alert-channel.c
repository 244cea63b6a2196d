/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-alert-channel.h"
#include "cs-alert-ledger.h"
#include "cs-alert-queue.h"
#include "cs-event.h"

#define CURSOR_KEY CS_DELIVERIES_FOLDER "a1/Cursor"

static struct
{
  guint64 event;
  CsAlertSent done;
  gpointer user_data;
} sent;

/* Replaces the connection to cluster-alert. */
void
cs_alert_client_send (const CsAlertClient *self,
                      CsAlert *alert,
                      GVariant *event,
                      guint limit_ms,
                      CsAlertSent done,
                      gpointer user_data)
{
  sent.event = cs_alert_get_event_id (event);
  sent.done = done;
  sent.user_data = user_data;
}

static void
offer (CsAlertChannel *channel, guint64 id, const char *kind, const char *problem)
{
  g_autoptr (GVariant) event = g_variant_ref_sink (g_variant_new_parsed (
    "{'id': <%t>, 'severity': <%s>, 'kind': <%s>, 'inputs': <{'id': <%s>}>}", id, CS_EVENT_ERROR, kind, problem));

  cs_alert_channel_offer (channel, event);
}

/* Other code reports problems to PagerDuty. That code does not know the incidents in the queue. */
START_TEST (a_queued_incident_is_resolved_after_the_format_has_changed)
{
  g_autoptr (CsModel) model = cs_model_new ("1");
  CsTree *tree = cs_model_get_tree (model);
  CsAlertHost host = { .client.model = model };
  CsAlertChannel *channel;

  cs_tree_set (tree, "/alerts/a1/Name", g_variant_new_string ("pager"), 1);
  cs_tree_set (tree, CURSOR_KEY, g_variant_new_uint64 (0), 1);
  cs_model_load (model, 1);
  channel = cs_alert_channel_new (&host, cs_model_get_alert (model, "a1"));

  offer (channel, 1, "problem-raised", "node-down:n2");
  cs_tree_set (tree, "/alerts/a1/Format", g_variant_new_string ("pagerduty"), 1);
  cs_model_load (model, 1);
  offer (channel, 2, "problem-raised", "node-down:n3");
  offer (channel, 3, "problem-resolved", "node-down:n3");
  offer (channel, 4, "problem-resolved", "node-down:n2");

  /* The coordinator delivers the first event, and then this node takes over. */
  cs_tree_set (tree, CURSOR_KEY, g_variant_new_uint64 (1), 2);
  cs_alert_channel_update (channel);
  host.is_in_charge = TRUE;
  cs_alert_channel_run (channel);
  ck_assert_uint_eq (sent.event, 4);

  cs_alert_channel_close (channel);
  sent.done (CS_ALERT_DELIVERED, "", sent.user_data);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("alert-channel");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (all, a_queued_incident_is_resolved_after_the_format_has_changed);
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
