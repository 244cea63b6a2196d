/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-forward.h"

G_BEGIN_DECLS

void cs_checkpoint_check_new_path (CsRequest *request, CsForwardHandle pass, GObject *service);

G_END_DECLS
