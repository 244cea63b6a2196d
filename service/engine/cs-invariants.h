/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_invariants_check (CsEngine *self, GHashTable *group_ids);

G_END_DECLS
