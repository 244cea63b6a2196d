/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

char *cs_reachability_why_rather_not (CsPlacement *placement, CsGroup *group, CsNode *node);

G_END_DECLS
