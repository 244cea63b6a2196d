/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-transaction.h"

G_BEGIN_DECLS

#define CS_DEMO_NODES_MAX 64
/* A group of cs_demo_content_add_groups() has an address, a file system and a service. */
#define CS_DEMO_SMALL_GROUP 3

/**
 * CsDemoContent:
 * @n_nodes: how many nodes
 * @n_resources: at least so many resources: more groups are added for it
 *
 * What is in the cluster when it begins.
 */
typedef struct
{
  guint n_nodes;
  guint n_resources;
} CsDemoContent;

char  *cs_demo_content_dup_node_name (guint32 node);
char **cs_demo_content_dup_addresses (guint32 node);
void   cs_demo_content_add_groups    (CsTransaction *change, guint n_nodes, guint first, guint end);
void   cs_demo_content_add           (CsTransaction *first, gpointer content);

G_END_DECLS
