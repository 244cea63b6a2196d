/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "model-check.h"

#define DESCRIPTION                                                                                                             \
  "{'Name': <'web'>, 'DisplayName': <'Web'>, 'Module': <'/m.so'>, 'LooksAlivePollIntervalMs': <uint32 11>,"                    \
  " 'PendingTimeoutMs': <uint32 77>, 'Properties': <["                                                                          \
  "('Port', 'u', <uint32 80>, int64 1, int64 65535, '', '', uint32 1, 'Where'),"                                                \
  "('Password', 's', <0>, int64 0, int64 0, '', '', uint32 2, 'Secret'),"                                                       \
  "('Mode', 's', <'a'>, int64 0, int64 0, 'a|b', '', uint32 4, 'How')]>}"

static CsResourceType *
make_type (CsPropertyTable *table,
           const char      *description)
{
  CsResourceType *type;

  cs_property_table_init (table, cs_resource_type_specs);
  type = cs_resource_type_new ("web", table);
  if (description != NULL)
    {
      g_autoptr(GVariant) parsed = g_variant_ref_sink (g_variant_new_parsed (description));

      cs_resource_type_describe (type, parsed);
    }
  return type;
}

START_TEST (takes_over_what_a_module_says)
{
  CsPropertyTable table;
  CsResourceType *type = make_type (&table, DESCRIPTION);
  g_autoptr(GVariant) specs = g_variant_ref_sink (cs_resource_type_get_specs (type));

  ck_assert (type->is_available);
  ck_assert_uint_eq (type->looks_alive_poll_ms, 11);
  ck_assert_uint_eq (g_variant_n_children (specs), 3);
  ck_assert_int_eq (cs_resource_type_find_spec (type, "Port")->max, 65535);
  ck_assert_ptr_null (cs_resource_type_find_spec (type, "Password")->fallback);
  ck_assert_str_eq (cs_resource_type_find_spec (type, "Mode")->choices, "a|b");
  ck_assert_ptr_null (cs_resource_type_find_spec (type, "port"));
  cs_resource_type_free (type);
  cs_property_table_clear (&table);
}
END_TEST

START_TEST (secrets_are_kept_back)
{
  CsPropertyTable table;
  CsResourceType *type = make_type (&table, DESCRIPTION);

  ck_assert (cs_resource_type_is_secret (type, "Password"));
  ck_assert (!cs_resource_type_is_secret (type, "Port"));
  ck_assert (cs_resource_type_is_secret (type, "Unknown"));
  ck_assert (cs_resource_type_is_secret (NULL, "Port"));
  cs_resource_type_describe (type, NULL);
  ck_assert (!type->is_available);
  ck_assert (cs_resource_type_is_secret (type, "Port"));
  cs_resource_type_free (type);
  cs_property_table_clear (&table);
}
END_TEST

START_TEST (a_module_that_goes_takes_its_numbers_along)
{
  CsPropertyTable table;
  CsResourceType *type = make_type (&table, DESCRIPTION);
  g_autoptr(GVariant) less = g_variant_ref_sink (g_variant_new_parsed ("{'Name': <'web'>}"));

  cs_resource_type_describe (type, less);
  ck_assert_uint_eq (type->looks_alive_poll_ms, 0);
  ck_assert_uint_eq (type->pending_timeout_ms, 0);
  cs_resource_type_free (type);
  cs_property_table_clear (&table);
}
END_TEST

static const char *const rubbish[] = {
  "{'Name': <'web'>, 'Properties': <[('A', '', <1>, int64 0, int64 0, '', '', uint32 0, '')]>}",
  "{'Name': <'web'>, 'Properties': <[('A', '{{', <1>, int64 0, int64 0, '', '', uint32 0, '')]>}",
  "{'Name': <'web'>, 'Properties': <[('', 's', <1>, int64 9, int64 -9, '|', '', uint32 4294967295, '')]>}",
  "{'Name': <'web'>, 'Properties': <[('A', 'u', <uint32 1>, int64 0, int64 0, 'a|b', '', uint32 0, '')]>}",
  "{'Name': <'web'>, 'Properties': <5>, 'DisplayName': <6>, 'PendingTimeoutMs': <'x'>}",
};

START_TEST (rubbish_from_a_module_does_no_harm)
{
  CsPropertyTable table;
  CsResourceType *type = make_type (&table, rubbish[_i]);
  g_autoptr(GVariant) specs = g_variant_ref_sink (cs_resource_type_get_specs (type));
  g_autoptr(GVariant) value = g_variant_ref_sink (g_variant_new_uint32 (5));

  for (ClusterPropertySpec *spec = type->specs; spec->name != NULL; spec++)
    cs_property_check (spec, value, NULL);
  ck_assert (g_variant_is_of_type (specs, G_VARIANT_TYPE ("aa{sv}")));
  cs_resource_type_free (type);
  cs_property_table_clear (&table);
}
END_TEST

START_TEST (the_nearest_number_counts)
{
  CsPropertyTable table, resources;
  CsResourceType *type = make_type (&table, DESCRIPTION);
  g_autoptr(CsTree) tree = cs_tree_new ();
  CsResource *resource;

  cs_property_table_init (&resources, cs_resource_specs);
  resource = cs_resource_new ("r", &resources);
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_LOOKS_ALIVE_POLL), 5000);
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_IS_ALIVE_POLL), 60000);
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT), 180000);
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_DEADLOCK_TIMEOUT), 300000);
  resource->type = type;
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT), 77);
  cs_tree_set (tree, "/types/web/PendingTimeoutMs", g_variant_new_uint32 (88), 1);
  cs_tree_set (tree, "/resources/r/PendingTimeoutMs", g_variant_new_uint32 (99), 1);
  cs_properties_load (&type->properties, tree, "/types/web/");
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT), 88);
  cs_properties_load (&resource->properties, tree, "/resources/r/");
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_PENDING_TIMEOUT), 99);
  cs_tree_set (tree, "/resources/r/PendingTimeoutMs", g_variant_new_uint32 (900000), 2);
  cs_properties_load (&resource->properties, tree, "/resources/r/");
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_DEADLOCK_TIMEOUT), 1200000);
  cs_tree_set (tree, "/resources/r/DeadlockTimeoutMs", g_variant_new_uint32 (500), 2);
  cs_properties_load (&resource->properties, tree, "/resources/r/");
  ck_assert_uint_eq (cs_resource_get_effective (resource, CS_RESOURCE_DEADLOCK_TIMEOUT), 500);
  cs_resource_free (resource);
  cs_resource_type_free (type);
  cs_property_table_clear (&table);
  cs_property_table_clear (&resources);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("resource-type");
  TCase *tcase = tcase_create ("resource-type");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (tcase, takes_over_what_a_module_says);
  tcase_add_test (tcase, secrets_are_kept_back);
  tcase_add_test (tcase, a_module_that_goes_takes_its_numbers_along);
  tcase_add_loop_test (tcase, rubbish_from_a_module_does_no_harm, 0, G_N_ELEMENTS (rubbish));
  tcase_add_test (tcase, the_nearest_number_counts);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
