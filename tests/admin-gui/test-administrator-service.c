/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-application-groups.h"
#include "admin-group-summary.h"
#include "admin-health.h"
#include "client-fixture.h"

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
      g_autoptr(GVariant) wanted = NULL, value = NULL;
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
  g_autoptr(GVariant) values = g_variant_ref_sink (g_variant_new_parsed (text));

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
  g_autoptr(GString) text = g_string_new (NULL);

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
  g_autoptr(GHashTable) refusals = g_hash_table_new (g_str_hash, g_str_equal);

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
  set (GROUP, "{'PrimaryCount': <uint32 1>, " INSTANCES ("primary", "replica") "}");
  set (RESOURCE, "{'Type': <'replicated-volume'>, 'PrivateProperties': <{'Directories': <['/var/mail']>}>, 'Health': <["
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
  return fixture_run (suite);
}
