/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_SELECTION (admin_selection_get_type ())
G_DECLARE_FINAL_TYPE (AdminSelection, admin_selection, ADMIN, SELECTION, GObject)

AdminSelection *admin_selection_new (void);
void            admin_selection_set (AdminSelection *self,
                                     GListModel     *rows,
                                     ClusterObject  *subject);

G_END_DECLS
