/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * AdminLane:
 * @layer: the layer that it is in
 * @extent: the room it takes across
 * @across: its middle
 *
 * Room in a layer for a box, or for a line that passes.
 */
typedef struct
{
  guint layer;
  double extent;
  double across;
} AdminLane;

/**
 * AdminLaneLink:
 * @from: index of a lane
 * @to: index of a lane of the next layer
 */
typedef struct
{
  guint from;
  guint to;
} AdminLaneLink;

void admin_lanes_arrange (GArray *lanes,
                          GArray *links,
                          double  gap);

G_END_DECLS
