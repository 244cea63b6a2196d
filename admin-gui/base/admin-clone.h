/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

/* The instance of a clone, or of one of its resources, on one node. The strings are as on the bus, and never NULL. */
typedef struct
{
  ClusterObject *node;
  char *state;
  char *role;
  char *reason;
  gboolean has_score;
  int score;
} AdminInstance;

GPtrArray *admin_clone_list_instances (ClusterObject *object);
const AdminInstance *admin_clone_find_instance (GPtrArray *instances, ClusterNode *node);
gboolean admin_clone_is_active_on (ClusterGroup *group, ClusterNode *node);
gboolean admin_clone_is_promotable (ClusterObject *object);
gboolean admin_clone_is_destination (ClusterGroup *group, ClusterNode *node);
const char *admin_clone_get_role_word (const char *role);
char *admin_clone_dup_nodes (ClusterObject *object);

G_END_DECLS
