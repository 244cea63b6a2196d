/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* This node's copy: its logical volume and its DRBD device. The functions need the instance's lock. */

/* Attaches the copy, carries out an order for it, or closes it after its disk has failed. */
gboolean volume_copy_tend (VolumeInstance *self, GError **error);
/* If I/O is suspended: silences the users, and then makes all I/O fail. */
gboolean volume_copy_abandon (VolumeInstance *self, GError **error);
/* The file system must be unmounted for these. */
gboolean volume_copy_demote (VolumeInstance *self, GError **error);
gboolean volume_copy_close (VolumeInstance *self, gboolean is_graceful, GError **error);

G_END_DECLS
