/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_QUORUM_PAGE (admin_quorum_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminQuorumPage, admin_quorum_page, ADMIN, QUORUM_PAGE, AdminPage)

G_END_DECLS
