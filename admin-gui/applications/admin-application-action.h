/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-window.h"

G_BEGIN_DECLS

void admin_application_action_add (AdminWindow *window);

G_END_DECLS
