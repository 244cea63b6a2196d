/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "application-command.h"
#include "cluster-shell.h"

/* A command line while somebody writes it: quoted as for a shell, and perhaps not yet right. */

/* Returns: what follows the first word */
static const char *
skip_program (const char *command)
{
  char quote = '\0';

  command += strspn (command, " \t");
  for (; *command != '\0' && (quote != '\0' || strchr (" \t", *command) == NULL); command++)
    if (*command == quote)
      quote = '\0';
    else if (quote == '\0' && (*command == '\'' || *command == '"'))
      quote = *command;
    else if (*command == '\\' && quote != '\'' && command[1] != '\0')
      command++;
  return command;
}

/**
 * application_command_dup_program:
 * @command: a command line
 *
 * Returns: (transfer full) (nullable): its first word, without quotes; %NULL: there is none yet
 */
char *
application_command_dup_program (const char *command)
{
  g_autofree char *word = g_strndup (command, (gsize) (skip_program (command) - command));

  return *g_strstrip (word) != '\0' ? g_shell_unquote (word, NULL) : NULL;
}

/**
 * application_command_replace_program:
 * @command: a command line
 * @program: path of another program
 *
 * Returns: (transfer full): the same with that program; what follows is as it was written
 */
char *
application_command_replace_program (const char *command,
                                     const char *program)
{
  g_autofree char *word = cluster_shell_quote (program);

  return g_strconcat (word, skip_program (command), NULL);
}
