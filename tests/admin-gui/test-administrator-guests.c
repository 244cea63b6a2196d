/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-operation-row.h"
#include "admin-property-row.h"
#include "admin-question-row.h"
#include "seeking-fixture.h"

/* Guests, live migration and capacity, on the demo. Each test continues where the previous one ended. */

#define screen GTK_WIDGET (window)
#define intranet find (CLUSTER_TYPE_GROUP, "vm-intranet")
#define machine find (CLUSTER_TYPE_RESOURCE_OBJECT, "vm-intranet-machine")

static gboolean
has_settled_on (const char *node)
{
  return CLUSTER_OBJECT (cluster_group_get_owner (CLUSTER_GROUP (intranet))) == find (CLUSTER_TYPE_NODE, node)
         && is_in_state (intranet, "online") && !has_value (intranet, "Migration", "state");
}

/* Activates the action that a drop on the node's column activates. */
static void
drop_on (const char *node)
{
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  gtk_widget_activate_action (screen, "win.move-to", "(ss)", cluster_object_get_path (intranet),
                              cluster_object_get_path (find (CLUSTER_TYPE_NODE, node)));
  wait_for (says (get_question (), "keeps running while it migrates"));
  ck_assert (!says (get_question (), "downtime"));
}

static void
limit_bandwidth (guint mib_per_s)
{
  g_autoptr (ClusterOutcome) outcome =
    cluster_object_call_sync (machine, "SetPrivateProperties",
                              g_variant_new_parsed ("({'MigrationBandwidth': <%u>},)", mib_per_s), NULL, NULL, NULL);

  ck_assert_ptr_nonnull (outcome);
}

static void
click (GtkWidget *root, const char *label)
{
  GtkWidget *button;

  wait_for ((button = seek (root, GTK_TYPE_BUTTON, label)) != NULL && gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

START_TEST (the_page_describes_the_guest)
{
  select_object (intranet);
  wait_for (says (screen, "Guest “intranet” · 4 CPUs · 16.0"));
  inspect (screen, "guest");
  click (screen, "Open Console");
  wait_for (says (get_question (), "only simulated"));
}
END_TEST

START_TEST (a_migration_shows_progress_and_is_canceled)
{
  GtkWidget *row;

  limit_bandwidth (1);
  drop_on ("oak");
  agree ("migrate", "Move");
  wait_for ((row = seek (screen, ADMIN_TYPE_OPERATION_ROW, "migrating live")) != NULL
            && says (screen, "Migrating Here"));
  wait_for (gtk_progress_bar_get_fraction (GTK_PROGRESS_BAR (seek (row, GTK_TYPE_PROGRESS_BAR, NULL))) > 0);
  inspect (screen, "migrating");
  click (row, "Cancel");
  wait_for (has_settled_on ("elm") && !says (screen, "Migrating Here"));
  take_picture (screen, "canceled");
  limit_bandwidth (0);
}
END_TEST

START_TEST (the_bars_follow_a_migration_and_a_rebalance)
{
  drop_on ("oak");
  agree ("migrate", "Move");
  wait_for (has_settled_on ("oak") && says (screen, "CPUs: 12 of 16") && !says (screen, "CPUs: 4 of 16"));
  click (screen, "Rebalance");
  wait_for (says (get_question (), "live to elm"));
  agree ("rebalance", "Rebalance");
  wait_for (says (screen, "CPUs: 8 of 16") && says (screen, "CPUs: 4 of 16"));
  acting_set_up ();
  click (screen, "Rebalance");
  wait_for (says (get_question (), "No migration"));
  take_picture (get_question (), "balanced");
}
END_TEST

static void
choose_cold (void)
{
  gtk_switch_set_active (GTK_SWITCH (seek (get_question (), GTK_TYPE_SWITCH, NULL)), TRUE);
  wait_for (says (get_question (), "Take vm-intranet-machine offline"));
  ck_assert (says (get_question (), "--cold") && !says (get_question (), "keeps running"));
}

START_TEST (a_move_and_a_drain_can_be_cold)
{
  drop_on ("ash");
  choose_cold ();
  agree ("cold", "Move");
  wait_for (has_settled_on ("ash"));
  select_object (find (CLUSTER_TYPE_NODE, "ash"));
  act ("drain");
  wait_for (says (get_question (), "Migrate vm-intranet-machine live"));
  choose_cold ();
}
END_TEST

START_TEST (a_capacity_is_edited)
{
  GtkWidget *properties = open_properties (find (CLUSTER_TYPE_NODE, "ash")), *row;

  wait_for ((row = seek (properties, ADMIN_TYPE_PROPERTY_ROW, "Capacity")) != NULL);
  gtk_text_buffer_set_text (gtk_text_view_get_buffer (GTK_TEXT_VIEW (seek (row, GTK_TYPE_TEXT_VIEW, NULL))),
                            "cpu=4\nmemory=25G", -1);
  inspect (properties, "capacity");
  click (properties, "Apply");
  wait_for (says (screen, "CPUs: 6 of 4 (over capacity)"));
  inspect (screen, "full");
  gtk_window_destroy (GTK_WINDOW (properties));
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
  wait_for (says (screen, "CPUs: 6 of 4 (over capacity)"));
}
END_TEST

START_TEST (nodes_and_guests_show_their_usage)
{
  GtkWidget *page;

  select_object (find (CLUSTER_TYPE_NODE, "elm"));
  wait_for (says (screen, "% of 16 CPUs") && says (screen, "of 64.0") && says (screen, "17 days"));
  take_picture (screen, "node-usage");
  select_object (find (CLUSTER_TYPE_GROUP, "vm-intranet"));
  wait_for (says (screen, "% of 4 CPUs") && says (screen, "192.0.2.12"));
  take_picture (screen, "guest-usage");
  select_object (machine);
  page = GTK_WIDGET (admin_window_get_page (window));
  wait_for (says (page, "% of 4 CPUs") && says (page, "Reported Values") && says (page, "memory-bytes"));
  take_picture (screen, "guest-figures");
}
END_TEST

START_TEST (the_properties_list_the_guests)
{
  GtkWidget *properties = open_properties (machine), *row;

  wait_for ((row = seek (properties, ADW_TYPE_EXPANDER_ROW, "Choose a Guest")) != NULL);
  adw_expander_row_set_expanded (ADW_EXPANDER_ROW (row), TRUE);
  wait_for (says (row, "staging") && says (properties, "No problems found"));
  inspect (properties, "guest-properties");
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

START_TEST (the_wizard_lists_the_guests)
{
  GtkWidget *row, *menu;

  act ("new-application");
  wait_for ((row = seek (wizard, ADW_TYPE_ACTION_ROW, "Virtual Machine")) != NULL);
  gtk_widget_activate (adw_action_row_get_activatable_widget (ADW_ACTION_ROW (row)));
  press ("Next");
  wait_for ((row = seek (wizard, ADMIN_TYPE_QUESTION_ROW, "Application Name")) != NULL);
  gtk_editable_set_text (GTK_EDITABLE (seek (row, GTK_TYPE_ENTRY, NULL)), "stage");
  press ("Next");
  wait_for (says (wizard, "Storage Type"));
  take_picture (wizard, "guest-storage");
  press ("Next");
  wait_for ((menu = seek (seek (wizard, ADMIN_TYPE_QUESTION_ROW, "Guest"), GTK_TYPE_MENU_BUTTON, NULL)) != NULL);
  gtk_test_widget_wait_for_draw (wizard);
  gtk_menu_button_popup (GTK_MENU_BUTTON (menu));
  wait_for ((row = seek (menu, ADW_TYPE_ACTION_ROW, "staging")) != NULL);
  gtk_widget_activate (row);
  inspect (wizard, "guest-wizard");
  press ("Next");
  wait_for (says (wizard, "--set=domain=staging"));
  g_signal_emit_by_name (find_widget (wizard, "GtkButton", "_Create"), "clicked");
  wait_for (wizard == NULL && has_value (find (CLUSTER_TYPE_GROUP, "stage"), "State", "'online'"));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-guests");
  TCase *tcase = tcase_create ("demo");

  suite_add_tcase (suite, tcase);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, the_page_describes_the_guest);
  tcase_add_test (tcase, a_migration_shows_progress_and_is_canceled);
  tcase_add_test (tcase, the_bars_follow_a_migration_and_a_rebalance);
  tcase_add_test (tcase, a_move_and_a_drain_can_be_cold);
  tcase_add_test (tcase, a_capacity_is_edited);
  tcase_add_test (tcase, nodes_and_guests_show_their_usage);
  tcase_add_test (tcase, the_properties_list_the_guests);
  tcase_add_test (tcase, the_wizard_lists_the_guests);
  return acting_run_demo (suite, argv[1]);
}
