/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-run.h"
#include "vm-migration.h"
#include "vm-xml.h"

#define JOURNAL_LIMIT_MS 30000
#define JOB_DISKS "/domain/devices/disk[source]/target/@dev"
#define WAIT_MS 20
#define SAMPLE_US 500000
#define RESTART_MS 10000
#define ABORT_US 50000
#define HANDSHAKE_POLL_US G_USEC_PER_SEC
/* In MiB/s. libvirt has no value for "unlimited". */
#define UNLIMITED_BANDWIDTH (1024UL * 1024)
/* QEMU slows a busy guest down further after every few passes over its memory, until it reaches its limit. */
#define FUTILE_PASSES 30
/* The limits of the final pause while the node shuts down. After the longest one, a reboot would be no worse. */
#define HURRIED_PASS 3
#define HURRIED_DOWNTIME_MS 1000
#define HURRIED_DOWNTIME_MAX_MS 30000
#define END_JOBS_US (10 * G_TIME_SPAN_SECOND)

/* libvirt's call blocks and cannot be interrupted, so it runs on a thread that may outlive the entry point. */
typedef struct
{
  virDomain *domain;
  VmDeparture *departure; /* closing it takes milliseconds, which must not add to the guest's pause */
  char *uri;
  char *data_uri; /* (nullable) */
  guint flags;
  GError *error;
  gboolean has_lost_daemon;
  int has_ended;  /* (atomic) */
  int is_aborted; /* (atomic) */
} Transfer;

typedef struct
{
  gboolean is_migration;
  unsigned long long total, sent, remaining, rate, pass;
  int throttle;
} Job;

typedef struct
{
  Job last;
  guint64 throttled_pass;
  gint64 advanced_at;
  gulong bandwidth;
  gint64 downtime_ms;
  guint checkpoint;
  guint percent;
} Progress;

static gboolean
read_job (virDomain *domain, Job *job)
{
  virTypedParameter *values = NULL;
  int type, n = 0, operation = VIR_DOMAIN_JOB_OPERATION_MIGRATION_OUT;

  *job = (Job){ 0 };
  if (virDomainGetJobStats (domain, &type, &values, &n, 0) < 0)
    return FALSE;
  virTypedParamsGetInt (values, n, VIR_DOMAIN_JOB_OPERATION, &operation);
  virTypedParamsGetULLong (values, n, VIR_DOMAIN_JOB_MEMORY_TOTAL, &job->total);
  virTypedParamsGetULLong (values, n, VIR_DOMAIN_JOB_MEMORY_PROCESSED, &job->sent);
  virTypedParamsGetULLong (values, n, VIR_DOMAIN_JOB_MEMORY_REMAINING, &job->remaining);
  virTypedParamsGetULLong (values, n, VIR_DOMAIN_JOB_MEMORY_BPS, &job->rate);
  virTypedParamsGetULLong (values, n, VIR_DOMAIN_JOB_MEMORY_ITERATION, &job->pass);
  virTypedParamsGetInt (values, n, VIR_DOMAIN_JOB_AUTO_CONVERGE_THROTTLE, &job->throttle);
  virTypedParamsFree (values, n);
  job->is_migration = type != VIR_DOMAIN_JOB_NONE && operation == VIR_DOMAIN_JOB_OPERATION_MIGRATION_OUT;
  return TRUE;
}

static void
transfer_clear (gpointer data)
{
  Transfer *self = data;

  virDomainFree (self->domain);
  vm_departure_free (self->departure);
  g_clear_error (&self->error);
  g_free (self->data_uri);
  g_free (self->uri);
}

/* If closing the SSH connection fails, libvirt 9.0 returns that error instead of the target's, which it only logs. */
static void
add_logged_cause (GError *error, gint64 began)
{
  g_autofree char *since =
    g_strdup_printf ("--since=@%" G_GINT64_FORMAT ".%06d", began / G_USEC_PER_SEC, (int) (began % G_USEC_PER_SEC));
  const char *const *argv = CLUSTER_ARGV ("journalctl", "--quiet", "--unit=libvirtd", "--unit=virtqemud",
                                          "--priority=err", "--output=cat", "--lines=4", since);
  g_autofree char *logged = cluster_run_for_output (&(ClusterRun){ .argv = argv }, JOURNAL_LIMIT_MS, NULL),
                  *message = NULL;
  g_autoptr (GString) causes = g_string_new (NULL);
  g_auto (GStrv) lines = NULL;

  if (logged == NULL)
    return;
  /* Other calls may have logged errors meanwhile, so any of the lines can be the cause. */
  lines = g_strsplit (logged, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    if (strstr (error->message, g_strstrip (lines[i])) == NULL && strstr (causes->str, lines[i]) == NULL)
      g_string_append_printf (causes, "%s%s", causes->len > 0 ? "; " : "", lines[i]);
  if (causes->len == 0)
    return;
  message = error->message;
  error->message = g_strdup_printf (_ ("%s; before that, libvirt logged: %s"), message, causes->str);
}

/* libvirtd serves only five calls of a connection at a time, so this long one gets its own. */
static gpointer
transfer_thread (gpointer data)
{
  Transfer *self = data;
  gboolean is_remote_error;
  gint64 began = g_get_real_time ();
  g_autofree char *local_uri = virConnectGetURI (virDomainGetConnect (self->domain));
  g_autofree char *shown_uri = g_strndup (self->uri, strcspn (self->uri, "?"));
  g_autofree char *what = g_strdup_printf (_ ("cannot migrate the guest to %s"), shown_uri);
  g_autoptr (virConnect) connection = local_uri != NULL ? virConnectOpen (local_uri) : NULL;
  g_autoptr (virDomain) domain =
    connection != NULL ? virDomainLookupByName (connection, virDomainGetName (self->domain)) : NULL;
  virTypedParameter address = { .field = VIR_MIGRATE_PARAM_URI,
                                .type = VIR_TYPED_PARAM_STRING,
                                .value.s = self->data_uri };

  if (domain == NULL
      || virDomainMigrateToURI3 (domain, self->uri, &address, self->data_uri != NULL ? 1 : 0, self->flags) < 0)
    vm_libvirt_fail (&self->error, what);
  else if (virDomainIsActive (domain) == 1) /* libvirt reports success even if its last step fails */
    g_set_error_literal (&self->error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                         _ ("libvirt did not remove the guest from the source"));
  is_remote_error = self->error != NULL && virGetLastErrorDomain () == VIR_FROM_RPC;
  self->has_lost_daemon = is_remote_error && domain != NULL && virConnectIsAlive (connection) != 1;
  if (is_remote_error)
    add_logged_cause (self->error, began);
  g_atomic_int_set (&self->has_ended, TRUE);
  g_atomic_rc_box_release_full (self, transfer_clear);
  return NULL;
}

static Transfer *
transfer_new (ClusterResource *resource, virDomain *domain, const char *host)
{
  g_autofree char *channel = cluster_resource_dup_string (resource, "MigrationChannel");
  Transfer *self = g_atomic_rc_box_new0 (Transfer);

  virDomainRef (domain);
  self->domain = domain;
  self->departure = vm_departure_new (domain);
  self->uri = vm_route_build_uri (resource, host);
  self->flags = VIR_MIGRATE_LIVE | VIR_MIGRATE_PEER2PEER | VIR_MIGRATE_PAUSED | VIR_MIGRATE_PERSIST_DEST
                | VIR_MIGRATE_AUTO_CONVERGE | VIR_MIGRATE_ABORT_ON_ERROR;
  if (g_strcmp0 (channel, "tls") == 0)
    self->flags |= VIR_MIGRATE_TLS;
  else if (g_strcmp0 (channel, "unencrypted") != 0)
    self->flags |= VIR_MIGRATE_TUNNELLED;
  if ((self->flags & VIR_MIGRATE_TUNNELLED) == 0)
    self->data_uri = g_uri_join (G_URI_FLAGS_NONE, "tcp", NULL, host, -1, "", NULL, NULL);
  return self;
}

static void
apply_bandwidth (ClusterResource *resource, virDomain *domain, Progress *progress)
{
  gulong bandwidth = (gulong) cluster_resource_get_integer (resource, "MigrationBandwidth");

  if (bandwidth == 0)
    bandwidth = UNLIMITED_BANDWIDTH;
  if (bandwidth != progress->bandwidth && virDomainMigrateSetMaxSpeed (domain, bandwidth, 0) == 0)
    progress->bandwidth = bandwidth;
}

/* A node that shuts down reboots a guest that does not converge. So each further pass allows a longer final pause. */
static void
hurry (ClusterResource *resource, virDomain *domain, Progress *progress)
{
  gint64 downtime_ms = CLAMP (progress->downtime_ms * 4, HURRIED_DOWNTIME_MS, HURRIED_DOWNTIME_MAX_MS);

  if (downtime_ms <= progress->downtime_ms || !vm_node_is_leaving ()
      || virDomainMigrateSetMaxDowntime (domain, downtime_ms, 0) < 0)
    return;
  progress->downtime_ms = downtime_ms;
  progress->advanced_at = g_get_monotonic_time ();
  cluster_resource_log (resource, G_LOG_LEVEL_MESSAGE,
                        _ ("the node is shutting down, so the guest may be paused for %.1f s to finish its migration"),
                        (double) downtime_ms / 1000);
}

static void
report (ClusterResource *resource, Progress *progress)
{
  const Job *job = &progress->last;
  g_autofree char *remaining = g_format_size_full (job->remaining, G_FORMAT_SIZE_IEC_UNITS);
  g_autofree char *rate = g_format_size_full (job->rate, G_FORMAT_SIZE_IEC_UNITS);

  if (job->remaining < job->total)
    progress->percent = CLAMP ((job->total - job->remaining) * 100 / job->total, progress->percent, 99);
  cluster_resource_set_migration_percent (resource, progress->percent);
  progress->checkpoint++;
  if (job->total == 0)
    cluster_resource_report (resource, progress->checkpoint, _ ("connecting to the target"));
  else if (job->throttle > 0)
    cluster_resource_report (resource, progress->checkpoint, _ ("%s of memory left, %s/s, guest slowed by %d%%"),
                             remaining, rate, job->throttle);
  else
    cluster_resource_report (resource, progress->checkpoint, _ ("%s of memory left, %s/s"), remaining, rate);
}

/* The remaining memory rises with each pass, even if the migration converges, so progress means that data flows. */
static gboolean
check_progress (ClusterResource *resource, virDomain *domain, Progress *progress, GError **error)
{
  guint timeout_ms = (guint) cluster_resource_get_integer (resource, "MigrationStallTimeoutMs");
  gint64 now = g_get_monotonic_time ();
  gboolean is_futile;
  Job job;

  apply_bandwidth (resource, domain, progress);
  if (!read_job (domain, &job) || !job.is_migration)
    job = progress->last;
  if (job.throttle > progress->last.throttle)
    progress->throttled_pass = job.pass;
  is_futile = job.pass > progress->throttled_pass + FUTILE_PASSES;
  if (job.sent > progress->last.sent && !is_futile)
    progress->advanced_at = now;
  if (job.pass >= HURRIED_PASS && job.pass > progress->last.pass)
    hurry (resource, domain, progress);
  progress->last = job;
  report (resource, progress);
  if (now - progress->advanced_at < (gint64) timeout_ms * 1000)
    return TRUE;
  if (is_futile)
    g_set_error_literal (
      error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
      _ ("the guest changes its memory faster than it can be copied; raise MigrationDowntimeMs or MigrationBandwidth"));
  else
    g_set_error (
      error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT,
      _ ("no memory was copied for %u s (MigrationStallTimeoutMs); check the network and libvirt on the target"),
      timeout_ms / 1000);
  return FALSE;
}

/* This needs a thread, because a stuck handshake also blocks queries, and outlasts the abort of its job. */
static gpointer
handshake_thread (gpointer data)
{
  Transfer *self = data;

  for (; !g_atomic_int_get (&self->has_ended); g_usleep (HANDSHAKE_POLL_US))
    vm_sockets_end_handshakes (g_atomic_int_get (&self->is_aborted));
  g_atomic_rc_box_release_full (self, transfer_clear);
  return NULL;
}

/* Returns only when the request has reached libvirt, so that no job can begin after somebody has looked for one. */
static void
give_up (Transfer *self)
{
  while (!g_atomic_int_get (&self->has_ended) && virDomainIsActive (self->domain) != 0
         && vm_transfer_abort (self->domain, NULL) != VM_JOB_ABORTED)
    g_usleep (ABORT_US);
  g_atomic_int_set (&self->is_aborted, TRUE);
}

/* An aborted job lasts until its target answers or times out. A request that waited behind it could not be aborted. */
static gboolean
wait_for_earlier_job (ClusterResource *resource, virDomain *domain, GError **error)
{
  gint64 deadline = g_get_monotonic_time () + cluster_resource_get_integer (resource, "MigrationStallTimeoutMs") * 1000;
  Job job;

  while (read_job (domain, &job) && job.is_migration)
    {
      if (g_get_monotonic_time () >= deadline || cluster_resource_is_cancelled (resource))
        {
          g_set_error_literal (
            error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
            _ (
              "libvirt is still waiting for the target of an earlier migration; try again later, or restart libvirtd, which leaves its guests running"));
          return FALSE;
        }
      vm_sockets_end_handshakes (TRUE);
      g_usleep (ABORT_US);
    }
  return TRUE;
}

static gboolean
follow (Transfer *self, ClusterResource *resource, Progress *progress, GError **error)
{
  gint64 sampled_at = g_get_monotonic_time ();

  while (!g_atomic_int_get (&self->has_ended))
    {
      gboolean is_sample_due;

      if (vm_departure_wait (self->departure, WAIT_MS))
        return TRUE;
      /* libvirt answers no query about a guest while it ends the process. */
      is_sample_due = g_get_monotonic_time () - sampled_at >= SAMPLE_US && !vm_departure_is_near (self->departure);
      if (g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error)
          || (is_sample_due && !check_progress (resource, self->domain, progress, error)))
        {
          give_up (self);
          return FALSE;
        }
      if (is_sample_due)
        sampled_at = g_get_monotonic_time ();
    }
  if (self->error == NULL)
    return TRUE;
  /* A restarted libvirtd completes a confirmed migration, but does not record that the guest was migrated. */
  if (self->has_lost_daemon && vm_departure_is_near (self->departure)
      && vm_departure_wait (self->departure, RESTART_MS))
    return TRUE;
  g_propagate_error (error, g_steal_pointer (&self->error));
  return FALSE;
}

static void
abort_jobs (virDomain *domain)
{
  g_autofree char *live = virDomainGetXMLDesc (domain, 0), *backup = virDomainBackupGetXMLDesc (domain, 0);
  g_auto (GStrv) disks = vm_xml_list (live, JOB_DISKS);

  if (backup != NULL)
    virDomainAbortJob (domain);
  for (guint i = 0; backup == NULL && disks[i] != NULL; i++)
    virDomainBlockJobAbort (domain, disks[i], VIR_DOMAIN_BLOCK_JOB_ABORT_ASYNC);
}

/* A backup or block job cannot outlast the node's shutdown. Ending it first saves the guest a reboot. */
static void
end_jobs_for_shutdown (ClusterResource *resource, virDomain *domain)
{
  gint64 deadline = g_get_monotonic_time () + END_JOBS_US;

  if (vm_transfer_check_idle (domain, NULL) || !vm_node_is_leaving ())
    return;
  cluster_resource_log (resource, G_LOG_LEVEL_WARNING,
                        _ ("the node is shutting down, so the guest's backup or block job is canceled"));
  abort_jobs (domain);
  while (!vm_transfer_check_idle (domain, NULL) && g_get_monotonic_time () < deadline
         && !cluster_resource_is_cancelled (resource))
    g_usleep (ABORT_US);
}

/* Returns: FALSE while the running guest has a job because of which libvirt refuses to migrate it */
gboolean
vm_transfer_check_idle (virDomain *domain, GError **error)
{
  g_autofree char *live = virDomainGetXMLDesc (domain, 0);
  g_autofree char *backup = live != NULL ? virDomainBackupGetXMLDesc (domain, 0) : NULL;
  g_auto (GStrv) disks = vm_xml_list (live, JOB_DISKS);
  virDomainBlockJobInfo job;

  if (backup != NULL)
    {
      g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
                           _ ("the guest cannot migrate during a backup; wait until “virsh domjobinfo” shows no job"));
      return FALSE;
    }
  for (guint i = 0; disks[i] != NULL; i++)
    if (virDomainGetBlockJobInfo (domain, disks[i], &job, 0) == 1)
      {
        g_set_error (
          error, CLUSTER_ERROR, CLUSTER_ERROR_BUSY,
          _ (
            "the guest cannot migrate while its disk %s has a block job; wait for it, or end it with “virsh blockjob”"),
          disks[i]);
        return FALSE;
      }
  return TRUE;
}

/* Migrates @domain to @host, where it arrives paused. Blocks. After a failure, libvirt may still be ending the job. */
gboolean
vm_transfer_run (ClusterResource *resource, virDomain *domain, const char *host, GError **error)
{
  Progress progress = { .downtime_ms = cluster_resource_get_integer (resource, "MigrationDowntimeMs") };
  gboolean has_left;
  Transfer *self;

  end_jobs_for_shutdown (resource, domain);
  if (!wait_for_earlier_job (resource, domain, error) || !vm_transfer_check_idle (domain, error))
    return FALSE;
  progress.advanced_at = g_get_monotonic_time ();
  if (virDomainMigrateSetMaxDowntime (domain, progress.downtime_ms, 0) < 0)
    return vm_libvirt_fail (error, _ ("cannot prepare the guest for migration"));
  apply_bandwidth (resource, domain, &progress);
  self = transfer_new (resource, domain, host);
  g_thread_unref (g_thread_new ("vm-transfer", transfer_thread, g_atomic_rc_box_acquire (self)));
  if (g_str_has_prefix (self->uri, "qemu+tls:") || (self->flags & VIR_MIGRATE_TLS) != 0)
    g_thread_unref (g_thread_new ("vm-handshake", handshake_thread, g_atomic_rc_box_acquire (self)));
  has_left = follow (self, resource, &progress, error);
  g_atomic_rc_box_release_full (self, transfer_clear);
  return has_left;
}

/* Asks libvirt to end the outgoing migration of an active guest, without waiting. It leaves other jobs alone. */
VmJob
vm_transfer_abort (virDomain *domain, GError **error)
{
  Job job;
  gboolean is_known = read_job (domain, &job) || virGetLastErrorCode () == VIR_ERR_NO_SUPPORT;

  if (is_known && !job.is_migration)
    return VM_JOB_NONE;
  if (is_known && virDomainAbortJob (domain) == 0)
    return VM_JOB_ABORTED;
  vm_libvirt_fail (error, _ ("cannot end the guest's migration"));
  return VM_JOB_UNKNOWN;
}
