/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "bus-check.h"
#include "cs-bus-private.h"

#define GROUP "org.cluster.Group"

static GVariant *
call (const char     *path,
      const char     *interface,
      const char     *method,
      GVariant       *parameters,
      GDBusCallFlags  flags,
      GError        **error)
{
  return bus_fixture_call (fixture, path, interface, method, parameters, flags, error);
}

static gboolean
online (GDBusCallFlags   flags,
        GError         **error)
{
  g_autoptr(GVariant) reply = call (GROUP_PATH, GROUP, "Online", g_variant_new ("(a{sv})", NULL), flags, error);

  return reply != NULL;
}

/* The right one is whoever runs the test: root, or the service's own user. */
START_TEST (root_and_own_user_are_not_asked_about)
{
  g_autoptr(GError) error = NULL;

  ck_assert (online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_uint_eq (fixture->polkit->n_checks, 0);
  ck_assert_uint_eq (fixture->n_requests, 1);
}
END_TEST

START_TEST (a_stranger_is_asked_about_and_refused)
{
  g_autoptr(GError) error = NULL;

  bus_fixture_distrust (fixture);
  ck_assert (!online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_refused (error, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_ptr_nonnull (strstr (error->message, "uid 4711 (eve)"));
  ck_assert_ptr_nonnull (strstr (error->message, "org.cluster.operate"));
  ck_assert_uint_eq (fixture->n_requests, 0);
  ck_assert_uint_eq (fixture->polkit->n_checks, 1);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.operate");
  ck_assert_str_eq (fixture->polkit->subject, g_dbus_connection_get_unique_name (fixture->client));
  ck_assert_uint_eq (fixture->polkit->flags, 0);
}
END_TEST

START_TEST (yes_is_remembered_for_its_action_only)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) reply = NULL;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_YES);
  for (guint i = 0; i < 5; i++)
    ck_assert (online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_uint_eq (fixture->polkit->n_checks, 1);
  reply = call (GROUP_PATH, GROUP, "Delete", g_variant_new ("(a{sv})", NULL), G_DBUS_CALL_FLAGS_NONE, &refusal);
  ck_assert_refused (refusal, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.configure");
}
END_TEST

START_TEST (an_import_is_asked_about_for_each_right_it_needs)
{
  g_autoptr(GVariant) refused = NULL, accepted = NULL;
  g_autoptr(GError) refusal = NULL;

  bus_fixture_distrust (fixture);
  fixture->required_rights = CS_RIGHT_ADMINISTER | CS_RIGHT_FORCE;
  fake_polkit_answer (fixture->polkit, "org.cluster.configure", FAKE_YES);
  fake_polkit_answer (fixture->polkit, "org.cluster.administer", FAKE_YES);
  refused = call (CLUSTER_PATH, "org.cluster.Cluster", "Import", g_variant_new ("(sa{sv})", "", NULL), G_DBUS_CALL_FLAGS_NONE, &refusal);
  ck_assert_refused (refusal, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_ptr_nonnull (strstr (refusal->message, "org.cluster.force"));
  ck_assert_uint_eq (fixture->polkit->n_checks, 3);
  fake_polkit_answer (fixture->polkit, "org.cluster.force", FAKE_YES);
  accepted = call (CLUSTER_PATH, "org.cluster.Cluster", "Import", g_variant_new ("(sa{sv})", "", NULL), G_DBUS_CALL_FLAGS_NONE, NULL);
  ck_assert_ptr_nonnull (accepted);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.force");
}
END_TEST

START_TEST (no_is_not_remembered)
{
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GError) error = NULL;

  bus_fixture_distrust (fixture);
  ck_assert (!online (G_DBUS_CALL_FLAGS_NONE, &refusal));
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_YES);
  ck_assert (online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_uint_eq (fixture->polkit->n_checks, 2);
}
END_TEST

START_TEST (only_a_call_that_allows_it_asks_somebody)
{
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GError) error = NULL;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_CHALLENGE);
  ck_assert (!online (G_DBUS_CALL_FLAGS_NONE, &refusal));
  ck_assert_ptr_nonnull (strstr (refusal->message, "password"));
  ck_assert (online (G_DBUS_CALL_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION, &error));
  ck_assert_uint_eq (fixture->polkit->flags, 1);
}
END_TEST

START_TEST (force_is_asked_each_time_and_names_the_object)
{
  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.force", FAKE_YES);
  for (guint i = 1; i <= 3; i++)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(GVariant) reply = call (NODE_PATH, "org.cluster.Node", "Fence", g_variant_new ("(a{sv})", NULL),
                                        G_DBUS_CALL_FLAGS_NONE, &error);
      const char *name = NULL, *question = NULL;

      ck_assert_fine (error);
      ck_assert_ptr_nonnull (reply);
      ck_assert_uint_eq (fixture->polkit->n_checks, i);
      ck_assert (g_variant_lookup (fixture->polkit->details, "name", "&s", &name));
      ck_assert_str_eq (name, "n1");
      ck_assert (g_variant_lookup (fixture->polkit->details, "polkit.message", "&s", &question));
      ck_assert_ptr_nonnull (strstr (question, "$(name)"));
    }
}
END_TEST

START_TEST (fencing_policy_none_is_forced)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) plain = NULL;
  g_autoptr(GVariant) reply = NULL;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.configure", FAKE_YES);
  plain = call (CLUSTER_PATH, "org.cluster.Cluster", "SetProperties",
                g_variant_new_parsed ("({'FencingPolicy': <'required'>}, @a{sv} {})"), G_DBUS_CALL_FLAGS_NONE, &error);
  ck_assert_fine (error);
  reply = call (CLUSTER_PATH, "org.cluster.Cluster", "SetProperties",
                g_variant_new_parsed ("({'Description': <''>, 'FencingPolicy': <'none'>}, @a{sv} {})"), G_DBUS_CALL_FLAGS_NONE,
                &refusal);
  ck_assert_refused (refusal, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.force");
}
END_TEST

/* With the rights of a monitor: an operator may not look into every folder. */
START_TEST (files_are_shown_to_who_may_configure)
{
  g_autoptr(GError) refusal = NULL;
  g_autoptr(GVariant) reply = NULL;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_YES);
  reply = call (GROUP_PATH, GROUP, "Control", g_variant_new_parsed ("('browse', {'directory': <'/root'>}, @a{sv} {})"), G_DBUS_CALL_FLAGS_NONE, &refusal);
  ck_assert_refused (refusal, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.configure");
}
END_TEST

START_TEST (without_polkit_strangers_are_refused_and_told_why)
{
  g_autoptr(GError) error = NULL;

  bus_fixture_distrust (fixture);
  g_dbus_connection_close_sync (fixture->authority, NULL, NULL);
  ck_assert (!online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_refused (error, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_ptr_nonnull (strstr (error->message, "polkit is not running"));
  ck_assert_uint_eq (fixture->n_requests, 0);
}
END_TEST

START_TEST (an_error_of_polkit_is_a_no)
{
  g_autoptr(GError) error = NULL;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_ERROR);
  ck_assert (!online (G_DBUS_CALL_FLAGS_NONE, &error));
  ck_assert_refused (error, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_ptr_nonnull (strstr (error->message, "out of order"));
}
END_TEST

START_TEST (reading_needs_view)
{
  g_autoptr(GError) all_error = NULL;
  g_autoptr(GError) one_error = NULL;
  g_autoptr(GError) managed_error = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) all = NULL, one = NULL, managed = NULL, allowed = NULL;

  bus_fixture_distrust (fixture);
  all = bus_fixture_get_all (fixture, GROUP_PATH, GROUP, &all_error);
  ck_assert_refused (all_error, CLUSTER_ERROR_NOT_AUTHORIZED);
  one = call (GROUP_PATH, "org.freedesktop.DBus.Properties", "Get", g_variant_new ("(ss)", GROUP, "Name"), G_DBUS_CALL_FLAGS_NONE,
              &one_error);
  ck_assert_refused (one_error, CLUSTER_ERROR_NOT_AUTHORIZED);
  managed = call ("/org/cluster", "org.freedesktop.DBus.ObjectManager", "GetManagedObjects", NULL, G_DBUS_CALL_FLAGS_NONE,
                  &managed_error);
  ck_assert_refused (managed_error, CLUSTER_ERROR_NOT_AUTHORIZED);
  ck_assert_str_eq (fixture->polkit->action, "org.cluster.view");
  fake_polkit_answer (fixture->polkit, "org.cluster.view", FAKE_YES);
  allowed = bus_fixture_get_all (fixture, GROUP_PATH, GROUP, &error);
  ck_assert_fine (error);
}
END_TEST

static void
count_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);

  *(guint *) user_data += reply != NULL;
}

static gboolean
eight_came (gpointer user_data)
{
  return *(guint *) user_data == 8;
}

static gboolean
was_asked (gpointer user_data)
{
  return fixture->polkit->hanging->len > 0;
}

START_TEST (calls_at_once_are_one_question)
{
  guint n_answers = 0;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_HANG);
  for (guint i = 0; i < 8; i++)
    g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH, GROUP, "Online",
                            g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, count_cb, &n_answers);
  ck_assert (bus_fixture_wait (was_asked, NULL));
  bus_fixture_settle (fixture);
  fake_polkit_resume (fixture->polkit, TRUE);
  ck_assert (bus_fixture_wait (eight_came, &n_answers));
  ck_assert_uint_eq (fixture->polkit->n_checks, 1);
  ck_assert_uint_eq (fixture->n_requests, 8);
}
END_TEST

static gboolean
was_withdrawn (gpointer user_data)
{
  return fixture->polkit->n_cancelled > 0;
}

START_TEST (the_question_goes_when_the_caller_goes)
{
  guint n_answers = 0;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_HANG);
  g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH, GROUP, "Online",
                          g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION, -1, NULL,
                          count_cb, &n_answers);
  ck_assert (bus_fixture_wait (was_asked, NULL));
  g_dbus_connection_close_sync (fixture->client, NULL, NULL);
  ck_assert (bus_fixture_wait (was_withdrawn, NULL));
  ck_assert_uint_eq (fixture->n_requests, 0);
  g_clear_object (&fixture->client);
  fixture->client = private_bus_connect (fixture->daemon);
}
END_TEST

START_TEST (check_access_tells_without_asking_anybody)
{
  const char *actions[] = { "org.cluster.view", "org.cluster.operate", "org.cluster.force", NULL };
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  g_autoptr(GVariant) granted = NULL;
  gboolean may_view = FALSE, may_operate = TRUE, may_force = TRUE;

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.view", FAKE_YES);
  fake_polkit_answer (fixture->polkit, "org.cluster.operate", FAKE_CHALLENGE);
  reply = call (CLUSTER_PATH, "org.cluster.Cluster", "CheckAccess", g_variant_new ("(^as)", actions),
                G_DBUS_CALL_FLAGS_ALLOW_INTERACTIVE_AUTHORIZATION, &error);
  ck_assert_fine (error);
  granted = g_variant_get_child_value (reply, 0);
  ck_assert_uint_eq (g_variant_n_children (granted), 3);
  for (gsize i = 0; i < 3; i++)
    {
      const char *action;
      gboolean is_granted;

      g_variant_get_child (granted, i, "{&sb}", &action, &is_granted);
      if (g_str_equal (action, "org.cluster.view"))
        may_view = is_granted;
      else if (g_str_equal (action, "org.cluster.operate"))
        may_operate = is_granted;
      else
        may_force = is_granted;
    }
  ck_assert (may_view);
  ck_assert (!may_operate);
  ck_assert (!may_force);
}
END_TEST

START_TEST (check_access_refuses_what_it_does_not_know)
{
  const char *actions[] = { "org.cluster.view", "org.example.fly", NULL };
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = call (CLUSTER_PATH, "org.cluster.Cluster", "CheckAccess", g_variant_new ("(^as)", actions),
                                    G_DBUS_CALL_FLAGS_NONE, &error);

  ck_assert_ptr_null (reply);
  ck_assert_refused (error, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_ptr_nonnull (strstr (error->message, "org.example.fly"));
}
END_TEST

START_TEST (an_operator_has_only_harmless_verbs)
{
  static const char *const cases[][3] = {
    { "validate", "{'Agent': <'x'>}", "org.cluster.configure" }, { "choices", "{'property': <'x'>}", "org.cluster.operate" },
    { "check", "{'Agent': <'x'>}", "org.cluster.configure" }, { "check", "@a{sv} {}", "org.cluster.operate" },
    { "of-a-vendor", "@a{sv} {}", "org.cluster.configure" },
  };

  bus_fixture_distrust (fixture);
  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GError) refusal = NULL;
      GVariant *parameters = g_variant_new_parsed ("(%s, %*, @a{sv} {})", cases[i][0], g_variant_new_parsed (cases[i][1]));

      ck_assert_ptr_null (call (GROUP_PATH, GROUP, "Control", parameters, G_DBUS_CALL_FLAGS_NONE, &refusal));
      ck_assert_refused (refusal, CLUSTER_ERROR_NOT_AUTHORIZED);
      ck_assert_str_eq (fixture->polkit->action, cases[i][2]);
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    root_and_own_user_are_not_asked_about,
    a_stranger_is_asked_about_and_refused,
    yes_is_remembered_for_its_action_only,
    an_import_is_asked_about_for_each_right_it_needs,
    no_is_not_remembered,
    only_a_call_that_allows_it_asks_somebody,
    force_is_asked_each_time_and_names_the_object,
    fencing_policy_none_is_forced,
    files_are_shown_to_who_may_configure,
    an_operator_has_only_harmless_verbs,
    without_polkit_strangers_are_refused_and_told_why,
    an_error_of_polkit_is_a_no,
    reading_needs_view,
    calls_at_once_are_one_question,
    the_question_goes_when_the_caller_goes,
    check_access_tells_without_asking_anybody,
    check_access_refuses_what_it_does_not_know,
  };

  return bus_check_run ("bus-gate", tests, G_N_ELEMENTS (tests), 30);
}
