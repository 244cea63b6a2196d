/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-graph-private.h"
#include "admin-lines.h"
#include "admin-resource-card.h"

#define MARGIN 18
#define CARD_WIDTH_MIN 150
#define CARD_WIDTH_MAX 250
/* Smaller, nobody can read it; then it scrolls. */
#define SCALE_MIN 0.7
/* Smaller, the other direction is tried. */
#define SCALE_GOOD 0.85
#define STEP 1.2

/**
 * AdminGraph:
 *
 * The picture of dependencies: a card for each resource, and lines. What is needed is where reading begins; at the bottom where there is little width. It
 * becomes as small as its width asks, until somebody zooms. The arrow keys go along the lines.
 */
G_DEFINE_FINAL_TYPE (AdminGraph, admin_graph, GTK_TYPE_WIDGET)

static AdminProjection
project (AdminGraph *self,
         gboolean    is_upward)
{
  return (AdminProjection) { self->layouts[is_upward], is_upward, gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL };
}

static void
drop_layouts (AdminGraph *self)
{
  g_clear_pointer (&self->layouts[0], admin_layout_free);
  g_clear_pointer (&self->layouts[1], admin_layout_free);
}

/* All cards are as large as the largest. */
static gboolean
measure_cards (AdminGraph *self)
{
  AdminSpot card = { CARD_WIDTH_MIN, 0 };

  for (guint i = 0; i < self->cards->len; i++)
    {
      int width;

      gtk_widget_measure (self->cards->pdata[i], GTK_ORIENTATION_HORIZONTAL, -1, NULL, &width, NULL, NULL);
      card.along = CLAMP (width, card.along, CARD_WIDTH_MAX);
    }
  for (guint i = 0; i < self->cards->len; i++)
    {
      int width, height;

      gtk_widget_measure (self->cards->pdata[i], GTK_ORIENTATION_HORIZONTAL, -1, &width, NULL, NULL, NULL);
      card.along = MAX (card.along, width);
      gtk_widget_measure (self->cards->pdata[i], GTK_ORIENTATION_VERTICAL, -1, &height, NULL, NULL, NULL);
      card.across = MAX (card.across, height);
    }
  if (card.along == self->card.along && card.across == self->card.across)
    return FALSE;
  self->card = card;
  return TRUE;
}

static gboolean
ensure_layouts (AdminGraph *self)
{
  if (self->cards->len == 0)
    return FALSE;
  if (measure_cards (self))
    drop_layouts (self);
  if (self->layouts[0] == NULL)
    {
      self->layouts[0] = admin_picture_create_layout (self->picture, self->card);
      self->layouts[1] = admin_picture_create_layout (self->picture, (AdminSpot) { self->card.across, self->card.along });
    }
  return self->layouts[0] != NULL && self->layouts[1] != NULL;
}

static void
get_size (AdminGraph *self,
          gboolean    is_upward,
          double     *width,
          double     *height)
{
  AdminProjection projection = project (self, is_upward);

  admin_projection_get_size (&projection, width, height);
  *width += 2 * MARGIN;
  *height += 2 * MARGIN;
}

/* The narrower one where the width asks for it. */
static void
choose (AdminGraph *self,
        int         for_width,
        gboolean   *is_upward,
        double     *scale)
{
  double width, upward_width, height;

  *is_upward = self->is_upward;
  *scale = self->zoom;
  if (self->zoom > 0)
    return;
  get_size (self, FALSE, &width, &height);
  get_size (self, TRUE, &upward_width, &height);
  *is_upward = for_width < width * SCALE_GOOD && upward_width < width;
  *scale = CLAMP (for_width / (*is_upward ? upward_width : width), SCALE_MIN, 1);
}

static GtkSizeRequestMode
admin_graph_get_request_mode (GtkWidget *widget)
{
  return GTK_SIZE_REQUEST_HEIGHT_FOR_WIDTH;
}

static void
measure_width (AdminGraph *self,
               int        *minimum,
               int        *natural)
{
  double width, upward_width, height;

  get_size (self, FALSE, &width, &height);
  get_size (self, TRUE, &upward_width, &height);
  if (self->zoom > 0)
    *minimum = *natural = (self->is_upward ? upward_width : width) * self->zoom;
  else
    {
      *natural = width;
      *minimum = MIN (width, upward_width) * SCALE_MIN;
    }
}

static void
admin_graph_measure (GtkWidget      *widget,
                     GtkOrientation  orientation,
                     int             for_size,
                     int            *minimum,
                     int            *natural,
                     int            *minimum_baseline,
                     int            *natural_baseline)
{
  AdminGraph *self = ADMIN_GRAPH (widget);
  gboolean is_upward;
  double scale, width, height;

  *minimum = *natural = 0;
  if (!ensure_layouts (self))
    return;
  if (orientation == GTK_ORIENTATION_HORIZONTAL)
    {
      measure_width (self, minimum, natural);
      return;
    }
  choose (self, for_size >= 0 ? for_size : G_MAXINT, &is_upward, &scale);
  get_size (self, is_upward, &width, &height);
  *minimum = *natural = height * scale;
}

/* Where the picture begins: in the middle of what there is, at the whole pixel. */
static graphene_point_t
get_origin (AdminGraph *self,
            int         width,
            double      scale)
{
  double own_width, own_height;

  get_size (self, self->is_upward, &own_width, &own_height);
  return GRAPHENE_POINT_INIT ((int) (MAX (0, width - own_width * scale) / 2 + MARGIN * scale), (int) (MARGIN * scale));
}

static void
admin_graph_size_allocate (GtkWidget *widget,
                           int        width,
                           int        height,
                           int        baseline)
{
  AdminGraph *self = ADMIN_GRAPH (widget);
  AdminProjection projection;
  graphene_point_t origin;

  if (!ensure_layouts (self))
    return;
  choose (self, width, &self->is_upward, &self->scale);
  projection = project (self, self->is_upward);
  origin = get_origin (self, width, self->scale);
  for (guint i = 0; i < self->cards->len; i++)
    {
      GskTransform *transform = gsk_transform_scale (gsk_transform_translate (NULL, &origin), self->scale, self->scale);
      double x, y;

      admin_projection_get_box (&projection, i, &x, &y);
      gtk_widget_allocate (self->cards->pdata[i], self->card.along, self->card.across, -1, gsk_transform_translate (transform, &GRAPHENE_POINT_INIT (x, y)));
    }
}

static guint
find_card (AdminGraph *self,
           GtkWidget  *card)
{
  guint index;

  return card != NULL && g_ptr_array_find (self->cards, card, &index) ? index : G_MAXUINT;
}

static guint
find_selected (AdminGraph *self)
{
  g_autoptr(ClusterObject) resource = g_list_model_get_item (G_LIST_MODEL (self->selected), 0);

  for (guint i = 0; resource != NULL && i < self->cards->len; i++)
    if (admin_resource_card_get_resource (self->cards->pdata[i]) == resource)
      return i;
  return G_MAXUINT;
}

static void
admin_graph_snapshot (GtkWidget   *widget,
                      GtkSnapshot *snapshot)
{
  AdminGraph *self = ADMIN_GRAPH (widget);
  AdminProjection projection = project (self, self->is_upward);
  g_autoptr(PangoLayout) word = NULL;
  graphene_point_t origin;
  GdkRGBA color;
  double width, height;
  cairo_t *cairo;

  if (projection.layout == NULL)
    return;
  /* Translators: one of these resources is enough: “address-1 or address-2”. Shown between lines, with little room. */
  word = gtk_widget_create_pango_layout (widget, C_("choice", "or"));
  origin = get_origin (self, gtk_widget_get_width (widget), self->scale);
  gtk_style_context_get_color (gtk_widget_get_style_context (widget), &color);
  admin_projection_get_size (&projection, &width, &height);
  gtk_snapshot_save (snapshot);
  gtk_snapshot_translate (snapshot, &origin);
  gtk_snapshot_scale (snapshot, self->scale, self->scale);
  cairo = gtk_snapshot_append_cairo (snapshot, &GRAPHENE_RECT_INIT (0, 0, width, height));
  admin_lines_draw (cairo, &projection, find_selected (self), word, &color);
  cairo_destroy (cairo);
  gtk_snapshot_restore (snapshot);
  GTK_WIDGET_CLASS (admin_graph_parent_class)->snapshot (widget, snapshot);
  admin_graph_snapshot_handles (self, snapshot);
}

static void
select_card (AdminGraph *self,
             guint       index)
{
  guint before = find_selected (self);
  gpointer resource = index < self->cards->len ? admin_resource_card_get_resource (self->cards->pdata[index]) : NULL;

  if (before == index)
    return;
  if (before < self->cards->len)
    admin_resource_card_set_selected (self->cards->pdata[before], FALSE);
  if (resource != NULL)
    admin_resource_card_set_selected (self->cards->pdata[index], TRUE);
  g_list_store_splice (self->selected, 0, g_list_model_get_n_items (G_LIST_MODEL (self->selected)), &resource, resource != NULL);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* As in a list, what has the focus is selected; it stays so when the focus goes to a button, and while a dependency is chosen. */
static void
admin_graph_set_focus_child (GtkWidget *widget,
                             GtkWidget *child)
{
  GTK_WIDGET_CLASS (admin_graph_parent_class)->set_focus_child (widget, child);
  if (child != NULL && !admin_graph_choose (ADMIN_GRAPH (widget), child))
    select_card (ADMIN_GRAPH (widget), find_card (ADMIN_GRAPH (widget), child));
}

/* Along the lines with the arrows, through all cards with Tab. */
static gboolean
admin_graph_focus (GtkWidget        *widget,
                   GtkDirectionType  direction)
{
  static const AdminArrow arrows[] = { [GTK_DIR_LEFT] = ADMIN_ARROW_LEFT, [GTK_DIR_RIGHT] = ADMIN_ARROW_RIGHT, [GTK_DIR_UP] = ADMIN_ARROW_UP, [GTK_DIR_DOWN] = ADMIN_ARROW_DOWN };
  AdminGraph *self = ADMIN_GRAPH (widget);
  AdminProjection projection = project (self, self->is_upward);
  guint index = find_card (self, gtk_widget_get_focus_child (widget));

  if (direction < GTK_DIR_UP || index == G_MAXUINT || projection.layout == NULL)
    return GTK_WIDGET_CLASS (admin_graph_parent_class)->focus (widget, direction);
  return gtk_widget_grab_focus (self->cards->pdata[admin_layout_step (projection.layout, index, admin_projection_get_way (&projection, arrows[direction]))]);
}

static GtkWidget *
take_card (GPtrArray     *cards,
           ClusterObject *resource)
{
  for (guint i = 0; i < cards->len; i++)
    if (admin_resource_card_get_resource (cards->pdata[i]) == resource)
      return g_ptr_array_steal_index_fast (cards, i);
  return NULL;
}

/* What stays keeps its card, and with it the focus. */
static void
picture_changed_cb (AdminGraph *self)
{
  GListModel *resources = admin_picture_get_resources (self->picture);
  guint n_resources = admin_picture_is_clear (self->picture) ? g_list_model_get_n_items (resources) : 0;
  g_autoptr(GPtrArray) old = g_steal_pointer (&self->cards);

  self->cards = g_ptr_array_new ();
  for (guint i = 0; i < n_resources; i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);
      GtkWidget *card = take_card (old, resource);

      if (card == NULL)
        gtk_widget_set_parent (card = admin_resource_card_new (resource), GTK_WIDGET (self));
      else
        admin_resource_card_update (ADMIN_RESOURCE_CARD (card));
      g_ptr_array_add (self->cards, card);
    }
  for (guint i = 0; i < old->len; i++)
    gtk_widget_unparent (old->pdata[i]);
  if (find_selected (self) == G_MAXUINT)
    g_list_store_remove_all (self->selected);
  drop_layouts (self);
  admin_graph_update_draft (self);
  gtk_widget_queue_resize (GTK_WIDGET (self));
}

static void
admin_graph_dispose (GObject *object)
{
  AdminGraph *self = ADMIN_GRAPH (object);

  for (guint i = 0; i < self->cards->len; i++)
    gtk_widget_unparent (self->cards->pdata[i]);
  g_ptr_array_set_size (self->cards, 0);
  drop_layouts (self);
  g_clear_object (&self->picture);
  g_clear_weak_pointer (&self->source);
  g_clear_object (&self->draft);
  G_OBJECT_CLASS (admin_graph_parent_class)->dispose (object);
}

static void
admin_graph_finalize (GObject *object)
{
  AdminGraph *self = ADMIN_GRAPH (object);

  g_ptr_array_unref (self->cards);
  g_object_unref (self->selected);
  G_OBJECT_CLASS (admin_graph_parent_class)->finalize (object);
}

static void
admin_graph_class_init (AdminGraphClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->dispose = admin_graph_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_graph_finalize;
  widget_class->get_request_mode = admin_graph_get_request_mode;
  widget_class->measure = admin_graph_measure;
  widget_class->size_allocate = admin_graph_size_allocate;
  widget_class->snapshot = admin_graph_snapshot;
  widget_class->focus = admin_graph_focus;
  widget_class->set_focus_child = admin_graph_set_focus_child;
  gtk_widget_class_set_accessible_role (widget_class, GTK_ACCESSIBLE_ROLE_LIST_BOX);
  /* Of what the picture is in. */
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_l, 0, "graph.link", NULL);
  gtk_widget_class_add_binding_action (widget_class, GDK_KEY_u, 0, "graph.unlink", NULL);
}

static void
admin_graph_init (AdminGraph *self)
{
  self->cards = g_ptr_array_new ();
  self->selected = g_list_store_new (CLUSTER_TYPE_OBJECT);
  self->scale = 1;
  admin_graph_add_handles (self);
  admin_accessible_set_name (GTK_WIDGET (self), _("Dependencies"));
}

/**
 * admin_graph_new:
 * @picture: what to show
 *
 * Returns: (transfer floating): its picture
 */
GtkWidget *
admin_graph_new (AdminPicture *picture)
{
  AdminGraph *self = g_object_new (ADMIN_TYPE_GRAPH, NULL);

  self->picture = g_object_ref (picture);
  g_signal_connect_object (admin_picture_get_resources (picture), "items-changed", G_CALLBACK (picture_changed_cb), self, G_CONNECT_SWAPPED);
  picture_changed_cb (self);
  return GTK_WIDGET (self);
}

/**
 * admin_graph_get_selected:
 * @self: a picture
 *
 * Returns: (transfer none) (element-type ClusterObject): the resource that is selected, live
 */
GListModel *
admin_graph_get_selected (AdminGraph *self)
{
  return G_LIST_MODEL (self->selected);
}

/**
 * admin_graph_select:
 * @self: a picture
 * @resource: a resource that it shows
 *
 * Selects it, without giving it the focus.
 */
void
admin_graph_select (AdminGraph    *self,
                    ClusterObject *resource)
{
  for (guint i = 0; i < self->cards->len; i++)
    if (admin_resource_card_get_resource (self->cards->pdata[i]) == resource)
      select_card (self, i);
}

/**
 * admin_graph_zoom:
 * @self: a picture
 * @steps: 1: larger; -1: smaller; 0: as the width asks, from now on
 *
 * Sets how large it is.
 */
void
admin_graph_zoom (AdminGraph *self,
                  int         steps)
{
  self->zoom = steps == 0 ? 0 : CLAMP (steps > 0 ? self->scale * STEP : self->scale / STEP, 0.3, 3);
  gtk_widget_queue_resize (GTK_WIDGET (self));
}
