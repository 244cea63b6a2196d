/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-table.h"
#include "cs-type-table.h"

/* The table of version 0.1 ended before this member. */
#define OLDEST_TABLE_SIZE offsetof (ClusterResourceTable, property_size)

static gboolean
check_size (const char *type, gsize size, gsize oldest_size, GError **error)
{
  if (cluster_table_size_is_valid (size, oldest_size))
    return TRUE;

  g_set_error (
    error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
    _ ("the module for '%s' declares an invalid structure size of %zu bytes; set size and property_size with sizeof"),
    type, size);
  return FALSE;
}

/**
 * cs_type_table_import:
 * @offered: the table that a module returned, built against any version of the headers
 * @type: the type that it was asked for
 * @error: %CLUSTER_ERROR_INCOMPATIBLE: another ABI, or an impossible size
 *
 * Converts a table and its properties to this version's layout. Entry points that the module does not know are %NULL.
 * Strings stay in the module. The content is not checked: see cs_type_table_check().
 *
 * Returns: (transfer full) (nullable): the table
 */
ClusterResourceTable *
cs_type_table_import (const ClusterResourceTable *offered, const char *type, GError **error)
{
  g_autofree ClusterResourceTable *table = NULL;
  gsize property_size;

  if (offered->abi != CLUSTER_RESOURCE_ABI)
    {
      g_set_error (
        error, CLUSTER_ERROR, CLUSTER_ERROR_INCOMPATIBLE,
        _ (
          "the module's table for '%s' has ABI version %u, but the cluster service requires %d; rebuild the module against the installed headers"),
        type, offered->abi, CLUSTER_RESOURCE_ABI);
      return NULL;
    }
  if (!check_size (type, offered->size, OLDEST_TABLE_SIZE, error))
    return NULL;

  table = cluster_table_copy (offered, offered->size, sizeof *table);
  property_size = table->property_size != 0 ? table->property_size : sizeof (ClusterPropertySpec);
  if (!check_size (type, property_size, sizeof (ClusterPropertySpec), error))
    return NULL;

  /* One row more than the limit, so that the check can report the excess. */
  table->properties = cluster_table_copy_rows (table->properties, property_size, sizeof (ClusterPropertySpec),
                                               CS_TYPE_PROPERTIES_MAX + 1);
  table->size = sizeof *table;
  table->property_size = sizeof (ClusterPropertySpec);
  return g_steal_pointer (&table);
}

/**
 * cs_type_table_free:
 * @table: (transfer full): a table from cs_type_table_import()
 *
 * Frees @table.
 */
void
cs_type_table_free (ClusterResourceTable *table)
{
  g_free ((gpointer) table->properties);
  g_free (table);
}
