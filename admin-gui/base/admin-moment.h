/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *admin_moment_format     (guint64 time_us);
char *admin_moment_format_age (guint64 time_us,
                               gint64  now_us);

G_END_DECLS
