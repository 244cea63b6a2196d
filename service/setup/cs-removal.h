/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_removal_check (CsModel *model, gboolean has_quorum, GError **error);

G_END_DECLS
