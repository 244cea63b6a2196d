/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-resource.h"
#include "disk-topology.h"

G_BEGIN_DECLS

/**
 * DiskReservation:
 *
 * SCSI-3 persistent reservations of one disk, made by sg_persist(8), or by mpathpersist(8) for a disk with several paths. The upper half of a key
 * tells the resource, the same on every node; the lower half tells the node.
 */
typedef struct _DiskReservation DiskReservation;

/**
 * DiskReservationState:
 * @keys: (element-type guint64): who is registered
 * @holder: whose reservation it is, 0: nobody's
 *
 * What the disk says.
 */
typedef struct
{
  GArray *keys;
  guint64 holder;
} DiskReservationState;

DiskReservation *disk_reservation_new          (ClusterResource       *resource,
                                                const char            *device,
                                                guint                  timeout_ms);
void             disk_reservation_free         (DiskReservation       *self);
gboolean         disk_reservation_is_supported (DiskReservation       *self,
                                                gboolean              *is_supported,
                                                GError               **error);
gboolean         disk_reservation_read         (DiskReservation       *self,
                                                DiskReservationState  *state,
                                                GError               **error);
gboolean         disk_reservation_register     (DiskReservation       *self,
                                                GError               **error);
gboolean         disk_reservation_take         (DiskReservation       *self,
                                                GError               **error);
gboolean         disk_reservation_evict        (DiskReservation       *self,
                                                guint64                key,
                                                GError               **error);
gboolean         disk_reservation_is_held      (DiskReservation       *self,
                                                GError               **error);
gboolean         disk_reservation_release      (DiskReservation       *self,
                                                GError               **error);
const DiskTopology *disk_reservation_get_topology (DiskReservation   *self);
gboolean         disk_reservation_is_in_force  (DiskReservation       *self);
guint64          disk_reservation_get_key      (DiskReservation       *self);
gboolean         disk_reservation_is_related   (DiskReservation       *self,
                                                guint64                key);
gboolean         disk_reservation_state_has    (const DiskReservationState *state,
                                                guint64                key);
void             disk_reservation_state_clear  (DiskReservationState  *state);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (DiskReservation, disk_reservation_free)
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC (DiskReservationState, disk_reservation_state_clear)

G_END_DECLS
