/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gint64 cs_agreed_time_get (CsEngine *self);
gint64 cs_agreed_time_get_skew (CsEngine *self, const CsMember *member);

G_END_DECLS
