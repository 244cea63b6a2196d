/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <unistd.h>

#include "bus-check.h"
#include "cs-bus-caller.h"
#include "cs-bus-options.h"

#define GROUP "org.cluster.Group"
#define CLUSTER "org.cluster.Cluster"

static GVariant *
offline (const char *options,
         GError    **error)
{
  return bus_fixture_call (fixture, GROUP_PATH, GROUP, "Offline",
                           g_variant_new ("(@a{sv})", g_variant_new_parsed (options)), G_DBUS_CALL_FLAGS_NONE, error);
}

static void
check_offline_refused (const char *options,
                       const char *word)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = offline (options, &error);

  ck_assert_ptr_null (reply);
  ck_assert_refused (error, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_msg (strstr (error->message, word) != NULL, "'%s' does not name %s", error->message, word);
  ck_assert_uint_eq (fixture->n_requests, 0);
}

START_TEST (a_request_carries_everything)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  CsRequest *request;
  guint64 until;

  reply = offline ("{'reason': <'disk swap'>, 'plan': <true>, 'expect-revision': <uint64 7>, 'request-id': <'r-1'>,"
                   " 'timeout-ms': <uint32 250>, 'confirm': <'demo'>, 'until': <uint64 99>}", &error);
  ck_assert_fine (error);
  request = fixture->last;
  ck_assert_int_eq (request->kind, CS_OBJECT_GROUP);
  ck_assert_str_eq (request->object_id, GROUP_ID);
  ck_assert_str_eq (request->interface, GROUP);
  ck_assert_str_eq (request->method, "Offline");
  ck_assert_uint_eq (g_variant_n_children (request->parameters), 0);
  ck_assert_str_eq (request->reason, "disk swap");
  ck_assert (request->plan);
  ck_assert_uint_eq (request->expect_revision, 7);
  ck_assert_str_eq (request->request_id, "r-1");
  ck_assert_uint_eq (request->timeout_ms, 250);
  ck_assert_str_eq (request->confirm, "demo");
  ck_assert (g_variant_lookup (request->options, "until", "t", &until));
  ck_assert_str_eq (request->caller, g_dbus_connection_get_unique_name (fixture->client));
  ck_assert_uint_eq (request->uid, geteuid ());
  ck_assert (g_str_has_prefix (request->author, "uid "));
  ck_assert_uint_eq (strlen (request->new_id), 16);
  ck_assert_int_gt (request->time_us, 0);
}
END_TEST

START_TEST (unknown_and_wrong_options_are_refused)
{
  check_offline_refused ("{'force': <true>}", "force");
  check_offline_refused ("{'drain': <true>}", "drain"); /* another method's */
  check_offline_refused ("{'plan': <'yes'>}", "plan");
  check_offline_refused ("{'until': <99>}", "until");
  check_offline_refused ("{'timeout-ms': <uint64 9>}", "timeout-ms");
  check_offline_refused ("{'plan': <true>, 'plan': <false>}", "plan");
  check_offline_refused ("{'': <true>}", "''");
}
END_TEST

START_TEST (long_options_are_refused)
{
  g_autofree char *long_id = g_strnfill (CS_BUS_REQUEST_ID_MAX + 1, 'x');
  g_autofree char *options = g_strdup_printf ("{'request-id': <'%s'>}", long_id);

  check_offline_refused (options, "request-id");
}
END_TEST

START_TEST (wrong_arguments_are_refused_by_name)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, GROUP_PATH, GROUP, "Move", g_variant_new ("(s)", "n2"), G_DBUS_CALL_FLAGS_NONE,
                                                &error);

  ck_assert_ptr_null (reply);
  ck_assert (g_error_matches (error, G_DBUS_ERROR, G_DBUS_ERROR_INVALID_ARGS));
}
END_TEST

START_TEST (what_is_not_there_is_not_found)
{
  static const char *const paths[] = { "/org/cluster/group/0000000000000bad", "/org/cluster/group/_00", "/org/cluster/group/_ff",
                                       "/org/cluster/group/not_an_id" };

  for (guint i = 0; i < G_N_ELEMENTS (paths); i++)
    {
      g_autoptr(GError) error = NULL;
      g_autoptr(GVariant) reply = bus_fixture_call (fixture, paths[i], GROUP, "Online", g_variant_new ("(a{sv})", NULL),
                                                    G_DBUS_CALL_FLAGS_NONE, &error);

      ck_assert_ptr_null (reply);
      ck_assert_uint_eq (fixture->n_requests, 0);
    }
}
END_TEST

static void
check_failed (FixtureMode  mode,
              const char  *word)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;

  fixture->mode = mode;
  reply = offline ("@a{sv} {}", &error);
  ck_assert_refused (error, CLUSTER_ERROR_FAILED);
  ck_assert_msg (strstr (error->message, word) != NULL, "'%s' does not say %s", error->message, word);
}

START_TEST (every_call_is_answered)
{
  check_failed (FIXTURE_DROP, "without a reply");
  check_failed (FIXTURE_WRONG, "(s)");
  check_failed (FIXTURE_FAIL, "smells of smoke");
}
END_TEST

START_TEST (the_options_of_the_last_argument_do_not_reach_the_others)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, CLUSTER_PATH, CLUSTER, "CreateGroup",
                                                g_variant_new_parsed ("('mail', {'Priority': <uint32 7>}, {'reason': <'why not'>})"),
                                                G_DBUS_CALL_FLAGS_NONE, &error);

  ck_assert_fine (error);
  ck_assert_ptr_nonnull (reply);
  ck_assert (g_variant_is_of_type (fixture->last->parameters, G_VARIANT_TYPE ("(sa{sv})")));
  ck_assert_uint_eq (g_variant_n_children (fixture->last->options), 1);
}
END_TEST

typedef struct
{
  guint n_answers;
  guint n_busy;
} Count;

static void
count_cb (GObject      *source,
          GAsyncResult *result,
          gpointer      user_data)
{
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);
  Count *count = user_data;

  ck_assert ((reply == NULL) == (error != NULL));
  count->n_answers++;
  count->n_busy += g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY);
}

static gboolean
all_over_the_limit_came (gpointer user_data)
{
  return ((Count *) user_data)->n_answers == 10;
}

static gboolean
all_came (gpointer user_data)
{
  return ((Count *) user_data)->n_answers == 10 + CS_BUS_CALLER_CALLS_MAX;
}

START_TEST (one_caller_cannot_take_everything)
{
  Count count = { 0, 0 };

  fixture->mode = FIXTURE_HOLD;
  for (guint i = 0; i < CS_BUS_CALLER_CALLS_MAX + 10; i++)
    g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH, GROUP, "Online",
                            g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, count_cb, &count);
  ck_assert (bus_fixture_wait (all_over_the_limit_came, &count));
  ck_assert_uint_eq (count.n_busy, 10);
  for (guint i = 0; i < fixture->held->len; i++)
    cs_request_return_changed (fixture->held->pdata[i], NULL, 0, NULL);
  ck_assert (bus_fixture_wait (all_came, &count));
  ck_assert_uint_eq (count.n_busy, 10);
}
END_TEST

/* What `av` says of its depth only its content shows. */
static GVariant *
nested (guint levels)
{
  GVariant *value = g_variant_new_boolean (TRUE);

  for (guint i = 0; i < levels; i++)
    value = g_variant_new_variant (value);
  return value;
}

static void
set_deep (guint    levels,
          GError **error)
{
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, "/org/cluster/Database", "org.cluster.Database", "Set",
                                                g_variant_new ("(sv@a{sv})", "/applications/x", nested (levels),
                                                               g_variant_new ("a{sv}", NULL)),
                                                G_DBUS_CALL_FLAGS_NONE, error);

  ck_assert ((reply == NULL) == (*error != NULL));
}

START_TEST (deep_arguments_are_refused)
{
  g_autoptr(GError) deep = NULL;
  g_autoptr(GError) flat = NULL;

  set_deep (CS_BUS_REQUEST_DEPTH_MAX + 2, &deep);
  ck_assert_refused (deep, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_uint_eq (fixture->n_requests, 0);
  set_deep (CS_BUS_REQUEST_DEPTH_MAX / 2, &flat);
  ck_assert_fine (flat);
}
END_TEST

START_TEST (large_arguments_are_refused)
{
  g_autoptr(GError) error = NULL;
  g_autofree char *bytes = g_malloc0 (CS_BUS_REQUEST_SIZE_MAX + 1);
  GVariant *value = g_variant_new_fixed_array (G_VARIANT_TYPE_BYTE, bytes, CS_BUS_REQUEST_SIZE_MAX + 1, 1);
  g_autoptr(GVariant) reply = bus_fixture_call (fixture, "/org/cluster/Database", "org.cluster.Database", "Set",
                                                g_variant_new ("(sv@a{sv})", "/applications/x", value, g_variant_new ("a{sv}", NULL)),
                                                G_DBUS_CALL_FLAGS_NONE, &error);

  ck_assert_ptr_null (reply);
  ck_assert_refused (error, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_ptr_nonnull (strstr (error->message, "16777216"));
}
END_TEST

static void
note_signal_cb (GDBusConnection *connection,
                const char      *sender,
                const char      *path,
                const char      *interface,
                const char      *signal,
                GVariant        *parameters,
                gpointer         user_data)
{
  *(gboolean *) user_data = TRUE;
}

static void
note_order_cb (GObject      *source,
               GAsyncResult *result,
               gpointer      user_data)
{
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, NULL);
  gboolean *flags = user_data;

  flags[1] = reply != NULL && flags[0];
  flags[2] = TRUE;
}

static gboolean
is_held (gpointer user_data)
{
  return fixture->held->len > 0;
}

static gboolean
is_answered (gpointer user_data)
{
  return ((gboolean *) user_data)[2];
}

START_TEST (the_answer_comes_after_the_signals_of_the_change)
{
  gboolean flags[] = { FALSE, FALSE, FALSE }; /* the signal came, before the answer, the answer came */

  bus_fixture_settle (fixture);
  g_dbus_connection_signal_subscribe (fixture->client, NULL, "org.freedesktop.DBus.Properties", "PropertiesChanged", GROUP_PATH, NULL,
                                      G_DBUS_SIGNAL_FLAGS_NONE, note_signal_cb, &flags[0], NULL);
  fixture->mode = FIXTURE_HOLD;
  g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH, GROUP, "Online",
                          g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, note_order_cb, flags);
  ck_assert (bus_fixture_wait (is_held, NULL));
  bus_fixture_set (fixture, "/groups/" GROUP_ID "/PersistentState", g_variant_new_boolean (TRUE));
  cs_request_return_changed (fixture->held->pdata[0], NULL, fixture->revision, NULL);
  ck_assert (bus_fixture_wait (is_answered, flags));
  ck_assert (flags[1]);
}
END_TEST

START_TEST (a_closed_bus_still_answers_what_it_took)
{
  gboolean flags[] = { FALSE, FALSE, FALSE };

  fixture->mode = FIXTURE_HOLD;
  g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH, GROUP, "Online",
                          g_variant_new ("(a{sv})", NULL), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL, note_order_cb, flags);
  ck_assert (bus_fixture_wait (is_held, NULL));
  cs_bus_close (fixture->bus);
  g_ptr_array_set_size (fixture->held, 0);
  g_clear_pointer (&fixture->last, cs_request_unref);
  ck_assert (bus_fixture_wait (is_answered, flags));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    a_request_carries_everything,
    unknown_and_wrong_options_are_refused,
    long_options_are_refused,
    wrong_arguments_are_refused_by_name,
    what_is_not_there_is_not_found,
    every_call_is_answered,
    the_options_of_the_last_argument_do_not_reach_the_others,
    one_caller_cannot_take_everything,
    deep_arguments_are_refused,
    large_arguments_are_refused,
    the_answer_comes_after_the_signals_of_the_change,
    a_closed_bus_still_answers_what_it_took,
  };

  return bus_check_run ("bus-calls", tests, G_N_ELEMENTS (tests), 30);
}
