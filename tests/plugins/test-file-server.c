/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "module-host.h"
#include "mount-paths.h"
#include "mount-server.h"
#include "mount-tool.h"

/* Which failed checks of a file system are failures. A socket on the loopback interface is the server. */

/* clang-format off */
static const struct
{
  const char *device;
  int check_error;
  gboolean is_listening;
  const char *standbys;
  const char *properties;
  gboolean waits;
} cases[] = {
  { "127.0.0.1:/srv", CLUSTER_ERROR_TIMED_OUT, FALSE, "@as []", "{}", TRUE },
  { "//127.0.0.1/srv", CLUSTER_ERROR_FAILED, FALSE, "@as []", "{}", TRUE },
  { "127.0.0.1:/srv", CLUSTER_ERROR_TIMED_OUT, TRUE, "['n2']", "{}", TRUE },
  { "127.0.0.1:/srv", CLUSTER_ERROR_TIMED_OUT, FALSE, "['n2']", "{}", FALSE },
  { "127.0.0.1:/srv", CLUSTER_ERROR_FAILED, TRUE, "['n2']", "{}", FALSE },
  { "127.0.0.1:/srv", CLUSTER_ERROR_TIMED_OUT, FALSE, "@as []", "{'CheckTimeoutMs': <@u 40000>}", FALSE },
  { "/dev/sdz", CLUSTER_ERROR_TIMED_OUT, FALSE, "@as []", "{}", FALSE },
  { "/dev/mapper/lost", CLUSTER_ERROR_NOT_FOUND, FALSE, "@as []", "{}", TRUE },
  { "/dev/mapper/lost", CLUSTER_ERROR_NOT_FOUND, FALSE, "['n2']", "{}", FALSE },
};
/* clang-format on */

static int check_error;
static const char *standbys, *device;

gboolean
mount_paths_wait (ClusterResource *resource, const MountOptions *options, GError **error)
{
  return check_error != CLUSTER_ERROR_NOT_FOUND || mount_tool_check (resource, options, error);
}

char *
mount_paths_find_lost_disk (ClusterResource *resource)
{
  return check_error == CLUSTER_ERROR_NOT_FOUND ? g_strdup (device) : NULL;
}

gboolean
mount_tool_check (ClusterResource *resource, const MountOptions *options, GError **error)
{
  if (check_error >= 0)
    g_set_error_literal (error, CLUSTER_ERROR, check_error, "no answer");
  return check_error < 0;
}

static GVariant *
ask (gpointer unused,
     const char *method,
     GVariant *arguments,
     GVariant *options,
     GCancellable *cancellable,
     GError **error)
{
  ck_assert_str_eq (method, "PollStandbys");
  return g_variant_parse (NULL, standbys, NULL, NULL, NULL);
}

/* Returns: the mount options for the port of @server */
static char *
bind_server (GSocket *server)
{
  g_autoptr (GSocketAddress) loopback = g_inet_socket_address_new_from_string ("127.0.0.1", 0), bound = NULL;

  ck_assert (g_socket_bind (server, loopback, FALSE, NULL));
  bound = g_socket_get_local_address (server, NULL);
  return g_strdup_printf ("mountport=1,port=%u", g_inet_socket_address_get_port (G_INET_SOCKET_ADDRESS (bound)));
}

START_TEST (it_fails_only_if_that_can_help)
{
  g_autoptr (GSocket) server = g_socket_new (G_SOCKET_FAMILY_IPV4, G_SOCKET_TYPE_STREAM, 0, NULL);
  g_autoptr (ModuleHost) host = module_host_new (NULL, "file-system", "files", NULL);
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *port = bind_server (server);
  const MountOptions options = { (char *) cases[_i].device, (char *) "/mnt", (char *) "", port };
  gint64 excused_until = 0;

  module_host_set (host, cases[_i].properties);
  resource->ask = ask;
  resource->was_started = TRUE;
  check_error = cases[_i].check_error;
  standbys = cases[_i].standbys;
  device = cases[_i].device;
  ck_assert (!cases[_i].is_listening || g_socket_listen (server, NULL));
  ck_assert_int_eq (mount_server_check (resource, &options, &excused_until, NULL), cases[_i].waits);
  ck_assert_int_eq (resource->degradations != NULL, cases[_i].waits);

  /* A standby may reconnect first. */
  standbys = "['n2']";
  ck_assert_int_eq (mount_server_check (resource, &options, &excused_until, NULL), cases[_i].waits);
  check_error = -1;
  ck_assert (mount_server_check (resource, &options, &excused_until, NULL));
  ck_assert_ptr_null (resource->degradations);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("file-server");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tests, 20);
  tcase_add_loop_test (tests, it_fails_only_if_that_can_help, 0, G_N_ELEMENTS (cases));
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
