/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* The tokens of a dependency expression, such as `disk & (ip1 or "ip 2")`. */
typedef enum
{
  CLUSTER_TOKEN_END,
  CLUSTER_TOKEN_NAME,
  CLUSTER_TOKEN_AND,
  CLUSTER_TOKEN_OR,
  CLUSTER_TOKEN_OPEN,
  CLUSTER_TOKEN_CLOSE,
  CLUSTER_TOKEN_INVALID,
} ClusterToken;

ClusterToken cluster_expression_scan (const char **at, GString *name);
char *cluster_expression_quote (const char *name);
char *cluster_expression_format (GPtrArray *clauses);

G_END_DECLS
