/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-projection.h"

/**
 * admin_projection_get_size:
 * @self: a projection
 * @width: (out): its width
 * @height: (out): its height
 *
 * Says how large the surface has to be.
 */
void
admin_projection_get_size (const AdminProjection *self,
                           double                *width,
                           double                *height)
{
  AdminSpot size = self->layout->size;

  *width = self->is_upward ? size.across : size.along;
  *height = self->is_upward ? size.along : size.across;
}

/**
 * admin_projection_get_point:
 * @self: a projection
 * @spot: a spot of the layout
 * @x: (out): from the left
 * @y: (out): from the top
 *
 * Says where a spot is.
 */
void
admin_projection_get_point (const AdminProjection *self,
                            AdminSpot              spot,
                            double                *x,
                            double                *y)
{
  *x = self->is_upward ? spot.across : spot.along;
  *y = self->is_upward ? self->layout->size.along - spot.along : spot.across;
  if (self->is_mirrored)
    *x = (self->is_upward ? self->layout->size.across : self->layout->size.along) - *x;
}

/**
 * admin_projection_get_box:
 * @self: a projection
 * @box: a box of the layout
 * @x: (out): its left edge
 * @y: (out): its upper edge
 *
 * Says where a box is.
 */
void
admin_projection_get_box (const AdminProjection *self,
                          guint                  box,
                          double                *x,
                          double                *y)
{
  AdminSpot near = g_array_index (self->layout->boxes, AdminLayoutBox, box).spot;
  AdminSpot far = { near.along + self->layout->box.along, near.across + self->layout->box.across };
  double other_x, other_y;

  admin_projection_get_point (self, near, x, y);
  admin_projection_get_point (self, far, &other_x, &other_y);
  *x = MIN (*x, other_x);
  *y = MIN (*y, other_y);
}

/**
 * admin_projection_get_way:
 * @self: a projection
 * @arrow: a direction on the surface
 *
 * Returns: which way it is in the layout
 */
AdminLayoutWay
admin_projection_get_way (const AdminProjection *self,
                          AdminArrow             arrow)
{
  if (self->is_mirrored && arrow <= ADMIN_ARROW_RIGHT)
    arrow = arrow == ADMIN_ARROW_LEFT ? ADMIN_ARROW_RIGHT : ADMIN_ARROW_LEFT;
  switch (arrow)
    {
    case ADMIN_ARROW_LEFT:
      return self->is_upward ? ADMIN_LAYOUT_BEFORE : ADMIN_LAYOUT_BACK;
    case ADMIN_ARROW_RIGHT:
      return self->is_upward ? ADMIN_LAYOUT_AFTER : ADMIN_LAYOUT_ON;
    case ADMIN_ARROW_UP:
      return self->is_upward ? ADMIN_LAYOUT_ON : ADMIN_LAYOUT_BEFORE;
    case ADMIN_ARROW_DOWN:
    default:
      return self->is_upward ? ADMIN_LAYOUT_BACK : ADMIN_LAYOUT_AFTER;
    }
}
