/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cli-script.h"
#include "cluster-shell.h"

struct CliScript
{
  GPtrArray *lines;
  GString *line; /* the command that is being written */
  GString *late; /* its words from the first that looks like an option; they follow "--" */
};

/**
 * cli_script_new:
 *
 * Returns: (transfer full): an empty script
 */
CliScript *
cli_script_new (void)
{
  CliScript *self = g_new0 (CliScript, 1);

  self->lines = g_ptr_array_new_with_free_func (g_free);
  self->line = g_string_new (NULL);
  self->late = g_string_new (NULL);
  return self;
}

/**
 * cli_script_free:
 * @self: (transfer full): a script
 */
void
cli_script_free (CliScript *self)
{
  g_ptr_array_unref (self->lines);
  g_string_free (self->line, TRUE);
  g_string_free (self->late, TRUE);
  g_free (self);
}

/**
 * cli_script_begin:
 * @self: a script
 * @noun: a noun
 * @verb: one of its verbs
 *
 * Starts a command.
 */
void
cli_script_begin (CliScript *self, const char *noun, const char *verb)
{
  g_string_printf (self->line, "cluster %s %s", noun, verb);
  g_string_truncate (self->late, 0);
}

/**
 * cli_script_add_word:
 * @self: a script
 * @word: an argument of the command
 */
void
cli_script_add_word (CliScript *self, const char *word)
{
  cluster_shell_append (*word == '-' || self->late->len > 0 ? self->late : self->line, word);
}

/**
 * cli_script_add_option:
 * @self: a script
 * @name: an option, without dashes
 * @argument: (nullable): its argument
 */
void
cli_script_add_option (CliScript *self, const char *name, const char *argument)
{
  g_autofree char *word = g_strconcat ("--", name, argument != NULL ? "=" : "", argument, NULL);

  cluster_shell_append (self->line, word);
}

/**
 * cli_script_end:
 * @self: a script
 * @is_kept: %FALSE discards the command, because it turned out to have nothing to do
 */
void
cli_script_end (CliScript *self, gboolean is_kept)
{
  if (is_kept)
    g_ptr_array_add (self->lines,
                     g_strconcat (self->line->str, self->late->len > 0 ? " --" : "", self->late->str, NULL));
}

/**
 * cli_script_add_comment:
 * @self: a script
 * @text: a sentence, which goes before the command that is being written
 */
void
cli_script_add_comment (CliScript *self, const char *text)
{
  g_ptr_array_add (self->lines, g_strdelimit (g_strconcat ("# ", text, NULL), "\r\n", ' '));
}

/**
 * cli_script_get_lines:
 * @self: a script
 *
 * Returns: (transfer none) (element-type utf8): its commands and comments
 */
GPtrArray *
cli_script_get_lines (CliScript *self)
{
  return self->lines;
}
