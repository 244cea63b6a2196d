/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cs-engine-types.h"

G_BEGIN_DECLS

gboolean cs_syntax_check_name (const char *name, GError **error);
gboolean cs_syntax_check_type_name (const char *name, GError **error);
gboolean cs_syntax_check_agent (const char *agent, GError **error);

G_END_DECLS
