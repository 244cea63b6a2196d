/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-round.h"

G_BEGIN_DECLS

void cs_plan_checks_review (CsEngine *engine, CsRequest *request, GVariant *result, const CsRoute *route);

G_END_DECLS
