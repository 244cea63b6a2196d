/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

typedef struct
{
  const char *name;
  const char *type;
  const char *labels; /* separated by blanks, without "cluster" */
  const char *help;
} CliMetricInfo;

const CliMetricInfo *cli_metrics_get_info (gsize index);
CliExit cli_metrics_run (CliCommand *command, GError **error);

G_END_DECLS
