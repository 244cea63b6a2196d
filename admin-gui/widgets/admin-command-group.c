/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "admin-accessible.h"
#include "admin-command-group.h"

/* Anything longer is a user's text, which has to wrap. */
#define MAX_OPTION_LENGTH 20

/**
 * AdminCommandGroup:
 *
 * What a wizard is about to do, or a window shows, as commands to copy.
 */
struct _AdminCommandGroup
{
  AdwPreferencesGroup parent_instance;

  GtkWidget *label;
};

G_DEFINE_FINAL_TYPE (AdminCommandGroup, admin_command_group, ADW_TYPE_PREFERENCES_GROUP)

static void
admin_command_group_class_init (AdminCommandGroupClass *klass)
{
}

static void
copy_cb (AdminCommandGroup *self)
{
  gdk_clipboard_set_text (gtk_widget_get_clipboard (GTK_WIDGET (self)), gtk_label_get_text (GTK_LABEL (self->label)));
}

static void
admin_command_group_init (AdminCommandGroup *self)
{
  GtkWidget *copy = admin_text_button_new (_("C_opy"));

  self->label = gtk_label_new (NULL);
  gtk_label_set_xalign (GTK_LABEL (self->label), 0);
  gtk_label_set_wrap (GTK_LABEL (self->label), TRUE);
  gtk_label_set_wrap_mode (GTK_LABEL (self->label), PANGO_WRAP_WORD_CHAR);
  gtk_label_set_selectable (GTK_LABEL (self->label), TRUE);
  gtk_widget_add_css_class (self->label, "monospace");
  gtk_widget_add_css_class (self->label, "admin-lines");
  gtk_widget_add_css_class (copy, "flat");
  gtk_widget_set_valign (copy, GTK_ALIGN_CENTER);
  g_signal_connect_object (copy, "clicked", G_CALLBACK (copy_cb), self, G_CONNECT_SWAPPED);
  adw_preferences_group_set_title (ADW_PREFERENCES_GROUP (self), _("Equivalent Command"));
  adw_preferences_group_set_header_suffix (ADW_PREFERENCES_GROUP (self), copy);
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (self), self->label);
}

/**
 * admin_command_group_new:
 *
 * Returns: (transfer floating): no commands yet
 */
GtkWidget *
admin_command_group_new (void)
{
  return g_object_new (ADMIN_TYPE_COMMAND_GROUP, NULL);
}

/**
 * admin_command_group_set:
 * @self: a group
 * @commands: one a line, as one types them in a shell
 */
void
admin_command_group_set (AdminCommandGroup *self,
                         const char        *commands)
{
  g_autoptr(PangoAttrList) attributes = pango_attr_list_new ();

  /* A line break must neither add a hyphen nor separate an option from its dashes. */
  pango_attr_list_insert (attributes, pango_attr_insert_hyphens_new (FALSE));
  for (const char *at = strstr (commands, " -"); at != NULL; at = strstr (at + 1, " -"))
    {
      PangoAttribute *whole = pango_attr_allow_breaks_new (FALSE);

      whole->start_index = (guint) (at + 1 - commands);
      whole->end_index = whole->start_index + (guint) strspn (at + 1, "-abcdefghijklmnopqrstuvwxyzH");
      if (whole->end_index - whole->start_index <= MAX_OPTION_LENGTH)
        pango_attr_list_insert (attributes, whole);
      else
        pango_attribute_destroy (whole);
    }
  gtk_label_set_text (GTK_LABEL (self->label), commands);
  gtk_label_set_attributes (GTK_LABEL (self->label), attributes);
}
