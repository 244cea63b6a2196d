/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-wrap-layout.h"

/**
 * AdminWrapLayout:
 *
 * Children beside each other in as many lines as there must be, as the words of a text. Buttons keep their whole text, however narrow the window is and
 * however large the letters are.
 */
struct _AdminWrapLayout
{
  GtkLayoutManager parent_instance;

  int spacing;
};

G_DEFINE_FINAL_TYPE (AdminWrapLayout, admin_wrap_layout, GTK_TYPE_LAYOUT_MANAGER)

static GtkSizeRequestMode
get_request_mode (GtkLayoutManager *layout,
                  GtkWidget        *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

/* Puts the children into lines of @width, and shows them there if @is_final. Returns the height of all lines. */
static int
lay_out (AdminWrapLayout *self,
         GtkWidget       *widget,
         int              width,
         gboolean         is_final)
{
  gboolean is_mirrored = gtk_widget_get_direction (widget) == GTK_TEXT_DIR_RTL;
  int x = 0, y = 0, line_height = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      GtkRequisition natural;
      int child_width;

      if (!gtk_widget_should_layout (child))
        continue;
      gtk_widget_get_preferred_size (child, NULL, &natural);
      child_width = MIN (natural.width, width);
      if (x > 0 && x + child_width > width)
        {
          x = 0;
          y += line_height + self->spacing;
          line_height = 0;
        }
      if (is_final)
        gtk_widget_size_allocate (child, &(GtkAllocation) { is_mirrored ? width - x - child_width : x, y, child_width, natural.height }, -1);
      x += child_width + self->spacing;
      line_height = MAX (line_height, natural.height);
    }
  return y + line_height;
}

static void
measure (GtkLayoutManager *layout,
         GtkWidget        *widget,
         GtkOrientation    orientation,
         int               for_size,
         int              *minimum,
         int              *natural,
         int              *minimum_baseline,
         int              *natural_baseline)
{
  AdminWrapLayout *self = ADMIN_WRAP_LAYOUT (layout);
  int widest = 0, sum = 0;

  for (GtkWidget *child = gtk_widget_get_first_child (widget); child != NULL; child = gtk_widget_get_next_sibling (child))
    {
      int child_minimum, child_natural;

      if (!gtk_widget_should_layout (child))
        continue;
      gtk_widget_measure (child, GTK_ORIENTATION_HORIZONTAL, -1, &child_minimum, &child_natural, NULL, NULL);
      widest = MAX (widest, child_minimum);
      sum += child_natural + (sum > 0 ? self->spacing : 0);
    }
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      *minimum = widest;
      *natural = sum;
    }
  else
    *minimum = *natural = lay_out (self, widget, for_size >= 0 ? for_size : sum, FALSE);
}

static void
allocate (GtkLayoutManager *layout,
          GtkWidget        *widget,
          int               width,
          int               height,
          int               baseline)
{
  lay_out (ADMIN_WRAP_LAYOUT (layout), widget, width, TRUE);
}

static void
admin_wrap_layout_class_init (AdminWrapLayoutClass *klass)
{
  GtkLayoutManagerClass *layout_class = GTK_LAYOUT_MANAGER_CLASS (klass);

  layout_class->get_request_mode = get_request_mode;
  layout_class->measure = measure;
  layout_class->allocate = allocate;
}

static void
admin_wrap_layout_init (AdminWrapLayout *self)
{
}

/**
 * admin_wrap_layout_new:
 * @spacing: pixels between children, and between lines
 *
 * Returns: (transfer full): a layout for one widget
 */
GtkLayoutManager *
admin_wrap_layout_new (int spacing)
{
  AdminWrapLayout *self = g_object_new (ADMIN_TYPE_WRAP_LAYOUT, NULL);

  self->spacing = spacing;
  return GTK_LAYOUT_MANAGER (self);
}
