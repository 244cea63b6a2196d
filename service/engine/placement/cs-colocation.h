/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

char *cs_colocation_why_not_alone (CsPlacement *placement, CsGroup *group, CsNode *node);
char *cs_colocation_why_not (CsPlacement *placement, CsGroup *group, CsNode *node);
char *cs_colocation_why_no_election (CsPlacement *placement, CsGroup *primary, CsNode *node);
char *cs_colocation_why_displacing (CsPlacement *placement, CsGroup *group, CsNode *node);
gboolean cs_colocation_has_providers_at (CsPlacement *placement, CsGroup *group, CsNode *node);
CsNode *cs_colocation_find_meeting (CsPlacement *placement, CsGroup *group);
GPtrArray *cs_colocation_list_companions (CsPlacement *placement, CsGroup *group, CsNode *node);
void cs_colocation_send_companions (CsPlacement *placement,
                                    CsTransaction *change,
                                    CsGroup *group,
                                    CsNode *node,
                                    gboolean is_chosen);
