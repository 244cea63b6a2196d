/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-outlook.h"
#include "admin-procedure.h"

G_BEGIN_DECLS

void admin_hand_back_add (AdminProcedure *procedure, ClusterGroup *group, gboolean is_plan);
AdminOutlook *admin_hand_back_describe (AdminProcedure *procedure, GPtrArray *replies);

G_END_DECLS
