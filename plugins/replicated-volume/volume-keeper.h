/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* The threads of a running instance: one for the rounds, which DRBD's events wake, and one for the chores. */
typedef struct _VolumeKeeper VolumeKeeper;

/* Fails if another resource has the volume. */
VolumeKeeper *volume_keeper_new (VolumeInstance *instance, GError **error);
void volume_keeper_start (VolumeKeeper *self);
/* Waits for the threads, and leaves DRBD as it is. */
void volume_keeper_free (VolumeKeeper *self);
void volume_keeper_wake (VolumeKeeper *self);

G_END_DECLS
