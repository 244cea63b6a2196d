/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

#define CLUSTER_FORMAT_ARGUMENTS_MAX 9

typedef enum
{
  CLUSTER_ARGUMENT_NUMBER,
  CLUSTER_ARGUMENT_QUOTED, /* “%s”: a name or a user's text */
  CLUSTER_ARGUMENT_TEXT,   /* any other %s, which can be another message */
} ClusterArgumentKind;

typedef struct
{
  ClusterArgumentKind kind;
  const char *start; /* in the matched text */
  gsize length;
} ClusterArgument;

typedef struct
{
  ClusterArgument arguments[CLUSTER_FORMAT_ARGUMENTS_MAX];
  guint n_arguments;
} ClusterFormatMatch;

gboolean cluster_format_match (const char *format, const char *text, ClusterFormatMatch *match);
char *cluster_format_fill (const char *format, const char *const *arguments, guint n_arguments);

G_END_DECLS
