/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-group-chip.h"
#include "admin-node-card.h"
#include "admin-plan-window.h"
#include "admin-place.h"
#include "admin-sidebar.h"
#include "admin-tree.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define N_GROUPS 200
#define N_NODES 16

static GtkWidget *
find_type (GtkWidget *root,
           GType      type)
{
  if (!gtk_widget_get_mapped (root))
    return NULL;
  if (g_type_is_a (G_OBJECT_TYPE (root), type))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkWidget *
find_card (AdminWindow *window,
           const char  *text)
{
  GtkWidget *label = window_fixture_find (gtk_widget_get_parent (find_type (GTK_WIDGET (window), ADMIN_TYPE_NODE_CARD)), text);

  return label != NULL ? gtk_widget_get_ancestor (label, ADMIN_TYPE_NODE_CARD) : NULL;
}

START_TEST (test_problems_come_and_go)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "The cluster is healthy");
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'failed'>, 'Reason': <'nobody may run it'>}");
  window_fixture_wait_for (window, "Group “web” has failed");
  window_fixture_wait_for (window, "Nobody may run it");
  window_fixture_wait_until_gone (window, "The cluster is healthy");
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'online'>, 'Reason': <''>}");
  window_fixture_wait_for (window, "The cluster is healthy");
}
END_TEST

/* Tab follows the positions of the widgets, so it needs a finished layout. */
static gboolean
has_allocated_chip (gpointer window)
{
  GtkWidget *chip = find_type (window, ADMIN_TYPE_GROUP_CHIP);

  return chip != NULL && gtk_widget_get_width (chip) > 0;
}

START_TEST (test_keys_open_a_group)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "Quorum and Networks");
  fixture_wait (has_allocated_chip, window);
  while (!ADMIN_IS_GROUP_CHIP (gtk_window_get_focus (GTK_WINDOW (window))))
    ck_assert (gtk_widget_child_focus (GTK_WIDGET (window), GTK_DIR_TAB_FORWARD));
  ck_assert (gtk_widget_activate (gtk_window_get_focus (GTK_WINDOW (window))));
  window_fixture_wait_until_gone (window, "Quorum and Networks");
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "web");
}
END_TEST

#define CLONE "/org/cluster/group/00000000000000c1"
#define ADDRESSES "/org/cluster/group/00000000000000c2"
#define ADDRESS "/org/cluster/resource/00000000000000c3"

static void
assert_rows (GListModel *rows, const char *expected)
{
  g_autoptr(GString) titles = g_string_new (NULL);

  for (guint i = 1; i < g_list_model_get_n_items (rows); i++)
    {
      g_autoptr(GtkTreeListRow) row = g_list_model_get_item (rows, i);
      g_autoptr(GObject) item = gtk_tree_list_row_get_item (row);
      g_autofree char *title = admin_tree_is_fold (item) ? g_strdup ("More") : admin_place_dup_title (item);

      g_string_append_printf (titles, "%.*s%s ", (int) gtk_tree_list_row_get_depth (row) - 1, ">>", title);
    }
  ck_assert_str_eq (titles->str, expected);
}

static gboolean
hides_addresses (gpointer sidebar)
{
  return window_fixture_find (sidebar, "lb-addresses") == NULL;
}

START_TEST (test_applications_come_first)
{
  AdminWindow *window;
  GtkWidget *sidebar, *list;
  GListModel *rows;

  window_fixture_add (CLONE, "org.cluster.Group",
                      "{'Name': <'lb'>, 'State': <'online'>, 'Clone': <true>,"
                      " 'Dependents': <[objectpath '" ADDRESSES "']>}");
  window_fixture_add (ADDRESSES, "org.cluster.Group",
                      "{'Name': <'lb-addresses'>, 'State': <'online'>, 'Resources': <[objectpath '" ADDRESS "']>,"
                      " 'DependsOn': <{objectpath '" CLONE "': 'same-node'}>}");
  window_fixture_add (ADDRESS, "org.cluster.Resource",
                      "{'Name': <'vip'>, 'State': <'online'>, 'Type': <'ip-address'>,"
                      " 'Group': <objectpath '" ADDRESSES "'>}");
  window = window_fixture_open ();
  window_fixture_wait_for (window, "Outages");
  sidebar = find_type (GTK_WIDGET (window), ADMIN_TYPE_SIDEBAR);
  list = find_type (sidebar, GTK_TYPE_LIST_VIEW);
  rows = G_LIST_MODEL (gtk_list_view_get_model (GTK_LIST_VIEW (list)));
  fixture_wait (hides_addresses, sidebar);
  assert_rows (rows, "lb web a b Groups Nodes Resources Outages Events Quorum More ");

  /* A page opens the rows above its own. */
  window_fixture_show (window, ADDRESS);
  window_fixture_show (window, "history");
  assert_rows (rows, "lb >lb-addresses >>vip web a b Groups Nodes Resources Outages Events Quorum More "
                     ">Drills and Updates >Configuration History >Fence Devices >Alerts >Networks >Network Interfaces "
                     ">Resource Types ");
  for (guint i = 0; i < 3; i++)
    gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  ck_assert (!pango_layout_is_ellipsized (
    gtk_label_get_layout (GTK_LABEL (window_fixture_find (sidebar, "Configuration History")))));
  g_signal_emit_by_name (list, "activate", 13);
  ck_assert_uint_eq (g_list_model_get_n_items (rows), 14);

  gtk_editable_set_text (GTK_EDITABLE (find_type (sidebar, GTK_TYPE_SEARCH_ENTRY)), "fence");
  assert_rows (rows, "Fence Devices ");
}
END_TEST

static gboolean
lists_failed_group (gpointer sidebar)
{
  return window_fixture_find (sidebar, "g199") != NULL;
}

START_TEST (test_large_cluster)
{
  GtkWidget *sidebar, *search;
  GListModel *rows;
  guint n_rows;
  AdminWindow *window;

  for (guint i = 3; i <= N_NODES; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/node/%u", i), *values = g_strdup_printf ("{'Name': <'n%02u'>, 'State': <'up'>}", i);

      window_fixture_add (path, "org.cluster.Node", values);
    }
  for (guint i = 1; i < N_GROUPS; i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/group/%016x", 0x1000 + i), *values = g_strdup_printf ("{'Name': <'g%u'>, 'State': <'online'>}", i);

      window_fixture_add (path, "org.cluster.Group", values);
    }
  window = window_fixture_open ();
  window_fixture_wait_for (window, "and 195 more");
  sidebar = find_type (GTK_WIDGET (window), ADMIN_TYPE_SIDEBAR);
  rows = G_LIST_MODEL (gtk_list_view_get_model (GTK_LIST_VIEW (find_type (sidebar, GTK_TYPE_LIST_VIEW))));
  n_rows = g_list_model_get_n_items (rows);
  ck_assert_uint_le (n_rows, 2 + N_NODES + g_list_model_get_n_items (admin_connection_get_sections (admin_window_get_connection (window))));
  ck_assert_ptr_null (find_card (window, "g199"));
  window_fixture_set ("/org/cluster/group/00000000000010c7", "org.cluster.Group", "{'State': <'failed'>}");
  fixture_wait (lists_failed_group, sidebar);
  ck_assert_ptr_nonnull (find_card (window, "g199"));

  search = find_type (sidebar, GTK_TYPE_SEARCH_ENTRY);
  gtk_editable_set_text (GTK_EDITABLE (search), "G14");
  ck_assert_uint_eq (g_list_model_get_n_items (rows), 1 + 11);
  gtk_editable_set_text (GTK_EDITABLE (search), "g2");
  g_signal_emit_by_name (search, "activate");
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "g2");
  /* g9 and g19 come before g109. */
  gtk_editable_set_text (GTK_EDITABLE (search), "9");
  gtk_single_selection_set_selected (GTK_SINGLE_SELECTION (rows), 2);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "g19");
  g_signal_emit_by_name (search, "stop-search");
  ck_assert_uint_eq (g_list_model_get_n_items (rows), n_rows + 2);
  ck_assert_ptr_nonnull (gtk_single_selection_get_selected_item (GTK_SINGLE_SELECTION (rows)));
}
END_TEST

static gboolean
has_plan_window (gpointer data)
{
  GListModel *windows = gtk_window_get_toplevels ();

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWidget) window = g_list_model_get_item (windows, i);

      if (ADMIN_IS_PLAN_WINDOW (window) && window_fixture_find (window, "b") != NULL)
        return TRUE;
    }
  return FALSE;
}

/* The drop asks with the node chosen, and moves nothing by itself. */
START_TEST (test_drop_asks)
{
  AdminWindow *window = window_fixture_open ();
  GtkWidget *view, *cell;
  ClusterGroup *group;
  g_auto(GValue) value = G_VALUE_INIT;
  g_autoptr(GListModel) controllers = NULL;
  graphene_rect_t bounds;
  gboolean is_taken = FALSE;

  window_fixture_wait_for (window, "Quorum and Networks");
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  view = gtk_widget_get_parent (find_card (window, "web"));
  cell = gtk_widget_get_next_sibling (find_card (window, "web"));
  group = admin_group_chip_get_group (ADMIN_GROUP_CHIP (find_type (view, ADMIN_TYPE_GROUP_CHIP)));
  ck_assert (gtk_widget_compute_bounds (cell, view, &bounds));
  g_value_init (&value, CLUSTER_TYPE_GROUP);
  g_value_set_object (&value, group);
  controllers = gtk_widget_observe_controllers (view);
  for (guint i = 0; i < g_list_model_get_n_items (controllers); i++)
    {
      g_autoptr(GtkEventController) controller = g_list_model_get_item (controllers, i);

      if (GTK_IS_DROP_TARGET (controller))
        g_signal_emit_by_name (controller, "drop", &value, (double) bounds.origin.x + 20, (double) bounds.origin.y + 20, &is_taken);
    }
  ck_assert (is_taken);
  fixture_wait (has_plan_window, NULL);
  ck_assert_str_eq (cluster_object_get_name (CLUSTER_OBJECT (cluster_group_get_owner (group))), "a");
}
END_TEST

static gboolean
can_force (gpointer window)
{
  return g_action_group_get_action_enabled (window, "force-quorum");
}

/* It is dangerous, and of no use while there is a majority. */
START_TEST (test_quorum_is_forced_only_when_it_is_lost)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "The cluster is healthy");
  window_fixture_show (window, "quorum");
  window_fixture_wait_for (window, "Simulate Node Failures");
  ck_assert (!can_force (window));
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Force Quorum"));
  window_fixture_set ("/org/cluster/Cluster", "org.cluster.Quorum", "{'Quorate': <false>}");
  window_fixture_wait_for (window, "Force Quorum");
  fixture_wait (can_force, window);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-overview");
  TCase *tcase = fixture_add_case (suite, "overview");

  tcase_add_test (tcase, test_problems_come_and_go);
  tcase_add_test (tcase, test_quorum_is_forced_only_when_it_is_lost);
  tcase_add_test (tcase, test_keys_open_a_group);
  tcase_add_test (tcase, test_applications_come_first);
  tcase_add_test (tcase, test_large_cluster);
  tcase_add_test (tcase, test_drop_asks);
  return window_fixture_run (suite);
}
