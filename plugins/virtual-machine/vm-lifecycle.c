/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-private.h"
#include "vm-disks.h"

#define POLL_US (100 * G_TIME_SPAN_MILLISECOND)
/* A guest that is still booting misses the power button. */
#define SHUTDOWN_REPEAT_US (5 * G_TIME_SPAN_SECOND)

typedef struct
{
  virDomain *domain; /* (nullable) */
  int state;         /* VIR_DOMAIN_SHUTOFF if the guest does not exist here, VIR_DOMAIN_NOSTATE if that is unknown */
  int reason;
  GError *error; /* set with VIR_DOMAIN_NOSTATE */
} Status;

static void
status_clear (Status *status)
{
  g_clear_pointer (&status->domain, virDomainFree);
  g_clear_error (&status->error);
}

G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (Status, status_clear)

static Status
read_status (VmGuest *self)
{
  Status status = { .state = VIR_DOMAIN_NOSTATE };

  status.domain = vm_guest_look_up (self, &status.error);
  if (status.domain != NULL
      && (virDomainGetState (status.domain, &status.state, &status.reason, 0) != 0
          || status.state == VIR_DOMAIN_NOSTATE))
    vm_libvirt_fail (&status.error, _ ("cannot read the guest's state"));
  if (g_error_matches (status.error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS)
      || (g_error_matches (status.error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) && !vm_process_exists (self)))
    status.state = VIR_DOMAIN_SHUTOFF;
  return status;
}

static void
save_or_log (VmGuest *self, virDomain *domain, VmSave mode)
{
  g_autoptr (GError) error = NULL;

  if (!vm_state_save (self, domain, mode, &error))
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING,
                          _ ("cannot save the guest's definition, UEFI variables and TPM state: %s"), error->message);
}

static ClusterResourceResult
boot (VmGuest *self, GError **error)
{
  g_autoptr (virDomain) domain = vm_state_restore (self, error);
  g_autoptr (VmAnnouncement) claim = domain != NULL ? vm_claim_disks (self, domain, error) : NULL;
  gboolean is_started;

  if (domain == NULL && error != NULL && g_error_matches (*error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE))
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  if (claim == NULL)
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  if (!vm_admission_set (self, VM_ADMIT_START, error)
      || g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (self->resource), error))
    return CLUSTER_RESOURCE_FAILED;
  g_atomic_int_set (&self->is_start_unclear, TRUE);
  is_started = vm_media_start (self, domain) == 0 || vm_libvirt_fail (error, _ ("cannot start the guest"));
  g_atomic_int_set (&self->is_start_unclear, !is_started && virConnectIsAlive (virDomainGetConnect (domain)) != 1);
  vm_admission_set (self, VM_ADMIT_NOTHING, NULL);
  if (!is_started)
    return CLUSTER_RESOURCE_FAILED;
  /* The first start creates the firmware files. */
  save_or_log (self, domain, VM_SAVE_RUNNING);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
boot_or_adopt (VmGuest *self, VmSave *mode, GError **error)
{
  g_auto (Status) status = read_status (self);

  if (status.state == VIR_DOMAIN_SHUTOFF)
    return boot (self, error);
  if (status.state == VIR_DOMAIN_NOSTATE && !vm_process_exists (self))
    {
      g_propagate_error (error, g_steal_pointer (&status.error));
      return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
    }
  if (status.state != VIR_DOMAIN_RUNNING)
    *mode = VM_SAVE_PAUSED;
  /* Failing here would power off a healthy guest. The keeper tries again. */
  save_or_log (self, status.domain, *mode);
  return CLUSTER_RESOURCE_DONE;
}

/* Returns: FALSE if the guest cannot react */
static gboolean
request_shutdown (VmGuest *self, const Status *status)
{
  if (status->state == VIR_DOMAIN_PMSUSPENDED)
    virDomainPMWakeup (status->domain, 0);
  /* A paused copy that the cluster did not start may be outdated, and must never write to the disks again. */
  if (status->state == VIR_DOMAIN_PAUSED && status->reason == VIR_DOMAIN_PAUSED_USER)
    {
      gboolean is_ours;

      g_mutex_lock (&self->lock);
      is_ours = self->keeper != NULL && !g_atomic_int_get (&self->is_leaving);
      g_mutex_unlock (&self->lock);
      if (!is_ours)
        return FALSE;
      virDomainResume (status->domain);
    }
  virDomainShutdown (status->domain);
  return status->state != VIR_DOMAIN_CRASHED
         && !(status->state == VIR_DOMAIN_PAUSED && status->reason == VIR_DOMAIN_PAUSED_IOERROR);
}

static void
shut_down (VmGuest *self)
{
  gint64 began = g_get_monotonic_time (), request_due = 0;
  gint64 end = began + cluster_resource_get_integer (self->resource, "ShutdownTimeoutMs") * G_TIME_SPAN_MILLISECOND;

  for (gint64 now = began; now < end; now = g_get_monotonic_time ())
    {
      g_auto (Status) status = read_status (self);

      if (status.state == VIR_DOMAIN_SHUTOFF || vm_process_has_exited (self)
          || !cluster_resource_report (self->resource, (guint) ((now - began) / G_TIME_SPAN_SECOND) + 1, "%s",
                                       status.error != NULL ? status.error->message
                                                            : _ ("waiting for the guest to shut down")))
        return;
      if (status.error == NULL && now >= request_due)
        {
          if (!request_shutdown (self, &status))
            return;
          request_due = now + SHUTDOWN_REPEAT_US;
        }
      g_usleep (POLL_US);
    }
  cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING,
                        _ ("the guest did not shut down within ShutdownTimeoutMs, so it is powered off"));
}

/* Whether a guest can be running although libvirt does not answer and no process was found. */
static gboolean
may_be_hidden (VmGuest *self)
{
  g_autofree char *uuid = vm_guest_dup_uuid (self, NULL);

  if (g_atomic_int_get (&self->is_start_unclear))
    return TRUE;
  return (uuid == NULL || !vm_guest_is_qemu (self))
         && (cluster_resource_was_started (self->resource) || cluster_resource_was_found (self->resource));
}

static gboolean
destroy_and_save (VmGuest *self, VmSave mode, GError **error)
{
  g_auto (Status) status = read_status (self);

  if (status.state == VIR_DOMAIN_NOSTATE && may_be_hidden (self))
    {
      g_propagate_error (error, g_steal_pointer (&status.error));
      return FALSE;
    }
  if (status.error == NULL && status.state != VIR_DOMAIN_SHUTOFF && virDomainDestroy (status.domain) != 0
      && virGetLastErrorCode () != VIR_ERR_OPERATION_INVALID && virGetLastErrorCode () != VIR_ERR_NO_DOMAIN)
    return vm_libvirt_fail (error, _ ("cannot power off the guest"));
  g_atomic_int_set (&self->is_start_unclear, FALSE);
  if (mode != VM_SAVE_OFFER)
    save_or_log (self, status.domain, mode);
  return TRUE;
}

static gboolean
power_off (VmGuest *self, GError **error)
{
  const ClusterResourceHost *host = self->resource->host;
  VmSave mode;

  g_atomic_int_set (&self->is_stopping, TRUE);
  vm_admission_set (self, VM_ADMIT_NOTHING, NULL);
  if (!vm_process_kill (self))
    {
      g_set_error_literal (
        error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
        _ ("the guest's QEMU process was killed but has not exited; its storage may be unresponsive"));
      return FALSE;
    }
  mode = vm_keeper_stop (self);
  /* Until now, the keeper could admit a start. */
  vm_admission_set (self, VM_ADMIT_NOTHING, NULL);
  if (g_atomic_int_get (&self->has_escaped))
    {
      g_set_error_literal (
        error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
        _ ("the guest was migrated outside the cluster and may still run on that host; shut it down there"));
      return FALSE;
    }
  /* A node without a lease can save nothing, and has no time to wait for libvirt. */
  if (!(host->is_urgent != NULL && host->is_urgent (self->resource) && vm_process_has_exited (self))
      && !destroy_and_save (self, mode, error))
    return FALSE;
  vm_guest_pin (self, NULL);
  return TRUE;
}

ClusterResourceResult
vm_online (ClusterResource *resource, GError **error)
{
  VmGuest *self = cluster_resource_get_instance (resource);
  g_autofree char *uuid = NULL;
  VmSave mode = VM_SAVE_RUNNING;
  ClusterResourceResult result;

  vm_guest_pin (self, NULL);
  g_atomic_int_set (&self->has_escaped, FALSE);
  result = boot_or_adopt (self, &mode, error);
  if (result != CLUSTER_RESOURCE_DONE)
    return result;
  uuid = vm_guest_dup_uuid (self, error);
  if (uuid == NULL)
    return CLUSTER_RESOURCE_FAILED;
  vm_keeper_start (self, uuid, mode);
  return CLUSTER_RESOURCE_DONE;
}

ClusterResourceResult
vm_offline (ClusterResource *resource, GError **error)
{
  VmGuest *self = cluster_resource_get_instance (resource);

  g_atomic_int_set (&self->is_stopping, TRUE);
  if (g_atomic_int_get (&self->is_transient))
    vm_state_make_persistent (self, NULL);
  /* A suspended QEMU cannot pass on the request. */
  if (!cluster_resource_get_boolean (resource, "ForceStop") && !vm_process_get_activity (self).is_suspended)
    shut_down (self);
  return power_off (self, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

void
vm_terminate (ClusterResource *resource)
{
  g_autoptr (GError) error = NULL;

  if (!power_off (cluster_resource_get_instance (resource), &error))
    cluster_resource_signal_remains (resource, "%s", error->message);
}

ClusterProbeResult
vm_probe (ClusterResource *resource, char **finding, GError **error)
{
  VmGuest *self = cluster_resource_get_instance (resource);
  g_autofree char *uri = cluster_resource_dup_string (resource, "Hypervisor");
  g_auto (Status) status = read_status (self);

  if (!vm_libvirt_is_installed (uri, error))
    return CLUSTER_PROBE_STOPPED;
  if (status.state == VIR_DOMAIN_NOSTATE)
    {
      g_propagate_error (error, g_steal_pointer (&status.error));
      return CLUSTER_PROBE_UNKNOWN;
    }
  if (status.state == VIR_DOMAIN_PAUSED
      && (status.reason == VIR_DOMAIN_PAUSED_MIGRATION || status.reason == VIR_DOMAIN_PAUSED_STARTING_UP))
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY, _ ("libvirt is starting or migrating the guest"));
      return CLUSTER_PROBE_UNKNOWN;
    }
  /* A start waits for the probes, so it learns of every change and conflict. */
  if (!g_error_matches (status.error, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    save_or_log (self, status.domain, VM_SAVE_OFFER);
  vm_state_report_demands (self, NULL);
  if (status.state == VIR_DOMAIN_SHUTOFF)
    return CLUSTER_PROBE_STOPPED;
  *finding = g_strdup_printf (_ ("the guest “%s” is active in libvirt"), virDomainGetName (status.domain));
  return status.state == VIR_DOMAIN_CRASHED ? CLUSTER_PROBE_PARTIAL : CLUSTER_PROBE_RUNNING;
}
