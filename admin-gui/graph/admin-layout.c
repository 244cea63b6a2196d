/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <math.h>

#include "admin-lanes.h"
#include "admin-layers.h"
#include "admin-layout.h"

/* Room between two layers: for curves, the word where lines meet, and an arrow. */
#define GAP_ALONG 80
#define GAP_ACROSS 18
#define LINE_EXTENT 6
#define LINES_MAX 1000
#define LANES_MAX 5000

/* Of the lines of one need. */
typedef struct
{
  guint line;       /* the first of them */
  guint n_lines;
  double across;    /* where they come from, in the middle */
} End;

static AdminLayoutBox *
get_box (AdminLayout *self,
         guint        box)
{
  return &g_array_index (self->boxes, AdminLayoutBox, box);
}

static AdminLayoutLine *
get_line (AdminLayout *self,
          guint        line)
{
  return &g_array_index (self->lines, AdminLayoutLine, line);
}

static void
clear_line (gpointer line)
{
  g_array_unref (((AdminLayoutLine *) line)->spots);
}

/**
 * admin_layout_new:
 * @n_boxes: how many boxes there are
 * @box: size of each
 *
 * Returns: (transfer full): a layout without lines
 */
AdminLayout *
admin_layout_new (guint     n_boxes,
                  AdminSpot box)
{
  AdminLayout *self = g_new0 (AdminLayout, 1);

  self->boxes = g_array_new (FALSE, TRUE, sizeof (AdminLayoutBox));
  self->lines = g_array_new (FALSE, TRUE, sizeof (AdminLayoutLine));
  self->box = box;
  g_array_set_clear_func (self->lines, clear_line);
  g_array_set_size (self->boxes, n_boxes);
  return self;
}

/**
 * admin_layout_free:
 * @self: (transfer full): a layout
 *
 * Frees @self.
 */
void
admin_layout_free (AdminLayout *self)
{
  g_array_unref (self->boxes);
  g_array_unref (self->lines);
  g_free (self);
}

/**
 * admin_layout_add_need:
 * @self: a layout, not yet arranged
 * @box: a box
 * @needed: boxes of which it needs one
 * @n_needed: how many they are
 *
 * Draws lines from them to @box. What a box needs all of are needs of their own.
 */
void
admin_layout_add_need (AdminLayout *self,
                       guint        box,
                       const guint *needed,
                       guint        n_needed)
{
  guint need = 0;

  for (guint i = 0; i < self->lines->len; i++)
    if (get_line (self, i)->to == box)
      need = get_line (self, i)->need + 1;
  for (guint i = 0; i < n_needed; i++)
    {
      AdminLayoutLine line = { needed[i], box, need, n_needed > 1, g_array_new (FALSE, FALSE, sizeof (AdminSpot)) };

      g_array_append_val (self->lines, line);
    }
}

/* A lane for each box, and for each line in each layer that it passes; @first: the first lane of each line. */
static gboolean
add_lanes (AdminLayout *self,
           GArray      *lanes,
           GArray      *links,
           guint       *first)
{
  for (guint i = 0; i < self->boxes->len; i++)
    g_array_append_val (lanes, ((AdminLane) { get_box (self, i)->layer, self->box.across, 0 }));
  for (guint i = 0; i < self->lines->len; i++)
    {
      AdminLayoutLine *line = get_line (self, i);
      guint from = line->from;

      first[i] = lanes->len;
      for (guint layer = get_box (self, line->from)->layer + 1; layer < get_box (self, line->to)->layer; layer++)
        {
          g_array_append_val (links, ((AdminLaneLink) { from, lanes->len }));
          from = lanes->len;
          g_array_append_val (lanes, ((AdminLane) { layer, LINE_EXTENT, 0 }));
        }
      g_array_append_val (links, ((AdminLaneLink) { from, line->to }));
      if (lanes->len > LANES_MAX)
        return FALSE;
    }
  return TRUE;
}

static double
layer_to_along (AdminLayout *self,
                guint        layer)
{
  return layer * (self->box.along + GAP_ALONG);
}

static void
add_spot (AdminLayoutLine *line,
          double           along,
          double           across)
{
  g_array_append_val (line->spots, ((AdminSpot) { along, across }));
}

/* From the box that is needed through the layers between. */
static void
lead_through (AdminLayout     *self,
              AdminLayoutLine *line,
              GArray          *lanes,
              guint            first)
{
  AdminLayoutBox *from = get_box (self, line->from);

  add_spot (line, from->spot.along + self->box.along, from->spot.across + self->box.across / 2);
  for (guint layer = from->layer + 1; layer < get_box (self, line->to)->layer; layer++)
    {
      double across = g_array_index (lanes, AdminLane, first + layer - from->layer - 1).across;

      add_spot (line, layer_to_along (self, layer), across);
      add_spot (line, layer_to_along (self, layer) + self->box.along, across);
    }
}

/* The lines of one need stand together. */
static GArray *
find_ends (AdminLayout *self)
{
  GArray *ends = g_array_new (FALSE, FALSE, sizeof (End));

  for (guint i = 0; i < self->lines->len;)
    {
      AdminLayoutLine *first = get_line (self, i);
      End end = { i, 0, 0 };

      for (; i < self->lines->len && get_line (self, i)->to == first->to && get_line (self, i)->need == first->need; i++)
        {
          GArray *spots = get_line (self, i)->spots;

          end.across += g_array_index (spots, AdminSpot, spots->len - 1).across;
          end.n_lines++;
        }
      end.across /= end.n_lines;
      g_array_append_val (ends, end);
    }
  return ends;
}

/* Each need has its own place at the edge of the box, in the order in which the lines come. */
static double
get_port (AdminLayout *self,
          GArray      *ends,
          guint        index)
{
  End *end = &g_array_index (ends, End, index);
  guint box = get_line (self, end->line)->to, rank = 1, n_ends = 1;

  for (guint i = 0; i < ends->len; i++)
    {
      End *other = &g_array_index (ends, End, i);

      if (i == index || get_line (self, other->line)->to != box)
        continue;
      n_ends++;
      rank += other->across < end->across || (other->across == end->across && i < index);
    }
  return get_box (self, box)->spot.across + self->box.across * rank / (n_ends + 1);
}

static void
lead_in (AdminLayout *self)
{
  g_autoptr(GArray) ends = find_ends (self);

  for (guint i = 0; i < ends->len; i++)
    {
      End *end = &g_array_index (ends, End, i);
      double across = get_port (self, ends, i);

      for (guint line = end->line; line < end->line + end->n_lines; line++)
        {
          AdminLayoutLine *led = get_line (self, line);

          add_spot (led, get_box (self, led->to)->spot.along - (led->is_choice ? ADMIN_LAYOUT_STEM : 0), across);
        }
    }
}

static void
measure (AdminLayout *self,
         GArray      *lanes)
{
  guint last = 0;

  self->size = (AdminSpot) { 0, 0 };
  for (guint i = 0; i < lanes->len; i++)
    {
      AdminLane *lane = &g_array_index (lanes, AdminLane, i);

      last = MAX (last, lane->layer);
      self->size.across = MAX (self->size.across, lane->across + lane->extent / 2);
    }
  if (lanes->len > 0)
    self->size.along = layer_to_along (self, last) + self->box.along;
}

/**
 * admin_layout_arrange:
 * @self: a layout with all its needs
 *
 * Sets where everything is: what is needed before what needs it, no box on another one, and no line through a box. The same needs always look the same.
 *
 * Returns: %FALSE when it is too much for a picture; then nothing is set
 */
gboolean
admin_layout_arrange (AdminLayout *self)
{
  g_autoptr(GArray) lanes = g_array_new (FALSE, FALSE, sizeof (AdminLane));
  g_autoptr(GArray) links = g_array_new (FALSE, FALSE, sizeof (AdminLaneLink));
  g_autofree guint *first = g_new (guint, self->lines->len);

  if (self->boxes->len > ADMIN_LAYOUT_BOXES_MAX || self->lines->len > LINES_MAX)
    return FALSE;
  admin_layers_assign (self);
  if (!add_lanes (self, lanes, links, first))
    return FALSE;
  admin_lanes_arrange (lanes, links, GAP_ACROSS);
  for (guint i = 0; i < self->boxes->len; i++)
    get_box (self, i)->spot = (AdminSpot) { layer_to_along (self, get_box (self, i)->layer), g_array_index (lanes, AdminLane, i).across - self->box.across / 2 };
  for (guint i = 0; i < self->lines->len; i++)
    lead_through (self, get_line (self, i), lanes, first[i]);
  lead_in (self);
  measure (self, lanes);
  return TRUE;
}

static gboolean
is_on_way (AdminLayout    *self,
           guint           box,
           guint           other,
           AdminLayoutWay  way)
{
  double ahead = get_box (self, other)->spot.across - get_box (self, box)->spot.across;

  if (way == ADMIN_LAYOUT_BEFORE || way == ADMIN_LAYOUT_AFTER)
    return get_box (self, other)->layer == get_box (self, box)->layer && (way == ADMIN_LAYOUT_BEFORE ? ahead < 0 : ahead > 0);
  for (guint i = 0; i < self->lines->len; i++)
    {
      AdminLayoutLine *line = get_line (self, i);

      if (way == ADMIN_LAYOUT_BACK ? line->to == box && line->from == other : line->from == box && line->to == other)
        return TRUE;
    }
  return FALSE;
}

/**
 * admin_layout_step:
 * @self: an arranged layout
 * @box: where one is
 * @way: where one wants to go
 *
 * Returns: the nearest box there, along a line or beside; @box when there is none
 */
guint
admin_layout_step (AdminLayout    *self,
                   guint           box,
                   AdminLayoutWay  way)
{
  double across = get_box (self, box)->spot.across;
  guint found = box;

  for (guint i = 0; i < self->boxes->len; i++)
    if (is_on_way (self, box, i, way) &&
        (found == box || fabs (get_box (self, i)->spot.across - across) < fabs (get_box (self, found)->spot.across - across)))
      found = i;
  return found;
}
