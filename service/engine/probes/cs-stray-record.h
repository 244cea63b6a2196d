/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

void cs_stray_record_load (CsEngine *self);
void cs_stray_record_look (CsEngine *self);

G_END_DECLS
