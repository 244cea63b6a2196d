/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_evacuation_continue (CsEngine *self, CsGroup *stuck, gint64 since_us);

G_END_DECLS
