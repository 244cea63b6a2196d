/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_abandon_look (CsEngine *self, CsGroup *group);
gboolean cs_abandon_is_overdue (CsEngine *self, CsResource *resource);
void cs_abandon_record (CsEngine *self, CsResource *resource);

G_END_DECLS
