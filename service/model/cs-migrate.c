/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint.h"
#include "cs-migrate.h"

/* Brings what earlier releases stored in the cluster database into today's form. Release 0.5 reads every result. */

/* Returns: (nullable): the value of @key if it has the @type. @change fails if the key is written meanwhile. */
static GVariant *
read_for (CsTransaction *change, CsTree *tree, const char *key, const char *type)
{
  guint64 revision = 0;
  GVariant *value = cs_tree_lookup (tree, key, &revision);

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, value != NULL ? revision : 0);
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

/* Returns: (transfer floating): the digests */
static GVariant *
add_chunks (CsTransaction *change, const char *folder, GVariant *files)
{
  g_autoptr (GVariant) chunks = cs_checkpoint_chunks_split (files, NULL);

  for (gsize i = 0; i < g_variant_n_children (chunks); i++)
    {
      g_autoptr (GVariant) chunk = NULL;
      g_autofree char *digest = NULL, *key = NULL;

      g_variant_get_child (chunks, i, "(s@ay)", &digest, &chunk);
      key = g_strconcat (folder, "/chunks/", digest, NULL);
      cs_transaction_set (change, key, chunk);
    }
  return cs_checkpoint_list_digests (chunks);
}

/* The node that saved last keeps its later edits when the resource starts there. */
static void
add_author (CsTransaction *change, CsTree *tree, const char *folder, const char *node)
{
  g_autofree char *key = g_strconcat (folder, "/nodes/", node, NULL);
  g_auto (GVariantDict) record = G_VARIANT_DICT_INIT (NULL);

  g_variant_dict_init (&record, read_for (change, tree, key, "a{sv}"));
  g_variant_dict_insert (&record, "is-author", "b", TRUE);
  cs_transaction_set (change, key, g_variant_dict_end (&record));
}

/**
 * cs_migrate_checkpoint:
 * @tree: the database
 * @resource_id: a resource; in a clone, the definition
 * @path: one of its checkpoints
 *
 * Releases 0.1 to 0.3 stored a checkpoint as one value, which a restore or an undo can bring back. It is newer than any
 * version in chunks, because each save of such a version deleted it.
 *
 * Returns: (transfer full) (nullable): the transaction that makes it the current version; %NULL if there is none
 */
CsTransaction *
cs_migrate_checkpoint (CsTree *tree, const char *resource_id, const char *path)
{
  g_autofree char *old_key = cs_checkpoint_build_key (resource_id, path);
  g_autofree char *folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource_id, path);
  g_autofree char *head_key = g_strconcat (folder, "/head", NULL), *node = NULL;
  g_autoptr (CsTransaction) change = cs_transaction_new ();
  GVariant *old = read_for (change, tree, old_key, CS_CHECKPOINT_SAVED_TYPE), *head;
  g_autoptr (GVariant) files = NULL, good = NULL;
  guint64 serial = 0, revision;

  if (old == NULL)
    return NULL;
  g_variant_get (old, "(s@" CS_CHECKPOINT_FILES_TYPE ")", &node, &files);
  head = read_for (change, tree, head_key, CS_CHECKPOINT_HEAD_TYPE);
  if (head != NULL)
    g_variant_get (head, "(ts@as@asb)", &serial, NULL, NULL, &good, NULL);
  /* The records of nodes that have run 0.4 or 0.5 know the value by this serial number. */
  cs_tree_lookup (tree, old_key, &revision);
  cs_transaction_set (change, head_key,
                      g_variant_new ("(ts@as@asb)", serial + revision, node, add_chunks (change, folder, files),
                                     good != NULL ? good : g_variant_new_strv (NULL, 0), TRUE));
  cs_transaction_delete (change, old_key);
  if (*node != '\0')
    add_author (change, tree, folder, node);
  return g_steal_pointer (&change);
}
