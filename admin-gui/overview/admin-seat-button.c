/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-page.h"
#include "admin-seat-button.h"
#include "admin-seat.h"

/**
 * AdminSeatButton:
 *
 * A cell of the board: what a node is to a group or, in the first column, the group itself. It takes the focus, and leads to the group.
 */
struct _AdminSeatButton
{
  GtkButton parent_instance;

  ClusterNode *node;     /* (owned) (nullable): NULL in the first column */
  gboolean is_wordy;     /* whether it says where the group runs, for want of other columns */
  ClusterGroup *group;   /* (owned) (nullable) */
  GtkWidget *box;
  GtkWidget *image;      /* (nullable): most cells never need one, and there are thousands of them */
  GtkWidget *label;
};

G_DEFINE_FINAL_TYPE (AdminSeatButton, admin_seat_button, GTK_TYPE_BUTTON)

static void
admin_seat_button_clicked (GtkButton *button)
{
  AdminSeatButton *self = ADMIN_SEAT_BUTTON (button);

  if (self->group != NULL)
    admin_page_show_object (GTK_WIDGET (self), CLUSTER_OBJECT (self->group));
}

static gboolean
admin_seat_button_query_tooltip (GtkWidget  *widget,
                                 int         x,
                                 int         y,
                                 gboolean    is_by_keyboard,
                                 GtkTooltip *tooltip)
{
  AdminSeatButton *self = ADMIN_SEAT_BUTTON (widget);
  g_autofree char *proof = NULL;
  AdminSeat seat;

  if (self->group == NULL || self->node == NULL)
    return FALSE;
  seat = admin_seat_of (self->group, self->node);
  proof = admin_seat_dup_proof (&seat);
  gtk_tooltip_set_text (tooltip, proof);
  return proof != NULL;
}

static void
admin_seat_button_dispose (GObject *object)
{
  AdminSeatButton *self = ADMIN_SEAT_BUTTON (object);

  g_clear_object (&self->group);
  g_clear_object (&self->node);
  G_OBJECT_CLASS (admin_seat_button_parent_class)->dispose (object);
}

static void
admin_seat_button_class_init (AdminSeatButtonClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_seat_button_dispose;
  GTK_WIDGET_CLASS (klass)->query_tooltip = admin_seat_button_query_tooltip;
  GTK_BUTTON_CLASS (klass)->clicked = admin_seat_button_clicked;
}

static void
admin_seat_button_init (AdminSeatButton *self)
{
  self->box = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  self->label = gtk_label_new (NULL);
  gtk_label_set_xalign (GTK_LABEL (self->label), 0);
  gtk_box_append (GTK_BOX (self->box), self->label);
  gtk_button_set_child (GTK_BUTTON (self), self->box);
  gtk_widget_add_css_class (GTK_WIDGET (self), "flat");
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-seat");
}

/**
 * admin_seat_button_new:
 * @node: (nullable): the node of its column; %NULL for the first
 * @is_wordy: whether it says where the group runs, for want of other columns
 *
 * Returns: (transfer floating): a cell without a group
 */
GtkWidget *
admin_seat_button_new (ClusterNode *node,
                       gboolean     is_wordy)
{
  AdminSeatButton *self = g_object_new (ADMIN_TYPE_SEAT_BUTTON, NULL);

  g_set_object (&self->node, node);
  self->is_wordy = is_wordy;
  gtk_widget_set_has_tooltip (GTK_WIDGET (self), node != NULL);
  gtk_label_set_wrap (GTK_LABEL (self->label), is_wordy);
  gtk_label_set_ellipsize (GTK_LABEL (self->label), is_wordy ? PANGO_ELLIPSIZE_NONE : PANGO_ELLIPSIZE_END);
  return GTK_WIDGET (self);
}

/**
 * admin_seat_button_get_group:
 * @self: a cell
 *
 * Returns: (transfer none) (nullable): the group of its row
 */
ClusterGroup *
admin_seat_button_get_group (AdminSeatButton *self)
{
  return self->group;
}

/**
 * admin_seat_button_get_node:
 * @self: a cell
 *
 * Returns: (transfer none) (nullable): the node of its column; %NULL in the first
 */
ClusterNode *
admin_seat_button_get_node (AdminSeatButton *self)
{
  return self->node;
}

/**
 * admin_seat_button_set_group:
 * @self: a cell
 * @group: (nullable): the group of its row from now on
 */
void
admin_seat_button_set_group (AdminSeatButton *self,
                             ClusterGroup    *group)
{
  if (g_set_object (&self->group, group))
    admin_seat_button_update (self);
}

static void
show_state (AdminSeatButton  *self,
            const AdminState *state)
{
  const char *classes[] = { state != NULL ? state->style : NULL, NULL };

  if (self->image == NULL && state == NULL)
    return;
  if (self->image == NULL)
    {
      self->image = gtk_image_new ();
      gtk_box_prepend (GTK_BOX (self->box), self->image);
    }
  gtk_widget_set_visible (self->image, state != NULL);
  gtk_widget_set_css_classes (self->image, classes);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state != NULL ? state->icon_name : NULL);
}

static void
show_seat (AdminSeatButton *self)
{
  AdminSeat seat = admin_seat_of (self->group, self->node);
  gboolean is_occupied = seat.kind == ADMIN_SEAT_TAKEN || seat.kind == ADMIN_SEAT_INCOMING;
  g_autofree char *text = admin_seat_dup_text (&seat);
  /* Translators: a group, a node, and what the node is to the group: “Web on alpha: Online”. */
  g_autofree char *spoken = g_strdup_printf (_("%s on %s: %s"), cluster_object_get_name (CLUSTER_OBJECT (self->group)),
                                             cluster_object_get_name (CLUSTER_OBJECT (self->node)), text);

  show_state (self, is_occupied ? seat.state : seat.last_ran_us != 0 ? admin_state_find ("done") : NULL);
  gtk_label_set_text (GTK_LABEL (self->label), text);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
  if (is_occupied)
    gtk_widget_remove_css_class (self->label, "dim-label");
  else
    gtk_widget_add_css_class (self->label, "dim-label");
}

static void
show_group (AdminSeatButton *self)
{
  const char *name = cluster_object_get_name (CLUSTER_OBJECT (self->group));
  g_autofree char *words = admin_seat_dup_words (self->group);
  g_autofree char *spoken = g_strdup_printf (_("%s, %s"), name, words);
  g_autofree char *lines = g_markup_printf_escaped ("%s\n<span size='small' alpha='65%%'>%s</span>", name, words);

  show_state (self, admin_health_get_state (CLUSTER_OBJECT (self->group)));
  if (self->is_wordy)
    gtk_label_set_markup (GTK_LABEL (self->label), lines);
  else
    gtk_label_set_text (GTK_LABEL (self->label), name);
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

/**
 * admin_seat_button_update:
 * @self: a cell
 *
 * Shows how things are now.
 */
void
admin_seat_button_update (AdminSeatButton *self)
{
  if (self->group == NULL)
    return;
  if (self->node != NULL)
    show_seat (self);
  else
    show_group (self);
}
