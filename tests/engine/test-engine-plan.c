/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "team-check.h"
#include "team-single.h"

static void
make_stack (void)
{
  team_single_make (team, "web", "ip", NULL);
  team_single_make (team, "web", "disk", NULL);
  team_single_make (team, "web", "server", "ip & disk");
  team_monitor (team, 1, "disk")->online_ms = 400;
}

static void
bring (const char *object,
       const char *method)
{
  ck_assert_fine (team_do (team, 1, object, method, NULL, NULL));
  team_run (team, 5000);
}

/* The plan that the last call answered. */
static GVariant *
last_plan (void)
{
  g_autoptr(GVariant) result = NULL;

  if (g_variant_is_of_type (team->result, G_VARIANT_TYPE ("(a{sv})")))
    return g_variant_get_child_value (team->result, 0);
  result = g_variant_get_child_value (team->result, 1);
  return g_variant_lookup_value (result, "plan", G_VARIANT_TYPE_VARDICT);
}

/* Steps as words, `+ip -server *` (configure). */
static char *
steps_of (GVariant *plan)
{
  g_autoptr(GVariant) steps = g_variant_lookup_value (plan, "steps", G_VARIANT_TYPE ("a(sossu)"));
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (steps); i++)
    {
      const char *action, *path, *name, *place;

      g_variant_get_child (steps, i, "(&s&o&s&su)", &action, &path, &name, &place, NULL);
      if (g_str_equal (action, "configure"))
        {
          g_string_append (text, "* ");
          ck_assert_str_eq (place, "");
          continue;
        }
      g_string_append_printf (text, "%s%s ", g_str_equal (action, "online") ? "+" : "-", name);
      ck_assert_str_eq (path, team_resource (team, 1, name)->path);
      ck_assert_str_eq (place, "n1");
    }
  return g_string_free (text, FALSE);
}

static guint
number_in (GVariant   *plan,
           const char *name)
{
  guint number = 0;

  ck_assert (g_variant_lookup (plan, name, "u", &number));
  return number;
}

/* How many warnings the last plan has, and whether one says this. */
static void
assert_warned (guint       count,
               const char *part)
{
  g_autoptr(GVariant) plan = last_plan (), warnings = g_variant_lookup_value (plan, "warnings", G_VARIANT_TYPE_STRING_ARRAY);
  g_autofree const char **texts = g_variant_get_strv (warnings, NULL);
  g_autofree char *all = g_strjoinv ("\n", (char **) texts);

  ck_assert_msg (g_strv_length ((char **) texts) == count, "%s", all);
  ck_assert_msg (strstr (all, part) != NULL, "%s", all);
}

static void
assert_plan (const char *object,
             const char *method,
             GVariant   *arguments,
             const char *expected)
{
  guint64 revision = cs_model_get_revision (team->nodes->model);
  guint orders = team->nodes->orders[CS_ORDER_ONLINE] + team->nodes->orders[CS_ORDER_OFFLINE] + team->nodes->orders[CS_ORDER_TERMINATE] + team->nodes->orders[CS_ORDER_UPDATE];
  g_autoptr(GVariant) plan = NULL;
  g_autofree char *steps = NULL;

  ck_assert_fine (team_do (team, 1, object, method, arguments, "{'plan': <true>, 'confirm': <'test'>}"));
  plan = last_plan ();
  ck_assert_ptr_nonnull (plan);
  steps = steps_of (plan);
  ck_assert_str_eq (steps, expected);
  team_run (team, 100); /* less than the wait for a retry */
  ck_assert_uint_eq (cs_model_get_revision (team->nodes->model), revision); /* nothing was changed */
  ck_assert_uint_eq (team->nodes->orders[CS_ORDER_ONLINE] + team->nodes->orders[CS_ORDER_OFFLINE] + team->nodes->orders[CS_ORDER_TERMINATE] + team->nodes->orders[CS_ORDER_UPDATE], orders);
}

START_TEST (going_online)
{
  g_autoptr(GVariant) plan = NULL, warnings = NULL;

  make_stack ();
  assert_plan ("group:web", "Online", NULL, "* +ip +disk +server ");
  plan = last_plan ();
  warnings = g_variant_lookup_value (plan, "warnings", G_VARIANT_TYPE_STRING_ARRAY);
  ck_assert_uint_eq (g_variant_n_children (warnings), 1); /* never seen: no time is known */
}
END_TEST

START_TEST (times_are_those_seen)
{
  g_autoptr(GVariant) plan = NULL, interruption = NULL;
  guint ms = 0;

  make_stack ();
  bring ("group:web", "Online");
  bring ("group:web", "Offline");
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, "{'plan': <true>}"));
  plan = last_plan ();
  ck_assert_uint_eq (number_in (plan, "duration-ms"), 500); /* ip and disk at the same time, then server */
  bring ("group:web", "Online");
  g_clear_pointer (&plan, g_variant_unref);
  ck_assert_fine (team_do (team, 1, "resource:ip", "Restart", NULL, "{'plan': <true>}"));
  plan = last_plan ();
  ck_assert_uint_eq (number_in (plan, "duration-ms"), 300); /* server and ip down, ip and server up */
  interruption = g_variant_lookup_value (plan, "interruption-ms", G_VARIANT_TYPE ("a{su}"));
  ck_assert (g_variant_lookup (interruption, "web", "u", &ms));
  ck_assert_uint_eq (ms, 300);
}
END_TEST

static void
assert_unmeasured (const char *method,
                   const char *expected)
{
  g_autoptr(GVariant) plan = NULL, names = NULL;
  g_autofree char *text = NULL;

  ck_assert_fine (team_do (team, 1, "group:web", method, NULL, "{'plan': <true>}"));
  plan = last_plan ();
  names = g_variant_lookup_value (plan, "unmeasured", G_VARIANT_TYPE_STRING_ARRAY);
  text = g_variant_print (names, FALSE);
  ck_assert_str_eq (text, expected);
}

START_TEST (steps_without_a_time_are_named)
{
  make_stack ();
  assert_unmeasured ("Online", "['web']");
  bring ("group:web", "Online");
  assert_unmeasured ("Offline", "['web']");
  bring ("group:web", "Offline");
  assert_unmeasured ("Online", "[]");
  bring ("group:web", "Online");
  assert_unmeasured ("Offline", "[]");
}
END_TEST

START_TEST (times_outlive_the_service)
{
  g_autoptr(GVariant) plan = NULL;

  make_stack ();
  bring ("group:web", "Online");
  bring ("group:web", "Offline");
  team_single_restart (team);
  team_single_settle (team);
  ck_assert_fine (team_do (team, 1, "group:web", "Online", NULL, "{'plan': <true>}"));
  plan = last_plan ();
  ck_assert_uint_eq (number_in (plan, "duration-ms"), 500);
}
END_TEST

START_TEST (the_fastest_of_several_is_waited_for)
{
  g_autoptr(GVariant) plan = NULL;

  team_single_make (team, "g", "fast", NULL);
  team_single_make (team, "g", "slow", NULL);
  team_single_make (team, "g", "app", "(fast | slow)");
  team_monitor (team, 1, "slow")->online_ms = 150;
  bring ("group:g", "Online");
  bring ("group:g", "Offline");
  ck_assert_fine (team_do (team, 1, "group:g", "Online", NULL, "{'plan': <true>}"));
  plan = last_plan ();
  ck_assert_uint_eq (number_in (plan, "duration-ms"), 200);
}
END_TEST

START_TEST (going_offline_and_failing)
{
  g_autoptr(GVariant) plan = NULL, interruption = NULL;
  guint ms = 0;

  make_stack ();
  bring ("group:web", "Online");
  assert_plan ("group:web", "Offline", NULL, "* -server -disk -ip ");
  plan = last_plan ();
  interruption = g_variant_lookup_value (plan, "interruption-ms", G_VARIANT_TYPE ("a{su}"));
  ck_assert (g_variant_lookup (interruption, "web", "u", &ms));
  ck_assert_uint_eq (ms, G_MAXUINT32);
  assert_plan ("resource:disk", "Offline", NULL, "* -server -disk ");
  assert_plan ("resource:disk", "Restart", NULL, "-server -disk +disk +server ");
  assert_plan ("resource:disk", "Fail", NULL, "-server -disk +disk +server ");
  assert_plan ("node:n1", "Stop", NULL, "* -server -disk -ip ");
  assert_plan ("cluster", "Shutdown", NULL, "-server -disk -ip ");
}
END_TEST

START_TEST (plain_configuration_starts_nothing)
{
  make_stack ();
  bring ("group:web", "Online");
  assert_plan ("group:web", "Rename", g_variant_new ("(s)", "www"), "* ");
  assert_plan ("resource:ip", "SetProperties", g_variant_new_parsed ("({'Description': <'x'>},)"), "* ");
  assert_plan ("cluster", "CreateGroup", g_variant_new_parsed ("('new', @a{sv} {})"), "* ");
  assert_plan ("group:web", "CreateResource", g_variant_new_parsed ("('new', 'app', @a{sv} {}, @a{sv} {})"), "* ");
  assert_plan ("resource:ip", "SetMaintenance", g_variant_new ("(b)", TRUE), "* ");
  assert_plan ("group:web", "Hold", NULL, "* ");
}
END_TEST

START_TEST (moving_to_a_group_that_is_offline_stops)
{
  g_autofree char *other = NULL;

  make_stack ();
  team_single_make (team, "other", NULL, NULL);
  other = team_single_path (team, CS_OBJECT_GROUP, "other");
  bring ("group:web", "Online");
  assert_plan ("resource:server", "MoveToGroup", g_variant_new ("(o)", other), "* -server -disk -ip ");
}
END_TEST

START_TEST (what_failed_elsewhere_is_not_part_of_it)
{
  team_single_make (team, "other", "bad", NULL);
  team_monitor (team, 1, "bad")->fail_online = 100;
  bring ("group:other", "Online");
  ck_assert_state ("bad", "failed");
  make_stack ();
  assert_plan ("group:web", "Online", NULL, "* +ip +disk +server ");
  assert_plan ("group:other", "Online", NULL, "* +bad ");
}
END_TEST

START_TEST (what_failed_is_tried_again)
{
  make_stack ();
  team_monitor (team, 1, "disk")->fail_online = 100;
  bring ("group:web", "Online");
  ck_assert_state ("ip", "online");
  ck_assert_state ("disk", "failed");
  ck_assert_state ("server", "offline");
  assert_plan ("resource:disk", "Restart", NULL, "+disk +server "); /* what waits for it comes with it */
  assert_plan ("resource:disk", "ResetFailures", NULL, "+disk +server ");
  assert_plan ("resource:disk", "Online", NULL, "* +disk +server ");
  assert_plan ("resource:ip", "Restart", NULL, "-ip +ip "); /* what was given up is not tried again */
  assert_plan ("resource:ip", "ResetFailures", NULL, "");
  team_monitor (team, 1, "disk")->fail_online = 0;
  bring ("resource:disk", "Restart");
  ck_assert_state ("server", "online");
}
END_TEST

START_TEST (what_keeps_it_from_coming_is_told)
{
  make_stack ();
  bring ("group:web", "Online");
  bring ("group:web", "Offline");
  team_monitor (team, 1, "disk")->fail_online = 100;
  bring ("group:web", "Online");
  assert_plan ("resource:server", "Restart", NULL, "");
  assert_warned (1, "“server” will wait for dependencies");
  ck_assert_fine (team_do (team, 1, "resource:disk", "SetMaintenance", g_variant_new ("(b)", TRUE), NULL));
  assert_plan ("resource:disk", "Restart", NULL, "");
  assert_warned (1, "until the maintenance or hold ends");
}
END_TEST

START_TEST (what_was_not_started_with_the_cluster_stays_offline)
{
  team_single_make (team, "cold", "c1", NULL);
  team_single_make (team, "cold", "c2", NULL);
  make_stack ();
  ck_assert_fine (team_do (team, 1, "group:cold", "SetProperties", g_variant_new_parsed ("({'ColdStart': <'never'>},)"), NULL));
  bring ("group:cold", "Online");
  team_single_reboot (team);
  team_single_settle (team);
  ck_assert_state ("c1", "offline");
  assert_plan ("group:web", "Online", NULL, "* +ip +disk +server ");
  assert_plan ("group:cold", "Online", NULL, "* +c1 +c2 ");
}
END_TEST

START_TEST (calls_are_planned_together)
{
  g_autofree char *group = NULL, *resource = NULL;
  GVariant *calls;

  make_stack ();
  group = team_single_path (team, CS_OBJECT_GROUP, "web");
  resource = team_single_path (team, CS_OBJECT_RESOURCE, "server");
  calls = g_variant_new_parsed ("([(%o, 'Online', @av []), (%o, 'org.cluster.Resource.Offline', @av [])],)", group, resource);
  assert_plan ("cluster", "Plan", calls, "* +ip +disk +server "); /* each call is checked against what is, not against what the one before makes */
  calls = g_variant_new_parsed ("('Online', @av [])");
  assert_plan ("group:web", "Plan", calls, "* +ip +disk +server ");
  ck_assert_refused (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(%o, 'Nonsense', @av [])],)", group), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(%o, 'Online', [<1>])],)", group), NULL), CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_refused (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(%o, 'Restart', @av [])],)", resource), NULL), CLUSTER_ERROR_INVALID_STATE);
  ck_assert_refused (team_do (team, 1, "cluster", "Plan", g_variant_new_parsed ("([(objectpath '/org/cluster/Cluster', 'Plan', [<@a(osav) []>])],)"), NULL),
                     CLUSTER_ERROR_INVALID_ARGUMENT);
}
END_TEST

START_TEST (moving_to_where_it_is_does_nothing)
{
  make_stack ();
  bring ("group:web", "Online");
  assert_plan ("group:web", "Move", g_variant_new_parsed ("(objectpath '/org/cluster/node/1',)"), "");
}
END_TEST

START_TEST (values_of_a_wrong_type_do_no_harm)
{
  CsTree *tree = cs_model_get_tree (team->nodes->model);
  g_autofree char *group_key = NULL, *resource_key = NULL;

  make_stack ();
  group_key = g_strdup_printf ("/groups/%s/PersistentState", team_group (team, 1, "web")->id);
  resource_key = g_strdup_printf ("/resources/%s/PersistentState", team_resource (team, 1, "ip")->id);
  cs_tree_set (tree, "/nodes/1/Stopped", g_variant_new_string ("no"), 1);
  cs_tree_set (tree, group_key, g_variant_new_string ("yes"), 1);
  cs_tree_set (tree, resource_key, g_variant_new_uint32 (1), 1);
  ck_assert_fine (team_do (team, 1, "resource:ip", "SetMaintenance", g_variant_new ("(b)", TRUE), "{'plan': <true>}"));
  ck_assert_fine (team_do (team, 1, "node:n1", "Start", NULL, "{'plan': <true>}"));
  ck_assert_fine (team_do (team, 1, "group:web", "Hold", NULL, "{'plan': <true>}"));
}
END_TEST

static void
count (guint *counter)
{
  (*counter)++;
}

static gboolean
print_key (const char *key,
           GVariant   *value,
           guint64     revision,
           gpointer    user_data)
{
  g_string_append_printf (user_data, "%s@%" G_GUINT64_FORMAT "=", key, revision);
  g_variant_print_string (value, user_data, TRUE);
  return TRUE;
}

static char *
print_model (void)
{
  GString *text = g_string_new (NULL);
  g_autoptr(GPtrArray) resources = cs_model_list (team->nodes->model, CS_OBJECT_RESOURCE);

  cs_tree_visit (cs_model_get_tree (team->nodes->model), "", print_key, text);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree char *id = cs_model_find (team->nodes->model, CS_OBJECT_RESOURCE, cs_resource_get_name (resource));

      g_string_append_printf (text, "%s %d %u %" G_GUINT64_FORMAT "\n", id, resource->state, resource->dependents->len, resource->revision);
    }
  return g_string_free (text, FALSE);
}

/* As an import does it: a running resource is replaced by a new one of the same name, in a new group. */
START_TEST (a_change_of_the_database_is_planned_and_leaves_no_trace)
{
  g_autoptr(CsTransaction) change = cs_transaction_new ();
  g_autoptr(GVariant) plan = NULL, steps = NULL;
  g_autofree char *key = NULL, *before = NULL, *after = NULL;
  const char *action, *path;
  guint signals = 0;

  make_stack ();
  bring ("group:web", "Online");
  key = g_strconcat ("/resources/", team_resource (team, 1, "server")->id, NULL);
  cs_transaction_delete_tree (change, key);
  cs_transaction_set (change, "/groups/00000000000000aa/Name", g_variant_new_string ("new"));
  cs_transaction_set (change, "/groups/00000000000000aa/PersistentState", g_variant_new_boolean (TRUE));
  cs_transaction_set (change, "/resources/00000000000000bb/Name", g_variant_new_string ("server"));
  cs_transaction_set (change, "/resources/00000000000000bb/Type", g_variant_new_string ("app"));
  cs_transaction_set (change, "/resources/00000000000000bb/Group", g_variant_new_string ("00000000000000aa"));
  before = print_model ();
  g_signal_connect_swapped (team->nodes->model, "added", G_CALLBACK (count), &signals);
  g_signal_connect_swapped (team->nodes->model, "changed", G_CALLBACK (count), &signals);
  g_signal_connect_swapped (team->nodes->model, "removed", G_CALLBACK (count), &signals);
  plan = g_variant_ref_sink (cs_engine_plan (team->nodes->engine, change, &team->now));
  g_signal_handlers_disconnect_by_data (team->nodes->model, &signals);
  steps = g_variant_lookup_value (plan, "steps", NULL);
  ck_assert_uint_eq (g_variant_n_children (steps), 2);
  g_variant_get_child (steps, 0, "(&s&o&s&su)", &action, &path, NULL, NULL, NULL);
  ck_assert_str_eq (action, "offline");
  ck_assert_str_eq (path, team_resource (team, 1, "server")->path);
  g_variant_get_child (steps, 1, "(&s&o&s&su)", &action, &path, NULL, NULL, NULL);
  ck_assert_str_eq (action, "online");
  ck_assert (g_str_has_suffix (path, "00000000000000bb"));
  after = print_model ();
  ck_assert_str_eq (after, before);
  ck_assert_uint_eq (signals, 0);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    going_online, times_are_those_seen, steps_without_a_time_are_named, times_outlive_the_service, the_fastest_of_several_is_waited_for, going_offline_and_failing,
    plain_configuration_starts_nothing, moving_to_a_group_that_is_offline_stops, what_failed_elsewhere_is_not_part_of_it, what_failed_is_tried_again,
    what_keeps_it_from_coming_is_told, what_was_not_started_with_the_cluster_stays_offline, calls_are_planned_together,
    moving_to_where_it_is_does_nothing, values_of_a_wrong_type_do_no_harm, a_change_of_the_database_is_planned_and_leaves_no_trace,
  };

  return team_check_run_single ("engine-plan", tests, G_N_ELEMENTS (tests));
}
