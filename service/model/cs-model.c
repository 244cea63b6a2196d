/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-group-links.h"
#include "cs-ledger.h"
#include "cs-migrate.h"
#include "cs-model-private.h"

G_DEFINE_FINAL_TYPE (CsModel, cs_model, G_TYPE_OBJECT)

enum
{
  ADDED,
  CHANGED,
  REMOVED,
  N_SIGNALS,
};

static guint signals[N_SIGNALS];

static void
cs_model_finalize (GObject *object)
{
  CsModel *self = CS_MODEL (object);

  g_hash_table_unref (self->resource_parts);
  g_hash_table_unref (self->group_parts);
  g_ptr_array_unref (self->clones);
  g_ptr_array_unref (self->retired);
  g_clear_pointer (&self->sorted[CS_OBJECT_RESOURCE], g_ptr_array_unref);
  g_clear_pointer (&self->sorted[CS_OBJECT_GROUP], g_ptr_array_unref);
  g_hash_table_unref (self->resources);
  g_hash_table_unref (self->groups);
  g_hash_table_unref (self->nodes);
  g_hash_table_unref (self->networks);
  g_hash_table_unref (self->interfaces);
  g_hash_table_unref (self->types);
  g_hash_table_unref (self->fence_devices);
  g_hash_table_unref (self->alerts);
  g_hash_table_unref (self->jobs);
  g_hash_table_unref (self->missing);
  cs_group_links_free (self->group_links);
  g_clear_pointer (&self->ledger, cs_ledger_free);
  g_hash_table_unref (self->names);
  g_hash_table_unref (self->cluster_private);
  cs_properties_clear (&self->cluster);
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    cs_property_table_clear (&self->tables[i]);
  cs_touched_clear (&self->touched);
  cs_tree_free (self->tree);
  g_free (self->local_node_id);
  G_OBJECT_CLASS (cs_model_parent_class)->finalize (object);
}

static void
cs_model_class_init (CsModelClass *class)
{
  static const char *const names[N_SIGNALS] = { "added", "changed", "removed" };

  G_OBJECT_CLASS (class)->finalize = cs_model_finalize;
  for (guint i = 0; i < N_SIGNALS; i++)
    signals[i] = g_signal_new (names[i], CS_TYPE_MODEL, G_SIGNAL_RUN_LAST, 0, NULL, NULL, NULL, G_TYPE_NONE, 2, G_TYPE_UINT, G_TYPE_STRING);
}

static void
cs_model_init (CsModel *self)
{
  self->tree = cs_tree_new ();
  cs_touched_init (&self->touched, 0);
  self->nodes = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_node_free);
  self->groups = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_group_free);
  self->resources = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_resource_free);
  self->types = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_resource_type_free);
  self->fence_devices = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_fence_device_free);
  self->alerts = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_alert_free);
  self->networks = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_network_free);
  self->interfaces = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_network_interface_free);
  self->jobs = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_job_free);
  self->group_parts = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_group_free);
  self->resource_parts = g_hash_table_new_full (g_str_hash, g_str_equal, NULL, (GDestroyNotify) cs_resource_free);
  self->clones = g_ptr_array_new ();
  self->retired = g_ptr_array_new_with_free_func (g_free);
  self->missing = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  self->group_links = cs_group_links_new ();
  self->names = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, g_free);
  self->cluster_private = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);
  for (CsObjectKind kind = 0; kind < CS_N_OBJECT_KINDS; kind++)
    if (cs_common_specs[kind] != NULL)
      {
        cs_property_table_init (&self->tables[kind], cs_common_specs[kind]);
        cs_migrate_keep_former_defaults (&self->tables[kind], kind);
      }
  cs_properties_init (&self->cluster, &self->tables[CS_OBJECT_CLUSTER]);
}

/**
 * cs_model_new:
 * @local_node_id: id of this node
 *
 * Returns: (transfer full): an empty model
 */
CsModel *
cs_model_new (const char *local_node_id)
{
  CsModel *self = g_object_new (CS_TYPE_MODEL, NULL);

  self->local_node_id = g_strdup (local_node_id);
  return self;
}

/**
 * cs_model_get_tree:
 * @self: the model
 *
 * Returns: (transfer none): the committed tree. Only the database changes it
 */
CsTree *
cs_model_get_tree (CsModel *self)
{
  return self->tree;
}

/**
 * cs_model_get_local_node_id:
 * @self: the model
 *
 * Returns: (transfer none): id of this node
 */
const char *
cs_model_get_local_node_id (CsModel *self)
{
  return self->local_node_id;
}

/**
 * cs_model_get_revision:
 * @self: the model
 *
 * Returns: index of the last applied log entry
 */
guint64
cs_model_get_revision (CsModel *self)
{
  return self->revision;
}

/**
 * cs_model_get_cluster:
 * @self: the model
 *
 * Returns: (transfer none): the cluster's own properties
 */
CsProperties *
cs_model_get_cluster (CsModel *self)
{
  return &self->cluster;
}

/**
 * cs_model_get_cluster_revision:
 * @self: the model
 *
 * Returns: of the last change of the cluster's own properties
 */
guint64
cs_model_get_cluster_revision (CsModel *self)
{
  return self->cluster_revision;
}

/**
 * cs_model_get_cluster_private:
 * @self: the model
 *
 * Returns: (transfer none) (element-type utf8 GVariant): the cluster's private properties
 */
GHashTable *
cs_model_get_cluster_private (CsModel *self)
{
  return self->cluster_private;
}

void
cs_model_emit_added (CsModel      *self,
                     CsObjectKind  kind,
                     const char   *id)
{
  if (self->trial == NULL)
    g_signal_emit (self, signals[ADDED], 0, kind, id);
}

void
cs_model_emit_removed (CsModel      *self,
                       CsObjectKind  kind,
                       const char   *id)
{
  if (self->trial == NULL)
    g_signal_emit (self, signals[REMOVED], 0, kind, id);
}

/**
 * cs_model_touch:
 * @self: the model
 * @kind: kind of the object
 * @id: its id
 *
 * Says that the run-time state of an object changed.
 */
void
cs_model_touch (CsModel      *self,
                CsObjectKind  kind,
                const char   *id)
{
  CsGroup *group = kind == CS_OBJECT_GROUP ? g_hash_table_lookup (self->group_parts, id) : NULL;
  CsResource *resource = kind == CS_OBJECT_RESOURCE ? g_hash_table_lookup (self->resource_parts, id) : NULL;

  /* Listeners know only what the user defined. */
  if (group != NULL || resource != NULL)
    id = group != NULL ? group->clone->id : resource->definition->id;
  if (resource != NULL)
    cs_model_touch (self, CS_OBJECT_GROUP, resource->group->id);
  if (self->trial == NULL)
    g_signal_emit (self, signals[CHANGED], 0, kind, id);
}

/**
 * cs_model_get_node:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the node
 */
CsNode *
cs_model_get_node (CsModel    *self,
                   const char *id)
{
  return g_hash_table_lookup (self->nodes, id);
}

/**
 * cs_model_get_group:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the group
 */
CsGroup *
cs_model_get_group (CsModel    *self,
                    const char *id)
{
  CsGroup *group = g_hash_table_lookup (self->groups, id);

  return group != NULL ? group : g_hash_table_lookup (self->group_parts, id);
}

/**
 * cs_model_get_resource:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the resource
 */
CsResource *
cs_model_get_resource (CsModel    *self,
                       const char *id)
{
  CsResource *resource = g_hash_table_lookup (self->resources, id);

  return resource != NULL ? resource : g_hash_table_lookup (self->resource_parts, id);
}

/**
 * cs_model_get_fence_device:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the fence device
 */
CsFenceDevice *
cs_model_get_fence_device (CsModel    *self,
                           const char *id)
{
  return g_hash_table_lookup (self->fence_devices, id);
}

CsAlert *
cs_model_get_alert (CsModel    *self,
                    const char *id)
{
  return g_hash_table_lookup (self->alerts, id);
}

/**
 * cs_model_get_network:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the network
 */
CsNetwork *
cs_model_get_network (CsModel    *self,
                      const char *id)
{
  return g_hash_table_lookup (self->networks, id);
}

/**
 * cs_model_get_interface:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the network interface
 */
CsNetworkInterface *
cs_model_get_interface (CsModel    *self,
                        const char *id)
{
  return g_hash_table_lookup (self->interfaces, id);
}

/**
 * cs_model_get_type_by_name:
 * @self: the model
 * @name: a name
 *
 * Returns: (transfer none) (nullable): the resource type
 */
CsResourceType *
cs_model_get_type_by_name (CsModel    *self,
                           const char *name)
{
  return g_hash_table_lookup (self->types, name);
}

/**
 * cs_model_get_job:
 * @self: the model
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the job
 */
CsJob *
cs_model_get_job (CsModel    *self,
                  const char *id)
{
  return g_hash_table_lookup (self->jobs, id);
}

GHashTable *
cs_model_get_objects (CsModel      *self,
                      CsObjectKind  kind)
{
  switch (kind)
    {
    case CS_OBJECT_NODE:
      return self->nodes;
    case CS_OBJECT_GROUP:
      return self->groups;
    case CS_OBJECT_RESOURCE:
      return self->resources;
    case CS_OBJECT_RESOURCE_TYPE:
      return self->types;
    case CS_OBJECT_FENCE_DEVICE:
      return self->fence_devices;
    case CS_OBJECT_ALERT:
      return self->alerts;
    case CS_OBJECT_NETWORK:
      return self->networks;
    case CS_OBJECT_NETWORK_INTERFACE:
      return self->interfaces;
    case CS_OBJECT_JOB:
      return self->jobs;
    default:
      return NULL;
    }
}

static int
compare_first_string (gconstpointer a,
                      gconstpointer b)
{
  const char *const *const *first = a;
  const char *const *const *second = b;

  return strcmp (**first, **second);
}

static int
compare_numbers (gconstpointer a,
                 gconstpointer b)
{
  const CsJob *first = *(const CsJob *const *) a, *second = *(const CsJob *const *) b;

  return first->number < second->number ? -1 : first->number > second->number;
}

/**
 * cs_model_list:
 * @self: the model
 * @kind: node, group, resource, resource type, fence device, network, network interface, job; another kind has none
 *
 * Returns: (transfer container): the objects in the order of their ids (jobs: of their numbers); every struct but that of a job begins with its id
 */
GPtrArray *
cs_model_list (CsModel      *self,
               CsObjectKind  kind)
{
  GHashTable *table = cs_model_get_objects (self, kind);
  GPtrArray *list;
  GHashTableIter iter;
  gpointer object;

  if (table != NULL && self->sorted[kind] != NULL)
    return g_ptr_array_copy (self->sorted[kind], NULL, NULL);
  list = g_ptr_array_new ();
  if (table == NULL)
    return list;
  g_hash_table_iter_init (&iter, table);
  while (g_hash_table_iter_next (&iter, NULL, &object))
    g_ptr_array_add (list, object);
  g_ptr_array_sort (list, kind == CS_OBJECT_JOB ? compare_numbers : compare_first_string);
  if (kind == CS_OBJECT_GROUP || kind == CS_OBJECT_RESOURCE)
    self->sorted[kind] = g_ptr_array_copy (list, NULL, NULL);
  return list;
}

/**
 * cs_model_get_name:
 * @self: the model
 * @kind: node, group, resource, resource type, fence device, network, network interface, job
 * @id: an id
 *
 * Returns: (transfer none) (nullable): the object's name
 */
const char *
cs_model_get_name (CsModel      *self,
                   CsObjectKind  kind,
                   const char   *id)
{
  gpointer object = cs_model_get_objects (self, kind) != NULL ? g_hash_table_lookup (cs_model_get_objects (self, kind), id) : NULL;

  if (kind == CS_OBJECT_CLUSTER)
    return cs_properties_get_string (&self->cluster, CS_CLUSTER_NAME);
  if (object == NULL)
    return NULL;
  switch (kind)
    {
    case CS_OBJECT_NODE:
      return cs_node_get_name (object);
    case CS_OBJECT_GROUP:
      return cs_group_get_name (object);
    case CS_OBJECT_RESOURCE:
      return cs_resource_get_name (object);
    case CS_OBJECT_RESOURCE_TYPE:
      return ((CsResourceType *) object)->name;
    case CS_OBJECT_FENCE_DEVICE:
      return cs_fence_device_get_name (object);
    case CS_OBJECT_ALERT:
      return cs_alert_get_name (object);
    case CS_OBJECT_NETWORK:
      return cs_network_get_name (object);
    case CS_OBJECT_NETWORK_INTERFACE:
      return cs_network_interface_get_name (object);
    default:
      return ((CsJob *) object)->id;
    }
}

/**
 * cs_model_get_table:
 * @self: the model
 * @kind: cluster, node, group, resource, resource type, fence device, network, network interface
 *
 * Returns: (transfer none): the table of common properties of that kind; empty for other kinds
 */
const CsPropertyTable *
cs_model_get_table (CsModel      *self,
                    CsObjectKind  kind)
{
  g_return_val_if_fail (kind < CS_N_OBJECT_KINDS, NULL);
  return &self->tables[kind];
}
