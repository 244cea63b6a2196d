/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-copy.h"
#include "admin-health.h"
#include "admin-remedy.h"
#include "admin-replication.h"

#define ARROW_WIDTH 56
#define TRUNK_X 20
#define HEAD_SIZE 8
#define GAP 6

/* A picture of a promotable clone: a card for each copy, and an arrow from the primary to each replica. The arrow is
 * solid while the replica streams. New figures change the cards in place, so their buttons keep the focus. */
struct _AdminReplication
{
  GtkBox parent_instance;

  ClusterObject *group; /* (owned) */
  GPtrArray *copies;    /* (owned) (element-type AdminCopy) */
  GArray *cards;        /* (owned) (element-type Card): one for each copy */
  char *layout;         /* (owned): the nodes, roles and buttons that the cards were built for */
};

typedef struct
{
  GtkWidget *arrow, *icon, *title, *text, *progress;
} Card;

G_DEFINE_FINAL_TYPE (AdminReplication, admin_replication, GTK_TYPE_BOX)

static void
draw_arrow_cb (GtkDrawingArea *area, cairo_t *cr, int width, int height, gpointer user_data)
{
  AdminReplication *self = ADMIN_REPLICATION (gtk_widget_get_ancestor (GTK_WIDGET (area), ADMIN_TYPE_REPLICATION));
  guint index = GPOINTER_TO_UINT (user_data);
  const AdminCopy *copy = self->copies->pdata[index];
  double middle = height / 2.0, dash = 4;
  GdkRGBA color;

  if (gtk_widget_get_direction (GTK_WIDGET (area)) == GTK_TEXT_DIR_RTL)
    cairo_transform (cr, &(cairo_matrix_t){ -1, 0, 0, 1, width, 0 });
  gtk_style_context_get_color (gtk_widget_get_style_context (GTK_WIDGET (area)), &color);
  gdk_cairo_set_source_rgba (cr, &color);
  cairo_move_to (cr, TRUNK_X, 0);
  cairo_line_to (cr, TRUNK_X, index + 1 < self->copies->len ? height : middle + 1);
  cairo_stroke (cr);
  cairo_set_dash (cr, &dash, copy->is_streaming ? 0 : 1, 0);
  cairo_move_to (cr, TRUNK_X, middle);
  cairo_line_to (cr, width - HEAD_SIZE, middle);
  cairo_stroke (cr);
  cairo_move_to (cr, width, middle);
  cairo_rel_line_to (cr, -HEAD_SIZE, -HEAD_SIZE / 2.0);
  cairo_rel_line_to (cr, 0, HEAD_SIZE);
  cairo_fill (cr);
}

static GtkWidget *
append (GtkWidget *box, gpointer child)
{
  gtk_box_append (GTK_BOX (box), child);
  return child;
}

static GtkWidget *
new_label (void)
{
  return g_object_new (GTK_TYPE_LABEL, "wrap", TRUE, "wrap-mode", PANGO_WRAP_WORD_CHAR, "xalign", 0.0, NULL);
}

static void
add_card (AdminReplication *self, guint index, ClusterObject *database)
{
  const AdminCopy *copy = self->copies->pdata[index], *first = self->copies->pdata[0];
  GtkWidget *row = append (GTK_WIDGET (self), gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 0)), *box, *head;
  Card card;

  card.arrow = append (row, g_object_new (GTK_TYPE_DRAWING_AREA, "content-width", ARROW_WIDTH, "visible",
                                          first->is_primary && !copy->is_primary, NULL));
  gtk_drawing_area_set_draw_func (GTK_DRAWING_AREA (card.arrow), draw_arrow_cb, GUINT_TO_POINTER (index), NULL);
  box = append (row, g_object_new (GTK_TYPE_BOX, "orientation", GTK_ORIENTATION_VERTICAL, "spacing", GAP, "hexpand",
                                   TRUE, "margin-top", 2 * GAP, NULL));
  gtk_widget_add_css_class (box, "card");
  gtk_widget_add_css_class (box, "admin-resource-card");
  head = append (box, gtk_box_new (GTK_ORIENTATION_HORIZONTAL, GAP));
  card.icon = append (head, gtk_image_new ());
  card.title = append (head, new_label ());
  gtk_widget_add_css_class (card.title, "heading");
  card.text = append (box, new_label ());
  card.progress = append (box, g_object_new (GTK_TYPE_PROGRESS_BAR, "show-text", TRUE, NULL));
  admin_accessible_set_name (card.progress, _ ("Copying from the primary"));
  if (database != NULL && !copy->is_primary && copy->is_reachable && (first->is_primary || copy->has_data))
    gtk_widget_set_halign (append (box, admin_remedy_button_new_control (
                                          database, first->is_primary ? "rebuild" : "force-promote", copy->node)),
                           GTK_ALIGN_START);
  g_array_append_val (self->cards, card);
}

static void
fill_card (const Card *card, const AdminCopy *copy)
{
  gtk_image_set_from_icon_name (GTK_IMAGE (card->icon), copy->state->icon_name);
  gtk_widget_set_css_classes (card->icon, (const char *[]){ copy->state->style, NULL });
  admin_accessible_set_name (card->icon, admin_state_get_word (copy->state));
  gtk_label_set_text (GTK_LABEL (card->title), copy->title);
  gtk_label_set_text (GTK_LABEL (card->text), copy->text->str);
  gtk_widget_set_visible (card->text, copy->text->len > 0);
  gtk_progress_bar_set_fraction (GTK_PROGRESS_BAR (card->progress), CLAMP (copy->progress, 0, 1));
  gtk_widget_set_visible (card->progress, copy->progress >= 0);
  gtk_widget_queue_draw (card->arrow);
}

static void
rebuild (AdminReplication *self, ClusterObject *database)
{
  GtkWidget *child;

  while ((child = gtk_widget_get_first_child (GTK_WIDGET (self))) != NULL)
    gtk_box_remove (GTK_BOX (self), child);
  g_array_set_size (self->cards, 0);
  for (guint i = 0; i < self->copies->len; i++)
    add_card (self, i, database);
  if (self->copies->len == 0)
    gtk_label_set_text (GTK_LABEL (append (GTK_WIDGET (self), new_label ())), _ ("No instance is running."));
}

static void
update (AdminReplication *self)
{
  ClusterObject *database = admin_copy_find_database (self->group);
  GString *layout = g_string_new (database != NULL ? cluster_object_get_path (database) : "");

  g_clear_pointer (&self->copies, g_ptr_array_unref);
  self->copies = admin_copy_list (self->group, database);
  for (guint i = 0; i < self->copies->len; i++)
    {
      const AdminCopy *copy = self->copies->pdata[i];

      g_string_append_printf (layout, "/%s/%d%d%d%d", copy->node, copy->is_primary, copy->is_reachable,
                              copy->awaits_fencing, copy->has_data);
      /* Confirming that node as down comes first, and may let the election finish without a loss. */
      if (copy->awaits_fencing)
        database = NULL;
    }
  if (g_strcmp0 (layout->str, self->layout) != 0)
    rebuild (self, database);
  g_free (self->layout);
  self->layout = g_string_free (layout, FALSE);
  for (guint i = 0; i < self->copies->len; i++)
    fill_card (&g_array_index (self->cards, Card, i), self->copies->pdata[i]);
}

static void
admin_replication_finalize (GObject *object)
{
  AdminReplication *self = ADMIN_REPLICATION (object);

  g_object_unref (self->group);
  g_ptr_array_unref (self->copies);
  g_array_unref (self->cards);
  g_free (self->layout);
  G_OBJECT_CLASS (admin_replication_parent_class)->finalize (object);
}

static void
admin_replication_class_init (AdminReplicationClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_replication_finalize;
}

static void
admin_replication_init (AdminReplication *self)
{
  self->cards = g_array_new (FALSE, FALSE, sizeof (Card));
}

GtkWidget *
admin_replication_new (ClusterObject *group)
{
  AdminReplication *self =
    g_object_new (ADMIN_TYPE_REPLICATION, "orientation", GTK_ORIENTATION_VERTICAL, "margin-bottom", GAP, NULL);

  self->group = g_object_ref (group);
  g_signal_connect_object (admin_health_of (cluster_object_get_client (group)), "changed", G_CALLBACK (update), self,
                           G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
