/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-sequence.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_STAGE_ROW (admin_stage_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminStageRow, admin_stage_row, ADMIN, STAGE_ROW, AdwActionRow)

void admin_stage_row_show (AdminStageRow *self, AdminStep *const *steps, guint n_steps);

G_END_DECLS
