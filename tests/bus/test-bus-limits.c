/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "bus-check.h"
#include "cluster-relay.h"
#include "cs-bus-options.h"
#include "cs-bus-private.h"
#include "cs-bus-wire.h"
#include "signal-log.h"
#include "variant-maker.h"

static GVariant *
new_bytes (gsize size)
{
  g_autoptr (GBytes) bytes = g_bytes_new_take (g_malloc0 (size), size);

  return g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, bytes, TRUE);
}

static gboolean
fits (GVariant *value, gsize padding)
{
  g_autoptr (GVariant) body = g_variant_ref_sink (g_variant_new ("(v@ay)", value, new_bytes (padding)));

  return cs_bus_wire_check (body, NULL);
}

/* The size of what fits() builds without padding, as GDBus encodes it. */
static gsize
encoded_size (GVariant *value)
{
  g_autoptr (GDBusMessage) message = g_dbus_message_new_signal ("/", "a.b", "C");
  g_autofree guchar *blob = NULL;
  guint32 body_size;
  gsize size;

  g_dbus_message_set_body (message, g_variant_new ("(v@ay)", value, new_bytes (0)));
  blob = g_dbus_message_to_blob (message, &size, G_DBUS_CAPABILITY_FLAGS_NONE, NULL);
  ck_assert_ptr_nonnull (blob);
  memcpy (&body_size, blob + 4, sizeof body_size);
  return body_size;
}

START_TEST (the_wire_size_is_exact)
{
  g_autoptr (GRand) random = g_rand_new_with_seed (1);

  for (guint i = 0; i < 40; i++)
    {
      g_autoptr (GVariant) value =
        g_variant_ref_sink (variant_maker_random (G_VARIANT_TYPE ("(a{sv}yaba(yt)gnavyasyao)"), random, 0));
      gsize room = CS_BUS_WIRE_SIZE_MAX - encoded_size (value);

      ck_assert (fits (value, room));
      ck_assert (!fits (value, room + 1));
    }
}
END_TEST

START_TEST (deep_and_foreign_values_do_not_fit)
{
  GVariant *deep = g_variant_new_boolean (TRUE);

  for (guint i = 0; i < 64; i++)
    deep = g_variant_new_variant (deep);
  ck_assert (!fits (deep, 0));
  ck_assert (!fits (g_variant_new ("()"), 0));
  ck_assert (!fits (g_variant_new ("ms", "maybe"), 0));
}
END_TEST

static void
count_cb (GObject *source, GAsyncResult *result, gpointer user_data)
{
  g_autoptr (GError) error = NULL;
  G_GNUC_UNUSED g_autoptr (GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (source), result, &error);

  g_ptr_array_add (user_data, g_steal_pointer (&error));
}

static void
clear_error (gpointer error)
{
  g_clear_error ((GError **) &error);
}

/* Each call of ConfirmDown is a question of its own. */
static void
confirm_down (gsize size, GPtrArray *errors)
{
  g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), NODE_PATH,
                          "org.cluster.Node", "ConfirmDown",
                          g_variant_new_parsed ("({'x': <%@ay>},)", new_bytes (size)), NULL, G_DBUS_CALL_FLAGS_NONE,
                          G_MAXINT, NULL, count_cb, errors);
}

static gboolean
has_answer (gpointer errors)
{
  return ((GPtrArray *) errors)->len > 0;
}

static gboolean
has_thirteen_answers (gpointer errors)
{
  return ((GPtrArray *) errors)->len == 13;
}

static gboolean
polkit_is_full (gpointer user_data)
{
  return fixture->polkit->n_checks >= CS_BUS_GATE_USER_QUESTIONS_MAX;
}

START_TEST (one_user_has_few_questions_and_little_memory)
{
  g_autoptr (GPtrArray) errors = g_ptr_array_new_with_free_func (clear_error);

  bus_fixture_distrust (fixture);
  fake_polkit_answer (fixture->polkit, "org.cluster.force", FAKE_HANG);
  for (guint i = 0; i < 13; i++)
    confirm_down (i < 10 ? 0 : 11 * 1024 * 1024, errors);

  /* The last call is beyond the user's quota. */
  ck_assert (bus_fixture_wait (has_answer, errors));
  ck_assert_refused ((GError *) errors->pdata[0], CLUSTER_ERROR_BUSY);
  ck_assert (bus_fixture_wait (polkit_is_full, NULL));
  bus_fixture_settle (fixture);
  ck_assert_uint_eq (fixture->polkit->n_checks, CS_BUS_GATE_USER_QUESTIONS_MAX);

  fake_polkit_answer (fixture->polkit, "org.cluster.force", FAKE_NO);
  fake_polkit_resume (fixture->polkit, FALSE);
  ck_assert (bus_fixture_wait (has_thirteen_answers, errors));
  ck_assert_uint_eq (fixture->polkit->n_checks, 12);
  ck_assert (cs_bus_quota_take (fixture->bus->waiting, 4711, CS_BUS_WAITING_USER_MAX));
}
END_TEST

START_TEST (a_quota_has_a_limit_for_all_users)
{
  CsBusQuota *quota = cs_bus_quota_new (2, 3);

  ck_assert (cs_bus_quota_take (quota, 1, 2));
  ck_assert (!cs_bus_quota_take (quota, 1, 1));
  ck_assert (cs_bus_quota_take (quota, 2, 1));
  ck_assert (!cs_bus_quota_take (quota, 3, 1));
  cs_bus_quota_release (quota, 1, 1);
  ck_assert (cs_bus_quota_take (quota, 3, 1));
  cs_bus_quota_free (quota);
}
END_TEST

static GVariant *
call_with_names (guint count, GError **error)
{
  GVariantBuilder names;

  g_variant_builder_init (&names, G_VARIANT_TYPE_STRING_ARRAY);
  for (guint i = 0; i < count; i++)
    g_variant_builder_add (&names, "s", "");
  return bus_fixture_call (fixture, GROUP_PATH, "org.cluster.Group", "ResetProperties",
                           g_variant_new ("(asa{sv})", &names, NULL), G_DBUS_CALL_FLAGS_NONE, error);
}

START_TEST (a_call_has_a_limited_number_of_values)
{
  g_autoptr (GError) error = NULL;
  /* The two arguments count too. */
  g_autoptr (GVariant) reply = call_with_names (CS_BUS_REQUEST_VALUES_MAX - 2, NULL);

  ck_assert_ptr_nonnull (reply);
  ck_assert_ptr_null (call_with_names (CS_BUS_REQUEST_VALUES_MAX - 1, &error));
  ck_assert_refused (error, CLUSTER_ERROR_INVALID_ARGUMENT);
  ck_assert_uint_eq (fixture->n_requests, 1);
}
END_TEST

static gboolean
has_requests (gpointer count)
{
  return fixture->held->len == GPOINTER_TO_UINT (count);
}

START_TEST (a_large_call_waits_for_the_previous_one)
{
  static const char *const methods[] = { "Validate", "Validate", "Explain" };

  fixture->mode = FIXTURE_HOLD;
  for (guint i = 0; i < G_N_ELEMENTS (methods); i++)
    g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), CLUSTER_PATH,
                            "org.cluster.Cluster", methods[i], g_variant_new ("(a{sv})", NULL), NULL,
                            G_DBUS_CALL_FLAGS_NONE, G_MAXINT, NULL, NULL, NULL);
  ck_assert (bus_fixture_wait (has_requests, GUINT_TO_POINTER (2)));
  ck_assert_str_eq (((CsRequest *) fixture->held->pdata[1])->method, "Explain");

  cs_request_return (fixture->held->pdata[0], g_variant_new ("(aa{sv})", NULL));
  ck_assert (bus_fixture_wait (has_requests, GUINT_TO_POINTER (3)));
  ck_assert_str_eq (((CsRequest *) fixture->held->pdata[2])->method, "Validate");
}
END_TEST

typedef struct
{
  GString *order;
  char name;
  gint64 busy_us;
  gint64 began_us;
} QueuedCall;

static void
run_queued (gpointer data)
{
  QueuedCall *call = data;

  g_string_append_c (call->order, call->name);
  call->began_us = g_get_monotonic_time ();
  while (g_get_monotonic_time () <= call->began_us + call->busy_us)
    continue;
}

START_TEST (users_take_turns_and_give_way_to_the_main_loop)
{
  g_autoptr (GString) order = g_string_new (NULL);
  QueuedCall calls[] = { { order, 'a', CS_BUS_QUEUE_LONG_CALL_US }, { order, 'b' }, { order, 'x' } };
  CsBusQueue *queue = cs_bus_queue_new (run_queued);

  cs_bus_queue_push (queue, 1, NULL, &calls[0]);
  cs_bus_queue_push (queue, 1, NULL, &calls[1]);
  g_main_context_iteration (NULL, FALSE);
  ck_assert_str_eq (order->str, "a");

  cs_bus_queue_push (queue, 2, NULL, &calls[2]);
  while (order->len < G_N_ELEMENTS (calls))
    g_main_context_iteration (NULL, TRUE);
  ck_assert_str_eq (order->str, "axb");
  ck_assert_int_ge (calls[1].began_us - calls[0].began_us, 2 * CS_BUS_QUEUE_LONG_CALL_US);
  cs_bus_queue_free (queue);
}
END_TEST

/* This bus has no policy, so the viewer gets the broadcast and the relayed copy. */
START_TEST (a_viewer_sees_each_signal_once)
{
  g_autoptr (GVariant) properties = NULL;
  guint count = 0;

  bus_fixture_distrust (fixture);
  cluster_relay_accept (fixture->client);
  fake_polkit_answer (fixture->polkit, "org.cluster.view", FAKE_YES);
  properties = bus_fixture_get_all (fixture, GROUP_PATH, "org.cluster.Group", NULL);
  ck_assert_ptr_nonnull (properties);

  signal_log_begin (fixture);
  cs_bus_emit_event (fixture->bus, g_variant_new_parsed ("{'id': <uint64 1>}"));
  bus_fixture_settle (fixture);
  ck_assert_ptr_nonnull (signal_log_find (CLUSTER_PATH, "Event", &count));
  ck_assert_uint_eq (count, 1);
}
END_TEST

START_TEST (signals_without_a_name_stay_private_and_can_be_flushed)
{
  guint count = 0;

  signal_log_begin (fixture);
  cs_bus_signals_require_name (fixture->service);
  /* A large call takes long to write, so the signals are still queued when the flush begins. */
  g_dbus_connection_call (fixture->service, g_dbus_connection_get_unique_name (fixture->client), "/", "a.b", "C",
                          g_variant_new ("(@ay)", new_bytes (16 * 1024 * 1024)), NULL, G_DBUS_CALL_FLAGS_NONE, -1, NULL,
                          NULL, NULL);
  for (guint i = 0; i < 3; i++)
    cs_bus_signals_emit (fixture->bus->signals, CLUSTER_PATH, "org.cluster.Cluster", "Event",
                         g_variant_new ("(a{sv})", NULL));
  ck_assert (g_dbus_connection_flush_sync (fixture->service, NULL, NULL));
  bus_fixture_settle (fixture);
  ck_assert_ptr_null (signal_log_find (CLUSTER_PATH, "Event", &count));
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    the_wire_size_is_exact,
    deep_and_foreign_values_do_not_fit,
    one_user_has_few_questions_and_little_memory,
    a_quota_has_a_limit_for_all_users,
    a_call_has_a_limited_number_of_values,
    a_large_call_waits_for_the_previous_one,
    users_take_turns_and_give_way_to_the_main_loop,
    a_viewer_sees_each_signal_once,
    signals_without_a_name_stay_private_and_can_be_flushed,
  };

  return bus_check_run ("bus-limits", tests, G_N_ELEMENTS (tests), 60);
}
