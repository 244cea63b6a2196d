/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_adoption_actions_add (AdminContext *context);
void admin_adoption_actions_update (GActionMap *window, GListModel *selection, ClusterClient *client);

G_END_DECLS
