/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gio.h>

/* Linked into the monitor with --wrap, to make it answer GetProtocol with EARLIER_VERSION. */

void send_reply (GDBusMethodInvocation *invocation,
                 GVariant *reply) __asm__ ("__real_g_dbus_method_invocation_return_value");
void change_reply (GDBusMethodInvocation *invocation,
                   GVariant *reply) __asm__ ("__wrap_g_dbus_method_invocation_return_value");

void
change_reply (GDBusMethodInvocation *invocation, GVariant *reply)
{
  if (!g_str_equal (g_dbus_method_invocation_get_method_name (invocation), "GetProtocol"))
    {
      send_reply (invocation, reply);
      return;
    }
  g_variant_unref (reply);
  if (EARLIER_VERSION == 0)
    g_dbus_method_invocation_return_error_literal (invocation, G_DBUS_ERROR, G_DBUS_ERROR_UNKNOWN_METHOD, "unknown");
  else
    send_reply (invocation, g_variant_new ("(u)", EARLIER_VERSION));
}
