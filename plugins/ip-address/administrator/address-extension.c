/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <adwaita.h>
#include <glib/gi18n-lib.h>

#include "address-network-row.h"

/* The extension of Cluster Administrator for the type `ip-address`. */

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  GtkWidget *group = adw_preferences_group_new ();

  adw_preferences_group_set_description (ADW_PREFERENCES_GROUP (group), _("Choose a network to get a suggested address."));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), address_network_row_new (form));
  adw_preferences_group_add (ADW_PREFERENCES_GROUP (group), cluster_admin_check_new (form, "Address"));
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
    .type_name = "ip-address",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
  };

  table.title = _("Available on the Nodes");
  return &table;
}
