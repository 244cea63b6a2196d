/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-story.h"

G_BEGIN_DECLS

const char *admin_past_states_derive (guint       n_resources,
                                     guint       n_online,
                                     guint       n_offline,
                                     guint       n_failed,
                                     guint       n_unknown);
GVariant   *admin_past_states_complete     (GVariant   *objects,
                                     AdminStory *story,
                                     gint64      time_us);

G_END_DECLS
