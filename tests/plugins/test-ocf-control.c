/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <string.h>

#include "agent-fixture.h"

/* What agents say about themselves, and what is refused before an agent runs */

/* Its metadata is asked for again when the agent was replaced. */
START_TEST (an_agent_is_updated)
{
  static const char text[] = "cat <<END\nnoise\n<?xml version='1.0'?>\n<!DOCTYPE x SYSTEM 'x.dtd'>\n<resource-agent name='updated'>\n"
                             "<parameters><parameter name='%s'><content type='string'/></parameter></parameters>\nEND\n";
  g_autofree char *first = g_strdup_printf (text, "first");
  g_autofree char *second = g_strdup_printf (text, "the_second");
  g_autoptr(ModuleHost) host = agent_fixture_open ("updated", "{'Agent': <'ocf:test:updated'>}");
  g_autofree char *before = NULL;
  g_autofree char *after = NULL;

  agent_fixture_make ("updated", first);
  before = agent_fixture_ask (host, "describe", "{'Agent': <'ocf:test:updated'>}");
  ck_assert_msg (strstr (before, "first") != NULL, "%s", before);
  agent_fixture_make ("updated", second);
  after = agent_fixture_ask (host, "describe", "{'Agent': <'ocf:test:updated'>}");
  ck_assert_msg (strstr (after, "the_second") != NULL, "%s", after);
}
END_TEST

START_TEST (promotable_agents_are_refused_in_plain_groups)
{
  g_autoptr(ModuleHost) host = agent_fixture_open ("stateful", "{'Agent': <'ocf:heartbeat:Stateful'>}");
  g_autofree char *problems = agent_fixture_ask (host, "validate-syntax", "{'Agent': <'ocf:heartbeat:Stateful'>, 'promotable': <false>}");
  g_autofree char *meta = agent_fixture_validate (host, "ocf:heartbeat:Dummy", "{'CRM_meta_allow_migrate': 'true'}");
  g_autofree char *plain = agent_fixture_ask (host, "validate", "{'Agent': <'ocf:heartbeat:pgsql'>, 'promotable': <false>}");
  g_autofree char *replicated = agent_fixture_ask (host, "validate", "{'Agent': <'ocf:heartbeat:pgsql'>, 'Parameters': <{'rep_mode': 'sync'}>, 'promotable': <false>}");

  ck_assert_msg (strstr (problems, "Stateful") != NULL && strstr (problems, "promotable") != NULL, "%s", problems);
  ck_assert_msg (strstr (meta, "CRM_meta_allow_migrate") != NULL, "%s", meta);
  ck_assert_msg (strstr (plain, "promotable") == NULL, "%s", plain);
  ck_assert_msg (strstr (replicated, "promotable") != NULL, "%s", replicated);
  agent_fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "ocf:heartbeat:Stateful");
}
END_TEST

START_TEST (wizards_are_answered)
{
  g_autoptr(ModuleHost) host = agent_fixture_open_dummy ();
  g_autofree char *agents = agent_fixture_ask (host, "choices", "{'property': <'Agent'>}");
  g_autofree char *parameters = agent_fixture_ask (host, "choices", "{'property': <'Parameters'>, 'Agent': <'ocf:heartbeat:IPaddr2'>}");
  g_autofree char *missing = agent_fixture_validate (host, "ocf:heartbeat:IPaddr2", "@a{ss} {}");
  g_autofree char *unknown = agent_fixture_validate (host, "ocf:heartbeat:Dummy", "{'no_such': 'x'}");
  g_autofree char *absent = agent_fixture_validate (host, "ocf:heartbeat:NoSuchAgent", "@a{ss} {}");
  g_autofree char *wrong = agent_fixture_validate (host, "Dummy", "@a{ss} {}");
  g_autofree char *boolean = agent_fixture_validate (host, "ocf:heartbeat:IPaddr2", "{'ip': '192.0.2.1', 'lvs_support': 'perhaps'}");

  ck_assert (strstr (agents, "'ocf:heartbeat:Dummy'") != NULL);
  ck_assert (strstr (parameters, "'ip'") != NULL);
  ck_assert_msg (strstr (missing, "'ip' is required") != NULL, "%s", missing);
  ck_assert_msg (strstr (unknown, "no_such") != NULL, "%s", unknown);
  ck_assert_msg (strstr (absent, "NoSuchAgent") != NULL, "%s", absent);
  ck_assert_msg (strstr (wrong, "ocf:heartbeat:Dummy") != NULL, "%s", wrong);
  ck_assert_msg (strstr (boolean, "perhaps") != NULL, "%s", boolean);
}
END_TEST

START_TEST (what_cannot_start)
{
  g_autofree char *long_text = g_strnfill (1024 * 1024, 'x');
  g_autofree char *too_long = g_strdup_printf ("{'Agent': <'ocf:heartbeat:Dummy'>, 'Parameters': <{'fake': '%s'}>}", long_text);
  static const struct
  {
    const char *properties;
    ClusterResourceResult result;
    const char *text;
  } cases[] = {
    { "{}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "Agent" },
    { "{'Agent': <'ocf:../../../bin:sh'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "names no agent" },
    { "{'Agent': <'ocf:heartbeat:.ocf-shellfuncs'>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "shellfuncs" },
    { "{'Agent': <'systemd:nginx'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "not installed" },
    { "{'Agent': <'ocf:heartbeat:NoSuchAgent'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "NoSuchAgent" },
    { "{'Agent': <'ocf:heartbeat:NoSuchAgent'>}", CLUSTER_RESOURCE_NOT_ON_THIS_NODE, "package resource-agents" },
    { "{'Agent': <'ocf:heartbeat:Dummy'>, 'Parameters': <{'a=b': 'c'}>}", CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "a=b" },
  };

  for (gsize i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(ModuleHost) host = module_host_new ("ocf-agent", "ocf-agent", "x", cases[i].properties);

      if (i == 1)
        agent_fixture_fail_online (host, cases[i].result, "not a valid agent name");
      else
        agent_fixture_fail_online (host, cases[i].result, cases[i].text);
    }
  {
    g_autoptr(ModuleHost) host = module_host_new ("ocf-agent", "ocf-agent", "x", too_long);

    agent_fixture_fail_online (host, CLUSTER_RESOURCE_NOT_ON_ANY_NODE, "longer");
  }
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("ocf-control");
  TCase *tests = tcase_create ("all");
  SRunner *runner;
  int n_failed;

  if (agent_fixture_prepare () != 0)
    return 77;
  tcase_add_checked_fixture (tests, agent_fixture_setup, agent_fixture_teardown);
  tcase_set_timeout (tests, 60);
  tcase_add_test (tests, an_agent_is_updated);
  tcase_add_test (tests, promotable_agents_are_refused_in_plain_groups);
  tcase_add_test (tests, wizards_are_answered);
  tcase_add_test (tests, what_cannot_start);
  suite_add_tcase (suite, tests);

  runner = srunner_create (suite);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? 0 : 1;
}
