/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_NEWS (admin_news_get_type ())
G_DECLARE_FINAL_TYPE (AdminNews, admin_news, ADMIN, NEWS, GObject)

AdminNews       *admin_news_new            (AdminConnection *connection);
AdminConnection *admin_news_get_connection (AdminNews       *self);
void             admin_news_set_seen       (AdminNews       *self);

G_END_DECLS
