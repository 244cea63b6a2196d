/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <stdlib.h>

#include "acting-fixture.h"
#include "admin-event-list.h"
#include "admin-outages-page.h"
#include "admin-snapshot-actions.h"
#include "admin-timeline-chart.h"

/* What the window shows of the past is what was then: on the demo, in a cluster of three, to which something happens.
 */

START_TEST (a_group_lists_the_events_of_its_resources)
{
  g_autoptr (AdminEventList) events = admin_event_list_new (get_client (), find (CLUSTER_TYPE_GROUP, "builds"));
  gboolean has_failure = FALSE;

  wait_for (admin_event_list_is_complete (events));
  for (guint i = 0; i < g_list_model_get_n_items (G_LIST_MODEL (events)); i++)
    {
      g_autoptr (ClusterEvent) event = g_list_model_get_item (G_LIST_MODEL (events), i);

      ck_assert (g_str_has_prefix (
        cluster_object_get_name (cluster_client_get_object (get_client (), cluster_event_get_object_path (event))),
        "builds"));
      has_failure |= g_str_equal (cluster_event_get_kind (event), "resource-failed");
    }
  ck_assert (has_failure);
}
END_TEST

static GtkWidget *
find_chart (GtkWidget *widget)
{
  GtkWidget *found = ADMIN_IS_TIMELINE_CHART (widget) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_chart (child);
  return found;
}

START_TEST (planned_outages_do_not_displace_failures)
{
  g_autoptr (AdminOutages) outages = admin_outages_new (get_client (), 100, FALSE);
  g_autoptr (GPtrArray) few = NULL, more = NULL, reversed = g_ptr_array_new ();
  GPtrArray *list;

  admin_outages_set_watched (outages, TRUE);
  wait_for ((list = admin_outages_get_list (outages)) != NULL);
  /* The demo's two oldest outages are planned, and its four newest are not. */
  for (guint i = list->len; i > 0; i--)
    g_ptr_array_add (reversed, list->pdata[i - 1]);
  few = admin_outages_choose (reversed, 3);
  ck_assert_uint_eq (few->len, 3);
  for (guint i = 0; i < few->len; i++)
    ck_assert_str_eq (cluster_outage_get_kind (few->pdata[i]), "unplanned");
  more = admin_outages_choose (reversed, list->len - 1);
  ck_assert_uint_eq (more->len, list->len - 1);
  ck_assert_str_eq (cluster_outage_get_kind (more->pdata[0]), "planned");
}
END_TEST

/* The demo's clone had no primary for four minutes. */
START_TEST (the_timeline_shows_the_outage_of_a_clone)
{
  g_autoptr (GListModel) controllers = NULL;
  GtkWidget *chart;
  gboolean is_handled;
  guint n_shown;

  admin_window_show (window, admin_window_get_connection (window), "events");
  wait_for ((chart = find_chart (GTK_WIDGET (window))) != NULL
            && admin_timeline_chart_get_n_tracks (ADMIN_TIMELINE_CHART (chart), &n_shown) > 0);
  controllers = gtk_widget_observe_controllers (chart);
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GObject) keys = g_list_model_get_item (controllers, i);

      for (guint n = 0; GTK_IS_EVENT_CONTROLLER_KEY (keys) && n < 20
                        && find_widget (GTK_WIDGET (window), "GtkLabel", "sessions was down for 4 min") == NULL;
           n++)
        g_signal_emit_by_name (keys, "key-pressed", GDK_KEY_Left, 0, 0, &is_handled);
    }
  ck_assert_ptr_nonnull (find_widget (GTK_WIDGET (window), "GtkLabel", "sessions was down for 4 min"));
  take_picture (GTK_WIDGET (window), "timeline");
}
END_TEST

static gpointer
find_type (gpointer widget, GType type)
{
  gpointer found = G_OBJECT_TYPE (widget) == type ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_type (child, type);
  return found;
}

START_TEST (outages_have_a_period_and_are_exported)
{
  g_autofree char *folder = g_dir_make_tmp ("cluster-outages-XXXXXX", NULL), *csv = NULL;
  g_autoptr (GFile) file = g_file_new_build_filename (folder, "outages.csv", NULL);
  GtkWidget *page, *first_day;

  admin_window_show (window, admin_window_get_connection (window), "outages");
  page = GTK_WIDGET (admin_window_get_page (window));
  wait_for (find_widget (page, "GtkLabel", "4 min") != NULL);
  take_picture (GTK_WIDGET (window), "outages");
  admin_outages_page_export (ADMIN_OUTAGES_PAGE (page), FALSE, file);
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Exported ") != NULL);
  ck_assert (g_file_load_contents (file, NULL, &csv, NULL, NULL, NULL));
  ck_assert_msg (
    g_regex_match_simple ("\n\"sessions\",[-0-9]+ [:0-9]+,[-0-9]+ [:0-9]+,2[4-9]\\d[.0-9]*,\"Unplanned\",", csv, 0, 0),
    "%s", csv);
  g_file_delete (file, NULL, NULL);
  g_rmdir (folder);

  gtk_drop_down_set_selected (find_type (page, GTK_TYPE_DROP_DOWN), ADMIN_PERIOD_CUSTOM);
  first_day = find_type (page, GTK_TYPE_ENTRY);
  gtk_editable_set_text (GTK_EDITABLE (first_day), "2001-01-01");
  gtk_editable_set_text (GTK_EDITABLE (gtk_widget_get_last_child (gtk_widget_get_parent (first_day))), "2001-01-31");
  wait_for (gtk_widget_get_mapped (find_widget (page, "GtkLabel", "No outages were recorded in this period.")));
  gtk_editable_set_text (GTK_EDITABLE (first_day), "2002-01-01");
  ck_assert_ptr_nonnull (find_widget (page, "GtkLabel", "The last day is before the first day."));
}
END_TEST

/* Saved, opened as the command line does it, and compared with now; each with the command that does the same. */
START_TEST (a_snapshot_goes_out_and_comes_back)
{
  g_autofree char *folder = g_dir_make_tmp ("cluster-snapshot-XXXXXX", NULL),
                  *path = g_build_filename (folder, "now.cluster-snapshot", NULL);
  g_autoptr (GFile) file = g_file_new_for_path (path);
  g_autoptr (AdminConnection) demo = g_object_ref (admin_window_get_connection (window));
  g_autofree char *command = g_strdup_printf ("cluster snapshot diff '%s'", path);
  GtkWidget *label;

  admin_snapshot_actions_save (admin_window_get_context (window), file);
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Snapshot saved") != NULL);
  press_toast ("_Copy Command");
  wait_for (find_widget (GTK_WIDGET (window), "GtkLabel", "Copied: cluster snapshot save ") != NULL);

  g_application_open (G_APPLICATION (gtk_window_get_application (GTK_WINDOW (window))), &file, 1, "");
  wait_for (admin_window_get_connection (window) != demo && get_client () != NULL);
  ck_assert_uint_ne (cluster_client_get_record_time (get_client ()), 0);
  ck_assert_ptr_nonnull (find (CLUSTER_TYPE_GROUP, "wiki"));

  act ("compare");
  wait_for (get_question () != NULL);
  label = find_widget (get_question (), "GtkLabel", command);
  ck_assert_ptr_nonnull (label);
  wait_for (gtk_widget_get_mapped (label));
  take_picture (get_question (), "snapshot-compared");
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
  admin_window_show (window, demo, "/org/cluster/Cluster");
  g_unlink (path);
  g_rmdir (folder);
}
END_TEST

static Suite *
past_suite (void)
{
  Suite *suite = suite_create ("past");
  TCase *tcase = tcase_create ("demo");

  tcase_add_test (tcase, the_timeline_shows_the_outage_of_a_clone);
  tcase_add_test (tcase, planned_outages_do_not_displace_failures);
  tcase_add_test (tcase, outages_have_a_period_and_are_exported);
  tcase_add_test (tcase, a_group_lists_the_events_of_its_resources);
  tcase_add_test (tcase, a_snapshot_goes_out_and_comes_back);
  tcase_set_timeout (tcase, 120);
  suite_add_tcase (suite, tcase);
  return suite;
}

int
main (int argc, char **argv)
{
  return acting_run_demo (past_suite (), argv[1]);
}
