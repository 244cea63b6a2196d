/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-incident.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_PROBLEM_ROW (admin_problem_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminProblemRow, admin_problem_row, ADMIN, PROBLEM_ROW, GtkListBoxRow)

GtkWidget *admin_problem_list_new (gboolean has_buttons);
void admin_problem_list_show (GtkWidget *list, GPtrArray *incidents);

G_END_DECLS
