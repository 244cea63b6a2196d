/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-event-view.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"

static void
tell_event (guint64     id,
            const char *severity,
            const char *path,
            const char *message)
{
  fixture_tell ("Event", g_variant_new_parsed ("({'id': <%t>, 'time': <uint64 1700000000000000>, 'severity': <%s>, 'kind': <'test'>, 'object': <%o>,"
                                               " 'name': <''>, 'message': <%s>, 'rule': <'Failover'>},)", id, severity, path, message));
}

static GtkWidget *
find_type (GtkWidget *root,
           GType      type)
{
  if (!gtk_widget_get_mapped (root) || g_type_is_a (G_OBJECT_TYPE (root), type))
    return gtk_widget_get_mapped (root) ? root : NULL;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkWidget *
find_in_view (AdminWindow *window,
              GType        type)
{
  return find_type (find_type (GTK_WIDGET (window), ADMIN_TYPE_EVENT_VIEW), type);
}

static AdminWindow *
open_events (const char *place)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "Quorum and Networks");
  window_fixture_show (window, place);
  return window;
}

START_TEST (test_live_and_searched)
{
  AdminWindow *window;

  tell_event (1, "info", GROUP, "the first thing");
  window = open_events ("events");
  window_fixture_wait_for (window, "the first thing");
  tell_event (2, "error", GROUP, "another thing");
  window_fixture_wait_for (window, "another thing");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.find", NULL));
  gtk_editable_set_text (GTK_EDITABLE (find_in_view (window, GTK_TYPE_SEARCH_ENTRY)), "FIRST");
  window_fixture_wait_until_gone (window, "another thing");
  window_fixture_wait_for (window, "the first thing");
  gtk_editable_set_text (GTK_EDITABLE (find_in_view (window, GTK_TYPE_SEARCH_ENTRY)), "no such thing");
  window_fixture_wait_for (window, "No Events Found");
}
END_TEST

START_TEST (test_selected_event)
{
  AdminWindow *window;
  GtkWidget *view;
  g_autoptr(ClusterObject) object = NULL;

  tell_event (1, "info", GROUP, "the first thing");
  window = open_events ("events");
  window_fixture_wait_for (window, "the first thing");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Rule: Failover"));
  view = find_in_view (window, GTK_TYPE_LIST_VIEW);
  gtk_selection_model_select_item (gtk_list_view_get_model (GTK_LIST_VIEW (view)), 0, TRUE);
  window_fixture_wait_for (window, "Rule: Failover");
  object = g_list_model_get_item (admin_window_get_selection (window), 0);
  ck_assert_str_eq (cluster_object_get_name (object), "web");
  g_signal_emit_by_name (view, "activate", 0);
  window_fixture_wait_until_gone (window, "the first thing");
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "web");
}
END_TEST

/* Whoever looks at the newest goes on to see the newest. */
START_TEST (test_newest_stays_in_sight)
{
  AdminWindow *window;
  GtkWidget *scrolled;

  for (guint64 id = 1; id <= 60; id++)
    tell_event (id, "info", GROUP, "one of many");
  window = open_events ("events");
  window_fixture_wait_for (window, "one of many");
  tell_event (61, "info", GROUP, "the newest");
  window_fixture_wait_for (window, "the newest");
  scrolled = find_in_view (window, GTK_TYPE_SCROLLED_WINDOW);
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert (gtk_adjustment_get_value (gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled))) < 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-events");
  TCase *tcase = fixture_add_case (suite, "events");

  tcase_add_test (tcase, test_live_and_searched);
  tcase_add_test (tcase, test_selected_event);
  tcase_add_test (tcase, test_newest_stays_in_sight);
  return window_fixture_run (suite);
}
