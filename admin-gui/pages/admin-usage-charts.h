/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_USAGE_CHARTS (admin_usage_charts_get_type ())
G_DECLARE_FINAL_TYPE (AdminUsageCharts, admin_usage_charts, ADMIN, USAGE_CHARTS, GtkBox)

void admin_usage_charts_add (GtkBox *head, ClusterObject *object);

G_END_DECLS
