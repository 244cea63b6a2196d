/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <stdio.h>
#include <string.h>
#include <termios.h>
#include <unistd.h>

#include "cli-exit.h"
#include "cli-time.h"
#include "cli-value.h"
#include "cluster-secret.h"

#define SECRET_MAX_BYTES (64 * 1024)

static const char *const moments[] = { "Started", "Deadline", "MaintenanceUntil", "time", "since", "until", "last",
                                       NULL };

static const struct
{
  const char *word;
  gboolean value;
} booleans[] = {
  { "yes", TRUE }, { "true", TRUE }, { "on", TRUE }, { "1", TRUE },
  { "no", FALSE }, { "false", FALSE }, { "off", FALSE }, { "0", FALSE },
};

/* The length of the unit in microseconds when a property counts time, else 0. */
static gint64
get_time_unit (const char *name,
               const char *unit)
{
  if (unit == NULL || *unit == '\0')
    return g_str_has_suffix (name, "Ms") || g_str_has_suffix (name, "-ms") ? 1000 : g_str_has_suffix (name,
                                                                                                      "Us") ? 1 : 0;
  if (g_str_equal (unit, "ms") || g_str_equal (unit, "milliseconds"))
    return 1000;
  if (g_str_equal (unit, "s") || g_str_equal (unit, "seconds"))
    return G_USEC_PER_SEC;
  return 0;
}

static GVariant *
parse_boolean (const char  *name,
               const char  *text,
               GError     **error)
{
  for (guint i = 0; i < G_N_ELEMENTS (booleans); i++)
    if (g_ascii_strcasecmp (text, booleans[i].word) == 0)
      return g_variant_new_boolean (booleans[i].value);
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s is yes or no, not “%s”"), name, text);
  return NULL;
}

static GVariant *
parse_number (const char  *name,
              const char  *type,
              gint64       unit_us,
              const char  *text,
              GError     **error)
{
  g_autofree char *digits = NULL;
  gint64 duration_us;

  if (g_str_equal (text, "never") && (*type == 'u' || *type == 't'))
    return *type == 'u' ? g_variant_new_uint32 (G_MAXUINT32) : g_variant_new_uint64 (G_MAXUINT64);
  if (unit_us != 0)
    {
      if (!cli_time_parse_duration (text, unit_us, &duration_us, error))
        {
          g_prefix_error (error, "%s: ", name);
          return NULL;
        }
      digits = g_strdup_printf ("%" G_GINT64_FORMAT, duration_us / unit_us);
      text = digits;
    }
  return g_variant_parse (G_VARIANT_TYPE (type), text, NULL, NULL, error);
}

/* `a,b,c`; a backslash keeps a comma from separating. */
static GVariant *
parse_list (const char *text)
{
  g_autoptr(GPtrArray) words = g_ptr_array_new_with_free_func (g_free);
  GString *word = g_string_new (NULL);

  for (const char *p = text; *p != '\0'; p++)
    {
      if (*p == '\\' && p[1] != '\0')
        g_string_append_c (word, *++p);
      else if (*p == ',')
        {
          g_ptr_array_add (words, g_string_free (word, FALSE));
          word = g_string_new (NULL);
        }
      else
        g_string_append_c (word, *p);
    }
  if (word->len > 0 || words->len > 0)
    g_ptr_array_add (words, g_string_free (word, FALSE));
  else
    g_string_free (word, TRUE);
  return g_variant_new_strv ((const char *const *) words->pdata, words->len);
}

/* `a=1,b=2`. */
static GVariant *
parse_pairs (const char  *name,
             const char  *text,
             GError     **error)
{
  g_auto(GStrv) words = g_strsplit (text, ",", -1);
  g_auto(GVariantBuilder) pairs = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));

  for (guint i = 0; words[i] != NULL; i++)
    {
      char *equals = strchr (words[i], '=');

      if (equals == NULL || equals == words[i])
        {
          g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s is a list as a=1,b=2, not “%s”"), name, text);
          return NULL;
        }
      *equals = '\0';
      g_variant_builder_add (&pairs, "{ss}", words[i], equals + 1);
    }
  return g_variant_builder_end (&pairs);
}

/* Two hours of the day, `22-6`, or `none`. */
static GVariant *
parse_window (const char  *name,
              const char  *text,
              GError     **error)
{
  int first, last, length = 0;

  if (g_str_equal (text, "none"))
    return g_variant_new ("(ii)", -1, -1);
  if (sscanf (text, "%d-%d%n", &first, &last, &length) == 2 && text[length] == '\0')
    return g_variant_new ("(ii)", first, last);
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
               _("%s is the first and the last hour, as 22-6, or none; not “%s”"), name, text);
  return NULL;
}

/* Types of the bus are no words for people. */
static void
set_type_error (const char  *name,
                const char  *type,
                const char  *text,
                GError     **error)
{
  const char *format = _("%s: “%s” is not a value of the type “%s”, written as GVariant text");

  if (g_str_equal (type, "s"))
    format = _("%s: “%s” is not UTF-8");
  else if (strlen (type) == 1 && strchr ("yqut", *type) != NULL)
    format = _("%s is a whole number, 0 or more, not “%s”, or it is too large");
  else if (strlen (type) == 1 && strchr ("nix", *type) != NULL)
    format = _("%s is a whole number, not “%s”, or it is too large");
  g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, format, name, text, type);
}

/**
 * cli_value_parse:
 * @name: a property, for messages and for its unit
 * @type: its D-Bus type
 * @unit: (nullable): its unit, as a resource type declares it
 * @text: what was written
 * @error: %CLI_EXIT_USAGE
 *
 * Understands what people write: `yes`, `10s`, `a,b`, `22-6`, `never`; every other type is GVariant text.
 *
 * Returns: (transfer full): the value
 */
GVariant *
cli_value_parse (const char  *name,
                 const char  *type,
                 const char  *unit,
                 const char  *text,
                 GError     **error)
{
  g_autoptr(GError) local = NULL;
  GVariant *value;

  if (!g_variant_type_string_is_valid (type) || !g_variant_type_is_definite (G_VARIANT_TYPE (type)))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("“%s” is not a type on the bus"), type);
      return NULL;
    }
  if (g_str_equal (type, "s"))
    value = g_utf8_validate (text, -1, NULL) ? g_variant_new_string (text) : NULL;
  else if (g_str_equal (type, "b"))
    value = parse_boolean (name, text, &local);
  else if (strlen (type) == 1 && strchr ("ynqiuxt", *type) != NULL)
    value = parse_number (name, type, get_time_unit (name, unit), text, &local);
  else if (g_str_equal (type, "a{ss}") && *text != '{')
    value = parse_pairs (name, text, &local);
  else if (g_str_equal (type, "as") && *text != '[')
    value = parse_list (text);
  else if (g_str_equal (type, "(ii)") && *text != '(')
    value = parse_window (name, text, &local);
  else
    value = g_variant_parse (G_VARIANT_TYPE (type), text, NULL, NULL, &local);

  if (value != NULL)
    return g_variant_take_ref (value); /* floating or not: some of the above is, some is not */
  if (local != NULL && local->domain == CLI_EXIT_ERROR)
    g_propagate_error (error, g_steal_pointer (&local));
  else
    set_type_error (name, type, text, error);
  return NULL;
}

static char *
format_number (const char *name,
               const char *unit,
               GVariant   *value)
{
  g_autofree char *text = g_variant_print (value, FALSE);
  gint64 unit_us = get_time_unit (name, unit);
  guint64 number = g_ascii_strtoull (text, NULL, 10);

  if (unit_us > 0 && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32) && number == G_MAXUINT32)
    return g_strdup ("never");
  if (unit_us > 0 && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64) && number == G_MAXUINT64)
    return g_strdup ("never");
  if (unit_us > 0 && number < (guint64) G_MAXINT64 / unit_us)
    return cli_time_format_duration ((gint64) number * unit_us);
  return g_steal_pointer (&text);
}

static char *
format_dictionary (CliModel *model,
                   GVariant *value)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (value, i), key = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) content = g_variant_get_child_value (entry, 1);
      g_autofree char *name = cli_value_format (model, "", key), *shown = cli_value_format (model, name, content);

      if (*shown != '\0')
        g_string_append_printf (text, "%s%s=%s", text->len > 0 ? ", " : "", name, shown);
    }
  return g_string_free (text, FALSE);
}

static char *
format_list (CliModel *model,
             GVariant *value)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) child = g_variant_get_child_value (value, i);
      g_autofree char *shown = cli_value_format (model, "", child);

      g_string_append_printf (text, "%s%s", i > 0 ? ", " : "", shown);
    }
  return g_string_free (text, FALSE);
}

/**
 * cli_value_format:
 * @model: the objects, for their names
 * @name: what the value is, for its unit
 * @value: a value
 *
 * Returns: (transfer full): it for people; empty when there is none
 */
char *
cli_value_format (CliModel   *model,
                  const char *name,
                  GVariant   *value)
{
  switch (g_variant_classify (value))
    {
    case G_VARIANT_CLASS_BOOLEAN:
      return g_strdup (g_variant_get_boolean (value) ? "yes" : "no");
    case G_VARIANT_CLASS_STRING:
    case G_VARIANT_CLASS_SIGNATURE:
      return g_variant_dup_string (value, NULL);
    case G_VARIANT_CLASS_OBJECT_PATH:
      {
        const CliObject *object = cli_model_get (model, g_variant_get_string (value, NULL));

        if (object != NULL)
          return g_strdup (cli_object_get_name (object));
        return g_strdup (g_variant_get_size (value) > 2 ? g_variant_get_string (value, NULL) : "");
      }
    case G_VARIANT_CLASS_VARIANT:
      {
        g_autoptr(GVariant) inner = g_variant_get_variant (value);

        return cli_value_format (model, name, inner);
      }
    case G_VARIANT_CLASS_ARRAY:
      if (g_variant_is_of_type (value, G_VARIANT_TYPE_BYTESTRING))
        return g_variant_print (value, FALSE);
      return g_variant_is_of_type (value, G_VARIANT_TYPE_DICTIONARY) ? format_dictionary (model,
                                                                                          value) : format_list (model,
                                                                                                                value);
    case G_VARIANT_CLASS_DOUBLE:
      return g_str_equal (name, "Progress") ? g_strdup_printf ("%.0f %%", g_variant_get_double (value) * 100)
                                            : g_variant_print (value, FALSE);
    default:
      if (g_strv_contains (moments, name) && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64))
        return g_variant_get_uint64 (value) == 0 ? g_strdup ("") : cli_time_format ((gint64) g_variant_get_uint64 (value), g_get_real_time ());
      if (g_variant_is_of_type (value, G_VARIANT_TYPE ("(ii)")))
        return cli_value_format_input (name, NULL, value);
      return format_number (name, NULL, value);
    }
}

/**
 * cli_value_format_input:
 * @name: a property
 * @unit: (nullable): its unit, as a resource type declares it
 * @value: its value
 *
 * Returns: (transfer full): what one would write to set it, not quoted for a shell
 */
char *
cli_value_format_input (const char *name,
                        const char *unit,
                        GVariant   *value)
{
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_STRING))
    return g_variant_dup_string (value, NULL);
  if (g_variant_is_of_type (value, G_VARIANT_TYPE_BOOLEAN))
    return g_strdup (g_variant_get_boolean (value) ? "yes" : "no");
  if (g_variant_is_of_type (value, G_VARIANT_TYPE ("(ii)")))
    {
      int first, last;

      g_variant_get (value, "(ii)", &first, &last);
      return first < 0 && last < 0 ? g_strdup ("none") : g_strdup_printf ("%d-%d", first, last);
    }
  if (strlen (g_variant_get_type_string (value)) == 1 && strchr ("ynqiuxt", *g_variant_get_type_string (value)) != NULL)
    return format_number (name, unit, value);
  return g_variant_print (value, FALSE);
}

static char *
decode_secret (CliContext  *context,
               const char  *name,
               const char  *data,
               gsize        length,
               GError     **error)
{
  g_autoptr(GError) cause = NULL;
  gboolean had_blanks = FALSE;
  g_autofree char *secret = cluster_secret_decode (data, length, &had_blanks, &cause);

  if (secret == NULL || !g_utf8_validate (secret, -1, NULL))
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s: %s. Nothing was changed. To remove the value, write %s="), name,
                   cause != NULL ? cause->message : _("the secret is not text in UTF-8"), name);
      return NULL;
    }
  if (had_blanks)
    cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("%s: blanks around the secret were removed\n"), name);
  return g_steal_pointer (&secret);
}

static char *
read_stream (CliContext  *context,
             FILE        *file,
             const char  *name,
             GError     **error)
{
  g_autofree char *data = g_malloc (SECRET_MAX_BYTES + 1);
  gsize length = fread (data, 1, SECRET_MAX_BYTES + 1, file);

  if (ferror (file))
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s: the secret cannot be read: %s. Nothing was changed"), name, g_strerror (errno));
  else if (length > SECRET_MAX_BYTES)
    g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s: the secret is larger than %d bytes. Nothing was changed"), name, SECRET_MAX_BYTES);
  else
    return decode_secret (context, name, data, length, error);
  return NULL;
}

static char *
prompt (CliContext  *context,
        const char  *name,
        GError     **error)
{
  const CliTerminal *terminal = &context->err;
  struct termios before, silent;
  char line[4096] = "";

  /* Silence first: who sees the question may type at once. */
  tcgetattr (STDIN_FILENO, &before);
  silent = before;
  silent.c_lflag &= ~(tcflag_t) ECHO;
  tcsetattr (STDIN_FILENO, TCSAFLUSH, &silent);
  cli_terminal_print (terminal, CLI_COLOUR_NONE, "%s: ", name);
  fflush (terminal->file);
  if (fgets (line, sizeof line, stdin) == NULL)
    line[0] = '\0';
  tcsetattr (STDIN_FILENO, TCSAFLUSH, &before);
  fputc ('\n', terminal->file);
  return decode_secret (context, name, line, strlen (line), error);
}

/**
 * cli_value_read_secret:
 * @context: a context
 * @name: a property that is a secret
 * @source: `@FILE`, `-` for standard input, `?` to be asked, or `secret:NAME`, which the node resolves
 * @error: %CLI_EXIT_USAGE for anything else: a secret on the command line is seen by everybody on the machine
 *
 * Returns: (transfer full): the secret
 */
char *
cli_value_read_secret (CliContext  *context,
                       const char  *name,
                       const char  *source,
                       GError     **error)
{
  char *text;
  FILE *file;

  if (g_str_has_prefix (source, "secret:"))
    return g_strdup (source);
  if (g_str_equal (source, "-"))
    return read_stream (context, stdin, name, error);
  if (g_str_equal (source, "?") && cli_context_may_ask (context))
    return prompt (context, name, error);
  if (*source != '@')
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE,
                   _("%s is a secret, which everybody would see on the command line: write %s=@FILE, or %s=- to have it read from standard input"), name, name, name);
      return NULL;
    }
  file = fopen (source + 1, "re");
  if (file == NULL)
    {
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s: cannot read “%s”: %s"), name, source + 1,
                   g_strerror (errno));
      return NULL;
    }
  text = read_stream (context, file, name, error);
  fclose (file);
  return text;
}
