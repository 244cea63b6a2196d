/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <check.h>
#include <stdlib.h>
#include <string.h>

#include "cs-bundle.h"
#include "cs-driver.h"
#include "cs-send-window.h"

/* Frames in pieces, and back; pieces that get lost; and how many may be under way. */

static GBytes *
make_frame (gsize size)
{
  guint8 *data = g_malloc (size);

  for (gsize i = 0; i < size; i++)
    data[i] = (guint8) (i * 31 + i / 251 + size);
  return g_bytes_new_take (data, size);
}

/* (element-type GBytes): the messages a frame becomes. */
static GPtrArray *
cut_up (GBytes  *frame,
        guint32  number)
{
  GPtrArray *messages = g_ptr_array_new_with_free_func ((GDestroyNotify) g_bytes_unref);

  for (gsize offset = 0; offset < g_bytes_get_size (frame);)
    {
      GByteArray *message = g_byte_array_new ();
      CsPiece piece;

      offset = cs_piece_cut (frame, number, offset, &piece);
      g_byte_array_append (message, piece.header, sizeof (piece.header));
      g_byte_array_append (message, piece.data, piece.length);
      ck_assert_uint_le (message->len, 60 * 1024);
      g_ptr_array_add (messages, g_byte_array_free_to_bytes (message));
    }
  return messages;
}

static GBytes *
put (CsPieces  *pieces,
     guint32    sender,
     GPtrArray *messages,
     guint      i,
     GError   **error)
{
  gsize size;
  const guint8 *data = g_bytes_get_data (messages->pdata[i], &size);

  return cs_pieces_add (pieces, sender, data, size, error);
}

static const gsize sizes[] = {
  1, 56, CS_PIECE_DATA_MAX - 1, CS_PIECE_DATA_MAX, CS_PIECE_DATA_MAX + 1, 2 * CS_PIECE_DATA_MAX, 1000000, CS_DRIVER_FRAME_MAX,
};

START_TEST (a_frame_comes_out_as_it_went_in)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (CS_DRIVER_FRAME_MAX);
  g_autoptr(GBytes) frame = make_frame (sizes[_i]);
  g_autoptr(GPtrArray) messages = cut_up (frame, 7);
  g_autoptr(GBytes) whole = NULL;

  ck_assert_uint_eq (messages->len, (sizes[_i] + CS_PIECE_DATA_MAX - 1) / CS_PIECE_DATA_MAX);
  for (guint i = 0; i < messages->len; i++)
    {
      g_autoptr(GError) error = NULL;

      ck_assert_ptr_null (whole);
      whole = put (pieces, 1, messages, i, &error);
      ck_assert_ptr_null (error);
    }
  ck_assert (g_bytes_equal (whole, frame));
}
END_TEST

START_TEST (senders_do_not_disturb_each_other)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (CS_DRIVER_FRAME_MAX);
  g_autoptr(GBytes) one = make_frame (200000), two = make_frame (200001);
  g_autoptr(GPtrArray) of_one = cut_up (one, 1), of_two = cut_up (two, 1);

  for (guint i = 0; i < of_one->len; i++)
    {
      g_autoptr(GBytes) from_one = put (pieces, 1, of_one, i, NULL);
      g_autoptr(GBytes) from_two = put (pieces, 2, of_two, i, NULL);

      ck_assert_int_eq (from_one != NULL, i == of_one->len - 1);
      ck_assert_int_eq (from_two != NULL, i == of_one->len - 1);
      if (from_one != NULL)
        ck_assert (g_bytes_equal (from_one, one) && g_bytes_equal (from_two, two));
    }
}
END_TEST

/* Whichever piece is lost: that frame is not there, and the next is. */
START_TEST (a_lost_piece_costs_one_frame)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (CS_DRIVER_FRAME_MAX);
  g_autoptr(GBytes) frame = make_frame (300000), next = make_frame (100000);
  g_autoptr(GPtrArray) messages = cut_up (frame, 1), more = cut_up (next, 2);
  g_autoptr(GBytes) whole = NULL;
  guint errors = 0;

  for (guint i = 0; i < messages->len; i++)
    {
      g_autoptr(GError) error = NULL;

      if (i == (guint) _i)
        continue;
      ck_assert_ptr_null (put (pieces, 1, messages, i, &error));
      if (error != NULL)
        {
          ck_assert (g_error_matches (error, G_IO_ERROR, G_IO_ERROR_PARTIAL_INPUT));
          errors++;
        }
    }
  /* Nothing behind the last would tell, and nothing at all was heard before the first. */
  ck_assert_int_eq (errors > 0, _i > 0 && (guint) _i < messages->len - 1);
  for (guint i = 0; i < more->len; i++)
    whole = put (pieces, 1, more, i, NULL);
  ck_assert (g_bytes_equal (whole, next));
}
END_TEST

/* It may have been in the middle of something when it came: that is no fault. */
START_TEST (a_sender_that_left_begins_anew)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (CS_DRIVER_FRAME_MAX);
  g_autoptr(GBytes) frame = make_frame (100000);
  g_autoptr(GPtrArray) messages = cut_up (frame, 1);
  g_autoptr(GError) error = NULL;

  ck_assert_ptr_null (put (pieces, 1, messages, 0, NULL));
  cs_pieces_forget (pieces, 1);
  ck_assert_ptr_null (put (pieces, 1, messages, 1, &error));
  ck_assert_ptr_null (error);
}
END_TEST

START_TEST (what_is_no_piece_is_refused)
{
  g_autoptr(CsPieces) pieces = cs_pieces_new (100000);
  g_autoptr(GBytes) frame = make_frame (100), large = make_frame (100001);
  g_autoptr(GPtrArray) messages = cut_up (frame, 1), too_large = cut_up (large, 1);
  g_autofree guint8 *bad = g_memdup2 (g_bytes_get_data (messages->pdata[0], NULL), 116);

  for (gsize length = 0; length <= CS_PIECE_HEADER_SIZE; length++)
    ck_assert_ptr_null (cs_pieces_add (pieces, 1, bad, length, NULL));
  /* The magic, the size, the offset. */
  for (guint i = 0; i < CS_PIECE_HEADER_SIZE; i++)
    {
      if (i / 4 == 1)
        continue;
      bad[i] ^= 0x40;
      ck_assert_ptr_null (cs_pieces_add (pieces, 1, bad, 116, NULL));
      bad[i] ^= 0x40;
    }
  ck_assert_ptr_null (put (pieces, 1, too_large, 0, NULL));
}
END_TEST

typedef struct
{
  CsSent answer;
  guint n_sent;
  guint n_tries;
  gsize last_offset;
} Wire;

static CsSent
send_cb (const CsPiece *piece,
         gpointer       user_data)
{
  Wire *wire = user_data;

  wire->n_tries++;
  if (wire->answer == CS_SENT)
    wire->n_sent++;
  return wire->answer;
}

START_TEST (no_more_is_under_way_than_may_be)
{
  g_autoptr(CsSendWindow) window = cs_send_window_new ();
  Wire wire = { CS_SENT };
  guint in_bytes = CS_WINDOW_BYTES / CS_PIECE_DATA_MAX + 1;

  cs_send_window_set_frame (window, make_frame (CS_DRIVER_FRAME_MAX));
  ck_assert_int_eq (cs_send_window_flush (window, 10, send_cb, &wire), CS_SENT_LATER);
  ck_assert_uint_eq (wire.n_sent, in_bytes);
  ck_assert_int_eq (cs_send_window_get_deadline (window), G_MAXINT64);
  ck_assert_int_eq (cs_send_window_get_oldest (window), 10);
  ck_assert_uint_eq (cs_send_window_came_back (window, 1, 0), 0);
  ck_assert_int_eq (cs_send_window_flush (window, 20, send_cb, &wire), CS_SENT_LATER);
  ck_assert_uint_eq (wire.n_sent, in_bytes + 1);
}
END_TEST

START_TEST (many_small_frames_are_under_way_at_once)
{
  g_autoptr(CsSendWindow) window = cs_send_window_new ();
  Wire wire = { CS_SENT };
  guint n = 0;

  do
    {
      cs_send_window_set_frame (window, make_frame (100));
      n++;
    }
  while (cs_send_window_flush (window, 0, send_cb, &wire) == CS_SENT);
  ck_assert_uint_eq (wire.n_sent, CS_WINDOW_PIECES);
  ck_assert_uint_eq (n, CS_WINDOW_PIECES + 1);
  /* All but the last but one came back. */
  ck_assert_uint_eq (cs_send_window_came_back (window, CS_WINDOW_PIECES - 2, 0), CS_WINDOW_PIECES - 3);
  ck_assert_uint_eq (cs_send_window_came_back (window, CS_WINDOW_PIECES - 1, 0), 0);
  ck_assert_uint_eq (cs_send_window_came_back (window, 1, 0), 0);
  ck_assert_int_eq (cs_send_window_flush (window, 0, send_cb, &wire), CS_SENT);
  ck_assert (!cs_send_window_is_empty (window));
  ck_assert_uint_eq (cs_send_window_came_back (window, n, 0), 1);
  ck_assert (cs_send_window_is_empty (window));
  ck_assert_int_eq (cs_send_window_get_oldest (window), G_MAXINT64);
}
END_TEST

START_TEST (what_is_not_taken_is_tried_again_ever_later)
{
  g_autoptr(CsSendWindow) window = cs_send_window_new ();
  Wire wire = { CS_SENT_LATER };
  gint64 now = 1000, wait = 0;

  cs_send_window_set_frame (window, make_frame (100));
  for (guint i = 0; i < 10; i++)
    {
      gint64 before = wait;

      ck_assert_int_eq (cs_send_window_flush (window, now, send_cb, &wire), CS_SENT_LATER);
      wait = cs_send_window_get_deadline (window) - now;
      ck_assert_int_ge (wait, MAX (before, CS_BACK_OFF_MIN_US));
      ck_assert_int_le (wait, CS_BACK_OFF_MAX_US);
      ck_assert_int_eq (cs_send_window_flush (window, now + wait - 1, send_cb, &wire), CS_SENT_LATER);
      ck_assert_uint_eq (wire.n_tries, i + 1);
      now += wait;
    }
  ck_assert_int_eq (wait, CS_BACK_OFF_MAX_US);
  wire.answer = CS_SENT;
  ck_assert_int_eq (cs_send_window_flush (window, now, send_cb, &wire), CS_SENT);
  ck_assert (cs_send_window_is_free (window));
  wire.answer = CS_SENT_BROKEN;
  cs_send_window_set_frame (window, make_frame (100));
  ck_assert_int_eq (cs_send_window_flush (window, now, send_cb, &wire), CS_SENT_BROKEN);
}
END_TEST

START_TEST (small_frames_go_together_and_keep_their_order)
{
  static const gsize waiting[] = { 1, 56, 700, CS_PIECE_DATA_MAX, 30000, 30001, 30002 };
  static const guint left[] = { 4, 3, 1, 0 };
  GQueue in = G_QUEUE_INIT, out = G_QUEUE_INIT;

  for (guint i = 0; i < G_N_ELEMENTS (waiting); i++)
    g_queue_push_tail (&in, make_frame (waiting[i]));
  for (guint i = 0; i < G_N_ELEMENTS (left); i++)
    {
      g_autoptr(GBytes) bundle = cs_bundle_pack (&in);

      ck_assert_uint_eq (in.length, left[i]);
      ck_assert (cs_bundle_unpack (bundle, &out));
    }
  ck_assert_ptr_null (cs_bundle_pack (&in));
  ck_assert_uint_eq (out.length, G_N_ELEMENTS (waiting));
  for (guint i = 0; i < G_N_ELEMENTS (waiting); i++)
    {
      g_autoptr(GBytes) expected = make_frame (waiting[i]);
      g_autoptr(GBytes) frame = g_queue_pop_head (&out);

      ck_assert (g_bytes_equal (frame, expected));
    }
}
END_TEST

START_TEST (a_bundle_that_is_cut_short_is_noticed)
{
  static const char whole[] = "CLB1\1\0\0\0x\2\0\0\0yz";
  g_autoptr(GBytes) bundle = g_bytes_new (whole, sizeof whole - 1 - _i);
  GQueue out = G_QUEUE_INIT;

  ck_assert_int_eq (cs_bundle_unpack (bundle, &out), _i == 0);
  ck_assert_uint_eq (out.length, _i == 0 ? 2 : 1);
  g_queue_clear_full (&out, (GDestroyNotify) g_bytes_unref);
}
END_TEST

int
main (void)
{
  Suite *suite = suite_create ("pieces");
  TCase *tcase = tcase_create ("pieces");
  SRunner *runner;
  int failed;

  tcase_add_loop_test (tcase, a_frame_comes_out_as_it_went_in, 0, G_N_ELEMENTS (sizes));
  tcase_add_test (tcase, senders_do_not_disturb_each_other);
  tcase_add_loop_test (tcase, a_lost_piece_costs_one_frame, 0, 5);
  tcase_add_test (tcase, a_sender_that_left_begins_anew);
  tcase_add_test (tcase, what_is_no_piece_is_refused);
  tcase_add_test (tcase, no_more_is_under_way_than_may_be);
  tcase_add_test (tcase, many_small_frames_are_under_way_at_once);
  tcase_add_test (tcase, what_is_not_taken_is_tried_again_ever_later);
  tcase_add_test (tcase, small_frames_go_together_and_keep_their_order);
  tcase_add_loop_test (tcase, a_bundle_that_is_cut_short_is_noticed, 0, 6);
  suite_add_tcase (suite, tcase);
  runner = srunner_create (suite);
  srunner_run_all (runner, CK_NORMAL);
  failed = srunner_ntests_failed (runner);
  srunner_free (runner);
  return failed == 0 ? EXIT_SUCCESS : EXIT_FAILURE;
}
