/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "name-watch.h"
#include "window-fixture.h"

/* Walks every page: what takes the focus has a name of its own, and the keyboard gets there. */

static const char *const places[] = {
  "/org/cluster/Cluster", "nodes", "/org/cluster/node/1", "groups", "/org/cluster/group/00000000000000a1", "resources",
  "/org/cluster/resource/00000000000000b1", "resource-types", "/org/cluster/resource_type/generic_2dapplication", "networks", "/org/cluster/network/0",
  "network-interfaces", "events", "history", "quorum", "sequences", "/org/cluster/network_interface/1_0", "fence-devices",
  "/org/cluster/fence_device/00000000000000f1",
};

typedef void (*Visit) (GtkWidget *widget,
                       gpointer   data);

static void
walk (GtkWidget *widget,
      Visit      visit,
      gpointer   data)
{
  if (!gtk_widget_get_mapped (widget))
    return;
  visit (widget, data);
  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    walk (child, visit, data);
}

static char *
describe (GtkWidget *widget)
{
  GString *text = g_string_new (NULL);

  for (; widget != NULL && !GTK_IS_WINDOW (widget); widget = gtk_widget_get_parent (widget))
    g_string_append_printf (text, "%s%s", text->len > 0 ? " in " : "", G_OBJECT_TYPE_NAME (widget));
  return g_string_free (text, FALSE);
}

static void
check_name (GtkWidget *widget,
            gpointer   data)
{
  if (name_watch_lacks_label (widget))
    g_ptr_array_add (data, describe (widget));
}

/* GTK reads both, and the first as it was given: “_Cancel Cancel”. */
static void
check_once (GtkWidget *widget,
            gpointer   data)
{
  GtkAccessible *accessible = GTK_ACCESSIBLE (widget);

  if (GTK_IS_BUTTON (widget) && gtk_button_get_use_underline (GTK_BUTTON (widget))
      && gtk_test_accessible_has_property (accessible, GTK_ACCESSIBLE_PROPERTY_LABEL)
      && gtk_test_accessible_has_relation (accessible, GTK_ACCESSIBLE_RELATION_LABELLED_BY))
    g_ptr_array_add (data, describe (widget));
}

static void
assert_none (GPtrArray  *complaints,
             const char *place,
             const char *what)
{
  g_autofree char *all = NULL;

  g_ptr_array_add (complaints, NULL);
  all = g_strjoinv ("\n  ", (char **) complaints->pdata);
  ck_assert_msg (complaints->len == 1, "%s: %s:\n  %s", place, what, all);
}

static AdminWindow *
open_all (void)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_add ("/org/cluster/network/0", "org.cluster.Network",
                      "{'Name': <'client'>, 'State': <'up'>, 'Interfaces': <[objectpath '/org/cluster/network_interface/1_0']>}");
  window_fixture_add ("/org/cluster/network_interface/1_0", "org.cluster.NetworkInterface",
                      "{'Name': <'a:0'>, 'State': <'up'>, 'Node': <objectpath '/org/cluster/node/1'>, 'Network': <objectpath '/org/cluster/network/0'>}");
  window_fixture_add ("/org/cluster/fence_device/00000000000000f1", "org.cluster.FenceDevice",
                      "{'Name': <'power'>, 'State': <'ready'>, 'Agent': <'fence_apc'>, 'Nodes': <[objectpath '/org/cluster/node/1']>,"
                      " 'PrivateProperties': <{'ip': <'198.51.100.9'>, 'password': <true>}>}");
  window_fixture_set ("/org/cluster/resource/00000000000000b1", "org.cluster.Resource",
                      "{'PossibleOwners': <[objectpath '/org/cluster/node/1']>, 'PrivateProperties': <{'CommandLine': <'sleep 9'>}>}");
  window_fixture_wait_for (window, "web");
  return window;
}

static void
find_stack (GtkWidget *widget,
            gpointer   data)
{
  if (ADW_IS_VIEW_STACK (widget))
    *(GtkWidget **) data = widget;
}

/* Calls @check for each view of each page. */
static void
check_all (void (*check) (AdminWindow *window,
                          const char  *place))
{
  AdminWindow *window = open_all ();

  for (guint i = 0; i < G_N_ELEMENTS (places); i++)
    {
      GtkWidget *stack = NULL;
      g_autoptr(GtkSelectionModel) views = NULL;

      window_fixture_show (window, places[i]);
      gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
      check (window, places[i]);
      walk (GTK_WIDGET (window), find_stack, &stack);
      views = stack != NULL ? adw_view_stack_get_pages (ADW_VIEW_STACK (stack)) : NULL;
      for (guint view = 1; views != NULL && view < g_list_model_get_n_items (G_LIST_MODEL (views)); view++)
        {
          gtk_selection_model_select_item (views, view, TRUE);
          gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
          check (window, places[i]);
        }
    }
}

static void
check_names (AdminWindow *window,
             const char  *place)
{
  g_autoptr(GPtrArray) complaints = g_ptr_array_new_with_free_func (g_free);

  walk (GTK_WIDGET (window), check_name, complaints);
  assert_none (complaints, place, "without a name");
  g_ptr_array_set_size (complaints, 0);
  walk (GTK_WIDGET (window), check_once, complaints);
  assert_none (complaints, place, "named twice");
}

START_TEST (test_all_have_names)
{
  check_all (check_names);
}
END_TEST

/* Within a list the arrows move: its rows need no Tab of their own. */
static gboolean
is_in_list (GtkWidget *widget)
{
  for (widget = gtk_widget_get_parent (widget); widget != NULL; widget = gtk_widget_get_parent (widget))
    if (GTK_IS_LIST_BOX (widget) || GTK_IS_LIST_VIEW (widget) || GTK_IS_COLUMN_VIEW (widget))
      return TRUE;
  return FALSE;
}

/* The buttons that a window manager would draw have keys of its own, and GTK leaves them out. */
static gboolean
may_focus (GtkWidget *widget)
{
  for (; widget != NULL; widget = gtk_widget_get_parent (widget))
    if (!gtk_widget_get_can_focus (widget) || g_str_equal (G_OBJECT_TYPE_NAME (widget), "GtkWindowControls"))
      return FALSE;
  return TRUE;
}

static void
check_reached (GtkWidget *widget,
               gpointer   data)
{
  gpointer *both = data;

  if (gtk_widget_get_focusable (widget) && gtk_widget_is_sensitive (widget) && may_focus (widget) && !GTK_IS_WINDOW (widget) && !is_in_list (widget)
      && !g_hash_table_contains (both[0], widget))
    g_ptr_array_add (both[1], describe (widget));
}

/* All that Tab comes by, with what they are in. */
static GHashTable *
tab_through (AdminWindow *window)
{
  GHashTable *reached = g_hash_table_new (NULL, NULL);

  gtk_window_set_focus (GTK_WINDOW (window), NULL);
  while (gtk_widget_child_focus (GTK_WIDGET (window), GTK_DIR_TAB_FORWARD))
    {
      GtkWidget *widget = gtk_window_get_focus (GTK_WINDOW (window));

      if (widget == NULL || g_hash_table_contains (reached, widget))
        break;
      for (; widget != NULL; widget = gtk_widget_get_parent (widget))
        g_hash_table_add (reached, widget);
    }
  return reached;
}

/* In newer versions of libadwaita, Tab stops only at the current view of a switcher. The arrow keys lead to the others. */
static void
arrow_through (GtkWidget *widget,
               gpointer   reached)
{
  static const GtkDirectionType arrows[] = { GTK_DIR_RIGHT, GTK_DIR_LEFT };

  if (!ADW_IS_VIEW_SWITCHER (widget) || !g_hash_table_contains (reached, widget))
    return;
  for (guint i = 0; i < G_N_ELEMENTS (arrows); i++)
    {
      gtk_root_set_focus (gtk_widget_get_root (widget), NULL);
      gtk_widget_child_focus (widget, GTK_DIR_TAB_FORWARD);
      while (gtk_widget_child_focus (widget, arrows[i]))
        g_hash_table_add (reached, gtk_widget_get_focus_child (widget));
    }
}

static void
check_reach (AdminWindow *window,
             const char  *place)
{
  g_autoptr(GPtrArray) complaints = g_ptr_array_new_with_free_func (g_free);
  g_autoptr(GHashTable) reached = tab_through (window);

  ck_assert_uint_gt (g_hash_table_size (reached), 5);
  walk (GTK_WIDGET (window), arrow_through, reached);
  walk (GTK_WIDGET (window), check_reached, (gpointer[]) { reached, complaints });
  assert_none (complaints, place, "out of reach of the keyboard");
}

START_TEST (test_keyboard_gets_everywhere)
{
  check_all (check_reach);
}
END_TEST

static void
show_resources (GtkWidget *widget,
                gpointer   data)
{
  if (ADW_IS_VIEW_STACK (widget) && adw_view_stack_get_child_by_name (ADW_VIEW_STACK (widget), "resources") != NULL)
    adw_view_stack_set_visible_child_name (ADW_VIEW_STACK (widget), "resources");
}

/* What is not there until it is asked for. */
START_TEST (test_panes)
{
  static const char *const actions[] = { "win.explain", "win.operations", "win.problems-only", "win.find" };
  AdminWindow *window = open_all ();

  window_fixture_show (window, "/org/cluster/group/00000000000000a1");
  walk (GTK_WIDGET (window), show_resources, NULL);
  window_fixture_add ("/org/cluster/job/1", "org.cluster.Job", "{'Kind': <'drain'>, 'State': <'running'>, 'Target': <objectpath '/org/cluster/node/1'>}");
  window_fixture_wait_for (window, "Drain: a");
  for (guint i = 0; i < G_N_ELEMENTS (actions); i++)
    {
      ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), actions[i], NULL));
      gtk_test_widget_wait_for_draw (GTK_WIDGET (window));
      check_names (window, actions[i]);
      check_reach (window, actions[i]);
    }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-accessibility");
  TCase *tcase = fixture_add_case (suite, "accessibility");

  tcase_add_test (tcase, test_all_have_names);
  tcase_add_test (tcase, test_keyboard_gets_everywhere);
  tcase_add_test (tcase, test_panes);
  return window_fixture_run (suite);
}
