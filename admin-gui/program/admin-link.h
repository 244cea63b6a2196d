/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

char            *admin_link_make             (AdminConnection  *connection,
                                              const char       *place);
char            *admin_link_parse            (const char       *link,
                                              char            **place);
AdminConnection *admin_link_find_connection  (GListModel       *connections,
                                              const char       *cluster);

G_END_DECLS
