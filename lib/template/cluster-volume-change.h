/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Lists the calls that change a replicated volume. The client sends them in order, until one fails. */

#define CLUSTER_VOLUME_CONTROL_TIMEOUT_MS 100000

/* How to read the objects of a client. All but get_path() may return NULL, and get_value() returns a new reference. */
typedef struct
{
  gpointer client;
  gpointer (*find_node) (gpointer client, const char *name);
  gpointer (*get_object) (gpointer client, const char *path);
  const char *(*get_path) (gpointer object);
  GVariant *(*get_value) (gpointer object, const char *property);
} ClusterVolumeSource;

/* The calls of a change come in this order. */
typedef enum
{
  CLUSTER_VOLUME_ASK,    /* a control command to the type on a node; its failure is ignored */
  CLUSTER_VOLUME_CHECK,  /* likewise, but a failure or a problem in its reply refuses the change */
  CLUSTER_VOLUME_CHANGE, /* a method, or a control command to the resource */
  CLUSTER_VOLUME_AWAIT,  /* a control command to the resource, repeated while its reply has `growing` */
} ClusterVolumePhase;

typedef struct
{
  ClusterVolumePhase phase;
  gpointer object;     /* the node to ask or check, the resource, or NULL for the cluster */
  const char *method;  /* NULL for a control command */
  const char *verb;    /* NULL for a method */
  GVariant *arguments; /* the method's, without the options, or the input of the control command */
} ClusterVolumeCall;

char *cluster_volume_dup_pool (const ClusterVolumeSource *source, gpointer node);
GPtrArray *cluster_volume_list_pool_calls (const ClusterVolumeSource *source, gpointer node, const char *pool);
GPtrArray *cluster_volume_list_growth_calls (const ClusterVolumeSource *source, gpointer resource, const char *size);
GPtrArray *cluster_volume_list_replacement_calls (const ClusterVolumeSource *source,
                                                  gpointer resource,
                                                  const char *record,
                                                  const char *old_name,
                                                  gpointer node,
                                                  const char *new_pool,
                                                  GError **error);
GVariant *cluster_volume_complete_input (GVariant *input, GVariant *previous_output);
char *cluster_volume_describe_problem (const char *node_name, GVariant *output);

G_END_DECLS
