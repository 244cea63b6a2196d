/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EVENT_LIST (admin_event_list_get_type ())
G_DECLARE_FINAL_TYPE (AdminEventList, admin_event_list, ADMIN, EVENT_LIST, GObject)

AdminEventList *admin_event_list_new          (ClusterClient  *client,
                                               ClusterObject  *object);
void            admin_event_list_set_severity (AdminEventList *self,
                                               const char     *severity);
void            admin_event_list_load_older   (AdminEventList *self);
gboolean        admin_event_list_is_complete  (AdminEventList *self);
gboolean        admin_event_list_is_loading   (AdminEventList *self);

G_END_DECLS
