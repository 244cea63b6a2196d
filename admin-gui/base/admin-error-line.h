/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

guint admin_error_line_rate (const char *line);
char *admin_error_line_find (GVariant *failures, guint64 since_us);

G_END_DECLS
