/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "admin-adoption.h"
#include "admin-choices.h"
#include "admin-plan.h"
#include "cluster-interface-info.h"

static const struct { guint scope; const GDBusInterfaceInfo *interface; } scopes[] = {
  { ADMIN_SCOPE_CLUSTER, &org_cluster_cluster_interface },
  { ADMIN_SCOPE_NODE, &org_cluster_node_interface },
  { ADMIN_SCOPE_GROUP, &org_cluster_group_interface },
  { ADMIN_SCOPE_RESOURCE, &org_cluster_resource_interface },
  { ADMIN_SCOPE_FENCE_DEVICE, &org_cluster_fence_device_interface },
  { ADMIN_SCOPE_RESOURCE_TYPE, &org_cluster_resource_type_interface },
  { ADMIN_SCOPE_NETWORK, &org_cluster_network_interface },
  { ADMIN_SCOPE_INTERFACE, &org_cluster_network_interface_interface },
  { ADMIN_SCOPE_ALERT, &org_cluster_alert_interface },
};

START_TEST (each_action_says_what_it_is)
{
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    {
      const AdminAction *action = &actions[i];

      ck_assert_msg (strchr (action->label, '_') != NULL, "%s has no access key", action->name);
      ck_assert_msg (action->verb != NULL && action->done != NULL && action->command != NULL, "%s lacks a text", action->name);
      ck_assert_msg (g_str_has_suffix (action->description, "."), "%s has no sentence", action->name);
      ck_assert_msg (g_str_has_suffix (action->label, "…") == (action->fuss != ADMIN_FUSS_QUIET), "%s: an ellipsis says that something is asked", action->name);
      ck_assert_msg (action->inverse == NULL || admin_action_find (action->inverse) != NULL, "%s: there is no %s", action->name, action->inverse);
      ck_assert_ptr_eq (admin_action_find (action->name), action);
    }
}
END_TEST

START_TEST (no_key_does_two_things)
{
  g_autoptr(GHashTable) keys = g_hash_table_new (g_str_hash, g_str_equal);
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  /* those of the GTK inspector */
  g_hash_table_add (keys, (gpointer) "<Control><Shift>d");
  g_hash_table_add (keys, (gpointer) "<Control><Shift>i");
  for (guint i = 0; i < n_actions; i++)
    if (actions[i].accelerator != NULL)
      ck_assert_msg (g_hash_table_add (keys, (gpointer) actions[i].accelerator), "%s is taken", actions[i].accelerator);
}
END_TEST

/* Whatever an action can be done to has its method, with just these arguments. */
START_TEST (the_table_fits_the_contract)
{
  char node[] = "/", text[] = "1";
  AdminChoices choices = { { node, text, text, text, text }, 0 };
  guint n_actions;
  const AdminAction *actions = admin_action_get_all (&n_actions);

  for (guint i = 0; i < n_actions; i++)
    for (guint j = 0; j < G_N_ELEMENTS (scopes); j++)
      {
        g_autoptr(GVariant) arguments = g_variant_ref_sink (admin_choices_get_arguments (&choices, &actions[i]));
        g_autoptr(GString) signature = g_string_new ("(");
        const char *dot = strchr (actions[i].method, '.');
        const GDBusMethodInfo *method;

        if (!(actions[i].scope & scopes[j].scope))
          continue;
        /* the machine and the votes have interfaces of their own */
        if (g_str_has_prefix (actions[i].method, "Setup."))
          method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) &org_cluster_setup_interface, dot + 1);
        else if (g_str_has_prefix (actions[i].method, "Cluster."))
          method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) &org_cluster_cluster_interface, dot + 1);
        else if (dot != NULL)
          method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) &org_cluster_quorum_interface, dot + 1);
        else
          method = g_dbus_interface_info_lookup_method ((GDBusInterfaceInfo *) scopes[j].interface, actions[i].method);
        ck_assert_msg (method != NULL, "%s has no %s", scopes[j].interface->name, actions[i].method);
        for (guint k = 0; method->in_args[k + 1] != NULL; k++)
          g_string_append (signature, method->in_args[k]->signature);
        g_string_append_c (signature, ')');
        ck_assert_str_eq (g_variant_get_type_string (arguments), signature->str);
      }
}
END_TEST

static AdminPlan *
new_plan (const char *text)
{
  g_autoptr(GVariant) plan = g_variant_parse (G_VARIANT_TYPE_VARDICT, text, NULL, NULL, NULL);

  ck_assert (plan != NULL);
  return admin_plan_new (plan, NULL);
}

START_TEST (plans_are_told_in_words)
{
  g_autoptr(AdminPlan) plan = new_plan ("{'steps': <[('configure', objectpath '/a', 'Move', '', uint32 0), ('offline', '/b', 'db', 'A', 9000),"
                                        " ('online', '/b', 'db', 'B', 61500)]>, 'interruption-ms': <{'SQL': uint32 130000}>, 'warnings': <['B is slow']>}");

  ck_assert_uint_eq (plan->steps->len, 2);
  ck_assert_str_eq (plan->steps->pdata[0], "Take db offline on A");
  ck_assert_str_eq (plan->times->pdata[0], "9 seconds");
  ck_assert_str_eq (plan->steps->pdata[1], "Bring db online on B");
  ck_assert_str_eq (plan->times->pdata[1], "62 seconds");
  ck_assert_str_eq (plan->effects->pdata[0], "Expected downtime of “SQL”: 3 minutes.");
  ck_assert_str_eq (plan->warnings->pdata[0], "B is slow");
}
END_TEST

START_TEST (estimates_need_a_measurement)
{
  g_autoptr(AdminPlan) plan = new_plan ("{'interruption-ms': <{'SQL': uint32 300, 'web': 2000}>, 'unmeasured': <['SQL']>,"
                                        " 'moves': <[{'name': <'mail'>, 'from': <'A'>, 'to': <''>}]>}");

  ck_assert (!plan->is_measured);
  ck_assert_str_eq (plan->effects->pdata[0], "Expected downtime of “SQL”: unknown (not measured yet).");
  ck_assert_str_eq (plan->effects->pdata[1], "Expected downtime of “web”: 2 seconds.");
  ck_assert_str_eq (plan->warnings->pdata[0], "“mail” will have no node to run on.");
}
END_TEST

START_TEST (plans_that_only_configure_say_so)
{
  g_autoptr(AdminPlan) plan = new_plan ("{'steps': <[('configure', objectpath '/a', '“a” renamed to “b”', '', uint32 0)]>,"
                                        " 'interruption-ms': <{'SQL': uint32 4294967295}>}");
  g_autoptr(AdminPlan) nothing = new_plan ("{}");

  ck_assert_str_eq (plan->steps->pdata[0], "“a” renamed to “b”");
  ck_assert_str_eq (plan->effects->pdata[0], "“SQL” will be unavailable until it is brought online again.");
  ck_assert_uint_eq (nothing->steps->len + nothing->effects->len + nothing->warnings->len, 0);
}
END_TEST

START_TEST (adoption_plans_name_the_controls_of_the_wizard)
{
  g_autoptr(GVariant) plan = g_variant_parse (G_VARIANT_TYPE_VARDICT,
    "{'steps': <[('stop', objectpath '/', 'a%s.service', 'B', uint32 0), ('stop', '/', 'a%s.service', 'C', 0)]>,"
    " 'refusals': <[{'option': <'data'>, 'message': <'Leave out --clone and --harmless-copies'>}, {'option': <'units'>, 'message': <'Use --check=none.'>}]>,"
    " 'lacks': <[{'node': <'B'>, 'message': <'No nginx'>, 'command': <'apt install nginx'>}]>}", NULL, NULL, NULL);
  g_autoptr(AdminOutlook) all = admin_adoption_describe (plan, NULL), of_units = admin_adoption_describe (plan, "units");

  ck_assert_uint_eq (all->steps->len, 1);
  ck_assert_str_eq (all->steps->pdata[0], "Stop a%s.service on B, C");
  ck_assert_str_eq (all->refusals->pdata[0], "Leave out “Run on every node” and “Fail over without fencing”");
  ck_assert_str_eq (all->warnings->pdata[0], "Node “B” is not ready for a failover: No nginx\n    On B, run: apt install nginx");
  ck_assert_uint_eq (of_units->refusals->len, 1);
  ck_assert_str_eq (of_units->refusals->pdata[0], "Use “Health Check: none”.");
}
END_TEST

START_TEST (typed_paths_may_have_spaces)
{
  g_auto(GStrv) paths = admin_adoption_split (" /srv/my files, /home,"), addresses = admin_adoption_split ("192.0.2.1/24 192.0.2.2, ::1");

  ck_assert (g_strv_equal ((const char *const *) paths, (const char *[]){ "/srv/my files", "/home", NULL }));
  ck_assert (g_strv_equal ((const char *const *) addresses, (const char *[]){ "192.0.2.1/24", "192.0.2.2", "::1", NULL }));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("admin-actions");
  TCase *table = tcase_create ("table"), *plans = tcase_create ("plans");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (table, each_action_says_what_it_is);
  tcase_add_test (table, no_key_does_two_things);
  tcase_add_test (table, the_table_fits_the_contract);
  tcase_add_test (plans, plans_are_told_in_words);
  tcase_add_test (plans, plans_that_only_configure_say_so);
  tcase_add_test (plans, estimates_need_a_measurement);
  tcase_add_test (plans, adoption_plans_name_the_controls_of_the_wizard);
  tcase_add_test (plans, typed_paths_may_have_spaces);
  suite_add_tcase (suite, table);
  suite_add_tcase (suite, plans);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
