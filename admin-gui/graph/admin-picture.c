/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "admin-needs.h"
#include "admin-picture.h"

/**
 * AdminPicture:
 *
 * What a picture of dependencies shows, live: the resources of a group; or a resource with all that it stands on and all that stands on it.
 */
struct _AdminPicture
{
  GObject parent_instance;

  ClusterObject *object;      /* (owned) */
  GListStore *resources;      /* (owned) (element-type ClusterObject) */
  GPtrArray *followed;        /* (owned) (element-type ClusterObject) */
  guint update_id;
};

/* Resources, each once. */
typedef struct
{
  GPtrArray *list;      /* (element-type ClusterObject) */
  GHashTable *members;
} Set;

G_DEFINE_FINAL_TYPE (AdminPicture, admin_picture, G_TYPE_OBJECT)

static void
set_init (Set *set)
{
  set->list = g_ptr_array_new_with_free_func (g_object_unref);
  set->members = g_hash_table_new (NULL, NULL);
}

static void
set_clear (Set *set)
{
  g_ptr_array_unref (set->list);
  g_hash_table_unref (set->members);
}

/* One more than can be shown is enough to know that it is too much. */
static void
set_add (Set       *set,
         GPtrArray *resources)
{
  for (guint i = 0; i < resources->len && set->list->len <= ADMIN_LAYOUT_BOXES_MAX; i++)
    if (g_hash_table_add (set->members, resources->pdata[i]))
      g_ptr_array_add (set->list, g_object_ref (resources->pdata[i]));
}

/* The resource, and all that there is on the ways that begin with @property. */
static void
set_add_ways (Set           *set,
              ClusterObject *resource,
              const char    *property)
{
  g_autoptr(GPtrArray) first = g_ptr_array_new ();

  g_ptr_array_add (first, resource);
  set_add (set, first);
  for (guint i = 0; i < set->list->len; i++)
    {
      g_autoptr(GPtrArray) next = admin_needs_get_resources (set->list->pdata[i], property);

      set_add (set, next);
    }
}

/* Where one of several is enough, a picture with one of them would tell a lie. */
static void
set_add_choices (Set           *set,
                 ClusterObject *resource)
{
  g_autoptr(GPtrArray) needs = admin_needs_read (resource);

  for (guint i = 0; i < needs->len; i++)
    {
      GPtrArray *need = needs->pdata[i];
      gboolean is_shown = FALSE;

      for (guint j = 0; j < need->len; j++)
        is_shown |= g_hash_table_contains (set->members, need->pdata[j]);
      if (is_shown)
        set_add (set, need);
    }
}

static void
collect_around (Set           *set,
                ClusterObject *resource)
{
  Set above;

  set_init (&above);
  set_add_ways (set, resource, "Dependencies");
  set_add_ways (&above, resource, "Dependents");
  set_add (set, above.list);
  for (guint i = 0; i < above.list->len; i++)
    set_add_choices (set, above.list->pdata[i]);
  set_clear (&above);
}

/* What is needed comes first, as when they are started. */
static void
put_in_order (Set           *set,
              ClusterObject *resource,
              GPtrArray     *ordered)
{
  g_autoptr(GPtrArray) needed = NULL;

  if (!g_hash_table_remove (set->members, resource))
    return;
  needed = admin_needs_get_resources (resource, "Dependencies");
  for (guint i = 0; i < needed->len; i++)
    put_in_order (set, needed->pdata[i], ordered);
  g_ptr_array_add (ordered, resource);
}

static void schedule (AdminPicture *self);

static void
forget (AdminPicture *self)
{
  for (guint i = 0; i < self->followed->len; i++)
    g_signal_handlers_disconnect_by_func (self->followed->pdata[i], schedule, self);
  g_ptr_array_set_size (self->followed, 0);
}

static void
follow (AdminPicture  *self,
        ClusterObject *object)
{
  static const char *const signals[] = { "changed::Name", "changed::Resources", "changed::Dependencies", "changed::DependencyExpression", "changed::Dependents" };

  for (guint i = 0; i < G_N_ELEMENTS (signals); i++)
    g_signal_connect_swapped (object, signals[i], G_CALLBACK (schedule), self);
  g_ptr_array_add (self->followed, g_object_ref (object));
}

static void
update (AdminPicture *self)
{
  g_autoptr(GPtrArray) ordered = g_ptr_array_new ();
  Set set;

  set_init (&set);
  if (CLUSTER_IS_RESOURCE_OBJECT (self->object))
    collect_around (&set, self->object);
  else
    {
      g_autoptr(GPtrArray) resources = admin_needs_get_resources (self->object, "Resources");

      set_add (&set, resources);
    }
  forget (self);
  follow (self, self->object);
  for (guint i = 0; i < set.list->len; i++)
    {
      put_in_order (&set, set.list->pdata[i], ordered);
      if (set.list->pdata[i] != self->object)
        follow (self, set.list->pdata[i]);
    }
  g_list_store_splice (self->resources, 0, g_list_model_get_n_items (G_LIST_MODEL (self->resources)), ordered->pdata, ordered->len);
  set_clear (&set);
}

static gboolean
update_cb (gpointer user_data)
{
  AdminPicture *self = user_data;

  self->update_id = 0;
  update (self);
  return G_SOURCE_REMOVE;
}

/* Many properties of many resources change at once. */
static void
schedule (AdminPicture *self)
{
  if (self->update_id == 0)
    self->update_id = g_idle_add (update_cb, self);
}

/* One may be named before it is told. */
static void
object_added_cb (AdminPicture  *self,
                 ClusterObject *object)
{
  if (CLUSTER_IS_RESOURCE_OBJECT (object))
    schedule (self);
}

static void
admin_picture_dispose (GObject *object)
{
  AdminPicture *self = ADMIN_PICTURE (object);

  g_clear_handle_id (&self->update_id, g_source_remove);
  forget (self);
  G_OBJECT_CLASS (admin_picture_parent_class)->dispose (object);
}

static void
admin_picture_finalize (GObject *object)
{
  AdminPicture *self = ADMIN_PICTURE (object);

  g_clear_object (&self->object);
  g_clear_object (&self->resources);
  g_ptr_array_unref (self->followed);
  G_OBJECT_CLASS (admin_picture_parent_class)->finalize (object);
}

static void
admin_picture_class_init (AdminPictureClass *klass)
{
  G_OBJECT_CLASS (klass)->dispose = admin_picture_dispose;
  G_OBJECT_CLASS (klass)->finalize = admin_picture_finalize;
}

static void
admin_picture_init (AdminPicture *self)
{
  self->resources = g_list_store_new (CLUSTER_TYPE_OBJECT);
  self->followed = g_ptr_array_new_with_free_func (g_object_unref);
}

/**
 * admin_picture_new:
 * @object: a group or a resource
 *
 * Returns: (transfer full): what a picture of it shows
 */
AdminPicture *
admin_picture_new (ClusterObject *object)
{
  AdminPicture *self = g_object_new (ADMIN_TYPE_PICTURE, NULL);
  ClusterClient *client = cluster_object_get_client (object);

  self->object = g_object_ref (object);
  if (client != NULL)
    g_signal_connect_object (client, "object-added", G_CALLBACK (object_added_cb), self, G_CONNECT_SWAPPED);
  update (self);
  return self;
}

/**
 * admin_picture_get_resources:
 * @self: a picture
 *
 * Returns: (transfer none) (element-type ClusterObject): the resources, each after all that it needs. It tells a change, too, when only a name or what one
 *   needs has changed.
 */
GListModel *
admin_picture_get_resources (AdminPicture *self)
{
  return G_LIST_MODEL (self->resources);
}

static void
add_need (AdminLayout *layout,
          GHashTable  *indexes,
          guint        box,
          GPtrArray   *need)
{
  g_autoptr(GArray) needed = g_array_new (FALSE, FALSE, sizeof (guint));

  for (guint i = 0; i < need->len; i++)
    {
      gpointer index;

      if (g_hash_table_lookup_extended (indexes, need->pdata[i], NULL, &index))
        g_array_append_val (needed, ((guint) { GPOINTER_TO_UINT (index) }));
    }
  admin_layout_add_need (layout, box, (const guint *) needed->data, needed->len);
}

/**
 * admin_picture_create_layout:
 * @self: a picture
 * @box: size of the box of each resource
 *
 * Returns: (transfer full) (nullable): where to draw the resources, in their order, and what is between them; %NULL when it is not clear
 */
AdminLayout *
admin_picture_create_layout (AdminPicture *self,
                             AdminSpot     box)
{
  GListModel *resources = G_LIST_MODEL (self->resources);
  guint n_resources = g_list_model_get_n_items (resources);
  g_autoptr(AdminLayout) layout = admin_layout_new (n_resources, box);
  g_autoptr(GHashTable) indexes = g_hash_table_new (NULL, NULL);

  for (guint i = 0; i < n_resources; i++)
    {
      g_autoptr(ClusterObject) resource = g_list_model_get_item (resources, i);
      g_autoptr(GPtrArray) needs = admin_needs_read (resource);

      /* All that it needs comes before it. */
      g_hash_table_insert (indexes, resource, GUINT_TO_POINTER (i));
      for (guint j = 0; j < needs->len; j++)
        add_need (layout, indexes, i, needs->pdata[j]);
    }
  return admin_layout_arrange (layout) ? g_steal_pointer (&layout) : NULL;
}

/**
 * admin_picture_is_clear:
 * @self: a picture
 *
 * Returns: whether it can be drawn: a thousand resources cannot
 */
gboolean
admin_picture_is_clear (AdminPicture *self)
{
  g_autoptr(AdminLayout) layout = admin_picture_create_layout (self, (AdminSpot) { 0, 0 });

  return layout != NULL;
}
