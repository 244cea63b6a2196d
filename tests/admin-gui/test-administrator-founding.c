/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-founding.h"
#include "client-fixture.h"

/* What is known of machines before they become nodes, on a service that is played. All machines here are this one. */

#define SETUP "/org/cluster/Setup"

static void
prepare (const char *method,
         const char *answer)
{
  fixture_tell ("Answer", g_variant_new ("(sv)", method, g_variant_new_parsed (answer)));
}

/* A machine that belongs to no cluster. */
static void
prepare_machine (const char *state)
{
  g_autofree char *values = g_strdup_printf ("{'State': <'%s'>, 'Version': <'0.5'>, 'ProtocolLevel': <uint32 3>}", state);

  fixture_tell ("Add", g_variant_new ("(ss@a{sv})", SETUP, "org.cluster.Setup", g_variant_new_parsed (values)));
  prepare ("org.cluster.Setup.Check",
           "([{'severity': <'info'>, 'topic': <'name'>, 'what': <''>, 'advice': <''>, 'node': <'n1'>, 'time': <int64 0>},"
           " {'severity': <'info'>, 'topic': <'network'>, 'what': <''>, 'advice': <''>, 'address': <'10.0.0.1'>, 'subnet': <'10.0.0.0/24'>, 'interface': <'eth0'>},"
           " {'severity': <'info'>, 'topic': <'network'>, 'what': <''>, 'advice': <''>, 'address': <'172.17.0.1'>, 'subnet': <'172.17.0.0/16'>, 'interface': <'docker0'>},"
           " {'severity': <'info'>, 'topic': <'network'>, 'what': <''>, 'advice': <''>, 'address': <'10.1.0.1'>, 'subnet': <'10.1.0.0/24'>, 'interface': <'eth1'>}],)");
}

static gboolean
has_answered (gpointer data)
{
  return admin_machine_get_state (data) != ADMIN_MACHINE_ASKED;
}

static AdminMachine *
add (AdminFounding *founding)
{
  g_autoptr(AdminMachine) machine = admin_machine_new (admin_route_new_bus (NULL));

  admin_founding_add_machine (founding, machine);
  ck_assert (!admin_founding_is_fit (founding));
  fixture_wait (has_answered, machine);
  return machine; /* the founding keeps it */
}

static void
keep_cb (GObject      *source,
         GAsyncResult *result,
         gpointer      user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

static gboolean
is_set (gpointer data)
{
  return *(gpointer *) data != NULL;
}

START_TEST (a_machine_says_what_it_has)
{
  g_autoptr(AdminFounding) founding = admin_founding_new (FALSE);
  g_autofree char *commands = NULL, *gap = NULL;
  AdminMachine *machine;

  prepare_machine ("none");
  machine = add (founding);
  ck_assert_str_eq (admin_machine_get_name (machine), "n1");
  ck_assert (admin_founding_is_fit (founding));
  admin_founding_set_name (founding, "it's ours");
  admin_founding_propose_networks (founding);
  ck_assert_uint_eq (admin_founding_get_n_networks (founding), 2);
  ck_assert_str_eq (admin_machine_get_address (machine, 1), "10.1.0.1");
  admin_founding_remove_network (founding, 0);
  ck_assert_str_eq (admin_machine_get_address (machine, 0), "10.1.0.1");
  ck_assert_ptr_null (admin_founding_find_gap (founding));
  admin_founding_plan (founding);
  commands = admin_founding_dup_commands (founding);
  ck_assert_str_eq (commands, "cluster create 'it'\\''s ours' --address=10.1.0.1   # on n1");
  admin_founding_remove_network (founding, 0);
  gap = admin_founding_find_gap (founding);
  ck_assert_ptr_nonnull (gap);
}
END_TEST

START_TEST (what_is_in_the_way_is_said)
{
  g_autoptr(AdminFounding) founding = admin_founding_new (FALSE);
  g_autofree char *twice = NULL, *unfit = NULL, *member = NULL;
  AdminMachine *first, *second;

  prepare_machine ("none");
  first = add (founding);
  second = add (founding);
  ck_assert (!admin_founding_is_fit (founding));
  twice = admin_founding_find_problem (founding, second);
  ck_assert_msg (strstr (twice, "“n1”") != NULL, "%s", twice);
  ck_assert_ptr_null (admin_founding_find_problem (founding, first));
  admin_founding_remove_machine (founding, second);
  ck_assert (admin_founding_is_fit (founding));

  prepare ("org.cluster.Setup.Check", "([{'severity': <'error'>, 'topic': <'version'>, 'what': <'Corosync is old'>, 'advice': <'Install another'>}],)");
  admin_founding_set_may_replace (founding, TRUE);
  fixture_wait (has_answered, first);
  unfit = admin_founding_find_problem (founding, first);
  ck_assert_str_eq (unfit, "Corosync is old. Install another");

  prepare_machine ("running");
  admin_founding_remove_machine (founding, first);
  first = add (founding);
  member = admin_founding_find_problem (founding, first);
  ck_assert_msg (strstr (member, "“demo”") != NULL, "%s", member);
}
END_TEST

/* The fake refuses what it was not told to answer. */
START_TEST (a_step_that_fails_says_where)
{
  g_autoptr(AdminFounding) founding = admin_founding_new (FALSE);
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(AdminStep) step = NULL;

  prepare_machine ("none");
  add (founding);
  admin_founding_set_name (founding, "Finance");
  admin_founding_set_witness (founding, "/shared/witness");
  admin_founding_propose_networks (founding);
  admin_founding_plan (founding);
  ck_assert_uint_eq (g_list_model_get_n_items (admin_founding_get_steps (founding)), 2);
  admin_founding_run_async (founding, keep_cb, &result);
  fixture_wait (is_set, &result);
  ck_assert (!admin_founding_run_finish (founding, result, &error));
  ck_assert_msg (strstr (error->message, "The other machines were not changed") != NULL, "%s", error->message);
  step = g_list_model_get_item (admin_founding_get_steps (founding), 0);
  ck_assert_int_eq (admin_step_get_state (step), ADMIN_STEP_FAILED);
  ck_assert (!admin_founding_get_joins (founding));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-founding");
  TCase *tcase = fixture_add_case (suite, "founding");

  tcase_add_test (tcase, a_machine_says_what_it_has);
  tcase_add_test (tcase, what_is_in_the_way_is_said);
  tcase_add_test (tcase, a_step_that_fails_says_where);
  return fixture_run (suite);
}
