/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-health.h"
#include "admin-needs.h"
#include "admin-outline-row.h"
#include "admin-page.h"
#include "admin-state.h"

/**
 * AdminOutlineRow:
 *
 * What a resource needs, in words, live. The row leads to the resource.
 */
struct _AdminOutlineRow
{
  AdwActionRow parent_instance;

  ClusterObject *resource;   /* (owned) */
  GtkWidget *image;
};

G_DEFINE_FINAL_TYPE (AdminOutlineRow, admin_outline_row, ADW_TYPE_ACTION_ROW)

static void
update (AdminOutlineRow *self)
{
  const AdminState *state = admin_health_get_state (self->resource);
  const char *classes[] = { state->style, NULL };
  g_autofree char *needed = admin_needs_describe (self->resource);
  g_autofree char *text = needed != NULL ? g_strdup_printf (_("Depends on %s"), needed) : g_strdup (_("No dependencies"));
  g_autofree char *spoken = admin_needs_speak (self->resource);

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (self), cluster_object_get_name (self->resource));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (self), text);
  gtk_image_set_from_icon_name (GTK_IMAGE (self->image), state->icon_name);
  gtk_widget_set_css_classes (self->image, classes);
  gtk_widget_set_tooltip_text (self->image, admin_state_get_word (state));
  admin_accessible_set_name (GTK_WIDGET (self), spoken);
}

static void
health_changed_cb (AdminOutlineRow *self)
{
  if (!gtk_widget_has_css_class (self->image, admin_health_get_state (self->resource)->style))
    update (self);
}

static void
activated_cb (AdminOutlineRow *self)
{
  admin_page_show_object (GTK_WIDGET (self), self->resource);
}

static void
admin_outline_row_finalize (GObject *object)
{
  g_clear_object (&ADMIN_OUTLINE_ROW (object)->resource);
  G_OBJECT_CLASS (admin_outline_row_parent_class)->finalize (object);
}

static void
admin_outline_row_class_init (AdminOutlineRowClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_outline_row_finalize;
}

static void
admin_outline_row_init (AdminOutlineRow *self)
{
  self->image = gtk_image_new ();
  adw_preferences_row_set_use_markup (ADW_PREFERENCES_ROW (self), FALSE);
  adw_action_row_add_prefix (ADW_ACTION_ROW (self), self->image);
  adw_action_row_add_suffix (ADW_ACTION_ROW (self), gtk_image_new_from_icon_name ("admin-forward-symbolic"));
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (self), TRUE);
  g_signal_connect (self, "activated", G_CALLBACK (activated_cb), NULL);
}

/**
 * admin_outline_row_new:
 * @resource: a resource
 *
 * Returns: (transfer floating): a row for a list box
 */
GtkWidget *
admin_outline_row_new (ClusterObject *resource)
{
  AdminOutlineRow *self = g_object_new (ADMIN_TYPE_OUTLINE_ROW, NULL);

  self->resource = g_object_ref (resource);
  g_signal_connect_object (resource, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (admin_health_get_source (resource), "changed", G_CALLBACK (health_changed_cb), self, G_CONNECT_SWAPPED);
  update (self);
  return GTK_WIDGET (self);
}
