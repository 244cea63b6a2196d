/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-interface-info.h"
#include "cs-invocation.h"

struct CsInvocation
{
  CsChannel *channel;
  GDBusMessage *call;
};

static gboolean
expects_reply (CsInvocation *self)
{
  return (g_dbus_message_get_flags (self->call) & G_DBUS_MESSAGE_FLAGS_NO_REPLY_EXPECTED) == 0;
}

static void
invocation_free (CsInvocation *self)
{
  g_object_unref (self->channel);
  g_object_unref (self->call);
  g_free (self);
}

static gboolean
check_call (GDBusMessage *call, GError **error)
{
  GDBusMethodInfo *method = g_dbus_interface_info_lookup_method (
    (GDBusInterfaceInfo *) &org_cluster_resource_monitor_interface, g_dbus_message_get_member (call));
  g_autoptr(GString) expected = g_string_new (NULL);

  if (method == NULL)
    {
      g_set_error_literal (error, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, _("unknown method"));
      return FALSE;
    }
  for (GDBusArgInfo **argument = method->in_args; argument != NULL && *argument != NULL; argument++)
    g_string_append (expected, (*argument)->signature);
  if (g_str_equal (expected->str, g_dbus_message_get_signature (call)))
    return TRUE;
  g_set_error (error, G_DBUS_ERROR, G_DBUS_ERROR_INVALID_ARGS,
               _("rejected a message of type '%s'; expected '%s'"), g_dbus_message_get_signature (call),
                  expected->str);
  return FALSE;
}

/* Returns: (nullable): %NULL if @call does not match org.cluster.ResourceMonitor; the peer then gets an error */
CsInvocation *
cs_invocation_accept (CsChannel *channel, GDBusMessage *call)
{
  CsInvocation *self = g_new0 (CsInvocation, 1);
  g_autoptr(GError) error = NULL;

  self->channel = g_object_ref (channel);
  self->call = g_object_ref (call);
  if (check_call (call, &error))
    return self;
  cs_invocation_return_error (self, error);
  return NULL;
}

CsChannel *
cs_invocation_get_channel (CsInvocation *self)
{
  return self->channel;
}

const char *
cs_invocation_get_method (CsInvocation *self)
{
  return g_dbus_message_get_member (self->call);
}

/* Returns: (transfer none) (nullable): %NULL if the method has no arguments */
GVariant *
cs_invocation_get_parameters (CsInvocation *self)
{
  return g_dbus_message_get_body (self->call);
}

/* @result is a tuple or %NULL. A floating reference is consumed. */
void
cs_invocation_return (CsInvocation *self, GVariant *result)
{
  cs_invocation_return_with_descriptors (self, result, NULL);
}

void
cs_invocation_return_with_descriptors (CsInvocation *self, GVariant *result, GUnixFDList *descriptors)
{
  g_autoptr(GVariant) owned = result != NULL ? g_variant_ref_sink (result) : NULL;
  g_autoptr(GError) error = NULL;

  if (expects_reply (self))
    {
      g_autoptr(GDBusMessage) reply = g_dbus_message_new_method_reply (self->call);

      g_dbus_message_set_body (reply, owned);
      g_dbus_message_set_unix_fd_list (reply, descriptors);
      cs_channel_send (self->channel, reply, &error);
    }
  if (error != NULL)
    cs_invocation_return_error (self, error);
  else
    invocation_free (self);
}

void
cs_invocation_return_error (CsInvocation *self, const GError *error)
{
  if (expects_reply (self))
    {
      g_autofree char *name = g_dbus_error_encode_gerror (error);
      g_autofree char *text = g_utf8_make_valid (error->message, -1);
      g_autoptr(GDBusMessage) reply = g_dbus_message_new_method_error_literal (self->call, name, text);

      cs_channel_send (self->channel, reply, NULL);
    }
  invocation_free (self);
}

/* For a method of the interface that this side does not serve. */
void
cs_invocation_return_unknown (CsInvocation *self)
{
  g_autoptr(GError) error = g_error_new_literal (G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, _("unknown method"));

  cs_invocation_return_error (self, error);
}
