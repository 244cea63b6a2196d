/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-forward.h"

G_BEGIN_DECLS

void cs_unit_checks_validate (CsEngine *engine,
                              CsRequest *request,
                              const CsClock *now,
                              CsForwardHandle carry_out,
                              GObject *service);

G_END_DECLS
