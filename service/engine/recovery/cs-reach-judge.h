/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reach.h"

G_BEGIN_DECLS

gint64 cs_reach_judge (CsEngine *self,
                       CsReachGroup *entry,
                       const GPtrArray *nodes,
                       CsReachVerdict *verdict,
                       GPtrArray *passing);

G_END_DECLS
