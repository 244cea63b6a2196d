/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <libintl.h>
#include <locale.h>
#include <string.h>

#include "admin-answers.h"
#include "admin-fence-agent-page.h"
#include "admin-plug-table.h"
#include "admin-properties-window.h"
#include "admin-property-row.h"
#include "admin-report-window.h"
#include "admin-resource-card.h"
#include "seeking-fixture.h"

/* The windows that guide the user through a job, on the demo: fencing, validation, addresses and dependencies. */

static GtkWidget *
get_cell (GtkWidget *root, int column, int row)
{
  return gtk_grid_get_child_at (GTK_GRID (seek (root, ADMIN_TYPE_PLUG_TABLE, NULL)), column, row);
}

static ClusterObject *
get_node (guint index)
{
  g_autoptr (ClusterObject) node = g_list_model_get_item (cluster_client_get_nodes (get_client ()), index);

  return node;
}

static guint
count_fenced_by (const char *device)
{
  guint count = 0;

  for (guint i = 0; get_node (i) != NULL; i++)
    count += has_value (get_node (i), "FenceLevels", device);
  return count;
}

static void
choose_agent (const char *search, const char *agent)
{
  GtkWidget *entry;

  act ("new-fence-device");
  wait_for (says (wizard, "Fence agent for APC") && says (wizard, "Fence agent for IPMI"));
  ck_assert (!can_press ("Next"));
  inspect (wizard, "fence-agents");
  entry = seek (wizard, GTK_TYPE_SEARCH_ENTRY, NULL);
  gtk_editable_set_text (GTK_EDITABLE (entry), search);
  g_signal_emit_by_name (entry, "activate");
  ck_assert_str_eq (
    admin_fence_agent_page_get_agent (ADMIN_FENCE_AGENT_PAGE (admin_wizard_get_page (ADMIN_WIZARD (wizard)))), agent);
  press ("Next");
}

static gboolean
has_item (GMenuModel *menu, const char *wanted)
{
  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr (GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autofree char *label = NULL;

      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_LABEL, "s", &label);
      if (g_strcmp0 (label, wanted) == 0 || (section != NULL && has_item (section, wanted))
          || (submenu != NULL && has_item (submenu, wanted)))
        return TRUE;
    }
  return FALSE;
}

static GtkMenuButton *
find_actions_button (GtkWidget *widget)
{
  GtkMenuButton *found = NULL;

  if (GTK_IS_MENU_BUTTON (widget) && gtk_widget_get_mapped (widget)
      && g_strcmp0 (gtk_widget_get_tooltip_text (widget), "Actions") == 0)
    return GTK_MENU_BUTTON (widget);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_actions_button (child);
  return found;
}

static gboolean
menu_offers (const char *label)
{
  GtkMenuButton *button = find_actions_button (GTK_WIDGET (window));

  if (button == NULL)
    return FALSE;
  gtk_menu_button_popup (button);
  gtk_menu_button_popdown (button);
  return has_item (gtk_menu_button_get_menu_model (button), label);
}

START_TEST (fencing_is_set_up_and_undone)
{
  choose_agent ("TELNET", "fence_apc");
  ck_assert (!can_press ("Next"));
  gtk_editable_set_text (get_entry ("Address"), "198.51.100.10");
  gtk_editable_set_text (get_entry ("User"), "admin");
  gtk_editable_set_text (get_entry ("Password"), "hush");
  inspect (wizard, "fence-parameters");
  press ("Next");

  gtk_editable_set_text (GTK_EDITABLE (get_cell (wizard, 1, 1)), "7");
  gtk_editable_set_text (GTK_EDITABLE (get_cell (wizard, 1, 2)), "7");
  ck_assert (says (wizard, "both use “7”") && !can_press ("Next"));
  inspect (wizard, "fence-nodes");
  gtk_editable_set_text (GTK_EDITABLE (get_cell (wizard, 1, 2)), "8");
  gtk_check_button_set_active (GTK_CHECK_BUTTON (get_cell (wizard, 0, 3)), FALSE);
  press ("Next");

  ck_assert (says (wizard, "fence create apc --agent=fence_apc Plugs=") && says (wizard, " power-strip apc")
             && !says (wizard, "hush"));
  inspect (wizard, "fence-test");
  press ("Create");
  wait_for (wizard == NULL && count_fenced_by ("[['power-strip'], ['apc']]") == 2);
  ck_assert (has_value (find (CLUSTER_TYPE_FENCE_DEVICE, "apc"), "LastTest", "'ok': <true>"));
  act ("undo");
  wait_for (get_question () != NULL && says (get_question (), "This deletes: Fence device “apc”"));
  gtk_window_close (GTK_WINDOW (get_question ()));
  wait_for (get_question () == NULL);
  ck_assert (menu_offers ("_Undo: Fence device “apc” created"));
  act ("undo");
  agree ("fence-undo", "Undo");
  wait_for (find (CLUSTER_TYPE_FENCE_DEVICE, "apc") == NULL && count_fenced_by ("apc") == 0);
  ck_assert_uint_eq (count_fenced_by ("power-strip"), 3);
}
END_TEST

START_TEST (controllers_get_an_address_each_and_a_draft)
{
  choose_agent ("redf", "fence_redfish");
  ck_assert_ptr_null (get_entry ("Address"));
  gtk_editable_set_text (get_entry ("User"), "admin");
  press ("Next");
  gtk_editable_set_text (GTK_EDITABLE (get_cell (wizard, 1, 1)), "198.51.100.11");
  ck_assert (says (wizard, "Enter the controller address") && !can_press ("Next"));
  inspect (wizard, "fence-addresses");
  for (int row = 2; row <= 3; row++)
    gtk_check_button_set_active (GTK_CHECK_BUTTON (get_cell (wizard, 0, row)), FALSE);
  gtk_window_close (GTK_WINDOW (wizard));

  act ("new-fence-device");
  press ("Continue Draft");
  for (guint i = 0; i < 3; i++)
    press ("Next");
  ck_assert (says (wizard, "=198.51.100.11 ") && says (wizard, "username=admin") && says (wizard, "port_as_ip="));
  press ("Create Without Testing");
  wait_for (wizard == NULL && count_fenced_by ("redfish") == 1);

  wait_for (has_value (find (CLUSTER_TYPE_FENCE_DEVICE, "redfish"), "Nodes", "node"));
  act ("new-fence-device");
  wait_for (says (wizard, "Use an Existing Device"));
  inspect (wizard, "fence-existing");
  press ("Add Nodes…");
  wait_for (says (wizard, "Enter the controller address"));
  gtk_editable_set_text (GTK_EDITABLE (get_cell (wizard, 1, 2)), "198.51.100.12");
  gtk_check_button_set_active (GTK_CHECK_BUTTON (get_cell (wizard, 0, 3)), FALSE);
  inspect (wizard, "fence-extend");
  press ("Next");
  press ("Add");
  wait_for (wizard == NULL && count_fenced_by ("[['power-strip'], ['redfish']]") == 2);
  ck_assert (has_value (find (CLUSTER_TYPE_FENCE_DEVICE, "redfish"), "Plugs", ".11")
             && has_value (find (CLUSTER_TYPE_FENCE_DEVICE, "redfish"), "Plugs", ".12"));
  act ("undo");
  agree ("fence-undo-extension", "Undo");
  wait_for (count_fenced_by ("redfish") == 1 && says (GTK_WIDGET (window), "Undone: Properties of “redfish” changed"));
  act ("undo");
  agree ("fence-undo-device", "Undo");
  wait_for (find (CLUSTER_TYPE_FENCE_DEVICE, "redfish") == NULL);
}
END_TEST

static const char *
get_text (GtkWidget *properties, const char *name)
{
  return admin_property_get_text (admin_form_find (
    admin_editor_get_form (admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties))), name));
}

START_TEST (plugs_are_edited_in_a_table)
{
  ClusterObject *device = find (CLUSTER_TYPE_FENCE_DEVICE, "power-strip");
  GtkWidget *properties = open_properties (device);

  gtk_editable_set_text (GTK_EDITABLE (get_cell (properties, 1, 2)), "it's 12");
  inspect (properties, "plugs");
  gtk_widget_activate_action (properties, "properties.apply", NULL);
  wait_for (has_value (device, "Plugs", "it's 12"));
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

START_TEST (checks_and_comparisons_have_their_sections)
{
  GtkWidget *properties = open_properties (find (CLUSTER_TYPE_RESOURCE_OBJECT, "shop-server"));

  ck_assert_str_eq (get_text (properties, "HealthCheck"), "http://:80/");
  ck_assert_str_eq (get_text (properties, "ConfigurationPaths"), "/etc/nginx");
  show_tab (properties, "Health Checks");
  scroll_to (seek (properties, ADMIN_TYPE_PROPERTY_ROW, "A URL such as http"));
  inspect (properties, "checks");
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

static void
tick (GtkWidget *root, const char *label, gboolean is_active)
{
  gtk_check_button_set_active (GTK_CHECK_BUTTON (seek (root, GTK_TYPE_CHECK_BUTTON, label)), is_active);
}

START_TEST (dependencies_are_ticked)
{
  GtkWidget *properties = open_properties (find (CLUSTER_TYPE_RESOURCE_OBJECT, "database-name"));

  show_tab (properties, "Dependencies");
  ck_assert (gtk_check_button_get_active (GTK_CHECK_BUTTON (seek (properties, GTK_TYPE_CHECK_BUTTON, "Any one"))));
  tick (properties, "Any one", FALSE);
  ck_assert_ptr_nonnull (strstr (get_text (properties, "DependencyExpression"), " & "));
  ck_assert (says (properties, "Dependencies •"));
  scroll_to (seek (properties, ADMIN_TYPE_PROPERTY_ROW, "Depends on"));
  inspect (properties, "dependencies");
  tick (properties, "database-inner-address", FALSE);
  ck_assert_str_eq (get_text (properties, "DependencyExpression"), "database-address");
  gtk_window_destroy (GTK_WINDOW (properties));

  /* Check boxes cannot express a & (b | c). */
  properties = open_properties (find (CLUSTER_TYPE_RESOURCE_OBJECT, "database-server"));
  show_tab (properties, "Dependencies");
  ck_assert_ptr_null (seek (properties, GTK_TYPE_CHECK_BUTTON, "database-files"));
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

/* Moves the pointer to a place on the card of a resource, given in parts of its size, and then runs @then of xdotool.
 */
static void
point_at (const char *resource, double x, double y, const char *then)
{
  g_autofree char *command = NULL;
  graphene_rect_t bounds;
  double left, top;
  int status;

  ck_assert (gtk_widget_compute_bounds (seek (GTK_WIDGET (window), ADMIN_TYPE_RESOURCE_CARD, resource),
                                        GTK_WIDGET (window), &bounds));
  gtk_native_get_surface_transform (GTK_NATIVE (window), &left, &top);
  command = g_strdup_printf ("xdotool mousemove %d %d %s", (int) (left + bounds.origin.x + x * bounds.size.width),
                             (int) (top + bounds.origin.y + y * bounds.size.height), then);
  ck_assert (g_spawn_command_line_sync (command, NULL, NULL, &status, NULL) && status == 0);
}

START_TEST (a_dependency_is_dragged_along_its_arrow)
{
  GtkWidget *card;
  graphene_rect_t dependent;

  select_object (find (CLUSTER_TYPE_GROUP, "database"));
  adw_view_stack_set_visible_child_name (ADW_VIEW_STACK (seek (GTK_WIDGET (window), ADW_TYPE_VIEW_STACK, NULL)),
                                         "dependencies");
  wait_for ((card = seek (GTK_WIDGET (window), ADMIN_TYPE_RESOURCE_CARD, "database-address")) != NULL
            && gtk_widget_get_width (card) > 0);
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  /* The handle faces the dependents. With wider fonts, they are above the card instead of beside it. */
  ck_assert (gtk_widget_compute_bounds (seek (GTK_WIDGET (window), ADMIN_TYPE_RESOURCE_CARD, "database-server"), card,
                                        &dependent));
  if (dependent.origin.x > gtk_widget_get_width (card))
    point_at ("database-address", 0.97, 0.5, "mousedown 1");
  else
    point_at ("database-address", 0.5, 0.1, "mousedown 1");
  point_at ("database-files", 0.5, 0.5, "");
  wait_for (gtk_widget_has_css_class (card, "admin-chosen"));
  take_picture (GTK_WIDGET (window), "drag");
  point_at ("database-files", 0.5, 0.5, "mouseup 1");
  wait_for (
    has_value (find (CLUSTER_TYPE_RESOURCE_OBJECT, "database-files"), "DependencyExpression", "database-address"));
  inspect (GTK_WIDGET (window), "graph");
}
END_TEST

START_TEST (the_report_lists_what_passed)
{
  AdminValidation *validation;
  GtkWidget *report;
  GListModel *findings;

  act ("validate");
  wait_for ((report = get_window (ADMIN_TYPE_REPORT_WINDOW)) != NULL);
  validation = admin_report_window_get_validation (ADMIN_REPORT_WINDOW (report));
  wait_for (!admin_validation_get_is_running (validation));
  ck_assert (says (report, "Every node can be fenced") && says (report, "keeps quorum")
             && says (report, "meets the requirements of"));
  ck_assert (says (report, "has failed") && !says (report, "none has failed"));
  findings = admin_report_get_findings (admin_validation_get_report (validation));
  for (guint i = 0; i < g_list_model_get_n_items (findings); i++)
    {
      g_autoptr (AdminFinding) finding = g_list_model_get_item (findings, i);
      const char *what = admin_finding_get_what (finding);

      /* The demo has one resource that is broken on purpose. */
      ck_assert_msg (admin_finding_is_passed (finding) || strstr (what, "builds-runner") != NULL, "false alarm: %s",
                     what);
      ck_assert_msg (i > 0 || !admin_finding_is_passed (finding), "the problems do not come first");
    }
  inspect (report, "report");
  gtk_window_destroy (GTK_WINDOW (report));
}
END_TEST

START_TEST (the_owner_of_an_address_is_named)
{
  g_autoptr (AdminAnswers) answers = admin_answers_new (get_client ());
  g_autofree char *taken = NULL;

  admin_answers_choose (answers, "address");
  admin_answers_set (answers, "address", "192.0.2.90");
  taken = admin_answers_find_problem (answers, "address");
  ck_assert_pstr_eq (taken, "192.0.2.90 is already used by resource “database-address”.");
  admin_answers_set (answers, "address", "192.0.2.99");
  ck_assert_ptr_null (admin_answers_find_problem (answers, "address"));
}
END_TEST

START_TEST (adding_a_node_needs_a_machine)
{
  act ("add-node");
  wait_for (says (wizard, "Enter the machines to add"));
  ck_assert (!can_press ("Next"));
  inspect (wizard, "add-node");
  gtk_window_close (GTK_WINDOW (wizard));
}
END_TEST

/* The service speaks English, and German needs more room. */
START_TEST (german_is_complete_and_fits)
{
  GtkWidget *properties = open_properties (find (CLUSTER_TYPE_GROUP, "database")), *report;

  gtk_editable_set_text (GTK_EDITABLE (seek (properties, GTK_TYPE_ENTRY, NULL)), "Datenbank");
  ck_assert (says (properties, "Allgemein"));
  inspect (properties, "german-properties");
  gtk_window_destroy (GTK_WINDOW (properties));

  act ("new-group");
  wait_for (wizard != NULL);
  gtk_editable_set_text (get_entry ("Name"), "neu");
  press ("Weiter");
  press ("Weiter");
  inspect (wizard, "german-wizard");
  gtk_window_destroy (GTK_WINDOW (wizard));

  act ("validate");
  wait_for ((report = get_window (ADMIN_TYPE_REPORT_WINDOW)) != NULL && says (report, "/missing/runner"));
  ck_assert (!says (report, "” has failed") && !says (report, "was not found"));
  inspect (report, "german-report");
  gtk_window_destroy (GTK_WINDOW (report));
}
END_TEST

/* @catalogs is a locale directory. */
static int
run_in_german (Suite *suite, const char *demo, const char *catalogs)
{
  TCase *tcase = tcase_create ("german");

  g_setenv ("LANGUAGE", "de", TRUE);
  setlocale (LC_ALL, "");
  g_type_class_unref (g_type_class_ref (CLUSTER_TYPE_CLIENT)); /* binds the domain to the installed catalogs, once */
  bindtextdomain (GETTEXT_PACKAGE, catalogs);
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, german_is_complete_and_fits);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, demo);
}

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-guides");
  g_autofree char *xdotool = g_find_program_in_path ("xdotool");
  TCase *tcase;

  if (argc > 2)
    return run_in_german (suite, argv[1], argv[2]);
  tcase = tcase_create ("guides");
  tcase_set_timeout (tcase, 120);
  tcase_add_test (tcase, the_report_lists_what_passed);
  tcase_add_test (tcase, the_owner_of_an_address_is_named);
  tcase_add_test (tcase, fencing_is_set_up_and_undone);
  tcase_add_test (tcase, controllers_get_an_address_each_and_a_draft);
  tcase_add_test (tcase, plugs_are_edited_in_a_table);
  tcase_add_test (tcase, dependencies_are_ticked);
  tcase_add_test (tcase, checks_and_comparisons_have_their_sections);
  tcase_add_test (tcase, adding_a_node_needs_a_machine);
  if (xdotool != NULL)
    tcase_add_test (tcase, a_dependency_is_dragged_along_its_arrow);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, argv[1]);
}
