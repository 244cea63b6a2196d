/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-plan-window.h"
#include "window-fixture.h"

/* A click is never lost, and never acts twice. A plan arrives only while the main loop runs, which makes these tests
 * deterministic. */

#define GROUP "/org/cluster/group/00000000000000a1"

static GtkWidget *
find_type (GtkWidget *widget, GType type)
{
  GtkWidget *found = g_type_is_a (G_OBJECT_TYPE (widget), type) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_type (child, type);
  return found;
}

/* Fails if there are several. */
static GtkWidget *
get_question (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  GtkWidget *found = NULL;

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr (GtkWidget) window = g_list_model_get_item (windows, i);

      if (!ADMIN_IS_PLAN_WINDOW (window))
        continue;
      ck_assert_ptr_null (found);
      found = window;
    }
  return found;
}

static gboolean
has_plan (gpointer question)
{
  return !admin_plan_window_is_planning (question);
}

static AdminWindow *
open_group (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  return window;
}

static GtkWidget *
ask (AdminWindow *window)
{
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.move-best", NULL));
  ck_assert_ptr_nonnull (get_question ());
  return get_question ();
}

static void
confirm (GtkWidget *question)
{
  GtkWidget *button = gtk_window_get_default_widget (GTK_WINDOW (question));

  ck_assert (gtk_widget_get_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

static ClusterObject *
get_group (AdminWindow *window)
{
  return cluster_client_get_object (admin_connection_get_client (admin_window_get_connection (window)), GROUP);
}

/* Returns when the service has handled all earlier calls. */
static void
wait_for_service (AdminWindow *window)
{
  g_autoptr (GVariant) reply = cluster_object_query_sync (get_group (window), "Explain", NULL, NULL, NULL, NULL);

  ck_assert_ptr_nonnull (reply);
}

static void
answer (const char *method, GVariant *value)
{
  fixture_tell ("Answer", g_variant_new ("(sv)", method, value));
}

START_TEST (test_click_before_the_plan)
{
  AdminWindow *window = open_group ();
  GtkWidget *question = ask (window);

  ck_assert (!has_plan (question));
  confirm (question);
  ck_assert_ptr_nonnull (window_fixture_find (question, "Waiting for the cluster"));
  window_fixture_wait_for (window, "Offline on b");
  window_fixture_wait_for (window, "Moving web");
  ck_assert_ptr_null (get_question ());
}
END_TEST

START_TEST (test_double_click_and_reason)
{
  AdminWindow *window = open_group ();
  GtkWidget *question = ask (window);

  ck_assert_ptr_eq (ask (window), question);
  fixture_wait (has_plan, question);
  gtk_editable_set_text (GTK_EDITABLE (find_type (question, ADW_TYPE_ENTRY_ROW)), "new disks");
  ck_assert (has_plan (question));
  ck_assert_ptr_nonnull (window_fixture_find (question, "new disks"));
  confirm (question);
  window_fixture_wait_for (window, "Offline on b");
}
END_TEST

START_TEST (test_early_click_is_canceled)
{
  AdminWindow *window = open_group ();
  g_autoptr (GtkWidget) question = g_object_ref (ask (window));

  confirm (question);
  gtk_window_close (GTK_WINDOW (question));
  fixture_wait (has_plan, question);
  wait_for_service (window);
  window_fixture_set (GROUP, "org.cluster.Group", "{'Reason': <'seen afterwards'>}");
  window_fixture_wait_for (window, "Seen afterwards");
  ck_assert_ptr_nonnull (window_fixture_find (GTK_WIDGET (window), "Offline on a"));
}
END_TEST

START_TEST (test_early_click_is_refused)
{
  AdminWindow *window = open_group ();
  GtkWidget *question;

  answer ("org.cluster.Group.Move", g_variant_new_string ("org.cluster.Error.InvalidState"));
  question = ask (window);
  confirm (question);
  fixture_wait (has_plan, question);
  ck_assert_ptr_nonnull (window_fixture_find (question, "the test refuses it"));
  ck_assert_ptr_null (window_fixture_find (question, "Waiting for the cluster"));
  ck_assert (!gtk_widget_get_sensitive (gtk_window_get_default_widget (GTK_WINDOW (question))));
}
END_TEST

static gboolean
is_asked (gpointer unused)
{
  return get_question () != NULL;
}

/* As when Undo of a drain meets the handover of a group. */
START_TEST (test_lost_race_is_repeated)
{
  AdminWindow *window = open_group ();

  answer ("org.cluster.Group.Hold", g_variant_new_string ("org.cluster.Error.Conflict"));
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.hold", NULL));
  wait_for_service (window);
  answer ("org.cluster.Group.Hold", g_variant_new_parsed ("(objectpath '/', @a{sv} {})"));
  window_fixture_wait_for (window, "Put web on hold");
  ck_assert_ptr_null (get_question ());

  answer ("org.cluster.Group.Hold", g_variant_new_string ("org.cluster.Error.Conflict"));
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.hold", NULL));
  fixture_wait (is_asked, NULL);
  ck_assert_ptr_nonnull (window_fixture_find (get_question (), "the test refuses it"));
}
END_TEST

START_TEST (test_toast_can_be_dismissed_at_once)
{
  g_autoptr (AdwToast) first = adw_toast_new ("First"), second = adw_toast_new ("Second"),
                       third = adw_toast_new ("Third");
  AdminWindow *window = open_group ();
  gboolean is_animated;

  adw_toast_set_priority (first, ADW_TOAST_PRIORITY_HIGH);
  adw_toast_set_priority (second, ADW_TOAST_PRIORITY_HIGH);
  adw_toast_set_priority (third, ADW_TOAST_PRIORITY_HIGH);
  admin_window_add_toast (window, g_object_ref (first));
  adw_toast_dismiss (first);
  admin_window_add_toast (window, g_object_ref (second));
  adw_toast_dismiss (second);
  admin_window_add_toast (window, g_object_ref (third));
  window_fixture_wait_until_gone (window, "Second");
  window_fixture_wait_for (window, "Third");
  adw_toast_dismiss (third);
  window_fixture_wait_until_gone (window, "Third");
  g_object_get (gtk_settings_get_default (), "gtk-enable-animations", &is_animated, NULL);
  ck_assert (is_animated);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-questions");
  TCase *tcase = fixture_add_case (suite, "questions");

  tcase_add_test (tcase, test_click_before_the_plan);
  tcase_add_test (tcase, test_double_click_and_reason);
  tcase_add_test (tcase, test_early_click_is_canceled);
  tcase_add_test (tcase, test_early_click_is_refused);
  tcase_add_test (tcase, test_lost_race_is_repeated);
  tcase_add_test (tcase, test_toast_can_be_dismissed_at_once);
  return window_fixture_run (suite);
}
