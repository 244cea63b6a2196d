/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "cs-forward.h"
#include "cs-round.h"

/* Node 1 is this node, and answers at once. The questions to other nodes pass a real CsForward. */

typedef struct
{
  CsRoute route;
  CsForward *forward;
  CsRound *round;
  GPtrArray *calls; /* the messages to other nodes */
  guint n_taken;
  guint n_done;
  gboolean is_stopped;
  GString *outcome;
} Fixture;

static Fixture fixture;

static void
transmit_cb (guint32 node, gboolean is_answer, GVariant *payload, gpointer user_data)
{
  g_ptr_array_add (fixture.calls, g_variant_ref_sink (payload));
}

static void
send_cb (CsRequest *request, const char *node_id, gpointer user_data)
{
  if (g_str_equal (node_id, "1"))
    cs_request_return (request, g_variant_new_parsed ("({'word': <'here'>},)"));
  else
    cs_forward_call (fixture.forward, (guint32) g_ascii_strtoull (node_id, NULL, 10), request);
}

static void
take_cb (const CsRoundAnswer *answer, gpointer user_data)
{
  ck_assert_ptr_eq (answer->subject, user_data);
  fixture.n_taken++;
}

static const char *
describe_error (const GError *error)
{
  switch (error->code)
    {
    case CLUSTER_ERROR_NODE_DOWN:
      return "down";
    case CLUSTER_ERROR_TIMED_OUT:
      return "silent";
    case CLUSTER_ERROR_NOT_READY:
      return "unsent";
    case CLUSTER_ERROR_FAILED:
      return "dropped";
    default:
      return error->message;
    }
}

static void
done_cb (const GPtrArray *answers, gboolean is_stopped, gpointer user_data)
{
  fixture.n_done++;
  fixture.is_stopped = is_stopped;
  for (guint i = 0; i < answers->len; i++)
    {
      const CsRoundAnswer *answer = answers->pdata[i];
      g_autoptr (GVariant) output = cs_round_answer_dup_output (answer);
      const char *word = answer->error != NULL ? describe_error (answer->error) : "malformed";

      ck_assert ((answer->result == NULL) != (answer->error == NULL));
      if (output != NULL)
        g_variant_lookup (output, "word", "&s", &word);
      g_string_append_printf (fixture.outcome, "%s%s:%s", i > 0 ? " " : "", answer->node_id, word);
    }
}

static void
setup (void)
{
  fixture = (Fixture){
    .route = { send_cb, NULL, g_cancellable_new () },
    .forward = cs_forward_new (transmit_cb, NULL, NULL),
    .calls = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref),
    .outcome = g_string_new (NULL),
  };
}

static void
teardown (void)
{
  g_clear_pointer (&fixture.forward, cs_forward_free);
  g_object_unref (fixture.route.stop);
  g_ptr_array_unref (fixture.calls);
  g_string_free (fixture.outcome, TRUE);
}

static void
ask (const char *node_id)
{
  CsQuestion question = cs_question_for_module ("app", "speak", g_variant_new ("a{sv}", NULL), 1);

  question.subject = &fixture;
  question.take = take_cb;
  if (fixture.round == NULL)
    fixture.round = cs_round_new (&fixture.route, NULL, &fixture);
  cs_round_ask_by_id (fixture.round, node_id, &question);
}

static void
ask_all (const char *node_ids)
{
  g_auto (GStrv) ids = g_strsplit (node_ids, " ", -1);

  for (char **id = ids; *id != NULL; id++)
    ask (*id);
  cs_round_then (g_steal_pointer (&fixture.round), done_cb);
}

/* Lets @node answer the message at @position. @key is `result` or `error`. */
static void
reply (guint position, guint32 node, const char *key, const char *value)
{
  g_autoptr (GVariant) payload = NULL;
  guint64 serial = 0;

  ck_assert_uint_lt (position, fixture.calls->len);
  g_variant_lookup (fixture.calls->pdata[position], "serial", "t", &serial);
  payload =
    g_variant_ref_sink (g_variant_new_parsed ("{'serial': <%t>, %s: %v}", serial, key, g_variant_new_parsed (value)));
  cs_forward_answered (fixture.forward, node, payload);
}

static void
assert_outcome (const char *expected)
{
  ck_assert_uint_eq (fixture.n_done, 1);
  ck_assert_str_eq (fixture.outcome->str, expected);
}

START_TEST (a_round_without_questions_ends_at_once)
{
  cs_round_then (cs_round_new (&fixture.route, NULL, NULL), done_cb);
  assert_outcome ("");
  ck_assert (!fixture.is_stopped);
}
END_TEST

START_TEST (an_immediate_answer_does_not_end_the_round_early)
{
  ask ("1");
  ck_assert_uint_eq (fixture.n_taken, 1);
  ask_all ("2 1");
  ck_assert_uint_eq (fixture.n_done, 0);
  reply (0, 2, "result", "({'word': <'there'>},)");
  assert_outcome ("1:here 2:there 1:here");
  ck_assert_uint_eq (fixture.n_taken, 3);
}
END_TEST

START_TEST (the_answers_keep_the_order_of_the_questions)
{
  ask_all ("2 3 4");
  reply (2, 4, "result", "(7,)");
  reply (1, 3, "error", "('org.example.Error', 'refused')");
  reply (0, 2, "result", "({'word': <'there'>},)");
  assert_outcome ("2:there 3:refused 4:malformed");
}
END_TEST

START_TEST (a_silent_node_times_out_and_its_late_answer_is_ignored)
{
  ask_all ("1 2");
  while (fixture.n_done == 0)
    g_main_context_iteration (NULL, TRUE);
  reply (0, 2, "result", "({'word': <'late'>},)");
  assert_outcome ("1:here 2:silent");
  ck_assert_uint_eq (fixture.n_taken, 2);
}
END_TEST

START_TEST (a_node_that_is_down_does_not_end_the_wait_for_others)
{
  g_autoptr (GArray) members = g_array_new (FALSE, FALSE, sizeof (guint32));

  g_array_append_vals (members, (guint32[]){ 1, 3 }, 2);
  ask_all ("2 3");
  cs_forward_keep (fixture.forward, members);
  ck_assert_uint_eq (fixture.n_done, 0);
  reply (1, 3, "result", "({'word': <'there'>},)");
  assert_outcome ("2:down 3:there");
}
END_TEST

START_TEST (a_stopping_service_sends_and_takes_nothing_more)
{
  fixture.route.in_flight_max = 1;
  ask_all ("1 2 3 1");
  g_cancellable_cancel (fixture.route.stop);
  g_clear_pointer (&fixture.forward, cs_forward_free);
  assert_outcome ("1:here 2:dropped 3:unsent 1:unsent");
  ck_assert (fixture.is_stopped);
  ck_assert_uint_eq (fixture.calls->len, 1);
  ck_assert_uint_eq (fixture.n_taken, 1);
}
END_TEST

START_TEST (questions_beyond_the_limit_wait_for_their_turn)
{
  fixture.route.in_flight_max = 2;
  ask_all ("2 3 4");
  ck_assert_uint_eq (fixture.calls->len, 2);
  reply (1, 3, "result", "({'word': <'b'>},)");
  reply (2, 4, "result", "({'word': <'c'>},)");
  reply (0, 2, "result", "({'word': <'a'>},)");
  assert_outcome ("2:a 3:b 4:c");
}
END_TEST

START_TEST (many_waiting_questions_are_answered_without_recursion)
{
  const guint count = 50000;

  fixture.route.in_flight_max = 1;
  ask ("2");
  for (guint i = 0; i < count; i++)
    ask ("1");
  cs_round_then (fixture.round, done_cb);
  ck_assert_uint_eq (fixture.n_taken, 0);
  reply (0, 2, "result", "()");
  ck_assert_uint_eq (fixture.n_taken, count + 1);
  ck_assert_uint_eq (fixture.n_done, 1);
}
END_TEST

START_TEST (a_question_names_its_node_its_limit_and_the_caller)
{
  g_autoptr (CsRequest) cause = cs_request_new (CS_OBJECT_CLUSTER, "", "", "", g_variant_new ("()"), NULL, NULL, NULL);
  g_autoptr (GVariant) options = NULL;
  const char *author = "", *path = "";
  guint uid = 0, timeout_ms = 0;

  cause->author = g_strdup ("alice");
  cause->uid = 1000;
  fixture.round = cs_round_new (&fixture.route, cause, &fixture);
  ask_all ("2");
  g_variant_lookup (fixture.calls->pdata[0], "author", "&s", &author);
  g_variant_lookup (fixture.calls->pdata[0], "uid", "u", &uid);
  options = g_variant_lookup_value (fixture.calls->pdata[0], "options", G_VARIANT_TYPE_VARDICT);
  g_variant_lookup (options, "node", "&o", &path);
  g_variant_lookup (options, "timeout-ms", "u", &timeout_ms);
  ck_assert_str_eq (author, "alice");
  ck_assert_uint_eq (uid, 1000);
  ck_assert (g_str_has_suffix (path, "/2"));
  ck_assert_uint_eq (timeout_ms, 1);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("round");
  TCase *tcase = tcase_create ("round");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  tcase_set_timeout (tcase, 20);
  tcase_add_checked_fixture (tcase, setup, teardown);
  tcase_add_test (tcase, a_round_without_questions_ends_at_once);
  tcase_add_test (tcase, an_immediate_answer_does_not_end_the_round_early);
  tcase_add_test (tcase, the_answers_keep_the_order_of_the_questions);
  tcase_add_test (tcase, a_silent_node_times_out_and_its_late_answer_is_ignored);
  tcase_add_test (tcase, a_node_that_is_down_does_not_end_the_wait_for_others);
  tcase_add_test (tcase, a_stopping_service_sends_and_takes_nothing_more);
  tcase_add_test (tcase, questions_beyond_the_limit_wait_for_their_turn);
  tcase_add_test (tcase, many_waiting_questions_are_answered_without_recursion);
  tcase_add_test (tcase, a_question_names_its_node_its_limit_and_the_caller);
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_ENV);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
