/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <inttypes.h>
#include <string.h>

#include <glib/gi18n-lib.h>

#include "cluster-error.h"
#include "cluster-text-file.h"
#include "cs-object-key.h"
#include "cs-text-private.h"

#define FORMAT "1"

/* How far the reader is. */
typedef struct
{
  guint line;
  gboolean has_format;
  char *section; /* (nullable): key above the lines that follow */
  CsTextFile file;
} Reader;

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
      cs_text_fail (reader->line, error, _("“%s” contains a %% that is not part of an escape sequence such as %%20"), text);
      return NULL;
    }
  if (cs_tree_key_check (key, &cause))
    return g_steal_pointer (&key);
  cs_text_fail (reader->line, error, "%s", cause->message);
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
    return cs_text_fail (reader->line, error, _("the line “format = %s” must come first"), line[1] == '/' ? FORMAT : "3");
  if (line[length - 1] != ']')
    return cs_text_fail (reader->line, error, _("a section header must end with “]”"));
  line[length - 1] = '\0';
  g_free (reader->section);
  reader->section = unescape_key (reader, line + 1, error);
  if (reader->section == NULL)
    return FALSE;
  if (reader->file.scope != NULL && !cs_object_key_is_below (reader->section, reader->file.scope) && !cs_object_key_is_below (reader->file.scope, reader->section))
    return cs_text_fail (reader->line, error, _("the section is outside the file's scope, %s"), reader->file.scope);
  any_key = g_strconcat (reader->section, "/any", NULL);
  cs_tree_set (reader->file.sections, any_key, g_variant_new_boolean (TRUE), reader->line);
  return TRUE;
}

static gboolean
read_head (Reader      *reader,
           const char  *name,
           const char  *value,
           GError     **error)
{
  if (g_ascii_strcasecmp (name, "format") == 0 && !reader->has_format)
    {
      g_autofree char *line = g_strconcat ("format = ", value, NULL);

      reader->has_format = cluster_text_get_format (line) == 1;
      return reader->has_format || cs_text_fail (reader->line, error, _("format %s is not supported; use 1, 2 or 3"), value);
    }
  if (g_str_equal (name, "scope") && reader->has_format && reader->file.scope == NULL)
    {
      reader->file.scope = unescape_key (reader, value, error);
      return reader->file.scope != NULL;
    }
  return cs_text_fail (reader->line, error, _("“%s” is not allowed here; the file must start with “format = %s”, an optional scope, and then a section such as [/groups/ID]"), name, FORMAT);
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

  if (unescaped == NULL)
    return cs_text_fail (reader->line, error, _("the name “%s” contains a “/”, or a %% that is not part of an escape sequence such as %%20"), name);
  key = g_strconcat (reader->section, "/", unescaped, NULL);
  if (strchr (unescaped, '/') != NULL || !cs_tree_key_check (key, &cause))
    return cs_text_fail (reader->line, error, "%s", cause != NULL ? cause->message : _("a name must not contain “/”; put the path in the section header"));
  if (cs_tree_lookup (reader->file.texts, key, NULL) != NULL)
    return cs_text_fail (reader->line, error, _("%s is set twice"), key);
  cs_tree_set (reader->file.texts, key, g_variant_new_string (text), reader->line);
  return TRUE;
}

/* A partial export names the nodes in comments such as `# node 2 = 'n2'`, which release 0.1 skips. */
static void
read_node_comment (Reader     *reader,
                   const char *comment)
{
  const char *id = comment + strlen (CS_TEXT_NODE_COMMENT);
  int length = (int) strspn (id, G_CSET_DIGITS);
  g_autofree char *key = g_strdup_printf ("/nodes/%.*s/Name", length, id);
  g_autoptr(GVariant) name = NULL;

  if (length > 0 && g_str_has_prefix (id + length, " = "))
    name = g_variant_parse (G_VARIANT_TYPE_STRING, id + length + strlen (" = "), NULL, NULL, NULL);
  if (name != NULL)
    cs_tree_set (reader->file.nodes, key, name, reader->line);
}

static gboolean
read_line (Reader  *reader,
           char    *line,
           GError **error)
{
  char *equals;

  g_strstrip (line);
  if (reader->section == NULL && g_str_has_prefix (line, CS_TEXT_NODE_COMMENT))
    read_node_comment (reader, line);
  if (line[0] == '\0' || line[0] == '#')
    return TRUE;
  if (line[0] == '[')
    return read_section (reader, line, error);
  equals = strchr (line, '=');
  if (equals == NULL)
    return cs_text_fail (reader->line, error, _("expected a [section], “name = value” or a # comment"));
  *equals = '\0';
  g_strchomp (line);
  if (reader->section == NULL)
    return read_head (reader, line, g_strchug (equals + 1), error);
  return read_value (reader, line, g_strchug (equals + 1), error);
}

static gboolean
read_text (Reader      *reader,
           const char  *text,
           GError     **error)
{
  const char *end;

  if (strlen (text) > CS_TEXT_MAX || !g_utf8_validate (text, -1, NULL))
    return cs_text_fail (reader->line, error, _("the text is not valid UTF-8 or is longer than %d bytes"), CS_TEXT_MAX);
  for (const char *start = text; start != NULL; start = end != NULL ? end + 1 : NULL)
    {
      g_autofree char *line = NULL;

      end = strchr (start, '\n');
      line = end != NULL ? g_strndup (start, end - start) : g_strdup (start);
      if (++reader->line > CS_TEXT_LINES_MAX)
        return cs_text_fail (reader->line, error, _("the text has more than %d lines"), CS_TEXT_LINES_MAX);
      if (!read_line (reader, line, error))
        return FALSE;
    }
  return reader->has_format || cs_text_fail (reader->line, error, "%s", _("the file contains no configuration"));
}

typedef struct
{
  Reader *reader;
  CsTree *tree;
  CsTextVisible visible;
  gpointer user_data;
  CsTransaction *transaction;
  GHashTable *objects; /* key of each object that the text has something of */
} Comparison;

static gboolean
note_object (const char *key,
             GVariant   *value,
             guint64     line,
             gpointer    user_data)
{
  g_hash_table_add (user_data, get_object (key));
  return TRUE;
}

static gboolean
delete_unmentioned (const char *key,
                    GVariant   *value,
                    guint64     revision,
                    gpointer    user_data)
{
  Comparison *comparison = user_data;
  Reader *reader = comparison->reader;
  g_autofree char *object = get_object (key);

  if (reader->file.scope != NULL ? !cs_object_key_is_below (key, reader->file.scope) : cs_object_key_is_below (key, CS_TEXT_NOT_CONFIGURATION))
    return TRUE;
  if (cs_tree_lookup (reader->file.wanted, key, NULL) != NULL)
    return TRUE;
  if (cs_object_key_is_below (key, "/witness") || cs_object_key_is_below (key, "/checkpoints")) /* no text has them; checkpoints go with their resources */
    return TRUE;
  if (comparison->visible != NULL && !comparison->visible (key, comparison->user_data) && g_hash_table_contains (comparison->objects, object))
    return TRUE;
  cs_transaction_delete (comparison->transaction, key);
  return TRUE;
}

static gboolean
set_different (const char *key,
               GVariant   *value,
               guint64     line,
               gpointer    user_data)
{
  Comparison *comparison = user_data;
  GVariant *present = cs_tree_lookup (comparison->tree, key, NULL);

  if (present == NULL || !g_variant_equal (present, value))
    cs_transaction_set (comparison->transaction, key, value);
  return TRUE;
}

/**
 * cs_text_import:
 * @tree: the tree as it is
 * @model: (nullable): declares the types of properties; with it, nodes are matched by name
 * @text: what cs_text_export() gave, perhaps edited
 * @merge: leave alone what the text does not mention
 * @visible: (nullable) (scope call): what an export leaves out
 * @user_data: for @visible
 * @lines: (out) (optional) (transfer full): the keys of the text, with their line numbers as revisions
 * @error: %CLUSTER_ERROR_INVALID_ARGUMENT: with the number of the line
 *
 * Reads a configuration. With a scope in the text, only what is below that is compared.
 *
 * Returns: (transfer full): the transaction that makes the configuration equal to the text; empty when it is; %NULL on error
 */
CsTransaction *
cs_text_import (CsTree         *tree,
                CsModel        *model,
                const char     *text,
                gboolean        merge,
                CsTextVisible   visible,
                gpointer        user_data,
                CsTree        **lines,
                GError        **error)
{
  Reader reader = { .file = { .texts = cs_tree_new (), .sections = cs_tree_new (), .nodes = cs_tree_new (), .wanted = cs_tree_new () } };
  g_autoptr(CsTransaction) transaction = cs_transaction_new ();
  g_autoptr(GHashTable) objects = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  Comparison comparison = { &reader, tree, visible, user_data, transaction, objects };
  gboolean ok = read_text (&reader, text, error) && cs_text_resolve (&reader.file, tree, model, error);

  if (ok && !merge)
    {
      cs_tree_visit (reader.file.sections, "", note_object, objects);
      cs_tree_visit (reader.file.wanted, "", note_object, objects);
      cs_tree_visit (tree, "", delete_unmentioned, &comparison);
    }
  if (ok)
    cs_tree_visit (reader.file.wanted, "", set_different, &comparison);
  if (ok && lines != NULL)
    *lines = g_steal_pointer (&reader.file.wanted);
  g_clear_pointer (&reader.file.wanted, cs_tree_free);
  cs_tree_free (reader.file.texts);
  cs_tree_free (reader.file.sections);
  cs_tree_free (reader.file.nodes);
  g_free (reader.file.scope);
  g_free (reader.section);
  return ok ? g_steal_pointer (&transaction) : NULL;
}
