/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-maintenance.h"
#include "cs-why.h"

G_BEGIN_DECLS

char *cs_maintenance_get_end_command (CsGroup *group);
CsWhy *cs_maintenance_why (CsGroup *group);
gboolean cs_maintenance_outlives_lease (CsEngine *self);

G_END_DECLS
