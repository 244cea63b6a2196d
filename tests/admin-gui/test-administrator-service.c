/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-group-summary.h"
#include "admin-health.h"
#include "admin-outages.h"
#include "admin-plan.h"
#include "client-fixture.h"
#include "volume-type.h"

/* The colors and the summary of an application, without a display. */

#define CLUSTER "/org/cluster/Cluster"
#define GROUP "/org/cluster/group/00000000000000a1"
#define RESOURCE "/org/cluster/resource/00000000000000b1"
#define PART "/org/cluster/group/00000000000000a7"
#define ADDRESS "/org/cluster/resource/00000000000000b7"
#define A "'node': <objectpath '/org/cluster/node/1'>, "
#define B "'node': <objectpath '/org/cluster/node/2'>, "
#define PASSING "'check': <'passing'>, 'check-message': <'200 OK'>"
#define FAILING "'check': <'failing'>, 'check-message': <'503'>"
#define INSTANCES(first, second)                                                                                       \
  "'InstanceStates': <[{" A "'state': <'online'>, 'role': <'" first "'>}, {" B                                         \
  "'state': <'online'>, 'role': <'" second "'>}]>"

static ClusterClient *client;

static ClusterObject *
get (const char *path)
{
  return cluster_client_get_object (client, path);
}

typedef struct
{
  const char *path;
  GVariant *values;
} Expected;

static gboolean
has_arrived (gpointer data)
{
  Expected *expected = data;

  for (gsize i = 0; get (expected->path) != NULL && i < g_variant_n_children (expected->values); i++)
    {
      g_autoptr (GVariant) wanted = NULL, value = NULL;
      const char *name;

      g_variant_get_child (expected->values, i, "{&sv}", &name, &wanted);
      value = cluster_object_get_value (get (expected->path), name);
      if (value == NULL || !g_variant_equal (value, wanted))
        return FALSE;
    }
  return get (expected->path) != NULL;
}

static void
tell (const char *method, const char *path, const char *interface, const char *text)
{
  g_autoptr (GVariant) values = g_variant_ref_sink (g_variant_new_parsed (text));

  fixture_tell (method, g_variant_new ("(ss@a{sv})", path, interface, values));
  fixture_wait (has_arrived, &(Expected){ path, values });
}

static void
set (const char *path, const char *text)
{
  tell ("Set", path, cluster_object_get_interface (get (path)), text);
}

static void
set_problem (const char *kind, const char *path, const char *node)
{
  g_autofree char *text = g_strdup_printf (
    "{'Problems': <[{'id': <'x'>, 'kind': <'%s'>, 'severity': <'warning'>, 'object': <objectpath '%s'>, 'node': <'%s'>, "
    "'summary': <'Trouble'>, 'details': <'Why'>, 'since': <uint64 1>}]>}",
    kind, path, node);

  set (CLUSTER, text);
}

/* Takes @rows. */
static void
assert_rows (GPtrArray *rows, const char *expected)
{
  g_autoptr (GString) text = g_string_new (NULL);

  for (guint i = 0; i < rows->len; i++)
    g_string_append_printf (text, "[%s] %s: %s\n", admin_remark_get_state (rows->pdata[i])->style,
                            admin_remark_get_title (rows->pdata[i]), admin_remark_get_text (rows->pdata[i]));
  g_ptr_array_unref (rows);
  ck_assert_str_eq (text->str, expected);
}

static void
assert_colors (const char *expected)
{
  g_autofree char *colors =
    g_strjoin (" ", admin_health_get_state (get (GROUP))->style, admin_health_get_state (get (RESOURCE))->style,
               admin_health_get_state (get (PART))->style, NULL);

  ck_assert_str_eq (colors, expected);
}

/* A proxy on both nodes, with its address on a. */
static void
make_balancer (void)
{
  client = fixture_connect ();
  set (CLUSTER, "{'Problems': <@aa{sv} []>}");
  set ("/org/cluster/node/2", "{'CanHost': <true>}");
  set (GROUP,
       "{'Clone': <true>, 'State': <'online'>, 'OwnerNode': <objectpath '/'>, 'Description': <''>, "
       "'Resources': <[objectpath '" RESOURCE "']>, 'Dependents': <[objectpath '" PART "']>, " INSTANCES ("", "") "}");
  set (RESOURCE, "{'State': <'online'>, 'Health': <[{" A PASSING "}, {" B PASSING "}]>, " INSTANCES ("", "") "}");
  tell ("Add", ADDRESS, "org.cluster.Resource",
        "{'Name': <'ip'>, 'Type': <'ip-address'>, 'State': <'online'>, 'Group': <objectpath '" PART "'>, "
        "'PrivateProperties': <{'Address': <'192.0.2.1'>}>}");
  tell ("Add", PART, "org.cluster.Group",
        "{'Name': <'vip'>, 'State': <'online'>, 'OwnerNode': <objectpath '/org/cluster/node/1'>, "
        "'Resources': <[objectpath '" ADDRESS "']>, 'DependsOn': <{objectpath '" GROUP "': 'same-node'}>}");
}

static void
disconnect (void)
{
  g_clear_object (&client);
}

START_TEST (test_only_addresses_that_follow_are_a_part)
{
  ck_assert_ptr_eq (admin_application_groups_get_main (CLUSTER_GROUP (get (PART))), get (GROUP));
  ck_assert_ptr_eq (admin_group_summary_get_front (get (GROUP)), get (PART));
  set (ADDRESS, "{'Type': <'generic-service'>}");
  ck_assert (!admin_application_groups_is_part (CLUSTER_GROUP (get (PART))));
  set (ADDRESS, "{'Type': <'ip-address'>}");
  set (PART, "{'DependsOn': <{objectpath '" GROUP "': 'anywhere'}>}");
  ck_assert (!admin_application_groups_is_part (CLUSTER_GROUP (get (PART))));
}
END_TEST

START_TEST (test_a_sick_standby_is_yellow_and_no_service_is_red)
{
  assert_colors ("success success success");
  assert_rows (admin_group_summary_of_service (get (GROUP)), "[success] Serving on a: \n");
  assert_rows (admin_group_summary_of_addresses (get (GROUP)), "[success] 192.0.2.1: vip · On a\n");
  assert_rows (admin_group_summary_of_standbys (get (GROUP), NULL),
               "[success] b is ready: Untried. A drill tests it.\n");

  set (RESOURCE, "{'Health': <[{" A PASSING "}, {" B FAILING "}]>}");
  set_problem ("group-degraded", GROUP, "b");
  assert_colors ("warning warning success");
  assert_rows (admin_group_summary_of_checks (get (GROUP)),
               "[error] Failing on b: site: 503\n[success] Passing on a: site: 200 OK\n");
  assert_rows (admin_group_summary_of_standbys (get (GROUP), NULL),
               "[warning] b is not ready: The health check fails: 503\n");

  set (RESOURCE, "{'Health': <[{" A FAILING "}, {" B FAILING "}]>}");
  set_problem ("group-down", GROUP, "");
  assert_colors ("error error error");
  ck_assert_str_eq (admin_health_get_named_state (get (RESOURCE))->word, "Not Serving");
  assert_rows (admin_group_summary_of_service (get (GROUP)), "[error] Not serving: The health check fails: 503\n");
}
END_TEST

START_TEST (test_a_check_that_never_passed_is_no_outage)
{
  set (RESOURCE, "{'Health': <[{" A FAILING "}]>}");
  set_problem ("check-unproven", RESOURCE, "a");
  assert_colors ("warning warning success");
}
END_TEST

START_TEST (test_a_balancer_is_down_with_its_addresses)
{
  set (PART, "{'State': <'blocked'>}");
  set_problem ("group-down", PART, "");
  assert_colors ("error success error");
  assert_rows (admin_group_summary_of_service (get (GROUP)), "[error] Not serving: Why\n");
}
END_TEST

START_TEST (test_a_refused_move_is_an_obstacle)
{
  g_autoptr (GHashTable) refusals = g_hash_table_new (g_str_hash, g_str_equal);

  assert_rows (admin_group_summary_of_standbys (get (GROUP), refusals),
               "[accent] Checking b…: Untried. A drill tests it.\n");
  g_hash_table_insert (refusals, (char *) "/org/cluster/node/2", (char *) "A rule forbids it");
  assert_rows (admin_group_summary_of_standbys (get (GROUP), refusals),
               "[warning] b is not ready: A rule forbids it\n");
}
END_TEST

START_TEST (test_a_ready_standby_still_needs_quorum)
{
  set_problem ("quorum-at-risk", CLUSTER, "");
  assert_rows (admin_group_summary_of_standbys (get (GROUP), NULL),
               "[success] b is ready: Untried. A drill tests it.\n[warning] Failover is not assured: Trouble\n");
}
END_TEST

START_TEST (test_the_copies_of_a_volume)
{
  tell ("Add", VOLUME_TYPE_PATH, "org.cluster.ResourceType", VOLUME_TYPE_VALUES);
  set (GROUP, "{'PrimaryCount': <uint32 1>, " INSTANCES ("primary", "replica") "}");
  set (RESOURCE, "{'Type': <'mirror'>, 'PrivateProperties': <{'Directories': <['/var/mail']>}>, 'Health': <["
                 "{" A "'figures': <{'has-data': <true>, 'synchronous': <false>, 'size-bytes': <uint64 1024>, "
                 "'used-percent': <uint32 7>}>}, "
                 "{" B "'figures': <{'has-data': <false>, 'synchronous': <false>, 'resync-percent': <uint32 40>}>}]>}");
  assert_rows (admin_group_summary_of_data (get (GROUP)),
               "[dim-label] /var/mail: Replicated volume · 7 % of 1.0\302\240KiB used\n"
               "[success] Copy on a: Current, and in use\n[warning] Copy on b: Catching up: 40 %\n");
}
END_TEST

START_TEST (test_the_copies_of_a_database)
{
  set (GROUP, "{'PrimaryCount': <uint32 1>, " INSTANCES ("primary", "replica") "}");
  set (RESOURCE,
       "{'Type': <'postgresql-replicated'>, 'PrivateProperties': <{'Instance': <'main'>}>, 'Health': <["
       "{" B "'figures': <{'replication': <'streaming'>, 'synchronous': <true>, 'lag-bytes': <uint64 0>}>}]>}");
  assert_rows (admin_group_summary_of_data (get (GROUP)),
               "[dim-label] PostgreSQL instance “main”: Each node has a copy on its own disk.\n"
               "[success] a · Primary: \n[success] b · Replica: Streaming synchronously · No lag\n");

  /* The addresses for readers are not all that a database serves. */
  set (PART, "{'State': <'failed'>}");
  set_problem ("group-down", PART, "");
  assert_colors ("warning success error");
}
END_TEST

START_TEST (test_local_data_comes_before_configuration)
{
  set (RESOURCE,
       "{'ConfigurationPaths': <['/etc/bind']>, 'AcceptedDifferences': <['/etc/x', 'data:/var/cache/bind']>}");
  assert_rows (admin_group_summary_of_data (get (GROUP)),
               "[dim-label] /var/cache/bind: Each node keeps its own\n"
               "[success] Configuration: /etc/bind: No known differences between nodes\n");
  set (RESOURCE, "{'ConfigurationPaths': <@as []>, 'AcceptedDifferences': <['data:*']>}");
  assert_rows (admin_group_summary_of_data (get (GROUP)),
               "[dim-label] Each node keeps its own: The data stays behind when the group moves.\n");
}
END_TEST

START_TEST (test_availability_names_the_time_on_record)
{
  static const struct
  {
    guint64 online_us;
    const char *expected;
  } cases[] = { { 4 * G_TIME_SPAN_MINUTE, "[dim-label] 100 % over 4 min: No unplanned outage\n" },
                { 30 * G_TIME_SPAN_DAY, "[dim-label] 100 % in the last 30 days: No unplanned outage\n" } };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr (GVariant) availability = g_variant_ref_sink (
        g_variant_new_parsed ("[{'group': <%o>, 'availability': <1.0>, 'online': <%t>}]", PART, cases[i].online_us));

      assert_rows (admin_group_summary_of_availability (get (GROUP), availability, NULL), cases[i].expected);
    }
}
END_TEST

#define OUTAGE(group, name, kind, start, duration, ending)                                                             \
  "{'group': <@o '" group "'>, 'name': <'" name "'>, 'kind': <'" kind "'>, 'start': <@t " start "000000>, "            \
  "'duration': <@t " duration "000000>, 'ended-by': <'" ending "'>}"

static gboolean
has_outages (gpointer outages)
{
  return admin_outages_get_list (outages) != NULL;
}

START_TEST (test_an_application_has_each_outage_once)
{
  static const char *const all[] = {
    OUTAGE (PART, "alone", "unplanned", "900", "2", "failover"),
    OUTAGE (PART, "longer", "unplanned", "501", "90", "recovery"),
    OUTAGE (GROUP, "shorter", "unplanned", "500", "10", "recovery"),
    OUTAGE (GROUP, "clone", "unplanned", "301", "33", "recovery"),
    OUTAGE (PART, "repeated", "unplanned", "300", "35", "recovery"),
    OUTAGE ("/gone", "trial", "planned", "200", "1", "deleted"),
    OUTAGE ("/gone", "broken", "unplanned", "100", "1", "deleted"),
    NULL,
  };
  g_autofree char *list = g_strjoinv (", ", (char **) all), *answer = NULL;
  g_autoptr (AdminOutages) outages = admin_outages_new (client, 7, FALSE);
  g_autoptr (GString) names = g_string_new (NULL);
  g_autoptr (GVariant) entry = NULL;
  const char *name;
  guint count;

  answer = g_strdup_printf ("('org.cluster.Cluster.GetOutages', <([%s], [{'group': <@o '" GROUP "'>, 'count': <@u 2>}, "
                            "{'group': <@o '" PART "'>, 'count': <@u 3>}])>)",
                            list);
  fixture_tell ("Answer", g_variant_new_parsed (answer));
  admin_outages_set_watched (outages, TRUE);
  fixture_wait (has_outages, outages);
  for (guint i = 0; i < admin_outages_get_list (outages)->len; i++)
    g_string_append_printf (names, "%s ", cluster_outage_get_name (admin_outages_get_list (outages)->pdata[i]));
  ck_assert_str_eq (names->str, "alone longer shorter clone broken ");
  ck_assert (admin_outages_is_cut (outages));
  ck_assert_uint_eq (g_variant_n_children (admin_outages_get_availability (outages)), 1);
  entry = g_variant_get_child_value (admin_outages_get_availability (outages), 0);
  ck_assert (g_variant_lookup (entry, "name", "&s", &name) && g_variant_lookup (entry, "count", "u", &count));
  ck_assert_str_eq (name, "web");
  ck_assert_uint_eq (count, 3);
}
END_TEST

START_TEST (test_maintenance_claims_no_service)
{
  set (GROUP, "{'InMaintenance': <true>}");
  assert_rows (admin_group_summary_of_service (get (GROUP)),
               "[warning] Last seen running on a: Maintenance mode pauses its checks.\n");
}
END_TEST

START_TEST (test_a_sequence_shows_its_warnings)
{
  g_autoptr (GVariant) answer = g_variant_ref_sink (
    g_variant_new_parsed ("{'sequence': <{'steps': <@aa{sv} []>, 'warnings': <['site has unlogged tables']>}>}"));
  g_autoptr (AdminPlan) plan = admin_plan_new (answer, client);

  ck_assert_uint_eq (plan->warnings->len, 1);
  ck_assert_str_eq (plan->warnings->pdata[0], "site has unlogged tables");
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("administrator-service");
  TCase *live = fixture_add_case (suite, "live");

  tcase_add_checked_fixture (live, make_balancer, disconnect);
  tcase_add_test (live, test_only_addresses_that_follow_are_a_part);
  tcase_add_test (live, test_a_sick_standby_is_yellow_and_no_service_is_red);
  tcase_add_test (live, test_a_check_that_never_passed_is_no_outage);
  tcase_add_test (live, test_a_balancer_is_down_with_its_addresses);
  tcase_add_test (live, test_a_refused_move_is_an_obstacle);
  tcase_add_test (live, test_a_ready_standby_still_needs_quorum);
  tcase_add_test (live, test_the_copies_of_a_volume);
  tcase_add_test (live, test_the_copies_of_a_database);
  tcase_add_test (live, test_local_data_comes_before_configuration);
  tcase_add_test (live, test_availability_names_the_time_on_record);
  tcase_add_test (live, test_an_application_has_each_outage_once);
  tcase_add_test (live, test_maintenance_claims_no_service);
  tcase_add_test (live, test_a_sequence_shows_its_warnings);
  return fixture_run (suite);
}
