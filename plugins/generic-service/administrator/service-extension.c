/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "cluster-admin-extension.h"

/* The extension of Cluster Administrator for the type `generic-service`. */

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_chooser_new (form, "ServiceName", _("Choose a Service")));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_check_new (form, "ServiceName"));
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
    .type_name = "generic-service",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
  };

  table.title = _("Available on the Nodes");
  return &table;
}
