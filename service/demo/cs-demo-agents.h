/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *cs_demo_agents_list     (void);
GVariant *cs_demo_agents_describe (const char *agent);

G_END_DECLS
