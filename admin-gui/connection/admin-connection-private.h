/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

struct _AdminConnection
{
  GObject parent_instance;

  AdminRoute *route;          /* (owned) */
  AdminConnectionState state;
  char *problem;              /* (owned) (nullable) */
  GDateTime *lost_at;         /* (owned) (nullable) */
  ClusterClient *client;      /* (owned) (nullable): the cluster as it is */
  ClusterClient *next;        /* (owned) (nullable): on the bus, and has not seen the service yet */
  GListStore *sections;       /* (owned) (element-type AdminSection) */

  GCancellable *cancellable;  /* (owned) (nullable): of the attempt under way */
  gboolean is_attempting;
  guint retry_id;
  guint n_failures;
};

void admin_connection_set_state   (AdminConnection      *self,
                                   AdminConnectionState  state,
                                   const char           *problem);
void admin_connection_take_client (AdminConnection      *self,
                                   ClusterClient        *client);

G_END_DECLS
