/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-path.h"

static const struct
{
  const char *word;   /* as Cluster.Find and the command line call it */
  const char *folder; /* below CS_PATH_ROOT */
  gboolean is_single;
} kinds[CS_N_OBJECT_KINDS] = {
  [CS_OBJECT_CLUSTER] = { "cluster", "Cluster", TRUE },
  [CS_OBJECT_DATABASE] = { "database", "Database", TRUE },
  [CS_OBJECT_SETUP] = { "setup", "Setup", TRUE },
  [CS_OBJECT_NODE] = { "node", "node", FALSE },
  [CS_OBJECT_GROUP] = { "group", "group", FALSE },
  [CS_OBJECT_RESOURCE] = { "resource", "resource", FALSE },
  [CS_OBJECT_RESOURCE_TYPE] = { "resource_type", "resource_type", FALSE },
  [CS_OBJECT_NETWORK] = { "network", "network", FALSE },
  [CS_OBJECT_NETWORK_INTERFACE] = { "network_interface", "network_interface", FALSE },
  [CS_OBJECT_FENCE_DEVICE] = { "fence_device", "fence_device", FALSE },
  [CS_OBJECT_JOB] = { "job", "job", FALSE },
  [CS_OBJECT_ALERT] = { "alert", "alert", FALSE },
};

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
  return kinds[kind].word;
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
    if (g_str_equal (kinds[i].word, word))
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

  if (kinds[kind].is_single)
    return g_strconcat (CS_PATH_ROOT "/", kinds[kind].folder, NULL);
  escaped = g_dbus_escape_object_path (id);
  return g_strconcat (CS_PATH_ROOT "/", kinds[kind].folder, "/", escaped, NULL);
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
      if (!g_str_equal (kinds[i].folder, parts[0]) || g_strv_length (parts) != (kinds[i].is_single ? 1 : 2))
        continue;
      unescaped = kinds[i].is_single ? (guint8 *) g_strdup ("") : g_dbus_unescape_object_path (parts[1]);
      if (unescaped == NULL)
        return FALSE;
      *kind = i;
      *id = (char *) unescaped;
      return TRUE;
    }
  return FALSE;
}
