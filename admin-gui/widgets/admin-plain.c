/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-plain.h"

/* libadwaita parses most of its texts as markup. Use these functions, and admin_toast_new(), for any text that comes
 * from a user, a vendor or the service. */

/* Returns an AdwActionRow. @subtitle is nullable.
 * The texts must not be given to g_object_new(), because "use-markup" takes effect only when that returns. */
GtkWidget *
admin_plain_row_new (const char *title, const char *subtitle)
{
  GtkWidget *row = g_object_new (ADW_TYPE_ACTION_ROW, "use-markup", FALSE, NULL);

  g_object_set (row, "title", title, "subtitle", subtitle != NULL ? subtitle : "", NULL);
  return row;
}

/* @widget is an AdwPreferencesGroup or an AdwStatusPage. @text is nullable. */
void
admin_plain_set_description (gpointer widget, const char *text)
{
  g_autofree char *markup = text != NULL ? g_markup_escape_text (text, -1) : NULL;

  g_object_set (widget, "description", markup, NULL);
}
