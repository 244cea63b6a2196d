/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_doubt_record_look (CsEngine *self, gboolean has_news);

G_END_DECLS
