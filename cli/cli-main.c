/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <locale.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli-change.h"
#include "cli-nouns.h"
#include "cluster-error.h"
#include "cli-call.h"
#include "cli-complete.h"
#include "cli-help.h"
#include "cli-json.h"
#include "cli-line.h"
#include "cli-man.h"

static CliExit
report (CliContext   *context,
        const GError *error)
{
  CliExit code = cli_exit_from_error (error);
  g_autofree char *clean = NULL;
  const char *remedy = cli_exit_get_remedy (code);

  if (cli_context_is_json (context))
    {
      cli_json_print_error (context, error);
      return code;
    }
  clean = cli_terminal_clean (&context->err, error->message);
  cli_terminal_print (&context->err, CLI_COLOUR_ERROR, "cluster: %s\n", clean);
  /* The messages of the command and of the service say what to do; those of others may not. */
  if (remedy != NULL && error->domain != CLI_EXIT_ERROR && error->domain != CLUSTER_ERROR)
    cli_terminal_print (&context->err, CLI_COLOUR_DIM, "%s\n", remedy);
  if (code == CLI_EXIT_NOT_PERMITTED && context->connection != NULL && context->connection->remote != NULL
      && !cluster_remote_get_can_ask (context->connection->remote))
    cli_terminal_print (&context->err, CLI_COLOUR_DIM, _("cluster-bridge is not installed on %s, so polkit could not "
                                                         "ask for a password.\n"),
                        cluster_remote_get_host (context->connection->remote));
  return code;
}

static CliExit
run_command (CliContext  *context,
             char       **words,
             GError     **error)
{
  CliCommand command = { context };
  g_autofree char *name = NULL;
  CliExit code = CLI_EXIT_USAGE;

  if (!cli_line_parse (context, words, &command, error))
    return CLI_EXIT_USAGE;
  name = cli_verb_get_name (command.verb);
  if (cli_options_check (context->options, command.verb->options, name, error))
    code = command.verb->run != NULL ? command.verb->run (&command, error) : cli_change_run_verb (&command, error);
  g_strfreev (command.words);
  return code;
}

/* `cluster VERB --help`, where the words after the verb do not matter. */
static CliExit
help (CliContext  *context,
      char       **words,
      GError     **error)
{
  const CliVerb *verb = words[0] != NULL ? cli_verb_find (context->nouns, words[0], FALSE) : NULL;
  const CliNoun *noun = words[0] != NULL && verb == NULL ? cli_noun_find (context->nouns, words[0], FALSE) : NULL;
  const char *line[] = { words[0], noun != NULL && words[0] != NULL ? words[1] : NULL, NULL };
  CliCommand command = { context, NULL, (char **) line };

  return cli_help_run (&command, error);
}

/* Names and values go over the bus, where all text is UTF-8. */
static gboolean
check_encoding (char   **words,
                GError **error)
{
  for (guint i = 0; words[i] != NULL; i++)
    if (!g_utf8_validate (words[i], -1, NULL))
      {
        g_autofree char *shown = g_utf8_make_valid (words[i], -1);

        g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not valid UTF-8. Check the encoding of your "
                                                              "terminal or script"), shown);
        return FALSE;
      }
  return TRUE;
}

static CliExit
run (CliContext  *context,
     char      ***words,
     GError     **error)
{
  gboolean parsed = check_encoding (*words, error) && cli_options_parse (context->options, words, error);

  /* Colours first: an error in the options is shown too. */
  if (!cli_terminal_init (&context->out, stdout, context->options->color, parsed ? error : NULL)
      || !cli_terminal_init (&context->err, stderr, context->options->color, NULL) || !parsed)
    return CLI_EXIT_USAGE;
  if (context->options->version)
    {
      cli_terminal_print (&context->out, CLI_COLOUR_NONE, "cluster %s\n", PACKAGE_VERSION);
      return CLI_EXIT_DONE;
    }
  if (context->options->help)
    return help (context, *words + 1, error);
  return run_command (context, *words + 1, error);
}

/* What is not for people: the completion of a shell, and the manual page when the program is built. */
static gboolean
run_hidden (CliContext  *context,
            char       **words,
            CliExit     *code)
{
  if (words[0] == NULL || words[1] == NULL)
    return FALSE;
  if (g_str_equal (words[1], "--complete"))
    {
      *code = cli_complete_run (context, words + 2);
      return TRUE;
    }
  if (g_str_equal (words[1], "--manual-page"))
    {
      cli_man_write (stdout, context->nouns);
      *code = CLI_EXIT_DONE;
      return TRUE;
    }
  return FALSE;
}

/* A script with CRLF line ends passes the carriage return as part of its last word. */
static void
drop_carriage_return (char **words)
{
  guint count = g_strv_length (words);

  if (count < 2 || !g_str_has_suffix (words[count - 1], "\r"))
    return;
  words[count - 1][strlen (words[count - 1]) - 1] = '\0';
  if (words[count - 1][0] == '\0')
    g_clear_pointer (&words[count - 1], g_free);
}

/* Output that could not be written is a failure. A reader that closed the pipe, such as head(1), needs no message. */
static CliExit
finish_output (CliContext *context,
               CliExit     code)
{
  struct pollfd output = { .fd = STDOUT_FILENO };
  int cause = fflush (stdout) != 0 ? errno : 0;
  g_autoptr(GError) error = NULL;

  if (!ferror (stdout))
    return code;
  error = g_error_new (CLI_EXIT_ERROR, CLI_EXIT_GENERAL, _("Cannot write to standard output, so the output is "
                                                           "incomplete%s%s"),
                       cause != 0 ? ": " : "", cause != 0 ? g_strerror (cause) : "");
  if (poll (&output, 1, 0) <= 0 || (output.revents & (POLLERR | POLLHUP)) == 0)
    report (context, error);
  return code == CLI_EXIT_DONE ? CLI_EXIT_GENERAL : code;
}

/* Every user can read a process's arguments, and `cluster update` may run for hours. */
static void
hide_update_command (char **argv)
{
  for (guint i = 1; argv[0] != NULL && argv[i] != NULL; i++)
    {
      char *command = g_str_has_prefix (argv[i], "--command=") ? strchr (argv[i], '=') + 1 : NULL;

      if (g_str_equal (argv[i - 1], "--command"))
        command = argv[i];
      if (command != NULL)
        memset (command, '*', strlen (command));
    }
}

int
main (int    argc,
      char **argv)
{
  static char output_buffer[64 * 1024];
  CliContext context = { cli_options_new (), cli_nouns };
  g_autoptr(GError) error = NULL;
  g_auto(GStrv) words = g_strdupv (argv);
  CliExit code;

  hide_update_command (argv);
  setlocale (LC_ALL, "");
  bindtextdomain (GETTEXT_PACKAGE, CLUSTER_LOCALE_DIR);
  bind_textdomain_codeset (GETTEXT_PACKAGE, "UTF-8");
  signal (SIGPIPE, SIG_IGN);
  /* Output that fits into a pipe is written at once, so that `grep -q` cannot close the pipe between two writes. */
  if (!isatty (STDOUT_FILENO))
    setvbuf (stdout, output_buffer, _IOFBF, sizeof output_buffer);
  cli_terminal_init (&context.out, stdout, "never", NULL);
  cli_terminal_init (&context.err, stderr, "never", NULL);
  if (!run_hidden (&context, words, &code))
    {
      drop_carriage_return (words);
      code = run (&context, &words, &error);
      if (error != NULL)
        code = report (&context, error);
    }
  code = finish_output (&context, code);
  cli_context_clear (&context);
  return code;
}
