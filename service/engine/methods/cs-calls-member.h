/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_calls_is_confirmed (CsEngine *self, CsRequest *request, const char *what);

G_END_DECLS
