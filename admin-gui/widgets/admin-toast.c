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
