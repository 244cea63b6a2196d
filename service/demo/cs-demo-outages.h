/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-service.h"

G_BEGIN_DECLS

gboolean cs_demo_outages_can_add (CsService *service);
void cs_demo_outages_add (CsService *service, gint64 now_us);

G_END_DECLS
