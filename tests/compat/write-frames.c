/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <stdio.h>

#include "cs-message.h"

/*
 * Prints one frame of every message type and protocol level: type, level, payload and the frame in base64, separated by
 * tabs. record.py compiles this against the sources of a release, and test-frames.c reads the result.
 */

/* A value of @type in which no two numbers are the same. */
static GVariant *
make_value (const GVariantType *type, guint *counter)
{
  GVariantBuilder builder;

  if (g_variant_type_is_variant (type))
    return g_variant_new_variant (make_value (G_VARIANT_TYPE_UINT32, counter));
  if (g_variant_type_equal (type, G_VARIANT_TYPE_BOOLEAN))
    return g_variant_new_boolean (TRUE);
  if (g_variant_type_is_basic (type))
    {
      gboolean is_text = g_variant_type_equal (type, G_VARIANT_TYPE_STRING);
      g_autofree char *text = g_strdup_printf (is_text ? "'text %u'" : "%u", ++*counter);

      return g_variant_parse (type, text, NULL, NULL, NULL);
    }

  g_variant_builder_init (&builder, type);
  if (g_variant_type_is_array (type))
    for (guint i = 0; i < 2; i++)
      g_variant_builder_add_value (&builder, make_value (g_variant_type_element (type), counter));
  else
    for (const GVariantType *item = g_variant_type_first (type); item != NULL; item = g_variant_type_next (item))
      g_variant_builder_add_value (&builder, make_value (item, counter));
  return g_variant_builder_end (&builder);
}

static void
print_frame (CsMessageType type, guint level)
{
  guint counter = 0;
  GVariant *payload = make_value (G_VARIANT_TYPE (cs_message_type_get_payload (type)), &counter);
  g_autoptr (CsMessage) message = cs_message_new (type, 7, 9, payload);
  g_autofree char *text = g_variant_print (message->payload, TRUE);
  g_autoptr (GBytes) frame = NULL;
  g_autofree char *encoded = NULL;

  message->level = level;
  message->incarnation = 5;
  message->epoch = 6;
  message->sequence = 8;
  frame = cs_message_to_frame (message, 0x0123456789abcdef);
  encoded = g_base64_encode (g_bytes_get_data (frame, NULL), g_bytes_get_size (frame));
  printf ("%s\t%u\t%s\t%s\n", cs_message_type_to_string (type), level, text, encoded);
}

int
main (void)
{
  for (guint level = 1; level <= CS_MESSAGE_LEVEL; level++)
    for (guint type = 1; type <= G_MAXUINT8; type++)
      if (cs_message_type_get_payload (type) != NULL)
        print_frame (type, level);
  return 0;
}
