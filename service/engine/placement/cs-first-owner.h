/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_ownership_give_new (CsEngine *self, CsTransaction *change, const char *group_id);

G_END_DECLS
