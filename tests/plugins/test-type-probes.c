/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "cable-fixture.h"
#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "cluster-review-private.h"
#include "mount-fixture.h"

/* What the types count as a copy of a resource, and what they leave alone. */

static ModuleHost *G_GNUC_PRINTF (2, 3) open_resource (const char *type, const char *format, ...)
{
  g_autofree char *properties = NULL, *name = g_strdup_printf ("probed-%d", (int) getpid ());
  va_list arguments;

  va_start (arguments, format);
  properties = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  return module_host_new (type, type, name, properties);
}

/* Leaves the resource as the monitor does before it adopts or stops a copy. */
static ClusterProbeResult
probe (ModuleHost *host)
{
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *finding = NULL;
  g_autoptr (GError) error = NULL;
  ClusterProbeResult result = module_host_get_table (host)->probe (resource, &finding, &error);

  resource->was_found = result == CLUSTER_PROBE_RUNNING || result == CLUSTER_PROBE_PARTIAL;
  resource->was_started = result == CLUSTER_PROBE_RUNNING;
  return result;
}

static void
assert_address (const char *address, ClusterProbeResult expected)
{
  g_autoptr (ModuleHost) host = open_resource ("ip-address", "{'Address': <'%s'>}", address);

  ck_assert_msg (probe (host) == expected, "%s", address);
  if (expected == CLUSTER_PROBE_RUNNING)
    fixture_bring_online (host);
  fixture_take_offline (host);
  ck_assert_msg (cable_run ("ip -o address show dev v0 | grep -qF ' %s/'", address)
                   == (expected != CLUSTER_PROBE_RUNNING),
                 "%s", address);
}

START_TEST (only_an_additional_address_is_a_copy)
{
  ck_assert (cable_run (
    "ip address flush dev v0 && ip address add 192.0.2.2/24 dev v0 && ip address add 2001:db8::2/64 dev v0 nodad"));
  ck_assert (cable_run ("ip link set v0 up"));
  cable_on_peer ("ip link set v1 up");
  ck_assert (cable_run ("until ip link show v0 | grep -q 'state UP'; do :; done"));
  g_usleep (20 * G_TIME_SPAN_MILLISECOND); /* the kernel stamps addresses in hundredths of a second */
  ck_assert (cable_run (
    "ip address add 192.0.2.7/24 dev v0 && ip address add 192.0.2.8/32 dev v0 && ip address add 2001:db8::7/64 dev v0 nodad && "
    "ip address add 192.0.2.9/24 dev v0 valid_lft 1000 preferred_lft 1000 && ip address add 198.51.100.2/24 dev v0"));
  assert_address ("192.0.2.2", CLUSTER_PROBE_STOPPED);
  assert_address ("2001:db8::2", CLUSTER_PROBE_STOPPED);
  assert_address ("192.0.2.9", CLUSTER_PROBE_STOPPED);
  assert_address ("198.51.100.2", CLUSTER_PROBE_STOPPED);
  assert_address ("192.0.2.7", CLUSTER_PROBE_RUNNING);
  assert_address ("2001:db8::7", CLUSTER_PROBE_RUNNING);
}
END_TEST

START_TEST (a_cluster_address_of_the_node_is_no_copy)
{
  g_autoptr (ModuleHost) host = open_resource ("ip-address", "{'Address': <'192.0.2.7'>}");

  ck_assert (
    cable_run ("ip address flush dev v0 && ip address add 192.0.2.2/24 dev v0 && ip address add 192.0.2.7/24 dev v0"));
  module_host_get_resource (host)->node_addresses = g_strsplit ("192.0.2.7", " ", -1);
  ck_assert_int_eq (probe (host), CLUSTER_PROBE_STOPPED);
}
END_TEST

START_TEST (a_missing_interface_device_or_user_is_reported)
{
  static const char *const cases[][2] = {
    { "ip-address", "{'Address': <'192.0.2.7'>, 'Interface': <'absent0'>}" },
    { "file-system", "{'Device': <'/absent0'>, 'MountPoint': <'/nowhere'>, 'Options': <'bind'>}" },
    { "generic-application", "{'CommandLine': <'sleep 1'>, 'User': <'absent0'>}" },
  };
  g_autoptr (ModuleHost) host = open_resource (cases[_i][0], "%s", cases[_i][1]);
  g_autofree char *finding = NULL;
  g_autoptr (GError) error = NULL;

  ck_assert_int_eq (module_host_get_table (host)->probe (module_host_get_resource (host), &finding, &error),
                    CLUSTER_PROBE_STOPPED);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND));
  ck_assert_ptr_nonnull (g_strrstr (error->message, "absent0"));
}
END_TEST

START_TEST (a_mounted_disk_is_a_copy)
{
  g_autoptr (ModuleHost) mount = fixture_new_host (""), read_only = fixture_new_host (", 'Options': <'ro'>");
  g_autoptr (ModuleHost) elsewhere =
    open_resource ("file-system", "{'Device': <'%s'>, 'MountPoint': <'/nowhere'>}", fixture.device);
  g_autoptr (ModuleHost) image = open_resource ("physical-disk", "{'Path': <'%s'>}", fixture.image);
  g_autoptr (ModuleHost) unstable = open_resource ("physical-disk", "{'Path': <'%s'>}", fixture.device);

  fixture_renew ();
  ck_assert_int_eq (probe (mount), CLUSTER_PROBE_STOPPED);
  ck_assert_int_eq (probe (image), CLUSTER_PROBE_STOPPED);
  ck_assert (fixture_run ("mkdir %s && mount -o ro %s %s", fixture.mount_point, fixture.device, fixture.mount_point));
  ck_assert_int_eq (probe (read_only), CLUSTER_PROBE_SHARED);
  ck_assert_int_eq (probe (mount), CLUSTER_PROBE_PARTIAL);
  ck_assert (fixture_run ("mount -o remount,rw %s", fixture.mount_point));
  ck_assert_int_eq (probe (elsewhere), CLUSTER_PROBE_UNKNOWN);
  ck_assert_int_eq (probe (unstable), CLUSTER_PROBE_UNKNOWN);
  ck_assert_int_eq (probe (image), CLUSTER_PROBE_RUNNING);
  module_host_set (image, "{'Path': <'/nowhere'>}"); /* or freeing the host would detach the fixture's loop device */
  ck_assert_int_eq (probe (mount), CLUSTER_PROBE_RUNNING);
  fixture_take_offline (mount);
  ck_assert (!fixture_is_mounted ());
}
END_TEST

START_TEST (a_mount_is_found_while_its_disk_is_offline)
{
  g_autoptr (ModuleHost) host =
    open_resource ("file-system", "{'Device': <'/dev/cluster/a_disk'>, 'MountPoint': <'%s'>}", fixture.mount_point);
  ClusterResource *resource = module_host_get_resource (host);
  const char *disks[] = { "a disk", _i == 0 ? fixture.image : fixture.device, NULL };

  fixture_renew ();
  ck_assert (fixture_run ("mkdir %s && mount %s %s", fixture.mount_point, fixture.device, fixture.mount_point));
  ck_assert_int_eq (probe (host), CLUSTER_PROBE_STOPPED);
  resource->disks = g_strdupv ((char **) disks);
  ck_assert_int_eq (probe (host), CLUSTER_PROBE_RUNNING);
  fixture_take_offline (host);
  ck_assert (!fixture_is_mounted ());
}
END_TEST

/* Starts `sleep SECONDS`, which is not a child of the test. @prefix: shell words before it. Returns: its process id */
static int
start_sleep (const char *prefix, int seconds)
{
  g_autofree char *path = g_build_filename (fixture.directory, "pid", NULL), *text = NULL;

  ck_assert (fixture_run (
    "setsid --fork sh -c 'echo $$ >%s; %s exec sleep %d' >/dev/null 2>&1; until pgrep -xf 'sleep %d' >/dev/null; do :; done",
    path, prefix, seconds, seconds));
  ck_assert (g_file_get_contents (path, &text, NULL, NULL));
  return (int) g_ascii_strtoll (text, NULL, 10);
}

static const struct
{
  const char *prefix;
  const char *properties;
  ClusterProbeResult result;
} processes[] = {
  { "", "", CLUSTER_PROBE_RUNNING },
  { "export PORT=1;", ", 'Environment': <['PORT=1']>", CLUSTER_PROBE_RUNNING },
  { "export PORT=2;", ", 'Environment': <['PORT=1']>", CLUSTER_PROBE_STOPPED },
  { "cd /;", ", 'CurrentDirectory': <'/usr'>", CLUSTER_PROBE_STOPPED },
  { "", ", 'User': <'nobody'>", CLUSTER_PROBE_STOPPED },
  { "export CLUSTER_RESOURCE_ID=other;", "", CLUSTER_PROBE_STOPPED },
  { "export SYSTEMD_EXEC_PID=$$;", "", CLUSTER_PROBE_UNKNOWN },
};

START_TEST (only_a_matching_process_is_stopped)
{
  int seconds = 5000000 + (int) getpid (), pid = start_sleep (processes[_i].prefix, seconds);
  g_autoptr (ModuleHost) host =
    open_resource ("generic-application", "{'CommandLine': <'sleep %d'>%s}", seconds, processes[_i].properties);
  ClusterProbeResult result = probe (host);
  gboolean runs_on;

  fixture_take_offline (host);
  runs_on = fixture_run ("pgrep -xf 'sleep %d' >/dev/null", seconds);
  if (runs_on)
    kill (pid, SIGKILL);
  ck_assert_int_eq (result, processes[_i].result);
  ck_assert (runs_on == (result != CLUSTER_PROBE_RUNNING));
}
END_TEST

START_TEST (a_daemon_is_adopted_by_its_pid_file_and_watched)
{
  int seconds = 5000000 + (int) getpid (), pid = start_sleep ("", seconds);
  g_autoptr (ModuleHost) stale =
    open_resource ("generic-application", "{'CommandLine': <'cat'>, 'PidFile': <'%s/pid'>}", fixture.directory);
  g_autoptr (ModuleHost) host = open_resource (
    "generic-application", "{'CommandLine': <'sleep --daemon'>, 'PidFile': <'%s/pid'>}", fixture.directory);
  g_autofree char *message = NULL;

  ck_assert_int_eq (probe (stale), CLUSTER_PROBE_STOPPED);
  ck_assert_int_eq (probe (host), CLUSTER_PROBE_RUNNING);
  fixture_bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
  kill (pid, SIGKILL);
  ck_assert (module_host_wait_failure (host, 20000, &message));
  ck_assert (module_host_terminate (host));
}
END_TEST

static GVariant *saved_state;

static GVariant *
keep_state (gpointer unused,
            const char *method,
            GVariant *arguments,
            GVariant *options,
            GCancellable *cancellable,
            GError **error)
{
  if (g_str_equal (method, "ListOpenDisks"))
    return g_variant_ref_sink (g_variant_new ("(aa{sv})", NULL));
  if (g_variant_lookup (options, "revision", "t", NULL))
    {
      g_clear_pointer (&saved_state, g_variant_unref);
      saved_state = g_variant_lookup_value (options, "value", NULL);
    }
  return g_variant_ref_sink (
    g_variant_new ("(@a{sv}tb)", saved_state != NULL ? saved_state : g_variant_new ("a{sv}", NULL), (guint64) 1, TRUE));
}

static guint
count_findings (ModuleHost *host, gboolean is_running)
{
  g_autoptr (ClusterReview) review = cluster_review_new (g_variant_new_parsed ("{'Running': <%b>}", is_running));

  module_host_get_table (host)->review (module_host_get_resource (host), review);
  return review->items->len;
}

START_TEST (a_copy_that_has_changed_its_title_is_reported_and_left_running)
{
  int number = (int) getpid ();
  g_autofree char *wait =
    g_strdup_printf ("until pgrep -f '^titled %d' >%s/pid; do :; done", number, fixture.directory);
  g_autoptr (ModuleHost) host =
    open_resource ("generic-application", "{'CommandLine': <'perl %s/titled'>}", fixture.directory);

  ck_assert (fixture_run ("echo '$0 = \"titled %d\"; sleep 60' >%s/titled", number, fixture.directory));
  module_host_get_resource (host)->ask = keep_state;
  fixture_bring_online (host);
  ck_assert (fixture_run ("%s", wait));
  ck_assert_uint_eq (count_findings (host, TRUE), 0);
  fixture_take_offline (host);
  ck_assert (fixture_run ("setsid --fork perl %s/titled >/dev/null 2>&1; %s", fixture.directory, wait));
  ck_assert_uint_eq (count_findings (host, FALSE), 1);
  ck_assert_int_eq (probe (host), CLUSTER_PROBE_STOPPED);
  ck_assert (fixture_run ("kill $(cat %s/pid)", fixture.directory));
  g_variant_unref (saved_state);
}
END_TEST

int
main (void)
{
  Suite *suite;
  TCase *tests;
  SRunner *runner;
  int n_failed;

  if (!fixture_open () || !cable_lay ())
    {
      fixture_close ();
      printf ("needs root, a loop device and a network namespace\n");
      return 77;
    }
  suite = suite_create ("type-probes");
  tests = tcase_create ("all");
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, only_an_additional_address_is_a_copy);
  tcase_add_test (tests, a_cluster_address_of_the_node_is_no_copy);
  tcase_add_loop_test (tests, a_missing_interface_device_or_user_is_reported, 0, 3);
  tcase_add_test (tests, a_mounted_disk_is_a_copy);
  tcase_add_loop_test (tests, a_mount_is_found_while_its_disk_is_offline, 0, 2);
  tcase_add_loop_test (tests, only_a_matching_process_is_stopped, 0, G_N_ELEMENTS (processes));
  tcase_add_test (tests, a_daemon_is_adopted_by_its_pid_file_and_watched);
  tcase_add_test (tests, a_copy_that_has_changed_its_title_is_reported_and_left_running);
  suite_add_tcase (suite, tests);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  cable_remove ();
  fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
