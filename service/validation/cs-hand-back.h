/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-forward.h"
#include "cs-model.h"

G_BEGIN_DECLS

void cs_hand_back_begin (CsModel *model, CsRequest *request, CsForwardHandle carry_out, GObject *service);

G_END_DECLS
