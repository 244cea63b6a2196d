/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <linux/rtnetlink.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cluster-proc-net.h"
#include "cluster-proc-stat.h"

START_TEST (a_name_may_look_like_the_following_fields)
{
  ClusterProcStat own, parent;

  ck_assert_int_eq (prctl (PR_SET_NAME, "a) Z 7 (b"), 0);
  ck_assert (cluster_proc_stat_read (getpid (), &own));
  ck_assert_str_eq (own.name, "a) Z 7 (b");
  ck_assert_int_eq (own.state, 'R');
  ck_assert_int_eq (own.parent, getppid ());
  ck_assert_int_eq (own.session, getsid (0));
  ck_assert_uint_gt (own.resident_pages, 0);
  ck_assert (cluster_proc_stat_read (getppid (), &parent));
  ck_assert_uint_ge (own.start_time, parent.start_time);
  ck_assert (!cluster_proc_stat_read (G_MAXINT, &own));
}
END_TEST

static const ClusterProcSocket *
find (GArray *sockets, int fd)
{
  struct stat status;

  ck_assert_int_eq (fstat (fd, &status), 0);
  for (guint i = 0; i < sockets->len; i++)
    if (g_array_index (sockets, ClusterProcSocket, i).inode == status.st_ino)
      return &g_array_index (sockets, ClusterProcSocket, i);
  return NULL;
}

static GSocket *
open_bound (GSocketAddress *address, GSocketType type)
{
  GSocket *socket = g_socket_new (g_socket_address_get_family (address), type, 0, NULL);

  ck_assert (g_socket_bind (socket, address, FALSE, NULL));
  ck_assert (type != G_SOCKET_TYPE_STREAM || g_socket_listen (socket, NULL));
  return socket;
}

START_TEST (listeners_are_told_from_connections)
{
  GSocketType type = _i == 0 ? G_SOCKET_TYPE_STREAM : G_SOCKET_TYPE_DATAGRAM;
  g_autoptr (GSocketAddress) any_port = g_inet_socket_address_new_from_string ("127.0.0.3", 0);
  g_autoptr (GSocket) server = open_bound (any_port, type), client = g_socket_new (G_SOCKET_FAMILY_IPV4, type, 0, NULL);
  g_autoptr (GSocketAddress) bound = g_socket_get_local_address (server, NULL);
  g_autoptr (GArray) sockets = NULL, listeners = NULL;
  g_autoptr (GInetAddress) address = NULL;
  const ClusterProcSocket *listener, *connection;

  ck_assert (g_socket_connect (client, bound, NULL, NULL));
  ck_assert_int_eq (g_socket_send (client, "x", 1, NULL, NULL), 1);
  ck_assert (g_socket_condition_timed_wait (server, G_IO_IN, G_USEC_PER_SEC, NULL, NULL));
  sockets = cluster_proc_net_read (0, _i == 0 ? CLUSTER_PROC_NET_TCP : CLUSTER_PROC_NET_UDP);
  listener = find (sockets, g_socket_get_fd (server));
  connection = find (sockets, g_socket_get_fd (client));
  ck_assert (listener != NULL && listener->is_listener && listener->unread_bytes > 0);
  ck_assert_uint_eq (listener->port, g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound)));
  address = cluster_proc_socket_dup_address (listener);
  ck_assert (g_inet_address_equal (address, g_inet_socket_address_get_address (G_INET_SOCKET_ADDRESS (bound))));
  ck_assert (connection != NULL && connection->is_established && !connection->is_listener);
  ck_assert (IN6_ARE_ADDR_EQUAL (&connection->peer_address, &listener->address));

  listeners = cluster_proc_net_read (0, CLUSTER_PROC_NET_TCP_LISTENERS);
  ck_assert_int_eq (find (listeners, g_socket_get_fd (server)) != NULL, type == G_SOCKET_TYPE_STREAM);
  ck_assert_ptr_null (find (listeners, g_socket_get_fd (client)));
}
END_TEST

START_TEST (a_path_may_contain_separators)
{
  g_autofree char *directory = g_dir_make_tmp (NULL, NULL), *path = g_build_filename (directory, "a: b", NULL);
  g_autoptr (GSocketAddress) address = g_unix_socket_address_new (path);
  g_autoptr (GSocket) server = open_bound (address, G_SOCKET_TYPE_STREAM);
  g_autoptr (GArray) sockets = cluster_proc_net_read (getpid (), CLUSTER_PROC_NET_UNIX);
  const ClusterProcSocket *listener = find (sockets, g_socket_get_fd (server));

  ck_assert (g_remove (path) == 0 && g_remove (directory) == 0);
  ck_assert (listener != NULL && listener->is_listener);
  ck_assert_str_eq (listener->path, path);
}
END_TEST

START_TEST (netlink_groups_are_read)
{
  struct sockaddr_nl address = { .nl_family = AF_NETLINK, .nl_groups = RTMGRP_IPV4_IFADDR };
  int fd = socket (AF_NETLINK, SOCK_RAW, NETLINK_ROUTE);
  g_autoptr (GArray) sockets = NULL;
  const ClusterProcSocket *found;

  ck_assert_int_eq (bind (fd, (struct sockaddr *) &address, sizeof address), 0);
  sockets = cluster_proc_net_read (0, CLUSTER_PROC_NET_NETLINK);
  found = find (sockets, fd);
  ck_assert (found != NULL && found->protocol == NETLINK_ROUTE && found->groups == RTMGRP_IPV4_IFADDR);
  close (fd);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("proc-tables");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, a_name_may_look_like_the_following_fields);
  tcase_add_loop_test (tests, listeners_are_told_from_connections, 0, 2);
  tcase_add_test (tests, a_path_may_contain_separators);
  tcase_add_test (tests, netlink_groups_are_read);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
