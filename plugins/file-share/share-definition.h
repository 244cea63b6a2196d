/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

GVariant *share_definition_find_problems (GVariant *properties);
char *share_definition_format (GVariant *properties);
char *share_definition_format_closed (const char *name);

G_END_DECLS
