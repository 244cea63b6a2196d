/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

char *cluster_plain_reason_split (const char *text, const char **remedy);
char *cluster_plain_reason_dup_cause (const char *text);
gboolean cluster_plain_reason_has_command (const char *text);
gboolean cluster_plain_reason_cannot_stop (gboolean is_stopping, const char *text);
gboolean cluster_plain_reason_is_for_all_nodes (const char *command);

G_END_DECLS
