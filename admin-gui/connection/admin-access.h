/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

void admin_access_check (AdminConnection *connection, ClusterClient *client);
void admin_access_unlock (AdminConnection *connection);

G_END_DECLS
