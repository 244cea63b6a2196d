/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-trial.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_QUESTION_ROW (admin_question_row_get_type ())
G_DECLARE_FINAL_TYPE (AdminQuestionRow, admin_question_row, ADMIN, QUESTION_ROW, AdwPreferencesRow)

GtkWidget *admin_question_row_new (AdminTrial   *trial,
                                   AdminAnswers *answers,
                                   const char   *id,
                                   const char   *label,
                                   const char   *help);

G_END_DECLS
