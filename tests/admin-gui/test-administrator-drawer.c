/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define JOB "/org/cluster/job/1"

/* A window in which somebody else moves a group. */
static AdminWindow *
open_moving (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_add (JOB, "org.cluster.Job", "{'Kind': <'move'>, 'State': <'running'>, 'Target': <objectpath '" GROUP "'>, 'Phase': <'going offline'>}");
  window_fixture_wait_for (window, "Move: web");
  return window;
}

START_TEST (test_what_runs_shows_itself)
{
  AdminWindow *window = open_moving ();

  window_fixture_wait_for (window, "going offline");
  window_fixture_set (JOB, "org.cluster.Job", "{'Phase': <'starting there'>}");
  window_fixture_wait_for (window, "starting there");
  window_fixture_set (JOB, "org.cluster.Job", "{'State': <'done'>}");
  window_fixture_wait_until_gone (window, "Move: web");
}
END_TEST

static int
get_position (AdminWindow *window,
              const char  *text)
{
  return gtk_list_box_row_get_index (GTK_LIST_BOX_ROW (gtk_widget_get_ancestor (window_fixture_find (GTK_WIDGET (window), text), GTK_TYPE_LIST_BOX_ROW)));
}

START_TEST (test_open_it_has_what_ended)
{
  AdminWindow *window = open_moving ();

  window_fixture_add ("/org/cluster/job/2", "org.cluster.Job", "{'Kind': <'online'>, 'State': <'failed'>, 'Target': <objectpath '" GROUP "'>,"
                      " 'Started': <uint64 5>, 'Result': <{'message': <'no such disk'>}>}");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.operations", NULL));
  ck_assert_str_eq (gtk_widget_get_tooltip_text (gtk_window_get_focus (GTK_WINDOW (window))), "Hide Operations");
  window_fixture_wait_for (window, "no such disk");
  ck_assert_int_eq (get_position (window, "Move: web"), 0);
  window_fixture_set (JOB, "org.cluster.Job", "{'State': <'done'>}");
  window_fixture_wait_for (window, "In progress: 0");
  ck_assert_int_eq (get_position (window, "Move: web"), 1);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.operations", NULL));
  window_fixture_wait_until_gone (window, "no such disk");
}
END_TEST

START_TEST (test_refused_cancel_is_told)
{
  AdminWindow *window = open_moving ();

  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Job.Cancel', <'org.cluster.Error.NotAuthorized'>)"));
  g_signal_emit_by_name (gtk_widget_get_parent (window_fixture_find (GTK_WIDGET (window), "Cancel")), "clicked");
  window_fixture_wait_for (window, "the test refuses it");
}
END_TEST

START_TEST (test_nothing_is_cancelled_without_contact)
{
  AdminWindow *window = open_moving ();

  ck_assert (gtk_widget_is_sensitive (window_fixture_find (GTK_WIDGET (window), "Cancel")));
  fixture_stop_service ();
  window_fixture_wait_for (window, "has been unreachable since");
  ck_assert (!gtk_widget_is_sensitive (window_fixture_find (GTK_WIDGET (window), "Cancel")));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-drawer");
  TCase *tcase = fixture_add_case (suite, "drawer");

  tcase_add_test (tcase, test_what_runs_shows_itself);
  tcase_add_test (tcase, test_open_it_has_what_ended);
  tcase_add_test (tcase, test_refused_cancel_is_told);
  tcase_add_test (tcase, test_nothing_is_cancelled_without_contact);
  return window_fixture_run (suite);
}
