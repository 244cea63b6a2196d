/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_calls_check_online (CsEngine *self, CsRequest *request, GPtrArray *resources);

G_END_DECLS
