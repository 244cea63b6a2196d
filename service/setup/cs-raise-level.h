/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-database.h"
#include "cs-model.h"
#include "cs-request.h"

G_BEGIN_DECLS

void cs_raise_level (CsModel *model, CsDatabase *database, CsRequest *request);

G_END_DECLS
