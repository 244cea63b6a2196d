/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-hosted.h"

G_BEGIN_DECLS

/* HealthCheck and CheckCommand. */
typedef struct CsHostedChecks CsHostedChecks;

void cs_hosted_checks_configure (CsHosted *self);
gboolean cs_hosted_checks_begin (CsHosted *self);
void cs_hosted_checks_end (CsHosted *self);
void cs_hosted_checks_wake (CsHosted *self);
void cs_hosted_checks_give_way (CsHosted *self);
void cs_hosted_checks_repeat (CsHosted *self);
void cs_hosted_checks_time_out (CsHosted *self);
GPtrArray *cs_hosted_checks_list (CsHosted *self);

G_END_DECLS
