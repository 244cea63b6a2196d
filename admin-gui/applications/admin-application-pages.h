/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-trial.h"
#include "admin-wizard-page.h"

G_BEGIN_DECLS

/* The steps of the wizard that makes an application. */

AdminWizardPage *admin_application_page_new_templates (AdminAnswers        *answers);
AdminWizardPage *admin_application_page_new_questions (AdminAnswers        *answers,
                                                       AdminTrial          *trial,
                                                       ClusterTemplatePage  page);
AdminWizardPage *admin_application_page_new_review    (AdminAnswers        *answers,
                                                       AdminTrial          *trial);

G_END_DECLS
