/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"

G_BEGIN_DECLS

/* For the project's own modules, which quote a program's output in a message. Not installed. These functions hide the
 * secrets before they cut the text, because a part of a secret is not recognized. */

char *cluster_resource_quote (ClusterResource *resource, const char *text, gsize max_bytes);
/* Quotes at most 500 bytes of @text, which is a part of the output of @process. */
char *cluster_process_quote (ClusterProcess *process, const char *text);
/* Quotes the last line of the standard error of @process. */
char *cluster_process_quote_last_error (ClusterProcess *process);

G_END_DECLS
