/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-error.h"

static const GDBusErrorEntry entries[] = {
  { CLUSTER_ERROR_NOT_FOUND, "org.cluster.Error.NotFound" },
  { CLUSTER_ERROR_EXISTS, "org.cluster.Error.Exists" },
  { CLUSTER_ERROR_INVALID_ARGUMENT, "org.cluster.Error.InvalidArgument" },
  { CLUSTER_ERROR_INVALID_STATE, "org.cluster.Error.InvalidState" },
  { CLUSTER_ERROR_INVALID_NAME, "org.cluster.Error.InvalidName" },
  { CLUSTER_ERROR_NOT_AUTHORIZED, "org.cluster.Error.NotAuthorized" },
  { CLUSTER_ERROR_NO_QUORUM, "org.cluster.Error.NoQuorum" },
  { CLUSTER_ERROR_NOT_POSSIBLE_OWNER, "org.cluster.Error.NotPossibleOwner" },
  { CLUSTER_ERROR_DEPENDENCY_CYCLE, "org.cluster.Error.DependencyCycle" },
  { CLUSTER_ERROR_DEPENDENCY_MISSING, "org.cluster.Error.DependencyMissing" },
  { CLUSTER_ERROR_DEPENDENT_EXISTS, "org.cluster.Error.DependentExists" },
  { CLUSTER_ERROR_DIFFERENT_GROUP, "org.cluster.Error.DifferentGroup" },
  { CLUSTER_ERROR_NOT_EMPTY, "org.cluster.Error.NotEmpty" },
  { CLUSTER_ERROR_CORE_OBJECT, "org.cluster.Error.CoreObject" },
  { CLUSTER_ERROR_CONFLICT, "org.cluster.Error.Conflict" },
  { CLUSTER_ERROR_BUSY, "org.cluster.Error.Busy" },
  { CLUSTER_ERROR_TIMED_OUT, "org.cluster.Error.TimedOut" },
  { CLUSTER_ERROR_IN_DOUBT, "org.cluster.Error.InDoubt" },
  { CLUSTER_ERROR_NOT_COMMITTED, "org.cluster.Error.NotCommitted" },
  { CLUSTER_ERROR_RESYNC, "org.cluster.Error.Resync" },
  { CLUSTER_ERROR_WOULD_LOSE_QUORUM, "org.cluster.Error.WouldLoseQuorum" },
  { CLUSTER_ERROR_NODE_DOWN, "org.cluster.Error.NodeDown" },
  { CLUSTER_ERROR_MODULE_FAILED, "org.cluster.Error.ModuleFailed" },
  { CLUSTER_ERROR_STORAGE_FULL, "org.cluster.Error.StorageFull" },
  { CLUSTER_ERROR_INCOMPATIBLE, "org.cluster.Error.Incompatible" },
  { CLUSTER_ERROR_CONFIRMATION_NEEDED, "org.cluster.Error.ConfirmationNeeded" },
  { CLUSTER_ERROR_UNSUPPORTED, "org.cluster.Error.Unsupported" },
  { CLUSTER_ERROR_NOT_READY, "org.cluster.Error.NotReady" },
  { CLUSTER_ERROR_FAILED, "org.cluster.Error.Failed" },
};

/**
 * cluster_error_quark:
 *
 * Returns: the #CLUSTER_ERROR domain; the first call registers the D-Bus error names with GDBus
 */
GQuark
cluster_error_quark (void)
{
  static gsize quark = 0;

  g_dbus_error_register_error_domain ("cluster-error-quark", &quark, entries, G_N_ELEMENTS (entries));
  return (GQuark) quark;
}

/**
 * cluster_error_get_name:
 * @code: a code of #CLUSTER_ERROR
 *
 * Returns: (transfer none): the D-Bus error name of the code, `org.cluster.Error.…`
 */
const char *
cluster_error_get_name (ClusterError code)
{
  g_return_val_if_fail (code < G_N_ELEMENTS (entries), NULL);
  return entries[code].dbus_error_name;
}
