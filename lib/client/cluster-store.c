/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include "cluster-client-private.h"
#include "cluster-object-list.h"
#include "cluster-object-private.h"
#include "cluster-store.h"
#include "cluster.h"

struct _ClusterStore
{
  ClusterClient *client;                        /* not owned: owns the store */
  ClusterCache *cache;                          /* (owned): of ClusterObject */
  ClusterObjectList *lists[CLUSTER_N_KINDS];    /* (owned) */
};

static GType (*const classes[CLUSTER_N_KINDS]) (void) = {
  [CLUSTER_KIND_CLUSTER] = cluster_cluster_get_type,
  [CLUSTER_KIND_QUORUM] = cluster_quorum_get_type,
  [CLUSTER_KIND_DATABASE] = cluster_database_get_type,
  [CLUSTER_KIND_SETUP] = cluster_setup_get_type,
  [CLUSTER_KIND_NODE] = cluster_node_get_type,
  [CLUSTER_KIND_GROUP] = cluster_group_get_type,
  [CLUSTER_KIND_RESOURCE] = cluster_resource_object_get_type,
  [CLUSTER_KIND_RESOURCE_TYPE] = cluster_resource_type_get_type,
  [CLUSTER_KIND_NETWORK] = cluster_network_get_type,
  [CLUSTER_KIND_NETWORK_INTERFACE] = cluster_network_interface_get_type,
  [CLUSTER_KIND_FENCE_DEVICE] = cluster_fence_device_get_type,
  [CLUSTER_KIND_JOB] = cluster_job_get_type,
  [CLUSTER_KIND_ALERT] = cluster_alert_get_type,
};

static gpointer
create_object (gpointer               owner,
               const ClusterKindInfo *kind,
               const char            *path,
               GVariant              *properties)
{
  ClusterStore *self = owner;

  return cluster_object_new (classes[kind->id] (), self->client, path, properties);
}

static void
update_object (gpointer  owner,
               gpointer  object,
               GVariant *properties,
               gboolean  is_complete)
{
  ClusterStore *self = owner;
  g_auto(GStrv) names = cluster_object_update (object, properties, is_complete);

  if (names[0] != NULL)
    cluster_client_object_changed (self->client, object, names);
}

/* All lists are filled first, so that a handler for a new group finds its resources. */
static void
objects_added (gpointer          owner,
               GPtrArray *const *objects)
{
  ClusterStore *self = owner;

  for (ClusterKind kind = 0; kind < CLUSTER_N_KINDS; kind++)
    cluster_object_list_append (self->lists[kind], objects[kind]);
  for (ClusterKind kind = 0; kind < CLUSTER_N_KINDS; kind++)
    for (guint i = 0; i < objects[kind]->len; i++)
      cluster_client_object_added (self->client, objects[kind]->pdata[i]);
}

static void
object_removed (gpointer    owner,
                ClusterKind kind,
                gpointer    object)
{
  ClusterStore *self = owner;

  cluster_object_list_remove (self->lists[kind], object);
  cluster_client_object_removed (self->client, object);
}

static const ClusterCacheFuncs cache_funcs = {
  .create = create_object,
  .update = update_object,
  .added = objects_added,
  .removed = object_removed,
  .ref = g_object_ref,
  .unref = g_object_unref,
};

/*
 * cluster_store_new:
 * @client: the client that owns the store
 *
 * Returns: (transfer full): an empty store
 */
ClusterStore *
cluster_store_new (ClusterClient *client)
{
  ClusterStore *self = g_new0 (ClusterStore, 1);

  self->client = client;
  self->cache = cluster_cache_new (&cache_funcs, self);
  for (ClusterKind kind = 0; kind < CLUSTER_N_KINDS; kind++)
    self->lists[kind] = cluster_object_list_new (classes[kind] ());
  return self;
}

/* Lists and objects that somebody holds stay as they are, and no longer change. */
void
cluster_store_free (ClusterStore *self)
{
  for (ClusterKind kind = 0; kind < CLUSTER_N_KINDS; kind++)
    {
      g_autoptr(GPtrArray) objects = cluster_cache_list (self->cache, kind);

      for (guint i = 0; i < objects->len; i++)
        cluster_object_detach (objects->pdata[i]);
      g_object_unref (self->lists[kind]);
    }
  cluster_cache_free (self->cache);
  g_free (self);
}

ClusterCache *
cluster_store_get_cache (ClusterStore *self)
{
  return self->cache;
}

GListModel *
cluster_store_get_list (ClusterStore *self,
                        ClusterKind   kind)
{
  return G_LIST_MODEL (self->lists[kind]);
}

/* The list of the objects of class @type; NULL for any other class. */
GListModel *
cluster_store_find_list (ClusterStore *self,
                         GType         type)
{
  for (ClusterKind kind = 0; kind < CLUSTER_N_KINDS; kind++)
    if (classes[kind] () == type)
      return cluster_store_get_list (self, kind);
  return NULL;
}

ClusterObject *
cluster_store_lookup (ClusterStore *self,
                      const char   *path)
{
  const ClusterKindInfo *kind = cluster_kind_find_for_path (path);

  return kind != NULL ? cluster_cache_lookup (self->cache, kind->id, path) : NULL;
}

/* The object of a kind that has one only; NULL while there is none. */
ClusterObject *
cluster_store_get_only (ClusterStore *self,
                        ClusterKind   kind)
{
  return cluster_cache_lookup (self->cache, kind, cluster_kinds[kind].path);
}
