/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <cluster.h>

G_BEGIN_DECLS

gint64 admin_log_line_get_time (const char *line);
GRegex *admin_log_line_match_checks (const char *health_check, const char *const *addresses);
GRegex *admin_log_line_match_checks_of (ClusterObject *resource);

G_END_DECLS
