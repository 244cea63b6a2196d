/* SPDX-License-Identifier: LGPL-2.1-or-later */
#include "config.h"

#include <string.h>

#include "cluster-shell.h"

/* These have no special meaning in an argument. Source: POSIX, Shell Command Language, 2.2 and 2.6. */
#define PLAIN G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "%+,-./:=@_"

char *
cluster_shell_quote (const char *word)
{
  gboolean is_plain = *word != '\0' && word[strspn (word, PLAIN)] == '\0';

  return is_plain ? g_strdup (word) : g_shell_quote (word);
}

void
cluster_shell_append (GString *command, const char *word)
{
  g_autofree char *quoted = cluster_shell_quote (word);

  g_string_append_printf (command, " %s", quoted);
}
