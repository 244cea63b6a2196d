/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EVENT_ROW (admin_event_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminEventRow, admin_event_row, ADMIN, EVENT_ROW, GtkBox)

GtkWidget *admin_event_row_new         (ClusterClient *client);
void       admin_event_row_set_event   (AdminEventRow *self,
                                        ClusterEvent  *event);
void       admin_event_row_set_open    (AdminEventRow *self,
                                        gboolean       is_open);
void       admin_event_row_update_time (AdminEventRow *self);

G_END_DECLS
