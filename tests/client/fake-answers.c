/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "fake-answers.h"

/*
 * What a test wants methods to answer, whatever they are asked: it calls org.cluster.Test.Answer with INTERFACE.METHOD and the answer, a tuple; or, for a
 * refusal, the name of the error as a string. An empty one: the call is never answered.
 * org.cluster.Test.LastCall returns the arguments of the last call that got such an answer, as text.
 *
 * @answers: of strings and variants. Returns: whether the call was answered.
 */
gboolean
fake_answers_handle (GHashTable      *answers,
                     GDBusConnection *connection,
                     GDBusMessage    *call)
{
  g_autofree char *method = g_strconcat (g_dbus_message_get_interface (call), ".", g_dbus_message_get_member (call), NULL);
  gboolean is_new = g_str_equal (method, "org.cluster.Test.Answer");
  GVariant *answer = g_hash_table_lookup (answers, method);
  g_autoptr(GDBusMessage) reply = NULL;

  if (!is_new && answer == NULL)
    return FALSE;
  if (!is_new && g_dbus_message_get_body (call) != NULL)
    g_hash_table_insert (answers, g_strdup ("org.cluster.Test.LastCall"),
                         g_variant_ref_sink (g_variant_new ("(@s)", g_variant_new_take_string (g_variant_print (g_dbus_message_get_body (call), FALSE)))));
  if (!is_new && g_variant_is_of_type (answer, G_VARIANT_TYPE_STRING) && *g_variant_get_string (answer, NULL) == '\0')
    return TRUE;
  if (!is_new && g_variant_is_of_type (answer, G_VARIANT_TYPE_STRING))
    reply = g_dbus_message_new_method_error_literal (call, g_variant_get_string (answer, NULL), "the test refuses it");
  else
    reply = g_dbus_message_new_method_reply (call);
  if (is_new)
    {
      char *name;
      GVariant *value;

      g_variant_get (g_dbus_message_get_body (call), "(sv)", &name, &value);
      g_hash_table_insert (answers, name, value);
    }
  else if (g_variant_is_of_type (answer, G_VARIANT_TYPE_TUPLE))
    g_dbus_message_set_body (reply, answer);
  g_dbus_connection_send_message (connection, reply, G_DBUS_SEND_MESSAGE_FLAGS_NONE, NULL, NULL);
  return TRUE;
}
