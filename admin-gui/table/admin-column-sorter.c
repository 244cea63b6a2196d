/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-column-sorter.h"

/**
 * AdminColumnSorter:
 *
 * Sorts by a column. A column view compares pairs, and each object takes part in many: what is compared is made once an object, and again when it changed.
 */
struct _AdminColumnSorter
{
  GtkSorter parent_instance;

  const AdminColumn *column;
  GHashTable *keys;   /* (owned): ClusterObject, not owned → (owned) key */
};

G_DEFINE_FINAL_TYPE (AdminColumnSorter, admin_column_sorter, GTK_TYPE_SORTER)

static const char *
get_key (AdminColumnSorter *self,
         gpointer           object)
{
  char *key = g_hash_table_lookup (self->keys, object);

  if (key == NULL)
    {
      key = admin_column_dup_sort_key (self->column, object);
      g_hash_table_insert (self->keys, object, key);
    }
  return key;
}

static GtkOrdering
compare (GtkSorter *sorter,
         gpointer   a,
         gpointer   b)
{
  AdminColumnSorter *self = ADMIN_COLUMN_SORTER (sorter);

  return gtk_ordering_from_cmpfunc (strcmp (get_key (self, a), get_key (self, b)));
}

static GtkSorterOrder
get_order (GtkSorter *sorter)
{
  return GTK_SORTER_ORDER_PARTIAL;
}

static void
admin_column_sorter_finalize (GObject *object)
{
  g_hash_table_unref (ADMIN_COLUMN_SORTER (object)->keys);
  G_OBJECT_CLASS (admin_column_sorter_parent_class)->finalize (object);
}

static void
admin_column_sorter_class_init (AdminColumnSorterClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_column_sorter_finalize;
  GTK_SORTER_CLASS (klass)->compare = compare;
  GTK_SORTER_CLASS (klass)->get_order = get_order;
}

static void
admin_column_sorter_init (AdminColumnSorter *self)
{
  self->keys = g_hash_table_new_full (NULL, NULL, NULL, g_free);
}

/**
 * admin_column_sorter_new:
 * @column: a column
 *
 * Returns: (transfer full): a sorter
 */
GtkSorter *
admin_column_sorter_new (const AdminColumn *column)
{
  AdminColumnSorter *self = g_object_new (ADMIN_TYPE_COLUMN_SORTER, NULL);

  self->column = column;
  return GTK_SORTER (self);
}

/**
 * admin_column_sorter_get_column:
 * @self: a sorter
 *
 * Returns: (transfer none): its column
 */
const AdminColumn *
admin_column_sorter_get_column (AdminColumnSorter *self)
{
  return self->column;
}

/**
 * admin_column_sorter_forget:
 * @self: a sorter
 * @object: an object that changed, or that is gone; the cluster stands for all, because its problems decide their colors
 *
 * Who calls it tells of the change with gtk_sorter_changed(), once for many objects.
 *
 * Returns: whether the object had been compared
 */
gboolean
admin_column_sorter_forget (AdminColumnSorter *self,
                            ClusterObject     *object)
{
  gboolean had_keys = g_hash_table_size (self->keys) > 0;

  if (!CLUSTER_IS_CLUSTER (object))
    return g_hash_table_remove (self->keys, object);
  g_hash_table_remove_all (self->keys);
  return had_keys;
}
