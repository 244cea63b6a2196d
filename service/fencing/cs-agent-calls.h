/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

/**
 * CsAgentCalls:
 *
 * The calls for which the fence agents of this node are asked about themselves: those that tell of them, and those that make, change or
 * employ a fence device, on their way to the engine.
 */
typedef struct _CsAgentCalls CsAgentCalls;

/**
 * CsAgentCallsPass:
 * @request: a call against which no agent has anything
 * @user_data: as given
 */
typedef void (*CsAgentCallsPass) (CsRequest *request, gpointer user_data);

CsAgentCalls *cs_agent_calls_new    (const char *socket_path, CsModel *model, CsAgentCallsPass pass, gpointer user_data);
void          cs_agent_calls_free   (CsAgentCalls *self);
gboolean      cs_agent_calls_submit (CsAgentCalls *self, CsRequest *request);

G_END_DECLS
