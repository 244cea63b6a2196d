/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-checksum.h"
#include "cs-message.h"
#include "cs-view.h"

#define TAG G_GUINT64_CONSTANT (0x0123456789abcdef)

static CsMessage *
make_message (void)
{
  CsMessage *message = cs_message_new (CS_MESSAGE_HEARTBEAT, 7, 9,
                                       g_variant_new_parsed ("(uint64 1, uint64 2, uint64 2, uint32 3, uint64 4, true, [(uint32 1, uint64 1), (2, 1)],"
                                                             " uint64 0, 'lineage')"));

  message->incarnation = 5;
  message->epoch = G_GUINT64_CONSTANT (6) << 32 | 7;
  message->sequence = 8;
  return message;
}

START_TEST (a_message_comes_as_it_went)
{
  g_autoptr(CsMessage) message = make_message ();
  g_autoptr(GBytes) frame = cs_message_to_frame (message, TAG);
  g_autoptr(GError) error = NULL;
  g_autoptr(CsMessage) again = cs_message_from_frame (frame, TAG, 7, &error);

  ck_assert_msg (again != NULL, "%s", error != NULL ? error->message : "");
  ck_assert_uint_eq (g_bytes_get_size (frame), CS_MESSAGE_HEADER_SIZE + g_variant_get_size (message->payload));
  ck_assert_int_eq (again->type, CS_MESSAGE_HEARTBEAT);
  ck_assert_uint_eq (again->level, CS_MESSAGE_LEVEL);
  ck_assert_uint_eq (again->from, 7);
  ck_assert_uint_eq (again->to, 9);
  ck_assert_uint_eq (again->incarnation, 5);
  ck_assert_uint_eq (again->epoch, message->epoch);
  ck_assert_uint_eq (again->sequence, 8);
  ck_assert (g_variant_equal (again->payload, message->payload));
}
END_TEST

static void
set_checksum (guint8 *frame,
              gsize   size)
{
  guint32 checksum;

  memset (frame + 52, 0, 4);
  checksum = GUINT32_TO_LE (cs_checksum_update (0, frame, size));
  memcpy (frame + 52, &checksum, sizeof checksum);
}

START_TEST (what_is_not_right_is_dropped)
{
  static const struct
  {
    gsize offset;  /* this byte is changed */
    gboolean sums; /* and the checksum made right again */
    int code;
  } cases[] = {
    { 0, TRUE, CLUSTER_ERROR_INVALID_ARGUMENT },  /* magic */
    { 4, TRUE, CLUSTER_ERROR_INCOMPATIBLE },      /* major */
    { 7, TRUE, CLUSTER_ERROR_UNSUPPORTED },       /* type */
    { 8, TRUE, CLUSTER_ERROR_INVALID_ARGUMENT },  /* length */
    { 12, TRUE, CLUSTER_ERROR_INVALID_ARGUMENT }, /* cluster */
    { 44, TRUE, CLUSTER_ERROR_INVALID_ARGUMENT }, /* from */
    { 28, FALSE, CLUSTER_ERROR_INVALID_ARGUMENT }, /* anything else */
    { 56, FALSE, CLUSTER_ERROR_INVALID_ARGUMENT },
  };

  for (guint i = 0; i < G_N_ELEMENTS (cases); i++)
    {
      g_autoptr(CsMessage) message = make_message ();
      g_autoptr(GBytes) frame = cs_message_to_frame (message, TAG);
      gsize size = g_bytes_get_size (frame);
      g_autofree guint8 *bytes = g_memdup2 (g_bytes_get_data (frame, NULL), size);
      g_autoptr(GBytes) damaged = NULL;
      g_autoptr(GError) error = NULL;

      bytes[cases[i].offset] ^= 0x10;
      if (cases[i].sums)
        set_checksum (bytes, size);
      damaged = g_bytes_new (bytes, size);
      ck_assert_ptr_null (cs_message_from_frame (damaged, TAG, 7, &error));
      ck_assert_msg (g_error_matches (error, CLUSTER_ERROR, cases[i].code), "%u: %s", i, error->message);
    }
}
END_TEST

START_TEST (a_short_frame_or_an_odd_payload_is_dropped)
{
  g_autoptr(CsMessage) message = make_message ();
  g_autoptr(GBytes) frame = cs_message_to_frame (message, TAG);
  gsize size = g_bytes_get_size (frame);
  g_autofree guint8 *bytes = g_memdup2 (g_bytes_get_data (frame, NULL), size);
  g_autoptr(GBytes) odd = NULL;

  for (gsize length = 0; length < size; length++)
    {
      g_autoptr(GBytes) part = g_bytes_new_from_bytes (frame, 0, length);

      ck_assert_ptr_null (cs_message_from_frame (part, TAG, 7, NULL));
    }
  bytes[CS_MESSAGE_HEADER_SIZE + 40] = 7; /* a boolean that is none */
  set_checksum (bytes, size);
  odd = g_bytes_new (bytes, size);
  ck_assert_ptr_null (cs_message_from_frame (odd, TAG, 7, NULL));
}
END_TEST

START_TEST (the_checksum_is_the_one_everybody_uses)
{
  ck_assert_uint_eq (cs_checksum_update (0, "123456789", 9), 0xe3069283);
  ck_assert_uint_eq (cs_checksum_update (cs_checksum_update (0, "1234", 4), "56789", 5), 0xe3069283);
}
END_TEST

START_TEST (every_type_has_a_name_and_a_payload)
{
  for (CsMessageType type = CS_MESSAGE_STATE; type <= CS_MESSAGE_FORK; type++)
    {
      ck_assert_ptr_nonnull (cs_message_type_to_string (type));
      ck_assert (g_variant_type_string_is_valid (cs_message_type_get_payload (type)));
    }
  ck_assert_ptr_null (cs_message_type_to_string (0));
  ck_assert_ptr_null (cs_message_type_get_payload (CS_MESSAGE_FORK + 1));
  ck_assert_ptr_null (cs_message_type_get_payload (65535));
}
END_TEST

START_TEST (a_view_is_in_order)
{
  g_autoptr(CsView) view = cs_view_new ();
  g_autoptr(CsView) copy = NULL;

  cs_view_add (view, 3);
  cs_view_add (view, 1);
  cs_view_add (view, 3);
  copy = cs_view_copy (view);
  cs_view_add (view, 2);
  ck_assert_uint_eq (copy->nodes->len, 2);
  ck_assert_uint_eq (g_array_index (copy->nodes, guint32, 0), 1);
  ck_assert (cs_view_contains (view, 2));
  ck_assert (!cs_view_contains (copy, 2));
}
END_TEST

static gboolean
passes_by (CsMessageType type,
           guint32       to,
           guint32       node)
{
  g_autoptr(CsMessage) message = cs_message_new (type, 7, to, g_variant_new_from_data (G_VARIANT_TYPE (cs_message_type_get_payload (type)), "", 0, FALSE, NULL, NULL));
  g_autoptr(GBytes) frame = cs_message_to_frame (message, TAG);

  return cs_message_frame_passes_by (frame, node);
}

START_TEST (only_entries_for_others_pass_by)
{
  g_autoptr(GBytes) stump = g_bytes_new ("CLU1", 4);

  ck_assert (passes_by (CS_MESSAGE_REQUEST, 9, 8));
  ck_assert (!passes_by (CS_MESSAGE_REQUEST, 9, 9));
  ck_assert (passes_by (CS_MESSAGE_APPEND, 0, 7));
  ck_assert (!passes_by (CS_MESSAGE_APPEND, 0, 8));
  ck_assert (!passes_by (CS_MESSAGE_PROBE, 0, 7));         /* it is sent to see whether it comes back */
  ck_assert (!passes_by (CS_MESSAGE_HEARTBEAT_ACK, 9, 8)); /* it tells everybody that its sender lives */
  ck_assert (!cs_message_frame_passes_by (stump, 8));      /* it is complained of */
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("message");
  TCase *tcase = tcase_create ("message");
  SRunner *runner;
  int failed;

  tcase_add_test (tcase, a_message_comes_as_it_went);
  tcase_add_test (tcase, what_is_not_right_is_dropped);
  tcase_add_test (tcase, a_short_frame_or_an_odd_payload_is_dropped);
  tcase_add_test (tcase, the_checksum_is_the_one_everybody_uses);
  tcase_add_test (tcase, every_type_has_a_name_and_a_payload);
  tcase_add_test (tcase, only_entries_for_others_pass_by);
  tcase_add_test (tcase, a_view_is_in_order);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
