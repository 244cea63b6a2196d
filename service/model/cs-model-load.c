/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-chosen-check.h"
#include "cs-kind.h"
#include "cs-model-private.h"
#include "cs-mount-order.h"
#include "cs-value.h"

/* From the committed tree to objects: whatever a transaction touched is read anew, then linked. */

typedef struct
{
  GHashTable *table;
  gsize skip;
} PrivateReader;

static gboolean
read_private (const char *key,
              GVariant   *value,
              guint64     revision,
              gpointer    user_data)
{
  PrivateReader *reader = user_data;

  if (cs_value_is_sendable (value))
    g_hash_table_insert (reader->table, g_strdup (key + reader->skip), g_variant_ref (value));
  return TRUE;
}

static void
load_private (CsModel    *self,
              GHashTable *table,
              const char *prefix)
{
  g_autofree char *folder = g_strconcat (prefix, "private/", NULL);
  PrivateReader reader = { table, strlen (folder) };

  g_hash_table_remove_all (table);
  cs_tree_visit (self->tree, folder, read_private, &reader);
}

static gboolean
note_revision (const char *key,
               GVariant   *value,
               guint64     revision,
               gpointer    user_data)
{
  guint64 *newest = user_data;

  *newest = MAX (*newest, revision);
  return TRUE;
}

static guint64
newest_below (CsModel    *self,
              const char *prefix)
{
  guint64 newest = 0;

  cs_tree_visit (self->tree, prefix, note_revision, &newest);
  return newest;
}

CsResourceType *
cs_model_make_type (CsModel    *self,
                    const char *name)
{
  CsResourceType *type = cs_resource_type_new (name, &self->tables[CS_OBJECT_RESOURCE_TYPE]);
  g_autoptr(GPtrArray) resources = cs_model_list (self, CS_OBJECT_RESOURCE);

  g_hash_table_insert (self->types, type->name, type);
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];

      if (resource->type == NULL && g_str_equal (cs_resource_get_type_name (resource), name))
        {
          resource->type = type;
          g_ptr_array_add (type->resources, resource);
        }
    }
  return type;
}

static gpointer
new_object (CsModel      *self,
            CsObjectKind  kind,
            const char   *id)
{
  const CsPropertyTable *table = &self->tables[kind];

  switch (kind)
    {
    case CS_OBJECT_NODE:
      return cs_node_new (id, table);
    case CS_OBJECT_GROUP:
      return cs_group_new (id, table);
    case CS_OBJECT_RESOURCE:
      return cs_resource_new (id, table);
    case CS_OBJECT_FENCE_DEVICE:
      return cs_fence_device_new (id, table);
    case CS_OBJECT_ALERT:
      return cs_alert_new (id, table);
    case CS_OBJECT_NETWORK:
      return cs_network_new (id, table);
    default:
      return cs_network_interface_new (id, table);
    }
}

static gpointer
make_object (CsModel      *self,
             CsObjectKind  kind,
             const char   *id)
{
  gpointer object;

  if (kind == CS_OBJECT_RESOURCE_TYPE)
    return cs_model_make_type (self, id);
  object = new_object (self, kind, id);
  g_hash_table_insert (cs_model_get_objects (self, kind), *(char **) object, object);
  g_clear_pointer (&self->sorted[kind], g_ptr_array_unref);
  if (kind == CS_OBJECT_GROUP)
    ((CsGroup *) object)->cluster = &self->cluster;
  if (kind == CS_OBJECT_NODE)
    ((CsNode *) object)->is_local = g_str_equal (id, self->local_node_id);
  return object;
}

/* Where the parts common to these kinds are. */
typedef struct
{
  CsProperties *properties;
  GHashTable *private_properties;
  guint64 *revision;
} Parts;

static Parts
parts_of (gpointer     object,
          CsObjectKind kind)
{
  CsNode *node = object;
  CsGroup *group = object;
  CsResource *resource = object;
  CsResourceType *type = object;
  CsFenceDevice *device = object;
  CsAlert *alert = object;
  CsNetwork *network = object;
  CsNetworkInterface *interface = object;

  switch (kind)
    {
    case CS_OBJECT_NODE:
      return (Parts) { &node->properties, node->private_properties, &node->revision };
    case CS_OBJECT_GROUP:
      return (Parts) { &group->properties, group->private_properties, &group->revision };
    case CS_OBJECT_RESOURCE:
      return (Parts) { &resource->properties, resource->private_properties, &resource->revision };
    case CS_OBJECT_FENCE_DEVICE:
      return (Parts) { &device->properties, device->private_properties, &device->revision };
    case CS_OBJECT_ALERT:
      return (Parts) { &alert->properties, alert->private_properties, &alert->revision };
    case CS_OBJECT_NETWORK:
      return (Parts) { &network->properties, network->private_properties, &network->revision };
    case CS_OBJECT_NETWORK_INTERFACE:
      return (Parts) { &interface->properties, interface->private_properties, &interface->revision };
    default:
      return (Parts) { &type->properties, type->private_properties, &type->revision };
    }
}

static gpointer
find_object (CsModel      *self,
             CsObjectKind  kind,
             const char   *id)
{
  return g_hash_table_lookup (cs_model_get_objects (self, kind), id);
}

static void
remove_object (CsModel      *self,
               CsObjectKind  kind,
               const char   *id,
               CsTouched      *touched)
{
  g_autofree char *copy = g_strdup (id);
  CsGroup *group;
  CsResource *resource;

  if (kind != CS_OBJECT_RESOURCE_TYPE)
    cs_model_forget_name (self, kind, id);
  switch (kind)
    {
    case CS_OBJECT_RESOURCE_TYPE:
      cs_model_unlink_type (self, cs_model_get_type_by_name (self, copy));
      g_hash_table_remove (self->types, copy);
      break;
    case CS_OBJECT_GROUP:
      group = cs_model_get_group (self, copy);
      cs_model_drop_group_parts (self, group);
      for (guint i = 0; i < group->resources->len; i++)
        ((CsResource *) group->resources->pdata[i])->group = NULL;
      if (group->resources->len > 0)
        g_hash_table_add (self->missing, g_strdup (copy));
      g_hash_table_remove (self->groups, copy);
      break;
    case CS_OBJECT_RESOURCE:
      resource = cs_model_get_resource (self, copy);
      cs_model_drop_resource_parts (self, resource);
      cs_model_unlink_providers (self, resource, touched);
      cs_model_link_group (self, resource, NULL, touched);
      cs_model_link_type (self, resource, NULL, touched);
      if (resource->dependents->len > 0)
        g_hash_table_add (self->missing, g_strdup (copy));
      g_hash_table_remove (self->resources, copy);
      break;
    default:
      g_hash_table_remove (cs_model_get_objects (self, kind), copy);
    }
  g_clear_pointer (&self->sorted[kind], g_ptr_array_unref);
  g_hash_table_remove (touched->notify[kind], copy);
  cs_model_emit_removed (self, kind, copy);
}

/* Such an object is read anew when a node was changed, not it. */
static gboolean
follows_nodes (CsObjectKind kind)
{
  return kind == CS_OBJECT_NETWORK || kind == CS_OBJECT_NETWORK_INTERFACE;
}

static void
load_object (CsModel      *self,
             CsObjectKind  kind,
             const char   *id,
             const char   *folder,
             CsTouched      *touched)
{
  g_autofree char *prefix = g_strconcat (folder, id, "/", NULL);
  gpointer object = find_object (self, kind, id);
  Parts parts;

  if (object == NULL)
    {
      object = make_object (self, kind, id);
      g_hash_table_add (touched->added[kind], g_strdup (id));
    }
  else if (kind != CS_OBJECT_RESOURCE_TYPE)
    cs_model_forget_name (self, kind, id);
  parts = parts_of (object, kind);
  cs_properties_load (parts.properties, self->tree, prefix);
  load_private (self, parts.private_properties, prefix);
  if (kind == CS_OBJECT_GROUP)
    cs_group_read_failovers (object);
  else if (kind == CS_OBJECT_RESOURCE)
    cs_chosen_check_apply (object);
  else if (kind == CS_OBJECT_FENCE_DEVICE)
    g_hash_table_remove_all (((CsFenceDevice *) object)->targets);
  else if (kind == CS_OBJECT_NETWORK_INTERFACE)
    cs_model_follow_node (self, object);
  *parts.revision = touched->revision != 0 && !follows_nodes (kind) ? touched->revision : newest_below (self, prefix);
  if (kind != CS_OBJECT_RESOURCE_TYPE)
    cs_model_index_name (self, kind, id);
  cs_touched_note (touched, kind, id);
}

static gboolean
exists_in_tree (CsModel      *self,
                CsObjectKind  kind,
                const char   *folder,
                const char   *id)
{
  g_autofree char *key = g_strconcat (folder, id, "/Name", NULL);

  CsResourceType *type = kind == CS_OBJECT_RESOURCE_TYPE ? cs_model_get_type_by_name (self, id) : NULL;
  g_autofree char *prefix = g_strconcat (folder, id, "/", NULL);

  if (kind == CS_OBJECT_NETWORK)
    return cs_model_has_network (self, id);
  if (kind == CS_OBJECT_NETWORK_INTERFACE)
    return cs_model_has_interface (self, id);
  if (kind != CS_OBJECT_RESOURCE_TYPE)
    return cs_tree_lookup (self->tree, key, NULL) != NULL;
  return (type != NULL && type->is_available) || newest_below (self, prefix) != 0;
}

static void
load_folder (CsModel      *self,
             CsObjectKind    kind,
             CsTouched      *touched)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, touched->ids[kind]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    {
      if (exists_in_tree (self, kind, cs_kinds[kind].folder, id))
        load_object (self, kind, id, cs_kinds[kind].folder, touched);
      else if (find_object (self, kind, id) != NULL)
        remove_object (self, kind, id, touched);
    }
}

static void
link_touched (CsModel *self,
              CsTouched *touched)
{
  GHashTableIter iter;
  gpointer id, resource;
  gboolean all = FALSE;

  for (guint kind = CS_OBJECT_GROUP; kind <= CS_OBJECT_RESOURCE; kind++)
    {
      g_hash_table_iter_init (&iter, touched->added[kind]);
      while (g_hash_table_iter_next (&iter, &id, NULL))
        all |= g_hash_table_remove (self->missing, id);
    }
  if (all)
    {
      g_hash_table_iter_init (&iter, self->resources);
      while (g_hash_table_iter_next (&iter, NULL, &resource))
        cs_model_link_resource (self, resource, touched);
      g_hash_table_iter_init (&iter, self->groups); /* their implicit dependencies were dropped too */
      while (g_hash_table_iter_next (&iter, &id, NULL))
        cs_touched_note (touched, CS_OBJECT_GROUP, id);
      return;
    }
  g_hash_table_iter_init (&iter, touched->ids[CS_OBJECT_RESOURCE]);
  while (g_hash_table_iter_next (&iter, &id, NULL))
    if ((resource = cs_model_get_resource (self, id)) != NULL)
      cs_model_link_resource (self, resource, touched);
}

static void
tell_touched (CsModel *self,
              CsTouched *touched)
{
  for (guint kind = 0; kind < CS_N_OBJECT_KINDS; kind++)
    {
      GHashTableIter iter;
      gpointer id;

      g_hash_table_iter_init (&iter, touched->added[kind]);
      while (g_hash_table_iter_next (&iter, &id, NULL))
        cs_model_emit_added (self, kind, id);
      g_hash_table_iter_init (&iter, touched->notify[kind]);
      while (g_hash_table_iter_next (&iter, &id, NULL))
        if (!g_hash_table_contains (touched->added[kind], id))
          cs_model_touch (self, kind, id);
    }
}

static void
load_touched (CsModel *self,
              CsTouched *touched)
{
  if (touched->is_cluster)
    {
      cs_properties_load (&self->cluster, self->tree, "/cluster/");
      load_private (self, self->cluster_private, "/cluster/");
      self->cluster_revision = touched->revision != 0 ? touched->revision : newest_below (self, "/cluster/");
      cs_touched_note (touched, CS_OBJECT_CLUSTER, "");
    }
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    if (cs_kind_is_collection (i))
      load_folder (self, i, touched);
  cs_model_link_groups (self, touched);
  link_touched (self, touched);
  cs_mount_order_link (self, touched);
  cs_model_derive_parts (self, touched);
  cs_model_expire_ledger (self, touched);
  tell_touched (self, touched);
  if (g_hash_table_size (touched->ids[CS_OBJECT_NETWORK_INTERFACE]) > 0)
    cs_model_judge_networks (self);
}

static gboolean
note_any_key (const char *key,
              GVariant   *value,
              guint64     revision,
              gpointer    user_data)
{
  cs_touched_note_key (user_data, key);
  return TRUE;
}

static void
note_objects (CsModel      *self,
              CsObjectKind  kind,
              CsTouched    *touched)
{
  GHashTableIter iter;
  gpointer id;

  g_hash_table_iter_init (&iter, cs_model_get_objects (self, kind));
  while (g_hash_table_iter_next (&iter, &id, NULL))
    g_hash_table_add (touched->ids[kind], g_strdup (id));
}

/**
 * cs_model_load:
 * @self: the model
 * @revision: index of the last entry that the tree reflects
 *
 * Makes every object from the tree, after a start or when the tree was replaced. Those that it has no more are removed; but not by a tree
 * without nodes, which stands for a damaged one until it is fetched anew: what runs must stay known meanwhile.
 */
void
cs_model_load (CsModel *self,
               guint64  revision)
{
  CsTouched touched;

  cs_touched_init (&touched, 0);
  self->revision = revision;
  cs_tree_visit (self->tree, "", note_any_key, &touched);
  for (guint i = 0; i < CS_N_OBJECT_KINDS && g_hash_table_size (touched.ids[CS_OBJECT_NODE]) > 0; i++)
    if (cs_kind_is_collection (i))
      note_objects (self, i, &touched);
  load_touched (self, &touched);
  cs_touched_clear (&touched);
}

/**
 * cs_model_applied:
 * @self: the model
 * @applied: what an entry did to the tree
 *
 * Brings the objects up to date.
 */
void
cs_model_applied (CsModel   *self,
                  CsApplied *applied)
{
  self->revision = applied->index;
  g_ptr_array_set_size (self->retired, 0);
  if (applied->changes->len == 0)
    return;
  cs_touched_reset (&self->touched, applied->index);
  for (guint i = 0; i < applied->changes->len; i++)
    cs_touched_note_key (&self->touched, ((CsAppliedChange *) applied->changes->pdata[i])->key);
  load_touched (self, &self->touched);
}

/**
 * cs_model_get_object_revision:
 * @self: the model
 * @kind: kind of an object that exists
 * @id: its id
 *
 * Returns: of its last change
 */
guint64
cs_model_get_object_revision (CsModel      *self,
                              CsObjectKind  kind,
                              const char   *id)
{
  return kind == CS_OBJECT_CLUSTER ? self->cluster_revision : *parts_of (find_object (self, kind, id), kind).revision;
}
