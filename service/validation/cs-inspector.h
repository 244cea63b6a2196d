/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-agent-calls.h"
#include "cs-engine.h"
#include "cs-monitors.h"
#include "cs-round.h"

G_BEGIN_DECLS

/**
 * CsInspector:
 *
 * The asynchronous half of validation. It has resource modules and fence agents examine each change that the gate would
 * admit, and adds their findings to the answers of Validate and ValidatePrivateProperties.
 */
typedef struct _CsInspector CsInspector;

CsInspector *cs_inspector_new (CsEngine *engine,
                               CsMonitors *monitors,
                               CsAgentCalls *agents,
                               const CsRoute *route,
                               CsAgentCallsPass pass,
                               gpointer user_data);
void cs_inspector_cancel (CsInspector *self);
void cs_inspector_free (CsInspector *self);
void cs_inspector_admit (CsInspector *self, CsRequest *request);
void cs_inspector_query (CsInspector *self, CsRequest *request, CsAgentCallsPass answer);

G_END_DECLS
