/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cluster-kind.h"

G_BEGIN_DECLS

/* The properties that a list shows, separated by commas. */
typedef struct
{
  const char *normal;
  const char *wide; /* appended with -o wide */
} CliColumns;

extern const CliColumns cli_columns[CLUSTER_N_KINDS];

G_END_DECLS
