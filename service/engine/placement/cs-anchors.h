/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

char *cs_anchors_why_not (CsPlacement *placement, CsGroup *group, CsNode *node);
gboolean cs_anchors_are_online (CsPlacement *placement, CsGroup *group, CsNode *node);
CsGroup *cs_anchors_find_owned_by (CsModel *model, CsGroup *group, GHashTable *nodes);
GPtrArray *cs_anchors_list_preferred (CsPlacement *placement, CsGroup *group);
gint64 cs_anchors_count_preferred (CsPlacement *placement, CsGroup *group, CsNode *node);
