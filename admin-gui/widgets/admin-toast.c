/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-toast.h"

/**
 * admin_toast_new:
 * @text: what is to be said for a moment, plain
 *
 * Returns: (transfer full): a toast that says it
 */
AdwToast *
admin_toast_new (const char *text)
{
  g_autofree char *escaped = g_markup_escape_text (text, -1);

  return adw_toast_new (escaped);
}

/**
 * admin_toast_new_problem:
 * @text: what went wrong, plain
 *
 * What a service says can be long, and is to be read at leisure.
 *
 * Returns: (transfer full): a toast that shows all of it, and stays until somebody closes it
 */
AdwToast *
admin_toast_new_problem (const char *text)
{
  AdwToast *toast = admin_toast_new (text);
  GtkWidget *label = gtk_label_new (text);

  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  adw_toast_set_custom_title (toast, label);
  adw_toast_set_timeout (toast, 0);
  return toast;
}

/* Turns animations off until resume_animations() is called for the same toast. */
static void
suspend_animations (AdwToast    *toast,
                    GtkSettings *settings)
{
  gboolean is_enabled;

  g_object_get (settings, "gtk-enable-animations", &is_enabled, NULL);
  if (!is_enabled)
    return;
  g_object_set (settings, "gtk-enable-animations", FALSE, NULL);
  g_object_set_data (G_OBJECT (toast), "suspends-animations", toast);
}

static void
resume_animations (AdwToast    *toast,
                   GtkSettings *settings)
{
  if (g_object_steal_data (G_OBJECT (toast), "suspends-animations") != NULL)
    gtk_settings_reset_property (settings, "gtk-enable-animations");
}

/**
 * admin_toast_show:
 * @toasts: the overlay of a window
 * @toast: (transfer full): a toast
 *
 * Use this instead of adw_toast_overlay_add_toast(). Before 1.3, libadwaita uses freed memory if a toast finishes hiding
 * no later than it finishes sliding in. A quick click causes that, and so does a timeout while no frames are drawn.
 * With those versions, toasts appear and disappear without an animation.
 */
void
admin_toast_show (AdwToastOverlay *toasts,
                  AdwToast        *toast)
{
  GtkSettings *settings = gtk_widget_get_settings (GTK_WIDGET (toasts));

  if (adw_get_major_version () == 1 && adw_get_minor_version () < 3)
    {
      /* Dismissing a toast hides it and shows the next one. */
      g_signal_connect_object (toast, "dismissed", G_CALLBACK (suspend_animations), settings, 0);
      g_signal_connect_object (toast, "dismissed", G_CALLBACK (resume_animations), settings, G_CONNECT_AFTER);
      suspend_animations (toast, settings);
    }
  adw_toast_overlay_add_toast (toasts, toast);
  resume_animations (toast, settings);
}
