/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-call.h"

G_BEGIN_DECLS

void cs_entry_hand_back (CsCall *call);

G_END_DECLS
