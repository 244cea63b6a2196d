/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cluster-line.h"
#include "cluster-spelling.h"
#include "cs-config-syntax.h"

/* The lexical level of configuration format 2: headers, lines, quotes and comments. It knows no objects or properties.
 */

#define BLANKS " \t"
#define WORD G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_-"

/* Each escape letter is followed by the character that it stands for. */
static const char escapes[] = "n\nt\tr\r\"\"\\\\";

static void
free_entry (gpointer data)
{
  CsConfigEntry *entry = data;

  g_free (entry->name);
  g_free (entry->member);
  g_free (entry->type);
  g_free (entry->text);
  g_free (entry);
}

static void
free_section (gpointer data)
{
  CsConfigSection *section = data;

  g_free (section->kind);
  g_free (section->name);
  g_ptr_array_unref (section->entries);
  g_free (section);
}

static CsConfigSection *
add_section (GPtrArray *sections, guint line)
{
  CsConfigSection *section = g_new0 (CsConfigSection, 1);

  section->line = line;
  section->entries = g_ptr_array_new_with_free_func (free_entry);
  g_ptr_array_add (sections, section);
  return section;
}

/* Reads the escape sequence after a backslash, and returns its length; 0 if it is not valid. */
static gsize
append_escaped (GString *value, const char *at)
{
  g_autofree char *digits = g_strndup (at + 1, 4);
  guint64 code = 0;

  for (const char *escape = escapes; *escape != '\0'; escape += 2)
    if (*escape == *at)
      {
        g_string_append_c (value, escape[1]);
        return 1;
      }
  if (*at != 'u' || strspn (digits, "0123456789abcdefABCDEF") != 4
      || !g_ascii_string_to_unsigned (digits, 16, 1, 0xffff, &code, NULL) || !g_unichar_validate ((gunichar) code))
    return 0;
  g_string_append_unichar (value, (gunichar) code);
  return 1 + strlen (digits);
}

static char *
unquote (const char *open, const char *close, GError **error)
{
  g_autoptr (GString) value = g_string_new (NULL);

  for (const char *p = open + 1; p < close; p++)
    {
      gsize length = 0;

      if (*p != '\\' || *open == '\'')
        g_string_append_c (value, *p);
      else if ((length = append_escaped (value, p + 1)) == 0)
        {
          cs_config_syntax_refuse (
            error,
            _ (
              "a backslash in double quotes starts an unknown escape sequence. Write \\\\ for a backslash, or use single quotes"));
          return NULL;
        }
      p += length;
    }
  return g_string_free (g_steal_pointer (&value), FALSE);
}

/* Trims @text, and removes the quotes if they enclose all of it. */
static char *
read_string (const char *text, gboolean *is_quoted, GError **error)
{
  g_autofree char *trimmed = cluster_spelling_trim (text);
  const char *close = cluster_line_find_closing_quote (trimmed);

  *is_quoted = close != NULL && close[1] == '\0';
  return *is_quoted ? unquote (trimmed, close, error) : g_steal_pointer (&trimmed);
}

static gboolean
read_member (CsConfigEntry *entry, char **at, GError **error)
{
  const char *close = cluster_line_find_closing_quote (*at);
  gsize length = close != NULL ? (gsize) (close + 1 - *at) : strcspn (*at, BLANKS ":=");

  if (length == 0)
    return cs_config_syntax_refuse (error, _ ("a name is missing after “%s.”"), entry->name);
  entry->member = close != NULL ? unquote (*at, close, error) : g_strndup (*at, length);
  *at += length;
  return entry->member != NULL;
}

static char *
read_up_to (char **at, const char *ends)
{
  g_autofree char *word = g_strndup (*at, strcspn (*at, ends));

  *at += strlen (word);
  return cluster_spelling_trim (word);
}

static gboolean
read_entry (CsConfigEntry *entry, char *at, GError **error)
{
  entry->name = read_up_to (&at, ".:=");
  if (*at == '.')
    {
      at++;
      if (!read_member (entry, &at, error))
        return FALSE;
    }
  at += strspn (at, BLANKS);
  if (*at == ':')
    {
      at++;
      entry->type = read_up_to (&at, "=");
    }
  /* In a line such as "passwd: abc==", a part of the value stands where a type or name belongs. No error may quote it.
   */
  if (*at != '=' || *entry->name == '\0' || (entry->type != NULL && !g_variant_type_string_is_valid (entry->type))
      || (at[1] == '=' && strpbrk (entry->name, BLANKS) != NULL))
    return cs_config_syntax_refuse (error, _ ("expected a [section], “name = value” or a # comment"));
  cluster_line_remove_comment (at + 1);
  entry->text = read_string (at + 1, &entry->is_quoted, error);
  if (entry->text == NULL)
    return FALSE;
  if (*entry->text == '\0' && !entry->is_quoted)
    g_clear_pointer (&entry->text, g_free);
  return TRUE;
}

static gboolean
read_header (CsConfigSection *section, char *line, GError **error)
{
  cluster_line_remove_comment (line);
  if (!g_str_has_suffix (g_strchomp (line), "]"))
    return cs_config_syntax_refuse (error, _ ("a section header must end with “]”"));
  line[strlen (line) - 1] = '\0';
  return cs_config_syntax_parse_header (line + 1, &section->kind, &section->name, error);
}

static gboolean
read_line (GPtrArray *sections, guint number, const char *text, GError **error)
{
  g_autofree char *line = cluster_spelling_trim (text);
  CsConfigSection *section = sections->pdata[sections->len - 1];
  CsConfigEntry *entry;

  if (*line == '\0' || *line == '#' || *line == ';')
    return TRUE;
  if (*line == '[')
    return read_header (add_section (sections, number), line, error);
  entry = g_new0 (CsConfigEntry, 1);
  entry->line = number;
  g_ptr_array_add (section->entries, entry);
  return read_entry (entry, line, error);
}

static void
append_quoted (GString *text, const char *value)
{
  g_string_append_c (text, '"');
  for (const char *p = value; *p != '\0'; p = g_utf8_next_char (p))
    {
      gunichar c = g_utf8_get_char (p);
      const char *escape = escapes;

      while (*escape != '\0' && escape[1] != *p)
        escape += 2;
      if (*escape != '\0')
        g_string_append_printf (text, "\\%c", *escape);
      else if (g_unichar_iscntrl (c))
        g_string_append_printf (text, "\\u%04x", c);
      else
        g_string_append_unichar (text, c);
    }
  g_string_append_c (text, '"');
}

static gboolean
needs_quotes (const char *value)
{
  g_autofree char *trimmed = cluster_spelling_trim (value);

  for (const char *p = value; *p != '\0'; p = g_utf8_next_char (p))
    if (g_unichar_iscntrl (g_utf8_get_char (p)) || (*p == '#' && (p == value || p[-1] == ' ')))
      return TRUE;
  return *value == '\0' || *value == '"' || *value == '\'' || !g_str_equal (trimmed, value);
}

/**
 * cs_config_syntax_parse:
 * @text: UTF-8 with LF line ends
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT, with the line
 *
 * Returns: (transfer full) (nullable) (element-type CsConfigSection): the lines before the first header, then each
 * section
 */
GPtrArray *
cs_config_syntax_parse (const char *text, GError **error)
{
  g_autoptr (GPtrArray) sections = g_ptr_array_new_with_free_func (free_section);
  guint number = 1;

  add_section (sections, number);
  for (const char *start = text; *start != '\0'; number++)
    {
      const char *end = strchrnul (start, '\n');
      g_autofree char *line = g_strndup (start, end - start);

      if (!read_line (sections, number, line, error))
        {
          cs_config_syntax_locate_error (number, error);
          return NULL;
        }
      start = *end != '\0' ? end + 1 : end;
    }
  return g_steal_pointer (&sections);
}

/**
 * cs_config_syntax_parse_header:
 * @text: `KIND NAME`, without brackets
 * @kind: (out): the first word; set even on failure
 * @name: (out): the rest, without quotes
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT
 *
 * Returns: whether the name is valid text
 */
gboolean
cs_config_syntax_parse_header (const char *text, char **kind, char **name, GError **error)
{
  const char *start = text + strspn (text, BLANKS);
  gboolean is_quoted;

  *kind = g_strndup (start, strcspn (start, BLANKS));
  *name = read_string (start + strlen (*kind), &is_quoted, error);
  return *name != NULL;
}

/**
 * cs_config_syntax_append_value:
 * @text: the output
 * @value: a value, or the name in a header
 *
 * Appends @value, in quotes if it would otherwise be read differently.
 */
void
cs_config_syntax_append_value (GString *text, const char *value)
{
  if (needs_quotes (value))
    append_quoted (text, value);
  else
    g_string_append (text, value);
}

/**
 * cs_config_syntax_append_member:
 * @text: the output
 * @member: the key of a dictionary entry or private property
 *
 * Appends a dot and @member, in quotes if necessary.
 */
void
cs_config_syntax_append_member (GString *text, const char *member)
{
  g_string_append_c (text, '.');
  if (*member != '\0' && member[strspn (member, WORD ".")] == '\0')
    g_string_append (text, member);
  else
    append_quoted (text, member);
}

/**
 * cs_config_syntax_is_word:
 * @text: the name of a property
 *
 * Returns: whether it can start a line
 */
gboolean
cs_config_syntax_is_word (const char *text)
{
  return *text != '\0' && text[strspn (text, WORD)] == '\0';
}

/**
 * cs_config_syntax_locate_error:
 * @line: a line of the file
 * @error: (nullable): an error that is set
 *
 * Adds the line to the message, and says that nothing was changed.
 *
 * Returns: %FALSE
 */
gboolean
cs_config_syntax_locate_error (guint line, GError **error)
{
  g_autofree char *cause = NULL;

  if (error == NULL || *error == NULL)
    return FALSE;
  cause = (*error)->message;
  (*error)->message =
    g_strdup_printf (g_str_has_suffix (cause, "?") ? _ ("Line %u of the configuration: %s Nothing was changed")
                                                   : _ ("Line %u of the configuration: %s. Nothing was changed"),
                     line, cause);
  return FALSE;
}

/**
 * cs_config_syntax_refuse:
 * @error: set to %CLUSTER_ERROR_INVALID_ARGUMENT
 * @format: the cause, without the line
 *
 * Returns: %FALSE
 */
gboolean
cs_config_syntax_refuse (GError **error, const char *format, ...)
{
  va_list arguments;

  va_start (arguments, format);
  g_propagate_error (error, g_error_new_valist (CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, format, arguments));
  va_end (arguments);
  return FALSE;
}
