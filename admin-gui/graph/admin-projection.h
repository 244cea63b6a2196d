/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-layout.h"

G_BEGIN_DECLS

/**
 * AdminProjection:
 * @layout: what is shown
 * @is_upward: what is needed is at the bottom, not at the side where reading begins
 * @is_mirrored: people read from right to left
 *
 * How a layout lies on a surface.
 */
typedef struct
{
  AdminLayout *layout;
  gboolean is_upward;
  gboolean is_mirrored;
} AdminProjection;

/**
 * AdminArrow:
 * @ADMIN_ARROW_LEFT: to the left
 * @ADMIN_ARROW_RIGHT: to the right
 * @ADMIN_ARROW_UP: up
 * @ADMIN_ARROW_DOWN: down
 *
 * A direction on the surface.
 */
typedef enum
{
  ADMIN_ARROW_LEFT,
  ADMIN_ARROW_RIGHT,
  ADMIN_ARROW_UP,
  ADMIN_ARROW_DOWN,
} AdminArrow;

void           admin_projection_get_size  (const AdminProjection *self,
                                           double                *width,
                                           double                *height);
void           admin_projection_get_point (const AdminProjection *self,
                                           AdminSpot              spot,
                                           double                *x,
                                           double                *y);
void           admin_projection_get_box   (const AdminProjection *self,
                                           guint                  box,
                                           double                *x,
                                           double                *y);
AdminLayoutWay admin_projection_get_way   (const AdminProjection *self,
                                           AdminArrow             arrow);

G_END_DECLS
