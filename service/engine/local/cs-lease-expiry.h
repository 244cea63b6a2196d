/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

char *cs_lease_why_no_start (CsEngine *self);
void cs_lease_set (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now);
void cs_lease_ended (CsEngine *self);

G_END_DECLS
