/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-context.h"
#include "admin-replay.h"

G_BEGIN_DECLS

void admin_replay_actions_add    (AdminContext *context);
void admin_replay_actions_update (GtkWidget   *widget,
                                  AdminReplay *replay);

G_END_DECLS
