/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-lines.h"

/* Draws what is between the resources of a picture. What is needed is a solid line with an arrow; dashed lines that meet at a word are a choice. */

#define ARROW_LENGTH 8
#define ARROW_WIDTH 5
#define THIN 1.5
#define THICK 3

static void
move_to (cairo_t               *cairo,
         const AdminProjection *projection,
         AdminSpot              spot)
{
  double x, y;

  admin_projection_get_point (projection, spot, &x, &y);
  cairo_move_to (cairo, x, y);
}

static void
line_to (cairo_t               *cairo,
         const AdminProjection *projection,
         AdminSpot              spot)
{
  double x, y;

  admin_projection_get_point (projection, spot, &x, &y);
  cairo_line_to (cairo, x, y);
}

/* Level at both ends. */
static void
curve_to (cairo_t               *cairo,
          const AdminProjection *projection,
          AdminSpot              from,
          AdminSpot              to)
{
  double middle = (from.along + to.along) / 2, x[3], y[3];

  admin_projection_get_point (projection, (AdminSpot) { middle, from.across }, &x[0], &y[0]);
  admin_projection_get_point (projection, (AdminSpot) { middle, to.across }, &x[1], &y[1]);
  admin_projection_get_point (projection, to, &x[2], &y[2]);
  cairo_curve_to (cairo, x[0], y[0], x[1], y[1], x[2], y[2]);
}

static void
draw_arrow (cairo_t               *cairo,
            const AdminProjection *projection,
            AdminSpot              tip)
{
  move_to (cairo, projection, tip);
  line_to (cairo, projection, (AdminSpot) { tip.along - ARROW_LENGTH, tip.across - ARROW_WIDTH });
  line_to (cairo, projection, (AdminSpot) { tip.along - ARROW_LENGTH, tip.across + ARROW_WIDTH });
  cairo_close_path (cairo);
  cairo_fill (cairo);
}

/* The word between the lines that meet and the box that needs one of them. */
static void
draw_word (cairo_t               *cairo,
           const AdminProjection *projection,
           AdminSpot              meeting,
           PangoLayout           *word)
{
  double x, y;
  int width, height;

  pango_layout_get_pixel_size (word, &width, &height);
  meeting.along += (projection->is_upward ? height : width) / 2.0 + 2;
  admin_projection_get_point (projection, meeting, &x, &y);
  cairo_move_to (cairo, x - width / 2.0, y - height / 2.0);
  pango_cairo_show_layout (cairo, word);
}

/* From the word on, there is one line only. */
static void
draw_choice (cairo_t               *cairo,
             const AdminProjection *projection,
             AdminSpot              meeting,
             PangoLayout           *word)
{
  AdminSpot tip = { meeting.along + ADMIN_LAYOUT_STEM, meeting.across };
  int width, height;

  pango_layout_get_pixel_size (word, &width, &height);
  draw_word (cairo, projection, meeting, word);
  move_to (cairo, projection, (AdminSpot) { MIN (meeting.along + (projection->is_upward ? height : width) + 4, tip.along - ARROW_LENGTH), tip.across });
  line_to (cairo, projection, (AdminSpot) { tip.along - ARROW_LENGTH, tip.across });
  cairo_stroke (cairo);
  draw_arrow (cairo, projection, tip);
}

static void
draw_line (cairo_t               *cairo,
           const AdminProjection *projection,
           AdminLayoutLine       *line,
           PangoLayout           *word,
           gboolean               is_first)
{
  AdminSpot *spots = (AdminSpot *) line->spots->data;
  guint last = line->spots->len - 1;
  AdminSpot end = spots[last];

  /* The arrow has a point. */
  if (!line->is_choice)
    spots[last].along -= ARROW_LENGTH;
  cairo_set_dash (cairo, (const double[]) { 5, 4 }, line->is_choice ? 2 : 0, 0);
  move_to (cairo, projection, spots[0]);
  for (guint i = 1; i <= last; i++)
    if (spots[i].across == spots[i - 1].across)
      line_to (cairo, projection, spots[i]);
    else
      curve_to (cairo, projection, spots[i - 1], spots[i]);
  spots[last] = end;
  cairo_stroke (cairo);
  cairo_set_dash (cairo, NULL, 0, 0);
  if (!line->is_choice)
    draw_arrow (cairo, projection, end);
  else if (is_first)
    draw_choice (cairo, projection, end, word);
}

/**
 * admin_lines_draw:
 * @cairo: where to draw
 * @projection: what and how
 * @marked: index of a box whose lines stand out; %G_MAXUINT for none
 * @word: the word for a choice, as “or”
 * @color: colour of everything
 *
 * Draws all lines of a picture.
 */
void
admin_lines_draw (cairo_t               *cairo,
                  const AdminProjection *projection,
                  guint                  marked,
                  PangoLayout           *word,
                  const GdkRGBA         *color)
{
  GArray *lines = projection->layout->lines;
  AdminLayoutLine *before = NULL;

  for (guint i = 0; i < lines->len; i++)
    {
      AdminLayoutLine *line = &g_array_index (lines, AdminLayoutLine, i);
      gboolean is_marked = line->from == marked || line->to == marked;

      cairo_set_source_rgba (cairo, color->red, color->green, color->blue, color->alpha * (is_marked || marked == G_MAXUINT ? 0.8 : 0.5));
      cairo_set_line_width (cairo, is_marked ? THICK : THIN);
      draw_line (cairo, projection, line, word, before == NULL || before->to != line->to || before->need != line->need);
      before = line;
    }
}
