/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-shell.h"
#include "disk-policy.h"

/* With Reservation=auto, a missing program is only a warning. */
static gboolean
query_support (ClusterResource *resource,
               DiskReservation *reservation,
               gboolean is_required,
               gboolean *is_supported,
               GError **error)
{
  g_autoptr (GError) problem = NULL;

  if (disk_reservation_is_supported (reservation, is_supported, &problem))
    return TRUE;
  if (is_required || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (disk_reservation_get_topology (reservation)->is_multipath)
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _ ("the disk is not reserved, because mpathpersist is missing; install multipath-tools: %s"),
                          problem->message);
  else
    cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                          _ ("the disk is not reserved, because sg_persist is missing; install sg3-utils: %s"),
                          problem->message);
  return TRUE;
}

/*
 * Reserving the disk would lock the other nodes out of its other partitions and volumes. A part of a single-path disk
 * could be used with Reservation=auto in version 0.1, and an upgrade must not keep it from starting. Returns: whether
 * the device may be used without a reservation
 */
static gboolean
accept_part (ClusterResource *resource,
             const DiskTopology *topology,
             const char *device,
             gboolean is_required,
             GError **error)
{
  if (!is_required && !topology->is_multipath)
    {
      g_autofree char *name = cluster_shell_quote (cluster_resource_get_name (resource));
      g_autofree char *message = g_strdup_printf (
        _ ("'%s' is a partition or volume that shares its disk, so it is not reserved and only fencing protects it. "
           "Use a whole disk, or accept this with: cluster resource set %s Reservation=none"),
        device, name);

      cluster_resource_log (resource, G_LOG_LEVEL_WARNING, "%s", message);
      cluster_resource_set_degraded_with_remedy (
        resource, "unreserved", message,
        g_variant_new_parsed ("{'action': <'properties'>, 'settings': <['Reservation=none']>}"));
      return TRUE;
    }
  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
    _ (
      "'%s' is a partition or volume, and only a whole disk can be reserved; set Path to the disk, or rely on fencing alone with: "
      "cluster resource set '%s' Reservation=none"),
    device, cluster_resource_get_name (resource));
  return FALSE;
}

/**
 * disk_policy_choose:
 * @resource: a resource
 * @options: its properties
 * @device: its block device, not a symbolic link
 * @chosen: (out) (transfer full): the reservation to take; not set when the device is used without one
 * @error: %CLUSTER_ERROR_UNSUPPORTED: the device must be reserved and cannot be; or the disk does not answer
 *
 * Applies the Reservation property to a device.
 *
 * Returns: whether the device may be used
 */
gboolean
disk_policy_choose (ClusterResource *resource,
                    const DiskOptions *options,
                    const char *device,
                    DiskReservation **chosen,
                    GError **error)
{
  g_autoptr (DiskReservation) reservation = disk_reservation_new (resource, device, options->check_timeout_ms);
  const DiskTopology *topology = disk_reservation_get_topology (reservation);
  gboolean is_required = g_str_equal (options->reservation, "scsi");
  gboolean is_supported = FALSE;

  if (g_str_equal (options->reservation, "none"))
    return TRUE;
  if (topology->disk == NULL)
    return accept_part (resource, topology, device, is_required, error);
  if (!query_support (resource, reservation, is_required, &is_supported, error))
    return FALSE;
  /* A reservation that a previous owner left must be taken over, or the disk would refuse this node's writes. */
  if (is_supported && topology->is_shared && !disk_reservation_is_in_force (reservation))
    return accept_part (resource, topology, device, is_required, error);
  if (is_supported)
    *chosen = g_steal_pointer (&reservation);
  else if (is_required)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
                 _ ("'%s' does not support SCSI persistent reservations; set Reservation to 'auto' or 'none'"), device);
  return is_supported || !is_required;
}
