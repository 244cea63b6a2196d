/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-drift.h"
#include "admin-health.h"
#include "admin-inspector.h"
#include "admin-properties-window.h"
#include "admin-prospects.h"
#include "admin-remedy.h"
#include "admin-version-pane.h"
#include "seeking-fixture.h"

/* Warnings appear when they apply and end when they no longer do, on the demo. */

#define main_window GTK_WIDGET (window)
#define review get_window (ADW_TYPE_MESSAGE_DIALOG)

static void
change (ClusterObject *object, const char *method, const char *arguments)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ClusterOutcome) outcome =
    cluster_object_call_sync (object, method, g_variant_new_parsed (arguments), NULL, NULL, &error);

  ck_assert_msg (outcome != NULL, "%s", error != NULL ? error->message : "");
}

static void
show_overview (void)
{
  select_object (CLUSTER_OBJECT (cluster_client_get_cluster (get_client ())));
}

static gboolean
is_allowed (const char *node)
{
  GtkWidget *targets = seek (main_window, ADMIN_TYPE_PROSPECTS, NULL), *row = seek (targets, ADW_TYPE_ACTION_ROW, NULL);

  while (row != NULL
         && !g_str_equal (gtk_widget_get_name (row), cluster_object_get_path (find (CLUSTER_TYPE_NODE, node))))
    row = gtk_widget_get_next_sibling (row);
  return row != NULL && gtk_list_box_row_get_activatable (GTK_LIST_BOX_ROW (row));
}

START_TEST (an_excluded_node_is_no_standby)
{
  ClusterObject *share = find (CLUSTER_TYPE_GROUP, "file-share"), *printing = find (CLUSTER_TYPE_GROUP, "printing");
  const char *apart = "({'AntiAffinity': <['x']>, 'EnforceAntiAffinity': <true>},)";

  change (share, "SetProperties", "({'PlacementRules': <['forbid #uname = elm']>},)");
  select_object (share);
  act ("explain");
  wait_for (is_allowed ("oak") && !is_allowed ("elm"));
  change (share, "SetProperties", apart);
  change (printing, "SetProperties", apart);
  wait_for (says (seek (main_window, ADMIN_TYPE_INSPECTOR, NULL), "Group “file-share” cannot fail over"));
  take_picture (main_window, "no-standby");
  show_overview ();
  wait_for (says (main_window, "“file-share” cannot fail over"));
  take_picture (main_window, "excluded");
  select_object (share);
  change (share, "ResetProperties", "(['PlacementRules'],)");
  wait_for (is_allowed ("elm") && admin_health_get_state (share) == admin_state_find ("online"));
}
END_TEST

START_TEST (apply_checks_parameters_on_the_nodes)
{
  ClusterObject *server = find (CLUSTER_TYPE_RESOURCE_OBJECT, "wiki-server");
  GtkWidget *properties = open_properties (server);
  AdminEditor *editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties));

  admin_property_set_text (admin_form_find (admin_editor_get_form (editor), "CommandLine"), "/missing/wiki");
  wait_for (admin_editor_can_apply (editor));
  gtk_widget_activate_action (properties, "properties.apply", NULL);
  wait_for (says (review, "'/missing/wiki' was not found"));
  ck_assert (says (review, "oak") && says (review, "elm") && says (review, "ash"));
  ck_assert (!has_value (server, "PrivateProperties", "/missing/"));
  take_picture (review, "objection");
  g_signal_emit_by_name (seek (review, GTK_TYPE_BUTTON, "Apply"), "clicked");
  wait_for (says (properties, "old parameters until its next start")
            && has_value (server, "PrivateProperties", "/missing/"));
  take_picture (properties, "next-start");
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

START_TEST (a_failure_is_withdrawn_after_the_repair)
{
  ClusterObject *server = find (CLUSTER_TYPE_RESOURCE_OBJECT, "wiki-server");

  change (server, "SetProperties", "({'RestartAction': <'none'>},)");
  change (server, "SetPrivateProperties", "({'CommandLine': <'/missing/program'>},)");
  change (server, "Offline", "()");
  wait_for (is_in_state (server, "offline"));
  select_object (server);
  act ("bring-online");
  wait_for (says (main_window, "Bring Online: wiki-server. "));
  change (server, "SetPrivateProperties", "({'CommandLine': <'/usr/bin/wiki'>},)");
  change (server, "Online", "()");
  wait_for (is_in_state (server, "online") && !says (main_window, "Bring Online: wiki-server. "));
}
END_TEST

START_TEST (a_problem_ends_before_it_is_acknowledged)
{
  ClusterObject *mail = find (CLUSTER_TYPE_GROUP, "mail");
  GtkWidget *row, *button;

  show_overview ();
  change (mail, "Hold", "()");
  wait_for ((row = seek (main_window, GTK_TYPE_LIST_BOX_ROW, "is on hold")) != NULL);
  g_signal_emit_by_name (seek (row, GTK_TYPE_BUTTON, "Acknowledge…"), "clicked");
  type ("Reason", "ticket 7");
  change (mail, "Release", "()");
  wait_for (!says (main_window, "is on hold"));
  wait_for ((button = seek (get_question (), GTK_TYPE_BUTTON, "Acknowledge")) != NULL
            && gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
  wait_for (says (get_question (), "has been resolved"));
  take_picture (get_question (), "resolved");
  gtk_window_destroy (GTK_WINDOW (get_question ()));
}
END_TEST

static void
click (GtkWidget *root, const char *label)
{
  GtkWidget *button;

  wait_for ((button = seek (root, GTK_TYPE_BUTTON, label)) != NULL && gtk_widget_is_sensitive (button));
  g_signal_emit_by_name (button, "clicked");
}

static void
choose_other (const char *problem, const char *label)
{
  GtkWidget *menu;

  wait_for ((menu = seek (seek (main_window, GTK_TYPE_LIST_BOX_ROW, problem), GTK_TYPE_MENU_BUTTON, NULL)) != NULL);
  ck_assert (!says (main_window, label));
  gtk_menu_button_popup (GTK_MENU_BUTTON (menu));
  click (menu, label);
}

/* Waits until the side of @root with this @title has @expected. */
static void
expect_version (GtkWidget *root, const char *title, const char *expected)
{
  g_autofree char *text = NULL;
  GtkWidget *pane;

  wait_for ((pane = seek (root, ADMIN_TYPE_VERSION_PANE, title)) != NULL);
  g_object_get (gtk_text_view_get_buffer (GTK_TEXT_VIEW (seek (pane, GTK_TYPE_TEXT_VIEW, NULL))), "text", &text, NULL);
  ck_assert_str_eq (text, expected);
}

START_TEST (drift_is_shown_and_ended)
{
  ClusterObject *server = find (CLUSTER_TYPE_RESOURCE_OBJECT, "shop-server");

  show_overview ();
  change (server, "SetProperties", "({'ConfigurationPaths': <['/drifted/app.conf']>},)");
  click (main_window, "Show Differences");
  take_picture (main_window, "drift");
  expect_version (get_window (ADMIN_TYPE_DRIFT), "oak", "port = 80\nworkers = 8\n");
  expect_version (get_window (ADMIN_TYPE_DRIFT), "elm", "port = 80\nworkers = 2\n");
  ck_assert (says (seek (get_window (ADMIN_TYPE_DRIFT), ADMIN_TYPE_VERSION_PANE, "oak"), "(newer)"));
  ck_assert (says (seek (get_window (ADMIN_TYPE_DRIFT), ADMIN_TYPE_VERSION_PANE, "elm"), "Edited "));
  inspect (get_window (ADMIN_TYPE_DRIFT), "differences");
  click (seek (get_window (ADMIN_TYPE_DRIFT), ADMIN_TYPE_VERSION_PANE, "elm"), "Use This Version…");
  wait_for (says (get_question (), "resource sync shop-server --from=elm"));
  expect_version (get_question (), "Used: elm", "port = 80\nworkers = 2\n");
  gtk_window_destroy (GTK_WINDOW (get_question ()));

  choose_other ("differs from", "Accept Differences…");
  wait_for (says (get_question (), "/drifted/app.conf"));
  ck_assert (says (get_question (), "resource accept shop-server"));
  take_picture (get_question (), "accept");
  click (get_question (), "Accept Differences");
  wait_for (!says (main_window, "Show Differences"));
  change (server, "SetProperties", "({'AcceptedDifferences': <@as []>},)");

  choose_other ("differs from", "Copy Files from oak…");
  wait_for (says (get_question (), "Copy /drifted/app.conf to elm"));
  ck_assert (says (get_question (), "resource sync shop-server --from=oak"));
  expect_version (get_question (), "Replaced: elm", "port = 80\nworkers = 2\n");
  expect_version (get_question (), "Used: oak", "port = 80\nworkers = 8\n");
  inspect (get_question (), "sync");
  click (get_question (), "Copy Files");
  wait_for (!says (main_window, "Show Differences"));

  select_object (server);
  wait_for (says (main_window, "oak: Passing"));
  scroll_to (seek (main_window, ADW_TYPE_ACTION_ROW, "Last result"));
  take_picture (main_window, "check-result");
  act ("diff");
  wait_for (says (get_window (ADMIN_TYPE_DRIFT), "No differences on "));
  inspect (get_window (ADMIN_TYPE_DRIFT), "no-differences");
  gtk_window_destroy (GTK_WINDOW (get_window (ADMIN_TYPE_DRIFT)));
}
END_TEST

/* The demo has no checkpoints to replicate, so its refusal shows that the plan is requested in the right form. */
START_TEST (a_checkpoint_remedy_names_its_version)
{
  ClusterObject *server = find (CLUSTER_TYPE_RESOURCE_OBJECT, "shop-server");
  g_autoptr (GVariant) remedy = g_variant_ref_sink (g_variant_new_parsed (
    "{'action': <'resolve-checkpoint'>, 'object': <%o>, 'node': <'elm'>, 'path': <'/etc/app'>, 'version': <'local'>}",
    cluster_object_get_path (server)));
  g_autoptr (GtkWidget) button = g_object_ref_sink (admin_remedy_button_new (get_client (), remedy));

  g_action_group_activate_action (G_ACTION_GROUP (window), "request",
                                  gtk_actionable_get_action_target_value (GTK_ACTIONABLE (button)));
  wait_for (says (get_question (), "resolve-checkpoint shop-server /etc/app local --node=elm"));
  wait_for (says (get_question (), "has no checkpoint “/etc/app”"));
  take_picture (get_question (), "resolve");
  gtk_window_destroy (GTK_WINDOW (get_question ()));
}
END_TEST

START_TEST (a_setting_is_proposed_in_the_properties)
{
  ClusterObject *server = find (CLUSTER_TYPE_RESOURCE_OBJECT, "shop-server");
  g_autoptr (GVariant) remedy = g_variant_ref_sink (
    g_variant_new_parsed ("{'action': <'properties'>, 'object': <%o>, 'settings': <['OnStrayCopy=ignore']>}",
                          cluster_object_get_path (server)));
  GtkWidget *button = admin_remedy_button_new (get_client (), remedy), *properties;
  AdminEditor *editor;

  gtk_box_append (GTK_BOX (seek (main_window, GTK_TYPE_BOX, NULL)), button);
  click (main_window, "Ignore the Copy…");
  gtk_box_remove (GTK_BOX (gtk_widget_get_parent (button)), button);
  wait_for ((properties = get_window (ADMIN_TYPE_PROPERTIES_WINDOW)) != NULL);
  editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties));
  wait_for (admin_editor_can_apply (editor));
  wait_for (says (properties,
                  admin_property_get_field (admin_form_find (admin_editor_get_form (editor), "OnStrayCopy"))->label));
  take_picture (properties, "proposal");
  ck_assert (!has_value (server, "OnStrayCopy", "ignore"));
  gtk_widget_activate_action (properties, "properties.apply", NULL);
  wait_for (has_value (server, "OnStrayCopy", "ignore"));
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

START_TEST (losing_the_primary_promises_no_promotion)
{
  select_object (find (CLUSTER_TYPE_NODE, "oak"));
  act ("fence");
  wait_for (says (get_question (), "Promote sessions-server"));
  take_picture (get_question (), "election");
  ck_assert (says (get_question (), "only if that copy is known to be up to date"));
  gtk_window_destroy (GTK_WINDOW (get_question ()));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-warnings");
  TCase *tcase = tcase_create ("demo");

  tcase_set_timeout (tcase, 120);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, an_excluded_node_is_no_standby);
  tcase_add_test (tcase, apply_checks_parameters_on_the_nodes);
  tcase_add_test (tcase, a_failure_is_withdrawn_after_the_repair);
  tcase_add_test (tcase, a_problem_ends_before_it_is_acknowledged);
  tcase_add_test (tcase, drift_is_shown_and_ended);
  tcase_add_test (tcase, a_checkpoint_remedy_names_its_version);
  tcase_add_test (tcase, a_setting_is_proposed_in_the_properties);
  tcase_add_test (tcase, losing_the_primary_promises_no_promotion);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, argv[1]);
}
