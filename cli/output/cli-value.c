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
#include "cluster-plain-value.h"
#include "cluster-secret.h"

#define SECRET_MAX_BYTES (64 * 1024)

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
  GVariant *value = cluster_plain_value_parse (name, type, unit, text, error);

  if (value == NULL)
    cli_exit_make_usage_error (error);
  return value;
}

static char *
format_dictionary (CliModel   *model,
                   const char *property,
                   GVariant   *value)
{
  GString *text = g_string_new (NULL);

  for (gsize i = 0; i < g_variant_n_children (value); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (value, i), key = g_variant_get_child_value (entry, 0);
      g_autoptr(GVariant) content = g_variant_get_child_value (entry, 1);
      g_autofree char *name = cli_value_format (model, "", key);
      g_autofree char *shown = cli_value_format (model, cluster_plain_value_is_timestamp (property) ? property : name, content);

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

      g_string_append_printf (text, "%s%s", i == 0 ? "" : g_variant_is_of_type (child, G_VARIANT_TYPE_VARDICT) ? "; " : ", ", shown);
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
      return g_variant_is_of_type (value, G_VARIANT_TYPE_DICTIONARY) ? format_dictionary (model, name, value) : format_list (model, value);
    case G_VARIANT_CLASS_DOUBLE:
      return g_str_equal (name, "Progress") ? g_strdup_printf ("%.0f %%", g_variant_get_double (value) * 100)
                                            : g_variant_print (value, FALSE);
    default:
      if (cluster_plain_value_is_timestamp (name) && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT64))
        return g_variant_get_uint64 (value) == 0 ? g_strdup ("") : cli_time_format ((gint64) g_variant_get_uint64 (value), g_get_real_time ());
      if (g_str_has_suffix (name, "Us") && g_variant_is_of_type (value, G_VARIANT_TYPE_UINT32) && g_variant_get_uint32 (value) < G_MAXUINT32)
        return cli_time_format_duration (g_variant_get_uint32 (value)); /* a measurement, which may be rounded */
      return cluster_plain_value_format (name, NULL, value);
    }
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
      g_set_error (error, CLI_EXIT_ERROR, CLI_EXIT_USAGE, _("%s: %s. Nothing was changed. To remove the value, use %s="), name,
                   cause != NULL ? cause->message : _("the secret is not valid UTF-8"), name);
      return NULL;
    }
  if (had_blanks)
    cli_terminal_print (&context->err, CLI_COLOUR_WARNING, _("%s: removed whitespace around the secret\n"), name);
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
                   _("%s is a secret, and other users can see the command line. Use %s=@FILE to read it from a file, or "
                     "%s=- to read it from standard input"), name, name, name);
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
