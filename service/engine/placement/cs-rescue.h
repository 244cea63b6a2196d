/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

gboolean cs_rescue_choose (CsPlacement *placement, CsGroup *group, CsPlaceCase which, const char *from, CsPlace *place);
gboolean cs_rescue_choose_successor (CsPlacement *placement,
                                     CsGroup *group,
                                     CsPlaceCase which,
                                     const char *from,
                                     CsPlace *place);
gboolean
cs_rescue_elect (CsPlacement *placement, CsGroup *primary, CsPlaceCase which, const char *from, CsPlace *place);
gboolean cs_rescue_choose_exit (CsPlacement *placement,
                                CsGroup *group,
                                CsPlaceCase which,
                                gboolean may_displace,
                                const CsNode *node,
                                CsPlace *place);
gboolean cs_rescue_choose_room (CsPlacement *placement,
                                CsGroup *group,
                                CsNode *node,
                                gboolean has_victims,
                                gboolean may_displace,
                                CsPlace *place);
void cs_rescue_note_move (CsPlacement *placement, CsTransaction *change, CsGroup *group, CsNode *node);
void cs_rescue_suppose (CsPlacement *placement, CsGroup *group, CsNode *node);
gboolean cs_rescue_may_fit (const CsPlacement *placement, CsGroup *group, const CsNode *except);
