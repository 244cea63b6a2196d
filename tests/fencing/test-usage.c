/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-fence-usage.h"

/* How an agent is called according to its metadata, and how its output is read. */

#define ON "<action name='on' automatic='0'/>"
#define OFF "<action name='off'/>"
#define REBOOT "<action name='reboot'/>"
#define STATUS "<action name='status'/>"

static CsFenceMetadata *
make_metadata (const char *actions)
{
  g_autofree char *text =
    g_strconcat ("<resource-agent name='fence_lab'><parameters>"
                 "<parameter name='missing_as_off'><content type='boolean'/></parameter>"
                 "<parameter name='ssh' obsoletes='secure'><content type='boolean' default='1'/></parameter>"
                 "<parameter name='lanplus'><content type='boolean' default='0'/></parameter>"
                 "<parameter name='plug'><content type='string'/></parameter>"
                 "<parameter name='power_timeout'><content type='second' default='150'/></parameter>"
                 "<parameter name='login_timeout'><content type='second' default='5'/></parameter>"
                 "</parameters><actions>",
                 actions, "</actions></resource-agent>", NULL);
  CsFenceMetadata *metadata = cs_fence_metadata_parse (text, -1, NULL);

  ck_assert_ptr_nonnull (metadata);
  return metadata;
}

static const struct
{
  const char *actions;
  gboolean can_fence;
} agents[] = {
  { ON OFF REBOOT STATUS, TRUE },
  { REBOOT, TRUE },
  { ON OFF, TRUE },
  { OFF STATUS, TRUE },
  { ON STATUS, FALSE },
  { OFF "<action name='monitor'/>", FALSE },
  { OFF STATUS "<action name='on' automatic='1'/>", FALSE },
  { OFF STATUS "<action name='on' on_target='1'/>", FALSE },
};

START_TEST (only_power_agents_can_fence)
{
  g_autoptr (CsFenceMetadata) metadata = make_metadata (agents[_i].actions);

  ck_assert_int_eq (cs_fence_usage_check_agent (metadata, "fence_lab", NULL), agents[_i].can_fence);
}
END_TEST

static const struct
{
  const char *name, *value;
  gboolean is_passed;
} values[] = {
  { "missing_as_off", "false", FALSE },
  { "missing-as-off", "No", FALSE },
  { "missing_as_off", "1", FALSE },
  { "lanplus", "1", TRUE },
  { "lanplus", "0", FALSE },
  { "ssh", "0", TRUE },
  { "secure", "off", TRUE },
  { "plug", "0", TRUE },
  { "version", "1", FALSE },
  { "network_fencing", "1", FALSE },
};

START_TEST (a_false_boolean_is_left_out_unless_the_default_is_true)
{
  g_autoptr (CsFenceMetadata) metadata = make_metadata (ON OFF);

  ck_assert_int_eq (cs_fence_usage_is_passed (metadata, values[_i].name, values[_i].value), values[_i].is_passed);
}
END_TEST

static const struct
{
  const char *actions, *parameters;
  gboolean switches_power;
  guint limit_s;
} limits[] = {
  { OFF, "@a{ss} {}", TRUE, 185 },
  { OFF, "@a{ss} {}", FALSE, 60 },
  { OFF, "{'power_timeout': '10'}", TRUE, 60 },
  { OFF, "{'power_timeout': '900', 'power_wait': '62', 'delay': '5'}", TRUE, 1002 },
  { OFF, "{'power_timeout': '900', 'login_timeout': '100'}", FALSE, 130 },
  { OFF, "{'disable_timeout': 'true'}", TRUE, 390 },
  { "<action name='off' timeout='2m'/>", "{'power_timeout': '10'}", TRUE, 165 },
};

START_TEST (the_limit_covers_the_timeouts_of_the_agent)
{
  g_autoptr (CsFenceMetadata) metadata = make_metadata (limits[_i].actions);
  g_autoptr (GVariant) parameters = g_variant_ref_sink (g_variant_new_parsed (limits[_i].parameters));

  ck_assert_uint_eq (cs_fence_usage_get_limit_ms (metadata, parameters, limits[_i].switches_power) / 1000,
                     limits[_i].limit_s);
}
END_TEST

static const struct
{
  const char *output, *reason;
} outputs[] = {
  { "2026-01-02 03:04:05,678 ERROR: No such guest\n\n2026-01-02 03:04:05,679 ERROR: Please use '-h' for usage\n\n",
    "No such guest" },
  { "ERROR: Failed: no address\nERROR: Failed: no login\nDEBUG: closing after failure\n",
    "Failed: no address; Failed: no login" },
  { "Traceback (most recent call last):\n  File \"x\", line 1, in fail\n    raise error\nOSError: no port\n",
    "OSError: no port" },
  { "connecting\nthe switch does not answer\n", "the switch does not answer" },
  { "\n", "" },
};

START_TEST (the_reason_is_found_in_the_output)
{
  g_autofree char *reason = cs_fence_usage_find_reason (outputs[_i].output);

  ck_assert_str_eq (reason, outputs[_i].reason);
}
END_TEST

START_TEST (a_power_device_is_not_cycled)
{
  g_autoptr (CsFenceMetadata) metadata = make_metadata (ON OFF REBOOT STATUS);
  g_autoptr (GVariant) parameters = g_variant_ref_sink (g_variant_new_parsed ("{'method': 'cycle'}"));

  ck_assert (cs_fence_usage_prefers_reboot (metadata, parameters));
  g_free (metadata->name);
  metadata->name = g_strdup ("fence_ipmilan");
  ck_assert (!cs_fence_usage_prefers_reboot (metadata, parameters));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("fencing-usage");
  TCase *tcase = tcase_create ("fencing-usage");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_loop_test (tcase, only_power_agents_can_fence, 0, G_N_ELEMENTS (agents));
  tcase_add_loop_test (tcase, a_false_boolean_is_left_out_unless_the_default_is_true, 0, G_N_ELEMENTS (values));
  tcase_add_loop_test (tcase, the_limit_covers_the_timeouts_of_the_agent, 0, G_N_ELEMENTS (limits));
  tcase_add_loop_test (tcase, the_reason_is_found_in_the_output, 0, G_N_ELEMENTS (outputs));
  tcase_add_test (tcase, a_power_device_is_not_cycled);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
