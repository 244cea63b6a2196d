/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-jump-row.h"
#include "admin-section.h"
#include "admin-state.h"

/**
 * AdminJumpRow:
 *
 * A row of what Ctrl+K finds: its icon, what it is called, what is said about it, and its key.
 */
struct _AdminJumpRow
{
  GtkBox parent_instance;

  GtkWidget *image;
  GtkWidget *title;
  GtkWidget *detail;
  GtkWidget *key;
};

G_DEFINE_FINAL_TYPE (AdminJumpRow, admin_jump_row, GTK_TYPE_BOX)

static void
admin_jump_row_class_init (AdminJumpRowClass *klass)
{
}

static GtkWidget *
new_line (void)
{
  GtkWidget *label = gtk_label_new (NULL);

  gtk_label_set_ellipsize (GTK_LABEL (label), PANGO_ELLIPSIZE_END);
  gtk_label_set_xalign (GTK_LABEL (label), 0);
  return label;
}

static void
admin_jump_row_init (AdminJumpRow *self)
{
  GtkWidget *texts = gtk_box_new (GTK_ORIENTATION_VERTICAL, 0);

  gtk_box_set_spacing (GTK_BOX (self), 12);
  gtk_widget_add_css_class (GTK_WIDGET (self), "admin-jump-row");
  self->image = gtk_image_new ();
  self->title = new_line ();
  self->detail = new_line ();
  self->key = gtk_label_new (NULL);
  gtk_widget_add_css_class (self->detail, "dim-label");
  gtk_widget_add_css_class (self->detail, "caption");
  gtk_widget_add_css_class (self->key, "dim-label");
  gtk_widget_set_hexpand (texts, TRUE);
  gtk_widget_set_valign (texts, GTK_ALIGN_CENTER);
  gtk_box_append (GTK_BOX (texts), self->title);
  gtk_box_append (GTK_BOX (texts), self->detail);
  gtk_box_append (GTK_BOX (self), self->image);
  gtk_box_append (GTK_BOX (self), texts);
  gtk_box_append (GTK_BOX (self), self->key);
}

/**
 * admin_jump_row_new:
 *
 * Returns: (transfer floating): an empty row
 */
GtkWidget *
admin_jump_row_new (void)
{
  return g_object_new (ADMIN_TYPE_JUMP_ROW, NULL);
}

static void
set_icon (AdminJumpRow *self,
          GObject      *item)
{
  const AdminState *state = CLUSTER_IS_OBJECT (item) ? admin_health_get_state (CLUSTER_OBJECT (item)) : NULL;
  const char *classes[] = { state != NULL ? state->style : NULL, NULL };
  const char *icon_name = state != NULL ? state->icon_name : ADMIN_IS_SECTION (item) ? admin_section_get_icon_name (ADMIN_SECTION (item)) : "system-run-symbolic";

  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), icon_name);
  gtk_widget_set_css_classes (self->image, classes);
}

static char *
describe_key (const char *accelerator)
{
  GdkModifierType modifiers;
  guint key;

  if (accelerator == NULL || !gtk_accelerator_parse (accelerator, &key, &modifiers))
    return NULL;
  return gtk_accelerator_get_label (key, modifiers);
}

/**
 * admin_jump_row_set_item:
 * @self: a row
 * @item: what it shows
 */
void
admin_jump_row_set_item (AdminJumpRow  *self,
                         AdminJumpItem *item)
{
  GObject *there = admin_jump_item_get_item (item);
  g_autofree char *detail = admin_jump_item_dup_detail (item), *key = describe_key (admin_jump_item_get_key (item)), *spoken = NULL;
  const char *title = admin_jump_item_get_title (item);

  set_icon (self, there);
  gtk_label_set_text (GTK_LABEL (self->title), title);
  gtk_label_set_text (GTK_LABEL (self->detail), detail != NULL ? detail : "");
  gtk_widget_set_visible (self->detail, detail != NULL);
  gtk_label_set_text (GTK_LABEL (self->key), key != NULL ? key : "");
  gtk_widget_set_visible (self->key, key != NULL);
  if (CLUSTER_IS_OBJECT (there))
    spoken = g_strdup_printf (_("%s, %s"), title, admin_state_get_word (admin_health_get_named_state (CLUSTER_OBJECT (there))));
  admin_accessible_set_row_name (GTK_WIDGET (self), spoken != NULL ? spoken : title);
}
