/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_lost_link_is_reported (const CsResource *resource);
void cs_lost_link_look (CsEngine *self, CsGroup *group);

G_END_DECLS
