/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-request.h"

G_BEGIN_DECLS

void admin_update_rows_add (AdwPreferencesGroup *group, AdminRequest *request);

G_END_DECLS
