/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-migration.h"

G_BEGIN_DECLS

void cs_migration_hand_over (CsEngine *self, CsTransaction *change, CsGroup *group, CsNode *target);
void
cs_migration_advance (CsEngine *self, CsTransaction *change, CsGroup *group, CsMigrationState state, const char *error);

G_END_DECLS
