/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-timeline-chart-private.h"

/* What is shown at first: a day, of so many groups. */
#define SPAN_US G_TIME_SPAN_DAY
#define REACH_MIN_US (30 * G_TIME_SPAN_DAY)
#define N_GROUPS 7
#define WIDTH_FOR_FIGURES 900
#define TITLE_WIDTH 130
#define TITLE_WIDTH_NARROW 80
#define WIDTH_NARROW 500

/**
 * AdminTimelineChart:
 *
 * A lane for each group, drawn from the record of outages. Only the visible lanes are drawn.
 */

static guint changed_signal;

G_DEFINE_FINAL_TYPE (AdminTimelineChart, admin_timeline_chart, GTK_TYPE_WIDGET)

AdminTimelineDrawing
admin_timeline_chart_get_drawing (AdminTimelineChart *self,
                                  cairo_t            *cairo)
{
  int width = gtk_widget_get_width (GTK_WIDGET (self));

  return (AdminTimelineDrawing) {
    .widget = GTK_WIDGET (self),
    .cairo = cairo,
    .scale = &self->scale,
    .width = width,
    .title_width = width < WIDTH_NARROW ? TITLE_WIDTH_NARROW : TITLE_WIDTH,
    .is_reversed = gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL,
    .figures_width = ADMIN_TIMELINE_FIGURE_WIDTH * (width < WIDTH_NARROW ? 0 : width < WIDTH_FOR_FIGURES ? 1 : 4),
    .selected = self->selected,
  };
}

/* ---- what is there ---- */

static void
choose_shown (AdminTimelineChart *self)
{
  g_ptr_array_set_size (self->shown, 0);
  for (guint i = 0; self->tracks != NULL && i < self->tracks->len && (self->is_all || i < N_GROUPS); i++)
    g_ptr_array_add (self->shown, self->tracks->pdata[i]);
}

/* Returns the same outage in a newer answer, or NULL. */
static ClusterOutage *
find_again (GPtrArray *periods, ClusterOutage *outage)
{
  for (guint i = 0; outage != NULL && i < periods->len; i++)
    if (cluster_outage_get_start_us (periods->pdata[i]) == cluster_outage_get_start_us (outage)
        && g_str_equal (cluster_outage_get_group_path (periods->pdata[i]), cluster_outage_get_group_path (outage)))
      return periods->pdata[i];
  return NULL;
}

static void
update (AdminTimelineChart *self)
{
  GPtrArray *periods = admin_outages_get_list (self->outages);
  gint64 now_us = admin_outages_get_problem (self->outages) == NULL ? admin_outages_get_time (self->outages) : 0;

  if (periods != NULL)
    {
      g_clear_pointer (&self->tracks, g_ptr_array_unref);
      self->tracks = admin_tracks_make (periods, admin_outages_get_availability (self->outages));
      choose_shown (self);
      g_set_object (&self->selected, find_again (periods, self->selected));
      now_us = now_us != 0 ? now_us : g_get_real_time ();
      self->scale.first_us = now_us - REACH_MIN_US;
      if (periods->len > 0)
        self->scale.first_us = MIN (self->scale.first_us, (gint64) cluster_outage_get_start_us (periods->pdata[periods->len - 1]));
      admin_timescale_set_last (&self->scale, now_us);
    }
  gtk_widget_queue_resize (GTK_WIDGET (self));
  g_signal_emit (self, changed_signal, 0);
}

/* @outage is nullable. */
void
admin_timeline_chart_select (AdminTimelineChart *self, ClusterOutage *outage)
{
  g_set_object (&self->selected, outage);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  g_signal_emit (self, changed_signal, 0);
}

ClusterOutage *
admin_timeline_chart_get_selected (AdminTimelineChart *self)
{
  return self->selected;
}

static void
mapped_cb (AdminTimelineChart *self)
{
  if (self->outages != NULL)
    admin_outages_set_watched (self->outages, gtk_widget_get_mapped (GTK_WIDGET (self)));
}

/* ---- the widget ---- */

static void
admin_timeline_chart_measure (GtkWidget      *widget,
                              GtkOrientation  orientation,
                              int             for_size,
                              int            *minimum,
                              int            *natural,
                              int            *minimum_baseline,
                              int            *natural_baseline)
{
  guint n = MAX (1, ADMIN_TIMELINE_CHART (widget)->shown->len);

  *minimum = *natural = orientation == GTK_ORIENTATION_HORIZONTAL ? 200 : (int) (ADMIN_TIMELINE_AXIS_HEIGHT + n * ADMIN_TIMELINE_ROW_HEIGHT);
}

static void
draw (AdminTimelineChart *self,
      cairo_t            *cairo,
      double              top,
      double              height)
{
  AdminTimelineDrawing drawing = admin_timeline_chart_get_drawing (self, cairo);
  guint first = (guint) (top / ADMIN_TIMELINE_ROW_HEIGHT), last = (guint) ((top + height) / ADMIN_TIMELINE_ROW_HEIGHT) + 1;

  admin_timeline_drawing_axis (&drawing, top, height);
  cairo_save (cairo);
  cairo_rectangle (cairo, 0, top + ADMIN_TIMELINE_AXIS_HEIGHT, drawing.width, height - ADMIN_TIMELINE_AXIS_HEIGHT);
  cairo_clip (cairo);
  for (guint i = first; i < MIN (last, self->shown->len); i++)
    admin_timeline_drawing_track (&drawing, self->shown->pdata[i], ADMIN_TIMELINE_AXIS_HEIGHT + (double) i * ADMIN_TIMELINE_ROW_HEIGHT);
  cairo_restore (cairo);
}

static void
admin_timeline_chart_snapshot (GtkWidget   *widget,
                               GtkSnapshot *snapshot)
{
  AdminTimelineChart *self = ADMIN_TIMELINE_CHART (widget);
  double top = gtk_adjustment_get_value (self->scroll);
  double height = MIN (gtk_widget_get_height (widget) - top, gtk_adjustment_get_page_size (self->scroll));
  cairo_t *cairo;

  if (self->tracks == NULL || height <= 0)
    return;
  cairo = gtk_snapshot_append_cairo (snapshot, &GRAPHENE_RECT_INIT (0, (float) top, (float) gtk_widget_get_width (widget), (float) height));
  draw (self, cairo, top, height);
  cairo_destroy (cairo);
}

static void
admin_timeline_chart_dispose (GObject *object)
{
  AdminTimelineChart *self = ADMIN_TIMELINE_CHART (object);

  g_clear_object (&self->outages);
  g_clear_object (&self->selected);
  g_clear_object (&self->scroll);
  G_OBJECT_CLASS (admin_timeline_chart_parent_class)->dispose (object);
}

static void
admin_timeline_chart_finalize (GObject *object)
{
  AdminTimelineChart *self = ADMIN_TIMELINE_CHART (object);

  g_clear_pointer (&self->tracks, g_ptr_array_unref);
  g_ptr_array_unref (self->shown);
  G_OBJECT_CLASS (admin_timeline_chart_parent_class)->finalize (object);
}

static void
admin_timeline_chart_class_init (AdminTimelineChartClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_timeline_chart_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_timeline_chart_finalize;
  widget_class->measure = admin_timeline_chart_measure;
  widget_class->snapshot = admin_timeline_chart_snapshot;
  gtk_widget_class_set_css_name (widget_class, "timeline");
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_GROUP);

  /**
   * AdminTimelineChart::changed:
   *
   * The lanes or the selection have changed.
   */
  changed_signal = g_signal_new ("changed", ADMIN_TYPE_TIMELINE_CHART, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 0);
}

static void
admin_timeline_chart_init (AdminTimelineChart *self)
{
  gint64 now_us = g_get_real_time ();

  self->shown = g_ptr_array_new ();
  self->scale = (AdminTimescale) { now_us - SPAN_US, now_us, now_us - SPAN_US, now_us };
  gtk_widget_set_focusable (GTK_WIDGET (self), TRUE);
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), TRUE);
  admin_timeline_chart_add_input (self);
}

/**
 * admin_timeline_chart_new:
 * @outages: the record, with its periods
 * @scroll: of the view that it is in
 *
 * Returns: (transfer floating): the lanes
 */
GtkWidget *
admin_timeline_chart_new (AdminOutages  *outages,
                          GtkAdjustment *scroll)
{
  AdminTimelineChart *self = g_object_new (ADMIN_TYPE_TIMELINE_CHART, NULL);

  self->outages = g_object_ref (outages);
  self->scroll = g_object_ref (scroll);
  g_signal_connect_object (scroll, "value-changed", G_CALLBACK (gtk_widget_queue_draw), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (outages, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect (self, "map", G_CALLBACK (mapped_cb), NULL);
  g_signal_connect (self, "unmap", G_CALLBACK (mapped_cb), NULL);
  admin_accessible_set_name (GTK_WIDGET (self), _("Timeline"));
  return GTK_WIDGET (self);
}

/**
 * admin_timeline_chart_zoom:
 * @self: a timeline
 * @factor: above 1: closer
 *
 * The selected outage, or else the present, stays in place.
 */
void
admin_timeline_chart_zoom (AdminTimelineChart *self,
                           double              factor)
{
  gint64 around_us = self->selected != NULL ? (gint64) cluster_outage_get_start_us (self->selected) : self->scale.last_us;

  admin_timescale_zoom (&self->scale, factor, CLAMP (around_us, self->scale.from_us, self->scale.to_us));
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * admin_timeline_chart_show_all:
 * @self: a timeline
 * @is_all: whether it has a lane for every group, or for those only that come first
 */
void
admin_timeline_chart_show_all (AdminTimelineChart *self,
                               gboolean            is_all)
{
  self->is_all = is_all;
  choose_shown (self);
  gtk_widget_queue_resize (GTK_WIDGET (self));
}

/**
 * admin_timeline_chart_get_n_tracks:
 * @self: a timeline
 * @n_shown: (out): those that are shown
 *
 * Returns: how many lanes there are
 */
guint
admin_timeline_chart_get_n_tracks (AdminTimelineChart *self,
                                   guint              *n_shown)
{
  *n_shown = self->shown->len;
  return self->tracks != NULL ? self->tracks->len : 0;
}
