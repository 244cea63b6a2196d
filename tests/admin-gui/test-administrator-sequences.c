/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-plan-window.h"
#include "admin-request-draft.h"
#include "admin-sequence.h"
#include "admin-stage-row.h"
#include "seeking-fixture.h"

/* Drills and updates on the demo, which only simulates commands, reboots and fencing. */

#define screen GTK_WIDGET (window)

/* Waits until the failover targets of @group are all proven, or until one is not. */
static void
await_proof (const char *group, gboolean is_proven)
{
  select_object (find (CLUSTER_TYPE_GROUP, group));
  act ("explain");
  wait_for (says (screen, "Estimated move time") && !says (screen, "Loading…")
            && says (screen, "A drill tests it") != is_proven);
}

/* Returns 0 if no drill runs. */
static guint
count_steps_left (void)
{
  g_autoptr (AdminSequence) drill = admin_sequence_read_active (get_client ());

  return drill != NULL ? drill->steps->len - drill->n_ended : 0;
}

/* Every check watches its group for seconds, so the time limit applies to each step. */
static void
follow_drill (void)
{
  guint left;

  wait_for (count_steps_left () > 0);
  while ((left = count_steps_left ()) > 0)
    wait_for (count_steps_left () < left);
}

/* As when a page with the focus gives way to a drill with a note. */
START_TEST (the_focus_passes_from_a_removed_widget_to_a_selectable_label)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *button = gtk_button_new_with_label ("Old");
  GtkWidget *label = g_object_new (GTK_TYPE_LABEL, "label", "New", "selectable", TRUE, NULL);
  GtkWidget *parent = gtk_widget_get_ancestor (GTK_WIDGET (admin_window_get_page (window)), GTK_TYPE_BOX);

  gtk_box_append (GTK_BOX (parent), box);
  gtk_box_append (GTK_BOX (box), button);
  gtk_box_append (GTK_BOX (box), label);
  wait_for (gtk_widget_get_width (label) > 0);
  ck_assert (gtk_widget_grab_focus (button));
  gtk_box_remove (GTK_BOX (box), button);
  ck_assert (gtk_widget_child_focus (screen, GTK_DIR_TAB_FORWARD));
  ck_assert_ptr_eq (gtk_window_get_focus (GTK_WINDOW (window)), label);
  gtk_box_remove (GTK_BOX (parent), box);
}
END_TEST

START_TEST (a_drill_proves_standbys_and_replicas)
{
  g_autoptr (GPtrArray) groups = g_ptr_array_new ();
  g_autoptr (AdminRequest) request = NULL;

  await_proof ("mail", FALSE);
  await_proof ("sessions", FALSE);
  g_ptr_array_add (groups, find (CLUSTER_TYPE_GROUP, "mail"));
  g_ptr_array_add (groups, find (CLUSTER_TYPE_GROUP, "sessions"));
  request = admin_request_new (admin_action_find ("drill"), groups);
  g_action_group_activate_action (G_ACTION_GROUP (window), "request", admin_request_save (request));
  wait_for (says (get_question (), "Check “sessions”") && says (get_question (), "drill mail sessions"));
  ck_assert (says (get_question (), "configured health checks") && !says (get_question (), "unlogged tables"));
  agree ("drill-plan", "Start Drill");
  follow_drill ();
  wait_for (says (screen, "Failover drill: done"));
  ck_assert (says (seek (screen, ADMIN_TYPE_STAGE_ROW, "mail on "), "outage"));
  inspect (screen, "drill");
  await_proof ("mail", TRUE);
  await_proof ("sessions", TRUE);
  ck_assert (says (screen, "Last primary here"));
  take_picture (screen, "proven");
}
END_TEST

START_TEST (a_failed_group_prevents_an_update)
{
  act ("update");
  wait_for (says (get_question (), "“builds” has failed"));
  ck_assert (!gtk_widget_is_sensitive (seek (get_question (), GTK_TYPE_BUTTON, "Start Update")));
  acting_set_up ();
  select_object (find (CLUSTER_TYPE_GROUP, "builds"));
  act ("destroy");
  agree ("delete", "Delete");
  wait_for (!has_value (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())), "Problems", "builds"));
  wait_for (find (CLUSTER_TYPE_GROUP, "builds") == NULL);
}
END_TEST

START_TEST (a_fence_drill_needs_the_cluster_name)
{
  select_object (find (CLUSTER_TYPE_NODE, "elm"));
  act ("fence-drill");
  wait_for (says (get_question (), "Fence “elm”"));
  ck_assert (!gtk_widget_is_sensitive (seek (get_question (), GTK_TYPE_BUTTON, "Start Fence Drill")));
  type ("To confirm", "Demo");
  agree ("fence-drill-plan", "Start Fence Drill");
  follow_drill ();
  wait_for (says (screen, "Fence drill: done"));
  take_picture (screen, "fence-drill");
}
END_TEST

static void
start_update (const char *command)
{
  g_autoptr (GVariant) draft = NULL;
  g_autofree char *saved = NULL;

  act ("update");
  type ("Command", command);
  adw_combo_row_set_selected (ADW_COMBO_ROW (find_widget (get_question (), "AdwComboRow", "Reboot")), 2);
  wait_for (says (get_question (), "--reboot=never") && says (get_question (), "Drain “oak”"));
  draft = g_variant_ref_sink (admin_request_save (admin_plan_window_get_request (ADMIN_PLAN_WINDOW (get_question ()))));
  saved = g_variant_print (draft, FALSE);
  ck_assert_ptr_null (strstr (saved, command));
  agree ("update-plan", "Start Update");
}

START_TEST (an_update_is_canceled)
{
  GtkWidget *cancel;

  start_update ("true");
  wait_for ((cancel = seek (screen, GTK_TYPE_BUTTON, "Cancel Update")) != NULL);
  g_signal_emit_by_name (cancel, "clicked");
  wait_for (says (screen, "Cluster update: canceled") && says (screen, "skipped"));
  inspect (screen, "update-canceled");
}
END_TEST

START_TEST (a_failed_update_has_its_output)
{
  GtkWidget *view;

  start_update ("false");
  wait_for (says (screen, "Cluster update: failed"));
  inspect (screen, "update-failed");
  g_signal_emit_by_name (seek (seek (screen, ADMIN_TYPE_STAGE_ROW, "failed"), GTK_TYPE_BUTTON, "Output"), "clicked");
  wait_for ((view = seek (get_question (), GTK_TYPE_TEXT_VIEW, NULL)) != NULL
            && gtk_text_buffer_get_char_count (gtk_text_view_get_buffer (GTK_TEXT_VIEW (view))) > 0);
  inspect (get_question (), "update-output");
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  wait_for (seek (screen, GTK_TYPE_TOGGLE_BUTTON, "Related Problem") != NULL);
  gtk_toggle_button_set_active (GTK_TOGGLE_BUTTON (seek (screen, GTK_TYPE_TOGGLE_BUTTON, "Related Problem")), TRUE);
  wait_for (says (screen, "Show Details") && says (screen, "Its update has not finished"));
  ck_assert (!says (screen, "safe to reboot"));
  take_picture (screen, "update-problem");
  g_signal_emit_by_name (seek (screen, GTK_TYPE_BUTTON, "Show Details"), "clicked");
  wait_for (says (screen, "Cluster update: failed"));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-sequences");
  TCase *tcase = tcase_create ("demo");

  suite_add_tcase (suite, tcase);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, the_focus_passes_from_a_removed_widget_to_a_selectable_label);
  tcase_add_test (tcase, a_drill_proves_standbys_and_replicas);
  tcase_add_test (tcase, a_failed_group_prevents_an_update);
  tcase_add_test (tcase, a_fence_drill_needs_the_cluster_name);
  tcase_add_test (tcase, an_update_is_canceled);
  tcase_add_test (tcase, a_failed_update_has_its_output);
  return acting_run_demo (suite, argv[1]);
}
