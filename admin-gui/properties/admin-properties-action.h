/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-window.h"

G_BEGIN_DECLS

void admin_properties_action_add  (AdminWindow     *window);
void admin_properties_action_open (AdminWindow     *window,
                                   AdminConnection *connection,
                                   GListModel      *objects,
                                   GVariant        *written);

G_END_DECLS
