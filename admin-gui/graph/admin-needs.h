/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

GPtrArray *admin_needs_get_resources       (ClusterObject *object,
                                            const char    *property);
GPtrArray *admin_needs_read                (ClusterObject *resource);
char      *admin_needs_describe            (ClusterObject *resource);
char      *admin_needs_describe_list       (GPtrArray     *needs);
char      *admin_needs_describe_dependents (ClusterObject *resource);
void       admin_needs_add                 (GPtrArray     *needs,
                                            ClusterObject *other,
                                            guint          way);
void       admin_needs_remove              (GPtrArray     *needs,
                                            ClusterObject *other);
char     **admin_needs_list_ways           (GPtrArray     *needs);
char      *admin_needs_write               (GPtrArray     *needs);
char      *admin_needs_speak               (ClusterObject *resource);

G_END_DECLS
