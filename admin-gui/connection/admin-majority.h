/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_MAJORITY (admin_majority_get_type ())
G_DECLARE_FINAL_TYPE (AdminMajority, admin_majority, ADMIN, MAJORITY, GObject)

AdminMajority *admin_majority_of (AdminConnection *connection);
void admin_majority_watch (AdminMajority *self, ClusterClient *client, gboolean can_search);
char *admin_majority_dup_notice (AdminMajority *self);

G_END_DECLS
