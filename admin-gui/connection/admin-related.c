/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-related.h"

/**
 * AdminRelated:
 *
 * The objects that a property of another object names, live: the resources of a group, the groups of a node.
 */
struct _AdminRelated
{
  GObject parent_instance;

  ClusterObject *object;   /* (owned) */
  char *property;          /* (owned): with a path, or an array of them */
  GPtrArray *items;        /* (owned) (element-type ClusterObject) */
  gulong added_id;         /* while an object is named that the client does not know yet */
};

static void list_model_init (GListModelInterface *iface);

G_DEFINE_FINAL_TYPE_WITH_CODE (AdminRelated, admin_related, G_TYPE_OBJECT, G_IMPLEMENT_INTERFACE (G_TYPE_LIST_MODEL, list_model_init))

static GType
get_item_type (GListModel *model)
{
  return CLUSTER_TYPE_OBJECT;
}

static guint
get_n_items (GListModel *model)
{
  return ADMIN_RELATED (model)->items->len;
}

static gpointer
get_item (GListModel *model,
          guint       position)
{
  GPtrArray *items = ADMIN_RELATED (model)->items;

  return position < items->len ? g_object_ref (items->pdata[position]) : NULL;
}

static void
list_model_init (GListModelInterface *iface)
{
  iface->get_item_type = get_item_type;
  iface->get_n_items = get_n_items;
  iface->get_item = get_item;
}

static void
add_item (GPtrArray     *items,
          ClusterClient *client,
          const char    *path,
          gboolean      *is_complete)
{
  ClusterObject *object = cluster_client_get_object (client, path);

  if (object != NULL)
    g_ptr_array_add (items, g_object_ref (object));
  else if (!g_str_equal (path, "/"))
    *is_complete = FALSE;
}

static GPtrArray *
look_up (AdminRelated *self,
         gboolean     *is_complete)
{
  GPtrArray *items = g_ptr_array_new_with_free_func (g_object_unref);
  ClusterClient *client = cluster_object_get_client (self->object);
  g_autoptr(GVariant) value = cluster_object_get_value (self->object, self->property);

  *is_complete = TRUE;
  if (client == NULL || value == NULL)
    return items;
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH))
    add_item (items, client, g_variant_get_string (value, NULL), is_complete);
  else if (g_variant_is_of_type (value, G_VARIANT_TYPE_OBJECT_PATH_ARRAY))
    {
      g_autofree const char **paths = g_variant_get_objv (value, NULL);

      for (guint i = 0; paths[i] != NULL; i++)
        add_item (items, client, paths[i], is_complete);
    }
  return items;
}

static void update (AdminRelated *self);

/* A group may name a resource before the resource is told. */
static void
watch_arrivals (AdminRelated *self,
                gboolean      is_wanted)
{
  ClusterClient *client = cluster_object_get_client (self->object);

  if (client == NULL || is_wanted == (self->added_id != 0))
    return;
  if (is_wanted)
    self->added_id = g_signal_connect_object (client, "object-added", G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  else
    g_clear_signal_handler (&self->added_id, client);
}

/* Tells what lies between the common beginning and the common end. */
static void
update (AdminRelated *self)
{
  gboolean is_complete;
  g_autoptr(GPtrArray) old = self->items;
  guint before = 0, after = 0, shorter;

  self->items = look_up (self, &is_complete);
  watch_arrivals (self, !is_complete);
  shorter = MIN (old->len, self->items->len);
  while (before < shorter && old->pdata[before] == self->items->pdata[before])
    before++;
  while (after < shorter - before && old->pdata[old->len - 1 - after] == self->items->pdata[self->items->len - 1 - after])
    after++;
  if (before + after < MAX (old->len, self->items->len))
    g_list_model_items_changed (G_LIST_MODEL (self), before, old->len - before - after, self->items->len - before - after);
}

static void
admin_related_finalize (GObject *object)
{
  AdminRelated *self = ADMIN_RELATED (object);

  g_object_unref (self->object);
  g_free (self->property);
  g_ptr_array_unref (self->items);
  G_OBJECT_CLASS (admin_related_parent_class)->finalize (object);
}

static void
admin_related_class_init (AdminRelatedClass *klass)
{
  G_OBJECT_CLASS (klass)->finalize = admin_related_finalize;
}

static void
admin_related_init (AdminRelated *self)
{
  self->items = g_ptr_array_new_with_free_func (g_object_unref);
}

/**
 * admin_related_new:
 * @object: an object
 * @property: name on the bus of a property with a path or paths, as `Resources`
 *
 * Returns: (transfer full): a list of #ClusterObject
 */
GListModel *
admin_related_new (ClusterObject *object,
                   const char    *property)
{
  AdminRelated *self = g_object_new (ADMIN_TYPE_RELATED, NULL);
  g_autofree char *signal = g_strconcat ("changed::", property, NULL);

  self->object = g_object_ref (object);
  self->property = g_strdup (property);
  g_signal_connect_object (object, signal, G_CALLBACK (update), self, G_CONNECT_SWAPPED);
  update (self);
  return G_LIST_MODEL (self);
}
