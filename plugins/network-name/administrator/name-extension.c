/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-extension.h"

/* The extension of Cluster Administrator for the type `network-name`. */

static void
chosen_cb (ClusterAdminForm *form,
           const char       *path)
{
  cluster_admin_form_write (form, "KeyFile", g_variant_new_string (path));
}

/* The key is on the nodes, where nobody but their administrator should see it: its name is chosen there. */
static void
choose_key_cb (GtkWidget        *row,
               ClusterAdminForm *form)
{
  GVariant *path = cluster_admin_form_get_value (form, "KeyFile");
  GtkWidget *window = cluster_admin_files_new (cluster_admin_form_get_resource_type (form), _("TSIG Key File"),
                                               path != NULL && *g_variant_get_string (path, NULL) != '\0' ? g_variant_get_string (path, NULL) : "/etc/bind/", FALSE);

  g_signal_connect_object (window, "chosen", G_CALLBACK (chosen_cb), form, G_CONNECT_SWAPPED);
  gtk_window_set_transient_for (GTK_WINDOW (window), GTK_WINDOW (gtk_widget_get_root (row)));
  gtk_window_present (GTK_WINDOW (window));
}

static GtkWidget *
build_key_row (ClusterAdminForm *form)
{
  GtkWidget *row = adw_action_row_new ();

  adw_preferences_row_set_title (ADW_PREFERENCES_ROW (row), _("Choose a Key File…"));
  adw_action_row_set_subtitle (ADW_ACTION_ROW (row), _("The key authorizes DNS updates and must be on every node"));
  adw_action_row_set_subtitle_lines (ADW_ACTION_ROW (row), 0);
  adw_action_row_add_suffix (ADW_ACTION_ROW (row), gtk_image_new_from_icon_name ("folder-open-symbolic"));
  gtk_list_box_row_set_activatable (GTK_LIST_BOX_ROW (row), TRUE);
  g_signal_connect_object (row, "activated", G_CALLBACK (choose_key_cb), form, 0);
  return row;
}

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_chooser_new (form, "Server", _("Choose a DNS Server")));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_chooser_new (form, "Zone", _("Choose a Zone")));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), build_key_row (form));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_check_new (form, "HostName"));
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
    .type_name = "network-name",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
  };

  table.title = _("Available on the Nodes");
  return &table;
}
