/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-plug-table.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FENCE_NODES_PAGE (admin_fence_nodes_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminFenceNodesPage, admin_fence_nodes_page, ADMIN, FENCE_NODES_PAGE, AdminWizardPage)

AdminFenceNodesPage *admin_fence_nodes_page_new (void);
void admin_fence_nodes_page_set_editor (AdminFenceNodesPage *self, AdminEditor *editor, AdminPlugTableMode mode);
AdminPlugTable *admin_fence_nodes_page_get_table (AdminFenceNodesPage *self);

G_END_DECLS
