/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "bus-fixture.h"
#include "cs-bus-rule.h"

/* The table and the contract say the same. */

static const GDBusArgInfo *
last_of (GDBusArgInfo *const *args)
{
  const GDBusArgInfo *last = NULL;

  for (guint i = 0; args != NULL && args[i] != NULL; i++)
    last = args[i];
  return last;
}

static gboolean
answers_job_and_result (const GDBusMethodInfo *method)
{
  return method->out_args != NULL && method->out_args[0] != NULL && method->out_args[1] != NULL && method->out_args[2] == NULL
         && g_str_equal (method->out_args[0]->name, "job") && g_str_equal (method->out_args[0]->signature, "o")
         && g_str_equal (method->out_args[1]->name, "result") && g_str_equal (method->out_args[1]->signature, "a{sv}");
}

static void
check_method (const char            *interface,
              const GDBusMethodInfo *method)
{
  const CsBusRule *rule = cs_bus_rule_lookup (interface, method->name);
  const GDBusArgInfo *last = last_of (method->in_args);
  gboolean has_options = last != NULL && g_str_equal (last->signature, "a{sv}")
                         && (g_str_equal (last->name, "options") || g_str_equal (last->name, "filter"));
  gboolean changes = has_options && answers_job_and_result (method);
  gboolean is_reading = has_options && !changes;

  ck_assert_msg (rule != NULL, "%s.%s has no rule", interface, method->name);
  ck_assert_msg (((rule->flags & CS_METHOD_CHANGES) != 0) == changes, "%s.%s: options of a changing method", interface, method->name);
  ck_assert_msg (((rule->flags & CS_METHOD_OPTIONS) != 0) == is_reading, "%s.%s: options", interface, method->name);
  ck_assert_msg (rule->options == NULL || has_options, "%s.%s: options without an argument", interface, method->name);
  if (rule->action == CS_BUS_ACTION_NONE)
    ck_assert_str_eq (method->name, "CheckAccess");
}

START_TEST (every_method_has_a_fitting_rule)
{
  const GDBusInterfaceInfo *const *interfaces = bus_fixture_list_interfaces ();
  guint n = 0;

  for (guint i = 0; interfaces[i] != NULL; i++)
    for (guint j = 0; interfaces[i]->methods != NULL && interfaces[i]->methods[j] != NULL; j++, n++)
      check_method (interfaces[i]->name, interfaces[i]->methods[j]);
  ck_assert_uint_gt (n, 100);
}
END_TEST

START_TEST (every_property_is_read_only)
{
  const GDBusInterfaceInfo *const *interfaces = bus_fixture_list_interfaces ();

  for (guint i = 0; interfaces[i] != NULL; i++)
    for (guint j = 0; interfaces[i]->properties != NULL && interfaces[i]->properties[j] != NULL; j++)
      ck_assert_int_eq (interfaces[i]->properties[j]->flags, G_DBUS_PROPERTY_INFO_FLAGS_READABLE);
}
END_TEST

START_TEST (what_is_not_in_the_table_has_no_rule)
{
  ck_assert_ptr_null (cs_bus_rule_lookup ("org.cluster.Group", "Explode"));
  ck_assert_ptr_null (cs_bus_rule_lookup ("org.cluster.Groups", "Online"));
  ck_assert_ptr_null (cs_bus_rule_lookup ("org.freedesktop.DBus.Properties", "Set"));
}
END_TEST

START_TEST (what_can_cost_data_is_forced)
{
  static const struct
  {
    const char *interface;
    const char *method;
  } forced[] = { { "org.cluster.Node", "Fence" }, { "org.cluster.Node", "ConfirmDown" }, { "org.cluster.Quorum", "ForceQuorum" },
                 { "org.cluster.Resource", "ConfirmOffline" } };

  for (guint i = 0; i < G_N_ELEMENTS (forced); i++)
    ck_assert_int_eq (cs_bus_rule_lookup (forced[i].interface, forced[i].method)->action, CS_BUS_ACTION_FORCE);
}
END_TEST

START_TEST (options_are_found_whole)
{
  const CsBusRule *offline = cs_bus_rule_lookup ("org.cluster.Group", "Offline");
  const CsBusRule *explain = cs_bus_rule_lookup ("org.cluster.Group", "Explain");
  g_autofree char *until = NULL, *reason = NULL, *none = NULL;

  ck_assert (cs_bus_rule_find_option (offline, "until", &until));
  ck_assert_str_eq (until, "t");
  ck_assert (cs_bus_rule_find_option (offline, "reason", &reason));
  ck_assert_str_eq (reason, "s");
  ck_assert (!cs_bus_rule_find_option (offline, "un", &none));
  ck_assert (!cs_bus_rule_find_option (offline, "until:t", &none));
  ck_assert (!cs_bus_rule_find_option (offline, "", &none));
  ck_assert (!cs_bus_rule_find_option (explain, "reason", &none));
}
END_TEST

START_TEST (actions_have_ids)
{
  for (guint i = CS_BUS_ACTION_NONE + 1; i < CS_BUS_N_ACTIONS; i++)
    {
      CsBusAction action;

      ck_assert (cs_bus_action_from_id (cs_bus_action_get_id (i), &action));
      ck_assert_uint_eq (action, i);
    }
  ck_assert_ptr_null (cs_bus_action_get_id (CS_BUS_ACTION_NONE));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("bus-rules");
  TCase *tcase = tcase_create ("rules");
  SRunner *runner;
  int n_failed;

  tcase_add_test (tcase, every_method_has_a_fitting_rule);
  tcase_add_test (tcase, every_property_is_read_only);
  tcase_add_test (tcase, what_is_not_in_the_table_has_no_rule);
  tcase_add_test (tcase, what_can_cost_data_is_forced);
  tcase_add_test (tcase, options_are_found_whole);
  tcase_add_test (tcase, actions_have_ids);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
