/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-toast-guard.h"

/*
 * libadwaita before 1.3 crashes when a toast is dismissed while it is still sliding into the place of another: a press of its button or of Escape suffices.
 * What slides in can therefore not be pressed yet, and Escape waits with it.
 */

/* A little longer than libadwaita takes, by the clock that it goes by. */
#define COMING_US (550 * 1000)

static gboolean
coming_cb (GtkWidget     *toast,
           GdkFrameClock *clock,
           gpointer       user_data)
{
  gint64 *since_us = user_data;
  gint64 now_us = gdk_frame_clock_get_frame_time (clock);

  if (*since_us == 0)
    *since_us = now_us;
  if (now_us - *since_us < COMING_US)
    return G_SOURCE_CONTINUE;
  /* One that is already leaving stays as libadwaita made it. */
  gtk_widget_set_can_target (toast, gtk_widget_get_opacity (toast) >= 1);
  gtk_widget_set_can_focus (toast, gtk_widget_get_opacity (toast) >= 1);
  return G_SOURCE_REMOVE;
}

static void
children_changed_cb (GListModel      *children,
                     guint            position,
                     guint            n_removed,
                     guint            n_added,
                     AdwToastOverlay *toasts)
{
  for (guint i = 0; i < n_added; i++)
    {
      g_autoptr(GtkWidget) child = g_list_model_get_item (children, position + i);

      if (child == adw_toast_overlay_get_child (toasts))
        continue;
      gtk_widget_set_can_target (child, FALSE);
      gtk_widget_set_can_focus (child, FALSE);
      gtk_widget_add_tick_callback (child, coming_cb, g_new0 (gint64, 1), g_free);
    }
}

/**
 * admin_toast_guard_is_busy:
 * @toasts: a guarded #AdwToastOverlay
 *
 * Returns: whether a toast is sliding in or out, so that none may be dismissed
 */
gboolean
admin_toast_guard_is_busy (GtkWidget *toasts)
{
  for (GtkWidget *child = gtk_widget_get_first_child (toasts); child != NULL; child = gtk_widget_get_next_sibling (child))
    if (!gtk_widget_get_can_target (child))
      return TRUE;
  return FALSE;
}

static gboolean
key_pressed_cb (GtkEventControllerKey *controller,
                guint                  key,
                guint                  code,
                GdkModifierType        modifiers,
                gpointer               user_data)
{
  return key == GDK_KEY_Escape && admin_toast_guard_is_busy (gtk_event_controller_get_widget (GTK_EVENT_CONTROLLER (controller)));
}

/**
 * admin_toast_guard:
 * @toasts: where toasts are shown
 *
 * Keeps them from being dismissed before they are there.
 */
void
admin_toast_guard (AdwToastOverlay *toasts)
{
  GtkEventController *keys = gtk_event_controller_key_new ();
  GListModel *children = gtk_widget_observe_children (GTK_WIDGET (toasts));

  g_signal_connect (keys, "key-pressed", G_CALLBACK (key_pressed_cb), NULL);
  gtk_widget_add_controller (GTK_WIDGET (toasts), keys);
  g_signal_connect_object (children, "items-changed", G_CALLBACK (children_changed_cb), toasts, 0);
  g_object_set_data_full (G_OBJECT (toasts), "admin-toast-guard", children, g_object_unref);
}
