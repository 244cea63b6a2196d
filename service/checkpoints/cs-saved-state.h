/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"

G_BEGIN_DECLS

#define CS_GUEST_TYPE "virtual-machine"

GVariant *cs_saved_state_look_up (CsModel *model, const char *resource_id, guint64 *revision);
const char *cs_saved_state_get_guest (GVariant *state);
gboolean cs_saved_state_answer (CsModel *model, CsDatabase *database, GDBusMethodInvocation *invocation);

G_END_DECLS
