/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-finding.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_REPORT (admin_report_get_type ())
G_DECLARE_FINAL_TYPE (AdminReport, admin_report, ADMIN, REPORT, GObject)

AdminReport *admin_report_new              (const char   *cluster,
                                            const char   *id,
                                            gint64        time_us,
                                            AdminReport  *last);
AdminReport *admin_report_new_from_variant (GVariant     *variant);
GVariant    *admin_report_to_variant       (AdminReport  *self);

void         admin_report_add              (AdminReport  *self,
                                            AdminFinding *finding);
void         admin_report_finish           (AdminReport  *self);

const char  *admin_report_get_cluster      (AdminReport  *self);
const char  *admin_report_get_id           (AdminReport  *self);
gint64       admin_report_get_time         (AdminReport  *self);
gboolean     admin_report_get_is_finished  (AdminReport  *self);
GListModel  *admin_report_get_findings     (AdminReport  *self);
char        *admin_report_dup_time         (AdminReport  *self);
char        *admin_report_dup_summary      (AdminReport  *self);
char        *admin_report_dup_comparison   (AdminReport  *self);

G_END_DECLS
