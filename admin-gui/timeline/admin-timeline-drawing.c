/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-settings.h"
#include "admin-timeline-drawing.h"

/* Draws a timeline. Each state has a shape, and each mark: none is told by its colour alone. */

#define BAR_HEIGHT 18
#define THIN_HEIGHT 4
#define MARK_SIZE 5
#define MARK_DISTANCE 11
#define LABEL_WIDTH 90
#define PADDING 6

static double
get_length (const AdminTimelineDrawing *self)
{
  return MAX (1, self->width - self->title_width - PADDING);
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

/**
 * admin_timeline_drawing_get_time:
 * @self: a drawing
 * @x: a place in the widget
 *
 * Returns: the time there
 */
gint64
admin_timeline_drawing_get_time (const AdminTimelineDrawing *self,
                                 double                      x)
{
  return admin_timescale_get_time (self->scale, (turn (self, x) - self->title_width) / get_length (self));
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
      draw_text (self, text, x + (self->is_reversed ? -4 : 4), y + ADMIN_TIMELINE_AXIS_HEIGHT / 2.0, MIN (LABEL_WIDTH, ABS (turn (self, self->width) - x)));
    }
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

/* What runs is a bar; what does not, a line; what is bad, hatched. */
static void
draw_state (const AdminTimelineDrawing *self,
            const AdminState           *state,
            double                      from,
            double                      to,
            double                      middle)
{
  gboolean rests = g_str_equal (state->style, "dim-label");
  const char *color = rests ? NULL : state->style;

  set_color (self, color, rests ? 0.3 : 0.3);
  add_box (self, from, to, middle, rests ? THIN_HEIGHT : BAR_HEIGHT);
  cairo_fill (self->cairo);
  if (state->severity == ADMIN_SEVERITY_NONE)
    return;
  set_color (self, color, 0.7);
  draw_hatching (self, from, to, middle);
}

static void
draw_word (const AdminTimelineDrawing *self,
           const AdminStretch         *stretch,
           double                      from,
           double                      to,
           double                      middle)
{
  const char *owner = admin_story_get_text (self->story, stretch->owner), *word = admin_state_get_word (stretch->state);
  gboolean runs = g_str_equal (stretch->state->style, "success");
  g_autofree char *both = g_strdup_printf ("%s · %s", owner, word);
  double width = ABS (to - from) - 2 * PADDING;

  if (width < 24 || g_str_equal (stretch->state->style, "dim-label"))
    return;
  set_color (self, NULL, 0.9);
  /* That it runs is to be expected: then its node is what matters. */
  draw_text (self, *owner == '\0' ? word : runs ? owner : both, from + (self->is_reversed ? -PADDING : PADDING), middle, width);
}

/* Those that are too short to be seen are as bad as the worst of them. */
static void
draw_stretches (const AdminTimelineDrawing *self,
                AdminTrack                 *track,
                double                      middle)
{
  const AdminMoment *first = admin_story_get (self->story, 0);
  gint64 begin_us = MAX (self->scale->from_us, first != NULL ? first->time_us : self->scale->to_us);
  gint64 pixel_us = (gint64) ((double) (self->scale->to_us - self->scale->from_us) / MAX (get_length (self), 1));
  g_autoptr(GArray) bars = admin_track_cut (track, begin_us, self->scale->to_us, pixel_us);

  for (guint i = 0; i < bars->len; i++)
    {
      AdminTrackBar *bar = &g_array_index (bars, AdminTrackBar, i);
      double from = admin_timeline_drawing_get_x (self, bar->stretch.from_us), to = admin_timeline_drawing_get_x (self, bar->to_us);

      draw_state (self, bar->stretch.state, from, to, middle);
      draw_word (self, &bar->stretch, from, to, middle);
    }
}

/* ---- marks ---- */

static void
add_shape (const AdminTimelineDrawing *self,
           AdminMark                   mark,
           double                      x,
           double                      y)
{
  double ahead = self->is_reversed ? -MARK_SIZE : MARK_SIZE;
  cairo_t *cairo = self->cairo;

  switch (mark)
    {
    case ADMIN_MARK_FAILURE: /* a cross */
      cairo_move_to (cairo, x - MARK_SIZE, y - MARK_SIZE);
      cairo_line_to (cairo, x + MARK_SIZE, y + MARK_SIZE);
      cairo_move_to (cairo, x + MARK_SIZE, y - MARK_SIZE);
      cairo_line_to (cairo, x - MARK_SIZE, y + MARK_SIZE);
      break;
    case ADMIN_MARK_MOVE: /* an arrow */
      cairo_move_to (cairo, x - ahead, y - MARK_SIZE);
      cairo_line_to (cairo, x + ahead, y);
      cairo_line_to (cairo, x - ahead, y + MARK_SIZE);
      cairo_close_path (cairo);
      break;
    case ADMIN_MARK_FENCING: /* a wall */
      cairo_rectangle (cairo, x - MARK_SIZE, y - MARK_SIZE, 2 * MARK_SIZE, 2 * MARK_SIZE);
      break;
    case ADMIN_MARK_CHANGE:
    case ADMIN_MARK_NONE:
    default: /* a diamond */
      cairo_move_to (cairo, x, y - MARK_SIZE - 1);
      cairo_line_to (cairo, x + MARK_SIZE + 1, y);
      cairo_line_to (cairo, x, y + MARK_SIZE + 1);
      cairo_line_to (cairo, x - MARK_SIZE - 1, y);
      cairo_close_path (cairo);
    }
}

static void
draw_mark (const AdminTimelineDrawing *self,
           AdminMark                   mark,
           double                      x,
           double                      y)
{
  static const char *const colors[] = { NULL, NULL, "accent", "warning", "error" };

  /* A seam in the colour of the page keeps it apart from what it lies on. */
  add_shape (self, mark, x, y);
  set_color (self, "window_bg", 1);
  cairo_set_line_width (self->cairo, 5);
  cairo_stroke (self->cairo);
  add_shape (self, mark, x, y);
  set_color (self, colors[mark], 1);
  cairo_set_line_width (self->cairo, 2.5);
  if (mark == ADMIN_MARK_FAILURE)
    cairo_stroke (self->cairo);
  else
    cairo_fill (self->cairo);
}

/**
 * admin_timeline_drawing_track:
 * @self: a drawing
 * @track: what it shows
 * @y: its upper edge
 */
void
admin_timeline_drawing_track (const AdminTimelineDrawing *self,
                              AdminTrack                 *track,
                              double                      y)
{
  double middle = y + ADMIN_TIMELINE_ROW_HEIGHT / 2.0;
  g_autoptr(GArray) marks = admin_track_pack (track, self->story, self->scale, MARK_DISTANCE / get_length (self));

  set_color (self, NULL, 1);
  draw_text (self, track->title, turn (self, PADDING), middle, self->title_width - 2 * PADDING);
  draw_stretches (self, track, middle);
  for (guint i = 0; i < marks->len; i++)
    {
      AdminTrackMark *mark = &g_array_index (marks, AdminTrackMark, i);

      draw_mark (self, admin_story_get (self->story, mark->moment)->what->mark, turn (self, self->title_width + mark->place * get_length (self)), middle);
    }
}

/**
 * admin_timeline_drawing_playhead:
 * @self: a drawing
 * @y: its upper end
 * @height: its length
 */
void
admin_timeline_drawing_playhead (const AdminTimelineDrawing *self,
                                 double                      y,
                                 double                      height)
{
  gint64 time_us = self->playhead_us != 0 ? self->playhead_us : self->scale->last_us;
  double x = admin_timeline_drawing_get_x (self, time_us);

  if (time_us < self->scale->from_us || time_us > self->scale->to_us)
    return;
  set_color (self, "accent", 1);
  cairo_rectangle (self->cairo, x - 1, y, 2, height);
  cairo_fill (self->cairo);
  cairo_move_to (self->cairo, x - 6, y);
  cairo_line_to (self->cairo, x + 6, y);
  cairo_line_to (self->cairo, x, y + 9);
  cairo_close_path (self->cairo);
  cairo_fill (self->cairo);
}

/**
 * admin_timeline_drawing_sample:
 * @self: a drawing, of which only the widget, the cairo context and the width are used
 * @mark: the mark to draw; %ADMIN_MARK_NONE for the bar of a problem
 * @height: of the drawing
 *
 * Draws a symbol of the legend.
 */
void
admin_timeline_drawing_sample (const AdminTimelineDrawing *self,
                               AdminMark                   mark,
                               double                      height)
{
  if (mark == ADMIN_MARK_NONE)
    draw_state (self, admin_state_find ("error"), 0, self->width, height / 2);
  else
    draw_mark (self, mark, self->width / 2, height / 2);
}
