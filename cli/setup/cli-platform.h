/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"

G_BEGIN_DECLS

void cli_platform_describe (CliContext *context);

G_END_DECLS
