/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"
#include "admin-story.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REPLAY (admin_replay_get_type ())
G_DECLARE_FINAL_TYPE (AdminReplay, admin_replay, ADMIN, REPLAY, GObject)

AdminReplay *admin_replay_of           (AdminConnection *connection);

void         admin_replay_show         (AdminReplay     *self,
                                        gint64           time_us);
void         admin_replay_show_moment  (AdminReplay     *self,
                                        gint64           time_us);
gboolean     admin_replay_step         (AdminReplay     *self,
                                        int              direction);
void         admin_replay_end          (AdminReplay     *self);
void         admin_replay_play         (AdminReplay     *self,
                                        guint            speed);

AdminConnection *admin_replay_get_connection (AdminReplay  *self);
AdminStory  *admin_replay_get_story    (AdminReplay     *self);
gint64       admin_replay_get_time     (AdminReplay     *self);
gint64       admin_replay_get_wish     (AdminReplay     *self);
guint        admin_replay_get_speed    (AdminReplay     *self);
const char  *admin_replay_get_problem  (AdminReplay     *self);
char        *admin_replay_dup_text     (AdminReplay     *self);

G_END_DECLS
