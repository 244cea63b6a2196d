/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "team.h"

/* Compares what a cluster at rest says with what it does. A difference is a violation of the team. */
typedef struct _PlanCheck PlanCheck;

PlanCheck *plan_check_begin (Team *team,
                             guint number,
                             const char *object,
                             const char *method,
                             GVariant *arguments,
                             const char *options);
void plan_check_end (PlanCheck *self);
void plan_check_free (PlanCheck *self);
void plan_check_reasons (Team *team);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (PlanCheck, plan_check_free)
