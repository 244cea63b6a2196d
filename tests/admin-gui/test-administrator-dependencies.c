/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-dependency-view.h"
#include "admin-resource-card.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/"

static GtkWidget *
find_type (GtkWidget *root,
           GType      type)
{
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
           const char  *name)
{
  GtkWidget *card = find_type (GTK_WIDGET (window), ADMIN_TYPE_RESOURCE_CARD);

  for (; card != NULL; card = gtk_widget_get_next_sibling (card))
    if (g_str_equal (cluster_object_get_name (admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (card))), name))
      return card;
  ck_abort_msg ("there is no card of “%s”", name);
}

/* A server that needs a disk and an address, on the view of its group. */
static AdminWindow *
open_picture (void)
{
  AdminWindow *window = window_fixture_open ();
  GtkWidget *view;

  window_fixture_add (RESOURCE "a", "org.cluster.Resource", "{'Name': <'address'>, 'State': <'online'>, 'Dependents': <[objectpath '" RESOURCE "s']>}");
  window_fixture_add (RESOURCE "d", "org.cluster.Resource", "{'Name': <'disk'>, 'State': <'online'>, 'Dependents': <[objectpath '" RESOURCE "s']>}");
  window_fixture_add (RESOURCE "s", "org.cluster.Resource",
                      "{'Name': <'server'>, 'State': <'online'>, 'DependencyExpression': <'address & disk'>,"
                      " 'Dependencies': <[objectpath '" RESOURCE "a', '" RESOURCE "d']>}");
  window_fixture_set (GROUP, "org.cluster.Group", "{'Resources': <[objectpath '" RESOURCE "a', '" RESOURCE "d', '" RESOURCE "s']>}");
  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  view = find_type (GTK_WIDGET (window), ADMIN_TYPE_DEPENDENCY_VIEW);
  adw_view_stack_set_visible_child (ADW_VIEW_STACK (gtk_widget_get_ancestor (view, ADW_TYPE_VIEW_STACK)), view);
  window_fixture_wait_for (window, "Depends on address and disk");
  gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
  return window;
}

static const char *
get_selected (AdminWindow *window)
{
  GListModel *selection = admin_window_get_selection (window);
  g_autoptr(ClusterObject) object = g_list_model_get_item (selection, 0);

  ck_assert_uint_eq (g_list_model_get_n_items (selection), 1);
  return cluster_object_get_name (object);
}

static void
press_arrow (AdminWindow      *window,
             GtkDirectionType  direction)
{
  gtk_widget_child_focus (GTK_WIDGET (window), direction);
}

START_TEST (test_arrows_follow_lines)
{
  AdminWindow *window = open_picture ();

  ck_assert_str_eq (get_selected (window), "web");
  gtk_widget_grab_focus (find_card (window, "disk"));
  ck_assert_str_eq (get_selected (window), "disk");
  press_arrow (window, GTK_DIR_RIGHT);
  ck_assert_str_eq (get_selected (window), "server");
  press_arrow (window, GTK_DIR_RIGHT);
  ck_assert_str_eq (get_selected (window), "server");
  press_arrow (window, GTK_DIR_LEFT);
  press_arrow (window, GTK_DIR_UP);
  ck_assert_str_eq (get_selected (window), "address");
  press_arrow (window, GTK_DIR_DOWN);
  ck_assert_str_eq (get_selected (window), "disk");
}
END_TEST

START_TEST (test_opens)
{
  AdminWindow *window = open_picture ();

  ck_assert (gtk_widget_activate_action (find_card (window, "disk"), "resource.open", NULL));
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "disk");
}
END_TEST

/* What stays keeps its card, and so the focus. */
START_TEST (test_follows)
{
  AdminWindow *window = open_picture ();
  GtkWidget *card = find_card (window, "server");

  gtk_widget_grab_focus (card);
  window_fixture_set (RESOURCE "s", "org.cluster.Resource",
                      "{'State': <'failed'>, 'DependencyExpression': <'disk'>, 'Dependencies': <[objectpath '" RESOURCE "d']>}");
  window_fixture_set (GROUP, "org.cluster.Group", "{'Resources': <[objectpath '" RESOURCE "d', '" RESOURCE "s']>}");
  window_fixture_wait_for (window, "Depends on disk");
  window_fixture_wait_until_gone (window, "address");
  ck_assert_ptr_eq (find_card (window, "server"), card);
  ck_assert_ptr_eq (gtk_window_get_focus (GTK_WINDOW (window)), card);
  ck_assert_ptr_nonnull (window_fixture_find (card, "Failed"));
}
END_TEST

static int
get_height (GtkWidget *widget)
{
  int height;

  gtk_widget_measure (widget, GTK_ORIENTATION_VERTICAL, gtk_widget_get_width (widget), &height, NULL, NULL, NULL);
  return height;
}

START_TEST (test_zooms)
{
  AdminWindow *window = open_picture ();
  GtkWidget *graph = gtk_widget_get_parent (find_card (window, "server"));
  int height = get_height (graph);

  ck_assert (gtk_widget_activate_action (graph, "picture.larger", NULL));
  ck_assert_int_gt (get_height (graph), height);
  ck_assert (gtk_widget_activate_action (graph, "picture.fit", NULL));
  ck_assert_int_eq (get_height (graph), height);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-dependencies");
  TCase *tcase = fixture_add_case (suite, "dependencies");

  tcase_add_test (tcase, test_arrows_follow_lines);
  tcase_add_test (tcase, test_opens);
  tcase_add_test (tcase, test_follows);
  tcase_add_test (tcase, test_zooms);
  return window_fixture_run (suite);
}
