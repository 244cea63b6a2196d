/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-dictionary-writer.h"
#include "cs-dictionary.h"
#include "model-check.h"

static const char *const keys[] = { "", "a", "7 bytes", "eight by", "größe", "a key of some length" };
static const char *const values[] = { "true",       "uint32 7",        "uint64 8",
                                      "''",         "objectpath '/a'", "()",
                                      "@as []",     "@mv nothing",     "['x', 'y']",
                                      "{'a': 'b'}", "{'a': <<1.5>>}",  "(byte 1, 'a', 2)" };

/* Both writing @reference's entries one by one and copying them must give GLib's bytes. */
static void
assert_same_bytes (CsDictionaryWriter *writer, GVariantBuilder *reference)
{
  g_autoptr(GVariant) expected = g_variant_ref_sink (g_variant_builder_end (reference));
  g_autoptr(GVariant) written = g_variant_ref_sink (cs_dictionary_writer_end (writer)), copied = NULL;
  g_autoptr(GBytes) expected_bytes = g_variant_get_data_as_bytes (expected);
  g_autoptr(GBytes) written_bytes = g_variant_get_data_as_bytes (written), copied_bytes = NULL;

  cs_dictionary_writer_init (writer);
  cs_dictionary_writer_add_all (writer, expected);
  copied = g_variant_ref_sink (cs_dictionary_writer_end (writer));
  copied_bytes = g_variant_get_data_as_bytes (copied);
  ck_assert_str_eq (g_variant_get_type_string (written), "a{sv}");
  ck_assert (g_bytes_equal (written_bytes, expected_bytes));
  ck_assert (g_bytes_equal (copied_bytes, expected_bytes));
}

static void
add_to_both (CsDictionaryWriter *writer, GVariantBuilder *reference, const char *key, GVariant *value)
{
  g_autoptr(GVariant) owned = g_variant_ref_sink (value);

  cs_dictionary_writer_add (writer, key, owned);
  cs_dictionary_add (reference, key, owned);
}

START_TEST (it_writes_what_glib_writes)
{
  g_autoptr(GRand) rand = g_rand_new_with_seed (1);

  for (guint round = 0; round < 1000; round++)
    {
      CsDictionaryWriter writer;
      GVariantBuilder reference;

      cs_dictionary_writer_init (&writer);
      g_variant_builder_init (&reference, G_VARIANT_TYPE_VARDICT);
      for (guint n = round % 25; n > 0; n--)
        {
          const char *key = keys[g_rand_int_range (rand, 0, G_N_ELEMENTS (keys))];

          add_to_both (&writer, &reference, key,
                       g_variant_new_parsed (values[g_rand_int_range (rand, 0, G_N_ELEMENTS (values))], NULL));
        }
      assert_same_bytes (&writer, &reference);
    }
}
END_TEST

START_TEST (offsets_widen_at_the_same_sizes_as_in_glib)
{
  static const gsize limits[] = { G_MAXUINT8, G_MAXUINT16 };

  for (guint i = 0; i < G_N_ELEMENTS (limits); i++)
    for (gsize length = limits[i] - 64; length <= limits[i]; length++)
      {
        CsDictionaryWriter writer;
        GVariantBuilder reference;

        cs_dictionary_writer_init (&writer);
        g_variant_builder_init (&reference, G_VARIANT_TYPE_VARDICT);
        add_to_both (&writer, &reference, "id", g_variant_new_uint64 (1));
        add_to_both (&writer, &reference, "text", g_variant_new_take_string (g_strnfill (length, 'a')));
        assert_same_bytes (&writer, &reference);
      }
}
END_TEST

/* The result is marked as trusted, so damage must not get into it. */
START_TEST (damaged_values_are_written_as_glib_reads_them)
{
  g_autoptr(GVariant) whole = g_variant_ref_sink (g_variant_new_parsed ("{'a': <'text'>, 'b': <['x', 'y']>}"));
  gsize size = g_variant_get_size (whole);

  for (gsize i = 0; i < size; i++)
    {
      guint8 *data = g_memdup2 (g_variant_get_data (whole), size);
      g_autoptr(GVariant) damaged = NULL, normal = NULL;
      CsDictionaryWriter writer;
      GVariantBuilder reference;

      data[i] = 0xff;
      damaged = g_variant_ref_sink (g_variant_new_from_data (G_VARIANT_TYPE_VARDICT, data, size, FALSE, g_free, data));
      cs_dictionary_writer_init (&writer);
      cs_dictionary_writer_add (&writer, "nested", damaged);
      cs_dictionary_writer_add_all (&writer, damaged);
      normal = g_variant_get_normal_form (damaged);
      g_variant_builder_init (&reference, G_VARIANT_TYPE_VARDICT);
      cs_dictionary_add (&reference, "nested", normal);
      cs_dictionary_add_all (&reference, normal);
      assert_same_bytes (&writer, &reference);
    }
}
END_TEST

int
main (void)
{
  const TTest *const tests[] = { it_writes_what_glib_writes, offsets_widen_at_the_same_sizes_as_in_glib,
                                 damaged_values_are_written_as_glib_reads_them };

  return model_check_run ("dictionary-writer", tests, G_N_ELEMENTS (tests));
}
