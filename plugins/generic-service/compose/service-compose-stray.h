/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-limit.h"
#include "service-member.h"

G_BEGIN_DECLS

char *service_compose_describe_stray (const ServiceMember *unit, GError **error);
gboolean
service_compose_stop_strays (const ServiceMember *unit, const ServiceLimit *limit, gboolean is_forced, GError **error);

G_END_DECLS
