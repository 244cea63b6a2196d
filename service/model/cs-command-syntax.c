/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-command-syntax.h"
#include "cs-health-url.h"
#include "cs-secret.h"

/* Commands that get no shell. An operator or a variable in one would silently become an ordinary argument. */

#define NAME_CHARACTERS G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_"

/* Whether an argument is a script, as in sh -c "…" or perl -ne "…". Its interpreter expands the variables.
 * The path in test -e "$FILE" is none. */
static gboolean
has_script (const char *command)
{
  g_auto (GStrv) words = NULL;
  gboolean has_shell = FALSE;

  if (!g_shell_parse_argv (command, NULL, &words, NULL))
    return FALSE;
  for (guint i = 1; words[i] != NULL; i++)
    {
      has_shell |= g_regex_match_simple ("(^|/)([a-z]*sh|su|runuser|flock)$", words[i - 1], 0, 0);
      if (g_regex_match_simple ("^-[a-z]{0,3}[ce]$", words[i], 0, 0) && words[i + 1] != NULL
          && (has_shell || !g_regex_match_simple ("^[\\w./${}-]+$", words[i + 1], 0, 0)))
        return TRUE;
    }
  return FALSE;
}

/* Returns: the length of the start of an expansion at @at, or 0. The name is left out, because it may be a secret. */
static gsize
measure_expansion (const char *at)
{
  if (at[0] == '$' && (at[1] == '(' || at[1] == '{'))
    return 2;
  return at[0] == '`' || (at[0] == '$' && (g_ascii_isalpha (at[1]) || at[1] == '_'));
}

/* Returns: the length of the unquoted operator at @at, or 0. The "&" in a URL's query is none. */
static gsize
measure_operator (const char *at, gboolean begins_word)
{
  if (at[0] == '&' && at[1] != '&' && at[1] != '>')
    return begins_word || at[1] == '\0' || g_ascii_isspace (at[1]);
  if (begins_word && at[0] == '~' && at[1 + strspn (at + 1, NAME_CHARACTERS "-")] == '/')
    return 1;
  return MIN (strspn (at, "&|;<>"), 2);
}

/* Returns: (nullable): the first piece of @command that only a shell would understand */
char *
cs_command_find_shell_syntax (const char *command)
{
  const char *start = command + strspn (command, " \t\n");
  gsize name_length = strspn (start, NAME_CHARACTERS);
  gboolean begins_word = TRUE, is_script = strchr (command, '"') != NULL && has_script (command);
  char quote = '\0';

  if (name_length > 0 && start[name_length] == '=')
    return g_strndup (start, name_length + 1);
  if (*start == '(' || (*start == '!' && start[1] == ' '))
    return g_strndup (start, 1);
  for (const char *at = start; *at != '\0'; at++)
    {
      gsize length;

      if (begins_word && *at == '#' && (at = strchr (at, '\n')) == NULL)
        break;
      length = quote == '\0' ? measure_operator (at, begins_word) : 0;
      if (length == 0 && quote != '\'' && measure_expansion (at) > 0 && (quote == '\0' || !is_script))
        length = measure_expansion (at);
      if (length > 0)
        return g_strndup (at, length);
      if (quote == '\0' && *at == '\n' && at[strspn (at, " \t\n")] != '\0')
        return g_strdup ("\\n");
      begins_word = quote == '\0' && g_ascii_isspace (*at);
      if (*at == '\\' && quote != '\'' && at[1] != '\0')
        at++;
      else if (*at == quote)
        quote = '\0';
      else if (quote == '\0' && (*at == '\'' || *at == '"'))
        quote = *at;
    }
  return NULL;
}

/* Whether all shell syntax in @command may well be meant for the program: jdbc:h2:db;MODE=x, --match=a|b, Outer$Inner,
 * <name>, ${app.home}, or the ";" that ends the arguments of find. */
gboolean
cs_command_may_be_literal (const char *command)
{
  g_autoptr (GRegex) literals =
    g_regex_new ("(?<=[^\\s|;])[|;](?=[^\\s|;])|;$|(?<=\\w)\\$(?=\\w)|<[\\w@.-]+>|\\$(?=\\{\\w+\\.)", 0, 0, NULL);
  g_autofree char *rest = g_regex_replace_literal (literals, command, -1, 0, "-", 0, NULL);
  g_autofree char *syntax = cs_command_find_shell_syntax (rest != NULL ? rest : command);

  return syntax == NULL;
}

/* Whether @value (nullable), the property @name of a resource of @type (nullable), is a command that gets no shell. */
gboolean
cs_command_is_property (CsResourceType *type, const char *name, gboolean is_private, GVariant *value)
{
  const ClusterPropertySpec *spec = is_private && type != NULL ? cs_resource_type_find_spec (type, name) : NULL;

  if (value == NULL || !g_variant_is_of_type (value, G_VARIANT_TYPE_STRING)
      || g_str_equal (g_variant_get_string (value, NULL), CS_SECRET_PLACEHOLDER))
    return FALSE;
  if (is_private)
    return spec != NULL && (spec->flags & CLUSTER_PROPERTY_COMMAND) != 0;
  for (spec = cs_resource_specs; spec->name != NULL; spec++)
    if ((spec->flags & CLUSTER_PROPERTY_COMMAND) != 0 && g_str_equal (spec->name, name))
      return !g_str_equal (name, "HealthCheck") || !cs_health_is_url (g_variant_get_string (value, NULL));
  return FALSE;
}

/* @name is the property that holds @command. */
gboolean
cs_command_check (const char *name, const char *command, GError **error)
{
  g_autofree char *syntax = cs_command_find_shell_syntax (command);

  if (syntax != NULL)
    g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT,
                 _ ("%s is run without a shell, so “%s” would not have its usual meaning. To use a shell, write: "
                    "%s=\"sh -c 'COMMAND'\". To pass the characters to the program, put them in single quotes"),
                 name, syntax, name);
  return syntax == NULL;
}
