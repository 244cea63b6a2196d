/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-reach.h"

G_BEGIN_DECLS

void cs_reach_keeper_look (CsEngine *self);

G_END_DECLS
