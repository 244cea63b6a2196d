/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-verb.h"

G_BEGIN_DECLS

gboolean cli_volume_is_type (const CliObject *type);
GPtrArray *cli_volume_list (CliContext *context, GError **error);
GVariant *cli_volume_lookup (GPtrArray *volumes, const char *key, const char *name);
GVariant *cli_volume_find (CliContext *context, const char *name, GError **error);
char *cli_volume_dup_record (CliContext *context, const CliObject *resource, GError **error);

/* cli-volume-list.c */
CliExit cli_volume_run_list (CliCommand *command, GError **error);
CliExit cli_volume_run_show (CliCommand *command, GError **error);

/* cli-volume-change.c */
CliExit cli_volume_run_pool (CliCommand *command, GError **error);
CliExit cli_volume_run_grow (CliCommand *command, GError **error);
CliExit cli_volume_run_replace (CliCommand *command, GError **error);
CliExit cli_volume_run_verify (CliCommand *command, GError **error);
CliExit cli_volume_run_use (CliCommand *command, GError **error);
CliExit cli_volume_run_delete (CliCommand *command, GError **error);

G_END_DECLS
