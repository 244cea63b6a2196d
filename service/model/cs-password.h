/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean cs_password_find (const char *text, GPtrArray *found);
void cs_password_cover (const char *output, char *covered);

G_END_DECLS
