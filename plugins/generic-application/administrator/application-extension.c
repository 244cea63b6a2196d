/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "application-command.h"
#include "application-environment-row.h"

/* The extension of Cluster Administrator for the type `generic-application`. */

static char *
dup_command (ClusterAdminForm *form)
{
  GVariant *command = cluster_admin_form_get_value (form, "CommandLine");

  return command != NULL ? g_variant_dup_string (command, NULL) : g_strdup ("");
}

static void
chosen_cb (ClusterAdminForm *form,
           const char       *path)
{
  g_autofree char *before = dup_command (form), *command = application_command_replace_program (before, path);

  cluster_admin_form_write (form, "CommandLine", g_variant_new_string (command));
}

static void
choose_program_cb (GtkWidget        *row,
                   ClusterAdminForm *form)
{
  g_autofree char *command = dup_command (form), *program = application_command_dup_program (command);
  GtkWidget *window = cluster_admin_files_new (cluster_admin_form_get_resource_type (form), _("Choose a Program"),
                                               program != NULL && g_path_is_absolute (program) ? program : "/usr/bin/", TRUE);

  g_signal_connect_object (window, "chosen", G_CALLBACK (chosen_cb), form, G_CONNECT_SWAPPED);
  gtk_window_set_transient_for (GTK_WINDOW (window), GTK_WINDOW (gtk_widget_get_root (row)));
  gtk_window_present (GTK_WINDOW (window));
}

static GtkWidget *
build_program_row (ClusterAdminForm *form)
{
  GtkWidget *row = adw_action_row_new ();

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), _("Choose a Program…"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), _("The arguments are kept"));
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 0);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), gtk_image_new_from_icon_name ("folder-open-symbolic"));
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  g_signal_connect_object (row, "activated", G_CALLBACK (choose_program_cb), form, 0);
  return row;
}

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  GtkWidget *group = adw_preferences_group_new ();

  cluster_admin_form_cover (form, "Environment");
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), build_program_row (form));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), application_environment_row_new (form));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_check_new (form, "CommandLine"));
  return group;
}

const ClusterAdminExtensionTable *
cluster_admin_extension_startup (const char  *type_name,
                                 guint        abi_min,
                                 guint        abi_max,
                                 GError     **error)
{
  static ClusterAdminExtensionTable table = {
    .abi = CLUSTER_ADMIN_EXTENSION_ABI,
    .size = sizeof (ClusterAdminExtensionTable),
    .type_name = "generic-application",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
  };

  table.title = _("Available on the Nodes");
  return &table;
}
