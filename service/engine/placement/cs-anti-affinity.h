/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

GPtrArray *cs_anti_affinity_list_tagged (CsModel *model);
gboolean cs_anti_affinity_are_rivals (CsModel *model, CsGroup *group, CsGroup *other, gboolean only_enforced);
gboolean cs_anti_affinity_outranks (CsGroup *group, CsGroup *other);
