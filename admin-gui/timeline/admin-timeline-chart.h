/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-outages.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_TIMELINE_CHART (admin_timeline_chart_get_type ())
G_DECLARE_FINAL_TYPE (AdminTimelineChart, admin_timeline_chart, ADMIN, TIMELINE_CHART, GtkWidget)

GtkWidget *admin_timeline_chart_new          (AdminOutages       *outages,
                                              GtkAdjustment      *scroll);
void       admin_timeline_chart_zoom         (AdminTimelineChart *self,
                                              double              factor);
void       admin_timeline_chart_show_all     (AdminTimelineChart *self,
                                              gboolean            is_all);
guint      admin_timeline_chart_get_n_tracks (AdminTimelineChart *self,
                                              guint              *n_shown);
ClusterOutage *admin_timeline_chart_get_selected (AdminTimelineChart *self);

G_END_DECLS
