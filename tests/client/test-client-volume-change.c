/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "cluster-volume-change.h"

/* The calls that both clients send to change a volume. An object is the text of its properties. */

#define RECORD "format=1 port=7701 node0=a address0=10.0.0.1 node1=b address1=10.0.0.2"
#define VOLUME(state)                                                                                                  \
  "{'Name': <'data'>, 'State': <'" state "'>, 'PossibleOwners': <[@o '/a', '/b']>,"                                    \
  " 'PrivateProperties': <{'Size': <'1G'>}>}"

static const char *const nodes[][2] = {
  { "/a", "{'Name': <'a'>, 'Attributes': <{'volume-pool': 'vg0'}>}" },
  { "/b", "{'Name': <'b'>, 'Attributes': <{'volume-pool': 'vg1'}>}" },
  { "/c", "{'Name': <'c'>}" },
};

static gpointer
find_node (gpointer client, const char *name)
{
  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    if (g_str_equal (nodes[i][0] + 1, name))
      return (gpointer) nodes[i][1];
  return NULL;
}

static gpointer
get_object (gpointer client, const char *path)
{
  return find_node (client, path + 1);
}

static const char *
get_path (gpointer object)
{
  for (guint i = 0; i < G_N_ELEMENTS (nodes); i++)
    if (nodes[i][1] == object)
      return nodes[i][0];
  return object != NULL ? "/data" : "/";
}

static GVariant *
get_value (gpointer object, const char *property)
{
  g_autoptr (GVariant) properties = g_variant_parse (NULL, object, NULL, NULL, NULL);

  return g_variant_lookup_value (properties, property, NULL);
}

static const ClusterVolumeSource source = { NULL, find_node, get_object, get_path, get_value };

/* Takes @calls. */
static void
assert_calls (GPtrArray *calls, const char *expected)
{
  static const char *const phases[] = { "ask", "check", "change", "await" };
  static const char *const keys[] = { "Size", "new-node", "node", "peer", "pool", "port", "recorded-address" };
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < calls->len; i++)
    {
      const ClusterVolumeCall *call = calls->pdata[i];

      g_string_append_printf (text, "%s %s %s", phases[call->phase], get_path (call->object),
                              call->verb != NULL ? call->verb : call->method);
      if (call->verb == NULL)
        g_variant_print_string (call->arguments, text, FALSE);
      for (guint j = 0; call->verb != NULL && j < G_N_ELEMENTS (keys); j++)
        {
          g_autoptr (GVariant) value = g_variant_lookup_value (call->arguments, keys[j], NULL);

          if (value == NULL)
            continue;
          g_string_append_printf (text, " %s=", keys[j]);
          g_variant_print_string (value, text, FALSE);
        }
      g_string_append_c (text, '\n');
    }
  ck_assert_str_eq (text->str, expected);
  g_ptr_array_unref (calls);
}

static GPtrArray *
replace (const char *record, const char *old_name, const char *new_name, const char *pool, GError **error)
{
  return cluster_volume_list_replacement_calls (&source, (gpointer) VOLUME ("online"), record, old_name,
                                                find_node (NULL, new_name), pool, error);
}

#define GROWTH                                                                                                         \
  "check /a check-pool Size='2G' node='a' pool='vg0'\n"                                                                \
  "check /b check-pool Size='2G' node='b' pool='vg1'\n"                                                                \
  "change /data SetPrivateProperties({'Size': <'2G'>},)\n"

START_TEST (growth_is_checked_on_each_owner_and_awaited_while_online)
{
  assert_calls (cluster_volume_list_growth_calls (&source, (gpointer) VOLUME ("offline"), "2G"), GROWTH);
  assert_calls (cluster_volume_list_growth_calls (&source, (gpointer) VOLUME ("online"), "2G"),
                GROWTH "await /data growth Size='2G'\n");
}
END_TEST

START_TEST (a_pool_is_checked_before_it_is_set)
{
  assert_calls (cluster_volume_list_pool_calls (&source, find_node (NULL, "c"), "vg2"),
                "check /c check-pool pool='vg2'\n"
                "change / SetAttribute('c', 'volume-pool', 'vg2')\n");
}
END_TEST

START_TEST (a_copy_is_replaced_in_place_or_moves)
{
  assert_calls (replace (RECORD, "a", "a", NULL, NULL),
                "ask /b check-create Size='1G' recorded-address='10.0.0.2'\n"
                "check /a check-pool Size='1G' node='a' peer='10.0.0.2' pool='vg0' port=7701\n"
                "change /data replace new-node='a' node='a'\n");
  assert_calls (replace (RECORD, "b", "c", "vg2", NULL),
                "ask /a check-create Size='1G' recorded-address='10.0.0.1'\n"
                "check /c check-pool Size='1G' node='c' peer='10.0.0.1' pool='vg2' port=7701\n"
                "change / SetAttribute('c', 'volume-pool', 'vg2')\n"
                "change /data replace new-node='c' node='b'\n"
                "change /data AddPossibleOwner('/c',)\n"
                "change /data RemovePossibleOwner('/b',)\n");
}
END_TEST

START_TEST (the_old_node_may_have_left_the_cluster)
{
  assert_calls (replace ("node0=gone node1=a address1=10.0.0.1", "gone", "b", NULL, NULL),
                "ask /a check-create Size='1G' recorded-address='10.0.0.1'\n"
                "check /b check-pool Size='1G' node='b' peer='10.0.0.1' pool='vg1' port=0\n"
                "change /data replace new-node='b' node='gone'\n");
}
END_TEST

START_TEST (the_node_of_the_other_copy_is_refused)
{
  g_autoptr (GError) error = NULL;

  ck_assert_ptr_null (replace (RECORD, "a", "b", NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("client-volume-change");
  TCase *tests = tcase_create ("calls");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (tests, growth_is_checked_on_each_owner_and_awaited_while_online);
  tcase_add_test (tests, a_pool_is_checked_before_it_is_set);
  tcase_add_test (tests, a_copy_is_replaced_in_place_or_moves);
  tcase_add_test (tests, the_old_node_may_have_left_the_cluster);
  tcase_add_test (tests, the_node_of_the_other_copy_is_refused);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_ENV);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
