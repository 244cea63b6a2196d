/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gio/gunixsocketaddress.h>
#include <glib/gi18n-lib.h>
#include <unistd.h>

#include "admin-prompt.h"

/* What the Administrator and cluster-askpass share: their socket, and the dialog for a prompt of ssh or polkit. */

#define DIALOG_NAME "admin-prompt"

/* Returns: (nullable): a socket that is not connected yet */
GSocket *
admin_prompt_new_socket (void)
{
  return g_socket_new (G_SOCKET_FAMILY_UNIX, G_SOCKET_TYPE_SEQPACKET, G_SOCKET_PROTOCOL_DEFAULT, NULL);
}

GSocketAddress *
admin_prompt_new_address (const char *name)
{
  return g_unix_socket_address_new_with_type (name, -1, G_UNIX_SOCKET_ADDRESS_ABSTRACT);
}

/* An abstract socket has no permissions, so both ends check that the other belongs to the same user. */
gboolean
admin_prompt_is_own_peer (GSocket *socket)
{
  g_autoptr (GCredentials) peer = g_socket_get_credentials (socket, NULL);

  return peer != NULL && g_credentials_get_unix_user (peer, NULL) == getuid ();
}

/* Returns an AdwMessageDialog, which the caller must destroy. */
GtkWidget *
admin_prompt_new (const char *question, gboolean wants_yes)
{
  GtkWidget *dialog =
    adw_message_dialog_new (NULL, wants_yes ? _ ("Trust This Host?") : _ ("Password Required"), question);
  AdwMessageDialog *message = ADW_MESSAGE_DIALOG (dialog);
  GtkWidget *entry;

  adw_message_dialog_add_responses (message, "cancel", _ ("_Cancel"), "answer",
                                    wants_yes ? _ ("_Yes") : _ ("_Continue"), NULL);
  adw_message_dialog_set_response_appearance (message, "answer", ADW_RESPONSE_SUGGESTED);
  adw_message_dialog_set_close_response (message, "cancel");
  /* GTK 4.8 can crash when it destroys a password entry that has the focus. */
  g_object_set (dialog, "name", DIALOG_NAME, "hide-on-close", TRUE, "destroy-with-parent", FALSE, NULL);
  if (wants_yes)
    return dialog;
  entry = g_object_new (GTK_TYPE_PASSWORD_ENTRY, "show-peek-icon", TRUE, "activates-default", TRUE, NULL);
  gtk_accessible_update_property (GTK_ACCESSIBLE (entry), GTK_ACCESSIBLE_PROPERTY_LABEL, _ ("Response"), -1);
  adw_message_dialog_set_extra_child (message, entry);
  adw_message_dialog_set_default_response (message, "answer");
  gtk_window_set_focus (GTK_WINDOW (dialog), entry);
  return dialog;
}

gboolean
admin_prompt_is_dialog (GtkWindow *window)
{
  return g_str_equal (gtk_widget_get_name (GTK_WIDGET (window)), DIALOG_NAME);
}

/* Returns: (nullable): what the user answered with @response; NULL for Cancel */
const char *
admin_prompt_get_answer (GtkWidget *dialog, const char *response)
{
  GtkWidget *entry = adw_message_dialog_get_extra_child (ADW_MESSAGE_DIALOG (dialog));

  if (!g_str_equal (response, "answer"))
    return NULL;
  return entry != NULL ? gtk_editable_get_text (GTK_EDITABLE (entry)) : "yes";
}
