/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-migration.h"

G_BEGIN_DECLS

void cs_migration_queue_look (CsEngine *self, CsGroup *group);

G_END_DECLS
