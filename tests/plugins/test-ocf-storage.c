/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <glib/gstdio.h>
#include <stdlib.h>
#include <string.h>

#include "ocf-drbd.h"
#include "ocf-lvm.h"

/* The checks of LVM and DRBD, with tools that print prepared output. The lab of virtual machines runs the real ones. */

static const char *const tools[] = { "lvm", "drbdadm", "drbdsetup", "systemctl", "drbd-fence-peer" };
static char *directory;

/* A tool prints the environment variable OUTPUT_VERB, and fails without one. */
static void
setup (void)
{
  static const char script[] = "#!/bin/sh\nfor word; do /usr/bin/printenv \"OUTPUT_$word\" && exit; done\n"
                               "echo not found >&2; exit 5\n";

  directory = g_dir_make_tmp ("ocf-storage-XXXXXX", NULL);
  ck_assert_int_eq (g_chdir (directory), 0);
  for (gsize i = 0; i < G_N_ELEMENTS (tools); i++)
    ck_assert (g_file_set_contents_full (tools[i], script, -1, G_FILE_SET_CONTENTS_NONE, 0700, NULL));
  g_setenv ("PATH", directory, TRUE);
}

static void
teardown (void)
{
  for (gsize i = 0; i < G_N_ELEMENTS (tools); i++)
    g_unlink (tools[i]);
  g_rmdir (directory);
  g_free (directory);
}

static void
set_output (const char *variable, const char *text)
{
  if (text != NULL)
    g_setenv (variable, text, TRUE);
  else
    g_unsetenv (variable);
}

/* @expected is a part of the only problem, or NULL for none. */
static void
assert_problem (void (*run) (OcfStorageCheck *), gboolean may_be_absent, const char *expected, gboolean prevents_start)
{
  g_autoptr (GVariant) parameters = g_variant_ref_sink (
    g_variant_new_parsed ("{'vgname': 'vg', 'vg_access_mode': 'system_id', 'drbd_resource': 'r0'}"));
  GVariantBuilder builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("aa{sv}"));
  OcfStorageCheck check = { parameters, may_be_absent, &builder, .n_disks = 1 };
  g_autoptr (GVariant) problems = NULL;
  g_autofree char *text = NULL;

  run (&check);
  g_free (check.system_id);
  problems = g_variant_ref_sink (g_variant_builder_end (&builder));
  text = g_variant_print (problems, FALSE);
  ck_assert_msg (g_variant_n_children (problems) == (expected != NULL), "%s", text);
  ck_assert_msg (expected == NULL || strstr (text, expected) != NULL, "%s", text);
  ck_assert_int_eq (strstr (text, "'missing'") != NULL, prevents_start);
}

#define GROUP(id, boot) "  LVM2_VG_SYSTEMID='" id "' LVM2_VG_AUTOACTIVATION='" boot "'"

static const struct
{
  const char *id, *config, *group, *expected;
  gboolean prevents_start, may_be_absent;
} lvm_cases[] = {
  { "  system ID: n1", "", GROUP ("n2", "") },
  { "  system ID: n1", "", GROUP ("n2", "") " LVM2_PV_COUNT='1'" },
  { "  system ID: n1", "", GROUP ("n2", "") " LVM2_PV_COUNT='2'", "more physical volumes" },
  { "  system ID: ", "", GROUP ("n2", ""), "system_id_source", TRUE },
  { "  system ID: n1", "", GROUP ("", ""), "vgchange --systemid n1 vg" },
  { "  system ID: n1", "", GROUP ("n2", "enabled"), "--setautoactivation n vg" },
  { "  system ID: n1", "\tauto_activation_volume_list=[\"vg0\"]", GROUP ("n2", "enabled") },
  { "  system ID: n1", "\tauto_activation_volume_list=[\"vg/lv\"]", GROUP ("n2", "enabled"), "at boot" },
  { "  system ID: n1", "\tvolume_list=[]", GROUP ("n2", ""), "volume_list", TRUE },
  { "  system ID: n1", "", NULL, "lvm failed: not found", TRUE },
  { "  system ID: n1", "", NULL, NULL, FALSE, TRUE },
};

START_TEST (lvm_setup_is_checked)
{
  set_output ("OUTPUT_systemid", lvm_cases[_i].id);
  set_output ("OUTPUT_lvmconfig", lvm_cases[_i].config);
  set_output ("OUTPUT_vgs", lvm_cases[_i].group);
  assert_problem (ocf_lvm_check, lvm_cases[_i].may_be_absent, lvm_cases[_i].expected, lvm_cases[_i].prevents_start);
}
END_TEST

static const struct
{
  const char *right, *wrong, *expected;
} drbd_cases[] = {
  { "resource-and-stonith", "resource-only", "failover can lose them" },
  { "resource-and-stonith", "dont-care", "no fencing policy" },
  { "drbd-fence-peer;", "crm-fence-peer.sh;", "s fence handler" },
  { "drbd-fence-peer;", "absent/drbd-fence-peer;", "s fence handler" },
  { " --unfence", "", "unfence handler" },
  { "protocol C", "protocol A", "acknowledged writes" },
};

START_TEST (drbd_setup_is_checked)
{
  g_autoptr (GString) config = g_string_new (NULL);

  g_string_printf (config,
                   "# resource r0 on n1: not ignored, not stacked\n protocol C;\n fencing resource-and-stonith;\n"
                   " fence-peer %s/drbd-fence-peer;\n unfence-peer \"%s/drbd-fence-peer --unfence\";",
                   directory, directory);
  ck_assert_uint_eq (g_string_replace (config, drbd_cases[_i].right, drbd_cases[_i].wrong, 1), 1);
  set_output ("OUTPUT_dump", config->str);
  set_output ("OUTPUT_show", "disabled");
  assert_problem (ocf_drbd_check, FALSE, drbd_cases[_i].expected, FALSE);
}
END_TEST

#define STATE(role, suspended, connection, disk, replication, peer)                                                    \
  "exists resource name:r0 role:" role " suspended:" suspended "\nexists connection name:r0 connection:" connection    \
  " role:Primary\nexists device name:r0 disk:" disk "\nexists peer-device name:r0 replication:" replication            \
  " peer-disk:" peer

static const struct
{
  const char *state, *key, *expected;
} states[] = {
  { STATE ("Primary", "no", "Connected", "UpToDate", "Established", "UpToDate") },
  { STATE ("Primary", "no", "Connected", "UpToDate", "VerifyS", "UpToDate") },
  { STATE ("Primary", "no", "Connected", "UpToDate", "Established", "Diskless peer-client:yes") },
  { STATE ("Secondary", "no", "Connected", "Diskless client:yes", "Established", "UpToDate") },
  { STATE ("Primary", "no", "Connecting", "UpToDate", "Off", "Outdated"), "no-replica", "replication link" },
  { STATE ("Secondary", "no", "StandAlone", "UpToDate", "Off", "DUnknown"), "not-replicating", "drbdadm connect r0" },
  { STATE ("Primary", "no", "Connected", "UpToDate", "SyncSource", "Inconsistent"), "no-replica", "resynchronizing" },
  { STATE ("Primary", "no", "Connected", "UpToDate", "Established", "Outdated"), "no-replica", "peer is Outdated" },
  { STATE ("Primary", "no", "Connected", "Diskless", "Established", "UpToDate"), NULL, "lost its disk" },
  { STATE ("Primary", "no", "Connecting", "Diskless", "Off", "DUnknown"), NULL, "lost its disk" },
  { STATE ("Primary", "no", "Connected", "Diskless client:yes", "Established", "UpToDate") },
  { STATE ("Secondary", "no", "Connected", "Diskless", "Established", "UpToDate"), "not-replicating", "is Diskless" },
  { STATE ("Primary", "no-data", "Connecting", "Diskless", "Off", "DUnknown"), "outage", "suspended" },
  { NULL, "not-replicating", "unknown" },
};

START_TEST (drbd_state_is_reported)
{
  g_autofree char *message = NULL;
  const char *key;

  set_output ("OUTPUT_events2", states[_i].state);
  message = ocf_drbd_find_degradation ("r0", &key);
  ck_assert_pstr_eq (message != NULL ? key : NULL, states[_i].key);
  ck_assert_int_eq (message != NULL, states[_i].expected != NULL);
  ck_assert_msg (message == NULL || strstr (message, states[_i].expected) != NULL, "%s", message);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("storage agents");
  TCase *all = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (all, 30);
  tcase_add_checked_fixture (all, setup, teardown);
  tcase_add_loop_test (all, lvm_setup_is_checked, 0, G_N_ELEMENTS (lvm_cases));
  tcase_add_loop_test (all, drbd_setup_is_checked, 0, G_N_ELEMENTS (drbd_cases));
  tcase_add_loop_test (all, drbd_state_is_reported, 0, G_N_ELEMENTS (states));
  suite_add_tcase (suite, all);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
