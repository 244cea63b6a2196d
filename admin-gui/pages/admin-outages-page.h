/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_OUTAGES_PAGE (admin_outages_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminOutagesPage, admin_outages_page, ADMIN, OUTAGES_PAGE, AdminPage)

void admin_outages_page_export (AdminOutagesPage *self, gboolean is_availability, GFile *file);

G_END_DECLS
