/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_probe_find_twin (CsEngine *self, CsResource *resource);

G_END_DECLS
