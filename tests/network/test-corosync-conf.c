/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-corosync-names.h"
#include "cs-driver-facts.h"
#include "cs-setup-token.h"

/* corosync.conf as text and back, what it refuses, and join tokens. */

static const char *const first[] = { "10.0.0.1", "fd00::1", NULL };
static const char *const second[] = { "10.0.0.2", "fd00::2", NULL };
static const char *const third[] = { "10.0.0.3", "fd00::3", NULL };

static CsCorosyncConf *
make_conf (void)
{
  CsCorosyncConf *conf = cs_corosync_conf_new ("Finance");

  cs_corosync_conf_add_node (conf, 7, "fin-c", 0, third);
  cs_corosync_conf_add_node (conf, 1, "fin-a", 1, first);
  cs_corosync_conf_add_node (conf, 2, "fin-b.example.org", 1, second);
  return conf;
}

static void
assert_refused (CsCorosyncConf *conf,
                int             code)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *text = cs_corosync_conf_to_text (conf, &error);

  ck_assert_ptr_null (text);
  ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, code), "%s", error->message);
}

START_TEST (the_text_is_what_corosync_wants)
{
  g_autoptr(CsCorosyncConf) conf = make_conf ();
  g_autofree char *text = cs_corosync_conf_to_text (conf, NULL);

  ck_assert_ptr_nonnull (strstr (text, "\ntotem {\n  version: 2\n  cluster_name: Finance\n  transport: knet\n  crypto_cipher: aes256\n  crypto_hash: sha256\n  token: 1000\n"
                                       "  token_coefficient: 100\n  seqno_unchanged_const: 5\n}\n"));
  ck_assert_ptr_nonnull (strstr (text, "\nnodelist {\n  node {\n    nodeid: 1\n    name: fin-a\n    ring0_addr: 10.0.0.1\n    ring1_addr: fd00::1\n  }\n"));
  ck_assert_ptr_nonnull (strstr (text, "    nodeid: 7\n    name: fin-c\n    quorum_votes: 0\n"));
  ck_assert_ptr_nonnull (strstr (text, "\nquorum {\n  provider: corosync_votequorum\n}\n"));
}
END_TEST

START_TEST (a_link_is_deleted_before_it_gets_other_addresses)
{
  static const char *const running[][4] = {
    { "10.0.0.1", "10.1.0.1", "fd00::1" }, /* the second network was removed */
    { "10.0.0.1" },                        /* its link has been deleted */
    { "10.0.0.1", "fd00::1", "10.1.0.1" }, /* the last network was removed */
    { "10.9.0.1", "10.1.0.1" },
  };
  g_autoptr (CsCorosyncConf) conf = make_conf ();
  g_autofree char *text = NULL;

  conf->priorities[1] = 9;
  cs_corosync_conf_drop_changed_links (conf, 1, running[_i]);
  text = cs_corosync_conf_to_text (conf, NULL);
  ck_assert_ptr_nonnull (strstr (text, "ring0_addr: 10.0.0.3"));
  ck_assert_int_eq (strstr (text, "ring1_addr") == NULL, _i == 0);
  ck_assert_int_eq (strstr (text, "linknumber: 1") == NULL, _i == 0);
}
END_TEST

START_TEST (detection_sets_the_timers_of_every_link)
{
  g_autoptr(CsCorosyncConf) conf = make_conf (), read = NULL;
  g_autofree char *normal = cs_corosync_conf_to_text (conf, NULL), *fast = NULL, *again = NULL, *back = NULL;

  cs_corosync_conf_set_detection (conf, CS_DETECTION_FAST);
  fast = cs_corosync_conf_to_text (conf, NULL);
  ck_assert_ptr_nonnull (strstr (fast, "  token: 400\n  token_coefficient: 50\n"));
  ck_assert_ptr_nonnull (strstr (fast, "    linknumber: 1\n    knet_ping_interval: 100\n    knet_ping_timeout: 500\n"));
  ck_assert_ptr_null (strstr (fast, "linknumber: 2"));
  read = cs_corosync_conf_parse (fast, NULL);
  ck_assert_int_eq (read->detection, CS_DETECTION_FAST);
  again = cs_corosync_conf_to_text (read, NULL);
  ck_assert_str_eq (again, fast);
  cs_corosync_conf_set_detection (read, CS_DETECTION_NORMAL);
  back = cs_corosync_conf_to_text (read, NULL);
  ck_assert_str_eq (back, normal);
}
END_TEST

START_TEST (leases_grow_before_corosync_and_shrink_after_it)
{
  static const struct
  {
    CsDetection in_force, wanted;
    guint detection_ms;
    gboolean has_device;
    guint lease_ms;
  } cases[] = {
    { CS_DETECTION_NORMAL, CS_DETECTION_NORMAL, 2420, FALSE, 10000 },
    { CS_DETECTION_NORMAL, CS_DETECTION_NORMAL, 880, FALSE, 10000 }, /* edited by hand */
    { CS_DETECTION_NORMAL, CS_DETECTION_FAST, 2420, FALSE, 10000 },
    { CS_DETECTION_FAST, CS_DETECTION_FAST, 990, FALSE, 5000 },
    { CS_DETECTION_FAST, CS_DETECTION_FAST, 990, TRUE, 10000 },
    { CS_DETECTION_FAST, CS_DETECTION_RELAXED, 990, FALSE, 20460 },
    { CS_DETECTION_RELAXED, CS_DETECTION_RELAXED, 8030, FALSE, 20460 },
    { CS_DETECTION_RELAXED, CS_DETECTION_FAST, 8030, FALSE, 20460 },
  };
  g_autoptr(CsDriverFacts) facts = cs_driver_facts_new ();

  for (guint32 node = 1; node <= 3; node++)
    cs_driver_facts_add_peer (facts, node)->votes = 1;
  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      facts->timing = (CsDriverTiming) { .setting = cases[i].in_force, .detection_ms = cases[i].detection_ms };
      facts->has_device = cases[i].has_device;
      ck_assert_uint_eq (cs_driver_facts_get_lease_ms (facts, cases[i].wanted), cases[i].lease_ms);
    }
  facts->timing = (CsDriverTiming) { .setting = CS_DETECTION_FAST, .detection_ms = 990 };
  cs_driver_facts_get_peer (facts, 3)->votes = 0;
  ck_assert_uint_eq (cs_driver_facts_get_lease_ms (facts, CS_DETECTION_FAST), 10000);
}
END_TEST

START_TEST (no_other_node_has_the_local_host_name)
{
  static const struct
  {
    const char *host_name;
    const char *other;
    const char *expected;
  } cases[] = {
    { "image", "image", "nodeid_1" },
    { "image.example.org", "image", "nodeid_1" },
    { "image", "image.example.org", "nodeid_1" },
    { "image", "image2", "image2" },
    { "db.north", "db.south", "db.south" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_new ("test");

      cs_corosync_conf_add_node (conf, 1, cases[i].other, 1, (const char *const[]) { "10.0.0.1", NULL });
      cs_corosync_conf_add_node (conf, 2, "db.north", 1, (const char *const[]) { "10.0.0.2", NULL });
      cs_corosync_names_disambiguate (conf, 2, cases[i].host_name);
      ck_assert_str_eq (cs_corosync_conf_get_node (conf, 1)->name, cases[i].expected);
      ck_assert_str_eq (cs_corosync_conf_get_node (conf, 2)->name, "db.north");
      ck_assert (cs_corosync_conf_check (conf, NULL));
    }
}
END_TEST

START_TEST (what_is_written_is_read)
{
  g_autoptr(CsCorosyncConf) conf = make_conf (), read = NULL;
  g_autofree char *text = NULL, *again = NULL;

  conf->token_ms = 2000;
  conf->token_coefficient_ms = 300;
  conf->priorities[0] = 245;
  conf->priorities[1] = 255;
  text = cs_corosync_conf_to_text (conf, NULL);
  read = cs_corosync_conf_parse (text, NULL);
  ck_assert (read->is_ours);
  ck_assert_uint_eq (read->token_ms, 2000);
  ck_assert_uint_eq (read->priorities[0], 245);
  ck_assert_uint_eq (read->priorities[1], 255);
  ck_assert_ptr_nonnull (strstr (text, "  interface {\n    linknumber: 1\n    knet_link_priority: 255\n  }\n"));
  again = cs_corosync_conf_to_text (read, NULL);
  ck_assert_str_eq (again, text);
}
END_TEST

START_TEST (the_witness_votes_unless_another_device_does)
{
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_new ("Finance"), read = NULL;
  g_autofree char *plain = NULL, *text = NULL, *again = NULL;

  cs_corosync_conf_add_node (conf, 1, "a", 1, first);
  cs_corosync_conf_add_node (conf, 2, "b", 1, second);
  plain = cs_corosync_conf_to_text (conf, NULL);
  cs_corosync_conf_set_witness (conf, TRUE);
  text = cs_corosync_conf_to_text (conf, NULL);
  ck_assert_ptr_nonnull (strstr (text, "  device {\n    model: " CS_COROSYNC_WITNESS "\n    votes: 1\n"));
  read = cs_corosync_conf_parse (text, NULL);
  ck_assert (cs_corosync_conf_has_witness (read));
  cs_corosync_conf_set_witness (read, FALSE);
  again = cs_corosync_conf_to_text (read, NULL);
  ck_assert_str_eq (again, plain);
  read->device = g_strdup ("    model: net\n");
  cs_corosync_conf_set_witness (read, TRUE);
  ck_assert_str_eq (read->device, "    model: net\n");
  g_free (read->device);
  read->device = g_strdup ("    model: net\n    net {\n      host: " CS_COROSYNC_WITNESS "\n    }\n");
  cs_corosync_conf_set_witness (read, FALSE);
  ck_assert_ptr_nonnull (read->device);
}
END_TEST

START_TEST (a_quorum_device_is_kept_as_it_is)
{
  const char *device = "  device {\n    model: net\n    votes: 1\n    net {\n      host: witness\n      algorithm: ffsplit\n    }\n    sync_timeout: 30000\n  }\n}\n";
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_new ("Finance"), read = NULL;
  g_autofree char *text = NULL, *with_device = NULL, *again = NULL;
  g_auto(GStrv) parts = NULL;

  cs_corosync_conf_add_node (conf, 1, "a", 1, first);
  cs_corosync_conf_add_node (conf, 2, "b", 1, second);
  text = cs_corosync_conf_to_text (conf, NULL);
  parts = g_strsplit (text, "votequorum\n}\n", 2);
  with_device = g_strconcat (parts[0], "votequorum\n", device, parts[1], NULL);
  read = cs_corosync_conf_parse (with_device, NULL);
  read->is_two_node = TRUE; /* Corosync does not start with both */
  again = cs_corosync_conf_to_text (read, NULL);
  ck_assert_str_eq (again, with_device);
}
END_TEST

START_TEST (two_nodes_have_rules_of_their_own)
{
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_new ("Finance");
  g_autofree char *text = NULL;

  cs_corosync_conf_add_node (conf, 1, "a", 1, first);
  cs_corosync_conf_add_node (conf, 2, "b", 1, second);
  conf->is_two_node = TRUE;
  text = cs_corosync_conf_to_text (conf, NULL);
  ck_assert_ptr_nonnull (strstr (text, "  two_node: 1\n  wait_for_all: 1\n"));
  cs_corosync_conf_add_node (conf, 3, "c", 1, third);
  assert_refused (conf, CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

static const struct
{
  guint32 id;
  const char *name;
  const char *addresses[3];
  int code;
} odd[] = {
  { 0, "d", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 65536, "d", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 2, "d", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_EXISTS },
  { 4, "fin-a", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_EXISTS },
  { 4, "", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_NAME },
  { 4, "d\n}\nsystem {\n x: y", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_NAME },
  { 4, "d e", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_NAME },
  { 4, "ü", { "10.0.0.4", "fd00::4" }, CLUSTER_ERROR_INVALID_NAME },
  { 4, "d", { "10.0.0.4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.4", "10.1.0.4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.1", "fd00::4" }, CLUSTER_ERROR_EXISTS },
  { 4, "d", { "127.0.0.1", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "0.0.0.0", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.4", "fe80::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.04", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "host-d", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.4\n}", "fd00::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
  { 4, "d", { "10.0.0.4", "fd00:0::4" }, CLUSTER_ERROR_INVALID_ARGUMENT },
};

START_TEST (odd_nodes_are_refused)
{
  g_autoptr(CsCorosyncConf) conf = make_conf ();

  cs_corosync_conf_add_node (conf, odd[_i].id, odd[_i].name, 1, odd[_i].addresses);
  assert_refused (conf, odd[_i].code);
}
END_TEST

START_TEST (odd_clusters_are_refused)
{
  g_autoptr(CsCorosyncConf) empty = cs_corosync_conf_new ("Finance"), unnamed = make_conf (), hasty = make_conf ();

  assert_refused (empty, CLUSTER_ERROR_INVALID_ARGUMENT);
  g_free (unnamed->cluster_name);
  unnamed->cluster_name = g_strdup ("Finance and more");
  assert_refused (unnamed, CLUSTER_ERROR_INVALID_NAME);
  hasty->token_ms = 10;
  assert_refused (hasty, CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (others_files_are_read_and_known)
{
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_parse ("totem {\n\tversion: 2\n\tcluster_name: debian\n\tinterface {\n\t\tlinknumber: 0\n\t}\n}\n# nodelist {\nnodelist {\n"
                                                           "\tnode {\n\t\tname: node1\n\t\tnodeid: 1\n\t\tring0_addr: 127.0.0.1\n\t}\n}\n", NULL);
  CsCorosyncConfNode *node = cs_corosync_conf_get_node (conf, 1);

  ck_assert (!conf->is_ours);
  ck_assert_str_eq (conf->cluster_name, "debian");
  ck_assert_str_eq (node->addresses[0], "127.0.0.1");
}
END_TEST

static const char *const broken[] = { "totem {\n", "}\n", "totem {\n  version\n}\n", "a {\nb {\nc {\nd {\ne {\nf {\ng {\nh {\ni {\n}\n}\n}\n}\n}\n}\n}\n}\n}\n" };

START_TEST (broken_files_are_refused)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(CsCorosyncConf) conf = cs_corosync_conf_parse (broken[_i], &error);

  ck_assert_ptr_null (conf);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
}
END_TEST

static CsSetupToken *
make_token (gsize key_size)
{
  CsSetupToken *token = cs_setup_token_new ();
  g_autofree char *key = g_malloc (key_size);

  memset (key, 'k', key_size);
  token->cluster_name = g_strdup ("Finance and more");
  token->cluster_id = g_strdup ("9b2f5f3e-5a0e-4a7b-9a53-0a1b2c3d4e5f");
  token->node = 7;
  token->node_name = g_strdup ("Fin C");
  token->key = g_bytes_new (key, key_size);
  token->time_us = 1700000000000000;
  token->conf = make_conf ();
  token->conf->priorities[1] = 7;
  return token;
}

START_TEST (a_token_is_a_word_that_says_all)
{
  g_autoptr(CsSetupToken) token = make_token (256), read = NULL;
  g_autofree char *text = cs_setup_token_to_text (token), *padded = g_strdup_printf ("\n  %s \n", text), *conf = NULL, *conf_read = NULL;

  ck_assert_ptr_null (strpbrk (text, " \n\"'"));
  read = cs_setup_token_from_text (padded, NULL);
  ck_assert_str_eq (read->cluster_name, "Finance and more");
  ck_assert_str_eq (read->cluster_id, token->cluster_id);
  ck_assert_uint_eq (read->node, 7);
  ck_assert_str_eq (read->node_name, "Fin C");
  ck_assert (g_bytes_equal (read->key, token->key));
  ck_assert_int_eq (read->time_us, token->time_us);
  conf = cs_corosync_conf_to_text (token->conf, NULL);
  conf_read = cs_corosync_conf_to_text (read->conf, NULL);
  ck_assert_str_eq (conf, conf_read);
}
END_TEST

static void
assert_no_token (const char *text)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(CsSetupToken) token = cs_setup_token_from_text (text, &error);

  ck_assert_ptr_null (token);
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
}

START_TEST (damaged_tokens_are_refused)
{
  g_autoptr(CsSetupToken) token = make_token (256), weak = make_token (16), stranger = make_token (256);
  g_autofree char *text = cs_setup_token_to_text (token), *weak_text = cs_setup_token_to_text (weak), *strange_text = NULL;

  assert_no_token ("");
  assert_no_token ("cluster-join-1:");
  assert_no_token ("cluster-join-1:!!!!");
  assert_no_token (weak_text);
  stranger->node = 9;
  strange_text = cs_setup_token_to_text (stranger);
  assert_no_token (strange_text);
  text[strlen (text) / 2] = '\0';
  assert_no_token (text);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("corosync-conf");
  TCase *tests = tcase_create ("all");
  SRunner *runner = srunner_create (suite);
  int failed;

  tcase_add_test (tests, the_text_is_what_corosync_wants);
  tcase_add_loop_test (tests, a_link_is_deleted_before_it_gets_other_addresses, 0, 4);
  tcase_add_test (tests, detection_sets_the_timers_of_every_link);
  tcase_add_test (tests, leases_grow_before_corosync_and_shrink_after_it);
  tcase_add_test (tests, no_other_node_has_the_local_host_name);
  tcase_add_test (tests, what_is_written_is_read);
  tcase_add_test (tests, a_quorum_device_is_kept_as_it_is);
  tcase_add_test (tests, two_nodes_have_rules_of_their_own);
  tcase_add_test (tests, the_witness_votes_unless_another_device_does);
  tcase_add_loop_test (tests, odd_nodes_are_refused, 0, G_N_ELEMENTS (odd));
  tcase_add_test (tests, odd_clusters_are_refused);
  tcase_add_test (tests, others_files_are_read_and_known);
  tcase_add_loop_test (tests, broken_files_are_refused, 0, G_N_ELEMENTS (broken));
  tcase_add_test (tests, a_token_is_a_word_that_says_all);
  tcase_add_test (tests, damaged_tokens_are_refused);
  suite_add_tcase (suite, tests);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
