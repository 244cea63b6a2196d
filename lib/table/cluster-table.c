/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-table.h"

/* Far above any real table, so that an uninitialized size is refused. */
#define TABLE_SIZE_MAX 4096

/**
 * cluster_table_copy:
 * @table: a module's structure
 * @module_size: its size in the headers that the module was built with
 * @own_size: its size in our headers
 *
 * Structures only grow at the end. Members that the module does not know are zero in the copy, and members that we do
 * not know are left out.
 *
 * Returns: (transfer full): a shallow copy of @own_size bytes
 */
gpointer
cluster_table_copy (gconstpointer table, gsize module_size, gsize own_size)
{
  return memcpy (g_malloc0 (own_size), table, MIN (module_size, own_size));
}

/**
 * cluster_table_copy_rows:
 * @rows: (nullable): a module's array of structures whose first member is a name; a %NULL name ends it
 * @module_row_size: the size of one row in the module
 * @own_row_size: the size of one row in our headers
 * @max_rows: the number of rows after which reading stops
 *
 * Converts each row as cluster_table_copy() does.
 *
 * Returns: (transfer full): the rows, followed by one that is all zero
 */
gpointer
cluster_table_copy_rows (gconstpointer rows, gsize module_row_size, gsize own_row_size, guint max_rows)
{
  const guint8 *source = rows;
  guint8 *copy;
  gsize n_rows = 0;

  while (source != NULL && n_rows < max_rows && *(const char *const *) (source + n_rows * module_row_size) != NULL)
    n_rows++;

  copy = g_malloc0_n (n_rows + 1, own_row_size);
  for (gsize i = 0; i < n_rows; i++)
    memcpy (copy + i * own_row_size, source + i * module_row_size, MIN (module_row_size, own_row_size));
  return copy;
}

/**
 * cluster_table_size_is_valid:
 * @module_size: the size that a module states for a structure
 * @oldest_size: the size of that structure in the first release
 *
 * Returns: whether any release, past or future, can have that size
 */
gboolean
cluster_table_size_is_valid (gsize module_size, gsize oldest_size)
{
  return module_size >= oldest_size && module_size <= TABLE_SIZE_MAX && module_size % sizeof (gpointer) == 0;
}
