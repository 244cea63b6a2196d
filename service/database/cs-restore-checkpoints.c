/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint.h"
#include "cs-restore-checkpoints.h"

typedef struct
{
  CsTree *backup;
  CsTree *wanted;
} Restore;

static gboolean
keep_cb (const char *key, GVariant *value, guint64 revision, gpointer wanted)
{
  g_auto (GStrv) parts = g_strsplit (key, "/", 6);
  g_autofree char *old_key = NULL;

  cs_tree_set (wanted, key, value, revision);
  /* A value in the format of earlier releases would count as the newest version. */
  if (g_strv_length (parts) == 6 && g_str_equal (parts[5], "head"))
    {
      old_key = g_strjoin ("/", "/checkpoints", parts[3], parts[4], NULL);
      cs_tree_remove (wanted, old_key);
    }
  return TRUE;
}

/* Copies the chunks with the @digests to the wanted tree, or only looks for them. Returns: whether all exist */
static gboolean
take_chunks (Restore *self, const char *folder, char **digests, gboolean copy)
{
  for (guint i = 0; digests[i] != NULL; i++)
    {
      g_autofree char *key = g_strconcat (folder, "/chunks/", digests[i], NULL);
      guint64 revision;
      GVariant *chunk = cs_tree_lookup (self->backup, key, &revision);

      if (chunk == NULL)
        return FALSE;
      if (copy)
        cs_tree_set (self->wanted, key, chunk, revision);
    }
  return TRUE;
}

/* The nodes' records are left out, so each node has its first contact with this version. */
static gboolean
take_head_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  g_autofree char *folder = g_strndup (key, strrchr (key, '/') - key);
  g_autoptr (GVariant) head = NULL;
  g_auto (GStrv) current = NULL;
  Restore *self = user_data;
  gboolean is_inherited;
  guint64 serial;

  if (!g_str_has_suffix (key, "/head") || !g_variant_is_of_type (value, G_VARIANT_TYPE (CS_CHECKPOINT_HEAD_TYPE))
      || cs_tree_lookup (self->wanted, key, NULL) != NULL)
    return TRUE;
  g_variant_get (value, "(ts^as@asb)", &serial, NULL, &current, NULL, &is_inherited);
  if (!take_chunks (self, folder, current, FALSE))
    return TRUE;
  take_chunks (self, folder, current, TRUE);
  head =
    g_variant_ref_sink (g_variant_new ("(ts^as@asb)", serial, "", current, g_variant_new_strv (NULL, 0), is_inherited));
  cs_tree_set (self->wanted, key, head, revision);
  return TRUE;
}

/* Adds the versions of checkpoints to @wanted. Those that the cluster has stay as they are, like the files on its
 * nodes. The others come from @backup. */
void
cs_restore_checkpoints (CsTree *present, CsTree *backup, CsTree *wanted)
{
  Restore self = { backup, wanted };

  cs_tree_visit (present, CS_CHECKPOINT_VERSIONS, keep_cb, wanted);
  cs_tree_visit (present, CS_CHECKPOINT_TROUBLES, keep_cb, wanted);
  cs_tree_visit (backup, CS_CHECKPOINT_VERSIONS, take_head_cb, &self);
}
