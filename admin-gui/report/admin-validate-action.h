/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_validate_action_add (AdminContext *context);

G_END_DECLS
