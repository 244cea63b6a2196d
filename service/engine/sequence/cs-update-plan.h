/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-update.h"

G_BEGIN_DECLS

CsSequence *cs_update_plan (CsEngine *self, const CsUpdateOptions *options, GError **error);

G_END_DECLS
