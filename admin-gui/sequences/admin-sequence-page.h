/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SEQUENCE_PAGE (admin_sequence_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminSequencePage, admin_sequence_page, ADMIN, SEQUENCE_PAGE, AdminPage)

G_END_DECLS
