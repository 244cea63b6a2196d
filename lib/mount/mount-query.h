/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define MOUNT_ARGV(...) ((const char *const[]) { __VA_ARGS__, NULL })

/* Runs a short program, and fails unless it exits with 0. @output (optional) is made valid UTF-8. */
gboolean mount_query_run (const char *const *argv, guint timeout_ms, char **output, GError **error);
/* Fails with @reason, which it may change, unless the wait status is 0. */
gboolean mount_query_check_status (const char *program, int status, char *reason, GError **error);

G_END_DECLS
