/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <math.h>

#include "admin-graph-private.h"
#include "admin-resource-card.h"
#include "admin-standing.h"

/*
 * In the picture, a dependency is chosen by going to the card of the provider, or by dragging a line in the direction of the arrows: from the handle of the
 * provider to the card that needs it. Whether and how it is done knows what the picture is in, by its actions graph.link, graph.accept and graph.cancel.
 */

#define HANDLE_RADIUS 6
/* A finger or a shaking hand is not that exact. */
#define HANDLE_REACH 14
#define ARROW_LENGTH 9
#define ARROW_WIDTH 5
#define DETOUR 24

static gboolean
is_mirrored (AdminGraph *self)
{
  return gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL;
}

/* Where lines arrive at a card, or leave it. */
static gboolean
get_end (AdminGraph       *self,
         GtkWidget        *card,
         gboolean          is_arrival,
         graphene_point_t *point)
{
  graphene_rect_t bounds;

  if (!gtk_widget_compute_bounds (card, GTK_WIDGET (self), &bounds))
    return FALSE;
  if (self->is_upward)
    *point = GRAPHENE_POINT_INIT (bounds.origin.x + bounds.size.width / 2, bounds.origin.y + (is_arrival ? bounds.size.height : 0));
  else
    *point = GRAPHENE_POINT_INIT (bounds.origin.x + (is_arrival == is_mirrored (self) ? bounds.size.width : 0), bounds.origin.y + bounds.size.height / 2);
  return TRUE;
}

static GtkWidget *
find_card_of (AdminGraph    *self,
              ClusterObject *resource)
{
  for (guint i = 0; resource != NULL && i < self->cards->len; i++)
    if (admin_resource_card_get_resource (self->cards->pdata[i]) == resource)
      return self->cards->pdata[i];
  return NULL;
}

/* ---- the draft ---- */

/**
 * admin_graph_update_draft:
 * @self: a picture
 *
 * Shows on the cards what can be chosen.
 */
void
admin_graph_update_draft (AdminGraph *self)
{
  ClusterObject *other = self->draft != NULL ? admin_dependency_draft_get_other (self->draft) : NULL;

  for (guint i = 0; i < self->cards->len; i++)
    {
      ClusterObject *resource = admin_resource_card_get_resource (self->cards->pdata[i]);

      admin_resource_card_set_obstacle (self->cards->pdata[i], self->draft != NULL ? admin_dependency_draft_get_obstacle (self->draft, resource) : NULL);
      if (resource == other)
        gtk_widget_add_css_class (self->cards->pdata[i], "admin-chosen");
      else
        gtk_widget_remove_css_class (self->cards->pdata[i], "admin-chosen");
    }
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * admin_graph_set_draft:
 * @self: a picture
 * @draft: (nullable): %NULL when nothing is chosen any more
 *
 * From now on, going to a card chooses its resource in the draft, and what is selected stays so.
 */
void
admin_graph_set_draft (AdminGraph           *self,
                       AdminDependencyDraft *draft)
{
  GtkWidget *card = self->draft != NULL ? find_card_of (self, admin_dependency_draft_get_resource (self->draft)) : NULL;

  if (self->draft != NULL)
    g_signal_handlers_disconnect_by_func (self->draft, admin_graph_update_draft, self);
  g_set_object (&self->draft, draft);
  /* Back to where it began. */
  if (draft == NULL && card != NULL)
    gtk_widget_grab_focus (card);
  if (draft != NULL)
    g_signal_connect_object (draft, "changed", G_CALLBACK (admin_graph_update_draft), self, G_CONNECT_SWAPPED);
  admin_graph_update_draft (self);
}

/**
 * admin_graph_choose:
 * @self: a picture
 * @card: the card that got the focus
 *
 * Returns: whether that chose something in a draft, and selects nothing
 */
gboolean
admin_graph_choose (AdminGraph *self,
                    GtkWidget  *card)
{
  if (self->draft == NULL)
    return FALSE;
  admin_dependency_draft_set_other (self->draft, admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (card)));
  return TRUE;
}

/* Before the cards take them for themselves. */
static gboolean
key_pressed_cb (AdminGraph      *self,
                guint            keyval,
                guint            keycode,
                GdkModifierType  state)
{
  const char *action = keyval == GDK_KEY_Return || keyval == GDK_KEY_KP_Enter ? "graph.accept"
                       : keyval == GDK_KEY_Escape ? "graph.cancel"
                       : keyval == GDK_KEY_o ? "graph.next-way" : NULL;

  if (self->draft == NULL || action == NULL || (state & gtk_accelerator_get_default_mod_mask ()) != 0)
    return FALSE;
  return gtk_widget_activate_action (GTK_WIDGET (self), action, NULL);
}

/* ---- handles ---- */

static gboolean
has_handle (AdminGraph *self,
            GtkWidget  *card)
{
  ClusterObject *resource = admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (card));

  return self->draft == NULL
         && (card == self->hovered || (gtk_widget_get_state_flags (card) & GTK_STATE_FLAG_SELECTED) != 0)
         && admin_standing_can_change (cluster_object_get_client (resource));
}

static GtkWidget *
find_handle (AdminGraph *self,
             double      x,
             double      y)
{
  graphene_point_t handle;

  for (guint i = 0; i < self->cards->len; i++)
    if (has_handle (self, self->cards->pdata[i]) && get_end (self, self->cards->pdata[i], FALSE, &handle)
        && graphene_point_distance (&handle, &GRAPHENE_POINT_INIT (x, y), NULL, NULL) <= HANDLE_REACH)
      return self->cards->pdata[i];
  return NULL;
}

static GtkWidget *
find_card_at (AdminGraph *self,
              double      x,
              double      y)
{
  GtkWidget *widget = gtk_widget_pick (GTK_WIDGET (self), x, y, GTK_PICK_DEFAULT);

  return widget != NULL ? gtk_widget_get_ancestor (widget, ADMIN_TYPE_RESOURCE_CARD) : NULL;
}

static void
moved_cb (AdminGraph *self,
          double      x,
          double      y)
{
  GtkWidget *handle = find_handle (self, x, y), *card = handle != NULL ? handle : find_card_at (self, x, y);

  gtk_widget_set_cursor_from_name (GTK_WIDGET (self), handle != NULL ? "crosshair" : NULL);
  if (card == self->hovered)
    return;
  self->hovered = card;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
left_cb (AdminGraph *self)
{
  self->hovered = NULL;
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

static void
drag_begin_cb (AdminGraph *self,
               double      x,
               double      y,
               GtkGesture *gesture)
{
  GtkWidget *card = find_handle (self, x, y);

  if (card == NULL)
    {
      gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_DENIED);
      return;
    }
  gtk_gesture_set_state (gesture, GTK_EVENT_SEQUENCE_CLAIMED);
  g_set_weak_pointer (&self->source, card);
  self->pointer = GRAPHENE_POINT_INIT (x, y);
}

/* The card under the pointer is the one that gets the dependency, so each card has a draft of its own. */
static void
drag_update_cb (AdminGraph     *self,
                double          x_offset,
                double          y_offset,
                GtkGestureDrag *gesture)
{
  GtkWidget *card, *before = self->draft != NULL ? find_card_of (self, admin_dependency_draft_get_resource (self->draft)) : NULL;
  double x, y;

  if (self->source == NULL || !gtk_gesture_drag_get_start_point (gesture, &x, &y))
    return;
  self->pointer = GRAPHENE_POINT_INIT (x + x_offset, y + y_offset);
  gtk_widget_queue_draw (GTK_WIDGET (self));
  card = find_card_at (self, self->pointer.x, self->pointer.y);
  if (card == before)
    return;
  if (before != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), "graph.cancel", NULL);
  if (card == NULL || card == self->source)
    return;
  gtk_widget_grab_focus (card);
  admin_graph_select (self, admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (card)));
  gtk_widget_activate_action (GTK_WIDGET (self), "graph.link", NULL);
  if (self->draft != NULL)
    admin_dependency_draft_set_other (self->draft, admin_resource_card_get_resource (ADMIN_RESOURCE_CARD (self->source)));
}

static void
drag_end_cb (AdminGraph *self)
{
  ClusterObject *other = self->draft != NULL ? admin_dependency_draft_get_other (self->draft) : NULL;
  gboolean is_possible = other != NULL && admin_dependency_draft_get_obstacle (self->draft, other) == NULL;

  if (self->source != NULL && self->draft != NULL)
    gtk_widget_activate_action (GTK_WIDGET (self), is_possible ? "graph.accept" : "graph.cancel", NULL);
  g_clear_weak_pointer (&self->source);
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/**
 * admin_graph_add_handles:
 * @self: a picture
 *
 * Lets dependencies be chosen in it.
 */
void
admin_graph_add_handles (AdminGraph *self)
{
  GtkEventController *keys = gtk_event_controller_key_new (), *motion = gtk_event_controller_motion_new ();
  GtkGesture *drag = gtk_gesture_drag_new ();

  gtk_event_controller_set_propagation_phase (keys, GTK_PHASE_CAPTURE);
  gtk_event_controller_set_propagation_phase (GTK_EVENT_CONTROLLER (drag), GTK_PHASE_CAPTURE);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_pressed_cb), self);
  g_signal_connect_swapped (motion, "motion", G_CALLBACK (moved_cb), self);
  g_signal_connect_swapped (motion, "leave", G_CALLBACK (left_cb), self);
  g_signal_connect_swapped (drag, "drag-begin", G_CALLBACK (drag_begin_cb), self);
  g_signal_connect_swapped (drag, "drag-update", G_CALLBACK (drag_update_cb), self);
  g_signal_connect_swapped (drag, "drag-end", G_CALLBACK (drag_end_cb), self);
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  gtk_widget_add_controller (GTK_WIDGET (self), motion);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (drag));
}

/* ---- drawing ---- */

/* Arrives as the lines of the picture do. Between cards that are beside one another it goes around them, not over them. */
static void
draw_line (AdminGraph       *self,
           cairo_t          *cairo,
           graphene_point_t  from,
           graphene_point_t  to,
           gboolean          is_beside)
{
  double x = self->is_upward ? 0 : is_mirrored (self) ? -1 : 1, y = self->is_upward ? -1 : 0;
  graphene_point_t end = GRAPHENE_POINT_INIT (to.x - x * ARROW_LENGTH, to.y - y * ARROW_LENGTH);
  double reach = is_beside ? -DETOUR : fabs (x * (end.x - from.x) + y * (end.y - from.y)) / 2;

  cairo_set_line_width (cairo, 3);
  cairo_move_to (cairo, from.x, from.y);
  cairo_curve_to (cairo, from.x + x * reach, from.y + y * reach, end.x - x * fabs (reach), end.y - y * fabs (reach), end.x, end.y);
  cairo_stroke (cairo);
  cairo_move_to (cairo, to.x, to.y);
  cairo_line_to (cairo, end.x + y * ARROW_WIDTH, end.y + x * ARROW_WIDTH);
  cairo_line_to (cairo, end.x - y * ARROW_WIDTH, end.y - x * ARROW_WIDTH);
  cairo_close_path (cairo);
  cairo_fill (cairo);
}

static void
draw_draft (AdminGraph *self,
            cairo_t    *cairo)
{
  ClusterObject *chosen = admin_dependency_draft_get_other (self->draft);
  gboolean is_possible = chosen != NULL && admin_dependency_draft_get_obstacle (self->draft, chosen) == NULL;
  GtkWidget *card = find_card_of (self, admin_dependency_draft_get_resource (self->draft)), *other = is_possible ? find_card_of (self, chosen) : NULL;
  graphene_point_t from, to, start;
  gboolean is_beside;

  if (card == NULL || admin_dependency_draft_is_removal (self->draft) || !get_end (self, card, TRUE, &to) || other == NULL)
    return;
  if (!get_end (self, other, TRUE, &start) || !get_end (self, other, FALSE, &from))
    return;
  is_beside = self->is_upward ? from.y < to.y : is_mirrored (self) ? from.x < to.x : from.x > to.x;
  draw_line (self, cairo, is_beside ? start : from, to, is_beside);
}

/**
 * admin_graph_snapshot_handles:
 * @self: a picture
 * @snapshot: what to draw on, above the cards
 *
 * Draws the handle of the card under the pointer and of the one that is selected, or the line that is being chosen.
 */
void
admin_graph_snapshot_handles (AdminGraph  *self,
                              GtkSnapshot *snapshot)
{
  graphene_rect_t bounds = GRAPHENE_RECT_INIT (0, 0, gtk_widget_get_width (GTK_WIDGET (self)), gtk_widget_get_height (GTK_WIDGET (self)));
  cairo_t *cairo = gtk_snapshot_append_cairo (snapshot, &bounds);
  graphene_point_t handle;
  GdkRGBA color;

  if (!gtk_style_context_lookup_color (gtk_widget_get_style_context (GTK_WIDGET (self)), "accent_color", &color))
    gtk_style_context_get_color (gtk_widget_get_style_context (GTK_WIDGET (self)), &color);
  gdk_cairo_set_source_rgba (cairo, &color);
  if (self->draft != NULL)
    draw_draft (self, cairo);
  else if (self->source != NULL && get_end (self, self->source, FALSE, &handle))
    draw_line (self, cairo, handle, self->pointer, FALSE);
  for (guint i = 0; i < self->cards->len; i++)
    if (has_handle (self, self->cards->pdata[i]) && get_end (self, self->cards->pdata[i], FALSE, &handle))
      {
        cairo_arc (cairo, handle.x, handle.y, HANDLE_RADIUS, 0, 2 * G_PI);
        cairo_fill (cairo);
      }
  cairo_destroy (cairo);
}
