/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_engine_reconcile_groups (CsEngine *self, GHashTable *reconciled);

G_END_DECLS
