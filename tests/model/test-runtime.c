/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cs-runtime.h"
#include "model-check.h"

START_TEST (who_runs_what_is_told_from_configuration)
{
  static const char *const runtime[] = { "/nodes/2/Membership", "/nodes/2/Incarnation", "/groups/g/Owner", "/groups/g/MovingTo", "/groups/g/Asked", "/resources/r/Asked",
                                         "/cluster/Asked", "/names/group/web", "/structure", "/durations/r" };
  static const char *const configuration[] = { "/nodes/2/Name", "/nodes/2/Paused", "/groups/g/PreferredOwners", "/groups/g/private/Owner", "/groups/g/PersistentState",
                                               "/resources/r/Type", "/cluster/Name", "/applications/a/Owner", "/resources/r/private/Asked" };

  for (guint i = 0; i < G_N_ELEMENTS (runtime); i++)
    ck_assert_msg (cs_runtime_is_key (runtime[i]), "%s", runtime[i]);
  for (guint i = 0; i < G_N_ELEMENTS (configuration); i++)
    ck_assert_msg (!cs_runtime_is_key (configuration[i]), "%s", configuration[i]);
}
END_TEST

START_TEST (a_configuration_of_another_time_does_not_bring_it_back)
{
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsTransaction) change = cs_transaction_new ();

  cs_tree_set (tree, "/groups/here/Name", g_variant_new_string ("here"), 1);
  cs_tree_set (tree, "/groups/here/Owner", g_variant_new_string ("2"), 1);
  cs_transaction_set (change, "/groups/here/Owner", g_variant_new_string ("1"));
  cs_transaction_set (change, "/groups/here/Priority", g_variant_new_uint32 (3000));
  cs_transaction_delete (change, "/structure");
  cs_tree_set (tree, "/fence-devices/f/Name", g_variant_new_string ("switch"), 1);
  cs_transaction_set (change, "/fence-devices/f/LastTest", g_variant_new_parsed ("{'ok': <true>}"));
  cs_transaction_set (change, "/sequences/task", g_variant_new_string ("an old command"));
  cs_transaction_set (change, "/sequences/update", g_variant_new_string ("an old update"));
  cs_transaction_set (change, "/groups/gone/Name", g_variant_new_string ("gone"));
  cs_transaction_set (change, "/groups/gone/Owner", g_variant_new_string ("1"));
  cs_runtime_keep (change, tree);
  ck_assert_uint_eq (change->changes->len, 3);
  ck_assert_str_eq (((CsChange *) change->changes->pdata[0])->key, "/groups/here/Priority");
  ck_assert_str_eq (((CsChange *) change->changes->pdata[1])->key, "/groups/gone/Name");
  ck_assert_str_eq (((CsChange *) change->changes->pdata[2])->key, "/groups/gone/Owner");
}
END_TEST

START_TEST (nothing_stays_of_what_is_taken_away)
{
  static const char *const keys[] = { "/groups/g/Name", "/groups/g/Owner", "/groups/g/PersistentState", "/resources/r/Name", "/resources/r/private/Password", "/durations/r",
                                      "/checkpoints/r/file", "/fence-devices/f/Name", "/fence-devices/f/LastTest" };
  g_autoptr(CsTree) tree = cs_tree_new ();
  g_autoptr(CsTransaction) change = cs_transaction_new ();
  g_autoptr(CsApplied) applied = NULL;

  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    cs_tree_set (tree, keys[i], g_variant_new_string ("x"), 1);
  cs_tree_set (tree, "/groups/other/Description", g_variant_new_string ("x"), 1);
  cs_transaction_delete (change, "/groups/g/Name");
  cs_transaction_delete (change, "/groups/g/Owner");
  cs_transaction_delete (change, "/groups/other/Description");
  cs_transaction_delete (change, "/resources/r/Name");
  cs_transaction_delete (change, "/fence-devices/f/Name");
  cs_tree_set (tree, "/groups/other/Name", g_variant_new_string ("x"), 1);
  cs_runtime_keep (change, tree);
  applied = cs_transaction_apply (change, tree, 2, 0);
  for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
    ck_assert_msg (cs_tree_lookup (tree, keys[i], NULL) == NULL, "%s", keys[i]);
  ck_assert_ptr_nonnull (cs_tree_lookup (tree, "/groups/other/Name", NULL));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { who_runs_what_is_told_from_configuration, a_configuration_of_another_time_does_not_bring_it_back, nothing_stays_of_what_is_taken_away };

  return model_check_run ("runtime", tests, G_N_ELEMENTS (tests));
}
