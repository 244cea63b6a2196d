/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"

G_BEGIN_DECLS

gboolean  admin_agent_is_shared    (GListModel          *objects);
void      admin_agent_ask          (GListModel          *objects,
                                    GAsyncReadyCallback  callback,
                                    gpointer             user_data);
GVariant *admin_agent_dup_declared (GListModel          *objects);

G_END_DECLS
