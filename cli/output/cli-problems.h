/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"

G_BEGIN_DECLS

/* Objects that have a problem for the same reason. Both members borrow from the model. */
typedef struct
{
  const char *reason;
  GPtrArray *objects; /* (element-type CliObject) */
} CliCause;

GPtrArray *cli_problems_list (CliModel *model);
GPtrArray *cli_problems_list_causes (CliModel *model);

G_END_DECLS
