/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-action-menu.h"
#include "admin-connections.h"
#include "admin-place.h"
#include "admin-plan-window.h"
#include "admin-sidebar.h"
#include "window-fixture.h"
#include "window-picture.h"
#include "window-size.h"

/* The window is true at a glance, and shows few things at a time. */

#define CLUSTER "/org/cluster/Cluster"
#define NODE "/org/cluster/node/1"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"
#define MAX_ENTRIES 10

static gpointer
find_type (gpointer widget, GType type)
{
  gpointer found = g_type_is_a (G_OBJECT_TYPE (widget), type) ? widget : NULL;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL && found == NULL;
       child = gtk_widget_get_next_sibling (child))
    found = find_type (child, type);
  return found;
}

static AdminWindow *
open_window (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "The cluster is healthy");
  return window;
}

static GtkWidget *
find_button (AdminWindow *window, const char *text)
{
  GtkWidget *label;

  window_fixture_wait_for (window, text);
  label = window_fixture_find (GTK_WIDGET (window), text);
  return gtk_widget_get_ancestor (label, GTK_TYPE_BUTTON);
}

static GtkWindow *
get_question (const char *title)
{
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr (GtkWindow) last = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);

  ck_assert (ADMIN_IS_PLAN_WINDOW (last));
  ck_assert_str_eq (gtk_window_get_title (last), title);
  return last;
}

static void
assert_question (const char *title)
{
  gtk_window_destroy (get_question (title));
}

/* The first icons of the sidebar and of the page. */
static gboolean
icons_are_red (gpointer window)
{
  return gtk_widget_has_css_class (find_type (find_type (window, GTK_TYPE_TREE_EXPANDER), GTK_TYPE_IMAGE), "error")
         && gtk_widget_has_css_class (find_type (admin_window_get_page (window), GTK_TYPE_IMAGE), "error");
}

START_TEST (test_dead_node_has_its_remedy)
{
  AdminWindow *window = open_window ();

  ck_assert (!icons_are_red (window));
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'blocked'>}");
  window_fixture_set (NODE, "org.cluster.Node", "{'State': <'unclean'>}");
  fixture_wait (icons_are_red, window);
  window_fixture_wait_for (window, "Group “web” is blocked");
  g_signal_emit_by_name (find_button (window, "Confirm Node Is Down"), "clicked");
  assert_question ("Confirm Node Is Down: a");

  window_fixture_show (window, NODE);
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Drain ("));
  g_signal_emit_by_name (find_button (window, "Confirm Node Is Down"), "clicked");
  assert_question ("Confirm Node Is Down: a");
}
END_TEST

START_TEST (test_failed_alert_is_a_problem)
{
  AdminWindow *window = open_window ();

  window_fixture_add ("/org/cluster/alert/00000000000000a1", "org.cluster.Alert",
                      "{'Id': <'00000000000000a1'>, 'Name': <'pager'>, 'State': <'failed'>,"
                      " 'LastDelivery': <{'time': <uint64 1>, 'ok': <false>, 'message': <'Connection refused'>}>}");
  window_fixture_wait_for (window, "Alert “pager” could not be delivered");
  window_fixture_wait_for (window, "Connection refused");
  g_signal_emit_by_name (find_button (window, "Test…"), "clicked");
  assert_question ("Send Test Event: pager");
}
END_TEST

START_TEST (test_survivor_of_two_confirms_the_other)
{
  AdminWindow *window = open_window ();

  window_fixture_show (window, NODE);
  window_fixture_set (NODE, "org.cluster.Node", "{'State': <'down'>}");
  window_fixture_wait_until_gone (window, "Drain (");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Confirm Node Is Down"));
  window_fixture_set (CLUSTER, "org.cluster.Quorum", "{'Quorate': <false>}");
  g_signal_emit_by_name (find_button (window, "Confirm Node Is Down"), "clicked");
  assert_question ("Confirm Node Is Down: a");
}
END_TEST

static void
set_problem (const char *fields)
{
  g_autofree char *values =
    g_strconcat ("{'Problems': <[{'id': <'x'>, 'severity': <'critical'>, 'since': <uint64 1>, 'summary': <'Trouble'>,"
                 " 'object': <objectpath '" GROUP "'>, ",
                 fields, "}]>}", NULL);

  window_fixture_set (CLUSTER, "org.cluster.Cluster", values);
}

static void
open_menu (AdminWindow *window)
{
  gtk_menu_button_popup (GTK_MENU_BUTTON (gtk_widget_get_parent (find_button (window, "Other Actions"))));
}

/* No state shows this problem: it comes from the service alone. */
START_TEST (test_every_remedy_is_a_button)
{
  AdminWindow *window = open_window ();

  set_problem (
    "'remedies': <[{'action': <'control'>, 'control': <'vacuum'>, 'node': <'b'>, 'object': <objectpath '" RESOURCE
    "'>},"
    " {'action': <'of-a-later-release'>, 'command': <'cluster mend'>}]>");
  window_fixture_wait_for (window, "The cluster has an outage");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "New Application"));
  open_menu (window);
  ck_assert_str_eq (gtk_widget_get_tooltip_text (find_button (window, "Copy Command")), "cluster mend");
  g_signal_emit_by_name (find_button (window, "Run “vacuum”…"), "clicked");
  assert_question ("Run Command: site on b");
  set_problem ("'acknowledged': <true>, 'acknowledged-until': <uint64 2>, 'acknowledged-reason': <'ticket 7'>");
  window_fixture_wait_for (window, "All problems are acknowledged");
  window_fixture_wait_for (window, ": ticket 7");
}
END_TEST

#define CHOICE(verb)                                                                                                   \
  "{'action': <'control'>, 'control': <'" verb "'>, 'node': <'b'>, 'object': <objectpath '" RESOURCE "'>}"

static gboolean
is_last_call (gpointer arguments)
{
  g_autoptr (GVariant) reply =
    g_dbus_connection_call_sync (fixture.tester, "org.cluster.Service", "/org/cluster/Test", "org.cluster.Test",
                                 "LastCall", NULL, NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);
  const char *text = "";

  if (reply != NULL)
    g_variant_get (reply, "(&s)", &text);
  return g_str_equal (text, arguments);
}

static void
choose_definition (AdminWindow *window, const char *choice, const char *expected_call)
{
  g_autofree char *label = g_strconcat (choice, "…", NULL), *title = g_strconcat (choice, ": site on b", NULL);
  GtkWidget *button, *question;

  button = find_button (window, label);
  take_picture (GTK_WIDGET (window), "definition-conflict");
  g_signal_emit_by_name (button, "clicked");
  question = GTK_WIDGET (get_question (title));
  take_picture (question, "definition-choice");
  g_signal_emit_by_name (gtk_window_get_default_widget (GTK_WINDOW (question)), "clicked");
  fixture_wait (is_last_call, (gpointer) expected_call);
}

/* Only the node that has a definition can read or remove it. */
START_TEST (test_a_control_runs_on_its_node_unless_that_is_down)
{
  AdminWindow *window = open_window ();

  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Resource.Control', <(@a{sv} {},)>)"));
  set_problem ("'remedies': <[" CHOICE ("use-saved") ", " CHOICE ("use-local") "]>");
  open_menu (window);
  choose_definition (window, "Use Node’s Definition",
                     "('use-local', {'node': <'b'>}, {'node': <objectpath '/org/cluster/node/2'>})");
  window_fixture_set ("/org/cluster/node/2", "org.cluster.Node", "{'State': <'down'>}");
  set_problem ("'remedies': <[" CHOICE ("use-saved") "]>");
  window_fixture_wait_until_gone (window, "Other Actions");
  choose_definition (window, "Use Saved Definition", "('use-saved', {'node': <'b'>}, {})");
}
END_TEST

#define ON_A "{'node': <objectpath '" NODE "'>, "
#define ON_B "{'node': <objectpath '/org/cluster/node/2'>, "
#define INSTANCES(role)                                                                                                \
  "{'Clone': <true>, 'PrimaryCount': <uint32 1>, 'InstanceStates': <[" ON_A "'state': <'online'>, 'role': <'" role     \
  "'>}, " ON_B "'state': <'online'>, 'role': <'replica'>}]>}"

START_TEST (test_copies_of_a_database)
{
  AdminWindow *window = open_window ();

  window_fixture_set (GROUP, "org.cluster.Group", INSTANCES ("replica"));
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'Health': <[" ON_A
                      "'figures': <{'role': <'replica'>, 'position': <'0/64'>, 'position-bytes': <uint64 100>}>}, " ON_B
                      "'figures': <{'role': <'replica'>, 'position': <'0/C8'>, 'position-bytes': <uint64 200>}>}]>}");
  set_problem ("'kind': <'no-primary'>");
  window_fixture_wait_for (window, "Position 0/64 · 100 bytes behind");
  window_fixture_wait_for (window, "Position 0/C8 · Furthest ahead");
  g_signal_emit_by_name (find_button (window, "Force Promotion…"), "clicked");
  assert_question ("Force Promotion: site on a");

  window_fixture_show (window, GROUP);
  window_fixture_set (GROUP, "org.cluster.Group", INSTANCES ("primary"));
  window_fixture_set (
    RESOURCE, "org.cluster.Resource",
    "{'Health': <[" ON_B
    "'figures': <{'role': <'replica'>, 'replication': <'streaming'>, 'synchronous': <true>, 'lag-bytes': <uint64 512>}>}]>}");
  window_fixture_wait_for (window, "Streaming synchronously · Lag: 512 bytes");
  adw_view_stack_set_visible_child_name (find_type (admin_window_get_page (window), ADW_TYPE_VIEW_STACK),
                                         "replication");
  g_signal_emit_by_name (find_button (window, "Rebuild…"), "clicked");
  assert_question ("Rebuild: site on b");
}
END_TEST

/* Counts the entries that are shown, and checks every submenu. */
static guint
count_entries (GMenuModel *menu, AdminWindow *window)
{
  guint count = 0;

  for (int i = 0; i < g_menu_model_get_n_items (menu); i++)
    {
      g_autoptr (GMenuModel) section = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SECTION);
      g_autoptr (GMenuModel) submenu = g_menu_model_get_item_link (menu, i, G_MENU_LINK_SUBMENU);
      g_autoptr (GVariant) hidden = g_menu_model_get_item_attribute_value (menu, i, "hidden-when", NULL);
      g_autofree char *action = NULL;

      g_menu_model_get_item_attribute (menu, i, G_MENU_ATTRIBUTE_ACTION, "s", &action);
      if (submenu != NULL)
        ck_assert_uint_le (count_entries (submenu, window), MAX_ENTRIES);
      if (section != NULL)
        count += count_entries (section, window);
      else if (hidden == NULL || g_action_group_get_action_enabled (G_ACTION_GROUP (window), action + strlen ("win.")))
        count++;
    }
  return count;
}

static gboolean
has_most_actions (gpointer window)
{
  static const char *const names[] = { "take-offline", "backups", "grow-volume", "data", "undepend", "drill" };

  for (guint i = 0; i < G_N_ELEMENTS (names); i++)
    if (!g_action_group_get_action_enabled (window, names[i]))
      return FALSE;
  return TRUE;
}

START_TEST (test_menus_are_short)
{
  static const char *const places[] = { CLUSTER, NODE, GROUP, RESOURCE, "events" };
  AdminWindow *window = open_window ();
  g_autoptr (GMenuModel) actions = admin_action_menu_new (FALSE);

  /* The states that allow the most actions. */
  window_fixture_set (NODE, "org.cluster.Node", "{'FenceLevels': <[['power']]>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource",
                      "{'State': <'online'>, 'Checkpoints': <['/etc/a']>, 'Failures': <{'count': <uint32 1>}>}");
  window_fixture_add ("/org/cluster/resource_type/backup", "org.cluster.ResourceType", "{'Name': <'backup'>}");
  window_fixture_add ("/org/cluster/resource_type/volume", "org.cluster.ResourceType",
                      "{'Name': <'volume'>, 'Properties': <[{'name': <'VolumeName'>}, {'name': <'Directories'>}]>}");
  window_fixture_set (RESOURCE, "org.cluster.Resource", "{'Type': <'volume'>, 'Packages': <['a']>}");
  window_fixture_set (GROUP, "org.cluster.Group",
                      "{'State': <'partial'>, 'Resources': <[@o '" RESOURCE
                      "']>, 'DependsOn': <{@o '/a': 'anywhere'}>}");
  window_fixture_show (window, GROUP);
  fixture_wait (has_most_actions, window);
  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      window_fixture_show (window, places[i]);
      ck_assert_uint_le (count_entries (actions, window), MAX_ENTRIES);
    }
  ck_assert_uint_le (count_entries (gtk_menu_button_get_menu_model (find_type (window, GTK_TYPE_MENU_BUTTON)), window),
                     MAX_ENTRIES);
}
END_TEST

static gboolean
has_no_inspector (gpointer window)
{
  return !adw_flap_get_reveal_flap (find_type (window, ADW_TYPE_FLAP));
}

static gboolean
has_inspector (gpointer window)
{
  return !has_no_inspector (window);
}

START_TEST (test_lists_have_add_buttons_and_no_inspector)
{
  static const char *const lists[][2] = {
    { "nodes", "Add Node" },
    { "groups", "New Group" },
    { "resources", "New Resource" },
    { "resource-types", "New Resource Type" },
    { "fence-devices", "Set Up Fencing" },
    { "alerts", "New Alert" },
  };
  AdminWindow *window = open_window ();

  fixture_wait (has_inspector, window);
  for (guint i = 0; i < G_N_ELEMENTS (lists); i++)
    {
      window_fixture_show (window, lists[i][0]);
      fixture_wait (has_no_inspector, window);
      ck_assert_msg (gtk_widget_is_sensitive (find_button (window, lists[i][1])), "%s is insensitive", lists[i][1]);
    }
  window_fixture_show (window, GROUP);
  fixture_wait (has_inspector, window);
}
END_TEST

static GtkSingleSelection *
get_tree (AdminWindow *window)
{
  return GTK_SINGLE_SELECTION (
    gtk_list_view_get_model (find_type (find_type (window, ADMIN_TYPE_SIDEBAR), GTK_TYPE_LIST_VIEW)));
}

static gboolean
has_page (gpointer window)
{
  return admin_window_get_page (window) != NULL;
}

START_TEST (test_sidebar_shows_the_cluster_of_the_page)
{
  AdminWindow *window = open_window ();
  AdminConnection *first = admin_window_get_connection (window);
  GListModel *connections = admin_context_get_connections (admin_window_get_context (window));
  g_autofree char *address = g_strconcat ("unix:path=/nowhere;", g_getenv ("CLUSTER_BUS_ADDRESS"), NULL);
  g_autoptr (AdminConnection) second = NULL;
  g_autoptr (GtkTreeListRow) top = g_list_model_get_item (G_LIST_MODEL (get_tree (window)), 0);

  /* Without an ID, two connections to the same service count as two clusters. */
  window_fixture_set (CLUSTER, "org.cluster.Cluster", "{'Id': <''>, 'Name': <'twin'>}");
  window_fixture_wait_for (window, "twin");
  second = admin_connections_add (ADMIN_CONNECTIONS (connections), admin_connection_new (address));
  admin_window_show (window, second, ADMIN_PLACE_CLUSTER);
  fixture_wait (has_page, window);
  ck_assert (!gtk_tree_list_row_get_expanded (top));
  ck_assert_uint_eq (gtk_single_selection_get_selected (get_tree (window)), 1);

  /* A click on a group leaves the other cluster collapsed, so no row moves. */
  gtk_single_selection_set_selected (get_tree (window), 2);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "web");
  ck_assert_ptr_eq (admin_window_get_connection (window), second);
  ck_assert (!gtk_tree_list_row_get_expanded (top));

  admin_window_show (window, first, GROUP);
  ck_assert_uint_eq (gtk_single_selection_get_selected (get_tree (window)), 1);
  ck_assert (gtk_tree_list_row_get_expanded (top));
}
END_TEST

static gboolean
has_newcomer (gpointer sidebar)
{
  return window_fixture_find (sidebar, "newcomer") != NULL;
}

START_TEST (test_group_is_dropped_on_a_node)
{
  AdminWindow *window = open_window ();
  GtkWidget *row, *sidebar = find_type (window, ADMIN_TYPE_SIDEBAR);
  g_autoptr (GListModel) controllers = NULL;
  g_auto (GValue) value = G_VALUE_INIT;
  gboolean is_taken = FALSE;

  window_fixture_add ("/org/cluster/node/3", "org.cluster.Node", "{'Name': <'newcomer'>, 'State': <'up'>}");
  fixture_wait (has_newcomer, sidebar);
  row = gtk_widget_get_ancestor (window_fixture_find (sidebar, "newcomer"), GTK_TYPE_TREE_EXPANDER);
  g_value_init (&value, CLUSTER_TYPE_GROUP);
  g_value_take_object (&value, admin_place_find (admin_window_get_connection (window), GROUP));
  controllers = gtk_widget_observe_controllers (row);
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr (GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_DROP_TARGET (controller))
        g_signal_emit_by_name (controller, "drop", &value, 0.0, 0.0, &is_taken);
    }
  ck_assert (is_taken);
  assert_question ("Move: web");
}
END_TEST

START_TEST (test_narrow_window_shows_the_page)
{
  AdminWindow *window = open_window ();

  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.sidebar", NULL));
  window_size_set (GTK_WINDOW (window), 360, 600);
  ck_assert (gtk_widget_get_mapped (GTK_WIDGET (admin_window_get_page (window))));
  window_fixture_show (window, GROUP);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.sidebar", NULL));
  window_fixture_wait_until_gone (window, "Offline on a");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.back", NULL));
  window_fixture_wait_for (window, "The cluster is healthy");
}
END_TEST

static gboolean
has_one_row (gpointer window)
{
  return g_list_model_get_n_items (G_LIST_MODEL (get_tree (window))) == 1;
}

START_TEST (test_no_sections_without_a_cluster)
{
  AdminWindow *window = open_window ();

  window_fixture_show (window, "quorum");
  fixture_tell ("Remove", g_variant_new ("(s)", CLUSTER));
  fixture_wait (has_one_row, window);
  window_fixture_wait_for (window, "No Cluster");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-glance");
  TCase *tcase = fixture_add_case (suite, "glance");

  tcase_add_test (tcase, test_dead_node_has_its_remedy);
  tcase_add_test (tcase, test_failed_alert_is_a_problem);
  tcase_add_test (tcase, test_survivor_of_two_confirms_the_other);
  tcase_add_test (tcase, test_every_remedy_is_a_button);
  tcase_add_test (tcase, test_a_control_runs_on_its_node_unless_that_is_down);
  tcase_add_test (tcase, test_copies_of_a_database);
  tcase_add_test (tcase, test_menus_are_short);
  tcase_add_test (tcase, test_lists_have_add_buttons_and_no_inspector);
  tcase_add_test (tcase, test_sidebar_shows_the_cluster_of_the_page);
  tcase_add_test (tcase, test_group_is_dropped_on_a_node);
  tcase_add_test (tcase, test_narrow_window_shows_the_page);
  tcase_add_test (tcase, test_no_sections_without_a_cluster);
  return window_fixture_run (suite);
}
