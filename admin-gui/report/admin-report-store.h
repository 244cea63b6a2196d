/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-report.h"

G_BEGIN_DECLS

/* So many are kept of each cluster. */
#define ADMIN_REPORTS_KEPT 20

AdminReport *admin_report_store_load_last (const char   *id);
gboolean     admin_report_store_save      (AdminReport  *report,
                                           GError      **error);

G_END_DECLS
