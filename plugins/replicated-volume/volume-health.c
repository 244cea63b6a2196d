/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-resource-health.h"
#include "cluster-shell.h"
#include "volume-health.h"
#include "volume-network.h"

#define STALL_GRACE (3 * G_TIME_SPAN_SECOND)
#define DISK_GRACE (30 * G_TIME_SPAN_SECOND)
#define GRACE (10 * G_TIME_SPAN_SECOND)

G_GNUC_PRINTF (5, 6)
static void
report (VolumeInstance *self, const char *key, const char *remedy, gboolean applies, const char *format, ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = applies ? g_strdup_vprintf (format, arguments) : NULL;
  va_end (arguments);
  cluster_resource_set_degraded (self->resource, key, message, applies ? remedy : NULL);
}

/* @node is empty if the user has to choose a copy. */
G_GNUC_PRINTF (6, 7)
static void
advise (VolumeInstance *self,
        const char *key,
        const char *action,
        const char *node,
        gboolean applies,
        const char *format,
        ...)
{
  g_autofree char *message = NULL;
  va_list arguments;

  va_start (arguments, format);
  message = applies ? g_strdup_vprintf (format, arguments) : NULL;
  va_end (arguments);
  cluster_resource_set_degraded_with_remedy (self->resource, key, message,
                                             g_variant_new_parsed ("{'action': <%s>, 'node': <%s>}", action, node));
}

static gboolean
has_lasted (gint64 since, gint64 time)
{
  return g_get_monotonic_time () - since >= time;
}

/* The cluster reports these itself. */
static gboolean
is_cluster_trouble (const GError *error)
{
  return g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NO_QUORUM)
         || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_NOT_READY)
         || g_error_matches (error, CLUSTER_ERROR, CLUSTER_ERROR_TIMED_OUT);
}

static gboolean
is_redundant (const VolumeView *view)
{
  return view->record.current == VOLUME_BOTH && volume_rules_is_in_sync (view);
}

static gboolean
is_stalled (VolumeInstance *self)
{
  return has_lasted (self->writable_at, self->view.state.is_suspended ? STALL_GRACE : DISK_GRACE);
}

static const char *
describe_link (VolumeInstance *self)
{
  if (self->view.state.link == VOLUME_LINK_VERIFYING)
    return "verifying";
  if (self->view.state.link >= VOLUME_LINK_CONNECTED)
    return self->view.state.link == VOLUME_LINK_COPYING ? "copying" : "streaming";
  return volume_instance_has_node (self, CLUSTER_NODES_PRIMARY, NULL) ? "disconnected" : "waiting";
}

static const char *
describe_disk (VolumeDiskState disk)
{
  if (disk >= VOLUME_DISK_CONSISTENT)
    return disk == VOLUME_DISK_UP_TO_DATE ? "up-to-date" : "consistent";
  if (disk == VOLUME_DISK_NONE)
    return "failed";
  return disk == VOLUME_DISK_OUTDATED ? "outdated" : "inconsistent";
}

static void
publish_figures (VolumeInstance *self)
{
  const VolumeView *view = &self->view;
  gboolean is_serving = g_atomic_int_get (&self->is_serving);
  GVariantDict figures;

  g_variant_dict_init (&figures, NULL);
  g_variant_dict_insert (&figures, "role", "s", is_serving ? "primary" : "replica");
  g_variant_dict_insert (&figures, "replication", "s", describe_link (self));
  g_variant_dict_insert (&figures, "synchronous", "b", is_redundant (view));
  g_variant_dict_insert (&figures, "has-data", "b", volume_rules_may_promote (view));
  g_variant_dict_insert (&figures, "disk", "s", describe_disk (view->state.disk));
  g_variant_dict_insert (&figures, "device", "s", self->device);
  g_variant_dict_insert (&figures, "port", "u", view->record.port);
  if (view->record.is_ready || !self->is_in_doubt)
    g_variant_dict_insert (&figures, "imported", "b", view->record.is_ready);
  if (view->record.capacity != 0)
    g_variant_dict_insert (&figures, "size-bytes", "t", view->record.capacity);
  if (view->state.disk != VOLUME_DISK_NONE)
    g_variant_dict_insert (&figures, "out-of-sync-bytes", "t", view->state.out_of_sync);
  if (is_serving)
    g_variant_dict_insert (&figures, "used-percent", "u", g_atomic_int_get (&self->used_percent));
  if (is_serving)
    g_variant_dict_insert (&figures, "replicas", "u", is_redundant (view) ? 1 : 0);
  if (view->state.link == VOLUME_LINK_COPYING)
    g_variant_dict_insert (&figures, "resync-percent", "u", view->state.percent);
  if (view->state.link == VOLUME_LINK_COPYING && view->state.disk != VOLUME_DISK_UP_TO_DATE)
    g_variant_dict_insert (&figures, "copy-progress", "d", view->state.percent / 100.0);
  if (view->state.link == VOLUME_LINK_VERIFYING)
    g_variant_dict_insert (&figures, "verify-percent", "u", view->state.percent);
  if (view->record.verified_at != 0)
    g_variant_dict_insert (&figures, "verified-at", "t", view->record.verified_at);
  if (!view->record.is_ready && view->state.is_primary)
    g_variant_dict_insert (&figures, "import-percent", "u",
                           self->is_copied ? 100 : g_atomic_int_get (&self->import_percent));
  else if (self->additions != NULL && !self->is_added)
    g_variant_dict_insert (&figures, "import-percent", "u", g_atomic_int_get (&self->import_percent));
  if (is_stalled (self))
    g_variant_dict_insert (&figures, "stalled-seconds", "u",
                           (guint) ((g_get_monotonic_time () - self->writable_at) / G_USEC_PER_SEC));
  cluster_resource_set_figures (self->resource, g_variant_dict_end (&figures));
}

static void
report_as_primary (VolumeInstance *self, const char *peer)
{
  const VolumeView *view = &self->view;
  gboolean is_serving = g_atomic_int_get (&self->is_serving);
  gboolean is_alone = is_serving && view->record.current == VOLUME_ONLY (view->slot);
  g_autofree char *amount = g_format_size_full (view->state.out_of_sync, G_FORMAT_SIZE_IEC_UNITS);

  if (!view->state.is_suspended)
    report (
      self, "outage", NULL, is_stalled (self),
      _ ("The disk below the volume does not answer. If the copy on %s is current, power off this node to fail over"),
      peer);
  else
    report (self, "outage", NULL, is_stalled (self),
            _ ("Writes are suspended until this node reaches the copy on %s or the cluster's majority"), peer);
  report (self, "no-switchover", NULL, is_alone,
          _ ("The volume has only one current copy. It cannot move or fail over until the copy on %s has caught up"),
          peer);
  report (self, "copies-differ", "repair",
          is_serving && is_redundant (view) && view->state.link == VOLUME_LINK_CONNECTED && view->state.out_of_sync > 0,
          _ ("A verification found that the copies differ in %s. A repair overwrites those blocks on %s"), amount,
          peer);
}

static void
report_copy (VolumeInstance *self, const VolumeSlot *own, const VolumeSlot *peer)
{
  const VolumeView *view = &self->view;
  g_autofree char *group = cluster_shell_quote (cluster_resource_get_group_name (self->resource));
  gint64 patience = GRACE + 2 * G_TIME_SPAN_MILLISECOND * volume_network_get_detection_ms (self->resource);
  gboolean has_disk = view->state.disk != VOLUME_DISK_NONE,
           is_apart = has_disk && has_lasted (self->connected_at, patience);
  gboolean has_diverged = own->state == VOLUME_COPY_DIVERGED || peer->state == VOLUME_COPY_DIVERGED;
  gboolean is_stranded = view->record.is_ready && !volume_rules_may_promote (view)
                         && !volume_instance_has_node (self, CLUSTER_NODES_PRIMARY, NULL);

  advise (self, "disk-failed", "replace-copy", own->node, !has_disk,
          _ ("This node's copy is unusable: %s. To create a new one, run: cluster volume replace %s %s"),
          self->disk_error != NULL ? self->disk_error : _ ("DRBD has detached the disk after an I/O error"), group,
          own->node);
  advise (
    self, "diverged", "use-copy", "", own->state == VOLUME_COPY_DIVERGED,
    _ (
      "The copies on %s and %s have both changed, so replication has stopped. To keep one and overwrite the other, run: cluster volume use %s NODE"),
    own->node, peer->node, group);
  advise (
    self, "no-current-copy", "use-copy", own->node,
    is_stranded && is_apart && !has_diverged && own->state >= VOLUME_COPY_WHOLE,
    _ (
      "The volume waits for %s, whose copy may have later writes. If that copy is lost, run: cluster volume use %s %s"),
    peer->node, group, own->node);
  report (self, "no-data", NULL,
          is_stranded && has_disk && own->state < VOLUME_COPY_WHOLE && view->state.link != VOLUME_LINK_COPYING
            && has_lasted (self->redundant_at, patience),
          _ ("This node's copy is incomplete, so the volume cannot start without a complete copy on %s"), peer->node);
  report (
    self, "not-connected", NULL,
    is_apart && !has_diverged && !view->state.is_primary && peer->state >= VOLUME_COPY_BLANK
      && volume_instance_has_node (self, CLUSTER_NODES_ACTIVE, peer->node),
    _ (
      "Replication cannot connect to %s at %s. Check that TCP port %u is open in both directions, and see the kernel's log"),
    peer->node, peer->address, view->record.port);
  report (self, "catching-up", NULL,
          has_disk && !is_apart && !has_diverged && view->record.current == VOLUME_ONLY (1 - view->slot),
          _ ("This node's copy is catching up with the one on %s"), peer->node);
}

void
volume_health_publish (VolumeInstance *self, const GError *trouble)
{
  const VolumeView *view = &self->view;
  const VolumeSlot *slots = view->record.slots;
  gint64 now = g_get_monotonic_time ();

  self->untroubled_at = trouble == NULL || is_cluster_trouble (trouble) ? now : self->untroubled_at;
  if (!view->state.is_suspended && (!view->state.awaits_disk || view->state.disk_activity != self->disk_activity))
    self->writable_at = now;
  self->disk_activity = view->state.disk_activity;
  self->connected_at = view->state.link >= VOLUME_LINK_CONNECTED ? now : self->connected_at;
  self->redundant_at = is_redundant (view) ? now : self->redundant_at;
  report (self, "replication", NULL, trouble != NULL && has_lasted (self->untroubled_at, GRACE), "%s",
          trouble != NULL ? trouble->message : "");
  if (view->slot == VOLUME_NOBODY)
    {
      cluster_resource_set_figures (self->resource, g_variant_new_parsed ("{'has-data': <false>}"));
      return;
    }
  publish_figures (self);
  report_as_primary (self, slots[1 - view->slot].node);
  report_copy (self, &slots[view->slot], &slots[1 - view->slot]);
  report (self, "import-failed", NULL, self->import_error != NULL && !view->record.is_ready,
          _ ("The import has failed: %s"), self->import_error);
  report (self, "cannot-grow", NULL, self->growth_error != NULL, _ ("The volume cannot grow: %s"), self->growth_error);
}
