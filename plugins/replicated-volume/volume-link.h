/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Connects when the rules allow it, and follows changes of the settings. Needs the instance's lock. */
gboolean volume_link_tend (VolumeInstance *self, GError **error);

G_END_DECLS
