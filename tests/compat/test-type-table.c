/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-type-table.h"

/* Tables of modules that were built against older and newer headers. */

#define SIZE_IN_0_1 offsetof (ClusterResourceTable, property_size)

static void
cancel (ClusterResource *resource)
{
}

START_TEST (members_beyond_an_older_table_are_unset)
{
  static const ClusterPropertySpec specs[] = { { "Path", "s" }, { "Port", "u" }, { NULL } };
  ClusterResourceTable offered = {
    .abi = CLUSTER_RESOURCE_ABI, .size = SIZE_IN_0_1, .properties = specs, .cancel = cancel
  };
  g_autoptr (ClusterResourceTable) table = NULL;

  /* Whatever follows the table in the module's memory. */
  memset ((char *) &offered + SIZE_IN_0_1, 0xff, sizeof offered - SIZE_IN_0_1);
  table = cs_type_table_import (&offered, "old", NULL);

  ck_assert_ptr_nonnull (table);
  ck_assert (table->cancel == cancel);
  ck_assert_str_eq (table->properties[1].name, "Port");
  ck_assert_ptr_null (table->properties[2].name);
  for (gsize i = SIZE_IN_0_1 + sizeof table->property_size; i < sizeof *table; i++)
    ck_assert_int_eq (((char *) table)[i], 0);
}
END_TEST

START_TEST (a_newer_table_with_wider_properties_is_read)
{
  static const struct
  {
    ClusterPropertySpec spec;
    const char *added;
  } specs[] = { { { "Path", "s" }, "x" }, { { "Port", "u", "80" }, "y" }, { { NULL }, "z" } };
  const struct
  {
    ClusterResourceTable table;
    void (*added) (ClusterResource *resource);
  } offered = {
    { .abi = CLUSTER_RESOURCE_ABI,
      .size = sizeof offered,
      .properties = &specs[0].spec,
      .property_size = sizeof *specs },
    cancel,
  };
  g_autoptr (ClusterResourceTable) table = cs_type_table_import (&offered.table, "new", NULL);

  ck_assert_ptr_nonnull (table);
  ck_assert_str_eq (table->properties[0].name, "Path");
  ck_assert_str_eq (table->properties[1].name, "Port");
  ck_assert_str_eq (table->properties[1].fallback, "80");
  ck_assert_ptr_null (table->properties[2].name);
}
END_TEST

static const ClusterResourceTable impossible[] = {
  { .abi = CLUSTER_RESOURCE_ABI, .size = 0 },
  { .abi = CLUSTER_RESOURCE_ABI, .size = SIZE_IN_0_1 - sizeof (gpointer) },
  { .abi = CLUSTER_RESOURCE_ABI, .size = SIZE_IN_0_1 + 1 },
  { .abi = CLUSTER_RESOURCE_ABI, .size = 1 << 20 },
  { .abi = CLUSTER_RESOURCE_ABI, .size = sizeof (ClusterResourceTable), .property_size = sizeof (gpointer) },
};

START_TEST (impossible_sizes_are_refused)
{
  g_autoptr (GError) error = NULL;

  ck_assert_ptr_null (cs_type_table_import (&impossible[_i], "broken", &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("type-table");
  TCase *tcase = tcase_create ("type-table");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  tcase_add_test (tcase, members_beyond_an_older_table_are_unset);
  tcase_add_test (tcase, a_newer_table_with_wider_properties_is_read);
  tcase_add_loop_test (tcase, impossible_sizes_are_refused, 0, G_N_ELEMENTS (impossible));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
