/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-run-check.h"

G_BEGIN_DECLS

gboolean cs_lease_may_start (CsEngine *self, CsWhy **why);
CsRunVerdict cs_lease_check (const CsRunCheck *check);
void cs_lease_set (CsEngine *self, gint64 from_us, gint64 until_us, gboolean may_start, const CsClock *now);
void cs_lease_ended (CsEngine *self);

G_END_DECLS
