/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-fault.h"

typedef enum
{
  DOMAIN_DBUS,
  DOMAIN_IO,
} FaultDomain;

/* What GDBus and the bus itself say, in the words of the contract. */
static const struct
{
  FaultDomain domain;
  int code;
  ClusterError becomes;
  gboolean lost;          /* the request may have been carried out all the same */
  const char *text;       /* instead of the message; NULL keeps that */
} faults[] = {
  { DOMAIN_DBUS, G_DBUS_ERROR_SERVICE_UNKNOWN, CLUSTER_ERROR_NOT_READY, FALSE,
    N_("The cluster service is not running. To start it, run: systemctl start clusterd") },
  { DOMAIN_DBUS, G_DBUS_ERROR_NAME_HAS_NO_OWNER, CLUSTER_ERROR_NOT_READY, FALSE,
    N_("The cluster service is not running. To start it, run: systemctl start clusterd") },
  { DOMAIN_DBUS, G_DBUS_ERROR_NO_REPLY, CLUSTER_ERROR_TIMED_OUT, TRUE,
    N_("The cluster service did not respond. Try again, or check its log with: journalctl -u clusterd") },
  { DOMAIN_DBUS, G_DBUS_ERROR_TIMEOUT, CLUSTER_ERROR_TIMED_OUT, TRUE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_TIMED_OUT, CLUSTER_ERROR_TIMED_OUT, TRUE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_DISCONNECTED, CLUSTER_ERROR_NOT_READY, TRUE,
    N_("The connection to the bus is closed. Reconnect to the cluster") },
  { DOMAIN_DBUS, G_DBUS_ERROR_ACCESS_DENIED, CLUSTER_ERROR_NOT_AUTHORIZED, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_AUTH_FAILED, CLUSTER_ERROR_NOT_AUTHORIZED, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_UNKNOWN_OBJECT, CLUSTER_ERROR_NOT_FOUND, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_UNKNOWN_METHOD, CLUSTER_ERROR_UNSUPPORTED, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_UNKNOWN_INTERFACE, CLUSTER_ERROR_UNSUPPORTED, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_INVALID_ARGS, CLUSTER_ERROR_INVALID_ARGUMENT, FALSE, NULL },
  { DOMAIN_DBUS, G_DBUS_ERROR_LIMITS_EXCEEDED, CLUSTER_ERROR_BUSY, FALSE, NULL },
  { DOMAIN_IO, G_IO_ERROR_TIMED_OUT, CLUSTER_ERROR_TIMED_OUT, TRUE,
    N_("The request to the cluster service timed out. Try again, or check its log with: journalctl -u clusterd") },
  { DOMAIN_IO, G_IO_ERROR_INVALID_ARGUMENT, CLUSTER_ERROR_INCOMPATIBLE, TRUE, NULL },
  { DOMAIN_IO, G_IO_ERROR_CLOSED, CLUSTER_ERROR_NOT_READY, TRUE,
    N_("The connection to the bus is closed. Reconnect to the cluster") },
};

/*
 * cluster_fault_translate:
 * @error: (transfer full): as GDBus gave it
 * @kind: what the call does
 *
 * Errors of the service lose the prefix that GDBus puts before their message; those of the bus become the nearest of #CLUSTER_ERROR. A changing call
 * whose answer was lost is #CLUSTER_ERROR_IN_DOUBT. Cancellation stays what it is.
 *
 * Returns: (transfer full): the error for the caller
 */
GError *
cluster_fault_translate (GError          *error,
                         ClusterCallKind  kind)
{
  g_autoptr(GError) owned = error;

  g_dbus_error_strip_remote_error (owned);
  if (owned->domain == CLUSTER_ERROR || g_error_matches (owned, G_IO_ERROR, G_IO_ERROR_CANCELLED))
    return g_steal_pointer (&owned);

  for (guint i = 0; i < G_N_ELEMENTS (faults); i++)
    {
      GQuark domain = faults[i].domain == DOMAIN_DBUS ? G_DBUS_ERROR : G_IO_ERROR;

      if (!g_error_matches (owned, domain, faults[i].code))
        continue;
      if (faults[i].lost && kind == CLUSTER_CALL_CHANGES)
        return g_error_new (CLUSTER_ERROR, CLUSTER_ERROR_IN_DOUBT,
                            _("No reply was received (%s), so the change may or may not have been made. Check the "
                              "result before you repeat it"),
                            owned->message);
      return g_error_new_literal (CLUSTER_ERROR, faults[i].becomes,
                                  faults[i].text != NULL ? _(faults[i].text) : owned->message);
    }
  return g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_FAILED, owned->message);
}

/*
 * cluster_fault_new:
 * @bus_name: name of an error on the bus, as a job's result carries it; may be empty
 *
 * Returns: (transfer full): the error of that name, #CLUSTER_ERROR_FAILED when it has none that this library knows
 */
GError *
cluster_fault_new (const char *bus_name,
                   const char *message)
{
  g_autoptr(GError) error = NULL;

  if (!g_dbus_is_interface_name (bus_name))
    return g_error_new_literal (CLUSTER_ERROR, CLUSTER_ERROR_FAILED, message);

  /* The names are known to GDBus once the quark has been asked for. */
  (void) CLUSTER_ERROR;
  error = g_dbus_error_new_for_dbus_error (bus_name, message);
  return cluster_fault_translate (g_steal_pointer (&error), CLUSTER_CALL_READS);
}
