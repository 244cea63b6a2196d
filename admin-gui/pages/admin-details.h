/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

void       admin_details_add (AdwPreferencesPage *sheet,
                              ClusterObject      *object);
GtkWidget *admin_details_new (AdminPage          *page);

G_END_DECLS
