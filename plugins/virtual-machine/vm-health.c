/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "vm-private.h"

#define RESUME_INTERVAL_US (4 * G_TIME_SPAN_SECOND)
#define PING_INTERVAL_US (10 * G_TIME_SPAN_SECOND)
#define UNRESPONSIVE_US (20 * G_TIME_SPAN_SECOND)
/* A hung QEMU blocks its ping, and libvirtd serves only five calls of a connection at a time. */
#define PING_THREADS 2
#define PINGS_WAITING_MAX 1000
/* VIR_DOMAIN_PAUSED_API_ERROR, since libvirt 9.2: it could not resume the guest, for example after a snapshot. */
#define PAUSED_API_ERROR 14

static GMutex pings_lock; /* guards the next two */
static guint busy_threads;
static gint64 last_ping_at;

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

static const char *
describe_stop (int reason)
{
  switch (reason)
    {
    case VIR_DOMAIN_SHUTOFF_SHUTDOWN:
      return _("the guest has shut down");
    case VIR_DOMAIN_SHUTOFF_DESTROYED:
      return _("the guest was powered off outside the cluster");
    case VIR_DOMAIN_SHUTOFF_CRASHED:
      return _("the guest has crashed");
    case VIR_DOMAIN_SHUTOFF_MIGRATED:
      return _("the guest was migrated outside the cluster");
    default:
      return _("the guest is no longer running");
    }
}

/* Resumes a guest that an error has paused, because the error may have passed. QEMU repeats a failed disk request. */
static gboolean
resume_after_error (VmGuest *self, virDomain *domain, const char *message, gboolean may_fail, GError **error)
{
  gint64 now = g_get_monotonic_time ();

  if (self->disk_error_since == 0)
    cluster_resource_log (self->resource, G_LOG_LEVEL_WARNING, "%s", message);
  if (has_expired (self, &self->disk_error_since, "DiskErrorTimeoutMs") && may_fail)
    return fail (error, message);
  cluster_resource_set_degraded (self->resource, "outage", message, NULL);
  if (now - MAX (self->resumed_at, self->disk_error_since) >= RESUME_INTERVAL_US
      && !g_atomic_int_get (&self->is_leaving))
    {
      self->resumed_at = now;
      virDomainResume (domain);
    }
  return TRUE;
}

/* A restart would not help if the storage is full. */
static gboolean
check_disk_error (VmGuest *self, virDomain *domain, GError **error)
{
  virDomainDiskError fault = { 0 };
  g_autofree char *disk = virDomainGetDiskErrors (domain, &fault, 1, 0) == 1 ? fault.disk : g_strdup ("?");
  gboolean is_full = fault.error == VIR_DOMAIN_DISK_ERROR_NO_SPACE;
  g_autofree char *message =
    g_strdup_printf (is_full ? _("The guest is paused because the storage of its disk %s is full")
                             : _("The guest is paused by an I/O error on its disk %s"), disk);

  return resume_after_error (self, domain, message, !is_full, error);
}

static void
count_busy_thread (int change)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&pings_lock);

  busy_threads += change;
  last_ping_at = g_get_monotonic_time ();
}

/* Whether hung guests hold all ping threads, so that the other guests are not asked. */
static gboolean
are_pings_stuck (void)
{
  G_GNUC_UNUSED g_autoptr(GMutexLocker) locker = g_mutex_locker_new (&pings_lock);

  return busy_threads == PING_THREADS && g_get_monotonic_time () - last_ping_at >= UNRESPONSIVE_US;
}

/* libvirt has to ask QEMU for the disk errors. */
static void
ping (gpointer domain, gpointer unused)
{
  virDomainDiskError fault = { 0 };

  count_busy_thread (1);
  virDomainGetDiskErrors (domain, &fault, 1, 0);
  count_busy_thread (-1);
  g_free (fault.disk);
  virDomainFree (domain);
}

/* libvirt calls a guest running without asking QEMU, but it does tell whether a request is unanswered. */
static gboolean
owes_answer (VmGuest *self, virDomain *domain)
{
  static GThreadPool *pings;
  gint64 now = g_get_monotonic_time ();
  virDomainControlInfo control;

  if (!vm_guest_is_qemu (self) || virDomainGetControlInfo (domain, &control, 0) != 0)
    return FALSE;
  if (g_once_init_enter (&pings))
    g_once_init_leave (&pings, g_thread_pool_new (ping, NULL, PING_THREADS, FALSE, NULL));
  if (control.state == VIR_DOMAIN_CONTROL_OK && now - self->pinged_at >= PING_INTERVAL_US
      && g_thread_pool_unprocessed (pings) < PINGS_WAITING_MAX)
    {
      self->pinged_at = now;
      virDomainRef (domain);
      g_thread_pool_push (pings, domain, NULL);
    }
  return control.state == VIR_DOMAIN_CONTROL_OCCUPIED || control.state == VIR_DOMAIN_CONTROL_ERROR;
}

/*
 * QEMU also stops answering during long work, such as deleting an internal snapshot, and killing it then could damage
 * the image. So it counts as hung only while it does no I/O. A process that is visibly blocked takes no ping thread.
 */
static gboolean
check_process (VmGuest *self, virDomain *domain, const char **outage, GError **error)
{
  VmActivity activity = vm_process_get_activity (self);
  gboolean is_unresponsive = activity.is_blocked || owes_answer (self, domain);
  gint64 now = g_get_monotonic_time ();

  if (!is_unresponsive || activity.io_count != self->io_count)
    self->hung_since = 0;
  self->io_count = activity.io_count;
  if (!is_unresponsive)
    {
      self->unresponsive_since = 0;
      return TRUE;
    }
  if (self->unresponsive_since == 0)
    self->unresponsive_since = now;
  if (now - self->unresponsive_since >= UNRESPONSIVE_US)
    *outage = _("The guest's QEMU process does not respond. Check its storage");
  return !has_expired (self, &self->hung_since, "HangTimeoutMs")
         || fail (error, _("the guest's QEMU process is hung"));
}

static gboolean
check_stopped (VmGuest *self, int reason, GError **error)
{
  /* libvirt may be about to start the process for the snapshot. */
  if (reason == VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT && self->reverted_at == 0)
    self->reverted_at = g_get_monotonic_time ();
  if (reason == VIR_DOMAIN_SHUTOFF_FROM_SNAPSHOT && g_get_monotonic_time () - self->reverted_at < RESUME_INTERVAL_US)
    return TRUE;
  self->reverted_at = 0;
  if (reason == VIR_DOMAIN_SHUTOFF_MIGRATED && !g_atomic_int_get (&self->is_leaving))
    g_atomic_int_set (&self->has_escaped, TRUE);
  return fail (error, describe_stop (reason));
}

static gboolean
check_state (VmGuest *self, virDomain *domain, int state, int reason, GError **error)
{
  gboolean is_paused = state == VIR_DOMAIN_PAUSED;
  const char *outage = NULL;

  if (state == VIR_DOMAIN_SHUTOFF)
    return check_stopped (self, reason, error);
  self->reverted_at = 0;
  if (state == VIR_DOMAIN_CRASHED || (is_paused && reason == VIR_DOMAIN_PAUSED_CRASHED))
    return fail (error, describe_stop (VIR_DOMAIN_SHUTOFF_CRASHED));
  if (is_paused && reason == VIR_DOMAIN_PAUSED_WATCHDOG)
    return fail (error, _("the guest's watchdog has expired"));
  if (state != VIR_DOMAIN_RUNNING)
    self->agent_silent_since = self->unresponsive_since = self->hung_since = 0;
  if (is_paused && reason == PAUSED_API_ERROR)
    return resume_after_error (self, domain,
                               _("The guest is paused because an operation of libvirt has failed"), TRUE, error);
  if (is_paused && reason == VIR_DOMAIN_PAUSED_IOERROR)
    return check_disk_error (self, domain, error);
  /* The repeated request may still fail. */
  if (self->disk_error_since != 0 && g_get_monotonic_time () - self->resumed_at < RESUME_INTERVAL_US)
    return TRUE;
  self->disk_error_since = 0;
  if (is_paused
      && (reason == VIR_DOMAIN_PAUSED_USER || reason == VIR_DOMAIN_PAUSED_UNKNOWN
          || reason == VIR_DOMAIN_PAUSED_FROM_SNAPSHOT || reason > PAUSED_API_ERROR))
    outage = _("The guest is paused. To continue it, use “virsh resume”");
  else if (state == VIR_DOMAIN_PMSUSPENDED)
    outage = _("The guest has suspended itself. To wake it, use “virsh dompmwakeup”");
  else if (state == VIR_DOMAIN_RUNNING && !check_process (self, domain, &outage, error))
    return FALSE;
  cluster_resource_set_degraded (self->resource, "outage", outage, NULL);
  return state != VIR_DOMAIN_RUNNING || vm_agent_check (self, domain, error);
}

gboolean
vm_is_alive (ClusterResource *resource, GError **error)
{
  VmGuest *self = cluster_resource_get_instance (resource);
  g_autoptr(GError) problem = NULL;
  g_autoptr(virDomain) domain = vm_guest_look_up (self, &problem);
  g_autofree char *message = NULL;
  int state, reason;

  if (domain != NULL && virDomainGetState (domain, &state, &reason, 0) == 0)
    {
      gboolean is_unasked = state == VIR_DOMAIN_RUNNING && self->unresponsive_since == 0 && are_pings_stuck ();

      cluster_resource_set_degraded (
        resource, "libvirt",
        is_unasked ? _("The guest's state is unknown, because hung guests on this node block its check") : NULL, NULL);
      return check_state (self, domain, state, reason, error);
    }
  if (domain != NULL)
    vm_libvirt_fail (&problem, _("cannot read the guest's state"));
  if (problem->code == CLUSTER_ERROR_NOT_FOUND ? !vm_process_exists (self) : vm_process_has_exited (self))
    return fail (error, describe_stop (VIR_DOMAIN_SHUTOFF_UNKNOWN));
  self->agent_silent_since = self->unresponsive_since = self->hung_since = 0;
  message = g_strdup_printf (_("The guest's state is unknown: %s"), problem->message);
  cluster_resource_set_degraded (resource, "libvirt", message, NULL);
  return TRUE;
}
