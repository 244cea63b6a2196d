/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_calls_pass_maintenance (CsEngine *self, CsRequest *request);
gboolean cs_calls_is_deferred (CsEngine *self, CsRequest *request);

G_END_DECLS
