/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_HISTORY_VIEW (admin_history_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminHistoryView, admin_history_view, ADMIN, HISTORY_VIEW, AdwBin)

GtkWidget  *admin_history_view_new      (AdminPage        *page);
GListModel *admin_history_view_get_rows (AdminHistoryView *self);
void        admin_history_view_find     (AdminHistoryView *self);

G_END_DECLS
