/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SEAT_BUTTON (admin_seat_button_get_type ())
G_DECLARE_FINAL_TYPE (AdminSeatButton, admin_seat_button, ADMIN, SEAT_BUTTON, GtkButton)

GtkWidget    *admin_seat_button_new       (ClusterNode     *node,
                                           gboolean         is_wordy);
void          admin_seat_button_set_group (AdminSeatButton *self,
                                           ClusterGroup    *group);
ClusterGroup *admin_seat_button_get_group (AdminSeatButton *self);
ClusterNode  *admin_seat_button_get_node  (AdminSeatButton *self);
void          admin_seat_button_update    (AdminSeatButton *self);

G_END_DECLS
