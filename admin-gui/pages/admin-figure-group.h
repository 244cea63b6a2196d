/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FIGURE_GROUP (admin_figure_group_get_type ())
G_DECLARE_FINAL_TYPE (AdminFigureGroup, admin_figure_group, ADMIN, FIGURE_GROUP, AdwPreferencesGroup)

GtkWidget *admin_figure_group_new (ClusterObject *resource);

G_END_DECLS
