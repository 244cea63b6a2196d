/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_CONNECTIONS (admin_connections_get_type ())
G_DECLARE_FINAL_TYPE (AdminConnections, admin_connections, ADMIN, CONNECTIONS, GObject)

AdminConnections *admin_connections_new      (void);
AdminConnection  *admin_connections_add      (AdminConnections *self,
                                              AdminConnection  *connection);
AdminConnection  *admin_connections_open     (AdminConnections *self,
                                              const char       *key,
                                              GError          **error);
void              admin_connections_restore  (AdminConnections *self);
void              admin_connections_remove   (AdminConnections *self,
                                              AdminConnection  *connection);
void              admin_connections_note_shown (AdminConnection *connection);
AdminConnection  *admin_connections_dup_last   (GListModel      *connections);

G_END_DECLS
