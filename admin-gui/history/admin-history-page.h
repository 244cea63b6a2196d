/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_HISTORY_PAGE (admin_history_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminHistoryPage, admin_history_page, ADMIN, HISTORY_PAGE, AdminPage)

G_END_DECLS
