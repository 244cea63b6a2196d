/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-error.h"
#include "volume-site.h"

G_BEGIN_DECLS

/* Sets a CLUSTER_ERROR, and returns FALSE. */
gboolean volume_fail (GError **error, int code, const char *format, ...) G_GNUC_PRINTF (3, 4);
/* The same for errno, after a system call on @path. */
gboolean volume_fail_on_path (GError **error, const char *path);

/* Runs a command for as long as it takes, and reports progress while it does I/O. @tick and @status may be NULL. */
gboolean volume_tool_follow (const VolumeSite *site,
                             const char *const *argv,
                             GHookFunc tick,
                             gpointer data,
                             int *status,
                             GError **error);
/* Keeps the current entry point from timing out. */
void volume_tool_report (const VolumeSite *site, const char *activity);

G_END_DECLS
