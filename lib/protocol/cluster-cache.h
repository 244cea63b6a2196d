/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <gio/gio.h>

#include "cluster-kind.h"

G_BEGIN_DECLS

/* A client's copy of the service's objects, by kind and path. The owner of the cache chooses their representation. */
typedef struct _ClusterCache ClusterCache;

/**
 * ClusterCacheFuncs:
 * @create: returns a new object from an `a{sv}`, or %NULL to leave it out
 * @update: applies an `a{sv}`, which holds either all properties or only the changed ones
 * @added: reports new objects, an array for each kind, after all objects of one message are in the cache
 * @removing: (nullable): called while the object is still in the cache
 * @removed: (nullable): called after the object has left the cache
 * @ref: takes a reference to an object
 * @unref: drops one
 */
typedef struct
{
  gpointer (*create) (gpointer owner, const ClusterKindInfo *kind, const char *path, GVariant *properties);
  void (*update) (gpointer owner, gpointer object, GVariant *properties, gboolean is_complete);
  void (*added) (gpointer owner, GPtrArray *const *objects);
  void (*removing) (gpointer owner, ClusterKind kind, gpointer object);
  void (*removed) (gpointer owner, ClusterKind kind, gpointer object);
  gpointer (*ref) (gpointer object);
  GDestroyNotify unref;
} ClusterCacheFuncs;

ClusterCache *cluster_cache_new (const ClusterCacheFuncs *funcs, gpointer owner);
void cluster_cache_free (ClusterCache *self);
gpointer cluster_cache_lookup (ClusterCache *self, ClusterKind kind, const char *path);
GPtrArray *cluster_cache_list (ClusterCache *self, ClusterKind kind);

void cluster_cache_put (ClusterCache *self, ClusterKind kind, const char *path, GVariant *properties);
void cluster_cache_remove (ClusterCache *self, ClusterKind kind, const char *path);
void cluster_cache_load (ClusterCache *self, GVariant *objects);
void cluster_cache_fill (ClusterCache *self, GVariant *objects);
void cluster_cache_take_signal (ClusterCache *self,
                                const char *path,
                                const char *interface,
                                const char *name,
                                GVariant *parameters);

G_END_DECLS
