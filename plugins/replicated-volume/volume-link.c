/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "volume-link.h"
#include "volume-network.h"

#define MAX_PAUSE_S 10

/* DRBD counts a resynchronized block as done without a flush. After a power cut, the target can lack such blocks: a
 * disk's cache has lost them, or a pool file still has them as reserved, and reads zeros. */
static gboolean
restart_resynchronization (VolumeInstance *self, GError **error)
{
  const VolumeState *state = &self->view.state;

  if (!self->is_bitmap_sound && state->disk == VOLUME_DISK_INCONSISTENT && !state->is_blank
      && !volume_instance_act (self, VOLUME_DRBD_INVALIDATE, error))
    return FALSE;
  self->is_bitmap_sound = TRUE;
  return TRUE;
}

/* DRBD gives up when it refuses the peer, for example while both are primaries. */
static gboolean
connect_to_peer (VolumeInstance *self, VolumeConnection connection, GError **error)
{
  g_autofree char *secret = NULL;
  gint64 now = g_get_monotonic_time ();

  if (self->is_in_doubt || now < self->connect_at || !volume_rules_may_connect (&self->view)
      || !volume_network_is_usable (self->tunnel, &connection))
    return TRUE;
  connection.secret = secret = volume_network_dup_secret (self->resource, error);
  if (secret == NULL || !restart_resynchronization (self, error)
      || !volume_drbd_connect (&self->drbd, &connection, error))
    return FALSE;
  self->n_attempts++;
  self->connect_at = now + MIN (self->n_attempts, MAX_PAUSE_S) * G_TIME_SPAN_SECOND;
  self->detection_ms = connection.detection_ms;
  return TRUE;
}

gboolean
volume_link_tend (VolumeInstance *self, GError **error)
{
  const VolumeView *view = &self->view;
  VolumeConnection connection = {
    .address = view->record.slots[view->slot].address,
    .peer_address = view->record.slots[1 - view->slot].address,
    .port = view->record.port,
    .detection_ms = volume_network_get_detection_ms (self->resource),
  };
  g_autofree char *settings =
    g_strdup_printf ("%s %s %u", connection.address, connection.peer_address, connection.port);
  g_autofree char *address = NULL;

  if (view->state.link != VOLUME_LINK_NONE && g_strcmp0 (settings, self->connection) != 0)
    return volume_instance_act (self, VOLUME_DRBD_CUT, error);
  if (view->state.link >= VOLUME_LINK_CONNECTED)
    self->n_attempts = 0;
  if (view->state.link == VOLUME_LINK_CONNECTED && connection.detection_ms != self->detection_ms)
    {
      self->detection_ms = connection.detection_ms;
      return volume_drbd_set_timeouts (&self->drbd, connection.detection_ms, error);
    }
  address = volume_network_dup_address (self->resource, self->tunnel, &connection, NULL, error);
  if (address == NULL || view->state.link != VOLUME_LINK_NONE || *connection.peer_address == '\0')
    return address != NULL;
  g_free (self->connection);
  self->connection = g_steal_pointer (&settings);
  return connect_to_peer (self, connection, error);
}
