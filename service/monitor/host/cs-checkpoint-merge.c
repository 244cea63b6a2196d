/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"

typedef struct
{
  guint64 name;
  guint64 entry;
} Hashes;

/* The entries of one name in two versions. */
typedef struct
{
  GVariant *entries[2]; /* (nullable) */
  guint64 hashes[2];
} Pair;

static guint64
hash (const char *text, GVariant *content)
{
  g_autoptr(GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint64 digest[4];
  gsize size = sizeof digest;

  g_checksum_update (checksum, (const guchar *) text, (gssize) strlen (text) + 1);
  if (content != NULL && g_variant_get_size (content) > 0)
    g_checksum_update (checksum, g_variant_get_data (content), (gssize) g_variant_get_size (content));
  g_checksum_get_digest (checksum, (guint8 *) digest, &size);
  return GUINT64_FROM_BE (digest[0]) | 1;
}

static guint64
hash_entry (GVariant *entry, char **name)
{
  g_autofree char *owner = NULL, *group = NULL, *text = NULL;
  g_autoptr(GVariant) content = NULL;
  guint mode;

  g_variant_get (entry, "(suss@ay)", name, &mode, &owner, &group, &content);
  text = g_strdup_printf ("%o:%s:%s", mode, owner, group);
  return hash (text, content);
}

static int
compare_hashes (gconstpointer first, gconstpointer second)
{
  guint64 a = ((const Hashes *) first)->name, b = ((const Hashes *) second)->name;

  return (a > b) - (a < b);
}

/* Takes over @all. */
static GVariant *
finish_index (GArray *all)
{
  g_autoptr(GArray) sorted = all;

  g_array_sort (sorted, compare_hashes);
  return g_variant_ref_sink (
    g_variant_new_fixed_array (G_VARIANT_TYPE ("(tt)"), sorted->data, sorted->len, sizeof (Hashes)));
}

static const Hashes *
find (GVariant *index, guint64 name)
{
  const Hashes key = { name, 0 };
  gsize count;
  const Hashes *all = g_variant_get_fixed_array (index, &count, sizeof (Hashes));

  return count > 0 ? bsearch (&key, all, count, sizeof (Hashes), compare_hashes) : NULL;
}

static guint64
look_up (GVariant *index, guint64 name)
{
  const Hashes *found = find (index, name);

  return found != NULL ? found->entry : 0;
}

static void
pair_free (gpointer data)
{
  Pair *pair = data;

  g_clear_pointer (&pair->entries[0], g_variant_unref);
  g_clear_pointer (&pair->entries[1], g_variant_unref);
  g_free (pair);
}

static int
compare_names (gconstpointer first, gconstpointer second, gpointer user_data)
{
  return strcmp (first, second);
}

/* Returns a Pair for each name. In the order of the names, a directory comes before its contents. */
static GTree *
pair_up (GVariant *first, GVariant *second)
{
  GTree *pairs = g_tree_new_full (compare_names, NULL, g_free, pair_free);
  GVariant *const versions[] = { first, second };

  for (guint side = 0; side < 2; side++)
    for (gsize i = 0; i < g_variant_n_children (versions[side]); i++)
      {
        g_autoptr(GVariant) entry = g_variant_get_child_value (versions[side], i);
        g_autofree char *name = NULL;
        guint64 entry_hash = hash_entry (entry, &name);
        Pair *pair = g_tree_lookup (pairs, name);

        if (pair == NULL)
          {
            pair = g_new0 (Pair, 1);
            g_tree_insert (pairs, g_steal_pointer (&name), pair);
          }
        if (pair->entries[side] == NULL)
          pair->entries[side] = g_steal_pointer (&entry);
        pair->hashes[side] = entry_hash;
      }
  return pairs;
}

static CsCheckpointMerge *
merge (GTree *pairs, GVariant *base, CsCheckpointFilter filter, gpointer user_data)
{
  g_auto(GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  GArray *displaced = g_array_new (FALSE, FALSE, sizeof (Hashes));
  CsCheckpointMerge *self = g_new0 (CsCheckpointMerge, 1);

  self->edits = g_ptr_array_new_with_free_func (g_free);
  self->is_local = TRUE;
  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      const Pair *pair = g_tree_node_value (node);
      Hashes local = { hash (g_tree_node_key (node), NULL), pair->hashes[0] };
      guint64 before = base != NULL ? look_up (base, local.name) : 0;
      gboolean is_edited = local.entry != pair->hashes[1] && local.entry != before;
      gboolean is_chosen = is_edited && (base == NULL || pair->hashes[1] == before) && filter != NULL
                           && filter (pair->entries[0], user_data);
      gboolean stays = is_chosen && base != NULL;

      if (stays)
        g_ptr_array_add (self->edits, g_strdup (g_tree_node_key (node)));
      else if (is_edited && !is_chosen)
        g_array_append_val (displaced, local);
      if (pair->entries[stays ? 0 : 1] != NULL)
        g_variant_builder_add_value (&files, pair->entries[stays ? 0 : 1]);
      self->is_local &= stays || local.entry == pair->hashes[1];
    }
  self->files = g_variant_ref_sink (g_variant_builder_end (&files));
  self->displaced = finish_index (displaced);
  return self;
}

/**
 * cs_checkpoint_merge_new:
 * @local: this node's files
 * @base: (nullable): the index of the version that this node last agreed with; %NULL at its first contact
 * @current: the cluster's version
 * @filter: (nullable): chooses the entries that stay, of those that only this node has changed. Without @base none
 *   stays, and it chooses those that do not count as displaced. %NULL chooses none
 * @user_data: for @filter
 *
 * A three-way merge of whole files. Where both sides have changed an entry, the cluster's version wins.
 *
 * Returns: (transfer full): the result
 */
CsCheckpointMerge *
cs_checkpoint_merge_new (GVariant *local,
                         GVariant *base,
                         GVariant *current,
                         CsCheckpointFilter filter,
                         gpointer user_data)
{
  g_autoptr(GTree) pairs = pair_up (local, current);
  g_autoptr(CsCheckpointMerge) self = merge (pairs, base, filter, user_data);

  /* One side has removed a directory in which the other has added a file. */
  if (!cs_checkpoint_files_is_tree (self->files))
    return merge (pairs, base, NULL, NULL);
  return g_steal_pointer (&self);
}

void
cs_checkpoint_merge_free (CsCheckpointMerge *self)
{
  g_variant_unref (self->files);
  g_variant_unref (self->displaced);
  g_ptr_array_unref (self->edits);
  g_free (self);
}

/* Calls @visit for each entry in which two versions differ, in the order of the names. */
void
cs_checkpoint_visit_changes (GVariant *first, GVariant *second, CsCheckpointVisit visit, gpointer user_data)
{
  g_autoptr(GTree) pairs = pair_up (first, second);

  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      const Pair *pair = g_tree_node_value (node);

      if (pair->hashes[0] != pair->hashes[1])
        visit (g_tree_node_key (node), pair->entries[0], pair->entries[1], user_data);
    }
}

/* Returns: (transfer full): %CS_CHECKPOINT_INDEX_TYPE */
GVariant *
cs_checkpoint_index_new (GVariant *files)
{
  GArray *all = g_array_new (FALSE, FALSE, sizeof (Hashes));

  for (gsize i = 0; i < g_variant_n_children (files); i++)
    {
      g_autoptr(GVariant) entry = g_variant_get_child_value (files, i);
      g_autofree char *name = NULL;
      Hashes hashes = { .entry = hash_entry (entry, &name) };

      hashes.name = hash (name, NULL);
      g_array_append_val (all, hashes);
    }
  return finish_index (all);
}

/* Whether the version with @index has every one of the @changes. */
gboolean
cs_checkpoint_index_contains (GVariant *index, GVariant *changes)
{
  gsize count;
  const Hashes *all = g_variant_get_fixed_array (changes, &count, sizeof (Hashes));

  for (gsize i = 0; i < count; i++)
    if (look_up (index, all[i].name) != all[i].entry)
      return FALSE;
  return TRUE;
}

/* Returns @files with the entries that @changes names taken from @copy, or all of @copy if they do not fit together. */
GVariant *
cs_checkpoint_take_changes (GVariant *files, GVariant *copy, GVariant *changes)
{
  g_auto(GVariantBuilder) builder = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_autoptr(GTree) pairs = pair_up (files, copy);
  g_autoptr(GVariant) result = NULL;

  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      const Pair *pair = g_tree_node_value (node);
      GVariant *entry = pair->entries[find (changes, hash (g_tree_node_key (node), NULL)) != NULL ? 1 : 0];

      if (entry != NULL)
        g_variant_builder_add_value (&builder, entry);
    }
  result = g_variant_ref_sink (g_variant_builder_end (&builder));
  return g_variant_ref (cs_checkpoint_files_is_tree (result) ? result : copy);
}
