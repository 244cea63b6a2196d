/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-accessible.h"
#include "admin-command-group.h"
#include "admin-fence-test-page.h"
#include "admin-plain.h"
#include "admin-state.h"

/**
 * AdminFenceTestPage:
 *
 * The last page of the fencing wizard: the test result of each node, and the equivalent commands.
 */
struct _AdminFenceTestPage
{
  AdminWizardPage parent_instance;

  AdminEditor *editor;
  char **nodes;

  GtkListBox *list;
  GtkWidget *policy;
  GtkSwitch *requires;
  AdminCommandGroup *commands;
};

G_DEFINE_FINAL_TYPE (AdminFenceTestPage, admin_fence_test_page, ADMIN_TYPE_WIZARD_PAGE)

static AdminFenceSetup *
new_setup (AdminFenceTestPage *self)
{
  return admin_fence_setup_new (self->editor, (const char *const *) self->nodes,
                                gtk_widget_get_visible (self->policy) && gtk_switch_get_active (self->requires));
}

static void
show_commands (AdminFenceTestPage *self)
{
  g_autoptr (AdminFenceSetup) setup = new_setup (self);
  g_autofree char *commands = admin_fence_setup_dup_commands (setup);

  admin_command_group_set (self->commands, commands);
}

static void
set_result (AdwActionRow *row, const char *state_name, const char *text)
{
  const AdminState *state = admin_state_find (state_name);
  GtkWidget *image = g_object_get_data (G_OBJECT (row), "image");
  g_autofree char *spoken = g_strjoin (", ", adw_preferences_row_get_title (ADW_PREFERENCES_ROW (row)), text, NULL);

  gtk_image_set_from_icon_name (GTK_IMAGE (image), state->icon_name);
  gtk_widget_set_css_classes (image, (const char *[]){ state->style, NULL });
  admin_accessible_set_name (image, admin_state_get_word (state));
  adw_action_row_set_subtitle (row, text);
  admin_accessible_set_name (GTK_WIDGET (row), spoken);
}

static void
list_nodes (AdminFenceTestPage *self)
{
  GtkListBoxRow *old;

  while ((old = gtk_list_box_get_row_at_index (self->list, 0)) != NULL)
    gtk_list_box_remove (self->list, GTK_WIDGET (old));
  for (guint i = 0; self->nodes[i] != NULL; i++)
    {
      AdwActionRow *row = ADW_ACTION_ROW (admin_plain_row_new (self->nodes[i], NULL));
      GtkWidget *image = gtk_image_new ();

      adw_action_row_add_prefix (row, image);
      g_object_set_data (G_OBJECT (row), "image", image);
      set_result (row, "untested", _ ("Not tested yet"));
      gtk_list_box_append (self->list, GTK_WIDGET (row));
    }
}

static void
tested_cb (AdminFenceTestPage *self, const char *node, const char *problem)
{
  for (int i = 0; self->nodes[i] != NULL; i++)
    if (g_str_equal (self->nodes[i], node))
      set_result (ADW_ACTION_ROW (gtk_list_box_get_row_at_index (self->list, i)), problem != NULL ? "failed" : "ready",
                  problem != NULL ? problem : _ ("Test passed"));
}

static gboolean
is_fencing_optional (AdminEditor *editor)
{
  ClusterCluster *cluster =
    cluster_client_get_cluster (admin_connection_get_live_client (admin_editor_get_connection (editor)));
  g_autoptr (GVariant) settings =
    cluster != NULL ? cluster_object_get_value (CLUSTER_OBJECT (cluster), "Settings") : NULL;
  const char *policy = "";

  return settings != NULL && g_variant_lookup (settings, "FencingPolicy", "&s", &policy)
         && g_str_equal (policy, "none");
}

static void
admin_fence_test_page_finalize (GObject *object)
{
  AdminFenceTestPage *self = ADMIN_FENCE_TEST_PAGE (object);

  g_clear_object (&self->editor);
  g_strfreev (self->nodes);
  G_OBJECT_CLASS (admin_fence_test_page_parent_class)->finalize (object);
}

static void
admin_fence_test_page_class_init (AdminFenceTestPageClass *klass)
{
  GtkWidgetClass *widget_class = GTK_WIDGET_CLASS (klass);

  G_OBJECT_CLASS (klass)->finalize = admin_fence_test_page_finalize;
  g_type_ensure (ADMIN_TYPE_COMMAND_GROUP);
  gtk_widget_class_set_template_from_resource (widget_class,
                                               "/org/cluster/Administrator/fencing/admin-fence-test-page.ui");
  gtk_widget_class_bind_template_child (widget_class, AdminFenceTestPage, list);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceTestPage, policy);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceTestPage, requires);
  gtk_widget_class_bind_template_child (widget_class, AdminFenceTestPage, commands);
  gtk_widget_class_bind_template_callback (widget_class, show_commands);
}

static void
admin_fence_test_page_init (AdminFenceTestPage *self)
{
  gtk_widget_init_template (GTK_WIDGET (self));
}

AdminFenceTestPage *
admin_fence_test_page_new (void)
{
  return g_object_new (ADMIN_TYPE_FENCE_TEST_PAGE, NULL);
}

/* Shows what would be done for the device in @editor and the @nodes that it fences. */
void
admin_fence_test_page_show (AdminFenceTestPage *self, AdminEditor *editor, const char *const *nodes)
{
  g_set_object (&self->editor, editor);
  g_strfreev (self->nodes);
  self->nodes = g_strdupv ((char **) nodes);
  gtk_widget_set_visible (self->policy, is_fencing_optional (editor));
  list_nodes (self);
  show_commands (self);
}

/* Returns: (transfer full): a setup to run, whose test results the page shows */
AdminFenceSetup *
admin_fence_test_page_begin (AdminFenceTestPage *self)
{
  AdminFenceSetup *setup = new_setup (self);

  list_nodes (self);
  g_signal_connect_object (setup, "tested", G_CALLBACK (tested_cb), self, G_CONNECT_SWAPPED);
  return setup;
}
