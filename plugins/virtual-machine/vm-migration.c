/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "vm-migration.h"

#define RETRY_US 100000
/* The cluster asks again after an unknown answer. */
#define SETTLE_US (G_TIME_SPAN_SECOND * 3)

static ClusterResourceResult
refuse (GError **error, const char *message)
{
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_STATE, message);
  return CLUSTER_RESOURCE_FAILED;
}

static gboolean
read_state (virDomain *domain, int *state, int *reason, GError **error)
{
  return virDomainGetState (domain, state, reason, 0) == 0
         || vm_libvirt_fail (error, _ ("cannot query the guest's migration"));
}

static ClusterCopyState
not_ended (GError **error)
{
  refuse (error, _ ("libvirt has not ended the migration yet"));
  return CLUSTER_COPY_UNKNOWN;
}

/* Ending a migration never resumes a guest that somebody else has paused. The health check deals with it. */
static gboolean
is_paused_by_migration (int state, int reason, gboolean is_source)
{
  return state == VIR_DOMAIN_PAUSED && reason != VIR_DOMAIN_PAUSED_IOERROR
         && !(is_source && reason == VIR_DOMAIN_PAUSED_USER);
}

/* A guest that still runs after an abort cannot leave. Any other state is final only once the job has ended. */
static ClusterCopyState
settle_domain (virDomain *domain, gboolean is_source, GError **error)
{
  VmJob job = is_source && virDomainIsActive (domain) != 0 ? vm_transfer_abort (domain, error) : VM_JOB_NONE;
  int state, reason;

  if (job == VM_JOB_UNKNOWN || !read_state (domain, &state, &reason, error))
    return CLUSTER_COPY_UNKNOWN;
  if (job == VM_JOB_ABORTED && state != VIR_DOMAIN_RUNNING)
    return not_ended (error);
  if (state == VIR_DOMAIN_SHUTOFF)
    return reason == VIR_DOMAIN_SHUTOFF_MIGRATED ? CLUSTER_COPY_DEPARTED : CLUSTER_COPY_ABSENT;
  if (!is_source && state == VIR_DOMAIN_PAUSED
      && (reason == VIR_DOMAIN_PAUSED_MIGRATION || reason == VIR_DOMAIN_PAUSED_STARTING_UP))
    {
      virDomainDestroy (domain); /* an incoming job cannot be aborted */
      return not_ended (error);
    }
  return is_paused_by_migration (state, reason, is_source) ? CLUSTER_COPY_PAUSED : CLUSTER_COPY_RUNNING;
}

/* Returns: (nullable): the domain. Without one, @is_absent tells whether the node certainly has no copy */
static virDomain *
look_up (VmGuest *guest, gboolean *is_absent, GError **error)
{
  g_autoptr (GError) cause = NULL;
  g_autofree char *uuid = vm_guest_dup_uuid (guest, NULL);
  virDomain *domain = vm_guest_look_up (guest, &cause);
  gboolean is_searchable = uuid != NULL && vm_guest_is_qemu (guest);

  *is_absent = domain == NULL && (is_searchable || g_error_matches (cause, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
               && !vm_process_exists (guest);
  if (domain == NULL && !*is_absent)
    g_propagate_error (error, g_steal_pointer (&cause));
  return domain;
}

static ClusterCopyState
settle_once (VmGuest *guest, gboolean is_source, GError **error)
{
  gboolean is_absent;
  g_autoptr (virDomain) domain = look_up (guest, &is_absent, error);

  if (domain == NULL)
    return is_absent ? CLUSTER_COPY_ABSENT : CLUSTER_COPY_UNKNOWN;
  return settle_domain (domain, is_source, error);
}

/* Returns: running; absent; paused if libvirt refuses to resume the guest; or unknown if libvirt is unreachable */
static ClusterCopyState
resume_once (VmGuest *guest, gboolean is_source, GError **error)
{
  gboolean is_absent;
  g_autoptr (virDomain) domain = look_up (guest, &is_absent, error);
  char uuid[VIR_UUID_STRING_BUFLEN];
  int state, reason;

  if (domain == NULL || !read_state (domain, &state, &reason, error))
    return is_absent ? CLUSTER_COPY_ABSENT : CLUSTER_COPY_UNKNOWN;
  if (state == VIR_DOMAIN_SHUTOFF)
    return CLUSTER_COPY_ABSENT;
  if (is_paused_by_migration (state, reason, is_source) && virDomainResume (domain) < 0)
    {
      vm_libvirt_fail (error, _ ("cannot resume the guest"));
      return virConnectIsAlive (virDomainGetConnect (domain)) == 1 ? CLUSTER_COPY_PAUSED : CLUSTER_COPY_UNKNOWN;
    }
  virDomainGetUUIDString (domain, uuid);
  vm_keeper_start (guest, uuid, VM_SAVE_RUNNING);
  return CLUSTER_COPY_RUNNING;
}

/* Repeats @attempt while its answer is unknown, until @deadline or a cancellation. */
static ClusterCopyState
repeat (ClusterCopyState (*attempt) (VmGuest *, gboolean, GError **),
        VmGuest *guest,
        gboolean is_source,
        gint64 deadline,
        GError **error)
{
  ClusterCopyState copy;

  while ((copy = attempt (guest, is_source, error)) == CLUSTER_COPY_UNKNOWN && g_get_monotonic_time () < deadline
         && !cluster_resource_is_cancelled (guest->resource))
    {
      g_clear_error (error);
      g_usleep (RETRY_US);
    }
  return copy;
}

ClusterResourceResult
vm_migrate_prepare (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  VmGuest *guest = cluster_resource_get_instance (resource);
  g_autoptr (virConnect) connection = vm_guest_connect (guest, error);

  if (connection == NULL || !vm_state_prepare_arrival (guest, error)
      || !vm_admission_set (guest, VM_ADMIT_MIGRATION, error))
    return CLUSTER_RESOURCE_FAILED;
  return CLUSTER_RESOURCE_DONE;
}

ClusterResourceResult
vm_migrate_to (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  VmGuest *guest = cluster_resource_get_instance (resource);
  g_autofree char *host = vm_route_choose_host (resource, migration->target, migration->target_address, error);
  g_autoptr (virDomain) domain = host != NULL ? vm_guest_look_up (guest, error) : NULL;
  int state, reason;

  if (domain == NULL || !read_state (domain, &state, &reason, error))
    return CLUSTER_RESOURCE_FAILED;
  if (!vm_guest_is_qemu (guest))
    return refuse (error, _ ("only QEMU guests migrate live; set AllowMigrate=no, or move the group with --cold"));
  if (guest->health.resting_since != 0)
    return refuse (error,
                   _ ("the guest was shut down outside the cluster; start it first, or move the group with --cold"));
  /* The target would resume it. */
  if (state != VIR_DOMAIN_RUNNING)
    return refuse (error, _ ("the guest is paused or shutting down, and only a running guest migrates"));
  g_atomic_int_set (&guest->is_leaving, TRUE);
  return vm_transfer_run (resource, domain, host, error) ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

/* A failure reboots the guest, so this waits for libvirt until the monitor's timeout. */
ClusterResourceResult
vm_migrate_from (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  VmGuest *guest = cluster_resource_get_instance (resource);
  ClusterCopyState copy = repeat (resume_once, guest, migration->is_source, G_MAXINT64, error);

  vm_admission_set (guest, VM_ADMIT_NOTHING, NULL);
  if (copy == CLUSTER_COPY_ABSENT)
    return refuse (error, _ ("the guest was lost during its live migration"));
  return copy == CLUSTER_COPY_RUNNING ? CLUSTER_RESOURCE_DONE : CLUSTER_RESOURCE_FAILED;
}

ClusterCopyState
vm_migrate_settle (ClusterResource *resource, const ClusterMigration *migration, GError **error)
{
  VmGuest *guest = cluster_resource_get_instance (resource);
  ClusterCopyState copy;

  /* It was refused before any transfer, so the resource stays as it is. */
  if (migration->is_source && guest->health.resting_since != 0 && !g_atomic_int_get (&guest->is_stopping))
    return CLUSTER_COPY_RUNNING;
  if (!vm_admission_set (guest, VM_ADMIT_NOTHING, error))
    return CLUSTER_COPY_UNKNOWN;
  /* The monitor that began the migration may have died. */
  if (migration->is_source)
    vm_sockets_end_handshakes (FALSE);
  copy = repeat (settle_once, guest, migration->is_source, g_get_monotonic_time () + SETTLE_US, error);
  if (copy == CLUSTER_COPY_RUNNING)
    g_atomic_int_set (&guest->is_leaving, FALSE);
  return copy;
}
