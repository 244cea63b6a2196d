/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_complete_run (CliContext  *context,
                          char       **words);

G_END_DECLS
