/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

char     *admin_event_dup_text (ClusterEvent  *event);
char     *admin_event_dup_when (ClusterEvent  *event,
                                gint64         now_us);
char     *admin_event_dup_why  (ClusterEvent  *event,
                                ClusterClient *client);
gboolean  admin_event_mentions (ClusterEvent  *event,
                                const char    *folded);

G_END_DECLS
