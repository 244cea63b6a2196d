/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <unistd.h>

#include "admin-action-state.h"
#include "admin-aim.h"
#include "admin-askpass.h"
#include "admin-connect-window.h"
#include "admin-connections.h"
#include "admin-place.h"
#include "admin-prompt.h"
#include "admin-standing.h"
#include "window-fixture.h"

/* The far side is this machine: fake-ssh.sh stands for ssh, and takes every host but those that it knows to fail. */

static char *place;

static void
set_up (void)
{
  g_autofree char *ssh = NULL, *path = NULL;

  fixture_up ();
  place = g_dir_make_tmp ("cluster-connect-XXXXXX", NULL);
  ssh = g_build_filename (place, "ssh", NULL);
  path = g_strconcat (place, ":", g_getenv ("PATH"), NULL);
  ck_assert_int_eq (symlink (g_getenv ("FAKE_SSH"), ssh), 0);
  g_setenv ("PATH", path, TRUE);
  g_setenv ("FAKE_SSH_PIDS", place, TRUE);
  g_setenv ("XDG_CONFIG_HOME", place, TRUE);
  g_setenv ("FAKE_SSH_BUS", g_test_dbus_get_bus_address (fixture.bus), TRUE);
}

static AdminConnectWindow *
open_connect_window (AdminWindow *window)
{
  GListModel *windows = gtk_window_get_toplevels ();

  g_action_group_activate_action (G_ACTION_GROUP (gtk_window_get_application (GTK_WINDOW (window))), "connect", NULL);
  for (guint i = 0; i < g_list_model_get_n_items (windows); i++)
    {
      g_autoptr(GtkWindow) other = g_list_model_get_item (windows, i);

      if (ADMIN_IS_CONNECT_WINDOW (other))
        return ADMIN_CONNECT_WINDOW (other);
    }
  ck_abort_msg ("there is no window to connect with");
}

/* The row that is called so. */
static GtkWidget *
find_row (GtkWidget  *window,
          const char *title)
{
  GtkWidget *label = window_fixture_find (window, title);

  ck_assert_msg (label != NULL, "%s", title);
  return gtk_widget_get_ancestor (label, ADW_TYPE_PREFERENCES_ROW);
}

static void
type_host (AdminConnectWindow *window,
           const char         *host)
{
  GtkWidget *row = find_row (GTK_WIDGET (window), "Host");

  gtk_editable_set_text (GTK_EDITABLE (row), host);
  g_signal_emit_by_name (row, "entry-activated");
}

START_TEST (test_failure_is_told_and_nothing_lost)
{
  AdminWindow *window = window_fixture_open ();
  AdminConnectWindow *connect = open_connect_window (window);

  window_fixture_wait_for (window, "web");
  type_host (connect, "anna@unknown");
  window_fixture_wait_for ((AdminWindow *) connect, "Cannot resolve the host name");
  ck_assert_str_eq (gtk_editable_get_text (GTK_EDITABLE (find_row (GTK_WIDGET (connect), "Host"))), "anna@unknown");
}
END_TEST

START_TEST (test_a_cluster_is_listed_once)
{
  AdminWindow *window = window_fixture_open ();
  GtkApplication *application = gtk_window_get_application (GTK_WINDOW (window));
  GListModel *connections = admin_application_get_connections (ADMIN_APPLICATION (application));
  AdminConnectWindow *connect = open_connect_window (window);
  g_autoptr(GPtrArray) saved = NULL;
  g_autoptr(GError) error = NULL;

  window_fixture_wait_for (window, "web");
  gtk_editable_set_text (GTK_EDITABLE (find_row (GTK_WIDGET (connect), "Save as")), "Finance");
  type_host (connect, "anna@fin-a");
  while (g_str_equal (admin_connection_get_id (admin_window_get_connection (window)), "local"))
    g_main_context_iteration (NULL, TRUE);
  /* Both connections lead to the same cluster. */
  ck_assert_uint_eq (g_list_model_get_n_items (connections), 1);
  ck_assert_str_eq (admin_connection_get_id (admin_window_get_connection (window)), "ssh:anna%40fin-a");
  saved = cluster_remote_list_saved (&error);
  ck_assert_msg (saved != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_uint_eq (saved->len, 1);
  ck_assert_str_eq (cluster_remote_get_name (saved->pdata[0]), "Finance");

  /* The window goes back to the one that is left. */
  g_object_unref (admin_connections_add (ADMIN_CONNECTIONS (connections), admin_connection_new ("unix:path=/nonexistent")));
  g_action_group_activate_action (G_ACTION_GROUP (application), "disconnect", NULL);
  ck_assert_uint_eq (g_list_model_get_n_items (connections), 1);
  ck_assert_str_eq (admin_connection_get_id (admin_window_get_connection (window)), "unix:path=/nonexistent");
  ck_assert (!g_action_group_get_action_enabled (G_ACTION_GROUP (application), "disconnect"));
}
END_TEST

static gboolean
can_act (gpointer window)
{
  return g_action_group_get_action_enabled (window, "new-group");
}

static gboolean
cannot_act (gpointer window)
{
  return !can_act (window);
}

/* A window on the first of two nodes, which has just fallen silent. */
static AdminWindow *
open_silent (const char *second)
{
  AdminWindow *window = window_fixture_open ();
  GListModel *connections = admin_application_get_connections (ADMIN_APPLICATION (gtk_window_get_application (GTK_WINDOW (window))));
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *[]) { "fin-a", second, NULL });
  g_autoptr(AdminConnection) connection = admin_connections_add (ADMIN_CONNECTIONS (connections), admin_connection_new_by (admin_route_new_remote (remote)));

  admin_window_show (window, connection, ADMIN_PLACE_CLUSTER);
  fixture_wait (can_act, window);
  fixture_signal_ssh ("fin-a", SIGSTOP);
  window_fixture_wait_for (window, "fin-a is not responding");
  return window;
}

START_TEST (test_silent_node_gives_way)
{
  AdminWindow *window = open_silent ("fin-b");

  window_fixture_wait_until_gone (window, "has been unreachable since");
  ck_assert_str_eq (cluster_remote_get_host (admin_route_get_remote (admin_connection_get_route (admin_window_get_connection (window)))), "fin-b");
  fixture_wait (can_act, window);
  window_fixture_show (window, "/org/cluster/group/00000000000000a1");
  window_fixture_wait_for (window, "cluster -H fin-b group ");
}
END_TEST

START_TEST (test_commands_name_their_cluster)
{
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *[]) { "fin-a", NULL });
  g_autoptr(ClusterClient) client = cluster_client_new_remote_sync (remote, NULL, NULL);
  g_autofree char *by_host = admin_aim_commands (client, g_strdup ("cluster group set a 'Description=it'\\''s\ncluster one'\ncluster group online a"));
  g_autofree char *by_name = NULL;

  ck_assert_str_eq (by_host, "cluster -H fin-a group set a 'Description=it'\\''s\ncluster one'\ncluster -H fin-a group online a");
  ck_assert (cluster_remote_save (remote, "finance", NULL));
  by_name = admin_aim_commands (client, admin_aim_commands (client, g_strdup ("cluster status")));
  ck_assert_str_eq (by_name, "cluster -C finance status");
}
END_TEST

START_TEST (test_node_that_speaks_again_is_kept)
{
  AdminWindow *window = open_silent ("silent");
  g_autoptr(ClusterClient) client = g_object_ref (admin_connection_get_client (admin_window_get_connection (window)));

  fixture_wait (cannot_act, window);
  fixture_signal_ssh ("fin-a", SIGCONT);
  window_fixture_wait_until_gone (window, "has been unreachable since");
  ck_assert_ptr_eq (admin_connection_get_client (admin_window_get_connection (window)), client);
  fixture_wait (can_act, window);
}
END_TEST

static gboolean
can_force (gpointer window)
{
  return g_action_group_get_action_enabled (window, "force-quorum");
}

/* Both hosts lead to the same service, so the other one has no quorum either. */
START_TEST (test_majority_is_sought_before_force_quorum)
{
  AdminWindow *window = window_fixture_open ();
  GListModel *connections = admin_application_get_connections (ADMIN_APPLICATION (gtk_window_get_application (GTK_WINDOW (window))));
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *[]) { "fin-a", "fin-b", NULL });
  g_autoptr(AdminConnection) connection = admin_connections_add (ADMIN_CONNECTIONS (connections), admin_connection_new_by (admin_route_new_remote (remote)));

  admin_window_show (window, connection, ADMIN_PLACE_CLUSTER);
  fixture_wait (can_act, window);
  window_fixture_set ("/org/cluster/node/2", "org.cluster.Node", "{'State': <'down'>}");
  window_fixture_set ("/org/cluster/Cluster", "org.cluster.Quorum", "{'Quorate': <false>}");
  window_fixture_wait_for (window, "Looking for the majority");
  ck_assert (!admin_action_can_force_quorum (CLUSTER_OBJECT (cluster_client_get_cluster (admin_connection_get_client (connection)))));
  window_fixture_wait_for (window, "so it is not powered off");
  fixture_wait (can_force, window);
  window_fixture_set ("/org/cluster/Cluster", "org.cluster.Quorum", "{'Quorate': <true>}");
  window_fixture_wait_until_gone (window, "which has no quorum");
}
END_TEST

START_TEST (test_a_preferred_host_is_tried_first)
{
  g_autoptr(ClusterRemote) remote = cluster_remote_new ((const char *[]) { "fin-a", NULL });
  g_autoptr(ClusterClient) client = NULL;

  cluster_remote_prefer_host (remote, "fin-c");
  client = cluster_client_new_remote_sync (remote, NULL, NULL);
  ck_assert_str_eq (cluster_remote_get_host (remote), "fin-c");
}
END_TEST

START_TEST (test_read_only_is_told_and_can_be_unlocked)
{
  AdminWindow *window = window_fixture_open ();
  GtkWidget *unlock;

  fixture_wait (can_act, window);
  ck_assert (g_action_group_get_action_enabled (G_ACTION_GROUP (window), "add-node"));
  admin_standing_set (admin_connection_get_client (admin_window_get_connection (window)), ADMIN_STANDING_READ_ONLY, TRUE);
  window_fixture_wait_for (window, "You have read-only access");
  fixture_wait (cannot_act, window);
  ck_assert (!g_action_group_get_action_enabled (G_ACTION_GROUP (window), "new-application"));
  ck_assert (!g_action_group_get_action_enabled (G_ACTION_GROUP (window), "add-node"));
  ck_assert (!g_action_group_get_action_enabled (G_ACTION_GROUP (window), "act-on"));
  unlock = gtk_widget_get_ancestor (window_fixture_find (GTK_WIDGET (window), "Unlock"), GTK_TYPE_BUTTON);
  g_signal_emit_by_name (unlock, "clicked");
  window_fixture_wait_until_gone (window, "You have read-only access");
  fixture_wait (can_act, window);
  ck_assert (g_action_group_get_action_enabled (G_ACTION_GROUP (window), "add-node"));
}
END_TEST

static GtkWindow *
find_prompt (void)
{
  GListModel *windows = gtk_window_get_toplevels ();
  g_autoptr(GtkWindow) last = g_list_model_get_item (windows, g_list_model_get_n_items (windows) - 1);

  return admin_prompt_is_dialog (last) ? last : NULL;
}

static gboolean
has_prompt (gpointer is_wanted)
{
  return (find_prompt () != NULL) == GPOINTER_TO_INT (is_wanted);
}

/* The test plays cluster-askpass. It gets an answer in the first round, and is cancelled in the second. */
START_TEST (test_password_dialog_has_a_parent)
{
  g_autoptr(GSocket) socket = admin_prompt_new_socket ();
  g_autoptr(GSocketAddress) address = NULL;
  AdminWindow *window;
  GtkWindow *connect, *dialog;
  char reply[16] = "";

  admin_askpass_listen ();
  window = window_fixture_open ();
  window_fixture_wait_for (window, "web");
  connect = GTK_WINDOW (open_connect_window (window));
  gtk_window_set_modal (connect, TRUE);
  address = admin_prompt_new_address (g_getenv (ADMIN_PROMPT_VARIABLE));
  ck_assert (g_socket_connect (socket, address, NULL, NULL));
  ck_assert_int_eq (g_socket_send (socket, "s<anna>:", 8, NULL, NULL), 8);
  fixture_wait (has_prompt, GINT_TO_POINTER (TRUE));
  ck_assert_int_eq (g_socket_receive (socket, reply, 1, NULL, NULL), 1);
  dialog = find_prompt ();
  ck_assert_ptr_nonnull (window_fixture_find (GTK_WIDGET (dialog), "<anna>:"));
  ck_assert_ptr_eq (gtk_window_get_transient_for (dialog), connect);
  gtk_window_destroy (connect);
  ck_assert_ptr_eq (gtk_window_get_transient_for (dialog), window);

  gtk_editable_set_text (GTK_EDITABLE (adw_message_dialog_get_extra_child (ADW_MESSAGE_DIALOG (dialog))), "secret");
  adw_message_dialog_response (ADW_MESSAGE_DIALOG (dialog), _i == 0 ? "answer" : "cancel");
  ck_assert_int_eq (g_socket_receive (socket, reply, sizeof reply - 1, NULL, NULL), _i == 0 ? 7 : 0);
  ck_assert (_i != 0 || g_str_equal (reply, "secret\n"));
  fixture_wait (has_prompt, GINT_TO_POINTER (FALSE));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-connect");
  TCase *tcase = tcase_create ("connect");

  tcase_add_checked_fixture (tcase, set_up, fixture_down);
  tcase_set_timeout (tcase, 60);
  tcase_add_test (tcase, test_failure_is_told_and_nothing_lost);
  tcase_add_test (tcase, test_a_cluster_is_listed_once);
  tcase_add_test (tcase, test_silent_node_gives_way);
  tcase_add_test (tcase, test_commands_name_their_cluster);
  tcase_add_test (tcase, test_node_that_speaks_again_is_kept);
  tcase_add_test (tcase, test_majority_is_sought_before_force_quorum);
  tcase_add_test (tcase, test_a_preferred_host_is_tried_first);
  tcase_add_test (tcase, test_read_only_is_told_and_can_be_unlocked);
  tcase_add_loop_test (tcase, test_password_dialog_has_a_parent, 0, 2);
  suite_add_tcase (suite, tcase);
  return window_fixture_run (suite);
}
