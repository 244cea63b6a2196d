/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>

#include "cluster-error.h"
#include "cs-forward.h"
#include "cs-peers.h"
#include "cs-standalone-driver.h"
#include "cs-view-builder.h"

/* Corosync may drop a message that it has taken. The linker sends what is to be sent through here. */

typeof (cs_driver_send_all) __wrap_cs_driver_send_all, __real_cs_driver_send_all;

static gboolean is_dropping;
static guint n_unheard, n_messages, n_answers;
static int last_code;

void
__wrap_cs_driver_send_all (CsDriver *driver,
                           GQueue   *frames)
{
  if (is_dropping)
    g_queue_clear_full (frames, (GDestroyNotify) g_bytes_unref);
  else
    __real_cs_driver_send_all (driver, frames);
}

static void
count_cb (guint *count)
{
  ++*count;
}

static void
say (CsPeers       *peers,
     CsMessageType  type,
     gboolean       is_dropped)
{
  guint before = n_messages;

  is_dropping = is_dropped;
  cs_peers_send_new (peers, type, 0, g_variant_new_parsed ("@a{sv} {}"));
  while (!is_dropped && n_messages == before)
    g_main_context_iteration (NULL, TRUE);
}

START_TEST (dropped_news_are_noticed_once)
{
  g_autoptr(CsDriver) driver = cs_standalone_driver_new ();
  g_autoptr(CsPeers) peers = cs_peers_new (driver, "/nonexistent", CS_STANDALONE_NODE, 7, 1, 1);

  g_signal_connect_swapped (peers, "unheard", G_CALLBACK (count_cb), &n_unheard);
  g_signal_connect_swapped (peers, "message", G_CALLBACK (count_cb), &n_messages);
  ck_assert (cs_peers_open (peers, NULL));
  say (peers, CS_MESSAGE_STATUS, FALSE);
  say (peers, CS_MESSAGE_CALL, TRUE);
  say (peers, CS_MESSAGE_MEMBER, FALSE);
  ck_assert_uint_eq (n_unheard, 0);
  say (peers, CS_MESSAGE_STATUS, TRUE);
  say (peers, CS_MESSAGE_MEMBER, TRUE);
  say (peers, CS_MESSAGE_CALL, FALSE);
  say (peers, CS_MESSAGE_CALL, FALSE);
  ck_assert_uint_eq (n_unheard, 1);
  cs_peers_close (peers);
}
END_TEST

static CsModel *
make_model (guint n_resources)
{
  CsModel *model = cs_model_new ("1");

  for (guint i = 0; i < n_resources; i++)
    {
      g_autofree char *key = g_strdup_printf ("/resources/%016x/Name", i);

      cs_tree_set (cs_model_get_tree (model), key, g_variant_new_printf ("r%u", i), 1);
    }
  cs_model_load (model, 1);
  return model;
}

/* @pattern has an "r" for each repeat, and a "-" for each one that is skipped. */
static void
expect_repeats (CsPeers    *peers,
                CsModel    *model,
                const char *pattern)
{
  for (; *pattern != '\0'; pattern++)
    ck_assert_int_eq (cs_peers_skip_repeat (peers, model), *pattern == '-');
}

static void
hear (CsDriver      *driver,
      guint64        sequence,
      CsMessageType  type,
      const char    *payload)
{
  g_autoptr(CsMessage) message = cs_message_new (type, 2, type == CS_MESSAGE_REQUEST ? 3 : 0, g_variant_new_parsed (payload));
  g_autoptr(GBytes) frame = NULL;

  message->incarnation = 1;
  message->sequence = sequence;
  frame = cs_message_to_frame (message, 7);
  cs_driver_tell_message (driver, 2, frame);
}

static void
hear_level (CsDriver *driver,
            guint     level)
{
  g_autoptr(CsMessage) message = cs_message_new (CS_MESSAGE_STATUS, 2, 0, g_variant_new_parsed ("@a{sv} {}"));
  g_autoptr(GBytes) frame = NULL;

  message->incarnation = 1;
  message->level = level;
  frame = cs_message_to_frame (message, 7);
  cs_driver_tell_message (driver, 2, frame);
}

static gboolean
read_flag_cb (gpointer flag)
{
  return *(gboolean *) flag;
}

static void
note_major_cb (CsDriver *driver,
               guint     node,
               GBytes   *frame,
               guint    *major)
{
  *major = ((const guint8 *) g_bytes_get_data (frame, NULL))[4];
}

/* Releases before 0.6 read only frames of the major version 1. */
START_TEST (an_exclusive_node_and_an_earlier_release_do_not_hear_each_other)
{
  g_autoptr(CsDriver) driver = cs_standalone_driver_new ();
  g_autoptr(CsPeers) peers = cs_peers_new (driver, "/nonexistent", CS_STANDALONE_NODE, 7, 1, 7);
  gboolean is_exclusive = TRUE;
  guint major = 0;

  g_signal_connect_swapped (peers, "message", G_CALLBACK (count_cb), &n_messages);
  g_signal_connect (driver, "message", G_CALLBACK (note_major_cb), &major);
  ck_assert (cs_peers_open (peers, NULL));
  cs_peers_set_exclusive (peers, read_flag_cb, &is_exclusive);
  hear_level (driver, 6);
  ck_assert_uint_eq (n_messages, 0);
  hear_level (driver, 7);
  ck_assert_uint_eq (n_messages, 1);
  say (peers, CS_MESSAGE_STATUS, FALSE);
  ck_assert_uint_eq (major, 2);

  is_exclusive = FALSE;
  hear_level (driver, 6);
  ck_assert_uint_eq (n_messages, 3);
  say (peers, CS_MESSAGE_STATUS, FALSE);
  ck_assert_uint_eq (major, 1);
  cs_peers_close (peers);
}
END_TEST

START_TEST (only_a_large_cluster_skips_repeats)
{
  g_autoptr(CsDriver) driver = cs_standalone_driver_new ();
  g_autoptr(CsPeers) peers = cs_peers_new (driver, "/nonexistent", CS_STANDALONE_NODE, 7, 1, 1);
  g_autoptr(CsModel) small = make_model (1000), large = make_model (3000);

  expect_repeats (peers, small, "rrr");
  expect_repeats (peers, large, "r--r--r");
}
END_TEST

START_TEST (a_loss_ends_the_skipping)
{
  g_autoptr(CsDriver) driver = cs_standalone_driver_new ();
  g_autoptr(CsPeers) peers = cs_peers_new (driver, "/nonexistent", CS_STANDALONE_NODE, 7, 1, 1);
  g_autoptr(CsModel) model = make_model (3000);

  g_signal_connect_swapped (peers, "unheard", G_CALLBACK (count_cb), &n_unheard);
  ck_assert (cs_peers_open (peers, NULL));
  expect_repeats (peers, model, "r-");
  hear (driver, 1, CS_MESSAGE_MEMBER, "@a{sv} {}");
  hear (driver, 2, CS_MESSAGE_REQUEST, "('', uint32 0, @ay [], false)"); /* for another node */
  hear (driver, 3, CS_MESSAGE_STATUS, "@a{sv} {}");
  ck_assert_uint_eq (n_unheard, 0);

  /* The other node has missed something. */
  hear (driver, 4, CS_MESSAGE_MEMBER, "{'missed': <true>}");
  hear (driver, 5, CS_MESSAGE_MEMBER, "{'missed': <true>}");
  ck_assert_uint_eq (n_unheard, 1);
  ck_assert (!cs_peers_take_missed (peers));
  expect_repeats (peers, model, "r");
  hear (driver, 6, CS_MESSAGE_MEMBER, "{'missed': <true>}");
  ck_assert_uint_eq (n_unheard, 1);
  expect_repeats (peers, model, "r-");

  /* This node misses something, which may have been such a report. */
  hear (driver, 8, CS_MESSAGE_STATUS, "@a{sv} {}");
  ck_assert_uint_eq (n_unheard, 2);
  ck_assert (cs_peers_take_missed (peers));
  ck_assert (!cs_peers_take_missed (peers));
  expect_repeats (peers, model, "r--r");
  cs_peers_close (peers);
}
END_TEST

#define DETECTION_MS 2420

static void
tell_ring (CsDriver *driver, CsViewBuilder *builder, gint64 now, guint n_nodes)
{
  static const CsGroupProcess processes[] = { { 1, 1 }, { 2, 2 } };
  g_autoptr(CsView) view = NULL;

  cs_view_builder_set_group (builder, now, processes, n_nodes, NULL, 0, NULL, 0);
  cs_view_builder_set_ring (builder, now, 1, now, (guint32[]) { 1, 2 }, n_nodes);
  cs_view_builder_set_quorum (builder, now, 1, now, TRUE);
  view = cs_view_builder_take (builder, now);
  cs_driver_tell_view (driver, view);
}

/* The main loop always reads the last frame of node 2 just before the view. The times are those of Corosync's thread. */
static const struct
{
  gint64 frame_ms, ring_ms;
  gboolean is_paused, is_clean;
} departures[] = {
  { 500, 900, FALSE, TRUE },
  { DETECTION_MS, DETECTION_MS + 10, FALSE, FALSE }, /* Corosync recovered the frame */
  { 500, DETECTION_MS + 500, FALSE, FALSE },         /* the main loop was busy */
  { DETECTION_MS, DETECTION_MS + 10, TRUE, TRUE },   /* the thread did not run */
  { DETECTION_MS, DETECTION_MS + 900, FALSE, TRUE }, /* an earlier silence */
};

START_TEST (a_late_frame_is_no_clean_stop)
{
  g_autoptr(CsDriver) driver = cs_standalone_driver_new ();
  g_autoptr(CsPeers) peers = cs_peers_new (driver, "/nonexistent", CS_STANDALONE_NODE, 7, 1, 1);
  g_autoptr(CsViewBuilder) builder = cs_view_builder_new (1, FALSE, DETECTION_MS * G_TIME_SPAN_MILLISECOND);
  g_autoptr(CsDriverFacts) facts = cs_driver_facts_new ();
  g_autoptr(CsMembership) membership = cs_membership_new ();
  g_autoptr(CsMessage) message = cs_message_new (CS_MESSAGE_CALL, 2, 3, g_variant_new_parsed ("@a{sv} {}"));
  g_autoptr(GBytes) frame = cs_message_to_frame (message, 7);
  gint64 frame_us = G_TIME_SPAN_HOUR + departures[_i].frame_ms * 1000;

  ck_assert (cs_peers_open (peers, NULL));
  facts->timing.detection_ms = DETECTION_MS;
  cs_driver_tell_facts (driver, facts);
  tell_ring (driver, builder, G_TIME_SPAN_HOUR, 2);
  if (departures[_i].is_paused)
    cs_view_builder_pause (builder, frame_us);
  cs_view_builder_note_delivery (builder, frame_us);
  cs_driver_tell_message (driver, 2, frame);
  tell_ring (driver, builder, G_TIME_SPAN_HOUR + departures[_i].ring_ms * 1000, 1);
  cs_peers_add_left (peers, membership);
  ck_assert_int_eq (cs_membership_has_left_ring (membership, "2"), departures[_i].is_clean);
  cs_peers_close (peers);
}
END_TEST

static void
drop_cb (guint32   node,
         gboolean  is_answer,
         GVariant *payload,
         gpointer  user_data)
{
  g_variant_unref (payload);
}

static void call (CsForward *forward, guint32 node);

static void
answered_cb (CsRequest    *request,
             GVariant     *result,
             const GError *error,
             gpointer      forward)
{
  last_code = error->code;
  if (n_answers++ == 0)
    call (forward, 3);
}

static void
call (CsForward *forward,
      guint32    node)
{
  g_autoptr(CsRequest) request = cs_request_new (CS_OBJECT_NODE, "2", "org.cluster.Node", "ReadLog", g_variant_new ("()"), NULL, answered_cb, forward);

  request->timeout_ms = 1;
  cs_forward_call (forward, node, request);
}

START_TEST (one_node_leaves_and_the_next_gives_no_answer)
{
  g_autoptr(CsForward) forward = cs_forward_new (drop_cb, NULL, NULL);
  g_autoptr(GArray) members = g_array_new (FALSE, FALSE, sizeof (guint32));

  g_array_append_vals (members, (guint32[]) { 1, 3 }, 2);
  call (forward, 2);
  cs_forward_keep (forward, members);
  ck_assert_int_eq (last_code, CLUSTER_ERROR_NODE_DOWN);
  while (n_answers < 2)
    g_main_context_iteration (NULL, TRUE);
  ck_assert_int_eq (last_code, CLUSTER_ERROR_TIMED_OUT);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("losses");
  TCase *tcase = tcase_create ("losses");
  SRunner *runner = srunner_create (suite);
  int n_failed;

  g_log_set_always_fatal (G_LOG_LEVEL_CRITICAL);
  tcase_set_timeout (tcase, 20);
  tcase_add_test (tcase, dropped_news_are_noticed_once);
  tcase_add_test (tcase, an_exclusive_node_and_an_earlier_release_do_not_hear_each_other);
  tcase_add_test (tcase, only_a_large_cluster_skips_repeats);
  tcase_add_test (tcase, a_loss_ends_the_skipping);
  tcase_add_test (tcase, one_node_leaves_and_the_next_gives_no_answer);
  tcase_add_loop_test (tcase, a_late_frame_is_no_clean_stop, 0, G_N_ELEMENTS (departures));
  suite_add_tcase (suite, tcase);
  srunner_run_all (runner, CK_NORMAL);
  n_failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return n_failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
