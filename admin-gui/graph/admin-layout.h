/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* More than this no picture makes clear. */
#define ADMIN_LAYOUT_BOXES_MAX 300

/* From where the lines of a choice meet to the box. */
#define ADMIN_LAYOUT_STEM 40

/**
 * AdminSpot:
 * @along: how far on the way from what is needed to what needs it
 * @across: how far beside
 */
typedef struct
{
  double along;
  double across;
} AdminSpot;

/**
 * AdminLayoutBox:
 * @spot: its corner that is nearest to the origin
 * @layer: 0 for what needs nothing that is shown
 */
typedef struct
{
  AdminSpot spot;
  guint layer;
} AdminLayoutBox;

/**
 * AdminLayoutLine:
 * @from: index of the box that is needed
 * @to: index of the box that needs it
 * @need: which need of @to, from 0
 * @is_choice: whether another one would do as well: then it ends where the lines of all that would do meet, before the box
 * @spots: (element-type AdminSpot): its course, level at each spot
 */
typedef struct
{
  guint from;
  guint to;
  guint need;
  gboolean is_choice;
  GArray *spots;
} AdminLayoutLine;

/**
 * AdminLayout:
 * @boxes: (element-type AdminLayoutBox): in the order in which they were announced
 * @lines: (element-type AdminLayoutLine): what needs what
 * @size: of everything
 * @box: size of each box
 *
 * Where the boxes and lines of a picture of dependencies are. It knows no left, right, up or down.
 */
typedef struct
{
  GArray *boxes;
  GArray *lines;
  AdminSpot size;
  AdminSpot box;
} AdminLayout;

/**
 * AdminLayoutWay:
 * @ADMIN_LAYOUT_BACK: to what is needed
 * @ADMIN_LAYOUT_ON: to what needs it
 * @ADMIN_LAYOUT_BEFORE: to the one before it in its layer
 * @ADMIN_LAYOUT_AFTER: to the one after it in its layer
 */
typedef enum
{
  ADMIN_LAYOUT_BACK,
  ADMIN_LAYOUT_ON,
  ADMIN_LAYOUT_BEFORE,
  ADMIN_LAYOUT_AFTER,
} AdminLayoutWay;

AdminLayout *admin_layout_new      (guint           n_boxes,
                                    AdminSpot       box);
void         admin_layout_add_need (AdminLayout    *self,
                                    guint           box,
                                    const guint    *needed,
                                    guint           n_needed);
gboolean     admin_layout_arrange  (AdminLayout    *self);
guint        admin_layout_step     (AdminLayout    *self,
                                    guint           box,
                                    AdminLayoutWay  way);
void         admin_layout_free     (AdminLayout    *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (AdminLayout, admin_layout_free)

G_END_DECLS
