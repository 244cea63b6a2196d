/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

GVariant *cs_migrate_take_incident (CsModel *model, CsAlert *alert, GVariant *problem, CsTransaction *change);

G_END_DECLS
