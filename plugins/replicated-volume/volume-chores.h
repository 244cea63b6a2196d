/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Does one piece of the slow work, if any is due: the first pass of the import, or a step of growth. Returns whether it
 * did. It takes the instance's lock, and rounds must go on while it runs. */
gboolean volume_chores_run (VolumeInstance *self);

G_END_DECLS
