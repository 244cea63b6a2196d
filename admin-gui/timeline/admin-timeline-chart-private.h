/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-timeline-chart.h"
#include "admin-timeline-drawing.h"

G_BEGIN_DECLS

#define ADMIN_TIMELINE_STEP 1.5

struct _AdminTimelineChart
{
  GtkWidget parent_instance;

  AdminOutages *outages;    /* (owned) */
  ClusterOutage *selected;  /* (owned) (nullable) */
  GtkAdjustment *scroll;    /* (owned): of the view that it is in */
  GPtrArray *tracks;        /* (owned) (nullable) (element-type AdminTrack) */
  GPtrArray *shown;         /* (owned) (element-type AdminTrack) */
  gboolean is_all;
  AdminTimescale scale;
  gint64 pan_from_us;
};

AdminTimelineDrawing admin_timeline_chart_get_drawing   (AdminTimelineChart *self,
                                                         cairo_t            *cairo);
void admin_timeline_chart_select (AdminTimelineChart *self, ClusterOutage *outage);
void                 admin_timeline_chart_add_input     (AdminTimelineChart *self);

G_END_DECLS
