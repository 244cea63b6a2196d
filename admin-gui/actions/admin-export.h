/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_export_write      (AdminContext *context,
                              GFile        *file);
void admin_export_add_action (AdminContext *context);

G_END_DECLS
