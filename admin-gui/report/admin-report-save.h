/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <gtk/gtk.h>

#include "admin-report.h"

G_BEGIN_DECLS

void admin_report_save_as_html (AdminReport *report,
                                GtkWindow   *parent);

G_END_DECLS
