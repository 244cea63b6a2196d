/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-round.h"

G_BEGIN_DECLS

gboolean cs_standby_poll_answer (CsModel *model, const CsRoute *route, GDBusMethodInvocation *invocation);

G_END_DECLS
