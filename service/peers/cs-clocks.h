/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"

G_BEGIN_DECLS

gboolean cs_clocks_compare (GHashTable *skewed, CsModel *model, guint32 node, GVariant *facts);

G_END_DECLS
