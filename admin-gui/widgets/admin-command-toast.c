/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-command-toast.h"
#include "admin-settings.h"
#include "admin-toast.h"

static void
copy_cb (AdwToast     *toast,
         AdminContext *context)
{
  const char *command = g_object_get_data (G_OBJECT (toast), "command");
  g_autofree char *text = g_strdup_printf (_("Copied: %s"), command);

  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (admin_context_get_window (context))), command);
  admin_context_add_toast (context, admin_toast_new (text));
}

/**
 * admin_command_toast_add:
 * @context: where it is told
 * @text: what was done
 * @command: (transfer full): the command line that does the same, ready for a shell
 *
 * Tells what was done. Like any other act it can be repeated in a terminal, unless the user does not care for commands.
 */
void
admin_command_toast_add (AdminContext *context,
                         const char   *text,
                         char         *command)
{
  AdwToast *toast = admin_toast_new (text);

  g_object_set_data_full (G_OBJECT (toast), "command", command, g_free);
  if (admin_settings_get_on ("show-commands", TRUE))
    {
      adw_toast_set_button_label (toast, _("_Copy Command"));
      g_signal_connect_object (toast, "button-clicked", G_CALLBACK (copy_cb), context, 0);
    }
  admin_context_add_toast (context, toast);
}
