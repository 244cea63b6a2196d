/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-resource.h"

G_BEGIN_DECLS

/* The value of HealthCheck that keeps the cluster from choosing one. */
#define CS_HEALTH_CHECK_NONE "none"

void cs_chosen_check_apply (CsResource *resource);
gboolean cs_chosen_check_is_used (const CsResource *resource);
gboolean cs_chosen_check_is_wanted (const CsResource *resource);
gboolean cs_resource_has_common_check (const CsResource *resource);
const char *cs_resource_get_health_check (const CsResource *resource);
gboolean cs_resource_check_demands_recovery (const CsResource *resource);

G_END_DECLS
