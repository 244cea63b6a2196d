/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-bus-table.h"
#include "cs-model.h"

G_BEGIN_DECLS

void cs_bus_clone_add_group (CsBusTable *values, CsModel *model, const CsGroup *group);
void cs_bus_clone_add_resource (CsBusTable *values, CsModel *model, CsResource *resource);

G_END_DECLS
