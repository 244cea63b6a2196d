/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_last_ran_look (CsEngine *self, CsGroup *group);
void cs_last_ran_committed (CsEngine *self, const GError *error);
void cs_last_ran_retry (CsEngine *self);

G_END_DECLS
