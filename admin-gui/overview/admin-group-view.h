/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_GROUP_VIEW (admin_group_view_get_type ())
G_DECLARE_FINAL_TYPE (AdminGroupView, admin_group_view, ADMIN, GROUP_VIEW, AdwBin)

GtkWidget *admin_group_view_new (AdminPage *page);

G_END_DECLS
