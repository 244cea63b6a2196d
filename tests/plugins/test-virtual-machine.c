/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <libvirt/libvirt.h>
#include <string.h>
#include <utime.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "module-host.h"

/* The module against libvirt's built-in test driver, with the saved state in memory. */

#define URI "test:///default"

static GMutex lock;
static GVariant *state;
static guint64 revision;
static gboolean is_claimed_elsewhere;
static char *directory, *nvram, *config;
static ModuleHost *host;
static virConnect *connection;
static virDomain *domain;

static GVariant *
ask (gpointer unused,
     const char *method,
     GVariant *arguments,
     GVariant *options,
     GCancellable *cancellable,
     GError **error)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  guint64 expected;

  if (g_str_equal (method, "ListOpenDisks"))
    return g_variant_ref_sink (g_variant_new ("(aa{sv})", NULL));
  if (is_claimed_elsewhere && g_variant_lookup (options, "guest", "&s", NULL))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS, "claimed");
      return NULL;
    }
  if (g_variant_lookup (options, "revision", "t", &expected))
    {
      if (expected != revision)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, "conflict");
          return NULL;
        }
      g_variant_unref (state);
      state = g_variant_lookup_value (options, "value", NULL);
      revision++;
    }
  return g_variant_ref_sink (g_variant_new ("(@a{sv}tb)", state, revision, TRUE));
}

/* Pretends that @node has saved the same contents, @steps generations later. */
static void
save_elsewhere (const char *node, int steps)
{
  g_autoptr (GVariantDict) next = g_variant_dict_new (state);
  guint64 generation;

  ck_assert (g_variant_lookup (state, "generation", "t", &generation));
  g_variant_dict_insert (next, "generation", "t", generation + steps);
  g_variant_dict_insert (next, "node", "s", node);
  g_variant_unref (state);
  state = g_variant_ref_sink (g_variant_dict_end (next));
}

static void
write_config (const char *description, time_t age_s)
{
  g_autofree char *text = g_strdup_printf ("<domain type='test'><name>guest</name><description>%s</description>"
                                           "<memory unit='MiB'>32</memory><os><type>hvm</type>"
                                           "<loader readonly='yes' type='pflash'>/dev/null</loader><nvram>%s</nvram>"
                                           "</os></domain>",
                                           description, nvram);
  struct utimbuf times = { .modtime = time (NULL) - age_s };

  ck_assert (g_file_set_contents (config, text, -1, NULL));
  ck_assert_int_eq (utime (config, &times), 0);
}

static void
edit (const char *word)
{
  ck_assert (g_file_set_contents (nvram, word, -1, NULL));
  ck_assert_int_eq (
    virDomainSetMetadata (domain, VIR_DOMAIN_METADATA_DESCRIPTION, word, NULL, NULL, VIR_DOMAIN_AFFECT_CONFIG), 0);
}

static void
run (ClusterResourceResult (*operation) (ModuleHost *, GError **))
{
  g_autoptr (GError) error = NULL;

  operation (host, &error);
  ck_assert_pstr_eq (error != NULL ? error->message : NULL, NULL);
}

static void
expect_start (const char *description, const char *variables)
{
  g_autofree char *found = NULL, *contents = NULL;

  run (module_host_online);
  ck_assert_int_eq (virDomainIsActive (domain), 1);
  found = virDomainGetMetadata (domain, VIR_DOMAIN_METADATA_DESCRIPTION, NULL, VIR_DOMAIN_AFFECT_CONFIG);
  ck_assert_pstr_eq (found, description);
  ck_assert (g_file_get_contents (nvram, &contents, NULL, NULL));
  ck_assert_str_eq (contents, variables);
}

/* Leaves an offline guest that was edited while it ran. */
static void
setup (void)
{
  g_autofree char *properties = NULL;

  directory = g_dir_make_tmp ("cluster-guest-XXXXXX", NULL);
  nvram = g_build_filename (directory, "variables", NULL);
  config = g_build_filename (directory, "guest.xml", NULL);
  state = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  g_setenv ("CLUSTER_GUEST_DIR", directory, TRUE);
  write_config ("first", 60);
  properties = g_strdup_printf ("{'ConfigFile': <'%s'>, 'Hypervisor': <'" URI "'>}", config);
  host = module_host_new ("virtual-machine", "virtual-machine", "guest", properties);
  module_host_get_resource (host)->ask = ask;
  run (module_host_online);
  connection = virConnectOpen (URI);
  domain = virDomainLookupByName (connection, "guest");
  edit ("saved");
  run (module_host_offline);
  ck_assert_int_eq (virDomainIsActive (domain), 0);
}

static void
teardown (void)
{
  g_autoptr (GDir) files = NULL;
  const char *name;

  module_host_free (host);
  virDomainDestroy (domain);
  virDomainUndefineFlags (domain, VIR_DOMAIN_UNDEFINE_SNAPSHOTS_METADATA);
  is_claimed_elsewhere = FALSE;
  virDomainFree (domain);
  virConnectClose (connection);
  files = g_dir_open (directory, 0, NULL);
  while ((name = g_dir_read_name (files)) != NULL)
    {
      g_autofree char *path = g_build_filename (directory, name, NULL);

      g_unlink (path);
    }
  g_rmdir (directory);
  g_variant_unref (state);
  g_free (directory);
  g_free (nvram);
  g_free (config);
}

START_TEST (a_file_that_a_power_cut_emptied_is_restored)
{
  ck_assert (g_file_set_contents (nvram, "", 0, NULL));
  expect_start ("saved", "saved");
}
END_TEST

START_TEST (only_a_newer_config_file_is_applied)
{
  write_config ("file", _i == 0 ? 30 : -30);
  expect_start (_i == 0 ? "saved" : "file", "saved");
}
END_TEST

START_TEST (adoption_leaves_the_running_state_alone)
{
  edit ("local");
  save_elsewhere ("node2", 1);
  ck_assert_int_eq (virDomainCreate (domain), 0);
  expect_start ("local", "local");
}
END_TEST

START_TEST (a_stop_is_a_failure_and_a_pause_is_not)
{
  g_autoptr (GError) error = NULL;

  run (module_host_online);
  virDomainSuspend (domain);
  ck_assert (module_host_is_alive (host, NULL));
  virDomainDestroy (domain);
  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_str_eq (error->message, "the guest was powered off outside the cluster");
}
END_TEST

/* The wait ends 0: with a start by hand, 1: with the control verb, 2: after StopGraceMs, 3: with an offline. */
START_TEST (a_clean_shutdown_is_no_failure)
{
  ClusterResource *resource = module_host_get_resource (host);
  g_autofree char *admission = g_strdup_printf ("%s/%s.start", directory, resource->id);
  g_autofree char *hasty =
    g_strdup_printf ("{'ConfigFile': <'%s'>, 'Hypervisor': <'" URI "'>, 'StopGraceMs': <@u 0>}", config);
  g_autoptr (GVariant) output = NULL;
  g_autofree char *listed = NULL;

  run (module_host_online);
  virDomainShutdown (domain);
  ck_assert (module_host_wait_failure (host, 20000, NULL) && !module_host_is_certain (host));
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert_int_eq (virDomainIsActive (domain), 0);
  ck_assert (g_file_test (admission, G_FILE_TEST_EXISTS));
  ck_assert_uint_eq (cluster_resource_get_restart_count (resource), 1);
  listed = g_variant_print (resource->degradations, FALSE);
  ck_assert_ptr_nonnull (strstr (listed, "stays off until you start it"));
  /* Only a time that the user has set ends the wait. This one counts as the default. */
  module_host_set (host, hasty);
  g_clear_pointer (&resource->stored, g_variant_unref);
  ck_assert (module_host_is_alive (host, NULL) && !virDomainIsActive (domain));
  if (_i == 0)
    virDomainCreate (domain);
  else if (_i == 1)
    ck_assert_int_eq (module_host_control (host, "start", "{}", &output, NULL), CLUSTER_RESOURCE_DONE);
  else if (_i == 2)
    module_host_set (host, hasty);
  else
    run (module_host_offline);
  ck_assert_int_eq (module_host_is_alive (host, NULL), _i != 3);
  ck_assert_int_eq (module_host_control (host, "start", "{}", &output, NULL), CLUSTER_RESOURCE_FAILED);
  ck_assert_int_eq (virDomainIsActive (domain), _i != 3);
  ck_assert (!g_file_test (admission, G_FILE_TEST_EXISTS));
}
END_TEST

START_TEST (a_check_names_what_is_missing)
{
  g_autoptr (GVariant) output = NULL;
  g_autofree char *text = NULL;

  module_host_type_control (host, "check-migration",
                            "{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>, 'definition': <\"<domain><devices>"
                            "<disk><source dev='/no/disk'/></disk>"
                            "<interface type='bridge'><source bridge='nobridge'/></interface>"
                            "<interface type='network'><source network='nonet'/></interface>"
                            "<interface type='network'><source network='default'/></interface>"
                            "</devices></domain>\">}",
                            &output, NULL);
  text = g_variant_print (output, FALSE);
  ck_assert_msg (strstr (text, "/no/disk") && strstr (text, "nobridge") && strstr (text, "nonet")
                   && !strstr (text, "default"),
                 "%s", text);
}
END_TEST

START_TEST (a_check_finds_obstacles_to_a_migration)
{
  g_autoptr (GVariant) source = NULL, target = NULL;
  g_autofree char *text = NULL;

  run (module_host_online);
  virDomainSnapshotFree (virDomainSnapshotCreateXML (domain, "<domainsnapshot/>", 0));
  module_host_type_control (host, "check-departure", "{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>}", &source, NULL);
  text = g_variant_print (source, FALSE);
  ck_assert_msg (strstr (text, "has snapshots"), "%s", text);
  module_host_type_control (host, "check-migration",
                            "{'Domain': <'guest'>, 'Hypervisor': <'" URI "'>, "
                            "'devices': <\"<devices><disk><source dev='/no/disk'/></disk></devices>\">}",
                            &target, NULL);
  g_free (text);
  text = g_variant_print (target, FALSE);
  ck_assert_msg (strstr (text, "/no/disk"), "%s", text);
}
END_TEST

START_TEST (the_guest_of_another_resource_is_left_alone)
{
  g_autoptr (GError) error = NULL;
  g_autofree char *finding = NULL;

  g_variant_unref (state);
  state = g_variant_ref_sink (g_variant_new ("a{sv}", NULL));
  is_claimed_elsewhere = TRUE;
  ck_assert_int_eq (virDomainCreate (domain), 0);
  ck_assert_int_eq (module_host_get_table (host)->probe (module_host_get_resource (host), &finding, NULL),
                    CLUSTER_PROBE_STOPPED);
  module_host_online (host, &error);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS));
  run (module_host_offline);
  ck_assert_int_eq (virDomainIsActive (domain), 1);
}
END_TEST

static void
reopen_with_domain (const char *name)
{
  g_autofree char *properties =
    g_strdup_printf ("{'Domain': <'%s'>, 'ConfigFile': <'%s'>, 'Hypervisor': <'" URI "'>}", name, config);

  module_host_free (host);
  host = module_host_new ("virtual-machine", "virtual-machine", "guest", properties);
  module_host_get_resource (host)->ask = ask;
}

START_TEST (a_mistyped_domain_keeps_the_saved_state)
{
  g_autoptr (GError) error = NULL;

  save_elsewhere ("node2", 1);
  reopen_with_domain ("typo");
  module_host_online (host, &error);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  run (module_host_offline);
  reopen_with_domain ("guest");
  expect_start ("saved", "saved");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("virtual-machine");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_checked_fixture (tests, setup, teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, a_file_that_a_power_cut_emptied_is_restored);
  tcase_add_loop_test (tests, only_a_newer_config_file_is_applied, 0, 2);
  tcase_add_test (tests, adoption_leaves_the_running_state_alone);
  tcase_add_test (tests, a_stop_is_a_failure_and_a_pause_is_not);
  tcase_add_loop_test (tests, a_clean_shutdown_is_no_failure, 0, 4);
  tcase_add_test (tests, a_check_names_what_is_missing);
  tcase_add_test (tests, a_check_finds_obstacles_to_a_migration);
  tcase_add_test (tests, the_guest_of_another_resource_is_left_alone);
  tcase_add_test (tests, a_mistyped_domain_keeps_the_saved_state);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
