/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-context.h"
#include "admin-extension-list.h"
#include "admin-extensions-action.h"
#include "admin-extensions-window.h"
#include "admin-toast.h"

static void
activated_cb (GSimpleAction *action,
              GVariant      *parameter,
              gpointer       user_data)
{
  admin_extensions_window_show (gtk_application_get_active_window (user_data));
}

/* Which extensions ended the program when it ran last; the first window says so. */
static void
tell_news_cb (GtkWidget *window)
{
  GListModel *list = admin_extension_list_get ();

  for (guint i = 0; i < g_list_model_get_n_items (list); i++)
    {
      g_autoptr(AdminExtension) extension = g_list_model_get_item (list, i);
      g_autofree char *text = NULL;
      AdwToast *toast;

      if (!admin_extension_take_news (extension))
        continue;
      text = g_strdup_printf (_("The extension “%s” crashed and has been disabled"), admin_extension_get_name (extension));
      toast = admin_toast_new (text);
      adw_toast_set_timeout (toast, 0);
      adw_toast_set_button_label (toast, _("_Extensions"));
      adw_toast_set_action_name (toast, "app.extensions");
      admin_context_add_toast (admin_context_for_widget (window), toast);
    }
}

static void
window_added_cb (GtkApplication *application,
                 GtkWindow      *window)
{
  if (admin_context_for_widget (GTK_WIDGET (window)) != NULL)
    g_signal_connect (window, "map", G_CALLBACK (tell_news_cb), NULL);
}

/**
 * admin_extensions_action_add:
 * @application: the program
 *
 * Adds the action `app.extensions`, which shows the extensions that are installed, and has the first window say which of them crashed.
 */
void
admin_extensions_action_add (GtkApplication *application)
{
  static const GActionEntry actions[] = { { "extensions", activated_cb, NULL, NULL, NULL } };

  g_action_map_add_action_entries (G_ACTION_MAP (application), actions, G_N_ELEMENTS (actions), application);
  g_signal_connect (application, "window-added", G_CALLBACK (window_added_cb), NULL);
}
