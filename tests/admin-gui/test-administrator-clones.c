/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-attribute-group.h"
#include "admin-group-links.h"
#include "admin-group-view.h"
#include "admin-hosted-groups.h"
#include "admin-instance-group.h"
#include "admin-maintenance-banner.h"
#include "admin-node-card.h"
#include "admin-plan-window.h"
#include "admin-properties-window.h"
#include "admin-property-row.h"
#include "admin-sketch.h"
#include "admin-table.h"
#include "seeking-fixture.h"
#include "window-size.h"

/* Clones, dependencies between groups, attributes, alerts and maintenance mode, on the demo. */

#define main_window GTK_WIDGET (window)

static ClusterObject *
get_cluster (void)
{
  return CLUSTER_OBJECT (cluster_client_get_cluster (get_client ()));
}

static gboolean
shows (GType type, const char *text)
{
  return seek (main_window, type, text) != NULL;
}

static void
click (GtkWidget *root, const char *label)
{
  wait_for (seek (root, GTK_TYPE_BUTTON, label) != NULL
            && gtk_widget_is_sensitive (seek (root, GTK_TYPE_BUTTON, label)));
  g_signal_emit_by_name (seek (root, GTK_TYPE_BUTTON, label), "clicked");
}

static void
inspect_page (const char *name)
{
  AdwLeaflet *leaflet = ADW_LEAFLET (seek (main_window, ADW_TYPE_LEAFLET, NULL));

  dismiss_toasts ();
  adw_leaflet_navigate (leaflet, ADW_NAVIGATION_DIRECTION_FORWARD);
  inspect (main_window, name);
  wait_for (!adw_leaflet_get_folded (leaflet));
}

static void
show_view (const char *name)
{
  wait_for (shows (ADW_TYPE_VIEW_STACK, NULL));
  adw_view_stack_set_visible_child_name (ADW_VIEW_STACK (seek (main_window, ADW_TYPE_VIEW_STACK, NULL)), name);
}

static void
await_plan (const char *text, const char *name)
{
  wait_for (get_question () != NULL && says (get_question (), text)
            && !admin_plan_window_is_planning (ADMIN_PLAN_WINDOW (get_question ())));
  gtk_test_widget_wait_for_draw (get_question ());
  inspect (get_question (), name);
}

#define find_card(node) seek (main_window, ADMIN_TYPE_NODE_CARD, node)

static gboolean
has_role (const char *node, const char *role)
{
  return says (seek (find_card (node), GTK_TYPE_BUTTON, "sessions"), role);
}

/* Returns: whether the card of that node accepts the clone */
static gboolean
drop_on (const char *node)
{
  GtkWidget *view = gtk_widget_get_parent (find_card (node));
  g_autoptr (GListModel) controllers = gtk_widget_observe_controllers (view);
  g_autoptr (GObject) target = NULL;
  g_auto (GValue) clone = G_VALUE_INIT;
  gboolean is_accepted = FALSE;
  double x, y;

  for (guint i = 0; !GTK_IS_DROP_TARGET (target); i++)
    {
      g_clear_object (&target);
      target = g_list_model_get_item (controllers, i);
      ck_assert_ptr_nonnull (target);
    }
  wait_for (gtk_widget_translate_coordinates (find_card (node), view, 20, 20, &x, &y)
            && gtk_widget_get_width (find_card (node)) > 0);
  g_value_set_object (g_value_init (&clone, CLUSTER_TYPE_GROUP), find (CLUSTER_TYPE_GROUP, "sessions"));
  g_signal_emit_by_name (target, "drop", &clone, x, y, &is_accepted);
  return is_accepted;
}

START_TEST (the_primary_is_dragged_to_a_replica)
{
  select_object (get_cluster ());
  wait_for (has_role ("oak", "Primary") && has_role ("elm", "Replica") && has_role ("ash", "Replica"));
  gtk_test_widget_wait_for_draw (main_window);
  ck_assert (!drop_on ("oak"));
  ck_assert (drop_on ("elm"));
  await_plan ("Promote sessions-server on elm", "promote");
  ck_assert (says (get_question (), "Demote sessions-server on oak"));
  ck_assert (says (get_question (), "group promote sessions elm"));
  agree ("promote", "Promote");
  wait_for (has_role ("elm", "Primary") && has_role ("oak", "Replica"));
  inspect_page ("cards");
}
END_TEST

START_TEST (the_page_of_a_clone_has_its_instances)
{
  ClusterObject *clone = find (CLUSTER_TYPE_GROUP, "sessions");
  g_autoptr (GListModel) hosted = admin_hosted_groups_new (CLUSTER_NODE (find (CLUSTER_TYPE_NODE, "ash")));
  gboolean is_hosted = FALSE;

  select_object (clone);
  wait_for (says (main_window, "Online on elm (primary), ash, oak") && says (main_window, "Serving on elm")
            && says (main_window, "oak is ready") && says (main_window, "ash · Replica"));
  inspect_page ("clone-summary");
  show_view ("resources");
  wait_for (shows (ADMIN_TYPE_TABLE, "elm (primary), ash, oak"));
  wait_for (shows (ADMIN_TYPE_INSTANCE_GROUP, "Online · Replica\nPromotion score 1000") && is_enabled ("promote"));
  for (guint i = 0; i < g_list_model_get_n_items (hosted); i++)
    {
      g_autoptr (ClusterObject) group = g_list_model_get_item (hosted, i);

      is_hosted |= group == clone;
    }
  ck_assert (is_hosted);
  inspect_page ("clone");
  click (main_window, "Move…");
  agree ("promote-best", "Move");
  wait_for (shows (ADMIN_TYPE_TABLE, "oak (primary), ash, elm"));
}
END_TEST

static void
call (ClusterObject *object, const char *method, GVariant *arguments, const char *options)
{
  g_autoptr (GError) error = NULL;
  g_autoptr (ClusterOutcome) outcome =
    cluster_object_call_sync (object, method, arguments, g_variant_new_parsed (options), NULL, &error);

  ck_assert_msg (outcome != NULL, "%s: %s", method, error != NULL ? error->message : "");
}

static ClusterObject *
create_group (const char *name, const char *properties, const char *type, const char *values)
{
  g_autofree char *resource = g_strconcat (name, "-main", NULL);
  ClusterObject *group;

  call (get_cluster (), "CreateGroup", g_variant_new ("(s@a{sv})", name, g_variant_new_parsed (properties)),
        "@a{sv} {}");
  wait_for ((group = find (CLUSTER_TYPE_GROUP, name)) != NULL);
  call (group, "CreateResource", g_variant_new ("(ssa{sv}@a{sv})", resource, type, NULL, g_variant_new_parsed (values)),
        "@a{sv} {}");
  return group;
}

static gboolean
summary_fits (void)
{
  GtkWidget *scrolled = seek (seek (main_window, ADMIN_TYPE_GROUP_VIEW, NULL), GTK_TYPE_SCROLLED_WINDOW, NULL);
  GtkAdjustment *scroll = gtk_scrolled_window_get_vadjustment (GTK_SCROLLED_WINDOW (scrolled));

  gtk_test_widget_wait_for_draw (main_window);
  return gtk_adjustment_get_upper (scroll) <= gtk_adjustment_get_page_size (scroll);
}

START_TEST (a_load_balancer_is_one_application)
{
  ClusterObject *proxy = create_group ("lb", "{'Clone': <true>}", "generic-service", "{'ServiceName': <'haproxy'>}");
  ClusterObject *addresses = create_group ("vip", "@a{sv} {}", "ip-address", "{'Address': <'192.0.2.44'>}");
  ClusterObject *before;

  call (addresses, "AddDependency", g_variant_new ("(o)", cluster_object_get_path (proxy)), "{'same-node': <true>}");
  call (addresses, "Online", NULL, "@a{sv} {}");
  wait_for (is_in_state (addresses, "online") && is_in_state (proxy, "online"));
  before = CLUSTER_OBJECT (cluster_group_get_owner (CLUSTER_GROUP (addresses)));
  select_object (get_cluster ());
  wait_for (says (seek (find_card (cluster_object_get_name (before)), GTK_TYPE_BUTTON, "lb"), "192.0.2.44"));
  ck_assert (!shows (ADMIN_TYPE_NODE_CARD, "vip"));
  inspect_page ("balancer-overview");

  select_object (proxy);
  wait_for (shows (ADMIN_TYPE_GROUP_VIEW, "192.0.2.44") && says (main_window, " is ready") && is_enabled ("drill"));
  inspect_page ("balancer");
  click (main_window, "Reload…");
  await_plan ("resource reload lb-main", "reload");
  gtk_window_destroy (GTK_WINDOW (get_question ()));
  act ("move");
  await_plan ("group move vip", "move-addresses");
  agree ("move-addresses", "Move");
  wait_for (is_in_state (addresses, "online")
            && CLUSTER_OBJECT (cluster_group_get_owner (CLUSTER_GROUP (addresses))) != before);
}
END_TEST

START_TEST (a_group_opens_on_its_summary)
{
  static const char *const answers[] = { "Serving on oak", "192.0.2.80",   "shop.example.org", "in the last 30 days",
                                         "Passing on oak", "elm is ready", "ash is ready",     "/srv/shop" };

  window_size_set (GTK_WINDOW (window), 1270, 768); /* the display is not wider */
  select_object (find (CLUSTER_TYPE_GROUP, "web-shop"));
  for (guint i = 0; i < G_N_ELEMENTS (answers); i++)
    wait_for (shows (ADMIN_TYPE_GROUP_VIEW, answers[i]));
  inspect_page ("summary");
  wait_for (summary_fits ());

  select_object (find (CLUSTER_TYPE_GROUP, "wiki"));
  wait_for (says (main_window, "192.0.2.82") && shows (GTK_TYPE_BUTTON, "Drill…"));
  ck_assert (!shows (GTK_TYPE_BUTTON, "Reload…") && !is_enabled ("reload"));

  select_object (find (CLUSTER_TYPE_GROUP, "mail"));
  click (main_window, "Reload…");
  wait_for (shows (GTK_TYPE_POPOVER, "mail-transport") && shows (GTK_TYPE_POPOVER, "mail-boxes"));
  gtk_popover_popdown (GTK_POPOVER (seek (main_window, GTK_TYPE_POPOVER, "mail-boxes")));
}
END_TEST

START_TEST (the_wizard_makes_a_clone)
{
  act ("new-group");
  wait_for (says (wizard, "Run on several nodes"));
  gtk_editable_set_text (get_entry ("Name"), "cache");
  gtk_editable_set_text (get_entry ("Primaries"), "1");
  gtk_switch_set_active (
    GTK_SWITCH (seek (seek (wizard, ADMIN_TYPE_PROPERTY_ROW, "Run on several nodes"), GTK_TYPE_SWITCH, NULL)), TRUE);
  inspect (wizard, "new-clone");
  press ("Next");
  wait_for (says (wizard, "1 instance is the primary"));
  press ("Next");
  wait_for (says (wizard, "Clone=yes PrimaryCount=1"));
  press ("Create");
  wait_for (has_value (find (CLUSTER_TYPE_GROUP, "cache"), "PrimaryCount", "1") && wizard == NULL);
  ck_assert (cluster_group_is_clone (CLUSTER_GROUP (find (CLUSTER_TYPE_GROUP, "cache"))));
}
END_TEST

static void
choose_provider (const char *name)
{
  AdwComboRow *row;

  wait_for (get_question () != NULL
            && (row = ADW_COMBO_ROW (seek (get_question (), ADW_TYPE_COMBO_ROW, NULL))) != NULL);
  for (guint i = 0; i < g_list_model_get_n_items (adw_combo_row_get_model (row)); i++)
    if (g_str_equal (gtk_string_list_get_string (GTK_STRING_LIST (adw_combo_row_get_model (row)), i), name))
      adw_combo_row_set_selected (row, i);
}

START_TEST (a_group_dependency_is_added_and_removed)
{
  ClusterObject *wiki = find (CLUSTER_TYPE_GROUP, "wiki");

  select_object (wiki);
  show_view ("dependencies");
  click (main_window, "Depend on a Group…");
  choose_provider ("mail");
  ck_assert (!says (get_question (), "Needs the primary"));
  choose_provider ("sessions");
  wait_for (says (get_question (), "Needs the primary"));
  gtk_switch_set_active (
    GTK_SWITCH (seek (seek (get_question (), ADW_TYPE_ACTION_ROW, "Needs the primary"), GTK_TYPE_SWITCH, NULL)), TRUE);
  await_plan ("group depend wiki sessions --primary", "depend");
  agree ("depend", "Add Dependency");
  wait_for (shows (ADMIN_TYPE_GROUP_LINKS, "On any node · Needs the primary") && shows (ADMIN_TYPE_SKETCH, "sessions"));
  gtk_test_widget_wait_for_draw (main_window);
  scroll_to (seek (main_window, ADMIN_TYPE_GROUP_LINKS, NULL));
  inspect_page ("group-dependencies");
  click (seek (main_window, ADMIN_TYPE_GROUP_LINKS, NULL), "Remove…");
  agree ("undepend", "Remove Dependency");
  wait_for (has_value (wiki, "DependsOn", "{}") && !shows (ADMIN_TYPE_SKETCH, NULL));
}
END_TEST

static void
set_property (ClusterObject *object, const char *name, const char *text, const char *cleared)
{
  GtkWidget *properties = open_properties (object);
  AdminEditor *editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties));
  AdminForm *form = admin_editor_get_form (editor);

  admin_property_set_text (admin_form_find (form, name), text);
  if (cleared != NULL)
    admin_property_set_default (admin_form_find (form, cleared));
  inspect (properties, admin_form_get_kind (form));
  wait_for (admin_editor_can_apply (editor));
  gtk_widget_activate_action (properties, "properties.apply", NULL);
  wait_for (admin_form_count_edited (form) == 0);
  gtk_window_destroy (GTK_WINDOW (properties));
}

START_TEST (a_node_shows_its_attributes)
{
  set_property (find (CLUSTER_TYPE_NODE, "oak"), "Attributes", "site=<east>", NULL);
  wait_for (shows (ADMIN_TYPE_ATTRIBUTE_GROUP, "site = <east>")
            && shows (ADMIN_TYPE_ATTRIBUTE_GROUP, "master-sessions-server = 1000"));
  gtk_test_widget_wait_for_draw (main_window);
  scroll_to (seek (main_window, ADMIN_TYPE_ATTRIBUTE_GROUP, NULL));
  inspect_page ("attributes");
}
END_TEST

START_TEST (an_alert_is_made_tested_changed_and_deleted)
{
  g_autoptr (GError) error = NULL;
  ClusterObject *alert;
  GtkWidget *kinds;

  admin_window_show (window, admin_window_get_connection (window), "alerts");
  click (main_window, "New Alert…");
  wait_for (says (wizard, "Mail address"));
  ck_assert_ptr_null (get_entry ("Webhook"));
  adw_combo_row_set_selected (ADW_COMBO_ROW (seek (wizard, ADW_TYPE_COMBO_ROW, "Method")), 1);
  gtk_editable_set_text (get_entry ("Name"), "chat");
  gtk_editable_set_text (get_entry ("Webhook"), "https://hooks.example.org/hush");
  inspect (wizard, "new-alert");
  press ("Next");
  wait_for (says (wizard, "Lowest severity"));
  gtk_test_widget_wait_for_draw (wizard);
  kinds = seek (wizard, GTK_TYPE_MENU_BUTTON, "all kinds");
  gtk_menu_button_popup (GTK_MENU_BUTTON (kinds));
  wait_for (seek (kinds, GTK_TYPE_CHECK_BUTTON, "failover") != NULL);
  gtk_check_button_set_active (GTK_CHECK_BUTTON (seek (kinds, GTK_TYPE_CHECK_BUTTON, "failover")), TRUE);
  gtk_menu_button_popdown (GTK_MENU_BUTTON (kinds));
  inspect (wizard, "new-alert-events");
  press ("Next");
  wait_for (says (wizard, "alert create chat"));
  ck_assert (!says (wizard, "hush") && says (wizard, "Kinds=failover"));
  inspect (wizard, "new-alert-review");
  press ("Create");
  wait_for (wizard == NULL);
  agree ("test-alert", "Send Test Event");
  alert = find (CLUSTER_TYPE_ALERT, "chat");
  wait_for (says (main_window, "Delivered") && says (main_window, "https://hooks.example.org"));
  inspect_page ("alert-page");

  /* The service refuses an alert with two methods or none, so both changes must be sent together. */
  ck_assert_ptr_null (cluster_object_call_sync (alert, "SetProperties", g_variant_new_parsed ("({'Webhook': <''>},)"),
                                                NULL, NULL, &error));
  ck_assert_ptr_nonnull (strstr (error->message, "Exactly one"));
  set_property (alert, "Mail", "ops@example.org", "Webhook");
  admin_window_show (window, admin_window_get_connection (window), "alerts");
  wait_for (shows (ADMIN_TYPE_TABLE, "ops@example.org"));
  inspect_page ("alerts");
  select_object (alert);
  act ("delete");
  agree ("delete-alert", "Delete");
  wait_for (find (CLUSTER_TYPE_ALERT, "chat") == NULL);
}
END_TEST

START_TEST (maintenance_mode_of_the_cluster_is_on_every_page)
{
  select_object (get_cluster ());
  act ("maintenance-mode");
  type ("Reason", "new disks");
  agree ("maintenance-mode", "Start Maintenance Mode");
  wait_for (shows (ADMIN_TYPE_MAINTENANCE_BANNER, NULL) && says (main_window, "new disks"));
  inspect_page ("maintenance");
  select_object (find (CLUSTER_TYPE_NODE, "elm"));
  click (seek (main_window, ADMIN_TYPE_MAINTENANCE_BANNER, NULL), "End…");
  agree ("end-maintenance-mode", "End Maintenance Mode");
  wait_for (!shows (ADMIN_TYPE_MAINTENANCE_BANNER, NULL) && has_value (get_cluster (), "Maintenance", "false"));
}
END_TEST

START_TEST (maintenance_mode_of_a_group_is_a_warning)
{
  ClusterObject *mail = find (CLUSTER_TYPE_GROUP, "mail");

  select_object (mail);
  act ("maintenance-mode");
  agree ("group-maintenance-mode", "Start Maintenance Mode");
  wait_for (says (main_window, "In maintenance mode. The group’s resources"));
  inspect_page ("group-maintenance");
  select_object (get_cluster ());
  wait_for (says (main_window, "Group “mail” is in maintenance mode"));
  ck_assert (!shows (ADMIN_TYPE_MAINTENANCE_BANNER, NULL));
  click (main_window, "End Maintenance Mode…");
  agree ("end-group-maintenance-mode", "End Maintenance Mode");
  wait_for (has_value (mail, "Maintenance", "false"));
}
END_TEST

static void
apply_failback (GtkWidget *properties, const char *owners, const char *failback)
{
  AdminEditor *editor = admin_properties_window_get_editor (ADMIN_PROPERTIES_WINDOW (properties));
  AdminForm *form = admin_editor_get_form (editor);

  admin_property_set_text (admin_form_find (form, "PreferredOwners"), owners);
  admin_property_set_text (admin_form_find (form, "AutoFailback"), failback);
  wait_for (admin_editor_can_apply (editor));
  gtk_widget_activate_action (properties, "properties.apply", NULL);
  wait_for (get_window (ADW_TYPE_MESSAGE_DIALOG) != NULL
            || (admin_form_count_edited (form) == 0 && admin_editor_get_revisions (editor)->len == 1));
}

START_TEST (apply_moves_nothing_without_a_plan)
{
  ClusterObject *group = find (CLUSTER_TYPE_GROUP, "file-share");
  GtkWidget *properties = open_properties (group);

  apply_failback (properties, "oak", "no");
  apply_failback (properties, "", "yes");
  ck_assert_ptr_null (get_window (ADW_TYPE_MESSAGE_DIALOG));
  inspect (properties, "group-properties");
  apply_failback (properties, "oak", "yes");
  ck_assert (says (get_window (ADW_TYPE_MESSAGE_DIALOG), "“file-share” will run on oak"));
  take_picture (get_window (ADW_TYPE_MESSAGE_DIALOG), "review");
  ck_assert (has_value (group, "OwnerNode", "node/3"));
  click (get_window (ADW_TYPE_MESSAGE_DIALOG), "Apply");
  wait_for (has_value (group, "OwnerNode", "node/1"));
  gtk_window_destroy (GTK_WINDOW (properties));
}
END_TEST

START_TEST (several_possible_owners_are_removed_together)
{
  ClusterObject *resource = find (CLUSTER_TYPE_RESOURCE_OBJECT, "wiki-server");
  ClusterObject *owner = CLUSTER_OBJECT (cluster_group_get_owner (CLUSTER_GROUP (find (CLUSTER_TYPE_GROUP, "wiki"))));
  g_autofree char *only = g_strdup_printf ("['%s']", cluster_object_get_path (owner));

  set_property (resource, "PossibleOwners", cluster_object_get_name (owner), NULL);
  wait_for (has_value (resource, "PossibleOwners", only));
}
END_TEST

static void
click_in_problem (const char *problem, const char *label)
{
  wait_for (says (seek (main_window, GTK_TYPE_LIST_BOX_ROW, problem), label));
  g_signal_emit_by_name (seek (seek (main_window, GTK_TYPE_LIST_BOX_ROW, problem), GTK_TYPE_BUTTON, label), "clicked");
}

START_TEST (a_hold_is_acknowledged_and_released)
{
  select_object (find (CLUSTER_TYPE_GROUP, "mail"));
  act ("hold");
  select_object (get_cluster ());
  click_in_problem ("is on hold", "Acknowledge…");
  type ("Reason", "ticket 7");
  agree ("acknowledge", "Acknowledge");
  wait_for (says (main_window, ": ticket 7"));
  inspect_page ("acknowledged");
  click_in_problem ("is on hold", "Unacknowledge");
  wait_for (!says (main_window, ": ticket 7"));
  click_in_problem ("is on hold", "Release Hold");
  wait_for (!shows (GTK_TYPE_LIST_BOX_ROW, "is on hold"));
}
END_TEST

int
main (int argc, char **argv)
{
  Suite *suite = suite_create ("administrator-clones");
  TCase *tcase = tcase_create ("demo");

  tcase_set_timeout (tcase, 120);
  tcase_add_checked_fixture (tcase, acting_set_up, NULL);
  tcase_add_test (tcase, a_group_opens_on_its_summary);
  tcase_add_test (tcase, the_primary_is_dragged_to_a_replica);
  tcase_add_test (tcase, the_page_of_a_clone_has_its_instances);
  tcase_add_test (tcase, the_wizard_makes_a_clone);
  tcase_add_test (tcase, a_group_dependency_is_added_and_removed);
  tcase_add_test (tcase, a_node_shows_its_attributes);
  tcase_add_test (tcase, an_alert_is_made_tested_changed_and_deleted);
  tcase_add_test (tcase, maintenance_mode_of_the_cluster_is_on_every_page);
  tcase_add_test (tcase, maintenance_mode_of_a_group_is_a_warning);
  tcase_add_test (tcase, a_hold_is_acknowledged_and_released);
  tcase_add_test (tcase, apply_moves_nothing_without_a_plan);
  tcase_add_test (tcase, several_possible_owners_are_removed_together);
  tcase_add_test (tcase, a_load_balancer_is_one_application);
  suite_add_tcase (suite, tcase);
  return acting_run_demo (suite, argv[1]);
}
