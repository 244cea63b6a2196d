/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "bus-check.h"
#include "cs-bus-private.h"
#include "cs-event.h"
#include "signal-log.h"

/* The timeout of a pause is attached to this context, so it fires only when a test iterates it. */
static GMainContext *timers;

static void
set_destination (const char *node_id)
{
  g_main_context_push_thread_default (timers);
  bus_fixture_set (fixture, "/groups/" GROUP_ID "/MovingTo", g_variant_new_string (node_id));
  g_main_context_pop_thread_default (timers);
}

static void
set_group_state (CsGroupState state)
{
  cs_model_get_group (fixture->model, GROUP_ID)->state = state;
  cs_model_touch (fixture->model, CS_OBJECT_GROUP, GROUP_ID);
}

static void
set_resource_state (CsResourceState state)
{
  cs_bus_tell_step (fixture->bus);
  cs_model_get_resource (fixture->model, RESOURCE_ID)->state = state;
  cs_model_touch (fixture->model, CS_OBJECT_RESOURCE, RESOURCE_ID);
}

static void
emit_event (const char *severity)
{
  cs_bus_emit_event (fixture->bus, cs_event_new (1, severity, "test", GROUP_PATH, "web", NULL, NULL, "text"));
}

static void
assert_received (const char *expected)
{
  g_autoptr(GString) states = g_string_new (NULL);

  for (guint i = 0; i < signal_log_get ()->len; i++)
    {
      LoggedSignal *signal = signal_log_get ()->pdata[i];
      g_autoptr(GVariant) changed = NULL;
      const char *state;

      if (!g_str_equal (signal->path, RESOURCE_PATH))
        continue;
      changed = g_variant_get_child_value (signal->arguments, 1);
      if (g_variant_lookup (changed, "State", "&s", &state))
        g_string_append_printf (states, "%s%s", states->len > 0 ? " " : "", state);
    }
  ck_assert_str_eq (states->str, expected);
}

static void
assert_signaled (const char *expected)
{
  bus_fixture_settle (fixture);
  assert_received (expected);
}

static void
begin_move (void)
{
  timers = g_main_context_new ();
  set_resource_state (CS_RESOURCE_ONLINE);
  signal_log_begin (fixture);
  set_destination ("2");
  set_resource_state (CS_RESOURCE_OFFLINE_PENDING);
  set_resource_state (CS_RESOURCE_OFFLINE);
  assert_signaled ("");
}

START_TEST (every_state_is_signaled_when_the_group_has_arrived)
{
  begin_move ();
  set_destination ("");
  set_group_state (CS_GROUP_UNKNOWN);
  assert_signaled ("");
  set_group_state (CS_GROUP_PENDING);
  set_resource_state (CS_RESOURCE_ONLINE_PENDING);
  assert_signaled ("");
  set_resource_state (CS_RESOURCE_ONLINE);
  set_group_state (CS_GROUP_ONLINE);
  assert_signaled ("offline-pending offline online-pending online");
}
END_TEST

START_TEST (each_move_pauses_signals_once)
{
  begin_move ();
  while (!g_main_context_iteration (timers, TRUE))
    continue;
  assert_signaled ("offline-pending offline");
  set_destination ("3");
  set_resource_state (CS_RESOURCE_FAILED);
  assert_signaled ("offline-pending offline failed");
  set_destination ("");
  set_destination ("2");
  set_resource_state (CS_RESOURCE_OFFLINE);
  assert_signaled ("offline-pending offline failed");
}
END_TEST

START_TEST (a_reply_follows_the_waiting_signals)
{
  g_autoptr(GVariant) properties = NULL;
  g_autoptr(GError) error = NULL;

  begin_move ();
  properties = bus_fixture_get_all (fixture, RESOURCE_PATH, "org.cluster.Resource", &error);
  ck_assert_msg (properties != NULL, "%s", error != NULL ? error->message : "");
  assert_received ("offline-pending offline");
  set_resource_state (CS_RESOURCE_ONLINE);
  assert_signaled ("offline-pending offline");
}
END_TEST

static void
move_replied_cb (GObject *connection, GAsyncResult *result, gpointer user_data)
{
  g_autoptr(GVariant) reply = g_dbus_connection_call_finish (G_DBUS_CONNECTION (connection), result, NULL);

  ck_assert_ptr_nonnull (reply);
  assert_received ("offline-pending offline");
  *(gboolean *) user_data = TRUE;
}

static gboolean
has_request (gpointer user_data)
{
  return fixture->held->len > 0;
}

/* The resource is offline before the reply, and online after it. */
static void
begin_move_by_call (gboolean *has_reply)
{
  fixture->mode = FIXTURE_HOLD;
  g_dbus_connection_call (fixture->client, g_dbus_connection_get_unique_name (fixture->service), GROUP_PATH,
                          "org.cluster.Group", "Move", g_variant_new ("(oa{sv})", NODE_PATH, NULL), NULL,
                          G_DBUS_CALL_FLAGS_NONE, -1, NULL, move_replied_cb, has_reply);
  ck_assert (bus_fixture_wait (has_request, NULL));
  begin_move ();
  g_main_context_push_thread_default (timers);
  cs_request_return_changed (fixture->held->pdata[0], NULL, 1, NULL);
  g_main_context_pop_thread_default (timers);
  set_resource_state (CS_RESOURCE_ONLINE);
  assert_signaled ("");
  ck_assert (!*has_reply);
}

START_TEST (the_reply_to_move_keeps_its_place_among_the_signals)
{
  gboolean has_reply = FALSE;

  begin_move_by_call (&has_reply);
  emit_event (CS_EVENT_WARNING);
  assert_signaled ("offline-pending offline online");
  ck_assert (has_reply);
}
END_TEST

START_TEST (the_reply_to_move_does_not_wait_for_the_group)
{
  gboolean has_reply = FALSE;

  begin_move_by_call (&has_reply);
  /* The pause does not time out, however slow the machine is. */
  g_source_destroy (g_main_context_find_source_by_user_data (timers, fixture->bus->pause));
  while (!g_main_context_iteration (timers, TRUE))
    continue;
  assert_signaled ("offline-pending offline");
  ck_assert (has_reply);
}
END_TEST

START_TEST (a_warning_ends_the_pause)
{
  begin_move ();
  emit_event (CS_EVENT_NOTICE);
  assert_signaled ("");
  emit_event (CS_EVENT_WARNING);
  assert_signaled ("offline-pending offline");
}
END_TEST

START_TEST (a_finished_job_ends_the_pause)
{
  guint count;

  begin_move ();
  cs_model_add_job (fixture->model, cs_job_new (7, "online", GROUP_PATH, 5));
  assert_signaled ("");
  cs_model_get_job (fixture->model, "7")->state = CS_JOB_DONE;
  cs_model_touch (fixture->model, CS_OBJECT_JOB, "7");
  assert_signaled ("offline-pending offline");
  ck_assert_ptr_nonnull (signal_log_find ("/org/cluster/job/7", "Finished", &count));
}
END_TEST

START_TEST (a_lost_quorum_ends_the_pause)
{
  begin_move ();
  cs_bus_set_fact (fixture->bus, "org.cluster.Quorum", "Quorate", g_variant_new_boolean (FALSE));
  assert_signaled ("offline-pending offline");
}
END_TEST

START_TEST (closing_the_bus_ends_the_pause)
{
  begin_move ();
  cs_bus_close (fixture->bus);
  assert_signaled ("offline-pending offline");
}
END_TEST

START_TEST (only_a_limited_number_of_signals_wait)
{
  begin_move ();
  for (guint i = 0; i < CS_BUS_SIGNALS_WAITING_MAX; i++)
    emit_event (CS_EVENT_INFO);
  assert_signaled ("offline-pending offline");
  ck_assert_uint_eq (signal_log_get ()->len, CS_BUS_SIGNALS_WAITING_MAX);
}
END_TEST

static gboolean
count_cb (gpointer user_data)
{
  ++*(guint *) user_data;
  return G_SOURCE_REMOVE;
}

START_TEST (deferred_work_waits_for_the_end_of_the_pause)
{
  guint calls = 0;

  begin_move ();
  cs_bus_run_later (fixture->bus, count_cb, &calls);
  bus_fixture_settle (fixture);
  ck_assert_uint_eq (calls, 0);
  emit_event (CS_EVENT_WARNING);
  bus_fixture_settle (fixture);
  ck_assert_uint_eq (calls, 1);
  cs_bus_run_later (fixture->bus, count_cb, &calls);
  bus_fixture_settle (fixture);
  ck_assert_uint_eq (calls, 2);
}
END_TEST

START_TEST (closing_the_bus_runs_all_deferred_work)
{
  guint calls = 0;

  begin_move ();
  cs_bus_run_later (fixture->bus, count_cb, &calls);
  bus_fixture_settle (fixture);
  cs_bus_run_later (fixture->bus, count_cb, &calls);
  cs_bus_close (fixture->bus);
  ck_assert_uint_eq (calls, 2);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = {
    every_state_is_signaled_when_the_group_has_arrived,
    each_move_pauses_signals_once,
    a_reply_follows_the_waiting_signals,
    the_reply_to_move_keeps_its_place_among_the_signals,
    the_reply_to_move_does_not_wait_for_the_group,
    a_warning_ends_the_pause,
    a_finished_job_ends_the_pause,
    a_lost_quorum_ends_the_pause,
    closing_the_bus_ends_the_pause,
    only_a_limited_number_of_signals_wait,
    deferred_work_waits_for_the_end_of_the_pause,
    closing_the_bus_runs_all_deferred_work,
  };

  return bus_check_run ("bus-pause", tests, G_N_ELEMENTS (tests), 30);
}
