/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "vm-private.h"
#include "vm-xml.h"

/* QEMU has its disk statistics in memory. Other queries, such as that for disk errors, examine the images, and so block
 * its main thread for as long as the storage is silent. */

#define INTERVAL_US (10 * G_TIME_SPAN_SECOND)
#define STUCK_US (20 * G_TIME_SPAN_SECOND)
#define PROGRESS_US (16 * G_TIME_SPAN_SECOND)
/* For a refresh: how long a ping may take, and how long a disk's requests may be pending */
#define PATIENCE_US (2 * G_TIME_SPAN_SECOND)
/* A hung QEMU blocks its ping, and libvirtd serves only five calls of a connection at a time. */
#define THREADS 2
#define STATISTICS_MAX 16
#define DISKS "/domain/devices/disk[not(readonly)][alias]"

typedef struct
{
  long long writes;   /* only those that have succeeded */
  long long write_ns; /* includes those that have failed */
  long long reads;
} Counters;

typedef struct
{
  char *target; /* NULL until it has been pinged */
  Counters counters;
  gboolean has_error; /* an event has come since the last ping */
  gboolean is_failing;
  VmQueues queues; /* zeros while it makes progress */
  gboolean is_hanging;
} Disk;

/* An atomic reference-counted box. */
struct _VmPing
{
  virDomain *domain; /* set while a ping is queued or running */
  gint64 sent_at;
  gint64 progressed_at;
  GHashTable *disks; /* alias -> Disk */
};

static GMutex lock; /* guards all pings, and the next three */
static GThreadPool *pool;
static guint busy_threads;
static gint64 last_ping_at;
static GCond answered;

static void
disk_free (gpointer disk)
{
  g_free (((Disk *) disk)->target);
  g_free (disk);
}

static void
ping_clear (gpointer self)
{
  g_hash_table_unref (((VmPing *) self)->disks);
}

static Disk *
get_disk (VmPing *self, const char *alias)
{
  if (!g_hash_table_contains (self->disks, alias))
    g_hash_table_insert (self->disks, g_strdup (alias), g_new0 (Disk, 1));
  return g_hash_table_lookup (self->disks, alias);
}

/* An empty @target stands for all disks. */
static gboolean
read_counters (virDomain *domain, const char *target, Counters *counters)
{
  virTypedParameter values[STATISTICS_MAX] = { 0 };
  int count = STATISTICS_MAX;

  return virDomainBlockStatsFlags (domain, target, values, &count, 0) == 0
         && virTypedParamsGetLLong (values, count, VIR_DOMAIN_BLOCK_STATS_WRITE_REQ, &counters->writes) == 1
         && virTypedParamsGetLLong (values, count, VIR_DOMAIN_BLOCK_STATS_WRITE_TOTAL_TIMES, &counters->write_ns) == 1
         && virTypedParamsGetLLong (values, count, VIR_DOMAIN_BLOCK_STATS_READ_REQ, &counters->reads) == 1;
}

/* libvirt sends no event for some network disks. A guest may stop writing after an error, so only a success ends it.
 * Returns: whether the disk has completed a request */
static gboolean
take_counters (VmPing *self, const char *alias, const char *target, Counters now)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Disk *disk = get_disk (self, alias);
  gboolean has_written = now.writes != disk->counters.writes;
  gboolean has_progressed = has_written || now.reads != disk->counters.reads;
  gboolean is_failing =
    disk->has_error || (!has_written && (disk->is_failing || now.write_ns > disk->counters.write_ns));

  if (has_progressed)
    self->progressed_at = g_get_monotonic_time ();
  g_free (disk->target);
  *disk =
    (Disk){ g_strdup (target), now, .is_failing = is_failing, .queues = disk->queues, .is_hanging = disk->is_hanging };
  return has_progressed;
}

static void
take_queues (VmPing *self, const char *alias, VmQueues now)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  Disk *disk = get_disk (self, alias);

  disk->is_hanging = now.pending > 0 && disk->queues.pending > 0 && now.completed == disk->queues.completed;
  disk->queues = now;
}

static gboolean
is_detached (gpointer alias, gpointer disk, gpointer aliases)
{
  return !g_strv_contains (aliases, alias);
}

static void
ask (VmPing *self)
{
  g_autofree char *live = virDomainGetXMLDesc (self->domain, 0);
  g_auto (GStrv) aliases = vm_xml_list (live, DISKS "/alias/@name"), targets = vm_xml_list (live, DISKS "/target/@dev");
  Counters counters;

  if (live == NULL)
    return;
  if (targets[0] == NULL)
    read_counters (self->domain, "", &counters);
  for (guint i = 0; targets[i] != NULL && aliases[i] != NULL; i++)
    if (read_counters (self->domain, targets[i], &counters))
      {
        gboolean has_progressed = take_counters (self, aliases[i], targets[i], counters);

        take_queues (self, aliases[i],
                     has_progressed ? (VmQueues){ 0 } : vm_queues_read (self->domain, live, targets[i]));
      }
  g_mutex_lock (&lock);
  g_hash_table_foreach_remove (self->disks, is_detached, aliases);
  g_mutex_unlock (&lock);
}

static void
run (gpointer data, gpointer unused)
{
  VmPing *self = data;
  virDomain *domain = self->domain;

  g_mutex_lock (&lock);
  busy_threads++;
  last_ping_at = g_get_monotonic_time ();
  g_mutex_unlock (&lock);
  ask (self);
  g_mutex_lock (&lock);
  busy_threads--;
  self->domain = NULL;
  g_cond_broadcast (&answered);
  g_mutex_unlock (&lock);
  vm_ping_unref (self);
  virDomainFree (domain);
}

static void
send_if_due (VmPing *self, virDomain *domain, gint64 interval_us)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  gint64 now = g_get_monotonic_time ();

  if (self->domain != NULL || now - self->sent_at < interval_us)
    return;
  if (pool == NULL)
    pool = g_thread_pool_new (run, NULL, THREADS, FALSE, NULL);
  virDomainRef (domain);
  self->domain = domain;
  self->sent_at = now;
  g_thread_pool_push (pool, g_atomic_rc_box_acquire (self), NULL);
}

VmPing *
vm_ping_new (void)
{
  VmPing *self = g_atomic_rc_box_new0 (VmPing);

  self->disks = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, disk_free);
  return self;
}

void
vm_ping_unref (VmPing *self)
{
  g_atomic_rc_box_release_full (self, ping_clear);
}

/* A new QEMU process counts from zero. */
void
vm_ping_reset (VmPing *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  g_hash_table_remove_all (self->disks);
}

/* libvirt calls a guest running without asking QEMU, but it does tell whether a request is unanswered. If none is, this
 * sends the next ping. */
gboolean
vm_ping_is_unanswered (VmPing *self, virDomain *domain)
{
  virDomainControlInfo control;

  if (virDomainGetControlInfo (domain, &control, 0) != 0)
    return FALSE;
  if (control.state == VIR_DOMAIN_CONTROL_OK)
    send_if_due (self, domain, INTERVAL_US);
  return control.state == VIR_DOMAIN_CONTROL_OCCUPIED || control.state == VIR_DOMAIN_CONTROL_ERROR;
}

void
vm_ping_note_error (VmPing *self, const char *alias)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  get_disk (self, alias)->has_error = TRUE;
}

static gboolean
fails (gpointer alias, gpointer disk, gpointer unused)
{
  return ((Disk *) disk)->is_failing;
}

static gboolean
hangs (gpointer alias, gpointer disk, gpointer unused)
{
  return ((Disk *) disk)->is_hanging;
}

static char *
dup_target (VmPing *self, GHRFunc matches)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);
  const Disk *disk = g_hash_table_find (self->disks, matches, NULL);

  return disk != NULL ? g_strdup (disk->target) : NULL;
}

/* Returns: (nullable): the guest's name for a writable disk whose requests fail */
char *
vm_ping_dup_failing_disk (VmPing *self)
{
  return dup_target (self, fails);
}

/* Returns: (nullable): the same for a network disk whose requests have been pending from one ping to the next */
char *
vm_ping_dup_hanging_disk (VmPing *self)
{
  return dup_target (self, hangs);
}

static gboolean
has_pending (gpointer alias, gpointer disk, gpointer unused)
{
  return ((Disk *) disk)->queues.pending > 0;
}

/* Pings, waits for the answer, and forgets the progress so far. */
static void
ping_now (VmPing *self, virDomain *domain)
{
  gint64 deadline = g_get_monotonic_time () + PATIENCE_US;

  send_if_due (self, domain, 0);
  g_mutex_lock (&lock);
  while (self->domain != NULL && g_cond_wait_until (&answered, &lock, deadline))
    continue;
  self->progressed_at = 0;
  g_mutex_unlock (&lock);
}

/* Replaces what earlier pings have found. It takes one ping to count past requests, one to see that others are pending,
 * and one to see that those hang. Blocks. */
void
vm_ping_refresh (VmPing *self, virDomain *domain)
{
  g_autofree char *waiting = NULL;

  ping_now (self, domain);
  ping_now (self, domain);
  waiting = dup_target (self, has_pending);
  if (waiting == NULL)
    return;
  g_usleep (PATIENCE_US);
  ping_now (self, domain);
}

/* Whether the last ping has found newly completed disk requests. */
gboolean
vm_ping_shows_progress (VmPing *self)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  return g_get_monotonic_time () - self->progressed_at < PROGRESS_US;
}

/* Whether hung guests hold all threads, so that the other guests are not asked. */
gboolean
vm_ping_are_all_stuck (void)
{
  G_GNUC_UNUSED g_autoptr (GMutexLocker) locker = g_mutex_locker_new (&lock);

  return busy_threads == THREADS && g_get_monotonic_time () - last_ping_at >= STUCK_US;
}
