/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-forward.h"

G_BEGIN_DECLS

gboolean
cs_standby_poll_answer (CsModel *model, CsForwardHandle carry_out, gpointer service, GDBusMethodInvocation *invocation);

G_END_DECLS
