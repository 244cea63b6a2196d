/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

/*
 * A place in a cluster, which a window can show: the path of an object, or the name of a section. Unlike the item that is there it can be kept: when the
 * cluster comes back after the connection was lost, its objects are others.
 */

#define ADMIN_PLACE_CLUSTER "/org/cluster/Cluster"

GObject    *admin_place_find      (AdminConnection *connection,
                                   const char      *place);
const char *admin_place_of        (gpointer         item);
gboolean    admin_place_is_in     (gpointer         item,
                                   AdminConnection *connection);
const char *admin_place_above     (gpointer         item);
char       *admin_place_dup_title (gpointer         item);
char       *admin_place_dup_way   (gpointer         item,
                                   const char      *cluster);

AdminConnection *admin_place_find_connection (GListModel *connections,
                                              gpointer    item);
AdminConnection *admin_place_get_connection  (GListModel *connections,
                                              const char *id);

char            *admin_place_dup_visit       (AdminConnection *connection,
                                              const char      *place);
const char      *admin_place_in_visit        (const char      *visit);
AdminConnection *admin_place_find_visited    (GListModel      *connections,
                                              const char      *visit);

G_END_DECLS
