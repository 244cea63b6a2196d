/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-outages.h"
#include "admin-settings.h"
#include "admin-timeline-drawing.h"
#include "cluster-availability.h"

/* Draws a timeline. Each kind of period has its own shape, so that color is not needed to tell them apart. */

#define BAR_HEIGHT 18
#define THIN_HEIGHT 4
#define OUTAGE_WIDTH_MIN 4
#define LABEL_WIDTH 90
#define PADDING 6

static double
get_length (const AdminTimelineDrawing *self)
{
  return MAX (1, self->width - self->title_width - self->figures_width - PADDING);
}

static double
turn (const AdminTimelineDrawing *self,
      double                      x)
{
  return self->is_reversed ? self->width - x : x;
}

/**
 * admin_timeline_drawing_get_x:
 * @self: a drawing
 * @time_us: a time
 *
 * Returns: where it is in the widget
 */
double
admin_timeline_drawing_get_x (const AdminTimelineDrawing *self,
                              gint64                      time_us)
{
  return turn (self, self->title_width + admin_timescale_get_place (self->scale, time_us) * get_length (self));
}

static void
set_color (const AdminTimelineDrawing *self,
           const char                 *name,
           double                      alpha)
{
  GtkStyleContext *context = gtk_widget_get_style_context (self->widget);
  g_autofree char *full_name = name != NULL ? g_strconcat (name, "_color", NULL) : NULL;
  GdkRGBA color;

  if (full_name == NULL || !gtk_style_context_lookup_color (context, full_name, &color))
    gtk_style_context_get_color (context, &color);
  cairo_set_source_rgba (self->cairo, color.red, color.green, color.blue, color.alpha * alpha);
}

/* Between two edges, whichever is on the left. */
static void
add_box (const AdminTimelineDrawing *self,
         double                      one,
         double                      other,
         double                      middle,
         double                      height)
{
  cairo_rectangle (self->cairo, MIN (one, other), middle - height / 2, ABS (other - one), height);
}

/* @x: where reading begins. It is cut off at @width. */
static void
draw_text (const AdminTimelineDrawing *self,
           const char                 *text,
           double                      x,
           double                      middle,
           double                      width)
{
  g_autoptr(PangoLayout) layout = gtk_widget_create_pango_layout (self->widget, text);
  int text_width, text_height;

  pango_layout_set_width (layout, (int) MAX (0, width) * PANGO_SCALE);
  pango_layout_set_ellipsize (layout, PANGO_ELLIPSIZE_END);
  pango_layout_set_single_paragraph_mode (layout, TRUE);
  pango_layout_set_auto_dir (layout, FALSE);
  pango_layout_get_pixel_size (layout, &text_width, &text_height);
  /* A layout with a width begins at its left, or ends at its right. */
  cairo_move_to (self->cairo, self->is_reversed ? x - (int) MAX (0, width) : x, middle - text_height / 2.0);
  pango_cairo_show_layout (self->cairo, layout);
}

/* Draws the columns of the availability, or their headings if @track is NULL. */
static void
draw_figures (const AdminTimelineDrawing *self, const AdminTrack *track, double middle)
{
  static const char *const columns[][2] = {
    { NULL, N_("Availability") }, { "unplanned", N_("Unplanned") }, { "planned", N_("Planned") }, { "unknown", N_("Unknown") },
  };

  set_color (self, NULL, 1);
  for (guint i = 0; i < G_N_ELEMENTS (columns) && i * ADMIN_TIMELINE_FIGURE_WIDTH < self->figures_width; i++)
    {
      g_autofree char *text = track == NULL ? g_strdup (_(columns[i][1]))
                              : i == 0      ? cluster_availability_format (track->availability)
                                            : cluster_availability_format_time (admin_track_get_time (track, columns[i][0]));

      draw_text (self, text, turn (self, self->width - self->figures_width + i * ADMIN_TIMELINE_FIGURE_WIDTH + PADDING),
                 middle, ADMIN_TIMELINE_FIGURE_WIDTH - PADDING);
    }
}

/* ---- time ---- */

static const char *
choose_format (gint64 step_us)
{
  if (step_us < G_TIME_SPAN_MINUTE)
    return "%H:%M:%S";
  /* Translators: day and month on the axis of a timeline, as for g_date_time_format(). */
  return step_us < G_TIME_SPAN_DAY ? "%H:%M" : C_("timeline", "%e %b");
}

/* In the zone in which the user reads times. */
static GDateTime *
read_time (gint64 time_us)
{
  g_autoptr(GDateTime) utc = g_date_time_new_from_unix_utc (time_us / G_USEC_PER_SEC);

  return admin_settings_get_one ("times") == ADMIN_TIMES_UTC ? g_steal_pointer (&utc) : g_date_time_to_local (utc);
}

/* Where a day begins its date stands. */
static char *
format_step (gint64 time_us,
             gint64 step_us)
{
  g_autoptr(GDateTime) local = read_time (time_us);
  gboolean is_day = g_date_time_get_hour (local) == 0 && g_date_time_get_minute (local) == 0 && g_date_time_get_second (local) == 0;

  return g_date_time_format (local, choose_format (is_day ? G_TIME_SPAN_DAY : step_us));
}

/**
 * admin_timeline_drawing_axis:
 * @self: a drawing
 * @y: where the axis is
 * @height: how far down its lines go
 */
void
admin_timeline_drawing_axis (const AdminTimelineDrawing *self,
                             double                      y,
                             double                      height)
{
  gint64 step_us = admin_timescale_choose_step (self->scale, (guint) (get_length (self) / LABEL_WIDTH));
  g_autoptr(GDateTime) now = read_time (self->scale->last_us);
  gint64 time_us = admin_timescale_first_step (self->scale, step_us, g_date_time_get_utc_offset (now));

  for (; time_us <= self->scale->to_us; time_us += step_us)
    {
      double x = admin_timeline_drawing_get_x (self, time_us);
      g_autofree char *text = format_step (time_us, step_us);

      set_color (self, NULL, 0.12);
      cairo_rectangle (self->cairo, (int) x, y, 1, height);
      cairo_fill (self->cairo);
      set_color (self, NULL, 0.7);
      if (ABS (turn (self, self->width - self->figures_width) - x) > LABEL_WIDTH * 2 / 3)
        draw_text (self, text, x + (self->is_reversed ? -4 : 4), y + ADMIN_TIMELINE_AXIS_HEIGHT / 2.0, LABEL_WIDTH);
    }
  draw_figures (self, NULL, y + ADMIN_TIMELINE_AXIS_HEIGHT / 2.0);
}

/* ---- states ---- */

static void
draw_hatching (const AdminTimelineDrawing *self,
               double                      from,
               double                      to,
               double                      middle)
{
  cairo_save (self->cairo);
  add_box (self, from, to, middle, BAR_HEIGHT);
  cairo_clip (self->cairo);
  for (double x = MIN (from, to) - BAR_HEIGHT; x < MAX (from, to); x += 6)
    {
      cairo_move_to (self->cairo, x, middle + BAR_HEIGHT / 2.0);
      cairo_line_to (self->cairo, x + BAR_HEIGHT, middle - BAR_HEIGHT / 2.0);
    }
  cairo_set_line_width (self->cairo, 1.5);
  cairo_stroke (self->cairo);
  cairo_restore (self->cairo);
}

/* Online time is a pale bar, a planned outage is hatched, an unplanned one is tall and solid, and unknown time is a line. */
static void
draw_kind (const AdminTimelineDrawing *self, const char *kind, double from, double to, double middle)
{
  if (g_str_equal (kind, "planned"))
    {
      set_color (self, "accent", 1);
      draw_hatching (self, from, to, middle);
      return;
    }
  if (g_str_equal (kind, "unplanned"))
    {
      set_color (self, "error", 1);
      add_box (self, from, to, middle, BAR_HEIGHT + 6);
    }
  else
    {
      set_color (self, g_str_equal (kind, "online") ? "success" : NULL, 0.3);
      add_box (self, from, to, middle, g_str_equal (kind, "online") ? BAR_HEIGHT : THIN_HEIGHT);
    }
  cairo_fill (self->cairo);
}

/* @period is NULL for unknown time. An outage is wide enough to be seen, however short it was. */
static void
draw_period (const AdminTimelineDrawing *self, ClusterOutage *period, gint64 from_us, gint64 to_us, double middle)
{
  const char *kind = period != NULL ? cluster_outage_get_kind (period) : "unknown";
  double from = admin_timeline_drawing_get_x (self, MAX (from_us, self->scale->from_us));
  double to = admin_timeline_drawing_get_x (self, MIN (to_us, self->scale->to_us));

  if (to_us <= MAX (from_us, self->scale->from_us) || from_us >= self->scale->to_us)
    return;
  if (g_str_has_suffix (kind, "planned") && ABS (to - from) < OUTAGE_WIDTH_MIN)
    to = from + (self->is_reversed ? -OUTAGE_WIDTH_MIN : OUTAGE_WIDTH_MIN);
  draw_kind (self, kind, from, to, middle);
  set_color (self, NULL, 0.9);
  if (g_str_equal (kind, "online") && ABS (to - from) > 6 * PADDING)
    draw_text (self, cluster_outage_get_node (period), from + (self->is_reversed ? -PADDING : PADDING), middle,
               ABS (to - from) - 2 * PADDING);
  if (period == NULL || period != self->selected)
    return;
  add_box (self, MIN (from, to) - 2, MAX (from, to) + 2, middle, ADMIN_TIMELINE_ROW_HEIGHT - 2);
  cairo_stroke (self->cairo);
}

/* @y is the upper edge of the lane. */
void
admin_timeline_drawing_track (const AdminTimelineDrawing *self, AdminTrack *track, double y)
{
  static const char *const layers[] = { "online", "planned", "unplanned" };
  double middle = y + ADMIN_TIMELINE_ROW_HEIGHT / 2.0;
  gint64 known_us = self->scale->last_us;

  set_color (self, NULL, 1);
  draw_text (self, track->title, turn (self, PADDING), middle, self->title_width - 2 * PADDING);
  draw_figures (self, track, middle);
  for (guint i = 0; i < track->periods->len; i++)
    {
      draw_period (self, NULL, admin_outage_get_end (track->periods->pdata[i]), known_us, middle);
      known_us = (gint64) cluster_outage_get_start_us (track->periods->pdata[i]);
    }
  draw_period (self, NULL, 0, known_us, middle);
  for (guint layer = 0; layer < G_N_ELEMENTS (layers); layer++)
    for (guint i = 0; i < track->periods->len; i++)
      {
        ClusterOutage *period = track->periods->pdata[i];

        if (g_str_equal (cluster_outage_get_kind (period), layers[layer]))
          draw_period (self, period, (gint64) cluster_outage_get_start_us (period), admin_outage_get_end (period), middle);
      }
}

/* Draws the symbol of the legend for a @kind of period. */
void
admin_timeline_drawing_sample (const AdminTimelineDrawing *self, const char *kind, double height)
{
  draw_kind (self, kind, 0, self->width, height / 2);
}
