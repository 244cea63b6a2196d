/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"

G_BEGIN_DECLS

void admin_properties_action_add  (AdminContext    *context);
void admin_properties_action_open (AdminContext    *context,
                                   AdminConnection *connection,
                                   GListModel      *objects,
                                   GVariant        *written);

G_END_DECLS
