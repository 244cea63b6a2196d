/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/**
 * CliScript:
 *
 * Collects `cluster` command lines, quoted for a POSIX shell.
 */
typedef struct CliScript CliScript;

CliScript *cli_script_new (void);
void cli_script_free (CliScript *self);
void cli_script_begin (CliScript *self, const char *noun, const char *verb);
void cli_script_add_word (CliScript *self, const char *word);
void cli_script_add_option (CliScript *self, const char *name, const char *argument);
void cli_script_end (CliScript *self, gboolean is_kept);
void cli_script_add_comment (CliScript *self, const char *text);
GPtrArray *cli_script_get_lines (CliScript *self);

G_DEFINE_AUTOPTR_CLEANUP_FUNC (CliScript, cli_script_free)

G_END_DECLS
