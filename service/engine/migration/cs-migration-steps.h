/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-migration.h"
#include "cs-report.h"

G_BEGIN_DECLS

void cs_migration_steps_look (CsEngine *self, CsGroup *group);
void cs_migration_steps_report (CsEngine *self, const CsReport *report);
void cs_migration_steps_reclaim (CsEngine *self, CsResource *guest);
gboolean cs_migration_steps_keep_copy (CsEngine *self, CsResource *resource);
void cs_migration_steps_hear (CsEngine *self, GVariant *status);

G_END_DECLS
