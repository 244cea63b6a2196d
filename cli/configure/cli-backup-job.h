/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"
#include "cli-exit.h"

G_BEGIN_DECLS

/* Returns the backup resource of @group, or NULL. */
const CliObject *cli_backup_find_resource (CliModel *model, const CliObject *group);
/* Starts the job @verb, and returns its last status, which may have an error. It goes to the backup resource of
 * @group (nullable) if there is one, and runs on the node at @node_path. */
GVariant *cli_backup_job_run (CliContext *context,
                              const CliObject *group,
                              const char *node_path,
                              const char *verb,
                              GVariant *input,
                              GError **error);
/* Prints the notes, the warnings and the result in @status, and turns its error into @error with the code @failure. */
CliExit cli_backup_job_report (CliContext *context, GVariant *status, CliExit failure, GError **error);

G_END_DECLS
