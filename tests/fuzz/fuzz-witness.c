/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-witness-record.h"

/* Reads the input as requests to a witness server, and as a record's file. Each resulting record must load again. */

int LLVMFuzzerTestOneInput (const guint8 *data, gsize size);

static void
check_reloads (const CsWitnessRecord *record)
{
  g_autofree char *text = cs_witness_record_format (record), *again = NULL;
  CsWitnessRecord loaded;

  g_assert_true (cs_witness_record_parse (&loaded, text, 1));
  again = cs_witness_record_format (&loaded);
  g_assert_cmpstr (text, ==, again);
}

int
LLVMFuzzerTestOneInput (const guint8 *data, gsize size)
{
  g_autoptr (GInputStream) stream = g_memory_input_stream_new_from_data (data, (gssize) size, NULL);
  g_autofree char *text = g_strndup (size > 0 ? (const char *) data : "", size);
  g_autofree char *checksum = g_compute_checksum_for_string (G_CHECKSUM_SHA256, text, -1);
  g_autofree char *file = g_strconcat (checksum, "\n", text, NULL);
  CsWitnessRecord record = { 0 };
  GVariant *request;

  for (guint i = 0; (request = cs_witness_protocol_read (stream, CS_WITNESS_REQUEST, NULL)) != NULL; i++)
    {
      CsWitnessRecord before = record;

      g_variant_unref (cs_witness_record_reply (&record, cs_witness_record_apply (&record, request, i % 3)));
      g_variant_unref (request);
      for (guint k = 0; k < before.n_blocks; k++)
        g_assert_true (cs_witness_block_covers (&record.blocks[k], &before.blocks[k]));
    }
  check_reloads (&record);
  if (cs_witness_record_parse (&record, file, 1))
    check_reloads (&record);
  return 0;
}
