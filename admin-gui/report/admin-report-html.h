/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-report.h"

G_BEGIN_DECLS

char *admin_report_html_new (AdminReport *report,
                             gboolean     is_right_to_left);

G_END_DECLS
