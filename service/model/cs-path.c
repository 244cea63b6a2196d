/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-kind.h"
#include "cs-path.h"

/**
 * cs_path_kind_to_string:
 * @kind: a kind of object
 *
 * Returns: (transfer none): the word for it
 */
const char *
cs_path_kind_to_string (CsObjectKind kind)
{
  g_return_val_if_fail (kind < CS_N_OBJECT_KINDS, NULL);
  return cs_kinds[kind].word;
}

/**
 * cs_path_kind_from_string:
 * @text: a word, `group`, `resource-type`; blanks and `-` count as `_`
 * @kind: (out): the kind
 *
 * Returns: %FALSE when there is no such kind
 */
gboolean
cs_path_kind_from_string (const char   *text,
                          CsObjectKind *kind)
{
  g_autofree char *word = g_strdelimit (g_ascii_strdown (text, -1), "- ", '_');

  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    if (g_str_equal (cs_kinds[i].word, word))
      {
        *kind = i;
        return TRUE;
      }
  return FALSE;
}

/**
 * cs_path_build:
 * @kind: a kind of object
 * @id: its id; ignored for kinds of which there is one
 *
 * Returns: (transfer full): the object's path on the bus
 */
char *
cs_path_build (CsObjectKind  kind,
               const char   *id)
{
  g_autofree char *escaped = NULL;

  if (cs_kinds[kind].is_single)
    return g_strconcat (CS_PATH_ROOT "/", cs_kinds[kind].element, NULL);
  if (*id == '\0' || id[strspn (id, "0123456789abcdef")] != '\0') /* most ids need no escaping, which is slow */
    id = escaped = g_dbus_escape_object_path (id);
  return g_strconcat (CS_PATH_ROOT "/", cs_kinds[kind].element, "/", id, NULL);
}

/**
 * cs_path_parse:
 * @path: an object path
 * @kind: (out): its kind
 * @id: (out) (transfer full): its id, "" for kinds of which there is one
 *
 * Returns: %FALSE when @path cannot be one of ours
 */
gboolean
cs_path_parse (const char    *path,
               CsObjectKind  *kind,
               char         **id)
{
  g_auto(GStrv) parts = NULL;
  guint8 *unescaped;

  *id = NULL;
  if (!g_str_has_prefix (path, CS_PATH_ROOT "/") || path[strlen (CS_PATH_ROOT "/")] == '\0')
    return FALSE;
  parts = g_strsplit (path + strlen (CS_PATH_ROOT "/"), "/", 3);
  for (guint i = 0; i < CS_N_OBJECT_KINDS; i++)
    {
      if (!g_str_equal (cs_kinds[i].element, parts[0]) || g_strv_length (parts) != (cs_kinds[i].is_single ? 1 : 2))
        continue;
      unescaped = cs_kinds[i].is_single ? (guint8 *) g_strdup ("") : g_dbus_unescape_object_path (parts[1]);
      if (unescaped == NULL)
        return FALSE;
      *kind = i;
      *id = (char *) unescaped;
      return TRUE;
    }
  return FALSE;
}
