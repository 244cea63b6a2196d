/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-placement.h"

G_BEGIN_DECLS

void cs_instance_choice_sort (CsPlacement *placement, GPtrArray *instances);
GPtrArray *cs_instance_choice_add (CsPlacement *placement, const CsGroup *clone);

G_END_DECLS
