/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Brings the record and DRBD into agreement, and publishes the result. This is also the fence handler: only a round
 * resumes I/O after the peer is lost. After an error, the next round tries again. */
gboolean volume_round_run (VolumeInstance *self, GError **error);

G_END_DECLS
