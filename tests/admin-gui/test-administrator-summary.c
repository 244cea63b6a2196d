/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "admin-cause.h"
#include "admin-error-line.h"
#include "admin-health.h"
#include "admin-problems.h"
#include "admin-summary.h"
#include "client-fixture.h"

/* What the overview of a cluster says, without a display. */

#define CLUSTER "/org/cluster/Cluster"
#define NODE "/org/cluster/node/2"
#define TYPE "/org/cluster/resource_type/generic_2dapplication"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"

typedef struct
{
  ClusterClient *client;
  const char *path;
  const char *property;
  GVariant *value;
} Expected;

static gboolean
has_value (gpointer data)
{
  Expected *expected = data;
  ClusterObject *object = g_str_equal (expected->path, "quorum") ? CLUSTER_OBJECT (cluster_client_get_quorum (expected->client))
                                                                 : cluster_client_get_object (expected->client, expected->path);
  g_autoptr(GVariant) value = object != NULL ? cluster_object_get_value (object, expected->property) : NULL;

  return value != NULL && g_variant_equal (value, expected->value);
}

/* Sets a property and waits until the client knows; @path may be `quorum`. */
static void
set (ClusterClient *client,
     const char    *path,
     const char    *interface,
     const char    *property,
     const char    *value)
{
  g_autoptr(GVariant) parsed = g_variant_ref_sink (g_variant_new_parsed (value));
  GVariantDict changes;

  g_variant_dict_init (&changes, NULL);
  g_variant_dict_insert_value (&changes, property, parsed);
  fixture_tell ("Set", g_variant_new ("(ss@a{sv})", g_str_equal (path, "quorum") ? CLUSTER : path, interface, g_variant_dict_end (&changes)));
  fixture_wait (has_value, &(Expected) { client, path, property, parsed });
}

static char *
list_problems (ClusterClient *client)
{
  g_autoptr(GPtrArray) problems = admin_problems_list (client);
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < problems->len; i++)
    g_string_append_printf (text, "%s%s: %s", i > 0 ? "; " : "", admin_state_get_word (admin_remark_get_state (problems->pdata[i])),
                            admin_remark_get_title (problems->pdata[i]));
  return g_string_free (text, FALSE);
}

static void
assert_problems (ClusterClient *client,
                 const char    *expected)
{
  g_autofree char *problems = list_problems (client);

  ck_assert_str_eq (problems, expected);
}

START_TEST (test_problems_worst_first)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  assert_problems (client, "");
  set (client, NODE, "org.cluster.Node", "State", "'paused'");
  assert_problems (client, "Warning: Node “b” is paused");
  set (client, GROUP, "org.cluster.Group", "State", "'failed'");
  assert_problems (client, "Critical: Group “web” has failed; Warning: Node “b” is paused");
  set (client, "quorum", "org.cluster.Quorum", "Quorate", "false");
  assert_problems (client, "Critical: Node “a” has no quorum; Critical: Group “web” has failed; Warning: Node “b” is paused");
}
END_TEST

/* Offline is a problem only for what should be online. */
START_TEST (test_offline_by_will)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  assert_problems (client, "");
  set (client, GROUP, "org.cluster.Group", "PersistentState", "true");
  assert_problems (client, "Critical: Group “web” is down");
  set (client, GROUP, "org.cluster.Group", "Reason", "''");
  set (client, GROUP, "org.cluster.Group", "State", "'pending'");
  assert_problems (client, "");
  set (client, GROUP, "org.cluster.Group", "Reason", "'site is still starting'");
  assert_problems (client, "Warning: Group “web” is waiting");
}
END_TEST

/* One cause, one problem. */
START_TEST (test_resource_of_failed_group)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  set (client, RESOURCE, "org.cluster.Resource", "State", "'failed'");
  assert_problems (client, "Error: Resource “site” has failed");
  set (client, GROUP, "org.cluster.Group", "State", "'failed'");
  assert_problems (client, "Critical: Group “web” has failed");
}
END_TEST

START_TEST (test_problem_says_why_and_what_to_do)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GPtrArray) problems = NULL;

  set (client, GROUP, "org.cluster.Group", "Reason", "'nobody may run it'");
  set (client, GROUP, "org.cluster.Group", "State", "'failed'");
  problems = admin_problems_list (client);
  ck_assert_uint_eq (problems->len, 1);
  ck_assert_str_eq (admin_remark_get_text (problems->pdata[0]), "Nobody may run it");
  ck_assert_str_eq (cluster_object_get_name (admin_remark_get_object (problems->pdata[0])), "web");
  ck_assert (admin_health_offers (admin_remark_get_object (problems->pdata[0]), "bring-online"));
}
END_TEST

static void
assert_cause (ClusterClient *client,
              const char    *path,
              const char    *expected)
{
  g_autofree char *cause = admin_cause_dup (cluster_client_get_object (client, path));

  ck_assert_pstr_eq (cause, expected);
}

START_TEST (test_cause_comes_before_policy)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  set (client, RESOURCE, "org.cluster.Resource", "State", "'failed'");
  set (client, RESOURCE, "org.cluster.Resource", "StateDetail", "'Program not found: /opt/runner'");
  set (client, RESOURCE, "org.cluster.Resource", "Reason", "'automatic restart is off; fix the cause, then run: cluster resource online site'");
  set (client, RESOURCE, "org.cluster.Resource", "ReasonParts", "{'cause': <'automatic restart is off'>}");
  set (client, GROUP, "org.cluster.Group", "State", "'failed'");
  assert_cause (client, RESOURCE, "Program not found: /opt/runner. Automatic restart is off");
  assert_cause (client, GROUP, "“site”: Program not found: /opt/runner. Automatic restart is off");
}
END_TEST

START_TEST (test_parts_of_a_reason_replace_its_text)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *resource = cluster_client_get_object (client, RESOURCE);

  set (client, RESOURCE, "org.cluster.Resource", "State", "'offline-pending'");
  set (client, RESOURCE, "org.cluster.Resource", "Reason", "'busy; held by: cluster admin; run: it'");
  ck_assert (admin_cause_cannot_stop (resource));
  set (client, RESOURCE, "org.cluster.Resource", "ReasonParts", "{'cause': <'busy; held by: cluster admin'>, 'remedy': <'run: it'>}");
  assert_cause (client, RESOURCE, "Busy; held by: cluster admin");
  ck_assert (!admin_cause_cannot_stop (resource));
  set (client, RESOURCE, "org.cluster.Resource", "ReasonParts", "{'cause': <'busy'>, 'external': <true>, 'cannot-stop': <true>}");
  assert_cause (client, RESOURCE, "Busy; held by: cluster admin; run: it");
  ck_assert (admin_cause_cannot_stop (resource));
}
END_TEST

START_TEST (test_drained_node_says_whether_it_may_reboot)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  set (client, NODE, "org.cluster.Node", "State", "'paused'");
  set (client, NODE, "org.cluster.Node", "Drain", "'drained'");
  assert_problems (client, "Warning: Node “b” is paused");
  assert_cause (client, NODE, "No groups run on the node, but the cluster may lose quorum without it.");
  set (client, "quorum", "org.cluster.Quorum", "SurvivesNext", "true");
  assert_cause (client, NODE, "No groups run on the node. It is safe to reboot.");
  set (client, NODE, "org.cluster.Node", "State", "'down'");
  assert_problems (client, "Error: Node “b” is down");
}
END_TEST

static void
assert_headline (ClusterClient *client,
                 const char    *state,
                 const char    *expected)
{
  ClusterObject *cluster = CLUSTER_OBJECT (cluster_client_get_cluster (client));
  g_autofree char *headline = admin_health_dup_headline (cluster);

  ck_assert_str_eq (admin_health_get_state (cluster)->name, state);
  ck_assert_str_eq (headline, expected);
}

START_TEST (test_headline_follows_the_worst_problem)
{
  g_autoptr(ClusterClient) client = fixture_connect ();

  assert_headline (client, "healthy", "The cluster is healthy");
  set (client, NODE, "org.cluster.Node", "State", "'paused'");
  assert_headline (client, "warning", "The cluster needs attention");
  set (client, GROUP, "org.cluster.Group", "State", "'failed'");
  assert_headline (client, "critical", "The cluster has an outage");
}
END_TEST

#define LINE(time, text) "'2026-01-01T00:" time ".000000Z " text "'"
#define FAILED_AT_US G_GUINT64_CONSTANT (1767226200000000) /* 00:10:00 */

START_TEST (test_error_line)
{
  static const char *const cases[][2] = {
    { LINE ("09:59", "nginx: nginx: [emerg] unknown directive") "," LINE ("09:59", "nginx: nginx: test failed") ","
      LINE ("10:00", "systemd: Fatal error"), "nginx: [emerg] unknown directive" },
    { LINE ("09:59", "app: Traceback") "," LINE ("09:59", "app: KeyError: port") "," LINE ("10:00", "app: bye"), "app: KeyError: port" },
    { LINE ("01:00", "app: error: long ago") "," LINE ("09:59", "app: listening"), NULL },
    { "'', 'error', 'no time: error'", NULL },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autofree char *text = g_strdup_printf ("[{'time': <@t %" G_GUINT64_FORMAT ">, 'lines': <[%s]>}]", FAILED_AT_US, cases[i][0]);
      g_autoptr(GVariant) failures = g_variant_parse (NULL, text, NULL, NULL, NULL);
      g_autofree char *line = admin_error_line_find (failures, FAILED_AT_US);

      ck_assert_pstr_eq (line, cases[i][1]);
      ck_assert_ptr_null (admin_error_line_find (failures, FAILED_AT_US + G_TIME_SPAN_HOUR));
    }
}
END_TEST

START_TEST (test_quorum_in_a_sentence)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GPtrArray) before = NULL, after = NULL;

  set (client, "quorum", "org.cluster.Quorum", "ExpectedVotes", "uint32 3");
  set (client, "quorum", "org.cluster.Quorum", "NeededVotes", "uint32 2");
  before = admin_summary_of_quorum (client);
  ck_assert_str_eq (admin_remark_get_title (before->pdata[0]), "2 of 3 votes, 2 required");
  ck_assert_str_eq (admin_remark_get_text (before->pdata[0]), "The cluster may lose quorum if one more node fails. No witness is configured.");
  ck_assert_str_eq (admin_remark_get_state (before->pdata[0])->name, "warning");
  set (client, "quorum", "org.cluster.Quorum", "SurvivesNext", "true");
  set (client, "quorum", "org.cluster.Quorum", "Witness", "{'kind': <'disk'>, 'state': <'voting'>}");
  after = admin_summary_of_quorum (client);
  ck_assert_str_eq (admin_remark_get_state (after->pdata[0])->name, "quorate");
  ck_assert_str_eq (admin_remark_get_text (after->pdata[0]), "The cluster keeps quorum if any one node fails. The witness has a vote.");
}
END_TEST

static void
count_cb (GListModel *model,
          guint       position,
          guint       removed,
          guint       added,
          guint      *n_changed)
{
  *n_changed += removed + added;
}

/* What stays keeps its row, and with it the focus. */
START_TEST (test_fill_touches_what_differs)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *node = CLUSTER_OBJECT (cluster_client_find_node (client, "a"));
  g_autoptr(GListStore) store = g_list_store_new (ADMIN_TYPE_REMARK);
  static const char *const titles[] = { "first", "second", "third" };
  guint n_changed = 0;

  for (guint turn = 0; turn < 2; turn++)
    {
      g_autoptr(GPtrArray) remarks = g_ptr_array_new_with_free_func (g_object_unref);

      for (guint i = 0; i < G_N_ELEMENTS (titles); i++)
        g_ptr_array_add (remarks, admin_remark_new (node, admin_state_find ("error"), titles[i], turn == 1 && i == 1 ? "now" : ""));
      admin_remark_fill (store, remarks);
      if (turn == 0)
        g_signal_connect (store, "items-changed", G_CALLBACK (count_cb), &n_changed);
    }
  ck_assert_uint_eq (n_changed, 2);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-summary");
  TCase *live = fixture_add_case (suite, "live");

  tcase_add_test (live, test_problems_worst_first);
  tcase_add_test (live, test_offline_by_will);
  tcase_add_test (live, test_resource_of_failed_group);
  tcase_add_test (live, test_problem_says_why_and_what_to_do);
  tcase_add_test (live, test_cause_comes_before_policy);
  tcase_add_test (live, test_parts_of_a_reason_replace_its_text);
  tcase_add_test (live, test_drained_node_says_whether_it_may_reboot);
  tcase_add_test (live, test_headline_follows_the_worst_problem);
  tcase_add_test (live, test_error_line);
  tcase_add_test (live, test_quorum_in_a_sentence);
  tcase_add_test (live, test_fill_touches_what_differs);
  return fixture_run (suite);
}
