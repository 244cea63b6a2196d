/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <signal.h>
#include <stdlib.h>

#include "client-fixture.h"

ClientFixture fixture;

void
fixture_up_without_service (void)
{
  g_autoptr(GError) error = NULL;

  fixture.bus = g_test_dbus_new (G_TEST_DBUS_NONE);
  g_test_dbus_up (fixture.bus);
  g_setenv ("CLUSTER_BUS_ADDRESS", g_test_dbus_get_bus_address (fixture.bus), TRUE);
  fixture.tester = g_dbus_connection_new_for_address_sync (g_test_dbus_get_bus_address (fixture.bus),
                                                           G_DBUS_CONNECTION_FLAGS_AUTHENTICATION_CLIENT
                                                             | G_DBUS_CONNECTION_FLAGS_MESSAGE_BUS_CONNECTION, NULL, NULL, &error);
  ck_assert_ptr_nonnull (fixture.tester);
}

void
fixture_up (void)
{
  fixture_up_without_service ();
  fixture_start_service (0);
}

void
fixture_down (void)
{
  if (fixture.service != NULL)
    fixture_stop_service ();
  g_clear_object (&fixture.tester);
  g_test_dbus_stop (fixture.bus);
  g_clear_object (&fixture.bus);
}

/* Returns when the fake owns the name. */
void
fixture_start_service (guint n_refusals)
{
  g_autofree char *refusals = g_strdup_printf ("%u", n_refusals);
  g_autoptr(GError) error = NULL;
  g_autoptr(GDataInputStream) output = NULL;
  g_autofree char *line = NULL;

  fixture.service = g_subprocess_new (G_SUBPROCESS_FLAGS_STDOUT_PIPE, &error, g_getenv ("FAKE_CLUSTER"),
                                      g_test_dbus_get_bus_address (fixture.bus), refusals, NULL);
  ck_assert_msg (fixture.service != NULL, "%s", error != NULL ? error->message : "");
  output = g_data_input_stream_new (g_subprocess_get_stdout_pipe (fixture.service));
  line = g_data_input_stream_read_line (output, NULL, NULL, NULL);
  ck_assert_str_eq (line, "ready");
}

/* As a crash does it. */
void
fixture_stop_service (void)
{
  g_subprocess_force_exit (fixture.service);
  g_subprocess_wait (fixture.service, NULL, NULL);
  g_clear_object (&fixture.service);
}

/* Calls org.cluster.Test of the fake, and waits for the answer. */
void
fixture_tell (const char *method,
              GVariant   *parameters)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_sync (fixture.tester, "org.cluster.Service", "/org/cluster/Test", "org.cluster.Test", method,
                                                           parameters, NULL, G_DBUS_CALL_FLAGS_NONE, G_MAXINT, NULL, &error);

  ck_assert_msg (reply != NULL, "%s: %s", method, error != NULL ? error->message : "");
}

ClusterClient *
fixture_connect (void)
{
  g_autoptr(GError) error = NULL;
  ClusterClient *client = cluster_client_new_sync (NULL, NULL, &error);

  ck_assert_msg (client != NULL, "%s", error != NULL ? error->message : "");
  return client;
}

/* Runs the main context until @condition holds. */
void
fixture_wait (FixtureCondition condition,
              gpointer         data)
{
  while (!condition (data))
    g_main_context_iteration (NULL, TRUE);
}

TCase *
fixture_add_case (Suite      *suite,
                  const char *name)
{
  TCase *tcase = tcase_create (name);

  tcase_set_timeout (tcase, FIXTURE_LIMIT_S);
  tcase_add_checked_fixture (tcase, fixture_up, fixture_down);
  suite_add_tcase (suite, tcase);
  return tcase;
}

int
fixture_run (Suite *suite)
{
  SRunner *runner = srunner_create (suite);
  int n_failed;

  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}

/* Sends a signal to the last login of fake-ssh.sh at @host: one that is stopped is as silent as a machine without power. */
void
fixture_signal_ssh (const char *host,
                    int         number)
{
  g_autofree char *path = g_strdup_printf ("%s/%s.pid", g_getenv ("FAKE_SSH_PIDS"), host), *text = NULL;
  gint64 process;

  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  ck_assert (g_ascii_string_to_signed (g_strchomp (text), 10, 2, G_MAXINT, &process, NULL));
  ck_assert_int_eq (kill ((pid_t) process, number), 0);
}
