/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-transaction.h"

G_BEGIN_DECLS

GVariant *cs_alert_ledger_find (CsModel *model, CsAlert *alert, GVariant *event);
GVariant *cs_alert_ledger_complete (CsModel *model, CsAlert *alert, GVariant *event);
void cs_alert_ledger_record (CsModel *model, CsAlert *alert, GVariant *event, CsTransaction *change);
void cs_alert_ledger_forget (CsAlert *alert, GVariant *event, CsTransaction *change);
void cs_alert_ledger_list (CsModel *model, CsAlert *alert, GPtrArray *events);

G_END_DECLS
