/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-lines.h"
#include "admin-sketch.h"

#define MARGIN 12
#define CARD_WIDTH_MIN 130
#define CARD_WIDTH_MAX 220

/**
 * AdminSketch:
 *
 * A picture of dependencies with nothing to select: of an application that is not there yet, or between groups. What is needed is where reading begins; at
 * the bottom where there is little width.
 */
struct _AdminSketch
{
  GtkWidget parent_instance;

  GPtrArray *cards;        /* (element-type GtkWidget) */
  GPtrArray *needs;        /* (owned) (nullable) (element-type GPtrArray): of each card: clauses of places of others */
  AdminLayout *layouts[2]; /* (owned) (nullable): to the side, and upward */
  AdminSpot card;
  gboolean is_upward;
};

G_DEFINE_FINAL_TYPE (AdminSketch, admin_sketch, GTK_TYPE_WIDGET)

static void
drop_layouts (AdminSketch *self)
{
  g_clear_pointer (&self->layouts[0], admin_layout_free);
  g_clear_pointer (&self->layouts[1], admin_layout_free);
}

static void
measure_cards (AdminSketch *self)
{
  self->card = (AdminSpot) { CARD_WIDTH_MIN, 0 };
  for (guint i = 0; i < self->cards->len; i++)
    {
      int width, height;

      gtk_widget_measure (self->cards->pdata[i], GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
      gtk_widget_measure (self->cards->pdata[i], GTK_ORIENTATION_VERTICAL, -1, &height, NULL, NULL, NULL);
      self->card.along = CLAMP (width, self->card.along, CARD_WIDTH_MAX);
      self->card.across = MAX (self->card.across, height);
    }
}

static AdminLayout *
create_layout (AdminSketch *self,
               AdminSpot    box)
{
  g_autoptr(AdminLayout) layout = admin_layout_new (self->cards->len, box);

  for (guint i = 0; i < self->needs->len; i++)
    {
      GPtrArray *clauses = self->needs->pdata[i];

      for (guint j = 0; j < clauses->len; j++)
        {
          GArray *clause = clauses->pdata[j];

          admin_layout_add_need (layout, i, (const guint *) clause->data, clause->len);
        }
    }
  return admin_layout_arrange (layout) ? g_steal_pointer (&layout) : NULL;
}

static gboolean
ensure_layouts (AdminSketch *self)
{
  if (self->cards->len == 0)
    return FALSE;
  if (self->layouts[0] == NULL)
    {
      measure_cards (self);
      self->layouts[0] = create_layout (self, self->card);
      self->layouts[1] = create_layout (self, (AdminSpot) { self->card.across, self->card.along });
    }
  return self->layouts[0] != NULL && self->layouts[1] != NULL;
}

static AdminProjection
project (AdminSketch *self,
         gboolean     is_upward)
{
  return (AdminProjection) { self->layouts[is_upward], is_upward, gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL };
}

static void
get_size (AdminSketch *self,
          gboolean     is_upward,
          double      *width,
          double      *height)
{
  AdminProjection projection = project (self, is_upward);

  admin_projection_get_size (&projection, width, height);
  *width += 2 * MARGIN;
  *height += 2 * MARGIN;
}

static GtkSizeRequestMode
admin_sketch_get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
admin_sketch_measure (GtkWidget      *widget,
                      GtkOrientation  orientation,
                      int             for_size,
                      int            *minimum,
                      int            *natural,
                      int            *minimum_baseline,
                      int            *natural_baseline)
{
  AdminSketch *self = ADMIN_SKETCH (widget);
  double width, upward_width, height, upward_height;

  *minimum = *natural = 0;
  if (!ensure_layouts (self))
    return;
  get_size (self, FALSE, &width, &height);
  get_size (self, TRUE, &upward_width, &upward_height);
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      *minimum = MIN (width, upward_width);
      *natural = width;
    }
  else
    *minimum = *natural = for_size >= 0 && for_size < width ? upward_height : height;
}

static void
admin_sketch_size_allocate (GtkWidget *widget,
                            int        width,
                            int        height,
                            int        baseline)
{
  AdminSketch *self = ADMIN_SKETCH (widget);
  AdminProjection projection;
  double own_width, own_height;

  if (!ensure_layouts (self))
    return;
  get_size (self, FALSE, &own_width, &own_height);
  self->is_upward = width < own_width;
  get_size (self, self->is_upward, &own_width, &own_height);
  projection = project (self, self->is_upward);
  for (guint i = 0; i < self->cards->len; i++)
    {
      double x, y;

      admin_projection_get_box (&projection, i, &x, &y);
      x += MARGIN + MAX (0, width - own_width) / 2;
      gtk_widget_allocate (self->cards->pdata[i], self->card.along, self->card.across, -1, gsk_transform_translate (NULL, &GRAPHENE_POINT_INIT ((int) x, (int) (y + MARGIN))));
    }
}

static void
admin_sketch_snapshot (GtkWidget   *widget,
                       GtkSnapshot *snapshot)
{
  AdminSketch *self = ADMIN_SKETCH (widget);
  AdminProjection projection = project (self, self->is_upward);
  g_autoptr(PangoLayout) word = NULL;
  double width, height;
  GdkRGBA color;
  cairo_t *cairo;

  if (projection.layout == NULL)
    return;
  word = gtk_widget_create_pango_layout (widget, C_("choice", "or"));
  gtk_style_context_get_color (gtk_widget_get_style_context (widget), &color);
  get_size (self, self->is_upward, &width, &height);
  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &GRAPHENE_POINT_INIT ((int) (MARGIN + MAX (0, gtk_widget_get_width (widget) - width) / 2), MARGIN));
  cairo = gtk_snapshot_append_cairo (snapshot, &GRAPHENE_RECT_INIT (0, 0, width, height));
  admin_lines_draw (cairo, &projection, G_MAXUINT, word, &color);
  cairo_destroy (cairo);
  gtk_snapshot_restore (snapshot);
  GTK_WIDGET_CLASS (admin_sketch_parent_class)->snapshot (widget, snapshot);
}

static void
drop_cards (AdminSketch *self)
{
  for (guint i = 0; i < self->cards->len; i++)
    gtk_widget_unparent (self->cards->pdata[i]);
  g_ptr_array_set_size (self->cards, 0);
  drop_layouts (self);
}

static void
admin_sketch_dispose (GObject *object)
{
  drop_cards (ADMIN_SKETCH (object));
  G_OBJECT_CLASS (admin_sketch_parent_class)->dispose (object);
}

static void
admin_sketch_finalize (GObject *object)
{
  g_ptr_array_unref (ADMIN_SKETCH (object)->cards);
  g_clear_pointer (&ADMIN_SKETCH (object)->needs, g_ptr_array_unref);
  G_OBJECT_CLASS (admin_sketch_parent_class)->finalize (object);
}

static void
admin_sketch_class_init (AdminSketchClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_sketch_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_sketch_finalize;
  widget_class->get_request_mode = admin_sketch_get_request_mode;
  widget_class->measure = admin_sketch_measure;
  widget_class->size_allocate = admin_sketch_size_allocate;
  widget_class->snapshot = admin_sketch_snapshot;
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_IMG);
}

static void
admin_sketch_init (AdminSketch *self)
{
  self->cards = g_ptr_array_new ();
}

/**
 * admin_sketch_new:
 *
 * Returns: (transfer floating): a picture of nothing yet
 */
GtkWidget *
admin_sketch_new (void)
{
  return g_object_new (ADMIN_TYPE_SKETCH, NULL);
}

static GtkWidget *
new_card (const char *name,
          const char *type)
{
  GtkWidget *card = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0), *labels[] = { gtk_label_new (name), gtk_label_new (type) };

  for (guint i = 0; i < G_N_ELEMENTS (labels); i++)
    {
      gtk_label_set_xalign (GTK_LABEL (labels[i]), 0);
      gtk_label_set_ellipsize (GTK_LABEL (labels[i]), PANGO_ELLIPSIZE_END);
      gtk_box_append (GTK_BOX (card), labels[i]);
    }
  gtk_widget_add_css_class (labels[1], "dim-label");
  gtk_widget_add_css_class (labels[1], "caption");
  gtk_widget_add_css_class (card, "card");
  gtk_widget_add_css_class (card, "admin-resource-card");
  gtk_widget_set_tooltip_text (card, name);
  return card;
}

/* `web-server after web-address, web-files`: the picture in words. */
static char *
speak (const ClusterBlueprint *blueprint)
{
  GString *text = g_string_new (NULL);

  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];
      g_autoptr(GString) needed = g_string_new (NULL);

      for (guint j = 0; j < resource->needs->len; j++)
        {
          GArray *clause = resource->needs->pdata[j];

          for (guint k = 0; k < clause->len; k++)
            g_string_append_printf (needed, "%s%s", k > 0 ? _(" or ") : j > 0 ? ", " : "",
                                    ((ClusterBlueprintResource *) blueprint->resources->pdata[g_array_index (clause, guint, k)])->name);
        }
      g_string_append (text, i > 0 ? ". " : "");
      if (needed->len > 0)
        /* Translators: a resource, and those that it needs */
        g_string_append_printf (text, _("%s depends on %s"), resource->name, needed->str);
      else
        g_string_append (text, resource->name);
    }
  return g_string_free (text, FALSE);
}

/**
 * admin_sketch_set:
 * @self: a picture
 * @blueprint: what it shows
 * @types: of each resource the name of its type, for people
 */
void
admin_sketch_set (AdminSketch            *self,
                  const ClusterBlueprint *blueprint,
                  char                  **types)
{
  g_autofree char *spoken = speak (blueprint);
  g_autoptr(GPtrArray) names = g_ptr_array_new (), details = g_ptr_array_new ();
  g_autoptr(GPtrArray) needs = g_ptr_array_new_with_free_func ((GDestroyNotify) g_ptr_array_unref);

  for (guint i = 0; i < blueprint->resources->len; i++)
    {
      const ClusterBlueprintResource *resource = blueprint->resources->pdata[i];

      g_ptr_array_add (names, resource->name);
      g_ptr_array_add (details, types[i]);
      g_ptr_array_add (needs, g_ptr_array_ref (resource->needs));
    }
  admin_sketch_set_cards (self, names, details, needs);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

/**
 * admin_sketch_set_cards:
 * @self: a picture
 * @names: (element-type utf8): the first line of each card
 * @details: (element-type utf8): the second line
 * @needs: (element-type GPtrArray): the clauses of each card; a clause is a #GArray of positions of other cards
 */
void
admin_sketch_set_cards (AdminSketch *self,
                        GPtrArray   *names,
                        GPtrArray   *details,
                        GPtrArray   *needs)
{
  drop_cards (self);
  g_clear_pointer (&self->needs, g_ptr_array_unref);
  self->needs = g_ptr_array_ref (needs);
  for (guint i = 0; i < names->len; i++)
    {
      GtkWidget *card = new_card (names->pdata[i], details->pdata[i]);

      gtk_widget_set_parent (card, GTK_WIDGET (self));
      g_ptr_array_add (self->cards, card);
    }
  gtk_widget_queue_resize (GTK_WIDGET (self));
}
