/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gio/gio.h>

#include "cs-report.h"

G_BEGIN_DECLS

/* Collects a monitor's reports and sends those of one turn of the main loop together. Lives as long as the process. */
typedef struct CsReportBatch CsReportBatch;

CsReportBatch *cs_report_batch_new (void);
void cs_report_batch_add (CsReportBatch *self, GDBusConnection *connection, const CsReport *report);
void cs_report_batch_clear (CsReportBatch *self);

G_END_DECLS
