/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "client-fixture.h"

static gboolean
is_connected (gpointer client)
{
  return cluster_client_get_connected (client);
}

static gboolean
is_disconnected (gpointer client)
{
  return !cluster_client_get_connected (client);
}

static gboolean
is_set (gpointer pointer)
{
  return *(gpointer *) pointer != NULL;
}

static void
keep_result_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

START_TEST (without_a_bus_it_says_so)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterClient) client = cluster_client_new_sync ("unix:path=/nonexistent/bus", NULL, &error);

  ck_assert_ptr_null (client);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  ck_assert_ptr_nonnull (strstr (error->message, "/nonexistent/bus"));
}
END_TEST

START_TEST (without_a_service_it_says_so)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(GAsyncResult) result = NULL;

  fixture_stop_service ();
  client = cluster_client_new_sync (NULL, NULL, &error);
  ck_assert_ptr_null (client);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  ck_assert_ptr_nonnull (strstr (error->message, "systemctl start clusterd"));

  g_clear_error (&error);
  cluster_client_new_async (NULL, NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  client = cluster_client_new_finish (result, &error);
  ck_assert_ptr_null (client);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
}
END_TEST

START_TEST (it_can_wait_for_the_service)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterClient) client = NULL;

  fixture_stop_service ();
  client = g_initable_new (CLUSTER_TYPE_CLIENT, NULL, &error, "require-service", FALSE, NULL);
  ck_assert_ptr_nonnull (client);
  ck_assert (!cluster_client_get_connected (client));
  ck_assert_ptr_null (cluster_client_get_cluster (client));

  fixture_start_service (0);
  fixture_wait (is_connected, client);
  ck_assert_ptr_nonnull (cluster_client_find_group (client, "web"));
}
END_TEST

static void
check_lists (ClusterClient *client)
{
  ClusterGroup *group = cluster_client_find_group (client, "web");
  ClusterNode *node = cluster_client_find_node (client, "a");

  ck_assert (cluster_client_get_connected (client));
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_nodes (client)), 2);
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_groups (client)), 1);
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_resources (client)), 1);
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_resource_types (client)), 1);
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_jobs (client)), 0);
  ck_assert (g_list_model_get_item_type (cluster_client_get_groups (client)) == CLUSTER_TYPE_GROUP);
  ck_assert_ptr_eq (cluster_group_get_owner (group), node);
  ck_assert_ptr_eq (cluster_cluster_get_local_node (cluster_client_get_cluster (client)), node);
  ck_assert_ptr_nonnull (cluster_client_get_quorum (client));
  ck_assert_ptr_nonnull (cluster_client_get_database (client));
  ck_assert_ptr_null (cluster_client_get_setup (client));

  ck_assert_ptr_eq (cluster_client_find_group (client, "00000000000000a1"), group);
  ck_assert_ptr_eq (cluster_client_find_group (client, "/org/cluster/group/00000000000000a1"), group);
  ck_assert_ptr_eq (cluster_client_get_object (client, "/org/cluster/group/00000000000000a1"), group);
  ck_assert_ptr_null (cluster_client_find_group (client, "site"));
  ck_assert_ptr_null (cluster_client_get_object (client, "/"));
  ck_assert_ptr_null (cluster_client_get_object (client, "/org/cluster/group/0"));
  ck_assert_ptr_nonnull (cluster_client_find_resource_type (client, "generic-application"));
}

START_TEST (lists_are_complete_at_once)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  check_lists (client);
}
END_TEST

/* The first does not know GetObjects, and the second names its version. */
START_TEST (a_service_before_0_5_is_refused)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GAsyncResult) result = NULL;

  if (_i == 0)
    fixture_tell ("Answer", g_variant_new ("(sv)", "org.cluster.Cluster.GetObjects", g_variant_new_string ("org.freedesktop.DBus.Error.UnknownMethod")));
  else
    fixture_tell ("Add", g_variant_new_parsed ("('/org/cluster/Setup', 'org.cluster.Setup', {'Version': <'0.4.0'>})"));
  ck_assert_ptr_null (cluster_client_new_sync (NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
  g_clear_error (&error);
  cluster_client_new_async (NULL, NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  ck_assert_ptr_null (cluster_client_new_finish (result, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
  ck_assert_str_eq (error->message, "The cluster service is older than release 0.5, so this program cannot use it. Use the programs that "
                                    "are installed on its node, or upgrade the cluster");
}
END_TEST

START_TEST (a_later_release_is_accepted)
{
  g_autoptr(ClusterClient) client = NULL;

  fixture_tell ("Add", g_variant_new_parsed ("('/org/cluster/Setup', 'org.cluster.Setup', {'Version': <'0.10.0'>})"));
  client = fixture_connect ();
  ck_assert_ptr_nonnull (cluster_client_get_setup (client));
}
END_TEST

START_TEST (it_connects_without_blocking)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(ClusterClient) client = NULL;

  cluster_client_new_async (g_test_dbus_get_bus_address (fixture.bus), NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  client = cluster_client_new_finish (result, &error);
  ck_assert_ptr_nonnull (client);
  check_lists (client);
}
END_TEST

START_TEST (a_given_connection_stays_open)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(ClusterClient) client = cluster_client_new_for_connection_sync (fixture.tester, NULL, &error);

  ck_assert_ptr_nonnull (client);
  check_lists (client);
  g_clear_object (&client);

  cluster_client_new_for_connection_async (fixture.tester, NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  client = cluster_client_new_for_connection_finish (result, &error);
  ck_assert_ptr_nonnull (client);
  check_lists (client);
  g_clear_object (&client);
  ck_assert (!g_dbus_connection_is_closed (fixture.tester));
}
END_TEST

START_TEST (a_closed_connection_is_noticed)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterGroup *group = cluster_client_find_group (client, "web");
  g_autoptr(GError) error = NULL;

  ck_assert (g_dbus_connection_close_sync (cluster_client_get_connection (client), NULL, NULL));
  fixture_wait (is_disconnected, client);
  ck_assert_ptr_null (cluster_group_online_sync (group, NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  ck_assert_str_eq (cluster_group_get_state (group), "offline");
}
END_TEST

/* The client handles the news of a new service instance only after its connection has closed, as when a cluster shuts down. */
START_TEST (a_new_service_is_announced_just_before_the_connection_closes)
{
  g_autoptr(GMainContext) context = g_main_context_new ();
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(GVariant) reply = NULL;
  GDBusConnection *connection;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  g_main_context_push_thread_default (context);
  client = fixture_connect ();
  g_main_context_pop_thread_default (context);
  connection = cluster_client_get_connection (client);

  fixture_stop_service ();
  fixture_start_service (0);
  /* After this round trip, NameOwnerChanged is queued in the client's context. */
  reply = g_dbus_connection_call_sync (connection, "org.freedesktop.DBus", "/org/freedesktop/DBus", "org.freedesktop.DBus", "GetNameOwner",
                                       g_variant_new ("(s)", "org.cluster.Service"), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, NULL);
  ck_assert_ptr_nonnull (reply);
  ck_assert (g_dbus_connection_close_sync (connection, NULL, NULL));

  g_main_context_push_thread_default (context);
  while (g_main_context_iteration (context, FALSE))
    continue;
  ck_assert (!cluster_client_get_connected (client));
  g_clear_object (&client);
  while (g_main_context_iteration (context, FALSE))
    continue;
  g_main_context_pop_thread_default (context);
}
END_TEST

START_TEST (a_given_connection_is_already_closed)
{
  g_autoptr(ClusterClient) first = fixture_connect ();
  GDBusConnection *connection = cluster_client_get_connection (first);
  g_autoptr(GError) error = NULL;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  ck_assert (g_dbus_connection_close_sync (connection, NULL, NULL));
  ck_assert_ptr_null (cluster_client_new_for_connection_sync (connection, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  fixture_wait (is_disconnected, first);
}
END_TEST

START_TEST (connecting_can_be_cancelled)
{
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  g_autoptr(GError) error = NULL;
  g_autoptr(GAsyncResult) result = NULL;

  cluster_client_new_async (NULL, cancellable, keep_result_cb, &result);
  g_cancellable_cancel (cancellable);
  fixture_wait (is_set, &result);
  ck_assert_ptr_null (cluster_client_new_finish (result, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
}
END_TEST

static void
count_cb (ClusterClient *client,
          guint         *n)
{
  (*n)++;
}

/* The service comes back with the same objects, but for one that is gone meanwhile; and refuses the first two lists while it starts. */
START_TEST (it_finds_a_restarted_service)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterObject) group = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterGroup) made = cluster_client_create_group_sync (client, "for now", NULL, NULL, NULL, &error);
  guint n_ready = 0;

  ck_assert_ptr_nonnull (made);
  group = g_object_ref (CLUSTER_OBJECT (cluster_client_find_group (client, "web")));
  g_signal_connect (client, "ready", G_CALLBACK (count_cb), &n_ready);

  fixture_stop_service ();
  fixture_wait (is_disconnected, client);
  ck_assert_uint_eq (g_list_model_get_n_items (cluster_client_get_groups (client)), 2);
  ck_assert_ptr_null (cluster_group_online_sync (CLUSTER_GROUP (group), NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));

  fixture_start_service (1);
  fixture_wait (is_connected, client);
  ck_assert_uint_eq (n_ready, 1);
  check_lists (client);
  ck_assert_ptr_eq (cluster_client_find_group (client, "web"), group);
  ck_assert_ptr_null (cluster_client_find_group (client, "for now"));

  g_clear_error (&error);
  g_clear_object (&made);
}
END_TEST

START_TEST (a_refused_first_list_is_an_error)
{
  g_autoptr(GError) error = NULL;

  fixture_stop_service ();
  fixture_start_service (1);
  ck_assert_ptr_null (cluster_client_new_sync (NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY));
  ck_assert_str_eq (error->message, "the service is starting; ask again");
}
END_TEST

/* News comes in the context that was the default when the client was made, and in no other. */
START_TEST (news_comes_in_its_own_context)
{
  g_autoptr(GMainContext) context = g_main_context_new ();
  g_autoptr(ClusterClient) client = NULL;
  ClusterGroup *group;

  g_main_context_push_thread_default (context);
  client = fixture_connect ();
  g_main_context_pop_thread_default (context);
  group = cluster_client_find_group (client, "web");

  fixture_tell ("Set", g_variant_new_parsed ("('/org/cluster/group/00000000000000a1', 'org.cluster.Group', {'State': <'failed'>})"));
  while (g_main_context_iteration (NULL, FALSE))
    continue;
  ck_assert_str_eq (cluster_group_get_state (group), "offline");
  while (g_strcmp0 (cluster_group_get_state (group), "failed") != 0)
    g_main_context_iteration (context, TRUE);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("client-connect");
  TCase *tcase = fixture_add_case (suite, "connect");

  tcase_add_test (tcase, without_a_bus_it_says_so);
  tcase_add_test (tcase, without_a_service_it_says_so);
  tcase_add_test (tcase, it_can_wait_for_the_service);
  tcase_add_test (tcase, lists_are_complete_at_once);
  tcase_add_loop_test (tcase, a_service_before_0_5_is_refused, 0, 2);
  tcase_add_test (tcase, a_later_release_is_accepted);
  tcase_add_test (tcase, it_connects_without_blocking);
  tcase_add_test (tcase, a_given_connection_stays_open);
  tcase_add_test (tcase, a_closed_connection_is_noticed);
  tcase_add_test (tcase, a_new_service_is_announced_just_before_the_connection_closes);
  tcase_add_test (tcase, a_given_connection_is_already_closed);
  tcase_add_test (tcase, connecting_can_be_cancelled);
  tcase_add_test (tcase, it_finds_a_restarted_service);
  tcase_add_test (tcase, a_refused_first_list_is_an_error);
  tcase_add_test (tcase, news_comes_in_its_own_context);
  return fixture_run (suite);
}
