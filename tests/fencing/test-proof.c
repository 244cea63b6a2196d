/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <ftw.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <unistd.h>

#include "cluster-fence-agents.h"
#include "cs-sbd-daemon.h"

/* What the success of an agent proves, and about which machine. No agent is run. */

START_TEST (every_installed_agent_is_classified)
{
  g_autoptr (GDir) dir = g_dir_open ("/usr/sbin", 0, NULL);
  const char *name;

  ck_assert_int_eq (cluster_fence_agent_get_proof ("fence_ilo_"), CLUSTER_FENCE_PROOF_UNKNOWN);
  ck_assert (!cluster_fence_agent_cuts_power ("fence_crosslink"));
  ck_assert (!cluster_fence_agent_cuts_power ("fence_rcd_serial"));
  while ((name = g_dir_read_name (dir)) != NULL)
    if (g_str_has_prefix (name, "fence_") && !g_str_equal (name, "fence_virtd"))
      ck_assert_msg (cluster_fence_agent_get_proof (name) != CLUSTER_FENCE_PROOF_UNKNOWN,
                     "Read the source of %s, and add it to cluster-fence-agents.c", name);
}
END_TEST

START_TEST (some_parameters_void_the_proof)
{
  ck_assert (cluster_fence_parameter_voids_proof ("fence_virsh", "missing-as-off", "Yes"));
  ck_assert (!cluster_fence_parameter_voids_proof ("fence_virsh", "missing_as_off", "False"));
  ck_assert (cluster_fence_parameter_voids_proof ("fence_gce", "warntimeout", "30"));
  ck_assert (!cluster_fence_parameter_voids_proof ("fence_other", "warntimeout", "30"));
  ck_assert (cluster_fence_parameter_voids_proof ("fence_vmware", "vmware_type", "Server1"));
  ck_assert (!cluster_fence_parameter_voids_proof ("fence_vmware", "vmware_type", "esx"));
}
END_TEST

/* A device is its agent, a node's plug, and the names and values of its parameters. */
static const struct
{
  const char *first, *second;
  gboolean is_shared;
} pairs[] = {
  { "fence_ipmilan n1 ip bmc", "fence_redfish n2 ipaddr BMC. ipport 443 username x", TRUE },
  { "fence_ipmilan n1 ip 2001:db8::1", "fence_idrac n2 ip [2001:DB8:0::1]", TRUE },
  { "fence_ipmilan n1 ip a", "fence_ipmilan a port_as_ip 1", TRUE },
  { "fence_ipmilan a port_as_ip 1", "fence_ipmilan b port_as_ip 1", FALSE },
  { "fence_ipmilan n1 ip a", "fence_ipmilan n2 ip b", FALSE },
  { "fence_ipmilan n1 ip a ipport 6231", "fence_ipmilan n2 ip a ipport 6232", FALSE },
  { "fence_ipmilan n1 ip a target 0x82", "fence_ipmilan n2 ip a target 0x84", FALSE },
  { "fence_redfish n1 ip a systems-uri /1", "fence_redfish n2 ip a systems-uri /2", FALSE },
  { "fence_apc 1,2 ip a", "fence_apc_snmp n2 ip a port 02", TRUE },
  { "fence_apc 1 ip a", "fence_apc 10 ip a", FALSE },
  { "fence_apc 1 ip a", "fence_apc 1 ip b", FALSE },
  { "fence_azure_arm vm resourceGroup a", "fence_azure_arm vm resourceGroup b", FALSE },
  { "fence_openstack n1 uuid 7", "fence_openstack n2 uuid 7", TRUE },
  { "fence_other 1 rack a password x", "fence_other 1 rack a password y", TRUE },
  { "fence_other 1 rack a", "fence_other 1 rack b", FALSE },
};

static GStrv
list_targets (const char *device)
{
  g_autoptr (GHashTable) parameters = g_hash_table_new (g_str_hash, g_str_equal);
  g_auto (GStrv) words = g_strsplit (device, " ", -1);

  for (guint i = 2; words[i] != NULL; i += 2)
    g_hash_table_insert (parameters, words[i], words[i + 1]);
  return cluster_fence_agent_list_targets (words[0], parameters, words[1]);
}

START_TEST (targets_are_compared_across_devices)
{
  g_auto (GStrv) first = list_targets (pairs[_i].first), second = list_targets (pairs[_i].second);
  gboolean is_shared = FALSE;

  for (guint i = 0; first[i] != NULL; i++)
    is_shared |= g_strv_contains ((const char *const *) second, first[i]);
  ck_assert_int_eq (is_shared, pairs[_i].is_shared);
}
END_TEST

static const struct
{
  const char *title, *open_file, *devices, *plug, *fault;
} daemons[] = {
  { "sbd: inquisitor", "/dev/watchdog0", "/a", "n2", NULL },
  { "sbd: inquisitor", "/dev/watchdog", "/b, /a", "n2", NULL },
  { "sbd", "/dev/watchdog", "/a", "n2", "not running" },
  { "sbd: inquisitor", "/dev/null", "/a", "n2", "without a watchdog" },
  { "sbd: inquisitor", "/dev/watchdog", "/a", "n1", "does not read" },
  { "sbd: inquisitor", "/dev/watchdog", "/b", "n2", "does not read" },
  { "sbd: inquisitor", "/dev/watchdog", "/a,/b,/c", "n2", "does not read" },
  { "sbd: inquisitor", "/dev/watchdog", "", "n2", "does not read" },
};

static void
put (const char *folder, const char *name, const char *text)
{
  g_autofree char *path = g_build_filename (folder, name, NULL), *parent = g_path_get_dirname (path);

  ck_assert_int_eq (g_mkdir_with_parents (parent, 0700), 0);
  ck_assert (g_file_set_contents_full (path, text, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
}

static int
remove_cb (const char *path, const struct stat *info, int type, struct FTW *walk)
{
  return g_remove (path);
}

/* The disk's header has a watchdog timeout of 5 s. */
static const struct
{
  const char *identity, *timeout, *msgwait, *fault;
  gboolean is_virtual, is_weak;
} watchdogs[] = {
  { "IPMI\n", "5\n", "10" },
  { "IPMI\n", "5\n", "6" },
  { "IPMI\n", "5\n", "5", "-1 5 -4 10 create" },
  { "IPMI\n", "30\n", "10", "-1 30 -4 60 create" },
  { "", "", "4", "msgwait of 4 s" },
  { "iTCO_wdt\n", "5\n", "10" },
  { "iTCO_wdt\n", "5\n", "9", "msgwait of 9 s" },
  { "Software Watchdog\n", "5\n", "10", NULL, FALSE, TRUE },
  { "i6300ESB timer\n", "5\n", "10", NULL, TRUE, TRUE },
};

static void
check_sbd (int daemon, int watchdog, const char *fault)
{
  g_autofree char *folder = g_dir_make_tmp ("sbd-XXXXXX", NULL), *fd = g_build_filename (folder, "7/fd/4", NULL);
  g_autoptr (GVariant) parameters =
    g_variant_ref_sink (g_variant_new_parsed ("{'devices': %s}", daemons[daemon].devices));
  g_autofree char *header = g_strdup_printf (
    "Timeout (watchdog) : 5\nTimeout (loop)     : 1\nTimeout (msgwait)  : %s\n", watchdogs[watchdog].msgwait);
  const CsSbdHost host = { folder, folder, folder, watchdogs[watchdog].is_virtual };
  g_autoptr (GError) error = NULL;
  gboolean ok, is_weak = FALSE;

  put (folder, "sbd", "#!/bin/sh\ncat $0.$3\n");
  put (folder, "sbd.list", "0\tn1\tclear\n1\tn2\tclear\n");
  put (folder, "sbd.dump", header);
  put (folder, "watchdog0/identity", watchdogs[watchdog].identity);
  put (folder, "watchdog0/timeout", watchdogs[watchdog].timeout);
  put (folder, "7/comm", "sbd\n");
  put (folder, "7/cmdline", daemons[daemon].title);
  put (folder, "7/fd/0", "");
  ck_assert_int_eq (symlink (daemons[daemon].open_file, fd), 0);
  put (folder, "8/comm", "sbd\n");
  put (folder, "8/cmdline", "sbd: watcher: /a - slot: 1 - uuid: 0");
  ok = cs_sbd_daemon_check (&host, parameters, daemons[daemon].plug, &is_weak, &error);
  nftw (folder, remove_cb, 4, FTW_DEPTH | FTW_PHYS);
  ck_assert_int_eq (ok, fault == NULL);
  ck_assert (fault == NULL || strstr (error->message, fault) != NULL);
  ck_assert_int_eq (is_weak, watchdogs[watchdog].is_weak);
}

START_TEST (sbd_must_hold_a_watchdog_and_read_the_slot)
{
  check_sbd (_i, 0, daemons[_i].fault);
}
END_TEST

START_TEST (the_watchdog_must_expire_within_msgwait)
{
  check_sbd (0, _i, watchdogs[_i].fault);
  check_sbd (1, _i, watchdogs[_i].fault);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("fencing-proof");
  TCase *tcase = tcase_create ("fencing-proof");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_set_timeout (tcase, 30);
  tcase_add_test (tcase, every_installed_agent_is_classified);
  tcase_add_test (tcase, some_parameters_void_the_proof);
  tcase_add_loop_test (tcase, targets_are_compared_across_devices, 0, G_N_ELEMENTS (pairs));
  tcase_add_loop_test (tcase, sbd_must_hold_a_watchdog_and_read_the_slot, 0, G_N_ELEMENTS (daemons));
  tcase_add_loop_test (tcase, the_watchdog_must_expire_within_msgwait, 0, G_N_ELEMENTS (watchdogs));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
