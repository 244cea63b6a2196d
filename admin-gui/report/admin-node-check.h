/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-report.h"

G_BEGIN_DECLS

/**
 * AdminNodeCheck:
 * @resource: what is to run
 * @type: its type, which knows how to check it
 * @node: where it could have to run one day
 *
 * The question whether a node has what a resource needs.
 */
typedef struct
{
  ClusterObject *resource;
  ClusterObject *type;
  ClusterObject *node;
} AdminNodeCheck;

GPtrArray *admin_node_check_list        (ClusterClient        *client,
                                         AdminReport          *report);
GVariant  *admin_node_check_get_input   (const AdminNodeCheck *self);
gboolean   admin_node_check_take_answer (const AdminNodeCheck *self,
                                         GVariant             *output,
                                         AdminReport          *report);
void       admin_node_check_take_error  (const AdminNodeCheck *self,
                                         const GError         *error,
                                         AdminReport          *report);

G_END_DECLS
