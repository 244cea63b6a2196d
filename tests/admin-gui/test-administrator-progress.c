/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-output-window.h"
#include "admin-plan-window.h"
#include "window-fixture.h"

/* Drills and updates that somebody else started, and the answers that the demo cannot give. */

#define NODE "/org/cluster/node/2"
#define STEP(action, state, more)                                                                                      \
  "{'node': <objectpath '" NODE "'>, 'node-name': <'b'>, 'action': <'" action "'>, 'state': <'" state "'>" more "}"
#define DRAINED STEP ("drain", "done", "")

static void
set_update (const char *state, const char *steps)
{
  g_autofree char *values = g_strdup_printf (
    "{'LastUpdate': <{'kind': <'update'>, 'state': <'%s'>, 'user': <'anna'>, 'steps': <[%s]>}>}", state, steps);

  window_fixture_set ("/org/cluster/Cluster", "org.cluster.Cluster", values);
}

static void
click (AdminWindow *window, const char *label)
{
  window_fixture_wait_for (window, label);
  g_signal_emit_by_name (gtk_widget_get_ancestor (window_fixture_find (GTK_WIDGET (window), label), GTK_TYPE_BUTTON),
                         "clicked");
}

static AdminWindow *
open_updating (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  set_update ("running", DRAINED "," STEP ("command", "running", ""));
  click (window, "Show Progress");
  window_fixture_wait_for (window, "Step 2 of 2: Run the update command");
  return window;
}

static gboolean
contains (GtkWidget *widget, const char *text)
{
  g_autofree char *own = NULL;

  if (GTK_IS_TEXT_VIEW (widget))
    g_object_get (gtk_text_view_get_buffer (GTK_TEXT_VIEW (widget)), "text", &own, NULL);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL;
       child = gtk_widget_get_next_sibling (child))
    if (contains (child, text))
      return TRUE;
  return g_strcmp0 (own, text) == 0;
}

static gboolean
dialog_says (gpointer text)
{
  g_autoptr (GList) windows = gtk_window_list_toplevels ();

  for (GList *l = windows; l != NULL; l = l->next)
    if ((ADMIN_IS_OUTPUT_WINDOW (l->data) || ADMIN_IS_PLAN_WINDOW (l->data))
        && (contains (l->data, text) || window_fixture_find (l->data, text) != NULL))
      return TRUE;
  return FALSE;
}

static void
deny (const char *method)
{
  fixture_tell ("Answer", g_variant_new_parsed ("(%s, <'org.cluster.Error.NotAuthorized'>)", method));
}

static void
write_output (const char *text)
{
  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Node.ReadUpdateLog', <(%s,)>)", text));
}

START_TEST (test_failure_is_plain_text)
{
  AdminWindow *window = open_updating ();

  window_fixture_wait_for (window, "by anna");
  set_update ("failed", DRAINED "," STEP ("command", "failed", ", 'message': <'<b>disk</b> & full'>"));
  window_fixture_wait_for (window, "<b>disk</b> & full");
  window_fixture_wait_until_gone (window, "Show Progress");
  window_fixture_wait_until_gone (window, "Cancel Update");
}
END_TEST

START_TEST (test_node_without_its_command_is_not_done)
{
  AdminWindow *window = open_updating ();

  set_update ("cancelled", DRAINED "," STEP ("command", "skipped", "") "," STEP ("resume", "done", ""));
  window_fixture_wait_for (window, "skipped");
  window_fixture_wait_until_gone (window, "Output");
}
END_TEST

START_TEST (test_updated_node_is_done_without_its_check)
{
  AdminWindow *window = open_updating ();

  set_update ("cancelled", STEP ("command", "done", "") "," STEP ("check", "skipped", ""));
  window_fixture_wait_for (window, "done\nCheck the groups of “b”: skipped");
}
END_TEST

START_TEST (test_rebooted_node_needs_no_reboot)
{
  AdminWindow *window = open_updating ();

  set_update ("done", STEP ("command", "done", ", 'message': <'A reboot is needed'>") "," STEP ("reboot", "done", ""));
  window_fixture_wait_for (window, "done · rebooted");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "is needed"));
}
END_TEST

START_TEST (test_output_follows_until_it_is_denied)
{
  AdminWindow *window = open_updating ();

  write_output ("one\n");
  click (window, "Output");
  fixture_wait (dialog_says, (gpointer) "one\n");
  write_output ("one\ntwo\n");
  fixture_wait (dialog_says, (gpointer) "one\ntwo\n");
  deny ("org.cluster.Node.ReadUpdateLog");
  fixture_wait (dialog_says, (gpointer) "Press Refresh");
  ck_assert (dialog_says ((gpointer) "one\ntwo\n"));
}
END_TEST

START_TEST (test_missing_permission_is_shown)
{
  static const char *const cases[][2] = {
    { "org.cluster.Node.ReadUpdateLog", "Output" },
    { "org.cluster.Cluster.CancelSequence", "Cancel Update" },
    { "org.cluster.Cluster.Update", "Update Nodes" },
  };
  AdminWindow *window = open_updating ();

  deny (cases[_i][0]);
  if (g_str_has_suffix (cases[_i][0], ".Update"))
    window_fixture_show (window, "nodes");
  click (window, cases[_i][1]);
  fixture_wait (dialog_says, (gpointer) "the test refuses it");
}
END_TEST

START_TEST (test_progress_resumes_with_the_connection)
{
  AdminWindow *window = open_updating ();

  fixture_stop_service ();
  window_fixture_wait_until_gone (window, "Cancel Update");
  fixture_start_service (0);
  set_update ("running", DRAINED "," STEP ("resume", "running", ""));
  window_fixture_wait_for (window, "Step 2 of 2: Resume");
  window_fixture_wait_for (window, "running · Resume");
  window_fixture_wait_for (window, "Cancel Update");
}
END_TEST

static gboolean
can_remove_witness (gpointer window)
{
  return g_action_group_get_action_enabled (window, "remove-witness");
}

/* A new bus means a new client, as after the reboot of the connected node. */
START_TEST (test_actions_follow_a_new_client)
{
  static const char *const places[] = { "sequences", "quorum", "history", "events" };
  AdminWindow *window = open_updating ();

  window_fixture_show (window, places[_i]);
  fixture_down ();
  window_fixture_wait_for (window, "has been unreachable since");
  fixture_up ();
  window_fixture_wait_until_gone (window, "has been unreachable since");
  ck_assert (!can_remove_witness (window));
  window_fixture_set ("/org/cluster/Cluster", "org.cluster.Quorum", "{'Witness': <{'kind': <'disk'>}>}");
  fixture_wait (can_remove_witness, window);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-progress");
  TCase *tcase = fixture_add_case (suite, "progress");

  tcase_add_test (tcase, test_failure_is_plain_text);
  tcase_add_test (tcase, test_node_without_its_command_is_not_done);
  tcase_add_test (tcase, test_updated_node_is_done_without_its_check);
  tcase_add_test (tcase, test_rebooted_node_needs_no_reboot);
  tcase_add_test (tcase, test_output_follows_until_it_is_denied);
  tcase_add_loop_test (tcase, test_missing_permission_is_shown, 0, 3);
  tcase_add_test (tcase, test_progress_resumes_with_the_connection);
  tcase_add_loop_test (tcase, test_actions_follow_a_new_client, 0, 4);
  return window_fixture_run (suite);
}
