/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-duration.h"
#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "vm-private.h"

/* After a clean shutdown, somebody may be copying the guest's disks. The resource stays online, so no other node starts
 * the guest, and the hook admits "virsh start" on this one. */

/* The guest has just been seen running, so a later shutdown is not the work of an earlier maintenance. */
void
vm_rest_note_running (VmGuest *self)
{
  self->known_maintenance_s = g_atomic_int_get (&self->resource->maintained_until_s);
}

/* Whether there was a maintenance since the guest was last seen running. */
static gboolean
was_maintained (VmGuest *self)
{
  int until_s = g_atomic_int_get (&self->resource->maintained_until_s);

  return until_s == G_MAXINT || until_s != self->known_maintenance_s;
}

/* Whether a guest that is off for @reason, a virDomainShutoffReason, is left alone. */
gboolean
vm_rest_applies (VmGuest *self, int reason)
{
  if (g_atomic_int_get (&self->is_stop_forced) || g_atomic_int_get (&self->is_stopping) || was_maintained (self))
    return FALSE;
  /* A start by hand may fail, and a restarted libvirtd has forgotten the reason. */
  if (reason == VIR_DOMAIN_SHUTOFF_FAILED || reason == VIR_DOMAIN_SHUTOFF_UNKNOWN
      || reason == VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT)
    return self->health.resting_since != 0;
  return reason == VIR_DOMAIN_SHUTOFF_SHUTDOWN || reason == VIR_DOMAIN_SHUTOFF_SAVED;
}

static char *
describe_rest (VmGuest *self)
{
  g_autofree char *grace =
    cluster_duration_format_spaced (cluster_resource_get_integer (self->resource, "StopGraceMs"));

  if (!cluster_resource_is_set (self->resource, "StopGraceMs"))
    return g_strdup (_ ("The guest was shut down outside the cluster, and stays off until you start it"));
  return g_strdup_printf (
    _ ("The guest was shut down outside the cluster, and is started again after %s (StopGraceMs)"), grace);
}

/* The health check of such a guest. Returns: FALSE if it could not be started when its time was over */
gboolean
vm_rest_continue (VmGuest *self, GError **error)
{
  gint64 grace_us = cluster_resource_get_integer (self->resource, "StopGraceMs") * G_TIME_SPAN_MILLISECOND;
  g_autofree char *message = describe_rest (self);
  gint64 now = g_get_monotonic_time ();

  if (self->health.resting_since == 0)
    {
      self->health = (VmHealth){ .resting_since = now };
      cluster_resource_log (self->resource, G_LOG_LEVEL_MESSAGE, "%s", message);
    }
  cluster_resource_set_restarting (self->resource, TRUE);
  if (cluster_resource_is_set (self->resource, "StopGraceMs") && now - self->health.resting_since >= grace_us)
    return vm_rest_start (self, error);
  cluster_resource_set_degraded (self->resource, "outage", message, "start");
  vm_admission_set (self, VM_ADMIT_START, NULL);
  /* A concurrent terminate may have finished before that. */
  if (cluster_resource_is_cancelled (self->resource))
    vm_terminate (self->resource);
  return TRUE;
}

/* The guest runs. If it was started by hand, its disks have not been compared with those of other guests. */
void
vm_rest_end (VmGuest *self)
{
  if (self->health.resting_since == 0)
    return;
  self->health.resting_since = 0;
  vm_admission_set (self, VM_ADMIT_NOTHING, NULL);
  vm_node_note_disk_change ();
}

/* Boots the guest now. If that does not work, the resource has failed. */
gboolean
vm_rest_start (VmGuest *self, GError **error)
{
  g_autoptr (GError) problem = NULL;
  gboolean is_started;

  if (self->health.resting_since == 0 || g_atomic_int_get (&self->is_stopping))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE,
                           _ ("The resource is not waiting for a start on this node"));
      return FALSE;
    }
  vm_keeper_stop (self);
  vm_rest_end (self);
  is_started = vm_online (self->resource, &problem) == CLUSTER_RESOURCE_DONE;
  /* The monitor repeats a concurrent terminate only after its own call of online. */
  if (cluster_resource_is_cancelled (self->resource))
    vm_terminate (self->resource);
  if (is_started)
    {
      cluster_resource_set_degraded (self->resource, "outage", NULL, NULL);
      return TRUE;
    }
  cluster_resource_signal_failure (self->resource, "%s", problem->message);
  g_propagate_error (error, g_steal_pointer (&problem));
  return FALSE;
}
