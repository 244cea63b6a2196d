/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-dictionary-lookup.h"
#include "cs-dictionary.h"
#include "model-check.h"

static const char *const keys[] = { "", "a", "ab", "kind", "message", "eight by", "größe", "a key of some length" };

/* The sizes cover offsets of one, two and four bytes. */
static GVariant *
new_dictionary (GRand *rand)
{
  static const int lengths[] = { 4, 60, 400, 40000 };
  int length_max = lengths[g_rand_int_range (rand, 0, G_N_ELEMENTS (lengths))];
  GVariantBuilder builder;

  g_variant_builder_init (&builder, G_VARIANT_TYPE_VARDICT);
  for (int n = g_rand_int_range (rand, 0, 10); n > 0; n--)
    cs_dictionary_add (&builder, keys[g_rand_int_range (rand, 0, G_N_ELEMENTS (keys))],
                       g_rand_boolean (rand)
                         ? g_variant_new_uint32 (g_rand_int (rand))
                         : g_variant_new_take_string (g_strnfill (g_rand_int_range (rand, 0, length_max), 'a')));
  return g_variant_ref_sink (g_variant_builder_end (&builder));
}

START_TEST (it_finds_what_glib_finds)
{
  g_autoptr(GRand) rand = g_rand_new_with_seed (1);

  for (guint round = 0; round < 2000; round++)
    {
      g_autoptr(GVariant) dictionary = new_dictionary (rand);
      const GVariantType *type = round % 2 == 0 ? NULL : G_VARIANT_TYPE_STRING;

      for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
        {
          g_autoptr(GVariant) found = cs_dictionary_lookup_value (dictionary, keys[i], type);
          g_autoptr(GVariant) expected = g_variant_lookup_value (dictionary, keys[i], type);
          const char *text = NULL, *expected_text = NULL;
          guint32 number = 0, expected_number = 0;

          ck_assert_int_eq (cs_dictionary_lookup (dictionary, keys[i], "&s", &text),
                            g_variant_lookup (dictionary, keys[i], "&s", &expected_text));
          ck_assert_int_eq (cs_dictionary_lookup (dictionary, keys[i], "u", &number),
                            g_variant_lookup (dictionary, keys[i], "u", &expected_number));
          ck_assert (text == expected_text && number == expected_number);
          ck_assert_msg (expected == NULL ? found == NULL : found != NULL && g_variant_equal (found, expected),
                         "round %u, key '%s'", round, keys[i]);
        }
    }
}
END_TEST

/* The sanitizers see a read outside the data. */
START_TEST (damaged_data_is_safe_to_read)
{
  g_autoptr(GRand) rand = g_rand_new_with_seed (2);

  for (guint round = 0; round < 5000; round++)
    {
      g_autoptr(GVariant) whole = new_dictionary (rand), damaged = NULL;
      gsize size = g_variant_get_size (whole);
      guint8 *data = g_memdup2 (g_variant_get_data (whole), size);

      for (guint i = 0; i < 2 && size > 0; i++)
        data[size - 1 - g_rand_int_range (rand, 0, (int) MIN (size, 24))] = g_rand_int (rand);
      damaged = g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE_VARDICT, data, size, FALSE, g_free, data));
      ck_assert (!cs_dictionary_lookup (damaged, "a key that is not there", "u", NULL));
      for (guint i = 0; i < G_N_ELEMENTS (keys); i++)
        cs_dictionary_lookup (damaged, keys[i], "&s", NULL);
    }
}
END_TEST

START_TEST (the_format_must_match_the_value)
{
  g_autoptr(GVariant) dictionary = g_variant_ref_sink (
    g_variant_new_parsed ("{'text': <'hello'>, 'path': <objectpath '/a'>, 'n': <uint32 7>, 'list': <['x', 'y']>}"));
  g_autofree const char **list = NULL;
  const char *text = NULL, *path = NULL;
  guint number = 0;

  ck_assert (!cs_dictionary_lookup (dictionary, "path", "&s", &text));
  ck_assert (!cs_dictionary_lookup (dictionary, "list", "&s", &text));
  ck_assert (!cs_dictionary_lookup (dictionary, "text", "^a&s", &list));
  ck_assert (!cs_dictionary_lookup (dictionary, "text", "u", &number));
  ck_assert (text == NULL && list == NULL && number == 0);
  ck_assert (cs_dictionary_lookup (dictionary, "text", "&s", &text));
  ck_assert (cs_dictionary_lookup (dictionary, "path", "&o", &path));
  ck_assert (cs_dictionary_lookup (dictionary, "n", "u", &number));
  ck_assert (cs_dictionary_lookup (dictionary, "list", "^a&s", &list));
  ck_assert_str_eq (text, "hello");
  ck_assert_str_eq (path, "/a");
  ck_assert_uint_eq (number, 7);
  ck_assert_str_eq (list[1], "y");
}
END_TEST

START_TEST (times_and_flags_are_read_whole)
{
  g_autoptr(GVariant) dictionary = g_variant_ref_sink (
    g_variant_new_parsed ("{'time': <uint64 0x100000002>, 'yes': <true>, 'no': <false>}"));
  gboolean yes = -1, no = -1;
  guint64 time_us = 0;

  ck_assert (cs_dictionary_lookup (dictionary, "time", "t", &time_us));
  ck_assert (cs_dictionary_lookup (dictionary, "yes", "b", &yes));
  ck_assert (cs_dictionary_lookup (dictionary, "no", "b", &no));
  ck_assert_uint_eq (time_us, 0x100000002);
  ck_assert_int_eq (yes, TRUE);
  ck_assert_int_eq (no, FALSE);
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { it_finds_what_glib_finds, damaged_data_is_safe_to_read,
                                 the_format_must_match_the_value, times_and_flags_are_read_whole };

  return model_check_run ("dictionary-lookup", tests, G_N_ELEMENTS (tests));
}
