/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-timeline-chart-private.h"

/* What is done to a timeline with pointer and keys. */

#define PAN 0.25
/* The pointer hits an outage that is this many pixels away. */
#define REACH 7

static AdminTrack *
find_track (AdminTimelineChart *self,
            double              y)
{
  double row = (y - ADMIN_TIMELINE_AXIS_HEIGHT) / ADMIN_TIMELINE_ROW_HEIGHT;
  gboolean is_on_axis = y < gtk_adjustment_get_value (self->scroll) + ADMIN_TIMELINE_AXIS_HEIGHT;

  return row >= 0 && row < self->shown->len && !is_on_axis ? self->shown->pdata[(guint) row] : NULL;
}

/* Returns the period at a point, or NULL for unknown time. A nearby outage wins over online time. */
static ClusterOutage *
find_period (AdminTimelineChart *self, double x, double y)
{
  AdminTimelineDrawing drawing = admin_timeline_chart_get_drawing (self, NULL);
  AdminTrack *track = find_track (self, y);
  ClusterOutage *found = NULL;

  for (guint i = 0; track != NULL && i < track->periods->len; i++)
    {
      ClusterOutage *period = track->periods->pdata[i];
      double from = admin_timeline_drawing_get_x (&drawing, (gint64) cluster_outage_get_start_us (period));
      double to = admin_timeline_drawing_get_x (&drawing, admin_outage_get_end (period));
      double reach = g_str_equal (cluster_outage_get_kind (period), "online") ? 0 : REACH;

      if (x >= MIN (from, to) - reach && x <= MAX (from, to) + reach && (found == NULL || reach > 0))
        found = period;
    }
  return found;
}

static void
drag_begin_cb (AdminTimelineChart *self, double x, double y)
{
  gtk_widget_grab_focus (GTK_WIDGET (self));
  self->pan_from_us = self->scale.from_us;
  admin_timeline_chart_select (self, find_period (self, x, y));
}

static void
drag_update_cb (AdminTimelineChart *self, double offset_x, double offset_y)
{
  AdminTimelineDrawing drawing = admin_timeline_chart_get_drawing (self, NULL);

  offset_x = drawing.is_reversed ? -offset_x : offset_x;
  admin_timescale_pan (&self->scale, (double) (self->pan_from_us - self->scale.from_us) / (double) (self->scale.to_us - self->scale.from_us)
                                       - offset_x / MAX (1, drawing.width - drawing.title_width - drawing.figures_width));
  gtk_widget_queue_draw (GTK_WIDGET (self));
}

/* With Ctrl it zooms; to the side it goes through time; else the lanes are scrolled. */
static gboolean
scroll_cb (AdminTimelineChart       *self,
           double                    dx,
           double                    dy,
           GtkEventControllerScroll *controller)
{
  GdkModifierType modifiers = gtk_event_controller_get_current_event_state (GTK_EVENT_CONTROLLER (controller));
  gboolean is_all_in_sight = gtk_adjustment_get_upper (self->scroll) <= gtk_adjustment_get_page_size (self->scroll);

  if (dx != 0 || (modifiers & GDK_SHIFT_MASK))
    {
      admin_timescale_pan (&self->scale, (dx != 0 ? dx : dy) * PAN / 2 * (gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL ? -1 : 1));
      gtk_widget_queue_draw (GTK_WIDGET (self));
      return TRUE;
    }
  if (!(modifiers & GDK_CONTROL_MASK) && !is_all_in_sight)
    return FALSE;
  admin_timeline_chart_zoom (self, dy < 0 ? ADMIN_TIMELINE_STEP : 1 / ADMIN_TIMELINE_STEP);
  return TRUE;
}

static gboolean
query_tooltip_cb (AdminTimelineChart *self, int x, int y, gboolean is_by_keyboard, GtkTooltip *tooltip)
{
  ClusterOutage *period = is_by_keyboard ? NULL : find_period (self, x, y);
  g_autofree char *title = NULL, *details = NULL, *text = NULL;

  if (period == NULL)
    return FALSE;
  title = admin_outage_dup_title (period);
  details = admin_outage_dup_details (period);
  text = g_strconcat (title, "\n", details, NULL);
  gtk_tooltip_set_text (tooltip, text);
  return TRUE;
}

/* ---- keys ---- */

/* Selects the next outage in the @direction of time. Returns whether there is one. */
static gboolean
step (AdminTimelineChart *self, int direction)
{
  GPtrArray *periods = admin_outages_get_list (self->outages);
  guint index = G_MAXUINT;

  if (periods == NULL)
    return FALSE;
  if (self->selected != NULL)
    g_ptr_array_find (periods, self->selected, &index);
  for (int i = (int) index - direction; i >= 0 && i < (int) periods->len; i -= direction)
    if (!g_str_equal (cluster_outage_get_kind (periods->pdata[i]), "online"))
      {
        admin_timescale_show (&self->scale, (gint64) cluster_outage_get_start_us (periods->pdata[i]));
        admin_timeline_chart_select (self, periods->pdata[i]);
        return TRUE;
      }
  return FALSE;
}

static gboolean
key_cb (AdminTimelineChart *self,
        guint               key,
        guint               code,
        GdkModifierType     modifiers)
{
  gboolean is_reversed = gtk_widget_get_direction (GTK_WIDGET (self)) == GTK_TEXT_DIR_RTL;
  int direction = key == GDK_KEY_Right || key == GDK_KEY_KP_Right ? 1 : key == GDK_KEY_Left || key == GDK_KEY_KP_Left ? -1 : 0;

  if (direction == 0 || (modifiers & (GDK_CONTROL_MASK | GDK_ALT_MASK)) != 0)
    return FALSE;
  direction = is_reversed ? -direction : direction;
  if (modifiers & GDK_SHIFT_MASK)
    {
      admin_timescale_pan (&self->scale, direction * PAN);
      gtk_widget_queue_draw (GTK_WIDGET (self));
    }
  else if (!step (self, direction))
    gtk_widget_error_bell (GTK_WIDGET (self));
  return TRUE;
}

/**
 * admin_timeline_chart_add_input:
 * @self: a timeline
 *
 * Lets it be used.
 */
void
admin_timeline_chart_add_input (AdminTimelineChart *self)
{
  GtkGesture *drag = gtk_gesture_drag_new ();
  GtkEventController *keys = gtk_event_controller_key_new ();
  GtkEventController *scroll = gtk_event_controller_scroll_new (GTK_EVENT_CONTROLLER_SCROLL_BOTH_AXES);

  gtk_gesture_single_set_button (GTK_GESTURE_SINGLE (drag), 0);
  g_signal_connect_swapped (drag, "drag-begin", G_CALLBACK (drag_begin_cb), self);
  g_signal_connect_swapped (drag, "drag-update", G_CALLBACK (drag_update_cb), self);
  g_signal_connect_swapped (keys, "key-pressed", G_CALLBACK (key_cb), self);
  g_signal_connect_swapped (scroll, "scroll", G_CALLBACK (scroll_cb), self);
  g_signal_connect (self, "query-tooltip", G_CALLBACK (query_tooltip_cb), NULL);
  gtk_widget_add_controller (GTK_WIDGET (self), GTK_EVENT_CONTROLLER (drag));
  gtk_widget_add_controller (GTK_WIDGET (self), keys);
  gtk_widget_add_controller (GTK_WIDGET (self), scroll);
}
