/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_shutdown_still_decides (CsEngine *self);
void cs_shutdown_look (CsEngine *self);
CsTransaction *cs_shutdown_take_leave (CsEngine *self);

G_END_DECLS
