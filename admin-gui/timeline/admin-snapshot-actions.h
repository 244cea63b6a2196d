/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_snapshot_actions_add  (AdminContext *context);
void admin_snapshot_actions_save (AdminContext *context,
                                  GFile        *file);

G_END_DECLS
