/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-extension-notice.h"

/**
 * admin_extension_notice_new:
 * @extension: an extension that shows nothing
 * @error: (nullable): what it said
 *
 * Returns: (transfer floating) (nullable): a sentence about why, where its widget would be; %NULL: there is no reason to give
 */
GtkWidget *
admin_extension_notice_new (AdminExtension *extension,
                            const GError   *error)
{
  const char *reason = error != NULL ? error->message : admin_extension_get_problem (extension);
  g_autofree char *text = NULL;
  GtkWidget *label;

  if (reason == NULL)
    return NULL;
  /* Translators: the name of an extension, and a sentence. */
  text = g_strdup_printf (_("The extension “%s” is unavailable. %s"), admin_extension_get_title (extension), reason);
  label = gtk_label_new (text);
  gtk_label_set_wrap (GTK_LABEL (label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_selectable (GTK_LABEL (label), TRUE);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  gtk_widget_add_css_class (label, "dim-label");
  return label;
}
