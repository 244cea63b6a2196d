/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-page.h"

G_BEGIN_DECLS

void     admin_views_add          (AdwViewStack  *stack,
                                   AdminPage     *page);
gboolean admin_views_have_details (ClusterObject *object);

G_END_DECLS
