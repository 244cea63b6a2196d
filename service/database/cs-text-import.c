/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cs-object-key.h"
#include "cs-text.h"

#define FORMAT "1"

/* How far the reader is. */
typedef struct
{
  guint line;
  gboolean has_format;
  char *scope;    /* (nullable) */
  char *section;  /* (nullable): key above the lines that follow */
  GTree *wanted;  /* key -> value */
  GHashTable *objects; /* key of each object that the text has something of */
} Reader;

static int
compare_keys (gconstpointer a,
              gconstpointer b,
              gpointer      user_data)
{
  return strcmp (a, b);
}

static gboolean G_GNUC_PRINTF (3, 4)
fail (Reader      *reader,
      GError     **error,
      const char  *format,
      ...)
{
  g_autofree char *what = NULL;
  va_list arguments;

  va_start (arguments, format);
  what = g_strdup_vprintf (format, arguments);
  va_end (arguments);
  g_set_error (error, CLUSTER_ERROR, CLUSTER_ERROR_INVALID_ARGUMENT, _("Line %u of the configuration: %s. Nothing was changed"), reader->line, what);
  return FALSE;
}

/* The object a key belongs to: the first two of three parts or more, the first of two. */
static char *
get_object (const char *key)
{
  const char *second = strchr (key + 1, '/');
  const char *third = second != NULL ? strchr (second + 1, '/') : NULL;
  const char *end = third != NULL && !cs_object_key_is_below (key, "/cluster") ? third : second;

  return end != NULL ? g_strndup (key, end - key) : g_strdup (key);
}

static char *
unescape_key (Reader      *reader,
              const char  *text,
              GError     **error)
{
  g_autofree char *key = g_uri_unescape_string (text, NULL);
  g_autoptr(GError) cause = NULL;

  if (key == NULL)
    {
      fail (reader, error, _("“%s” holds a %% that does not begin an escape such as %%20"), text);
      return NULL;
    }
  if (cs_tree_key_check (key, &cause))
    return g_steal_pointer (&key);
  fail (reader, error, "%s", cause->message);
  return NULL;
}

static gboolean
read_section (Reader  *reader,
              char    *line,
              GError **error)
{
  g_autofree char *any_key = NULL;
  gsize length = strlen (line);

  if (!reader->has_format)
    return fail (reader, error, _("the line “format = %s” is missing before it"), FORMAT);
  if (line[length - 1] != ']')
    return fail (reader, error, _("a section must end in “]”"));
  line[length - 1] = '\0';
  g_free (reader->section);
  reader->section = unescape_key (reader, line + 1, error);
  if (reader->section == NULL)
    return FALSE;
  if (reader->scope != NULL && !cs_object_key_is_below (reader->section, reader->scope) && !cs_object_key_is_below (reader->scope, reader->section))
    return fail (reader, error, _("the section is outside of the scope %s"), reader->scope);
  any_key = g_strconcat (reader->section, "/any", NULL);
  g_hash_table_add (reader->objects, get_object (any_key));
  return TRUE;
}

static gboolean
read_head (Reader      *reader,
           const char  *name,
           const char  *value,
           GError     **error)
{
  if (g_str_equal (name, "format") && !reader->has_format)
    {
      reader->has_format = g_str_equal (value, FORMAT);
      return reader->has_format || fail (reader, error, _("format %s is not known, only %s"), value, FORMAT);
    }
  if (g_str_equal (name, "scope") && reader->has_format && reader->scope == NULL)
    {
      reader->scope = unescape_key (reader, value, error);
      return reader->scope != NULL;
    }
  return fail (reader, error, _("“%s” cannot be here; first comes “format = %s”, perhaps a scope, then a section such as [/groups/ID]"), name, FORMAT);
}

static gboolean
read_value (Reader      *reader,
            const char  *name,
            const char  *text,
            GError     **error)
{
  g_autofree char *unescaped = g_uri_unescape_string (name, "/");
  g_autofree char *key = NULL;
  g_autoptr(GError) cause = NULL;
  g_autoptr(GVariant) value = NULL;

  if (unescaped == NULL)
    return fail (reader, error, _("the name “%s” holds a %% that does not begin an escape such as %%20, or a “/”"), name);
  key = g_strconcat (reader->section, "/", unescaped, NULL);
  if (strchr (unescaped, '/') != NULL || !cs_tree_key_check (key, &cause))
    return fail (reader, error, "%s", cause != NULL ? cause->message : _("a name holds no “/”; that belongs into the section"));
  if (g_tree_lookup (reader->wanted, key) != NULL)
    return fail (reader, error, _("%s is there twice"), key);
  value = g_variant_parse (NULL, text, NULL, NULL, &cause);
  if (value == NULL)
    return fail (reader, error, _("the value of %s cannot be read: %s"), key, cause->message);
  if (g_variant_get_size (value) > CS_TREE_VALUE_MAX)
    return fail (reader, error, _("the value of %s has %zu bytes, at most %d are allowed"), key, g_variant_get_size (value),
                 CS_TREE_VALUE_MAX);
  g_hash_table_add (reader->objects, get_object (key));
  g_tree_insert (reader->wanted, g_steal_pointer (&key), g_steal_pointer (&value));
  return TRUE;
}

static gboolean
read_line (Reader  *reader,
           char    *line,
           GError **error)
{
  char *equals;

  g_strstrip (line);
  if (line[0] == '\0' || line[0] == '#')
    return TRUE;
  if (line[0] == '[')
    return read_section (reader, line, error);
  equals = strchr (line, '=');
  if (equals == NULL)
    return fail (reader, error, _("this is neither a [section], nor “name = value”, nor a # comment"));
  *equals = '\0';
  g_strchomp (line);
  if (reader->section == NULL)
    return read_head (reader, line, g_strchug (equals + 1), error);
  return read_value (reader, line, equals + 1, error);
}

static gboolean
read_text (Reader      *reader,
           const char  *text,
           GError     **error)
{
  const char *end;

  if (strlen (text) > CS_TEXT_MAX || !g_utf8_validate (text, -1, NULL))
    return fail (reader, error, _("the text is not UTF-8, or longer than %d bytes"), CS_TEXT_MAX);
  for (const char *start = text; start != NULL; start = end != NULL ? end + 1 : NULL)
    {
      g_autofree char *line = NULL;

      end = strchr (start, '\n');
      line = end != NULL ? g_strndup (start, end - start) : g_strdup (start);
      if (++reader->line > CS_TEXT_LINES_MAX)
        return fail (reader, error, _("more than %d lines are not allowed"), CS_TEXT_LINES_MAX);
      if (!read_line (reader, line, error))
        return FALSE;
    }
  return reader->has_format || fail (reader, error, _("the text ends without a line “format = %s”"), FORMAT);
}

typedef struct
{
  Reader *reader;
  CsTree *tree;
  CsTextVisible visible;
  gpointer user_data;
  CsTransaction *transaction;
} Comparison;

static gboolean
delete_unmentioned (const char *key,
                    GVariant   *value,
                    guint64     revision,
                    gpointer    user_data)
{
  Comparison *comparison = user_data;
  Reader *reader = comparison->reader;
  g_autofree char *object = get_object (key);

  if (reader->scope != NULL ? !cs_object_key_is_below (key, reader->scope) : cs_object_key_is_below (key, CS_TEXT_NOT_CONFIGURATION))
    return TRUE;
  if (g_tree_lookup (reader->wanted, key) != NULL)
    return TRUE;
  if (cs_object_key_is_below (key, "/witness") || cs_object_key_is_below (key, "/checkpoints")) /* no text has them; checkpoints go with their resources */
    return TRUE;
  if (comparison->visible != NULL && !comparison->visible (key, comparison->user_data) && g_hash_table_contains (reader->objects, object))
    return TRUE;
  cs_transaction_delete (comparison->transaction, key);
  return TRUE;
}

static gboolean
set_different (gpointer key,
               gpointer value,
               gpointer user_data)
{
  Comparison *comparison = user_data;
  GVariant *present = cs_tree_lookup (comparison->tree, key, NULL);

  if (present == NULL || !g_variant_equal (present, value))
    cs_transaction_set (comparison->transaction, key, value);
  return FALSE;
}

/**
 * cs_text_import:
 * @tree: the tree as it is
 * @text: what cs_text_export() gave, perhaps edited
 * @merge: leave alone what the text does not mention
 * @visible: (nullable) (scope call): what an export leaves out
 * @user_data: for @visible
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: with the number of the line
 *
 * Reads a configuration. With a scope in the text, only what is below that is compared.
 *
 * Returns: (transfer full): the transaction that makes the configuration equal to the text; empty when it is; %NULL on error
 */
CsTransaction *
cs_text_import (CsTree         *tree,
                const char     *text,
                gboolean        merge,
                CsTextVisible   visible,
                gpointer        user_data,
                GError        **error)
{
  Reader reader = { 0 };
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  Comparison comparison = { &reader, tree, visible, user_data, transaction };
  gboolean ok;

  reader.wanted = g_tree_new_full (compare_keys, NULL, g_free, (GDestroyNotify) g_variant_unref);
  reader.objects = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  ok = read_text (&reader, text, error);
  if (ok)
    {
      if (!merge)
        cs_tree_visit (tree, "", delete_unmentioned, &comparison);
      g_tree_foreach (reader.wanted, set_different, &comparison);
    }
  g_tree_unref (reader.wanted);
  g_hash_table_unref (reader.objects);
  g_free (reader.scope);
  g_free (reader.section);
  return ok ? g_steal_pointer (&transaction) : NULL;
}
