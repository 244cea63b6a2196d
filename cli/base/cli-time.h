/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

gboolean  cli_time_parse_duration  (const char  *text,
                                    gint64       unit_us,
                                    gint64      *duration_us,
                                    GError     **error);
char     *cli_time_format_duration (gint64       duration_us);
gboolean  cli_time_parse           (const char  *text,
                                    gint64       now_us,
                                    gboolean     ahead,
                                    gint64      *time_us,
                                    GError     **error);
gboolean  cli_time_parse_end       (const char  *text,
                                    gint64       now_us,
                                    gint64      *time_us,
                                    GError     **error);
char     *cli_time_format          (gint64       time_us,
                                    gint64       now_us);
char     *cli_time_format_iso      (gint64       time_us);

G_END_DECLS
