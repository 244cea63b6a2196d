/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-resource-private.h"
#include "vm-private.h"

#define RESUME_INTERVAL_US (4 * G_TIME_SPAN_SECOND)
#define SILENCE_US (8 * G_TIME_SPAN_SECOND)
#define UNRESPONSIVE_US (20 * G_TIME_SPAN_SECOND)
/* VIR_DOMAIN_PAUSED_API_ERROR, since libvirt 9.2: it could not resume the guest, for example after a snapshot. */
#define PAUSED_API_ERROR 14

static gboolean
fail (GError **error, const char *message)
{
  g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, message);
  return FALSE;
}

/* Starts the clock at the first call. A timeout of 0 never expires. */
static gboolean
has_expired (VmGuest *self, gint64 *since, const char *property)
{
  gint64 now = g_get_monotonic_time (), timeout_ms = cluster_resource_get_integer (self->resource, property);

  if (*since == 0)
    *since = now;
  return timeout_ms > 0 && now - *since >= timeout_ms * G_TIME_SPAN_MILLISECOND;
}

/* Whether an outage of the storage on all nodes suspends the default of the timeout @property. */
static gboolean
is_excused (VmGuest *self, const char *property)
{
  return g_get_monotonic_time () < self->health.excused_until && !cluster_resource_is_set (self->resource, property);
}

static const char *
describe_stop (int reason)
{
  switch (reason)
    {
    case VIR_DOMAIN_SHUTOFF_SHUTDOWN:
      return _ ("the guest has shut down");
    case VIR_DOMAIN_SHUTOFF_DESTROYED:
      return _ ("the guest was powered off outside the cluster");
    case VIR_DOMAIN_SHUTOFF_CRASHED:
      return _ ("the guest has crashed");
    case VIR_DOMAIN_SHUTOFF_MIGRATED:
      return _ ("the guest was migrated outside the cluster");
    default:
      return _ ("the guest is no longer running");
    }
}

/* Resumes a guest that an error has paused, because the error may have passed. QEMU repeats a failed disk request. */
static gboolean
resume_after_error (VmGuest *self, virDomain *domain, const char *message, gboolean may_fail, GError **error)
{
  gint64 now = g_get_monotonic_time ();

  if (self->health.disk_error_since == 0)
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", message);
  if (has_expired (self, &self->health.disk_error_since, "DiskErrorTimeoutMs") && may_fail)
    return fail (error, message);
  cluster_resource_set_degraded (self->resource, "outage", message, NULL);
  cluster_resource_set_restarting (self->resource, TRUE);
  if (now - MAX (self->health.resumed_at, self->health.disk_error_since) >= RESUME_INTERVAL_US
      && !g_atomic_int_get (&self->is_leaving))
    {
      self->health.resumed_at = now;
      virDomainResume (domain);
    }
  return TRUE;
}

/* A restart would not help if the storage is full. QEMU can name the disk only while its storage responds. */
static gboolean
check_disk_error (VmGuest *self, virDomain *domain, GError **error)
{
  g_autofree char *live = virDomainGetXMLDesc (domain, 0), *message = vm_storage_check (self, live, TRUE), *disk = NULL;
  virDomainDiskError fault = { 0 };
  gboolean is_full = FALSE;

  if (message == NULL)
    {
      disk = virDomainGetDiskErrors (domain, &fault, 1, 0) == 1 ? fault.disk : g_strdup ("?");
      is_full = fault.error == VIR_DOMAIN_DISK_ERROR_NO_SPACE;
      message = g_strdup_printf (is_full ? _ ("The guest is paused because the storage of its disk %s is full")
                                         : _ ("The guest is paused by an I/O error on its disk %s"),
                                 disk);
    }
  return resume_after_error (self, domain, message, !is_full && !is_excused (self, "DiskErrorTimeoutMs"), error);
}

/*
 * QEMU also stops answering during long work, such as deleting an internal snapshot, and killing it then could damage
 * the image. So it counts as hung only while it does no I/O. A process that is visibly blocked takes no ping thread.
 */
static gboolean
is_hung (VmGuest *self, virDomain *domain)
{
  VmActivity activity = vm_process_get_activity (self);
  gboolean is_unresponsive =
    activity.is_blocked || (vm_guest_is_qemu (self) && vm_ping_is_unanswered (self->ping, domain));

  if (!is_unresponsive || activity.io_count != self->health.io_count)
    self->health.hung_since = 0;
  self->health.io_count = activity.io_count;
  if (!is_unresponsive)
    self->health.unresponsive_since = 0;
  else if (self->health.unresponsive_since == 0)
    self->health.unresponsive_since = g_get_monotonic_time ();
  return is_unresponsive && has_expired (self, &self->health.hung_since, "HangTimeoutMs");
}

static gboolean
has_lasted (gint64 since, gint64 time_us)
{
  return since != 0 && g_get_monotonic_time () - since >= time_us;
}

/* Returns: (nullable): why a guest whose storage responds does not work */
static char *
find_outage (VmGuest *self, const char *live)
{
  g_autofree char *disk = vm_ping_dup_failing_disk (self->ping);
  gboolean is_unresponsive = has_lasted (self->health.unresponsive_since, UNRESPONSIVE_US);
  g_autofree char *network = vm_uplink_check (self, is_unresponsive ? NULL : live);

  if (is_unresponsive)
    return g_strdup (_ ("The guest's QEMU process does not respond. Check its storage"));
  if (disk != NULL)
    return g_strdup_printf (
      _ ("The guest gets I/O errors from its disk %s. Repair the storage, and restart the guest if it "
         "does not recover"),
      disk);
  return g_steal_pointer (&network);
}

static gboolean
check_running (VmGuest *self, virDomain *domain, GError **error)
{
  VmHealth *health = &self->health;
  gboolean has_hung = is_hung (self, domain);
  g_autofree char *live = virDomainGetXMLDesc (domain, 0);
  g_autofree char *lost =
    vm_storage_check (self, live, has_hung || has_lasted (health->unresponsive_since, SILENCE_US));
  g_autofree char *outage = find_outage (self, lost == NULL ? live : NULL);
  gboolean is_waiting = lost != NULL && g_get_monotonic_time () < health->excused_until;

  if (has_hung && !is_excused (self, "HangTimeoutMs"))
    return fail (error, _ ("the guest's QEMU process is hung"));
  if (lost == NULL)
    health->storage_silent_since = 0;
  else if (has_expired (self, &health->storage_silent_since, "HangTimeoutMs") && !is_waiting
           && health->unresponsive_since == 0)
    return fail (error, lost);
  cluster_resource_set_degraded (self->resource, "outage",
                                 has_lasted (health->storage_silent_since, SILENCE_US) ? lost : outage, NULL);
  /* A guest that waits for its disks cannot answer its HealthCheck, nor can its agent. */
  cluster_resource_set_restarting (self->resource, is_waiting);
  if (is_waiting)
    health->agent_silent_since = 0;
  return vm_agent_check (self, domain, error);
}

static void
forget_running (VmGuest *self)
{
  VmHealth *health = &self->health;

  health->agent_silent_since = health->unresponsive_since = health->hung_since = health->storage_silent_since = 0;
  g_free (vm_uplink_check (self, NULL));
}

static gboolean
check_stopped (VmGuest *self, int reason, GError **error)
{
  if (vm_rest_applies (self, reason))
    return vm_rest_continue (self, error);
  /* libvirt may be about to start the process for the snapshot. */
  if (reason == VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT && self->health.reverted_at == 0)
    self->health.reverted_at = g_get_monotonic_time ();
  if (reason == VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT
      && g_get_monotonic_time () - self->health.reverted_at < RESUME_INTERVAL_US)
    return TRUE;
  self->health.reverted_at = 0;
  if (reason == VIR_DOMAIN_SHUTOFF_MIGRATED && !g_atomic_int_get (&self->is_leaving))
    g_atomic_int_set (&self->has_escaped, TRUE);
  return fail (error, describe_stop (reason));
}

static gboolean
check_state (VmGuest *self, virDomain *domain, int state, int reason, GError **error)
{
  gboolean is_paused = state == VIR_DOMAIN_PAUSED;
  const char *outage = NULL;

  if (state != VIR_DOMAIN_RUNNING)
    forget_running (self);
  if (state == VIR_DOMAIN_SHUTOFF)
    return check_stopped (self, reason, error);
  if (is_paused && reason == VIR_DOMAIN_PAUSED_STARTING_UP)
    return TRUE;
  vm_rest_note_running (self);
  vm_rest_end (self);
  self->health.reverted_at = 0;
  if (state == VIR_DOMAIN_CRASHED || (is_paused && reason == VIR_DOMAIN_PAUSED_CRASHED))
    return fail (error, describe_stop (VIR_DOMAIN_SHUTOFF_CRASHED));
  if (is_paused && reason == VIR_DOMAIN_PAUSED_WATCHDOG)
    return fail (error, _ ("the guest's watchdog has expired"));
  if (is_paused && reason == PAUSED_API_ERROR)
    return resume_after_error (self, domain, _ ("The guest is paused because an operation of libvirt has failed"), TRUE,
                               error);
  if (is_paused && reason == VIR_DOMAIN_PAUSED_IOERROR)
    return check_disk_error (self, domain, error);
  /* The repeated request may still fail. */
  if (self->health.disk_error_since != 0 && g_get_monotonic_time () - self->health.resumed_at < RESUME_INTERVAL_US)
    return TRUE;
  self->health.disk_error_since = 0;
  if (is_paused
      && (reason == VIR_DOMAIN_PAUSED_USER || reason == VIR_DOMAIN_PAUSED_UNKNOWN
          || reason == VIR_DOMAIN_PAUSED_FROM_SNAPSHOT || reason > PAUSED_API_ERROR))
    outage = _ ("The guest is paused. To continue it, use “virsh resume”");
  else if (state == VIR_DOMAIN_PMSUSPENDED)
    outage = _ ("The guest has suspended itself. To wake it, use “virsh dompmwakeup”");
  else if (state == VIR_DOMAIN_RUNNING)
    return check_running (self, domain, error);
  cluster_resource_set_degraded (self->resource, "outage", outage, NULL);
  return TRUE;
}

gboolean
vm_is_alive (ClusterResource *resource, GError **error)
{
  VmGuest *self = cluster_resource_get_instance (resource);
  g_autoptr (GError) problem = NULL;
  g_autoptr (virDomain) domain = vm_guest_look_up (self, &problem);
  g_autofree char *message = NULL;
  int state, reason;

  if (domain != NULL && virDomainGetState (domain, &state, &reason, 0) == 0)
    {
      gboolean is_unasked =
        state == VIR_DOMAIN_RUNNING && self->health.unresponsive_since == 0 && vm_ping_are_all_stuck ();

      cluster_resource_set_degraded (
        resource, "libvirt",
        is_unasked ? _ ("The guest's state is unknown, because hung guests on this node block its check") : NULL, NULL);
      return check_state (self, domain, state, reason, error);
    }
  if (domain != NULL)
    vm_libvirt_fail (&problem, _ ("cannot read the guest's state"));
  if (problem->code == CLUSTER_ERROR_NOT_FOUND ? !vm_process_exists (self) : vm_process_has_exited (self))
    return check_stopped (self, VIR_DOMAIN_SHUTOFF_UNKNOWN, error);
  forget_running (self);
  message = g_strdup_printf (_ ("The guest's state is unknown: %s"), problem->message);
  cluster_resource_set_degraded (resource, "libvirt", message, NULL);
  return TRUE;
}

/* The regular checks take half a minute to notice silent storage, and a HealthCheck can fail sooner. */
void
vm_check_storage_now (ClusterResource *resource)
{
  VmGuest *self = cluster_resource_get_instance (resource);
  g_autoptr (virDomain) domain = vm_guest_look_up (self, NULL);
  g_autoptr (GError) error = NULL;

  if (domain != NULL && vm_guest_is_qemu (self))
    vm_ping_refresh (self->ping, domain);
  if (!vm_is_alive (resource, &error))
    cluster_resource_signal_failure (resource, "%s", error->message);
}
