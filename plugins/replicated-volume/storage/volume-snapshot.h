/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-lvm.h"

G_BEGIN_DECLS

/* The snapshot of a copy, for a backup. It is below DRBD, so it delays no demotion. A copy has at most one, which
 * belongs to a systemd unit. */

/* Handles the type's verbs plan-snapshot, take-snapshot, check-snapshot and drop-snapshot. */
ClusterResourceResult volume_snapshot_control (const char *verb, GVariant *input, GVariant **output, GError **error);
/* Removes the snapshot of @stored, if it has one, and ends its unit. Hold the lock of the pools. */
gboolean volume_snapshot_drop (const VolumeStored *stored, GError **error);
/* The size of a snapshot of @size bytes, if the pool has @available */
guint64 volume_snapshot_choose_size (guint64 size, guint64 available);

G_END_DECLS
