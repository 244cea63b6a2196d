/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client-fixture.h"

/* The far side is this machine: fake-ssh.sh stands for ssh. */

static char *folder;

static void
write_program (const char *name,
               const char *text)
{
  g_autofree char *path = g_build_filename (folder, name, NULL);

  ck_assert (g_file_set_contents (path, text, -1, NULL));
  ck_assert_int_eq (g_chmod (path, 0755), 0);
}

static void
remote_up (void)
{
  g_autofree char *ssh = NULL, *path = NULL;

  fixture_up ();
  folder = g_dir_make_tmp ("cluster-remote-XXXXXX", NULL);
  ssh = g_build_filename (folder, "ssh", NULL);
  ck_assert_int_eq (symlink (g_getenv ("FAKE_SSH"), ssh), 0);
  path = g_strdup_printf ("%s:%s", folder, g_getenv ("PATH"));
  g_setenv ("PATH", path, TRUE);
  g_setenv ("FAKE_SSH_PIDS", folder, TRUE);
  g_setenv ("XDG_CONFIG_HOME", folder, TRUE);
  g_setenv ("FAKE_SSH_BUS", g_test_dbus_get_bus_address (fixture.bus), TRUE);
  /* What works went through ssh. */
  g_setenv ("CLUSTER_BUS_ADDRESS", "unix:path=/nonexistent/bus", TRUE);
}

static void
remote_down (void)
{
  const char *words[] = { "rm", "-rf", folder, NULL };

  fixture_down ();
  ck_assert (g_spawn_sync (NULL, (char **) words, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  g_clear_pointer (&folder, g_free);
}

static ClusterRemote *
make_remote (const char *hosts)
{
  g_auto(GStrv) list = g_strsplit (hosts, ",", -1);

  return cluster_remote_new ((const char * const *) list);
}

static void
keep_result_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

static gboolean
is_set (gpointer pointer)
{
  return *(gpointer *) pointer != NULL;
}

static gboolean
is_disconnected (gpointer client)
{
  return !cluster_client_get_connected (client);
}

static ClusterClient *
connect_async (ClusterRemote  *remote,
               GError        **error)
{
  g_autoptr(GAsyncResult) result = NULL;

  cluster_client_new_remote_async (remote, NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  return cluster_client_new_remote_finish (result, error);
}

START_TEST (it_is_a_client_like_others)
{
  static const char *const hosts[] = { "anna@good", "plain" };

  for (guint i = 0; i < G_N_ELEMENTS (hosts); i++)
    for (guint is_async = 0; is_async < 2; is_async++)
      {
        g_autoptr(GError) error = NULL;
        g_autoptr(ClusterRemote) remote = make_remote (hosts[i]);
        g_autoptr(ClusterClient) client = is_async ? connect_async (remote, &error) : cluster_client_new_remote_sync (remote, NULL, &error);

        ck_assert_msg (client != NULL, "%s", error != NULL ? error->message : "");
        ck_assert (cluster_client_get_connected (client));
        ck_assert_ptr_nonnull (cluster_client_find_group (client, "web"));
        ck_assert_ptr_eq (cluster_client_get_remote (client), remote);
        ck_assert_str_eq (cluster_remote_get_host (remote), hosts[i]);
        ck_assert_str_eq (cluster_remote_get_step (remote), "connected");
        /* Only cluster-bridge asks, but who cannot be asked on the node may be by ssh. */
        ck_assert_int_eq (cluster_remote_get_can_ask (remote), i == 0);
      }
}
END_TEST

START_TEST (each_failure_names_its_step)
{
  static const char *const steps[][2] = {
    { "dead", "reach" }, { "unknown", "reach" }, { "stranger", "host-key" }, { "closed", "login" }, { "bare", "bridge" }, { "busless", "bridge" },
  };

  for (guint i = 0; i < G_N_ELEMENTS (steps); i++)
    {
      g_autoptr(GError) error = NULL, other = NULL;
      g_autoptr(ClusterRemote) remote = make_remote (steps[i][0]);

      ck_assert_ptr_null (connect_async (remote, &error));
      ck_assert_str_eq (cluster_remote_get_step (remote), steps[i][1]);
      ck_assert (error->domain == CLUSTER_ERROR);
      ck_assert_ptr_nonnull (strstr (error->message, steps[i][0]));
      ck_assert_ptr_null (cluster_client_new_remote_sync (remote, NULL, &other));
      ck_assert_str_eq (other->message, error->message);
    }
}
END_TEST

START_TEST (a_node_without_the_service_is_passed_over)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterRemote) remote = make_remote ("good,plain");

  fixture_stop_service ();
  ck_assert_ptr_null (connect_async (remote, &error));
  ck_assert_str_eq (cluster_remote_get_step (remote), "service");
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  ck_assert_ptr_nonnull (strstr (error->message, "systemctl start clusterd"));
}
END_TEST

START_TEST (ssh_asks_through_a_program)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterRemote) remote = make_remote ("asking");
  g_autoptr(ClusterClient) client = NULL;
  g_autofree char *askpass = g_build_filename (folder, "askpass", NULL);

  write_program ("askpass", "#!/bin/sh\necho secret\n");
  cluster_remote_set_askpass (remote, askpass);
  cluster_remote_set_interactive (remote, FALSE);
  ck_assert_ptr_null (connect_async (remote, &error));
  ck_assert_str_eq (cluster_remote_get_step (remote), "login");
  g_clear_error (&error);

  cluster_remote_set_interactive (remote, TRUE);
  client = connect_async (remote, &error);
  ck_assert_msg (client != NULL, "%s", error != NULL ? error->message : "");
}
END_TEST

/* The lost one may come back, but the others are tried first. */
START_TEST (another_node_takes_over)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterRemote) remote = make_remote ("good,192.0.2.7");
  g_autoptr(ClusterClient) client = connect_async (remote, &error), next = NULL;
  const char *words[] = { "pkill", "-KILL", "-P", NULL, "cluster-bridge", NULL };
  g_autofree char *parent = g_strdup_printf ("%d", getpid ());

  ck_assert_ptr_nonnull (client);
  ck_assert_str_eq (cluster_remote_get_host (remote), "good");
  words[3] = parent;
  ck_assert (g_spawn_sync (NULL, (char **) words, NULL, G_SPAWN_SEARCH_PATH, NULL, NULL, NULL, NULL, NULL, NULL));
  fixture_wait (is_disconnected, client);
  ck_assert_ptr_nonnull (cluster_client_find_group (client, "web"));

  next = connect_async (remote, &error);
  ck_assert_ptr_nonnull (next);
  ck_assert_str_eq (cluster_remote_get_host (remote), "192.0.2.7");
}
END_TEST

START_TEST (other_ways_to_the_lost_node_come_last)
{
  g_autoptr(ClusterRemote) remote = make_remote ("good");
  g_autoptr(ClusterClient) client = NULL, next = NULL;
  const char *nodes[] = { "/org/cluster/node/1", "/org/cluster/node/2" }, *addresses[] = { "192.0.2.1", "192.0.2.2" };

  fixture_tell ("Set", g_variant_new_parsed ("('/org/cluster/Cluster', 'org.cluster.Cluster', {'LocalNode': <%o>})", nodes[_i]));
  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    {
      g_autofree char *path = g_strdup_printf ("/org/cluster/network_interface/%u_0", i + 1);

      fixture_tell ("Add", g_variant_new_parsed ("(%s, 'org.cluster.NetworkInterface', {'Node': <%o>, 'Address': <%s>})", path, nodes[i], addresses[i]));
    }
  client = connect_async (remote, NULL);
  next = connect_async (remote, NULL);
  ck_assert (client != NULL && next != NULL);
  ck_assert_str_eq (cluster_remote_get_host (remote), addresses[1 - _i]);
}
END_TEST

static gboolean
is_silent (gpointer client)
{
  return cluster_client_get_silent (client);
}

static gboolean
is_heard (gpointer client)
{
  return !cluster_client_get_silent (client);
}

static void
count_cb (guint *count)
{
  ++*count;
}

START_TEST (silence_is_noticed_and_ends_nothing)
{
  g_autoptr(ClusterRemote) remote = make_remote ("good");
  g_autoptr(ClusterClient) client = connect_async (remote, NULL);
  guint n_changes = 0;

  g_signal_connect_swapped (client, "notify::silent", G_CALLBACK (count_cb), &n_changes);
  fixture_signal_ssh ("good", SIGSTOP);
  fixture_wait (is_silent, client);
  fixture_signal_ssh ("good", SIGCONT);
  fixture_wait (is_heard, client);
  ck_assert_uint_eq (n_changes, 2);
  ck_assert (cluster_client_get_connected (client));
}
END_TEST

START_TEST (a_node_that_speaks_again_is_the_one_that_is_noted)
{
  g_autoptr(ClusterRemote) remote = make_remote ("good,plain");
  g_autoptr(ClusterClient) client = connect_async (remote, NULL), other = NULL;
  gboolean can_ask = cluster_remote_get_can_ask (remote);

  fixture_signal_ssh ("good", SIGSTOP);
  fixture_wait (is_silent, client);
  other = connect_async (remote, NULL);
  fixture_signal_ssh ("good", SIGCONT);
  ck_assert_str_eq (cluster_remote_get_host (remote), "plain");
  fixture_wait (is_heard, client);
  ck_assert_str_eq (cluster_remote_get_host (remote), "good");
  ck_assert_int_eq (cluster_remote_get_can_ask (remote), can_ask);
}
END_TEST

static gboolean
has_counted (gpointer count)
{
  return *(guint *) count > 0;
}

/* One message takes six seconds, and no answer gets past it. */
START_TEST (a_slow_line_is_not_silent)
{
  g_autoptr(ClusterRemote) remote = make_remote ("slow");
  g_autoptr(ClusterClient) client = connect_async (remote, NULL);
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autofree char *text = g_strnfill (120000, 'x');
  guint n_changes = 0, n_texts = 0;

  g_signal_connect_swapped (client, "notify::silent", G_CALLBACK (count_cb), &n_changes);
  g_signal_connect_swapped (group, "changed::Description", G_CALLBACK (count_cb), &n_texts);
  fixture_tell ("Set", g_variant_new_parsed ("(%s, 'org.cluster.Group', {'Description': <%s>})", cluster_object_get_path (group), text));
  fixture_wait (has_counted, &n_texts);
  ck_assert_uint_eq (n_changes, 0);
}
END_TEST

START_TEST (it_can_be_cancelled)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  g_autoptr(ClusterRemote) remote = make_remote ("silent,good");

  cluster_client_new_remote_async (remote, cancellable, keep_result_cb, &result);
  g_cancellable_cancel (cancellable);
  fixture_wait (is_set, &result);
  ck_assert_ptr_null (cluster_client_new_finish (result, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
}
END_TEST

START_TEST (saved_connections_are_kept)
{
  static const char *const addresses[] = { "192.0.2.1", "no address", "2001:db8::1", NULL };
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterRemote) remote = make_remote ("anna@good"), again = NULL;
  g_autoptr(GPtrArray) list = NULL;

  ck_assert_ptr_null (cluster_remote_new_saved ("finance", &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
  g_clear_error (&error);
  ck_assert (!cluster_remote_save (remote, "", &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_NAME));
  g_clear_error (&error);

  ck_assert (cluster_remote_save (remote, "Büro 1", NULL));
  ck_assert (cluster_remote_learn_addresses (remote, addresses, NULL));
  again = cluster_remote_new_saved ("Büro 1", NULL);
  ck_assert_str_eq (cluster_remote_get_hosts (again)[0], "anna@good");
  ck_assert_str_eq (cluster_remote_get_addresses (again)[0], "192.0.2.1");
  ck_assert_str_eq (cluster_remote_get_addresses (again)[1], "2001:db8::1");
  ck_assert_ptr_null (cluster_remote_get_addresses (again)[2]);

  /* Who deleted it does not get it back because somebody is still connected. */
  ck_assert (cluster_remote_delete_saved ("Büro 1", NULL));
  ck_assert (cluster_remote_learn_addresses (remote, addresses + 1, NULL));
  list = cluster_remote_list_saved (NULL);
  ck_assert_uint_eq (list->len, 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("client-remote");
  TCase *tcase = tcase_create ("remote");

  tcase_set_timeout (tcase, FIXTURE_LIMIT_S);
  tcase_add_checked_fixture (tcase, remote_up, remote_down);
  suite_add_tcase (suite, tcase);
  tcase_add_test (tcase, it_is_a_client_like_others);
  tcase_add_test (tcase, each_failure_names_its_step);
  tcase_add_test (tcase, a_node_without_the_service_is_passed_over);
  tcase_add_test (tcase, ssh_asks_through_a_program);
  tcase_add_test (tcase, another_node_takes_over);
  tcase_add_loop_test (tcase, other_ways_to_the_lost_node_come_last, 0, 2);
  tcase_add_test (tcase, silence_is_noticed_and_ends_nothing);
  tcase_add_test (tcase, a_node_that_speaks_again_is_the_one_that_is_noted);
  tcase_add_test (tcase, a_slow_line_is_not_silent);
  tcase_add_test (tcase, it_can_be_cancelled);
  tcase_add_test (tcase, saved_connections_are_kept);
  return fixture_run (suite);
}
