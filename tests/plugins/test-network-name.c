/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdio.h>
#include <string.h>

#include "cluster-error.h"
#include "dns-fixture.h"
#include "module-host.h"

/* Names in the zone of a real server. */

#define NAME "web.example.test"
#define MARK "_cluster." NAME

/* @more: further properties, each after a comma */
static ModuleHost *
open_name (const char *addresses,
           const char *more)
{
  g_autofree char *properties = g_strdup_printf ("{'HostName': <'web'>, 'Zone': <'example.test'>, 'Server': <'127.0.0.1'>, 'KeyFile': <'%s'>, "
                                                 "'Addresses': <%s>%s}", dns.key_file, addresses, more);

  return module_host_new ("network-name", "network-name", "name", properties);
}

static void
bring_online (ModuleHost *host)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_msg (result == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
}

static void
fail_online (ModuleHost            *host,
             ClusterResourceResult  expected,
             const char            *text)
{
  g_autoptr(GError) error = NULL;
  ClusterResourceResult result = module_host_online (host, &error);

  ck_assert_ptr_nonnull (error);
  ck_assert_msg (result == expected && strstr (error->message, text) != NULL, "%d %s", result, error->message);
}

static void
assert_dead (ModuleHost *host,
             const char *text)
{
  g_autoptr(GError) error = NULL;

  ck_assert (!module_host_is_alive (host, &error));
  ck_assert_msg (strstr (error->message, text) != NULL, "%s", error->message);
}

static void
assert_answer (const char *name,
               const char *type,
               const char *expected)
{
  g_autofree char *answer = dns_fixture_ask (name, type);

  ck_assert_msg (g_str_equal (answer, expected), "%s %s: %s", name, type, answer);
}

static void
setup (void)
{
  dns_fixture_pause (FALSE);
  dns_fixture_edit ("del " NAME "\\ndel " MARK);
}

START_TEST (it_comes_and_goes)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7', '2001:DB8::7', '192.0.2.8', '2001:db8::7']", ", 'Ttl': <uint32 77>");
  g_autoptr(GError) error = NULL;

  bring_online (host);
  assert_answer (NAME, "A", "192.0.2.7 192.0.2.8");
  assert_answer (NAME, "AAAA", "2001:db8::7");
  ck_assert (dns_fixture_run ("dig -r +noall +answer @127.0.0.1 " NAME " A | grep -q '[[:space:]]77[[:space:]]'"));
  ck_assert_msg (module_host_is_alive (host, &error), "%s", error != NULL ? error->message : "");
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_answer (NAME, "A", "");
  assert_answer (NAME, "AAAA", "");
  assert_answer (MARK, "TXT", "");
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  bring_online (host);
  module_host_terminate (host);
  assert_answer (NAME, "A", "");
}
END_TEST

START_TEST (a_taken_name_is_left_alone)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", "");

  dns_fixture_edit ("add " NAME " 60 A 192.0.2.99");
  fail_online (host, CLUSTER_RESOURCE_FAILED, "192.0.2.99");
  module_host_terminate (host);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_answer (NAME, "A", "192.0.2.99");
  assert_answer (MARK, "TXT", "");
}
END_TEST

START_TEST (an_alias_is_left_alone)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", "");

  dns_fixture_edit ("add " NAME " 60 CNAME ns.example.test.");
  fail_online (host, CLUSTER_RESOURCE_FAILED, "127.0.0.1");
  assert_answer (NAME, "CNAME", "ns.example.test.");
}
END_TEST

START_TEST (the_name_of_another_resource_is_left_alone)
{
  g_autoptr(ModuleHost) first = open_name ("['192.0.2.7']", "");
  g_autoptr(ModuleHost) second = open_name ("['192.0.2.7']", "");

  bring_online (first);
  fail_online (second, CLUSTER_RESOURCE_FAILED, "192.0.2.7");
  module_host_terminate (second);
  assert_answer (NAME, "A", "192.0.2.7");
}
END_TEST

START_TEST (what_another_node_registered_is_not_terminated)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", "");
  g_autofree char *mark = g_strdup_printf ("add " MARK " 60 TXT cluster-resource=%s", cluster_resource_get_id (module_host_get_resource (host)));

  dns_fixture_edit ("add " NAME " 60 A 192.0.2.7");
  dns_fixture_edit (mark);
  module_host_terminate (host);
  assert_answer (NAME, "A", "192.0.2.7");
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_answer (NAME, "A", "");
}
END_TEST

START_TEST (without_check_it_is_taken)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", ", 'ConflictCheck': <false>");

  dns_fixture_edit ("add " NAME " 60 A 192.0.2.99");
  bring_online (host);
  assert_answer (NAME, "A", "192.0.2.7");
}
END_TEST

START_TEST (a_name_put_there_by_hand_is_taken_over)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7', '2001:db8::7']", "");

  dns_fixture_edit ("add " NAME " 60 A 192.0.2.7\\nadd " NAME " 60 AAAA 2001:db8::7\\nadd " NAME " 60 TXT text");
  bring_online (host);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_answer (NAME, "A", "");
  assert_answer (NAME, "TXT", "\"text\"");
}
END_TEST

/* It stays when that is wanted; what it leads to may change meanwhile. */
START_TEST (it_may_stay)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", ", 'RemoveAtOffline': <false>");
  g_autofree char *changed = g_strdup_printf ("{'HostName': <'" NAME ".'>, 'Server': <'127.0.0.1'>, 'KeyFile': <'%s'>, 'Addresses': <['2001:db8::9']>}",
                                              dns.key_file);

  bring_online (host);
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  assert_answer (NAME, "A", "192.0.2.7");
  module_host_set (host, changed);
  bring_online (host);
  assert_answer (NAME, "A", "");
  assert_answer (NAME, "AAAA", "2001:db8::9");
}
END_TEST

START_TEST (a_change_by_somebody_is_found)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", "");

  bring_online (host);
  dns_fixture_edit ("add " NAME " 60 A 192.0.2.99");
  assert_dead (host, "192.0.2.99");
  dns_fixture_edit ("del " NAME " A");
  assert_dead (host, "no address");
  module_host_terminate (host);
  bring_online (host);
  ck_assert (module_host_is_alive (host, NULL));
}
END_TEST

START_TEST (a_silent_server_is_no_failure_of_the_name)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", ", 'TimeoutMs': <uint32 1000>");

  bring_online (host);
  dns_fixture_pause (TRUE);
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (module_host_wait_log (host, "did not respond", 0));
  ck_assert_int_eq (module_host_offline (host, NULL), CLUSTER_RESOURCE_DONE);
  ck_assert (module_host_wait_log (host, "could not be removed from DNS", 0));
  fail_online (host, CLUSTER_RESOURCE_FAILED, NAME);
  dns_fixture_pause (FALSE);
  bring_online (host);
}
END_TEST

/* Makes the module run the shell script @text in place of dig(1). */
static void
replace_dig (const char *text)
{
  g_autofree char *path = g_build_filename (dns.directory, "dig", NULL), *script = g_strconcat ("#!/bin/sh\n", text, NULL);
  g_autofree char *search_path = g_strconcat (dns.directory, ":/usr/bin", NULL);

  ck_assert (g_file_set_contents_full (path, script, -1, G_FILE_SET_CONTENTS_CONSISTENT, 0755, NULL));
  g_setenv ("PATH", search_path, TRUE);
}

START_TEST (a_dig_that_hangs_is_killed)
{
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", ", 'TimeoutMs': <uint32 2000>");

  bring_online (host);
  dns_fixture_edit ("del " NAME " A");
  replace_dig ("exec sleep 1000");
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (module_host_wait_log (host, "did not respond", 0));
  replace_dig ("/usr/bin/dig \"$@\"; exec sleep 1000");
  assert_dead (host, "no address");
  replace_dig ("exec missing-dig");
  ck_assert (module_host_is_alive (host, NULL));
  ck_assert (module_host_wait_log (host, "install bind9-dnsutils", 0));
}
END_TEST

START_TEST (who_may_not_is_told)
{
  g_autofree char *properties = g_strdup_printf ("{'HostName': <'" NAME "'>, 'Server': <'127.0.0.1'>, 'KeyFile': <'%s'>, 'Addresses': <['192.0.2.7']>}",
                                                 dns.other_key_file);
  g_autoptr(ModuleHost) other = module_host_new ("network-name", "network-name", "name", properties);
  g_autoptr(ModuleHost) none = module_host_new ("network-name", "network-name", "name",
                                                "{'HostName': <'" NAME "'>, 'Server': <'127.0.0.1'>, 'Addresses': <['192.0.2.7']>}");

  fail_online (other, CLUSTER_RESOURCE_FAILED, "refused the update");
  fail_online (none, CLUSTER_RESOURCE_FAILED, "refused the update");
}
END_TEST

/* The zone says who its primary server is. */
START_TEST (the_server_is_found)
{
  g_autofree char *properties = g_strdup_printf ("{'HostName': <'" NAME "'>, 'KeyFile': <'%s'>, 'Addresses': <['192.0.2.7']>}", dns.key_file);
  g_autoptr(ModuleHost) host = module_host_new ("network-name", "network-name", "name", properties);
  g_autoptr(GError) error = NULL;

  bring_online (host);
  assert_answer (NAME, "A", "192.0.2.7");
  ck_assert (module_host_is_alive (host, &error));
  ck_assert (!module_host_wait_log (host, "cannot check", 0));
  dns_fixture_edit ("del " NAME " A");
  assert_dead (host, "no address");
}
END_TEST

START_TEST (what_cannot_come_online)
{
  static const struct
  {
    const char *properties;
    const char *text;
  } cases[] = {
    { "{}", "HostName is empty" },
    { "{'HostName': <'web_1'>, 'Zone': <'example.test'>, 'Addresses': <['192.0.2.7']>}", "web_1" },
    { "{'HostName': <'web\\nupdate'>, 'Zone': <'example.test'>, 'Addresses': <['192.0.2.7']>}", "not a valid host name" },
    { "{'HostName': <'web'>, 'Addresses': <['192.0.2.7']>}", "not a fully qualified name" },
    { "{'HostName': <'web'>, 'Zone': <'a b'>, 'Addresses': <['192.0.2.7']>}", "a b" },
    { "{'HostName': <'web.example.test'>}", "Addresses is empty" },
    { "{'HostName': <'web.example.test'>, 'Addresses': <['192.0.2.7/24']>}", "192.0.2.7/24" },
    { "{'HostName': <'web.example.test'>, 'Addresses': <['192.0.2.7']>, 'Server': <'a b'>}", "a b" },
    { "{'HostName': <'web.example.test'>, 'Addresses': <['192.0.2.7']>, 'KeyFile': <'key'>}", "absolute path" },
    { "{'HostName': <'web.example.test'>, 'Addresses': <['192.0.2.7']>, 'KeyFile': <'/key'>, 'GssTsig': <true>}", "cannot be used together" },
    { "{'HostName': <'web.example.test'>, 'Addresses': <['192.0.2.7']>, 'Publish': <'wins'>}", "wins" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = module_host_new ("network-name", "network-name", "name", cases[i].properties);

      fail_online (host, CLUSTER_RESOURCE_NOT_ON_ANY_NODE, cases[i].text);
    }
}
END_TEST

static char *
ask (ModuleHost *host,
     const char *verb,
     const char *input)
{
  g_autoptr(GVariant) output = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert_msg (module_host_type_control (host, verb, input, &output, &error) == CLUSTER_RESOURCE_DONE, "%s", error != NULL ? error->message : "");
  return g_variant_print (output, FALSE);
}

START_TEST (wizards_are_answered)
{
  const char *input = "{'HostName': <'" NAME "'>, 'Server': <'127.0.0.1'>, 'Addresses': <['192.0.2.7']>}";
  g_autoptr(ModuleHost) host = open_name ("['192.0.2.7']", "");
  g_autofree char *servers = ask (host, "choices", "{'property': <'Server'>}");
  g_autofree char *zones = ask (host, "choices", "{'property': <'Zone'>}");
  g_autofree char *is_free = ask (host, "check", input);
  g_autofree char *is_unreadable = ask (host, "check", "{'HostName': <'" NAME "'>, 'Addresses': <['192.0.2.7']>, 'KeyFile': <'/missing'>}");
  g_autofree char *is_valid = ask (host, "validate", input);
  g_autofree char *is_invalid = ask (host, "validate", "{'HostName': <'" NAME "'>}");
  g_autofree char *is_taken = NULL;

  dns_fixture_edit ("add " NAME " 60 A 192.0.2.99");
  is_taken = ask (host, "check", input);
  ck_assert_msg (strstr (servers, "'127.0.0.1'") != NULL, "%s", servers);
  ck_assert_msg (strstr (zones, "'example.test'") != NULL, "%s", zones);
  ck_assert_msg (strstr (is_free, "'free': <true>") != NULL, "%s", is_free);
  ck_assert_msg (strstr (is_taken, "'free': <false>") != NULL && strstr (is_taken, "192.0.2.99") != NULL, "%s", is_taken);
  ck_assert_msg (strstr (is_unreadable, "'KeyFile'") != NULL, "%s", is_unreadable);
  ck_assert_str_eq (is_valid, "{'problems': <@aa{sv} []>}");
  ck_assert_msg (strstr (is_invalid, "'Addresses'") != NULL, "%s", is_invalid);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("network-name");
  TCase *tests = tcase_create ("all");
  const char *reason;
  SRunner *runner;
  int n_failed;

  if (!dns_fixture_open (FALSE, &reason))
    {
      dns_fixture_close ();
      printf ("%s\n", reason);
      return 77;
    }
  tcase_add_checked_fixture (tests, setup, NULL);
  tcase_set_timeout (tests, 30);
  tcase_add_test (tests, it_comes_and_goes);
  tcase_add_test (tests, a_taken_name_is_left_alone);
  tcase_add_test (tests, an_alias_is_left_alone);
  tcase_add_test (tests, the_name_of_another_resource_is_left_alone);
  tcase_add_test (tests, without_check_it_is_taken);
  tcase_add_test (tests, what_another_node_registered_is_not_terminated);
  tcase_add_test (tests, a_name_put_there_by_hand_is_taken_over);
  tcase_add_test (tests, it_may_stay);
  tcase_add_test (tests, a_change_by_somebody_is_found);
  tcase_add_test (tests, a_silent_server_is_no_failure_of_the_name);
  tcase_add_test (tests, a_dig_that_hangs_is_killed);
  tcase_add_test (tests, who_may_not_is_told);
  tcase_add_test (tests, the_server_is_found);
  tcase_add_test (tests, what_cannot_come_online);
  tcase_add_test (tests, wizards_are_answered);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  dns_fixture_close ();
  return n_failed == 0 ? 0 : 1;
}
