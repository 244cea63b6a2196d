/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "service-member.h"

G_BEGIN_DECLS

gboolean service_enable_is_possible (const ServiceMember *unit);
[[nodiscard]] gboolean service_enable (const char *name, GError **error);

G_END_DECLS
