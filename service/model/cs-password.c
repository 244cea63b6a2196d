/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-password.h"

/* Finds passwords in command lines, URLs, connection strings and mount options. docs/secrets.md lists the forms. */

#define BLANKS " \t\r\n"
#define QUOTES "\"'"
#define NAME_CHARACTERS G_CSET_A_2_Z G_CSET_a_2_z G_CSET_DIGITS "_-."
/* Looking no further ahead keeps the search linear. */
#define LOOK_AHEAD_MAX 2048

typedef struct
{
  const char *start;
  gsize length; /* 0: nothing was found */
} Span;

static const Span nothing = { "", 0 };

static Span
read_until (const char *text, const char *ends)
{
  Span span = { text, 0 };

  while (span.length < LOOK_AHEAD_MAX && strchr (ends, text[span.length]) == NULL)
    span.length++;
  return span;
}

static Span
read_value (const char *text, const char *ends)
{
  if (*text == '"' || *text == '\'')
    return read_until (text + 1, *text == '"' ? "\"" : "'");
  return read_until (text, ends);
}

/* A single character after the separator is a substitution, such as Samba's %U. */
static Span
take_after (Span span, char separator)
{
  const char *at = memchr (span.start, separator, span.length);

  return at != NULL && span.start + span.length - at > 2 ? (Span){ at + 1, span.start + span.length - at - 1 }
                                                         : nothing;
}

static gboolean
ends_with (Span name, const char *word)
{
  gsize length = strlen (word);

  return name.length >= length && g_ascii_strncasecmp (name.start + name.length - length, word, length) == 0;
}

static gboolean
equals (Span name, const char *word)
{
  return name.length == strlen (word) && ends_with (name, word);
}

static gboolean
names_password (Span name)
{
  static const char *const endings[] = { "pass",       "passwd",     "password",   "password2",
                                         "passphrase", "pwd",        "secret",     "token",
                                         "apikey",     "api_key",    "api-key",    "access_key",
                                         "access-key", "secret_key", "secret-key", "masterauth" };

  for (guint i = 0; i < G_N_ELEMENTS (endings); i++)
    if (ends_with (name, endings[i]))
      return !ends_with (name, "bypass") && !g_str_has_prefix (name.start, "--no-")
             && !g_str_has_prefix (name.start, "PWD=/");
  return FALSE;
}

/* Whether @text, which follows a colon, is a port number. */
static gboolean
is_port (const char *text)
{
  gsize digits = strspn (text, G_CSET_DIGITS);

  return digits > 0 && digits <= strlen ("65535") && strchr ("/" BLANKS QUOTES, text[digits]) != NULL;
}

/* @authority follows `://`. People leave `@`, `/` and blanks in a password unescaped. */
static Span
find_in_url (const char *authority)
{
  const char *colon = authority + read_until (authority, ":/[" BLANKS).length, *start = colon + 1, *end;

  if (*colon != ':' || is_port (start))
    return nothing;
  end = memrchr (start, '@', read_until (start, BLANKS).length);
  if (end == NULL)
    end = start + read_until (start, "/@").length;
  return *end == '@' ? (Span){ start, end - start } : nothing;
}

/* `user:password@host:port` or `user:password@tcp(host)`. Other text with `:` and `@` may name an image or a unit. */
static Span
find_without_scheme (const char *start)
{
  const char *at = memrchr (start, '@', read_until (start, "/" BLANKS).length);
  const char *after_host = at != NULL ? at + 1 + read_until (at + 1, ":(/" BLANKS).length : "";

  return *after_host == '(' || (*after_host == ':' && is_port (after_host + 1)) ? (Span){ start, at - start } : nothing;
}

/* The value in `name=value`, `name = value`, `"name": value` or `--name value`. */
static Span
read_value_of (Span name)
{
  const char *end = name.start + name.length, *next = end + strspn (end, " \t");

  if (*end == '=')
    return read_value (end + 1, end[1] == ';' || end[1] == '&' ? "," BLANKS : ",;&" BLANKS);
  if (*next == '=' || g_str_has_prefix (end, "\":"))
    {
      next += *next == '=' ? 1 : 2;
      return read_value (next + strspn (next, " \t"), ",;" BLANKS);
    }
  return *name.start == '-' && next != end && *next != '-' ? read_value (next, BLANKS) : nothing;
}

/* Short options mean a password only to some programs. @program is the last of these that the text has named. */
static Span
find_after (Span name, Span program)
{
  const char *end = name.start + name.length;

  if (*end == ':')
    return g_str_has_prefix (end, "://") ? find_in_url (end + strlen ("://")) : find_without_scheme (end + 1);
  if (names_password (name)
      || ((equals (program, "redis-cli") || equals (program, "valkey-cli")) && equals (name, "-a")))
    return read_value_of (name);
  if (ends_with (name, "user") || ends_with (name, "username") || equals (name, "-u"))
    return take_after (read_value_of (name), equals (program, "curl") ? ':' : '%');
  if (equals (name, "Bearer") && *end == ' ')
    return read_until (end + 1, BLANKS QUOTES);
  if (*program.start == 'm' && g_str_has_prefix (name.start, "-p"))
    return read_value (name.start + strlen ("-p"), BLANKS);
  return nothing;
}

static gboolean
follows (const char *text, Span name, const char *word)
{
  return ends_with ((Span){ text, name.start - text }, word);
}

/* The forms that only output has: `password: value`, `'password': 'value'`, SQL, and HTTP's basic authentication.
 * Parsers call any word a token, and a sentence after a colon is an error message. */
static Span
find_printed (const char *text, Span name)
{
  const char *end = name.start + name.length;
  gboolean is_password =
    names_password (name) && !ends_with (name, "token") && !ends_with (name, "secret") && !follows (text, name, "/");
  Span value;

  if (equals (name, "Basic") && *end == ' ' && follows (text, name, "Authorization: "))
    return read_until (end + 1, BLANKS QUOTES);
  if (g_str_has_prefix (end, "': ") && names_password (name))
    return read_value (end + strlen ("': "), ",}" BLANKS);
  if (g_str_has_prefix (end, " '") || g_str_has_prefix (end, " \""))
    return is_password || follows (text, name, "IDENTIFIED ") ? read_value (end + 1, "") : nothing;
  if (!is_password || !g_str_has_prefix (end, ": ") || follows (text, name, "(using "))
    return nothing;
  value = read_value (end + strlen (": "), ",}" BLANKS);
  return value.start[value.length] != ' ' ? value : nothing;
}

typedef struct
{
  const char *text;
  gboolean is_output;
  const char *at;
  Span program;
} Search;

static gboolean
find_next (Search *self, Span *password)
{
  static const char *const programs[] = { "curl",       "mariadb",   "mariadb-admin", "mysql",
                                          "mysqladmin", "redis-cli", "valkey-cli" };

  while (*(self->at += strcspn (self->at, NAME_CHARACTERS)) != '\0')
    {
      Span name = { self->at, strspn (self->at, NAME_CHARACTERS) };

      *password = find_after (name, self->program);
      if (password->length == 0 && self->is_output)
        *password = find_printed (self->text, name);
      if (password->length >= LOOK_AHEAD_MAX && self->is_output)
        password->length = strcspn (password->start, "\n");
      else if (password->length > 0 && self->is_output)
        password->length = MIN (password->length, read_until (password->start, "\n").length);
      for (guint i = 0; i < G_N_ELEMENTS (programs); i++)
        if (equals (name, programs[i]))
          self->program = name;
      self->at = password->length > 0 ? password->start + password->length : self->at + name.length;
      if (password->length > 0)
        return TRUE;
    }
  return FALSE;
}

/* The cluster's own messages show these in place of a password. */
static gboolean
is_placeholder (Span value)
{
  return g_str_has_prefix (value.start, "(secret)") || g_str_has_prefix (value.start, "secret:")
         || g_str_has_prefix (value.start, "@FILE") || equals (value, "?") || equals (value, "?'");
}

/* Returns: whether @text contains a password. A copy of each is added to @found (nullable). */
gboolean
cs_password_find (const char *text, GPtrArray *found)
{
  Search search = { text, FALSE, text, nothing };
  gboolean has_any = FALSE;

  for (Span password; find_next (&search, &password); has_any = TRUE)
    if (found != NULL)
      g_ptr_array_add (found, g_utf8_make_valid (password.start, (gssize) password.length));
  return has_any;
}

/* Sets the bytes of @covered to TRUE where @output, which a program has printed, has a password. */
void
cs_password_cover (const char *output, char *covered)
{
  Search search = { output, TRUE, output, nothing };

  for (Span password; find_next (&search, &password);)
    {
      /* The limit of the search can fall inside a UTF-8 character. */
      while ((password.start[password.length] & 0xc0) == 0x80)
        password.length++;
      if (!is_placeholder (password))
        memset (covered + (password.start - output), TRUE, password.length);
    }
}
