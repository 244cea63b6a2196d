/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-resource.h"

G_BEGIN_DECLS

gboolean cs_resources_have_state (const GPtrArray *resources, CsResourceState state);
const char *cs_resource_find_degradation (const CsResource *self, const char *key);
const char *cs_resource_get_outside_stop (const CsResource *self);
const char *cs_resources_find_degradation (const GPtrArray *resources, const char *key);

G_END_DECLS
