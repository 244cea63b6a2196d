/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-timescale.h"
#include "admin-track.h"

G_BEGIN_DECLS

#define ADMIN_TIMELINE_ROW_HEIGHT 28
#define ADMIN_TIMELINE_FIGURE_WIDTH 100
#define ADMIN_TIMELINE_AXIS_HEIGHT 26

/**
 * AdminTimelineDrawing:
 * @widget: what is drawn
 * @cairo: where to
 * @scale: the part of time that is shown
 * @width: of the whole
 * @title_width: of the titles, which come first
 * @is_reversed: whether reading begins at the right
 * @figures_width: of the columns with the availability, which come last
 * @selected: (nullable): the outage that is outlined
 *
 * All that the parts of a timeline need to draw themselves.
 */
typedef struct
{
  GtkWidget *widget;
  cairo_t *cairo;
  const AdminTimescale *scale;
  double width;
  double title_width;
  gboolean is_reversed;
  double figures_width;
  ClusterOutage *selected;
} AdminTimelineDrawing;

double admin_timeline_drawing_get_x    (const AdminTimelineDrawing *self,
                                        gint64                      time_us);
void   admin_timeline_drawing_axis     (const AdminTimelineDrawing *self,
                                        double                      y,
                                        double                      height);
void   admin_timeline_drawing_track    (const AdminTimelineDrawing *self,
                                        AdminTrack                 *track,
                                        double                      y);
void   admin_timeline_drawing_sample   (const AdminTimelineDrawing *self,
                                        const char                 *kind,
                                        double                      height);

G_END_DECLS
