/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-private.h"

G_BEGIN_DECLS

void cs_validate_mounts (GPtrArray *resources, const char *only_object, GVariantBuilder *findings);

G_END_DECLS
