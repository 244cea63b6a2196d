/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-window.h"

G_BEGIN_DECLS

void admin_travel_install (GtkWidgetClass *window_class);
void admin_travel_update  (AdminWindow    *window);

G_END_DECLS
