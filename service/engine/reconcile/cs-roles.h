/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-model.h"
#include "cs-report.h"

G_BEGIN_DECLS

void cs_roles_report (CsEngine *self, const CsReport *report);
void cs_roles_adopt (CsEngine *self, CsGroup *primary);
void cs_roles_look (CsEngine *self, CsResource *resource);

G_END_DECLS
