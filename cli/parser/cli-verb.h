/* SPDX-License-Identifier: GPL-2.0-or-later */
#pragma once

#include "cli-context.h"
#include "cli-exit.h"

G_BEGIN_DECLS

typedef struct _CliVerb CliVerb;
typedef struct _CliCommand CliCommand;

/**
 * CliArgumentForm:
 * @CLI_ARGUMENT_NONE: the end of the list
 * @CLI_ARGUMENT_SELF: the object that the method is called on
 * @CLI_ARGUMENT_OBJECT: another object
 * @CLI_ARGUMENT_TEXT: text
 * @CLI_ARGUMENT_NUMBER: a number
 * @CLI_ARGUMENT_SWITCH: on or off
 * @CLI_ARGUMENT_CHOICE: one of the words of its noun
 * @CLI_ARGUMENT_FILE: a file of this machine
 * @CLI_ARGUMENT_KEY: a key of the cluster database
 * @CLI_ARGUMENT_CONNECTION: a saved connection
 * @CLI_ARGUMENT_TEMPLATE: a template of applications
 * @CLI_ARGUMENT_PROPERTY: NAME=VALUE
 * @CLI_ARGUMENT_COMMAND: a command line of its own
 *
 * What a word of the command line is.
 */
typedef enum
{
  CLI_ARGUMENT_NONE,
  CLI_ARGUMENT_SELF,
  CLI_ARGUMENT_OBJECT,
  CLI_ARGUMENT_TEXT,
  CLI_ARGUMENT_NUMBER,
  CLI_ARGUMENT_SWITCH,
  CLI_ARGUMENT_CHOICE,
  CLI_ARGUMENT_FILE,
  CLI_ARGUMENT_KEY,
  CLI_ARGUMENT_CONNECTION,
  CLI_ARGUMENT_TEMPLATE,
  CLI_ARGUMENT_PROPERTY,
  CLI_ARGUMENT_COMMAND,
} CliArgumentForm;

#define CLI_ARGUMENT_OPTIONAL (1 << 0)
#define CLI_ARGUMENT_MANY (1 << 1)

/**
 * CliArgument:
 * @form: what it is
 * @nouns: (nullable): the kinds of objects that are possible, or the words of a choice, with commas between
 * @label: what the help calls it, as `GROUP`
 * @flags: %CLI_ARGUMENT_OPTIONAL: may be left out; %CLI_ARGUMENT_MANY: as often as one likes, the last one only
 *
 * An argument of a verb.
 */
typedef struct
{
  CliArgumentForm form;
  const char *nouns;
  const char *label;
  guint flags;
} CliArgument;

#define CLI_MAX_ARGUMENTS 4

/**
 * CliVerbRun:
 * @command: the command
 * @error: why it did not work; then the exit code comes from it
 *
 * Carries a verb out. May wait.
 *
 * Returns: the exit code; does not count when @error is set
 */
typedef CliExit (*CliVerbRun) (CliCommand *command,
                               GError    **error);

/**
 * CliVerb:
 * @noun: (nullable): its noun; %NULL for the short verbs of daily work
 * @name: the verb
 * @call: (nullable): the method it calls, as `Group.Online`; the verb of several says how in its help
 * @run: what carries it out; %NULL: cli_change_run_verb() does, from @call and the contract
 * @arguments: its arguments, in order
 * @options: CLI_OPTION_* it takes
 * @question: (nullable): asked first, with the object for `%s`, where the act cannot be taken back
 * @help: a sentence
 * @examples: (nullable): command lines without `cluster`, a line each
 *
 * A verb: from this table come parsing, help, completion and the manual page.
 */
struct _CliVerb
{
  const char *noun;
  const char *name;
  const char *call;
  CliVerbRun run;
  CliArgument arguments[CLI_MAX_ARGUMENTS + 1];
  guint64 options;
  const char *question;
  const char *help;
  const char *examples;
};

/**
 * CliCommand:
 * @context: what it works with
 * @verb: the verb
 * @words: its arguments
 *
 * A command line that was understood.
 */
struct _CliCommand
{
  CliContext *context;
  const CliVerb *verb;
  char **words;
};

/**
 * CliNoun:
 * @name: the noun
 * @help: what it is about
 * @verbs: its verbs, ended by one without a name
 *
 * A chapter of the table of verbs.
 */
struct _CliNoun
{
  const char *name;
  const char *help;
  const CliVerb *verbs;
};

const CliNoun *cli_noun_find         (const CliNoun  *nouns,
                                      const char     *name,
                                      gboolean        prefix);
const CliVerb *cli_verb_find         (const CliNoun  *noun,
                                      const char     *name,
                                      gboolean        prefix);
char          *cli_verb_get_name     (const CliVerb  *self);
char          *cli_verb_get_usage    (const CliVerb  *self);
gboolean       cli_verb_check_words  (const CliVerb  *self,
                                      char          **words,
                                      GError        **error);
const CliArgument *cli_verb_get_argument (const CliVerb *self,
                                      guint           position);

G_END_DECLS
