/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "admin-extension-table.h"
#include "cluster-table.h"

/* The table of version 0.1 ended before this member. */
#define OLDEST_TABLE_SIZE offsetof (ClusterAdminExtensionTable, action_size)

/* Returns NULL if the table states an impossible size. */
static ClusterAdminExtensionTable *
convert (const ClusterAdminExtensionTable *offered)
{
  g_autofree ClusterAdminExtensionTable *table = NULL;
  gsize action_size;

  if (!cluster_table_size_is_valid (offered->size, OLDEST_TABLE_SIZE))
    return NULL;

  table = cluster_table_copy (offered, offered->size, sizeof *table);
  action_size = table->action_size != 0 ? table->action_size : sizeof (ClusterAdminAction);
  if (!cluster_table_size_is_valid (action_size, sizeof (ClusterAdminAction)))
    return NULL;

  table->actions = cluster_table_copy_rows (table->actions, action_size, sizeof (ClusterAdminAction), G_MAXUINT);
  table->size = sizeof *table;
  table->action_size = sizeof (ClusterAdminAction);
  return g_steal_pointer (&table);
}

static gboolean
are_complete (const ClusterAdminAction *actions)
{
  for (; actions->name != NULL; actions++)
    if (actions->label == NULL || actions->activate == NULL)
      return FALSE;
  return TRUE;
}

/**
 * admin_extension_table_import:
 * @offered: the table that an extension returned, built against any version of the headers
 * @type_name: the resource type that it was asked for
 * @error: why the table cannot be used
 *
 * Converts a table and its actions to this version's layout, and checks them. Entry points that the extension does not
 * know are %NULL. Strings stay in the extension.
 *
 * Returns: (transfer full) (nullable): the table
 */
ClusterAdminExtensionTable *
admin_extension_table_import (const ClusterAdminExtensionTable *offered, const char *type_name, GError **error)
{
  g_autoptr (ClusterAdminExtensionTable) table = NULL;

  if (offered->abi != CLUSTER_ADMIN_EXTENSION_ABI)
    {
      g_set_error (
        error, G_IO_ERROR, G_IO_ERROR_NOT_SUPPORTED,
        _ ("The extension was built for version %u of the extension API, but this program uses version %u. Install a "
           "matching version of the extension."),
        offered->abi, CLUSTER_ADMIN_EXTENSION_ABI);
      return NULL;
    }

  table = convert (offered);
  if (table == NULL)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA, _ ("The extension’s function table has an invalid size."));
  else if (g_strcmp0 (table->type_name, type_name) != 0 || table->title == NULL || table->version == NULL)
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                 _ ("The extension must declare the resource type “%s”, a title and a version."), type_name);
  else if (!are_complete (table->actions))
    g_set_error (error, G_IO_ERROR, G_IO_ERROR_INVALID_DATA,
                 _ ("One of the extension’s actions has no label or no "
                    "handler."));
  else
    return g_steal_pointer (&table);
  return NULL;
}

/**
 * admin_extension_table_free:
 * @table: (transfer full): a table from admin_extension_table_import()
 *
 * Frees @table.
 */
void
admin_extension_table_free (ClusterAdminExtensionTable *table)
{
  g_free ((gpointer) table->actions);
  g_free (table);
}
