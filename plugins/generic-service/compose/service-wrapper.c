/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gstdio.h>

#include "service-wrapper.h"

/* Finds `compose up` in a command, or in the shell scripts that it runs. Nothing is executed, so that it also works on
 * a standby. Where only running the script could tell, there is no result. */

#define UNKNOWN "\001"
#define SCRIPT_SIZE_MAX 65536
#define SCRIPTS_MAX 8
#define SHELL "(ba|da)?sh"
#define OWN_PATH "\"?\\$\\{?(0|BASH_SOURCE(\\[0\\])?)\\}?\"?"
#define OWN_DIRECTORY "CLUSTER_SCRIPT_DIRECTORY"

typedef struct
{
  char *directory;
  char **environment; /* also has the shell's variables and arguments */
} Shell;

typedef struct
{
  guint n_scripts;
  int branches; /* the number of enclosing `if` and `case` */
  gboolean is_lost;
  char **command; /* (nullable) */
  guint verb;
  Shell found; /* at @command */
} Search;

static void follow_command (Search *search, Shell *shell, char **argv);

static gboolean
matches (const char *text, const char *pattern)
{
  return text != NULL && g_regex_match_simple (pattern, text, G_REGEX_RAW, 0);
}

static Shell
shell_copy (const Shell *shell)
{
  return (Shell){ g_strdup (shell->directory), g_strdupv (shell->environment) };
}

static void
shell_clear (Shell *shell)
{
  g_free (shell->directory);
  g_strfreev (shell->environment);
}

static void
shell_set (Shell *shell, const char *name, const char *value)
{
  shell->environment = g_environ_setenv (shell->environment, name, value, TRUE);
}

/* Consumes @text. */
static char *
replace (char *text, const char *pattern, const char *replacement)
{
  g_autoptr (GRegex) regex = g_regex_new (pattern, G_REGEX_RAW, 0, NULL);
  g_autofree char *old = text;
  char *result = g_regex_replace (regex, old, -1, 0, replacement, 0, NULL);

  return result != NULL ? result : g_strdup ("");
}

static gboolean
expand_cb (const GMatchInfo *match, GString *result, gpointer environment)
{
  g_autofree char *name = g_match_info_fetch (match, 1), *fallback = g_match_info_fetch (match, 2);
  const char *value = g_environ_getenv (environment, name);

  if ((value == NULL || *value == '\0') && fallback != NULL && *fallback != '\0')
    value = fallback;
  g_string_append (result, value != NULL && result->len < SCRIPT_SIZE_MAX ? value : UNKNOWN);
  return FALSE;
}

static char *
expand (const char *text, char **environment)
{
  g_autoptr (GRegex) variable = g_regex_new ("\\$(?|(\\w+|@)|\\{(\\w+)(?::?-([^}$]*))?\\})", G_REGEX_RAW, 0, NULL);
  char *result = g_regex_replace_eval (variable, text, -1, 0, 0, expand_cb, environment, NULL);

  return result != NULL ? g_strdelimit (result, "$", *UNKNOWN) : g_strdup (UNKNOWN);
}

static void
follow_text (Search *search, Shell *shell, const char *script)
{
  g_autoptr (GRegex) command =
    g_regex_new ("#.*|(?:'[^']*'|\"(?:\\\\.|[^\"\\\\])*+\"|\\\\.|[^;&|\n'\"#]|(?<=\\S)#)++", G_REGEX_RAW, 0, NULL);
  g_autofree char *text = replace (g_strdup (script), "\\\\\n|(?m)^\\h*#.*", "");
  g_autoptr (GMatchInfo) match = NULL;

  text = replace (text, "\\$\\((readlink -f|realpath) (-- )?" OWN_PATH "\\)", "$0");
  text = replace (text, "\\$\\( *dirname (-- )?" OWN_PATH " *\\)|\\$\\{0%/\\*\\}", "${" OWN_DIRECTORY "}");
  text = replace (text, "\\$\\( *cd (?:-- )?\"?([^\" ;]+)\"?[^()]* pwd( -P)? *\\)", "\\1");
  text = replace (text, "\\$(\\((?:[^()]++|(?1))*\\))|`[^`]*`", UNKNOWN);
  text = replace (text, "\"\\$@\"", "$@");
  for (g_regex_match (command, text, 0, &match); g_match_info_matches (match); g_match_info_next (match, NULL))
    {
      g_autofree char *line = g_match_info_fetch (match, 0), *expanded = expand (line, shell->environment);
      g_auto (GStrv) argv = NULL;

      if (g_shell_parse_argv (expanded, NULL, &argv, NULL))
        follow_command (search, shell, argv);
    }
}

static char *
read_script (Search *search, const char *path)
{
  char *text = NULL;
  GStatBuf info;

  if (search->n_scripts++ < SCRIPTS_MAX && g_stat (path, &info) == 0 && S_ISREG (info.st_mode)
      && info.st_size <= SCRIPT_SIZE_MAX)
    g_file_get_contents (path, &text, NULL, NULL);
  return text;
}

/* Follows `SCRIPT…`, `sh SCRIPT…` and `sh -c TEXT`. */
static void
follow_program (Search *search, const Shell *parent, char **argv)
{
  gboolean is_shell = matches (argv[0], "(^|/)" SHELL "$"), is_inline = FALSE;
  g_autofree char *path = NULL, *text = NULL, *directory = NULL, *arguments = NULL;
  Shell shell;

  for (argv += is_shell; is_shell && matches (argv[0], "^-"); argv++)
    is_inline |= matches (argv[0], "^-\\w*c");
  if (argv[0] == NULL || (!is_shell && strchr (argv[0], '/') == NULL))
    return;
  path = g_canonicalize_filename (argv[0], parent->directory);
  text = is_inline && search->n_scripts++ < SCRIPTS_MAX ? g_strdup (argv[0]) : read_script (search, path);
  if (text == NULL || (!is_shell && !matches (text, "^#!.*[/ ]" SHELL "\\s")))
    return;
  shell = shell_copy (parent);
  directory = g_path_get_dirname (path);
  arguments = g_strjoinv (" ", argv + 1);
  shell_set (&shell, OWN_DIRECTORY, directory);
  shell_set (&shell, "@", arguments);
  for (guint i = 1; i <= 9; i++)
    shell_set (&shell, (char[]){ (char) ('0' + i), '\0' }, i < g_strv_length (argv) ? argv[i] : "");
  follow_text (search, &shell, text);
  shell_clear (&shell);
}

/* The caller runs the words before the verb, so they must be Compose itself. Returns whether they are. */
static gboolean
follow_compose (Search *search, const Shell *shell, char **argv)
{
  guint verb = 1;

  if (!matches (argv[0], "(^|/)(docker|podman)-compose$")
      && !(matches (argv[0], "(^|/)(docker|podman)$") && g_strv_contains ((const char *const *) argv, "compose")))
    return FALSE;
  while (argv[verb] != NULL && !matches (argv[verb], "^(up|start|run|exec)$"))
    verb++;
  if (!matches (argv[verb], "^(up|start)$"))
    return TRUE;
  for (guint i = 0; i < verb; i++)
    search->is_lost |=
      matches (argv[i], UNKNOWN)
      || (search->command != NULL && (verb != search->verb || !g_str_equal (argv[i], search->command[i])));
  search->is_lost |= matches (shell->directory, UNKNOWN)
                     || (search->command != NULL && !g_str_equal (shell->directory, search->found.directory));
  g_strfreev (search->command);
  shell_clear (&search->found);
  search->command = g_strdupv (argv);
  search->verb = verb;
  search->found = shell_copy (shell);
  return TRUE;
}

static void
assign (Search *search, Shell *shell, const char *word, gboolean is_exported)
{
  g_auto (GStrv) sides = g_strsplit (word, "=", 2);
  const char *old = g_environ_getenv (shell->environment, sides[0]);
  const char *value = search->branches > 0 && old != NULL && !g_str_equal (old, sides[1]) ? UNKNOWN : sides[1];

  search->is_lost |= is_exported && search->command == NULL && matches (value, UNKNOWN);
  shell_set (shell, sides[0], value);
}

static void
follow_command (Search *search, Shell *shell, char **argv)
{
  gboolean is_exported = !matches (argv[0], "^(local|readonly)$") && g_strv_length (argv) > 1;

  search->branches += matches (argv[0], "^(if|case)$") - matches (argv[0], "^(fi|esac)$");
  for (; matches (argv[0], "^\\w+=|^(if|then|else|exec|export|local|readonly|(/usr/bin/)?env|[!{]|\\S*\\))$"); argv++)
    if (matches (argv[0], "^\\w+="))
      assign (search, shell, argv[0], is_exported);
  if (matches (argv[0], "^(cd|pushd)$") && argv[1] != NULL)
    {
      g_autofree char *old = shell->directory;
      const char *target = g_str_equal (argv[1], "--") && argv[2] != NULL ? argv[2] : argv[1];

      shell->directory = g_canonicalize_filename (matches (target, "^[-~]|" UNKNOWN) ? UNKNOWN : target, old);
      shell_set (shell, "PWD", shell->directory);
    }
  else if (matches (argv[0], "^(\\.|source)$") && argv[1] != NULL)
    {
      g_autofree char *path = g_canonicalize_filename (argv[1], shell->directory), *text = read_script (search, path);

      follow_text (search, shell, text != NULL ? text : "");
    }
  else if (matches (argv[0], "^for$") && matches (argv[1], "^\\w+$"))
    shell_set (shell, argv[1], UNKNOWN);
  else if (matches (argv[0], "^shift$"))
    shell_set (shell, "@", UNKNOWN);
  else if (argv[0] != NULL && !follow_compose (search, shell, argv))
    follow_program (search, shell, argv);
}

/* Whether @argv may run Compose. This spares most units the questions about their environment. */
gboolean
service_wrapper_is_candidate (char **argv)
{
  g_autofree char *text = matches (argv[0], "^/") ? read_script (&(Search){ 0 }, argv[0]) : NULL;

  return matches (argv[0], "(^|/)(" SHELL "|env|(docker|podman)(-compose)?)$") || matches (text, "^#!");
}

/* @argv is from ExecStart=. Returns: (nullable): the Compose command that it runs, whose word @verb is `up` or `start`.
 * @directory and @environment are then replaced by those of that command. */
char **
service_wrapper_find_compose (char **argv, char **directory, char ***environment, guint *verb)
{
  Shell given = { *directory, *environment }, shell = shell_copy (&given);
  g_auto (GStrv) words = g_new0 (char *, g_strv_length (argv) + 1);
  Search search = { 0 };

  for (guint i = 0; argv[i] != NULL; i++)
    words[i] = i > 0 && matches (argv[i - 1], "^-\\w*c$") ? g_strdup (argv[i]) : expand (argv[i], *environment);
  shell_set (&shell, "PWD", shell.directory);
  follow_command (&search, &shell, words);
  shell_clear (&shell);
  if (search.command == NULL || search.is_lost)
    {
      g_strfreev (search.command);
      shell_clear (&search.found);
      return NULL;
    }
  shell_clear (&given);
  *directory = search.found.directory;
  *environment = search.found.environment;
  *verb = search.verb;
  return search.command;
}
