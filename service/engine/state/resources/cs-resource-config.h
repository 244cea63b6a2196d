/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_resource_config_has_fallback (CsEngine *self, CsResource *resource);
GVariant *cs_resource_config_new (CsEngine *self, CsResource *resource, gboolean is_start);

G_END_DECLS
