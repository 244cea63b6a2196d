/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <gtk/gtk.h>

#include "admin-name-order.h"

/* Objects are sorted as in the tables: by the user's language, and with "web-14" before "web-100". */

#define KEY "admin-name-order"

/* Collation keys are expensive, so each object keeps its name and the key of that name. */
static const char *
get_key (ClusterObject *object)
{
  char **cache = g_object_get_data (G_OBJECT (object), KEY);

  if (cache == NULL || !g_str_equal (cache[0], cluster_object_get_name (object)))
    {
      g_autofree char *folded = g_utf8_casefold (cluster_object_get_name (object), -1);

      cache = g_new0 (char *, 3);
      cache[0] = g_strdup (cluster_object_get_name (object));
      cache[1] = g_utf8_collate_key_for_filename (folded, -1);
      g_object_set_data_full (G_OBJECT (object), KEY, cache, (GDestroyNotify) g_strfreev);
    }
  return cache[1];
}

int
admin_name_order_compare (ClusterObject *one, ClusterObject *other)
{
  return strcmp (get_key (one), get_key (other));
}

static int
compare_cb (gconstpointer one, gconstpointer other, gpointer user_data)
{
  return admin_name_order_compare ((ClusterObject *) one, (ClusterObject *) other);
}

/* Takes @objects. Returns: (transfer full): a live sorted list of them */
GListModel *
admin_name_order_sort (GListModel *objects)
{
  return G_LIST_MODEL (gtk_sort_list_model_new (objects, GTK_SORTER (gtk_custom_sorter_new (compare_cb, NULL, NULL))));
}
