/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-drbd.h"
#include "volume-pool.h"

G_BEGIN_DECLS

/* What a volume needs from drbd-utils. */

gboolean volume_programs_create_metadata (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error);
/* Does everything that must precede an attach. */
gboolean volume_programs_prepare (const VolumeDrbd *drbd, const VolumeBacking *backing, GError **error);
/* Returns the minor that was last prepared for @name since the node has booted, or 0. */
guint volume_programs_find_minor (const char *name);

G_END_DECLS
