/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "admin-answers.h"

G_BEGIN_DECLS

/**
 * AdminVerdict:
 * @ADMIN_VERDICT_NONE: the nodes have nothing to say about it
 * @ADMIN_VERDICT_BUSY: they are being asked
 * @ADMIN_VERDICT_GOOD: none has anything against it
 * @ADMIN_VERDICT_BAD: one has
 */
typedef enum
{
  ADMIN_VERDICT_NONE,
  ADMIN_VERDICT_BUSY,
  ADMIN_VERDICT_GOOD,
  ADMIN_VERDICT_BAD,
} AdminVerdict;

#define ADMIN_TYPE_TRIAL (admin_trial_get_type ())
G_DECLARE_FINAL_TYPE (AdminTrial, admin_trial, ADMIN, TRIAL, GObject)

AdminTrial   *admin_trial_new      (AdminAnswers  *answers);
AdminVerdict  admin_trial_judge    (AdminTrial    *self,
                                    const char    *id,
                                    char         **text);

G_END_DECLS
