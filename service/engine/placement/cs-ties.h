/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

GPtrArray *cs_ties_collect (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_collect_providers (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_list_neighbors (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_list_fellow_movers (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_list_primaries (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_list_needed_primaries (CsModel *model, CsGroup *group);
GPtrArray *cs_ties_order_clones (CsModel *model);
gboolean cs_ties_is_dependent_primary (CsModel *model, CsGroup *group);
CsGroup *cs_ties_find_primary (CsModel *model, CsGroup *group);
CsGroup *cs_ties_get_leader (CsModel *model, CsGroup *group);
