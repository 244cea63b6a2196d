/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-route.h"

G_BEGIN_DECLS

/**
 * AdminConnectionState:
 * @ADMIN_CONNECTION_CONNECTING: nothing of the cluster has been seen yet
 * @ADMIN_CONNECTION_CONNECTED: what is shown is what is
 * @ADMIN_CONNECTION_LOST: what is shown is what was when the connection was lost
 */
typedef enum
{
  ADMIN_CONNECTION_CONNECTING,
  ADMIN_CONNECTION_CONNECTED,
  ADMIN_CONNECTION_LOST,
} AdminConnectionState;

#define ADMIN_TYPE_CONNECTION (admin_connection_get_type ())
G_DECLARE_FINAL_TYPE (AdminConnection, admin_connection, ADMIN, CONNECTION, GObject)

AdminConnection      *admin_connection_new          (const char      *address);
AdminConnection      *admin_connection_new_by       (AdminRoute      *route);
void                  admin_connection_open         (AdminConnection *self);
void                  admin_connection_close        (AdminConnection *self);

const char           *admin_connection_get_id       (AdminConnection *self);
AdminRoute           *admin_connection_get_route    (AdminConnection *self);
AdminConnectionState  admin_connection_get_state    (AdminConnection *self);
const char           *admin_connection_get_problem  (AdminConnection *self);
GDateTime            *admin_connection_get_lost_at  (AdminConnection *self);
const char           *admin_connection_get_title    (AdminConnection *self);
ClusterClient        *admin_connection_get_client   (AdminConnection *self);
ClusterClient        *admin_connection_get_live_client (AdminConnection *self);
GListModel           *admin_connection_get_sections (AdminConnection *self);

G_END_DECLS
