/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-device-monitor.h"

#define IS_ARRIVAL(text) cs_device_monitor_is_disk_arrival (text, sizeof (text))

START_TEST (new_and_changed_disks_count)
{
  ck_assert (IS_ARRIVAL ("add@/devices/x/block/sdb\0ACTION=add\0SUBSYSTEM=block\0DEVNAME=sdb"));
  ck_assert (IS_ARRIVAL ("change@/devices/virtual/block/dm-0\0ACTION=change\0SUBSYSTEM=block"));
}
END_TEST

START_TEST (other_events_do_not)
{
  static const char truncated[] = "ACTION=add\0SUBSYSTEM=block";

  ck_assert (!IS_ARRIVAL ("remove@/devices/x/block/sdb\0ACTION=remove\0SUBSYSTEM=block"));
  ck_assert (!IS_ARRIVAL ("add@/devices/virtual/net/veth0\0ACTION=add\0SUBSYSTEM=net"));
  ck_assert (!IS_ARRIVAL ("change@/x/sdb\0ACTION=change\0SUBSYSTEM=block\0SYNTH_UUID=0"));
  ck_assert (!cs_device_monitor_is_disk_arrival (truncated, sizeof truncated - 1));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("device-monitor");
  TCase *cases = tcase_create ("uevents");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_set_timeout (cases, 60);
  tcase_add_test (cases, new_and_changed_disks_count);
  tcase_add_test (cases, other_events_do_not);
  suite_add_tcase (suite, cases);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
