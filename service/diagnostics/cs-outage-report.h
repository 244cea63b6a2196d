/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-model.h"
#include "cs-outage-log.h"

G_BEGIN_DECLS

GVariant *cs_outage_report_make (CsOutageLog *log, CsModel *model, GVariant *options, gint64 now_us);

G_END_DECLS
