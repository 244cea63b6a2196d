/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char **admin_clauses_split (const char        *expression);
char  *admin_clauses_join  (const char *const *clauses);

G_END_DECLS
