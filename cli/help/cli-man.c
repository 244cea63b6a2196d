/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib.h>
#include <string.h>

#include "cli-man.h"
#include "cli-verb.h"

/* What no table has. The page is in English: `help` is what is translated. */
static const char head[] =
  ".\\\" SPDX-License-Identifier: GPL-2.0-or-later\n"
  ".TH CLUSTER 1 \"\" \"Cluster Server " PACKAGE_VERSION "\" \"User Commands\"\n"
  ".SH NAME\n"
  "cluster \\- manage a high\\-availability cluster\n"
  ".SH EXAMPLES\n"
  ".nf\n"
  "cluster status\n"
  "cluster online SQL\n"
  "cluster move SQL C \\-\\-plan\n"
  "cluster \\-H anna@fin\\-a status\n"
  ".fi\n"
  ".PP\n"
  "For more examples, see\n.BR cluster\\-examples (7).\n"
  ".SH SYNOPSIS\n"
  ".B cluster\n"
  "[\\fINOUN\\fR] \\fIVERB\\fR [\\fINAME\\fR...] [\\fIPROPERTY\\fR=\\fIVALUE\\fR...] [\\fIOPTION\\fR...]\n"
  ".SH DESCRIPTION\n"
  "Cluster Server is a high\\-availability cluster manager. It restarts failed applications and fails them over to other nodes.\n"
  ".PP\n"
  "\\fBcluster\\fR connects to the local cluster service over D-Bus. You can manage the whole cluster from any node.\n"
  "With \\fB\\-H\\fR or \\fB\\-C\\fR, it connects to another machine through\n.BR ssh (1)\n"
  "and has the permissions of the remote user. If polkit requires a password, you are prompted locally.\n"
  ".PP\n"
  "Without arguments, it shows the status. On a terminal, nouns and verbs can be abbreviated. In scripts they cannot.\n"
  ".PP\n"
  "Refer to an object by its name, its ID, or its kind and name: \\fIgroup/SQL\\fR.\n"
  "The common commands also accept the kind and name as two words: \\fIpause node B\\fR.\n"
  ".PP\n"
  "Property names ignore case and dashes, and the unit is optional: FailoverPeriodMs and failover\\-period are the same.\n"
  "Write durations as 10s, 5min, 1h 30min, 250ms or never, booleans as yes or no, lists with commas, and hours as 22\\-6.\n"
  "\\fINAME\\fR= restores the default.\n"
  ".PP\n"
  "Secrets are not accepted on the command line.\n"
  "\\fINAME\\fR=@\\fIFILE\\fR reads a secret from a file, \\fINAME\\fR=\\- reads standard input, and \\fINAME\\fR=? prompts for it.\n"
  "Empty input is an error. \\fINAME\\fR=secret:\\fIFILE\\fR makes each node read /etc/cluster/secrets.d/\\fIFILE\\fR.\n"
  ".PP\n"
  "Unless you give \\-\\-no\\-wait, a command waits for its operation to finish, for up to 10 seconds past the operation's deadline.\n"
  "Ctrl-C stops the wait but does not cancel the operation.\n";

static const char tail[] =
  ".SH ENVIRONMENT\n"
  ".TP\n.B CLUSTER_BUS_ADDRESS\nD-Bus address to use instead of the system bus.\n"
  ".TP\n.B CLUSTER_CONNECTION\nName of a saved connection, as with \\-C.\n"
  ".TP\n.B CLUSTER_COMPLETION_MS\nTime limit for shell completion, in milliseconds. The default is 150, or 1000 over ssh.\n"
  ".TP\n.B SSH_ASKPASS\nProgram that shows ssh and polkit prompts; see ssh(1).\n"
  ".TP\n.B CLUSTER_DEMO_PROGRAM\nProgram that \\-\\-demo starts instead of the installed cluster\\-demo.\n"
  ".TP\n.B NO_COLOR\nDisables color.\n"
  ".SH FILES\n.TP\n.I ~/.config/cluster/connections.conf\nThe saved connections.\n"
  ".SH SEE ALSO\n"
  ".BR cluster\\-examples (7),\n.BR cluster\\-json (5),\n.BR cluster\\-demo (8),\n.BR busctl (1)\n";

/* Text in which nothing is a request or escape of roff. */
static char *
escape (const char *text)
{
  GString *escaped = g_string_new (*text == '.' || *text == '\'' ? "\\&" : NULL);

  for (const char *p = text; *p != '\0'; p = g_utf8_next_char (p))
    {
      if (*p == '\\')
        g_string_append (escaped, "\\e");
      else if (*p == '-')
        g_string_append (escaped, "\\-");
      else if (*p == '\'')
        g_string_append (escaped, "\\(aq");
      else if (g_utf8_get_char (p) > 127)
        g_string_append_printf (escaped, "\\[u%04X]", g_utf8_get_char (p));
      else
        g_string_append_c (escaped, *p);
    }
  return g_string_free (escaped, FALSE);
}

static void
write_options (FILE    *file,
               guint64  bits)
{
  g_autoptr(GArray) options = cli_options_list (bits);

  for (guint i = 0; i < options->len; i++)
    {
      const CliOptionHelp *option = &g_array_index (options, CliOptionHelp, i);
      g_autofree char *name = escape (option->name);
      g_autofree char *argument = option->argument != NULL ? escape (option->argument) : NULL;
      g_autofree char *help = escape (option->help);

      fprintf (file, ".TP\n\\fB%s\\fR%s%s\n%s.\n", name, argument == NULL || *option->argument == '[' ? "" : "=",
               argument != NULL ? argument : "", help);
    }
}

static void
write_verb (FILE          *file,
            const CliVerb *verb)
{
  g_autofree char *usage = cli_verb_get_usage (verb), *escaped = escape (usage), *help = escape (verb->help);
  g_autoptr(GArray) options = NULL;
  g_auto(GStrv) examples = g_strsplit (verb->examples != NULL ? verb->examples : "", "\n", -1);
  guint64 own = verb->options & ~CLI_OPTIONS_CHANGE & ~CLI_OPTION_NAME_NEEDED;

  fprintf (file, ".TP\n.B %s\n%s\n", escaped, help);
  if (own != 0)
    {
      options = cli_options_list (own);
      fprintf (file, "Options:");
      for (guint i = 0; i < options->len; i++)
        {
          g_autofree char *name = escape (g_array_index (options, CliOptionHelp, i).name);

          fprintf (file, "%s \\fB%s\\fR", i > 0 ? "," : "", name);
        }
      fprintf (file, ".\n");
    }
  if ((verb->options & CLI_OPTION_PLAN) != 0)
    fprintf (file, "Also accepts the change options.\n");
  fprintf (file, ".nf\n");
  for (guint i = 0; examples[i] != NULL; i++)
    {
      g_autofree char *example = escape (examples[i]);

      fprintf (file, "    cluster %s\n", example);
    }
  fprintf (file, ".fi\n");
}

/**
 * cli_man_write:
 * @file: where to
 *
 * Writes the manual page cluster(1) from the tables of verbs, options and exit codes.
 */
void
cli_man_write (FILE          *file,
               const CliNoun *nouns)
{
  fputs (head, file);
  fputs (".SH GLOBAL OPTIONS\n", file);
  write_options (file, 0);
  fputs (".SH CHANGE OPTIONS\n", file);
  write_options (file, CLI_OPTIONS_CHANGE);
  fputs (".SH OTHER OPTIONS\n", file);
  write_options (file, ~CLI_OPTIONS_CHANGE);
  for (const CliNoun *noun = nouns; noun->verbs != NULL; noun++)
    {
      if (noun->name == NULL)
        fputs (".SH COMMON COMMANDS\n", file);
      else
        {
          g_autofree char *name = g_ascii_strup (noun->name, -1), *help = escape (noun->help);

          fprintf (file, ".SH %s\n%s.\n", name, help);
        }
      for (const CliVerb *verb = noun->verbs; verb->name != NULL; verb++)
        write_verb (file, verb);
    }
  fputs (".SH EXIT STATUS\n", file);
  for (guint i = 0; i < CLI_N_EXITS; i++)
    {
      g_autofree char *text = escape (cli_exit_get_description (i));

      fprintf (file, ".TP\n.B %u\n%s.\n", i, text);
    }
  fputs (".PP\nWarnings do not affect the exit status unless you give \\-\\-strict. \\fBcheck\\fR uses the exit codes of monitoring plugins,\n"
         "and \\fBconfig diff\\fR exits with 1 when there is a difference.\n", file);
  fputs (tail, file);
}
