/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-connections.h"
#include "admin-place.h"
#include "admin-properties-window.h"
#include "window-fixture.h"

#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"

static const char *
get_selected_name (AdminWindow *window)
{
  GListModel *selection = admin_window_get_selection (window);
  g_autoptr(ClusterObject) object = g_list_model_get_item (selection, 0);

  return g_list_model_get_n_items (selection) == 1 ? cluster_object_get_name (object) : NULL;
}

START_TEST (test_tree_shows_the_cluster)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "demo");
  window_fixture_wait_for (window, "Nodes");
  window_fixture_wait_for (window, "web");
  window_fixture_add ("/org/cluster/node/3", "org.cluster.Node", "{'Id': <'3'>, 'Name': <'newcomer'>, 'State': <'up'>}");
  window_fixture_wait_for (window, "newcomer");
  fixture_tell ("Remove", g_variant_new ("(s)", "/org/cluster/node/3"));
  window_fixture_wait_until_gone (window, "newcomer");
}
END_TEST

START_TEST (test_page_is_live)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  window_fixture_wait_for (window, "Offline");
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'failed'>, 'Reason': <'nobody may run it'>}");
  window_fixture_wait_for (window, "Failed");
  window_fixture_wait_for (window, "Nobody may run it");
}
END_TEST

/* The actions act on what is shown; one list for the life of the window tells them. */
START_TEST (test_selection_follows)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  ck_assert_str_eq (get_selected_name (window), "demo");
  window_fixture_show (window, GROUP);
  ck_assert_str_eq (get_selected_name (window), "web");
  window_fixture_show (window, "groups");
  ck_assert_uint_eq (g_list_model_get_n_items (admin_window_get_selection (window)), 0);
}
END_TEST

START_TEST (test_back_forward_up)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  window_fixture_show (window, RESOURCE);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.back", NULL));
  ck_assert_str_eq (get_selected_name (window), "web");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.forward", NULL));
  ck_assert_str_eq (get_selected_name (window), "site");
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.up", NULL));
  ck_assert_str_eq (get_selected_name (window), "web");
}
END_TEST

START_TEST (test_lost_and_back)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  fixture_stop_service ();
  window_fixture_wait_for (window, "has been unreachable since");
  ck_assert_str_eq (get_selected_name (window), "web");
  fixture_start_service (0);
  window_fixture_wait_until_gone (window, "has been unreachable since");
}
END_TEST

START_TEST (test_lost_cluster_is_not_healthy)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "The cluster is healthy");
  fixture_stop_service ();
  window_fixture_wait_for (window, "Unreachable since");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "The cluster is healthy"));
  fixture_start_service (0);
  window_fixture_wait_for (window, "The cluster is healthy");
}
END_TEST

START_TEST (test_title_follows_a_rename)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  window_fixture_set (GROUP, "org.cluster.Group", "{'Name': <'shop'>}");
  window_fixture_wait_for (window, "shop");
  ck_assert_str_eq (gtk_window_get_title (GTK_WINDOW (window)), "shop");
}
END_TEST

/* The bus itself goes, and another comes: the same place is shown, of objects that are new. */
START_TEST (test_another_bus)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  fixture_down ();
  window_fixture_wait_for (window, "has been unreachable since");
  fixture_up ();
  window_fixture_wait_until_gone (window, "has been unreachable since");
  ck_assert_str_eq (get_selected_name (window), "web");
  window_fixture_set (GROUP, "org.cluster.Group", "{'Reason': <'seen over the new bus'>}");
  window_fixture_wait_for (window, "Seen over the new bus");
}
END_TEST

/* Its page goes with it. */
START_TEST (test_shown_object_is_deleted)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  fixture_tell ("Remove", g_variant_new ("(s)", GROUP));
  window_fixture_wait_for (window, "“web” was deleted");
  window_fixture_show (window, GROUP);
  window_fixture_wait_for (window, "Nothing to Show");
}
END_TEST

static gboolean
has_no_actions (gpointer window)
{
  return !g_action_group_get_action_enabled (window, "new-group");
}

static gboolean
has_actions (gpointer window)
{
  return !has_no_actions (window);
}

/* While one cluster is on its way nothing is done to the one that was shown before. */
START_TEST (test_actions_follow_the_cluster)
{
  AdminWindow *window = window_fixture_open ();
  AdminApplication *application = ADMIN_APPLICATION (gtk_window_get_application (GTK_WINDOW (window)));
  AdminConnections *connections = ADMIN_CONNECTIONS (admin_application_get_connections (application));
  g_autoptr(AdminConnection) other = NULL;

  fixture_wait (has_actions, window);
  other = admin_connections_add (connections, admin_connection_new ("unix:path=/nowhere"));
  admin_window_show (window, other, ADMIN_PLACE_CLUSTER);
  fixture_wait (has_no_actions, window);
}
END_TEST

START_TEST (test_unknown_cluster_is_refused)
{
  g_autoptr(AdminApplication) application = admin_application_new ();
  char *arguments[] = { (char *) "cluster-administrator", (char *) "--connection=nowhere", NULL };

  ck_assert_int_eq (g_application_run (G_APPLICATION (application), 2, arguments), 1);
}
END_TEST

START_TEST (test_opened_before_the_service)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "Cluster Unreachable");
  window_fixture_wait_for (window, "systemctl start clusterd");
  fixture_start_service (0);
  window_fixture_wait_for (window, "web");
  ck_assert_str_eq (get_selected_name (window), "demo");
}
END_TEST

START_TEST (test_new_window_has_the_last_size)
{
  AdminWindow *window = window_fixture_open ();
  GtkApplication *application = gtk_window_get_application (GTK_WINDOW (window));
  int width, height;

  gtk_window_set_default_size (GTK_WINDOW (window), 801, 602);
  g_action_group_activate_action (G_ACTION_GROUP (application), "new-window", NULL);
  ck_assert_uint_eq (g_list_length (gtk_application_get_windows (application)), 2);
  gtk_window_get_default_size (gtk_application_get_windows (application)->data, &width, &height);
  ck_assert_int_eq (width, 801);
  ck_assert_int_eq (height, 602);
}
END_TEST

static guint
count_properties_windows (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  guint count = 0;

  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) window = g_list_model_get_item (windows, i);

      count += ADMIN_IS_PROPERTIES_WINDOW (window) && g_str_equal (gtk_window_get_title (window), "web – Properties");
    }
  return count;
}

/* One window for each object, however often it is asked for. */
START_TEST (test_properties)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.properties", NULL));
  ck_assert_uint_eq (count_properties_windows (), 1);
  ck_assert (gtk_widget_activate_action (GTK_WIDGET (window), "win.properties", NULL));
  ck_assert_uint_eq (count_properties_windows (), 1);
}
END_TEST

START_TEST (test_inspector_asks_for_no_password_by_itself)
{
  AdminWindow *window = window_fixture_open ();

  window_fixture_wait_for (window, "web");
  window_fixture_show (window, GROUP);
  window_fixture_wait_for (window, "Failover Targets");
  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Cluster.CheckAccess', <({'org.cluster.view': false},)>)"));
  window_fixture_set (GROUP, "org.cluster.Group", "{'State': <'failed'>}");
  window_fixture_wait_for (window, "Authenticate again");
  ck_assert_ptr_null (window_fixture_find (GTK_WIDGET (window), "Failover Targets"));
  g_signal_emit_by_name (gtk_widget_get_parent (window_fixture_find (GTK_WIDGET (window), "Explain")), "clicked");
  window_fixture_wait_for (window, "Failover Targets");
}
END_TEST

static GBytes *
load_icon (const char       *name,
           GtkTextDirection  direction)
{
  g_autoptr(GtkIconPaintable) icon = gtk_icon_theme_lookup_icon (gtk_icon_theme_get_for_display (gdk_display_get_default ()), name, NULL, 16, 1, direction, 0);
  g_autoptr(GFile) file = gtk_icon_paintable_get_file (icon);

  return g_file_load_bytes (file, NULL, NULL, NULL);
}

START_TEST (test_arrows_turn_with_the_script)
{
  g_autoptr(GBytes) back = NULL, turned = NULL, forward = NULL;

  window_fixture_wait_for (window_fixture_open (), "web");
  back = load_icon ("admin-back-symbolic", GTK_TEXT_DIR_LTR);
  forward = load_icon ("admin-forward-symbolic", GTK_TEXT_DIR_LTR);
  turned = load_icon ("admin-forward-symbolic", GTK_TEXT_DIR_RTL);
  ck_assert (g_bytes_equal (turned, back) && !g_bytes_equal (turned, forward));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-window");
  TCase *tcase = fixture_add_case (suite, "window"), *early = tcase_create ("early");

  tcase_add_test (tcase, test_tree_shows_the_cluster);
  tcase_add_test (tcase, test_page_is_live);
  tcase_add_test (tcase, test_selection_follows);
  tcase_add_test (tcase, test_back_forward_up);
  tcase_add_test (tcase, test_lost_and_back);
  tcase_add_test (tcase, test_lost_cluster_is_not_healthy);
  tcase_add_test (tcase, test_title_follows_a_rename);
  tcase_add_test (tcase, test_another_bus);
  tcase_add_test (tcase, test_shown_object_is_deleted);
  tcase_add_test (tcase, test_actions_follow_the_cluster);
  tcase_add_test (tcase, test_unknown_cluster_is_refused);
  tcase_add_test (tcase, test_properties);
  tcase_add_test (tcase, test_new_window_has_the_last_size);
  tcase_add_test (tcase, test_inspector_asks_for_no_password_by_itself);
  tcase_add_test (tcase, test_arrows_turn_with_the_script);
  tcase_set_timeout (early, FIXTURE_LIMIT_S);
  tcase_add_checked_fixture (early, fixture_up_without_service, fixture_down);
  tcase_add_test (early, test_opened_before_the_service);
  suite_add_tcase (suite, early);
  return window_fixture_run (suite);
}
