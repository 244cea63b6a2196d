/* SPDX-License-Identifier: LGPL-2.1-or-later */
#pragma once

#include <glib.h>

G_BEGIN_DECLS

/* Returns @word as one argument of a shell command. It gets quotes only if it needs them. */
char *cluster_shell_quote (const char *word);
/* Appends a space and the quoted @word. */
void cluster_shell_append (GString *command, const char *word);

G_END_DECLS
