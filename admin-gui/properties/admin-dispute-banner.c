/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-dispute-banner.h"
#include "admin-property-hint.h"
#include "admin-wrap-layout.h"

/**
 * AdminDisputeBanner:
 *
 * Above a form: that somebody else changed what was written here, and which of the two is to hold; or why nothing can be applied now.
 */
struct _AdminDisputeBanner
{
  GtkBox parent_instance;

  AdminEditor *editor; /* (owned) */
  GtkWidget *revealer;
  GtkWidget *label;
  GtkWidget *buttons;
};

G_DEFINE_FINAL_TYPE (AdminDisputeBanner, admin_dispute_banner, GTK_TYPE_BOX)

static void
admin_dispute_banner_finalize (GObject *object)
{
  g_clear_object (&ADMIN_DISPUTE_BANNER (object)->editor);
  G_OBJECT_CLASS (admin_dispute_banner_parent_class)->finalize (object);
}

static void
admin_dispute_banner_class_init (AdminDisputeBannerClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_dispute_banner_finalize;
}

static void
keep_cb (AdminDisputeBanner *self)
{
  AdminProperty *property = admin_form_find_dispute (admin_editor_get_form (self->editor));

  if (property != NULL)
    admin_property_keep (property);
}

static void
take_cb (AdminDisputeBanner *self)
{
  AdminProperty *property = admin_form_find_dispute (admin_editor_get_form (self->editor));

  if (property != NULL)
    admin_property_reset (property);
}

static void
add_button (AdminDisputeBanner *self,
            const char         *label,
            GCallback           callback)
{
  GtkWidget *button = admin_text_button_new (label);

  g_signal_connect_object (button, "clicked", callback, self, G_CONNECT_SWAPPED);
  gtk_box_append (GTK_BOX (self->buttons), button);
}

static void
admin_dispute_banner_init (AdminDisputeBanner *self)
{
  GtkWidget *box = gtk_box_new (GTK_ORIENTATION_VERTICAL, 6);

  self->revealer = gtk_revealer_new ();
  /* Read aloud when it appears. */
  self->label = g_object_new (GTK_TYPE_LABEL, "accessible-role", GTK_ACCESSIBLE_ROLE_ALERT, "wrap", TRUE, NULL);
  self->buttons = gtk_box_new (GTK_ORIENTATION_HORIZONTAL, 6);
  gtk_widget_set_layout_manager (self->buttons, admin_wrap_layout_new (6));
  gtk_widget_set_halign (self->buttons, GTK_ALIGN_CENTER);
  add_button (self, _("_Keep Mine"), G_CALLBACK (keep_cb));
  add_button (self, _("_Use Theirs"), G_CALLBACK (take_cb));
  gtk_box_append (GTK_BOX (box), self->label);
  gtk_box_append (GTK_BOX (box), self->buttons);
  gtk_widget_add_css_class (box, "admin-banner");
  gtk_widget_set_hexpand (self->revealer, TRUE);
  gtk_revealer_set_child (GTK_REVEALER (self->revealer), box);
  gtk_box_append (GTK_BOX (self), self->revealer);
}

static char *
describe_dispute (AdminDisputeBanner *self,
                  AdminProperty      *property)
{
  const char *rival = admin_editor_get_rival (self->editor), *label = admin_property_get_field (property)->label;
  g_autofree char *theirs = admin_property_describe_before (property);

  if (*rival != '\0')
    return g_strdup_printf (_("While you were editing, %s changed “%s” to “%s”."), rival, label, theirs);
  return g_strdup_printf (_("While you were editing, another user changed “%s” to “%s”."), label, theirs);
}

static void
update (AdminDisputeBanner *self)
{
  const char *obstacle = admin_editor_get_obstacle (self->editor);
  AdminProperty *property = admin_form_find_dispute (admin_editor_get_form (self->editor));
  g_autofree char *text = obstacle != NULL ? g_strdup (obstacle) : property != NULL ? describe_dispute (self, property) : NULL;

  if (text != NULL)
    gtk_label_set_text (GTK_LABEL (self->label), text);
  gtk_widget_set_visible (self->buttons, obstacle == NULL);
  gtk_revealer_set_reveal_child (GTK_REVEALER (self->revealer), text != NULL);
}

/**
 * admin_dispute_banner_new:
 * @editor: an editor
 *
 * Returns: (transfer floating): a banner for it, hidden while all is well
 */
GtkWidget *
admin_dispute_banner_new (AdminEditor *editor)
{
  AdminDisputeBanner *self = g_object_new (ADMIN_TYPE_DISPUTE_BANNER, NULL);

  self->editor = g_object_ref (editor);
  update (self);
  g_signal_connect_object (editor, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  return GTK_WIDGET (self);
}
