/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

GVariant *cs_unit_guards_list (CsEngine *self);
GVariant *cs_unit_guards_list_directories (CsEngine *self);
char **cs_unit_guards_list_storage (CsModel *model, CsResource *resource);
gboolean cs_unit_guards_apply (CsResource *resource);

G_END_DECLS
