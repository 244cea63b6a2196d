/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_EVENT_VIEW (admin_event_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminEventView, admin_event_view, ADMIN, EVENT_VIEW, AdwBin)

GtkWidget  *admin_event_view_new      (AdminPage      *page);
GListModel *admin_event_view_get_rows (AdminEventView *self);
void        admin_event_view_find     (AdminEventView *self);

G_END_DECLS
