/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-monitor-ask.h"
#include "cs-monitor-wire.h"

#define TIMEOUT_MS 10000

/* D-Bus has no empty tuple. */
static GVariant *
list_arguments (GVariant *arguments)
{
  GVariantBuilder list;

  g_variant_builder_init (&list, G_VARIANT_TYPE_STRING_ARRAY);
  for (gsize i = 0; i < g_variant_n_children (arguments); i++)
    {
      g_autoptr (GVariant) argument = g_variant_get_child_value (arguments, i);

      g_variant_builder_add_value (&list, argument);
    }
  return g_variant_builder_end (&list);
}

/* A ClusterResourceAsk that calls clusterd from any thread. @uplink is a GWeakRef to the monitor's connection. */
GVariant *
cs_monitor_ask (gpointer uplink,
                const char *method,
                GVariant *arguments,
                GVariant *options,
                GCancellable *cancellable,
                GError **error)
{
  g_autoptr (GDBusConnection) connection = g_weak_ref_get (uplink);
  g_autoptr (GVariant) reply = NULL;
  g_autoptr (GError) problem = NULL;
  GVariant *result;

  cluster_error_quark (); /* registers the D-Bus names of the errors */
  if (connection != NULL)
    reply =
      g_dbus_connection_call_sync (connection, NULL, CS_MONITOR_PATH, CS_MONITOR_INTERFACE, "Ask",
                                   g_variant_new ("(s@as@a{sv})", method, list_arguments (arguments), options),
                                   G_VARIANT_TYPE ("(v)"), G_DBUS_CALL_FLAGS_NONE, TIMEOUT_MS, cancellable, &problem);
  if (reply != NULL)
    {
      g_variant_get (reply, "(v)", &result);
      return result;
    }
  if (g_error_matches (problem, G_IO_ERROR, G_IO_ERROR_TIMED_OUT))
    g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
                         _ ("the cluster service did not answer in time"));
  else if (problem == NULL || (problem->domain != CLUSTER_ERROR && !g_cancellable_is_cancelled (cancellable)))
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY, _ ("the cluster service is not available: %s"),
                 problem != NULL ? problem->message : _ ("not connected"));
  else
    {
      g_dbus_error_strip_remote_error (problem);
      g_propagate_error (error, g_steal_pointer (&problem));
    }
  return NULL;
}
