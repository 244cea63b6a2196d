/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-layers.h"

/* Which layer each box is in: all that it needs is in layers before it. */

typedef enum
{
  STATE_NEW,
  STATE_BEGUN,
  STATE_DONE,
} State;

typedef struct
{
  AdminLayout *layout;
  State *states;       /* of each box */
  gboolean *is_closing;   /* of each line: it would close a circle */
} Walk;

static AdminLayoutBox *
get_box (AdminLayout *layout,
         guint        box)
{
  return &g_array_index (layout->boxes, AdminLayoutBox, box);
}

/* As many layers before it as its longest way back has. */
static void
visit (Walk  *walk,
       guint  box)
{
  GArray *lines = walk->layout->lines;
  guint layer = 0;

  walk->states[box] = STATE_BEGUN;
  for (guint i = 0; i < lines->len; i++)
    {
      AdminLayoutLine *line = &g_array_index (lines, AdminLayoutLine, i);

      if (line->to != box)
        continue;
      if (walk->states[line->from] == STATE_NEW)
        visit (walk, line->from);
      walk->is_closing[i] = walk->states[line->from] == STATE_BEGUN;
      if (!walk->is_closing[i])
        layer = MAX (layer, get_box (walk->layout, line->from)->layer + 1);
    }
  get_box (walk->layout, box)->layer = layer;
  walk->states[box] = STATE_DONE;
}

/* The service allows no circle, but tells of changes one after the other: for a moment there may seem to be one. */
static void
drop_closing (Walk *walk)
{
  GArray *lines = walk->layout->lines;

  for (guint i = lines->len; i-- > 0;)
    if (walk->is_closing[i])
      g_array_remove_index (lines, i);
}

/* Next to the first that needs it: short lines are easier to follow. */
static void
move_on (AdminLayout *layout,
         guint        box)
{
  guint layer = G_MAXUINT;

  for (guint i = 0; i < layout->lines->len; i++)
    {
      AdminLayoutLine *line = &g_array_index (layout->lines, AdminLayoutLine, i);

      if (line->from == box)
        layer = MIN (layer, get_box (layout, line->to)->layer - 1);
    }
  if (layer != G_MAXUINT)
    get_box (layout, box)->layer = layer;
}

static void
move_all_on (AdminLayout *layout)
{
  g_autofree guint *before = g_new (guint, layout->boxes->len);
  guint last = 0;

  for (guint i = 0; i < layout->boxes->len; i++)
    {
      before[i] = get_box (layout, i)->layer;
      last = MAX (last, before[i]);
    }
  for (guint layer = last; layer-- > 0;)
    for (guint i = 0; i < layout->boxes->len; i++)
      if (before[i] == layer)
        move_on (layout, i);
}

/**
 * admin_layers_assign:
 * @layout: a layout with its needs
 *
 * Sets the layer of each box.
 *
 * Returns: whether all lines could be kept; one that closes a circle is dropped
 */
gboolean
admin_layers_assign (AdminLayout *layout)
{
  g_autofree State *states = g_new0 (State, layout->boxes->len);
  g_autofree gboolean *is_closing = g_new0 (gboolean, layout->lines->len);
  Walk walk = { layout, states, is_closing };
  guint n_lines = layout->lines->len;

  for (guint i = 0; i < layout->boxes->len; i++)
    if (states[i] == STATE_NEW)
      visit (&walk, i);
  drop_closing (&walk);
  move_all_on (layout);
  return layout->lines->len == n_lines;
}
