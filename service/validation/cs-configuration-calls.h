/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-node-round.h"

G_BEGIN_DECLS

void cs_reload_begin (const CsRoundHost *host, CsRequest *request);
void cs_compare_begin (const CsRoundHost *host, CsRequest *request);
void cs_sync_begin (const CsRoundHost *host, CsRequest *request);
void cs_resolve_begin (const CsRoundHost *host, CsRequest *request);
void cs_first_version_plan (const CsRoundHost *host, CsRequest *request, GVariant *result);

/* For the rounds of these calls. */
void cs_reload_plan_nodes (CsNodeRound *round, const GPtrArray *nodes);
gboolean cs_reload_has_test (CsNodeRound *round);
char *cs_reload_describe_failure (CsRoundNode *node, const char *outcome);

G_END_DECLS
