/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster-admin-extension.h>

G_BEGIN_DECLS

ClusterAdminExtensionTable *
admin_extension_table_import (const ClusterAdminExtensionTable *offered, const char *type_name, GError **error);
void admin_extension_table_free (ClusterAdminExtensionTable *table);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (ClusterAdminExtensionTable, admin_extension_table_free)

G_END_DECLS
