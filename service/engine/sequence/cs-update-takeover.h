/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-step.h"

G_BEGIN_DECLS

char *cs_update_takeover_resume (CsEngine *self, CsSequence *update, CsTransaction *change);

G_END_DECLS
