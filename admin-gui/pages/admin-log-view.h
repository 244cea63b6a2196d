/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_LOG_VIEW (admin_log_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminLogView, admin_log_view, ADMIN, LOG_VIEW, AdwBin)

GtkWidget *admin_log_view_new (AdminPage *page);
void admin_log_view_choose_node (AdminLogView *self, const char *node);
GListModel *admin_log_view_get_rows (AdminLogView *self);
void admin_log_view_find (AdminLogView *self);
void admin_log_view_seek_cause (AdminLogView *self, const char *node);

G_END_DECLS
