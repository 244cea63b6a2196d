/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "volume-instance.h"

G_BEGIN_DECLS

/* Sets the figures and degradations. @trouble (nullable) is why the round has failed. Needs the instance's lock. */
void volume_health_publish (VolumeInstance *self, const GError *trouble);

G_END_DECLS
