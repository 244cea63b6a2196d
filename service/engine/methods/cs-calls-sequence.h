/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"
#include "cs-sequence.h"

G_BEGIN_DECLS

/* Returns FALSE after refusing @request: a sequence is active, or the cluster is in
 * maintenance mode. */
gboolean cs_calls_may_start_sequence (CsEngine *self, CsRequest *request);
/* Answers @request with @sequence, and stores it unless only a plan was asked for. */
void cs_calls_start_sequence (CsEngine *self, CsRequest *request, CsSequence *sequence);

G_END_DECLS
