/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-action.h"

G_BEGIN_DECLS

void admin_agent_menu_add (GtkWidget     *row,
                           ClusterObject *cluster);

G_END_DECLS
