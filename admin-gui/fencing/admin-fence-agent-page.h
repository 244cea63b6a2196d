/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-connection.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_FENCE_AGENT_PAGE (admin_fence_agent_page_get_type ())
G_DECLARE_FINAL_TYPE (AdminFenceAgentPage, admin_fence_agent_page, ADMIN, FENCE_AGENT_PAGE, AdminWizardPage)

AdminFenceAgentPage *admin_fence_agent_page_new (AdminConnection *connection);
void admin_fence_agent_page_choose (AdminFenceAgentPage *self, const char *agent);
const char *admin_fence_agent_page_get_agent (AdminFenceAgentPage *self);
GVariant *admin_fence_agent_page_dup_parameters (AdminFenceAgentPage *self);

G_END_DECLS
