/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include "cluster-process.h"

G_BEGIN_DECLS

/* For the project's own modules, which quote a program's output in a message. Not installed. This hides the
 * secrets before it cuts the text, because a part of a secret is not recognized. */

#define CLUSTER_QUOTE_BYTES 500

char *cluster_resource_quote (ClusterResource *resource, const char *text, gsize max_bytes);

G_END_DECLS
