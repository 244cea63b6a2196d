/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <adwaita.h>

#include "admin-answers.h"

G_BEGIN_DECLS

#define ADMIN_TYPE_QUESTION_HELP (admin_question_help_get_type ())
G_DECLARE_FINAL_TYPE (AdminQuestionHelp, admin_question_help, ADMIN, QUESTION_HELP, AdwBin)

GtkWidget *admin_question_help_new (AdminAnswers *answers,
                                    const char   *id,
                                    const char   *label);

G_END_DECLS
