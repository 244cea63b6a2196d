/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "disk-defense.h"
#include "disk-tool.h"

/* Who has the disk looks this often whether somebody else has registered; who wants it waits until the other must have looked twice. */
#define DEFENSE_INTERVAL_MS 3000
#define CHALLENGE_MS (2 * DEFENSE_INTERVAL_MS + 1000)

struct _DiskDefense
{
  ClusterResource *resource;
  DiskReservation *reservation; /* not owned; used by the thread alone until disk_defense_free() */
  GCancellable *cancellable;
  GThread *thread;
};

/* Removes every registration of another node. Returns: whether the disk is still this node's */
static gboolean
defend (DiskDefense  *self,
        GError      **error)
{
  g_auto(DiskReservationState) state = { 0 };
  guint64 own = disk_reservation_get_key (self->reservation);

  if (!disk_reservation_is_held (self->reservation, error) || !disk_reservation_read (self->reservation, &state, error))
    return FALSE;
  for (guint i = 0; i < state.keys->len; i++)
    {
      guint64 key = g_array_index (state.keys, guint64, i);

      if (key != own && disk_reservation_is_related (self->reservation, key) && !disk_reservation_evict (self->reservation, key, error))
        return FALSE;
    }
  return TRUE;
}

static gpointer
run (gpointer data)
{
  DiskDefense *self = data;
  g_autoptr(GError) error = NULL;

  while (!g_cancellable_is_cancelled (self->cancellable))
    {
      if (!defend (self, &error))
        {
          cluster_resource_quorum_lost (self->resource, "%s", error->message);
          return NULL;
        }
      disk_tool_pause (DEFENSE_INTERVAL_MS, self->cancellable);
    }
  return NULL;
}

/**
 * disk_defense_new:
 * @resource: a resource that was arbitrated
 * @reservation: its reservation, held by this node; must outlive the answer, and is used by nobody else meanwhile
 *
 * Returns: (transfer full): its defense, which has begun
 */
DiskDefense *
disk_defense_new (ClusterResource *resource,
                  DiskReservation *reservation)
{
  DiskDefense *self = g_new0 (DiskDefense, 1);

  self->resource = resource;
  self->reservation = reservation;
  self->cancellable = g_cancellable_new ();
  self->thread = g_thread_new ("disk-defense", run, self);
  return self;
}

/**
 * disk_defense_free:
 * @self: (transfer full): a defense
 *
 * Ends it. Waits for the command that is on its way, at most as long as one may take.
 */
void
disk_defense_free (DiskDefense *self)
{
  g_cancellable_cancel (self->cancellable);
  g_thread_join (self->thread);
  g_object_unref (self->cancellable);
  g_free (self);
}

/**
 * disk_defense_challenge:
 * @reservation: a reservation
 * @cancellable: (nullable): ends it early
 * @error: %CLUSTER_ERROR_CONFLICT: the node that has the disk lives and defends it
 *
 * Takes a quorum disk: at once when nobody has it, or after the one who has it was given the time to defend it. Blocks for seconds.
 *
 * Returns: whether this node has it now
 */
gboolean
disk_defense_challenge (DiskReservation  *reservation,
                        GCancellable     *cancellable,
                        GError          **error)
{
  guint64 own = disk_reservation_get_key (reservation);
  g_auto(DiskReservationState) before = { 0 };
  g_auto(DiskReservationState) after = { 0 };

  if (!disk_reservation_read (reservation, &before, error))
    return FALSE;
  if (before.holder == 0 || before.holder == own || !disk_reservation_is_related (reservation, before.holder))
    return disk_reservation_take (reservation, error);
  if (!disk_reservation_register (reservation, error))
    return FALSE;
  disk_tool_pause (CHALLENGE_MS, cancellable);
  if (g_cancellable_set_error_if_cancelled (cancellable, error))
    {
      disk_reservation_release (reservation, NULL);
      return FALSE;
    }
  if (!disk_reservation_read (reservation, &after, error))
    return FALSE;
  if (disk_reservation_state_has (&after, own))
    return disk_reservation_take (reservation, error);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_CONFLICT, _("another node has reserved the quorum disk and is "
                                                               "renewing its reservation"));
  return FALSE;
}
