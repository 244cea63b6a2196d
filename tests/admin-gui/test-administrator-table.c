/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-table.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define N_MANY 10000

/* The first widget of a type below @root that can be seen. */
static GtkWidget *
find_type (GtkWidget *root,
           GType      type)
{
  if (g_type_is_a (G_OBJECT_TYPE (root), type) && gtk_widget_get_mapped (root))
    return root;
  for (GtkWidget *child = gtk_widget_get_first_child (root); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkWidget *found = find_type (child, type);

      if (found != NULL)
        return found;
    }
  return NULL;
}

static GtkColumnView *
get_view (AdminWindow *window)
{
  GtkWidget *view = find_type (GTK_WIDGET (window), GTK_TYPE_COLUMN_VIEW);

  ck_assert_ptr_nonnull (view);
  return GTK_COLUMN_VIEW (view);
}

static const char *
get_name (AdminWindow *window,
          guint        position)
{
  g_autoptr(ClusterObject) object = g_list_model_get_item (G_LIST_MODEL (gtk_column_view_get_model (get_view (window))), position);

  return object != NULL ? cluster_object_get_name (object) : NULL;
}

static AdminWindow *
open_nodes (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_add ("/org/cluster/node/10", "org.cluster.Node", "{'Id': <'10'>, 'Name': <'node 10'>, 'State': <'up'>}");
  window_fixture_add ("/org/cluster/node/9", "org.cluster.Node", "{'Id': <'9'>, 'Name': <'node 9'>, 'State': <'up'>}");
  window_fixture_wait_for (window, "node 9");
  window_fixture_show (window, "nodes");
  window_fixture_wait_for (window, "Groups");
  return window;
}

static gboolean
is_first_down (gpointer window)
{
  return g_strcmp0 (get_name (window, 0), "b") == 0;
}

START_TEST (test_sorts)
{
  AdminWindow *window = open_nodes ();
  GListModel *columns = gtk_column_view_get_columns (get_view (window));
  g_autoptr(GtkColumnViewColumn) state = g_list_model_get_item (columns, 1);

  ck_assert_str_eq (get_name (window, 0), "a");
  ck_assert_str_eq (get_name (window, 2), "node 9");
  ck_assert_str_eq (get_name (window, 3), "node 10");
  /* The worst state first, and so again when one changes. */
  gtk_column_view_sort_by_column (get_view (window), state, GTK_SORT_ASCENDING);
  ck_assert (!is_first_down (window));
  window_fixture_set ("/org/cluster/node/2", "org.cluster.Node", "{'State': <'down'>}");
  fixture_wait (is_first_down, window);
}
END_TEST

static gboolean
is_only_nine (gpointer window)
{
  return g_list_model_get_n_items (G_LIST_MODEL (gtk_column_view_get_model (get_view (window)))) == 1;
}

START_TEST (test_searches)
{
  AdminWindow *window = open_nodes ();
  GtkWidget *entry;

  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.find", NULL));
  entry = gtk_widget_get_ancestor (gtk_window_get_focus (GTK_WINDOW (window)), GTK_TYPE_SEARCH_ENTRY);
  ck_assert_ptr_nonnull (entry);
  gtk_editable_set_text (GTK_EDITABLE (entry), "NODE 9");
  fixture_wait (is_only_nine, window);
  ck_assert_str_eq (get_name (window, 0), "node 9");
  gtk_editable_set_text (GTK_EDITABLE (entry), "nowhere");
  window_fixture_wait_for (window, "No Results Found");
}
END_TEST

START_TEST (test_lists_problems_only)
{
  AdminWindow *window = open_nodes ();

  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.problems-only", NULL));
  window_fixture_wait_for (window, "No Problems");
  window_fixture_set ("/org/cluster/node/9", "org.cluster.Node", "{'State': <'down'>}");
  window_fixture_wait_until_gone (window, "No Problems");
  ck_assert (is_only_nine (window));
  ck_assert_str_eq (get_name (window, 0), "node 9");

  /* It holds for the next list, too; a group that is offline by will has no problem. */
  window_fixture_show (window, "groups");
  window_fixture_wait_for (window, "No Problems");
  g_signal_emit_by_name (gtk_widget_get_parent (window_fixture_find (GTK_WIDGET (window), "Show All")), "clicked");
  ck_assert_str_eq (get_name (window, 0), "web");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Show All"));
}
END_TEST

START_TEST (test_columns_are_chosen)
{
  AdminWindow *window = open_nodes ();

  ck_assert (gtk_widget_activate_action (GTK_WIDGET (get_view (window)), "column.Node-Version", NULL));
  window_fixture_wait_until_gone (window, "Version");
  window_fixture_show (window, "groups");
  window_fixture_show (window, "nodes");
  window_fixture_wait_for (window, "Votes");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Version"));
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (get_view (window)), "column.Node-Version", NULL));
  window_fixture_wait_for (window, "Version");
}
END_TEST

START_TEST (test_rows_are_the_selection)
{
  AdminWindow *window = open_nodes ();
  GListModel *selection = admin_window_get_selection (window);
  GtkSelectionModel *rows = gtk_column_view_get_model (get_view (window));

  ck_assert_uint_eq (g_list_model_get_n_items (selection), 0);
  gtk_selection_model_select_all (rows);
  ck_assert_uint_eq (g_list_model_get_n_items (selection), 4);
  gtk_selection_model_select_item (rows, 3, TRUE);
  ck_assert_uint_eq (g_list_model_get_n_items (selection), 1);
}
END_TEST

START_TEST (test_row_opens)
{
  AdminWindow *window = open_nodes ();

  g_signal_emit_by_name (get_view (window), "activate", 3);
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "node 10");
}
END_TEST

static gboolean
has_many (gpointer window)
{
  return g_list_model_get_n_items (G_LIST_MODEL (gtk_column_view_get_model (get_view (window)))) > N_MANY;
}

/* What is made for each row would show here: a few hundred widgets serve any number. */
START_TEST (test_many_rows)
{
  AdminWindow *window;
  guint n_widgets = 0;

  fixture_tell ("AddMany", g_variant_new ("(u)", N_MANY));
  window = window_fixture_open ();
  window_fixture_wait_for (window, "web");
  window_fixture_show (window, "resources");
  window_fixture_wait_for (window, "resource 0 of many");
  ck_assert (has_many (window));
  ck_assert_str_eq (get_name (window, 10), "resource 10 of many");
  for (GtkWidget *row = gtk_widget_get_first_child (gtk_widget_get_last_child (GTK_WIDGET (get_view (window)))); row != NULL;
       row = gtk_widget_get_next_sibling (row))
    n_widgets++;
  ck_assert_uint_lt (n_widgets, 500);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-table");
  TCase *tcase = fixture_add_case (suite, "table");

  tcase_add_test (tcase, test_sorts);
  tcase_add_test (tcase, test_searches);
  tcase_add_test (tcase, test_lists_problems_only);
  tcase_add_test (tcase, test_columns_are_chosen);
  tcase_add_test (tcase, test_rows_are_the_selection);
  tcase_add_test (tcase, test_row_opens);
  tcase_add_test (tcase, test_many_rows);
  return window_fixture_run (suite);
}
