/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-model.h"

G_BEGIN_DECLS

char *cli_failover_advice_new (CliModel *model, gboolean even_for_one_node);

G_END_DECLS
