/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "client-fixture.h"

#define MODE_JOB 1
#define MODE_EARLY 2

static gboolean
is_set (gpointer pointer)
{
  return *(gpointer *) pointer != NULL;
}

static void
keep_result_cb (GObject      *source,
                GAsyncResult *result,
                gpointer      user_data)
{
  *(GAsyncResult **) user_data = g_object_ref (result);
}

static GVariant *
reason (const char *text)
{
  return g_variant_new_parsed ("{'reason': <%s>}", text);
}

START_TEST (a_change_without_a_job_is_complete_with_its_answer)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterGroup *group = cluster_client_find_group (client, "web");
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = cluster_group_online_sync (group, reason ("a test"), NULL, &error);

  ck_assert_ptr_nonnull (outcome);
  ck_assert_ptr_null (cluster_outcome_get_job_path (outcome));
  ck_assert_ptr_null (cluster_outcome_get_object_path (outcome));
  ck_assert_ptr_null (cluster_outcome_get_plan (outcome));
  ck_assert_uint_eq (cluster_outcome_get_revision (outcome), 8);
  ck_assert (cluster_outcome_wait_sync (outcome, NULL, &error));
}
END_TEST

START_TEST (a_job_can_be_waited_for)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterGroup *group = cluster_client_find_group (client, "web");
  g_autoptr(GAsyncResult) called = NULL;
  g_autoptr(GAsyncResult) waited = NULL;
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = NULL;
  g_autoptr(ClusterObject) job = NULL;

  fixture_tell ("SetMode", g_variant_new ("(u)", MODE_JOB));
  cluster_group_move_async (group, NULL, NULL, NULL, keep_result_cb, &called);
  fixture_wait (is_set, &called);
  outcome = cluster_group_move_finish (group, called, &error);
  ck_assert_ptr_nonnull (outcome);
  ck_assert_str_eq (cluster_outcome_get_job_path (outcome), "/org/cluster/job/1");

  job = cluster_client_fetch_object_sync (client, "/org/cluster/job/1", NULL, &error);
  ck_assert_str_eq (cluster_job_get_kind (CLUSTER_JOB (job)), "move");
  ck_assert_str_eq (cluster_job_get_state (CLUSTER_JOB (job)), "running");
  ck_assert_ptr_eq (cluster_job_get_target (CLUSTER_JOB (job)), group);
  ck_assert_double_eq (cluster_job_get_progress (CLUSTER_JOB (job)), 0);

  cluster_outcome_wait_async (outcome, NULL, keep_result_cb, &waited);
  fixture_tell ("EndJob", g_variant_new ("(sbss)", "/org/cluster/job/1", TRUE, "", ""));
  fixture_wait (is_set, &waited);
  ck_assert (cluster_outcome_wait_finish (outcome, waited, &error));
  ck_assert (cluster_job_wait_sync (CLUSTER_JOB (job), NULL, &error));
  ck_assert_ptr_eq (cluster_group_get_owner (group), cluster_client_find_node (client, "b"));
}
END_TEST

START_TEST (a_job_may_end_before_the_call_does)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterOutcome) outcome = NULL;

  fixture_tell ("SetMode", g_variant_new ("(u)", MODE_EARLY));
  outcome = cluster_group_online_sync (cluster_client_find_group (client, "web"), NULL, NULL, &error);
  ck_assert_str_eq (cluster_outcome_get_job_path (outcome), "/org/cluster/job/1");
  ck_assert (cluster_outcome_wait_sync (outcome, NULL, &error));
}
END_TEST

static ClusterOutcome *
begin_job (ClusterClient *client)
{
  g_autoptr(GError) error = NULL;
  ClusterOutcome *outcome;

  fixture_tell ("SetMode", g_variant_new ("(u)", MODE_JOB));
  outcome = cluster_group_online_sync (cluster_client_find_group (client, "web"), NULL, NULL, &error);
  ck_assert_ptr_nonnull (outcome);
  return outcome;
}

START_TEST (a_job_that_fails_says_why)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterOutcome) outcome = begin_job (client);
  g_autoptr(GAsyncResult) waited = NULL;
  g_autoptr(GError) error = NULL;

  cluster_outcome_wait_async (outcome, NULL, keep_result_cb, &waited);
  fixture_tell ("EndJob", g_variant_new ("(sbss)", "/org/cluster/job/1", FALSE, "org.cluster.Error.ModuleFailed", "site did not start"));
  fixture_wait (is_set, &waited);
  ck_assert (!cluster_outcome_wait_finish (outcome, waited, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED));
  ck_assert_str_eq (error->message, "site did not start");

  /* Asked afterwards, the same. */
  g_clear_error (&error);
  ck_assert (!cluster_outcome_wait_sync (outcome, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_MODULE_FAILED));
  ck_assert_str_eq (error->message, "site did not start");
}
END_TEST

START_TEST (waiting_can_be_given_up)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterOutcome) outcome = begin_job (client);
  g_autoptr(GCancellable) cancellable = g_cancellable_new ();
  g_autoptr(GAsyncResult) waited = NULL;
  g_autoptr(GError) error = NULL;

  cluster_outcome_wait_async (outcome, cancellable, keep_result_cb, &waited);
  g_cancellable_cancel (cancellable);
  fixture_wait (is_set, &waited);
  ck_assert (!cluster_outcome_wait_finish (outcome, waited, &error));
  ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_CANCELLED));
}
END_TEST

/* The connection has closed, but the client has not been told yet. */
START_TEST (a_closed_connection_leaves_the_job_in_doubt)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterOutcome) outcome = begin_job (client);
  g_autoptr(GError) error = NULL;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  ck_assert (g_dbus_connection_close_sync (cluster_client_get_connection (client), NULL, NULL));
  ck_assert (!cluster_outcome_wait_sync (outcome, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT));
}
END_TEST

START_TEST (a_service_that_dies_leaves_the_job_in_doubt)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterOutcome) outcome = begin_job (client);
  g_autoptr(GAsyncResult) waited = NULL;
  g_autoptr(GError) error = NULL;

  cluster_outcome_wait_async (outcome, NULL, keep_result_cb, &waited);
  fixture_stop_service ();
  fixture_wait (is_set, &waited);
  ck_assert (!cluster_outcome_wait_finish (outcome, waited, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT));

  /* The next instance knows nothing of it. */
  fixture_start_service (0);
  while (!cluster_client_get_connected (client))
    g_main_context_iteration (NULL, TRUE);
  g_clear_error (&error);
  ck_assert (!cluster_outcome_wait_sync (outcome, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT));
}
END_TEST

START_TEST (errors_are_those_of_the_contract)
{
  static const struct { const char *reason; ClusterError code; const char *message; } cases[] = {
    { "fail:org.cluster.Error.NoQuorum:no majority", CLUSTER_ERROR_NO_QUORUM, "no majority" },
    { "fail:org.cluster.Error.Conflict:it changed", CLUSTER_ERROR_CONFLICT, "it changed" },
    { "fail:org.freedesktop.DBus.Error.AccessDenied:you may not", CLUSTER_ERROR_NOT_AUTHORIZED, "you may not" },
    { "fail:org.freedesktop.DBus.Error.UnknownObject:gone", CLUSTER_ERROR_NOT_FOUND, "gone" },
    { "fail:org.freedesktop.DBus.Error.UnknownMethod:what", CLUSTER_ERROR_UNSUPPORTED, "what" },
    { "fail:org.freedesktop.DBus.Error.InvalidArgs:odd", CLUSTER_ERROR_INVALID_ARGUMENT, "odd" },
    { "fail:org.freedesktop.DBus.Error.LimitsExceeded:much", CLUSTER_ERROR_BUSY, "much" },
    { "fail:org.example.Error.New:strange", CLUSTER_ERROR_FAILED, "strange" },
  };
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterGroup *group = cluster_client_find_group (client, "web");

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(GError) error = NULL;

      ck_assert_ptr_null (cluster_group_offline_sync (group, reason (cases[i].reason), NULL, &error));
      ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, cases[i].code), "%s became %s %d", cases[i].reason,
                     g_quark_to_string (error->domain), error->code);
      ck_assert_str_eq (error->message, cases[i].message);
    }
}
END_TEST

/* What a lost answer means depends on whether the call changes something. */
START_TEST (a_lost_answer_leaves_a_change_in_doubt)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autoptr(GAsyncResult) changed = NULL;
  g_autoptr(GAsyncResult) read = NULL;
  g_autoptr(GError) error = NULL;

  cluster_object_call_async (group, "Online", NULL, reason ("silent"), NULL, keep_result_cb, &changed);
  cluster_object_query_async (group, "Explain", NULL, reason ("silent"), NULL, keep_result_cb, &read);
  g_dbus_connection_flush_sync (cluster_client_get_connection (client), NULL, NULL);
  fixture_tell ("SetMode", g_variant_new ("(u)", 0));
  fixture_stop_service ();
  fixture_wait (is_set, &changed);
  fixture_wait (is_set, &read);
  ck_assert_ptr_null (cluster_object_call_finish (group, changed, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT));
  g_clear_error (&error);
  ck_assert_ptr_null (cluster_object_query_finish (group, read, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT));
}
END_TEST

START_TEST (wrong_arguments_are_refused_without_asking)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (cluster_object_call_sync (group, "Move", g_variant_new ("(s)", "b"), NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  ck_assert_ptr_nonnull (strstr (error->message, "(oa{sv})"));
  g_clear_error (&error);
  ck_assert_ptr_null (cluster_object_call_sync (group, "Move", NULL, NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_clear_error (&error);
  ck_assert_ptr_null (cluster_object_call_sync (group, "Online", NULL, g_variant_new_string ("soon"), NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_clear_error (&error);
  ck_assert_ptr_null (cluster_object_call_sync (group, "Explain", NULL, NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT));
  g_clear_error (&error);
  ck_assert_ptr_null (cluster_object_query_sync (group, "NotYetInvented", NULL, NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED));
}
END_TEST

START_TEST (reading_gives_the_answer)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = cluster_object_query_sync (CLUSTER_OBJECT (cluster_client_find_group (client, "web")), "Explain", NULL, NULL,
                                                         NULL, &error);
  g_autoptr(GVariant) explanation = g_variant_get_child_value (reply, 0);
  const char *text;

  ck_assert (g_variant_lookup (explanation, "text", "&s", &text));
  ck_assert_str_eq (text, "because");
}
END_TEST

START_TEST (polkit_may_ask_only_when_it_is_told_so)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GError) error = NULL;
  g_autoptr(GVariant) reply = NULL;
  g_autofree char *text = NULL;

  ck_assert (!cluster_client_get_interactive (client));
  cluster_client_set_interactive (client, TRUE);
  ck_assert (cluster_client_get_interactive (client));
  reply = cluster_object_query_sync (CLUSTER_OBJECT (cluster_client_find_group (client, "web")), "Explain", NULL, NULL, NULL, &error);
  text = g_variant_print (reply, FALSE);
  ck_assert_ptr_nonnull (strstr (text, "because you may be asked"));
}
END_TEST

/* A getter of the answer would stumble over it. */
START_TEST (an_answer_of_another_type_is_an_error)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  ClusterObject *group = CLUSTER_OBJECT (cluster_client_find_group (client, "web"));
  g_autoptr(GAsyncResult) result = NULL;
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (cluster_object_query_sync (group, "Control", g_variant_new_parsed ("('check', @a{sv} {})"), NULL, NULL, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
  g_clear_error (&error);
  cluster_object_query_async (group, "Control", g_variant_new_parsed ("('check', @a{sv} {})"), NULL, NULL, keep_result_cb, &result);
  fixture_wait (is_set, &result);
  ck_assert_ptr_null (cluster_object_query_finish (group, result, &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE));
}
END_TEST

START_TEST (what_is_made_is_there)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(GError) error = NULL;
  g_autoptr(ClusterGroup) group = cluster_client_create_group_sync (client, "mail", NULL, NULL, NULL, &error);
  g_autoptr(ClusterResourceObject) resource = NULL;

  ck_assert_ptr_nonnull (group);
  ck_assert_ptr_eq (cluster_client_find_group (client, "mail"), group);
  resource = cluster_group_create_resource_sync (group, "postfix", "generic-application", NULL,
                                                 g_variant_new_parsed ("{'CommandLine': <'/usr/sbin/postfix'>}"), NULL, NULL, &error);
  ck_assert_ptr_nonnull (resource);
  ck_assert_ptr_eq (cluster_resource_object_get_group (resource), group);

  ck_assert_ptr_null (cluster_client_create_group_sync (client, "mail", NULL, reason ("fail:org.cluster.Error.Exists:there is one"), NULL,
                                                        &error));
  ck_assert (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS));
}
END_TEST

static void
keep_event_cb (ClusterClient  *client,
               ClusterEvent   *event,
               ClusterEvent  **kept)
{
  *kept = g_object_ref (event);
}

START_TEST (events_are_told_and_listed)
{
  g_autoptr(ClusterClient) client = fixture_connect ();
  g_autoptr(ClusterEvent) told = NULL;
  g_autoptr(GPtrArray) events = NULL;
  g_autoptr(GError) error = NULL;

  g_signal_connect (client, "event", G_CALLBACK (keep_event_cb), &told);
  fixture_tell ("Event", g_variant_new_parsed ("({'id': <uint64 12>, 'time': <uint64 1700000000000000>, 'severity': <'error'>,"
                                               " 'kind': <'resource-failed'>, 'object': <objectpath '/org/cluster/resource/b'>,"
                                               " 'name': <'site'>, 'message': <'site failed'>},)"));
  fixture_wait (is_set, &told);
  ck_assert_uint_eq (cluster_event_get_id (told), 12);
  ck_assert_uint_eq (cluster_event_get_time_us (told), 1700000000000000);
  ck_assert_str_eq (cluster_event_get_severity (told), "error");
  ck_assert_str_eq (cluster_event_get_kind (told), "resource-failed");
  ck_assert_str_eq (cluster_event_get_object_path (told), "/org/cluster/resource/b");
  ck_assert_str_eq (cluster_event_get_name (told), "site");
  ck_assert_str_eq (cluster_event_get_message (told), "site failed");
  ck_assert_ptr_null (cluster_event_get_rule (told));

  events = cluster_client_get_events_sync (client, g_variant_new_parsed ("{'limit': <uint32 10>}"), NULL, &error);
  ck_assert_ptr_nonnull (events);
  ck_assert_uint_eq (events->len, 1);
  ck_assert_str_eq (cluster_event_get_message (events->pdata[0]), "site failed");
}
END_TEST

START_TEST (a_resource_has_figures_and_a_log)
{
  g_autoptr(ClusterClient) client = NULL;
  g_autoptr(GVariant) figures = NULL, elsewhere = NULL, degradations = NULL, details = NULL;
  g_auto(GStrv) lines = NULL;
  ClusterResourceObject *resource;

  fixture_tell ("Set", g_variant_new_parsed ("('/org/cluster/resource/00000000000000b1', 'org.cluster.Resource', {'Health': <[{"
                                             "'node': <objectpath '/org/cluster/node/1'>, 'figures': <{'sessions': <7>}>,"
                                             "'degradations': <[('cache', 'cold', '')]>}]>})"));
  fixture_tell ("Answer", g_variant_new_parsed ("('org.cluster.Resource.ReadLog', <(['a line'], {'cursor': <'c'>})>)"));
  client = fixture_connect ();
  resource = cluster_client_find_resource (client, "site");
  figures = cluster_resource_object_dup_figures (resource, NULL);
  ck_assert (g_variant_lookup (figures, "sessions", "i", NULL));
  elsewhere = cluster_resource_object_dup_figures (resource, cluster_client_find_node (client, "b"));
  ck_assert_uint_eq (g_variant_n_children (elsewhere), 0);
  degradations = cluster_resource_object_dup_degradations (resource, cluster_client_find_node (client, "a"));
  ck_assert_uint_eq (g_variant_n_children (degradations), 1);
  lines = cluster_resource_object_read_log_sync (resource, NULL, &details, NULL, NULL);
  ck_assert_str_eq (lines[0], "a line");
  ck_assert (g_variant_lookup (details, "cursor", "s", NULL));
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("client-calls");
  TCase *tcase = fixture_add_case (suite, "calls");

  tcase_add_test (tcase, a_change_without_a_job_is_complete_with_its_answer);
  tcase_add_test (tcase, a_job_can_be_waited_for);
  tcase_add_test (tcase, a_job_may_end_before_the_call_does);
  tcase_add_test (tcase, a_job_that_fails_says_why);
  tcase_add_test (tcase, waiting_can_be_given_up);
  tcase_add_test (tcase, a_closed_connection_leaves_the_job_in_doubt);
  tcase_add_test (tcase, a_service_that_dies_leaves_the_job_in_doubt);
  tcase_add_test (tcase, errors_are_those_of_the_contract);
  tcase_add_test (tcase, a_lost_answer_leaves_a_change_in_doubt);
  tcase_add_test (tcase, wrong_arguments_are_refused_without_asking);
  tcase_add_test (tcase, reading_gives_the_answer);
  tcase_add_test (tcase, polkit_may_ask_only_when_it_is_told_so);
  tcase_add_test (tcase, an_answer_of_another_type_is_an_error);
  tcase_add_test (tcase, what_is_made_is_there);
  tcase_add_test (tcase, events_are_told_and_listed);
  tcase_add_test (tcase, a_resource_has_figures_and_a_log);
  return fixture_run (suite);
}
