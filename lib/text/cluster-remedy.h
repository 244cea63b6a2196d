/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* An entry of `remedies` in the property Cluster.Problems. A field that is NULL is empty or left out. */
typedef struct
{
  const char *action;
  const char *object; /* a path */
  const char *node;   /* a name */
  const char *description;
  const char *command;
  const char *control;
  const char *path;
  const char *const *settings; /* words NAME=VALUE; a value in capitals, such as URL, is a placeholder */
} ClusterRemedy;

/* The figures in a resource's health carry the remedies of its degradations in this entry, by key. No figure can have
 * its name. */
#define CLUSTER_REMEDIES_ENTRY ":remedies"
#define CLUSTER_REMEDIES_TYPE G_VARIANT_TYPE ("a{sa{sv}}")

GVariant *cluster_remedy_to_variant (const ClusterRemedy *remedy);
GVariant *cluster_remedy_complete (GVariant *fields, const char *object, const char *resource, const char *group);
GVariant *cluster_remedy_split_health (GVariant *health, GVariant **remedies);

G_END_DECLS
