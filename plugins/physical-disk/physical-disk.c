/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "cluster-error.h"
#include "cluster-hand-back.h"
#include "cluster-multipath.h"
#include "cluster-process.h"
#include "cluster-reach.h"
#include "disk-choices.h"
#include "disk-defense.h"
#include "disk-image.h"
#include "disk-paths.h"
#include "disk-place.h"
#include "disk-policy.h"
#include "disk-probe.h"
#include "disk-reservation.h"
#include "disk-review.h"
#include "disk-tool.h"
#include "disk-verbs.h"

/* One command to the disk while nobody may wait long */
#define RELEASE_MS 5000

/* What this process holds of the disk */
typedef struct
{
  char *device;                 /* (nullable) */
  DiskReservation *reservation; /* (nullable) */
  DiskDefense *defense;         /* (nullable): of a quorum disk */
  int fd;                       /* that locks an image, or -1 */
  gboolean is_online;           /* and not only arbitrated */
} DiskHold;

typedef struct
{
  GMutex lock;
  DiskHold hold; /* guarded by @lock */
  gint64 excused_until; /* see cluster_reach_compare() */
} Disk;

static const DiskHold no_hold = { .fd = -1 };

static DiskHold
exchange_hold (ClusterResource *resource,
               DiskHold         hold)
{
  Disk *disk = cluster_resource_get_instance (resource);
  DiskHold old;

  g_mutex_lock (&disk->lock);
  old = disk->hold;
  disk->hold = hold;
  g_mutex_unlock (&disk->lock);
  return old;
}

static void
hold_clear (DiskHold *hold)
{
  g_clear_pointer (&hold->defense, disk_defense_free);
  g_clear_pointer (&hold->reservation, disk_reservation_free);
  g_clear_pointer (&hold->device, g_free);
  if (hold->fd >= 0)
    close (hold->fd);
  hold->fd = -1;
}

static gpointer
disk_open (ClusterResource  *resource,
           GError          **error)
{
  Disk *disk = g_new0 (Disk, 1);

  g_mutex_init (&disk->lock);
  disk->hold = no_hold;
  return disk;
}

static void
disk_close (ClusterResource *resource)
{
  Disk *disk = cluster_resource_get_instance (resource);

  hold_clear (&disk->hold);
  g_mutex_clear (&disk->lock);
  g_free (disk);
}

/* Finds the disk and makes sure that it can be had. @hold: (out): what is held even when this fails */
static gboolean
get_hold_of (ClusterResource    *resource,
             const DiskOptions  *options,
             DiskHold           *hold,
             GError            **error)
{
  g_auto(DiskPlace) place = { 0 };

  if (!disk_place_find (options, &place, error))
    return FALSE;
  if (!place.is_image)
    {
      hold->device = g_strdup (place.device);
      if (!cluster_multipath_is_reachable (hold->device, error))
        return FALSE;
      cluster_multipath_restore_queueing (resource, hold->device);
      return (cluster_resource_was_found (resource) || disk_place_claim (&place, error)) &&
             disk_policy_choose (resource, options, hold->device, &hold->reservation, error);
    }
  if (g_str_equal (options->reservation, "scsi"))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("'%s' is a file, so it can be locked but not reserved; set Reservation to 'auto'"),
                   options->path);
      return FALSE;
    }
  hold->fd = disk_image_lock (options->path, error);
  if (hold->fd < 0)
    return FALSE;
  hold->device = disk_image_attach (resource, options->path, error);
  return hold->device != NULL;
}

static gboolean
is_in_use (const DiskPlace  *place,
           GError          **error)
{
  g_autoptr(GError) problem = NULL;

  if (disk_place_claim (place, &problem) || !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_EXISTS))
    return FALSE;
  g_propagate_error (error, g_steal_pointer (&problem));
  return TRUE;
}

/*
 * Gives up what @hold is, and what a monitor that died may have held; but not while this node uses the disk. A reservation that cannot be released
 * holds up nobody: the next owner takes it. @hold: (transfer full). @is_kept: (out) (optional): whether it is in use
 */
static gboolean
let_go (ClusterResource    *resource,
        const DiskOptions  *options,
        DiskHold            hold,
        gboolean            is_final,
        gboolean           *is_kept,
        GError            **error)
{
  g_auto(DiskPlace) place = { 0 };
  gboolean was_started = cluster_resource_was_started (resource);
  gboolean is_free = TRUE, is_used = FALSE;

  g_clear_pointer (&hold.defense, disk_defense_free);
  if (!disk_place_find (options, &place, NULL))
    is_free = TRUE;
  else if (place.is_image)
    {
      /* Whoever has the lock has the loop device. */
      if (hold.fd < 0)
        hold.fd = disk_image_lock (options->path, NULL);
      is_free = hold.fd < 0 || disk_image_detach (resource, options->path, is_final, error);
      is_used = was_started && !is_free;
    }
  else if (was_started && is_in_use (&place, error))
    is_used = TRUE;
  else if (!g_str_equal (options->reservation, "none") && cluster_multipath_is_reachable (place.device, NULL))
    {
      g_autoptr(DiskReservation) reservation = disk_reservation_new (resource, place.device, RELEASE_MS);
      gboolean is_supported = FALSE;

      if (hold.reservation != NULL || (disk_reservation_is_supported (reservation, &is_supported, NULL) && is_supported))
        is_free = disk_reservation_release (reservation, error);
    }
  if (is_used)
    hold = exchange_hold (resource, hold); /* its name stays too: the file system on it finds its mount by that */
  else
    disk_place_unlink (resource);
  if (is_kept != NULL)
    *is_kept = is_used;
  hold_clear (&hold);
  return is_free && !is_used;
}

static ClusterResourceResult
get_result (const GError *error)
{
  if (g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND) || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT)
      || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED))
    return CLUSTER_RESOURCE_NOT_ON_THIS_NODE;
  return CLUSTER_RESOURCE_FAILED;
}

static const char *
get_way (const DiskHold *hold)
{
  if (hold->reservation != NULL)
    return "scsi";
  return hold->fd >= 0 ? "lock" : "none";
}

static gboolean
come_online (ClusterResource    *resource,
             const DiskOptions  *options,
             DiskHold           *hold,
             GError            **error)
{
  if (!get_hold_of (resource, options, hold, error))
    return FALSE;
  if (hold->reservation != NULL)
    {
      cluster_resource_report (resource, 1, _("reserving '%s'"), hold->device);
      if (!disk_reservation_take (hold->reservation, error))
        return FALSE;
    }
  if (!disk_tool_read (resource, hold->device, options->check_timeout_ms, error) || !disk_place_link (resource, hold->device, error))
    return FALSE;
  /* Terminate may have looked before all this was there. */
  return !g_cancellable_set_error_if_cancelled (cluster_resource_get_cancellable (resource), error);
}

static ClusterResourceResult
disk_online (ClusterResource  *resource,
             GError          **error)
{
  g_autoptr(DiskOptions) options = disk_options_read (resource, error);
  g_autoptr(GError) problem = NULL;
  DiskHold hold = no_hold;
  DiskHold old;
  ClusterResourceResult result;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  old = exchange_hold (resource, no_hold);
  hold_clear (&old);
  if (!come_online (resource, options, &hold, &problem))
    {
      result = get_result (problem);
      g_propagate_error (error, g_steal_pointer (&problem));
      let_go (resource, options, hold, TRUE, NULL, NULL);
      return result;
    }
  cluster_resource_set_status (resource, "Device", g_variant_new_string (hold.device));
  cluster_resource_set_status (resource, "Reservation", g_variant_new_string (get_way (&hold)));
  hold.is_online = TRUE;
  exchange_hold (resource, hold);
  return CLUSTER_RESOURCE_DONE;
}

static ClusterResourceResult
disk_offline (ClusterResource  *resource,
              GError          **error)
{
  g_autoptr(DiskOptions) options = disk_options_read (resource, NULL);

  /* With properties that cannot be understood it was never online. */
  if (options == NULL || let_go (resource, options, exchange_hold (resource, no_hold), FALSE, NULL, error))
    return CLUSTER_RESOURCE_DONE;
  return CLUSTER_RESOURCE_FAILED;
}

/* Returns: (transfer full) (nullable): the device, while it is online */
static char *
dup_device (ClusterResource *resource)
{
  Disk *disk = cluster_resource_get_instance (resource);
  char *device;

  g_mutex_lock (&disk->lock);
  device = g_strdup (disk->hold.device);
  g_mutex_unlock (&disk->lock);
  return device;
}

static void
disk_terminate (ClusterResource *resource)
{
  g_autoptr(DiskOptions) options = disk_options_read (resource, NULL);
  g_autoptr(GError) error = NULL;
  g_autofree char *device = dup_device (resource);
  gboolean is_kept = FALSE;

  if (options != NULL)
    {
      disk_paths_abandon_if_lost (resource, device != NULL ? device : options->path);
      let_go (resource, options, exchange_hold (resource, no_hold), TRUE, &is_kept, &error);
    }
  if (is_kept)
    cluster_resource_signal_remains (resource, "%s", error->message);
  else if (error != NULL)
    cluster_resource_log (resource, G_LOG_LEVEL_CRITICAL, "%s", error->message);
  cluster_process_tree_kill (resource);
}

static gboolean
disk_looks_alive (ClusterResource *resource)
{
  g_autofree char *device = dup_device (resource);

  cluster_multipath_report (resource, device);
  return device != NULL && disk_place_is_there (device) && cluster_multipath_is_reachable (device, NULL);
}

static gboolean
is_reserved (ClusterResource  *resource)
{
  Disk *disk = cluster_resource_get_instance (resource);
  gboolean is_reserved;

  g_mutex_lock (&disk->lock);
  is_reserved = disk->hold.reservation != NULL;
  g_mutex_unlock (&disk->lock);
  return is_reserved;
}

static gboolean
check_device (ClusterResource *resource, const char *device, guint timeout_ms, GError **error)
{
  g_autoptr(DiskReservation) reservation = NULL;

  if (!cluster_multipath_wait (resource, device, timeout_ms, error) || !disk_tool_read (resource, device, timeout_ms, error))
    return FALSE;
  if (!is_reserved (resource))
    return TRUE;
  reservation = disk_reservation_new (resource, device, timeout_ms);
  return disk_reservation_is_held (reservation, error);
}

/* Silence is a failure only if a standby can read the disk. An I/O error or a lost reservation needs a new start. */
static gboolean
should_wait (ClusterResource *resource, const DiskOptions *options, const char *device, const GError *problem)
{
  Disk *disk = cluster_resource_get_instance (resource);
  gboolean is_silent = g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT) || !cluster_multipath_is_reachable (device, NULL);

  return is_silent && cluster_reach_may_wait (resource) && cluster_reach_compare (resource, options->path, &disk->excused_until);
}

static gboolean
disk_is_alive (ClusterResource  *resource,
               GError          **error)
{
  g_autoptr(DiskOptions) options = disk_options_read (resource, error);
  g_autofree char *device = dup_device (resource);
  g_autoptr(GError) problem = NULL;

  if (options == NULL)
    return FALSE;
  if (device == NULL || !disk_place_is_there (device))
    {
      g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED, _("'%s' has disappeared from this node; check the storage connection"), options->path);
      return FALSE;
    }
  cluster_multipath_report (resource, device);
  if (!check_device (resource, device, options->check_timeout_ms, &problem) && !should_wait (resource, options, device, problem))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  cluster_reach_report_wait (resource, problem != NULL ? options->path : NULL);
  return TRUE;
}

/* Returns: whether this node has the disk now, and nobody else */
static gboolean
win (ClusterResource    *resource,
     const DiskHold     *hold,
     GError            **error)
{
  if (hold->reservation != NULL)
    return disk_defense_challenge (hold->reservation, cluster_resource_get_cancellable (resource), error);
  if (hold->fd >= 0)
    return TRUE;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_UNSUPPORTED,
               _("'%s' cannot be the quorum disk because it does not support SCSI persistent reservations"), hold->device);
  return FALSE;
}

/* Takes the disk as the cluster's quorum device, also when it is online already. */
static ClusterResourceResult
disk_arbitrate (ClusterResource  *resource,
                GError          **error)
{
  g_autoptr(DiskOptions) options = disk_options_read (resource, error);
  DiskHold hold;

  if (options == NULL)
    return CLUSTER_RESOURCE_NOT_ON_ANY_NODE;
  hold = exchange_hold (resource, no_hold);
  g_clear_pointer (&hold.defense, disk_defense_free);
  if ((hold.device != NULL || get_hold_of (resource, options, &hold, error)) && win (resource, &hold, error))
    {
      if (hold.reservation != NULL)
        hold.defense = disk_defense_new (resource, hold.reservation);
      exchange_hold (resource, hold);
      return CLUSTER_RESOURCE_DONE;
    }
  if (hold.is_online)
    exchange_hold (resource, hold);
  else if (hold.fd >= 0)
    let_go (resource, options, hold, TRUE, NULL, NULL);
  else
    /* The registration was removed by the node that defends the disk. */
    hold_clear (&hold);
  return CLUSTER_RESOURCE_FAILED;
}

static ClusterResourceResult
disk_release (ClusterResource  *resource,
              GError          **error)
{
  DiskHold hold = exchange_hold (resource, no_hold);
  gboolean is_online = hold.is_online;

  g_clear_pointer (&hold.defense, disk_defense_free);
  exchange_hold (resource, hold);
  return is_online ? CLUSTER_RESOURCE_DONE : disk_offline (resource, error);
}

/* A reservation that nobody renews could lock this node out after a reboot, so a hand-back releases it. */
static ClusterResourceResult
disk_control (ClusterResource *resource, const char *verb, GVariant *input, GVariant **output, GError **error)
{
  g_autofree char *device = dup_device (resource);

  if (!g_str_equal (verb, CLUSTER_HAND_BACK_VERB))
    return CLUSTER_RESOURCE_UNKNOWN_VERB;
  if (is_reserved (resource) && !cluster_hand_back_has (input, "plan"))
    {
      g_autoptr(DiskReservation) reservation = disk_reservation_new (resource, device, RELEASE_MS);

      if (disk_release (resource, error) != CLUSTER_RESOURCE_DONE || !disk_reservation_release (reservation, error))
        return CLUSTER_RESOURCE_FAILED;
    }
  return cluster_hand_back_add (output, "warnings", _("nothing keeps other nodes from using '%s' any more, and its name in /dev/cluster will not survive a reboot"), device);
}

#define RESTART CLUSTER_PROPERTY_RESTART

static const ClusterPropertySpec properties[] = {
  { "Path", "s", NULL, 0, 0, NULL, NULL, CLUSTER_PROPERTY_REQUIRED | RESTART, N_("Persistent name of the disk, such as /dev/disk/by-id/…, or a disk image file") },
  { "Reservation", "s", "'auto'", 0, 0, DISK_RESERVATIONS, NULL, RESTART, N_("Use a SCSI-3 persistent reservation: if the disk supports it (auto), always (scsi) or never (none)") },
  { "CheckTimeoutMs", "u", G_STRINGIFY (DISK_CHECK_MS), 1, 3600000, NULL, "ms", 0, N_("Timeout for the disk to respond") },
  { NULL },
};

static const ClusterResourceTable table = {
  .abi = CLUSTER_RESOURCE_ABI,
  .size = sizeof (ClusterResourceTable),
  .type_name = "physical-disk",
  .display_name = N_("Physical Disk"),
  .description = N_("A shared disk that only one node uses at a time"),
  .version = PACKAGE_VERSION,
  .flags = CLUSTER_RESOURCE_FLAG_STORAGE | CLUSTER_RESOURCE_FLAG_QUORUM,
  .properties = properties,
  .is_alive_poll_ms = 30000,
  .open = disk_open,
  .close = disk_close,
  .online = disk_online,
  .offline = disk_offline,
  .probe = disk_probe,
  .review = disk_review,
  .terminate = disk_terminate,
  .looks_alive = disk_looks_alive,
  .is_alive = disk_is_alive,
  .arbitrate = disk_arbitrate,
  .release = disk_release,
  .resource_control = disk_control,
  .resource_type_control = disk_type_control,
};

const ClusterResourceTable *
cluster_resource_startup (const char  *type_name,
                          guint        abi_min,
                          guint        abi_max,
                          GError     **error)
{
  if (g_str_equal (type_name, table.type_name) && abi_min <= CLUSTER_RESOURCE_ABI && CLUSTER_RESOURCE_ABI <= abi_max)
    return &table;
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE, _("this module provides type '%s' only for Resource API version %d"), table.type_name,
               CLUSTER_RESOURCE_ABI);
  return NULL;
}
