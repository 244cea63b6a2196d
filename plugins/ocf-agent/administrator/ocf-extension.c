/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "ocf-page.h"

/* The extension of Cluster Administrator for the type `ocf-agent`. */

static GtkWidget *
create_properties (ClusterAdminForm  *form,
                   GError           **error)
{
  return ocf_page_new (form);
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
    .type_name = "ocf-agent",
    .version = PACKAGE_VERSION,
    .create_properties = create_properties,
  };

  table.title = _("Agent");
  return &table;
}
