/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"
#include "cli-exit.h"

G_BEGIN_DECLS

/* Prints the backups or the files in the @status of a job. */
void cli_backup_list_print (CliContext *context, GVariant *status);
/* Prints the state of each group's backups. */
CliExit cli_backup_list_groups (CliContext *context, GError **error);

G_END_DECLS
