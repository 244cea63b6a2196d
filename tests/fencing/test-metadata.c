/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "cs-fence-device.h"
#include "cs-fence-metadata.h"

static const char text[] = "<?xml version=\"1.0\" ?>\n"
                           "<resource-agent name=\"fence_x\" shortdesc=\"Fence agent for X\" >\n"
                           "<symlink name=\"fence_y\" shortdesc=\"Y\"/><longdesc>Long &amp; wide</longdesc>\n"
                           "<parameters>\n"
                           "<parameter name=\"action\" unique=\"0\" required=\"1\"><content type=\"string\" default=\"reboot\" /></parameter>\n"
                           "<parameter name=\"ip\" unique=\"0\" required=\"1\" obsoletes=\"ipaddr\">\n"
                           "<getopt mixed=\"-a, --ip=[ip]\" /><content type=\"string\"  />\n"
                           "<shortdesc lang=\"en\">IP address of\n the device</shortdesc></parameter>\n"
                           "<parameter name=\"passwd\" deprecated=\"1\"><content type=\"string\"/><shortdesc lang=\"en\">Password</shortdesc></parameter>\n"
                           "<parameter name=\"passwd_script\"><content type=\"string\"/></parameter>\n"
                           "<parameter name=\"method\"><content type=\"select\" default=\"onoff\"><option value=\"onoff\" /><option value=\"cycle\" /></content></parameter>\n"
                           "</parameters>\n"
                           "<actions><action name=\"on\" automatic=\"0\"/><action name=\"off\" /><action name=\"status\" /></actions>\n"
                           "</resource-agent>\n";

START_TEST (what_an_agent_says_is_understood)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(CsFenceMetadata) metadata = cs_fence_metadata_parse (text, -1, &error);
  CsFenceParameter *ip;

  ck_assert_msg (metadata != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_str_eq (metadata->name, "fence_x");
  ck_assert_str_eq (metadata->description, "Fence agent for X");
  ck_assert_uint_eq (metadata->parameters->len, 4);
  ck_assert_ptr_null (cs_fence_metadata_find (metadata, "action"));
  ip = cs_fence_metadata_find (metadata, "ip");
  ck_assert (ip->is_required);
  ck_assert (!ip->is_secret);
  ck_assert_str_eq (ip->description, "IP address of\n the device");
  ck_assert (cs_fence_metadata_find (metadata, "passwd")->is_secret);
  ck_assert (cs_fence_device_is_secret ("hexadecimal_kg"));
  ck_assert (!cs_fence_metadata_find (metadata, "passwd_script")->is_secret);
  ck_assert_str_eq (cs_fence_metadata_find (metadata, "method")->type, "select");
  ck_assert_str_eq (cs_fence_metadata_find (metadata, "method")->fallback, "onoff");
  ck_assert (cs_fence_metadata_has_action (metadata, "status"));
  ck_assert (!cs_fence_metadata_has_action (metadata, "monitor"));
}
END_TEST

static const char *const wrong[] = { "", "no XML", "<resource-agent name='x'>", "<a/>", "<resource-agent name='x'><actions/></resource-agent>",
                                     "<resource-agent><actions><action name='off'/></actions></resource-agent>" };

START_TEST (anything_else_is_refused)
{
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (cs_fence_metadata_parse (wrong[_i], -1, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
}
END_TEST

static const struct
{
  const char *name;
  gboolean is_one;
} names[] = { { "fence_ipmilan", TRUE }, { "fence_vmware_rest", TRUE }, { "fence_", FALSE }, { "fence", FALSE }, { "fence_a/../b", FALSE }, { "/usr/sbin/fence_x", FALSE },
              { "fence_a b", FALSE }, { "fence_a\n", FALSE }, { "", FALSE } };

START_TEST (names_of_agents)
{
  ck_assert_int_eq (cs_fence_device_is_agent_name (names[_i].name), names[_i].is_one);
}
END_TEST

static const struct
{
  const char *value, *parameter;
} values[] = { { "true", "1" }, { "false", "0" }, { "'x y'", "x y" }, { "uint32 5", "5" }, { "-7", "-7" }, { "'a\\nb'", NULL }, { "['a']", NULL }, { "''", "" } };

START_TEST (values_as_agents_take_them)
{
  g_autoptr(GVariant) value = g_variant_ref_sink (g_variant_new_parsed (values[_i].value));
  g_autofree char *parameter = cs_fence_device_to_parameter (value);

  ck_assert_int_eq (g_strcmp0 (parameter, values[_i].parameter), 0);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("fencing-metadata");
  TCase *tcase = tcase_create ("metadata");
  SRunner *runner;
  int n_failed;

  tcase_add_test (tcase, what_an_agent_says_is_understood);
  tcase_add_loop_test (tcase, anything_else_is_refused, 0, G_N_ELEMENTS (wrong));
  tcase_add_loop_test (tcase, names_of_agents, 0, G_N_ELEMENTS (names));
  tcase_add_loop_test (tcase, values_as_agents_take_them, 0, G_N_ELEMENTS (values));
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
