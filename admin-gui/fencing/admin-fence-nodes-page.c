/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-fence-nodes-page.h"
#include "admin-property-section.h"

/**
 * AdminFenceNodesPage:
 *
 * The nodes of a new fence device with their plugs, and the device's name and general settings.
 */
struct _AdminFenceNodesPage
{
  AdminWizardPage parent_instance;

  AdminForm *form;
  AdwPreferencesGroup *general;

  AdwPreferencesGroup *group;
  AdwBin *holder;
  GtkLabel *problem;
};

G_DEFINE_FINAL_TYPE (AdminFenceNodesPage, admin_fence_nodes_page, ADMIN_TYPE_WIZARD_PAGE)

static void
update (AdminFenceNodesPage *self)
{
  const char *refusal = admin_property_get_problem (admin_form_find (self->form, "Plugs"));
  g_autofree char *problem =
    refusal != NULL ? g_strdup (refusal) : admin_plug_table_find_problem (admin_fence_nodes_page_get_table (self));

  gtk_label_set_text (self->problem, problem != NULL ? problem : "");
  gtk_widget_set_visible (GTK_WIDGET (self->problem), problem != NULL);
  admin_wizard_page_changed (ADMIN_WIZARD_PAGE (self), problem == NULL && admin_form_find_problem (self->form) == NULL
                                                         && admin_form_find_gap (self->form) == NULL);
}

static void
admin_fence_nodes_page_finalize (GObject *object)
{
  g_clear_object (&ADMIN_FENCE_NODES_PAGE (object)->form);
  G_OBJECT_CLASS (admin_fence_nodes_page_parent_class)->finalize (object);
}

static void
admin_fence_nodes_page_class_init (AdminFenceNodesPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_fence_nodes_page_finalize;
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/fencing/admin-fence-nodes-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminFenceNodesPage, group);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceNodesPage, holder);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceNodesPage, problem);
}

static void
admin_fence_nodes_page_init (AdminFenceNodesPage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

AdminFenceNodesPage *
admin_fence_nodes_page_new (void)
{
  return g_object_new (ADMIN_TYPE_FENCE_NODES_PAGE, NULL);
}

void
admin_fence_nodes_page_set_editor (AdminFenceNodesPage *self, AdminEditor *editor, AdminPlugTableMode mode)
{
  AdminProperty *plugs = admin_form_find (admin_editor_get_form (editor), "Plugs");
  GtkWidget *table = admin_plug_table_new (editor, plugs, mode);

  if (self->form != NULL)
    {
      g_signal_handlers_disconnect_by_data (self->form, self);
      adw_preferences_page_remove (ADW_PREFERENCES_PAGE (self), self->general);
    }
  g_set_object (&self->form, admin_editor_get_form (editor));
  adw_preferences_group_set_description (
    self->group,
    mode == ADMIN_PLUG_TABLE_ADDRESSES
      ? _ ("If a controller has a different user or password, deselect its node and set up a separate device for it.")
      : _ (
          "A plug is the outlet, port or virtual machine name by which the device knows a node. If it is empty, the node name is used."));
  adw_bin_set_child (self->holder, table);
  admin_property_cover (plugs);
  self->general =
    ADW_PREFERENCES_GROUP (admin_property_section_new (editor, admin_property_get_field (plugs)->section));
  adw_preferences_page_add (ADW_PREFERENCES_PAGE (self), self->general);
  gtk_widget_set_visible (GTK_WIDGET (self->general), (admin_property_get_field (plugs)->flags & ADMIN_FIELD_NEW) != 0);
  g_signal_connect_object (table, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  g_signal_connect_object (self->form, "changed", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
}

/* Returns: (transfer none) (nullable): %NULL until the page has an editor */
AdminPlugTable *
admin_fence_nodes_page_get_table (AdminFenceNodesPage *self)
{
  return ADMIN_PLUG_TABLE (adw_bin_get_child (self->holder));
}
