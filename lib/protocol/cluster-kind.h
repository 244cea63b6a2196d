/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The kinds of objects that the service exports. */
typedef enum
{
  CLUSTER_KIND_CLUSTER,
  CLUSTER_KIND_QUORUM,
  CLUSTER_KIND_DATABASE,
  CLUSTER_KIND_SETUP,
  CLUSTER_KIND_NODE,
  CLUSTER_KIND_GROUP,
  CLUSTER_KIND_RESOURCE,
  CLUSTER_KIND_RESOURCE_TYPE,
  CLUSTER_KIND_NETWORK,
  CLUSTER_KIND_NETWORK_INTERFACE,
  CLUSTER_KIND_FENCE_DEVICE,
  CLUSTER_KIND_JOB,
  CLUSTER_KIND_ALERT,
  CLUSTER_N_KINDS
} ClusterKind;

/**
 * ClusterKindInfo:
 * @id: the kind
 * @noun: its name on the command line, as in `group/SQL`
 * @name: its interface without `org.cluster.`
 * @interface: its D-Bus interface
 * @path: the path of its only object, or a prefix of the paths that ends in `/`
 * @folder: (nullable): the folder of the cluster database that stores its configuration
 */
typedef struct
{
  ClusterKind id;
  const char *noun;
  const char *name;
  const char *interface;
  const char *path;
  const char *folder;
} ClusterKindInfo;

/* Indexed by ClusterKind. A row without a noun ends the table. */
extern const ClusterKindInfo cluster_kinds[CLUSTER_N_KINDS + 1];

const ClusterKindInfo *cluster_kind_find (const char *noun);
const ClusterKindInfo *cluster_kind_find_for_interface (const char *interface);
const ClusterKindInfo *cluster_kind_find_for_path (const char *path);
const ClusterKindInfo *cluster_kind_find_for_folder (const char *folder);
gboolean cluster_kind_is_single (const ClusterKindInfo *kind);

G_END_DECLS
