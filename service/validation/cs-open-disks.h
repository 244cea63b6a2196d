/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine.h"
#include "cs-round.h"

G_BEGIN_DECLS

typedef struct _CsOpenDisks CsOpenDisks;

CsOpenDisks *cs_open_disks_new (CsEngine *engine, const CsRoute *route);
void cs_open_disks_free (CsOpenDisks *self);
gboolean cs_open_disks_answer (CsOpenDisks *self, GDBusMethodInvocation *invocation);
gboolean cs_open_disks_answer_unchecked (CsRequest *request);

G_END_DECLS
