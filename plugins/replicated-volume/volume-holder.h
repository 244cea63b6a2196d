/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-keeper.h"

G_BEGIN_DECLS

/* Owns the instance and the keeper of an open resource. Any thread may call the functions. */

gpointer volume_holder_open (ClusterResource *resource, GError **error);
void volume_holder_close (ClusterResource *resource);
/* Returns NULL while the resource is stopped. */
VolumeInstance *volume_holder_ref_instance (ClusterResource *resource);
/* @is_serving: the volume is already mounted. */
VolumeInstance *volume_holder_start (ClusterResource *resource, gboolean is_serving, GError **error);
void volume_holder_wake (ClusterResource *resource);
/* Without @is_graceful, it may return while a secondary is still being removed. */
gboolean volume_holder_stop (ClusterResource *resource, gboolean is_graceful, GError **error);

G_END_DECLS
