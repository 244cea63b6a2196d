/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

CliExit cli_outages_run (CliCommand *command, GError **error);
GHashTable *cli_outages_fetch_availability (CliContext *context);

G_END_DECLS
