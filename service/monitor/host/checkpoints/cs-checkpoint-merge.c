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

/* The entries of one name in two versions, and their hashes. */
typedef struct
{
  GVariant *entries[2]; /* (nullable) */
  guint64 hashes[2];
  guint side; /* the one that combine() takes */
} Pair;

static guint64
hash (const char *text, GVariant *content)
{
  g_autoptr (GChecksum) checksum = g_checksum_new (G_CHECKSUM_SHA256);
  guint64 digest[4];
  gsize size = sizeof digest;

  g_checksum_update (checksum, (const guchar *) text, (gssize) strlen (text) + 1);
  if (content != NULL && g_variant_get_size (content) > 0)
    g_checksum_update (checksum, g_variant_get_data (content), (gssize) g_variant_get_size (content));
  g_checksum_get_digest (checksum, (guint8 *) digest, &size);
  return GUINT64_FROM_BE (digest[0]) | 1;
}

static guint64
hash_entry (GVariant *entry)
{
  g_autofree char *owner = NULL, *group = NULL, *text = NULL;
  g_autoptr (GVariant) content = NULL;
  guint mode;

  g_variant_get (entry, "(suss@ay)", NULL, &mode, &owner, &group, &content);
  text = g_strdup_printf ("%o:%s:%s", mode, owner, group);
  return hash (text, content);
}

static char *
dup_name (GVariant *entry)
{
  g_autoptr (GVariant) name = g_variant_get_child_value (entry, 0);

  return g_variant_dup_string (name, NULL);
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
  g_autoptr (GArray) sorted = all;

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

/* Takes over @name. */
static void
add_entry (GTree *pairs, guint side, char *name, GVariant *entry)
{
  Pair *pair = g_tree_lookup (pairs, name);

  if (pair == NULL)
    g_tree_insert (pairs, name, pair = g_new0 (Pair, 1));
  else
    g_free (name);
  if (pair->entries[side] == NULL)
    pair->entries[side] = g_variant_ref (entry);
  pair->hashes[side] = hash_entry (entry);
}

/* Returns a Pair for each name that may differ. In the order of the names, a directory comes before its contents.
 * The versions are read side by side, and equal entries are skipped. Any order of entries gives the same differences.
 */
static GTree *
pair_up (GVariant *first, GVariant *second)
{
  GTree *pairs = g_tree_new_full (compare_names, NULL, g_free, pair_free);
  gsize i = 0, j = 0, n_first = g_variant_n_children (first), n_second = g_variant_n_children (second);

  while (first != second && (i < n_first || j < n_second))
    {
      g_autoptr (GVariant) a = i < n_first ? g_variant_get_child_value (first, i) : NULL;
      g_autoptr (GVariant) b = j < n_second ? g_variant_get_child_value (second, j) : NULL;
      gboolean is_equal = a != NULL && b != NULL && cs_checkpoint_files_equal (a, b);
      g_autofree char *a_name = a != NULL && !is_equal ? dup_name (a) : NULL;
      g_autofree char *b_name = b != NULL && !is_equal ? dup_name (b) : NULL;
      int order = is_equal ? 0 : a == NULL ? 1 : b == NULL ? -1 : strcmp (a_name, b_name);

      if (!is_equal && order <= 0)
        add_entry (pairs, 0, g_steal_pointer (&a_name), a);
      if (!is_equal && order >= 0)
        add_entry (pairs, 1, g_steal_pointer (&b_name), b);
      i += order <= 0;
      j += order >= 0;
    }
  return pairs;
}

/* Returns @first with the chosen side of each pair. New names come last. */
static GVariant *
combine (GVariant *first, GTree *pairs)
{
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));

  for (gsize i = 0; i < g_variant_n_children (first); i++)
    {
      g_autoptr (GVariant) entry = g_variant_get_child_value (first, i);
      g_autofree char *name = dup_name (entry);
      const Pair *pair = g_tree_lookup (pairs, name);

      if (pair == NULL || pair->entries[pair->side] != NULL)
        g_variant_builder_add_value (&files, pair != NULL ? pair->entries[pair->side] : entry);
    }
  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      const Pair *pair = g_tree_node_value (node);

      if (pair->entries[0] == NULL && pair->side == 1)
        g_variant_builder_add_value (&files, pair->entries[1]);
    }
  return g_variant_ref_sink (g_variant_builder_end (&files));
}

static CsCheckpointMerge *
merge (GVariant *files, GTree *pairs, GVariant *base, CsCheckpointFilter filter, gpointer user_data)
{
  GArray *displaced = g_array_new (FALSE, FALSE, sizeof (Hashes));
  CsCheckpointMerge *self = g_new0 (CsCheckpointMerge, 1);

  self->edits = g_ptr_array_new_with_free_func (g_free);
  self->is_local = TRUE;
  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      Pair *pair = g_tree_node_value (node);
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
      pair->side = stays ? 0 : 1;
      self->is_local &= stays || local.entry == pair->hashes[1];
    }
  self->files = self->is_local ? g_variant_ref (files) : combine (files, pairs);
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
  g_autoptr (GTree) pairs = pair_up (local, current);
  g_autoptr (CsCheckpointMerge) self = merge (local, pairs, base, filter, user_data);

  /* One side has removed a directory in which the other has added a file. */
  if (!self->is_local && !cs_checkpoint_files_is_tree (self->files))
    return merge (local, pairs, base, NULL, NULL);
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
  g_autoptr (GTree) pairs = pair_up (first, second);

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
      g_autoptr (GVariant) entry = g_variant_get_child_value (files, i);
      g_autofree char *name = dup_name (entry);
      Hashes hashes = { hash (name, NULL), hash_entry (entry) };

      g_array_append_val (all, hashes);
    }
  return finish_index (all);
}

/* Like cs_checkpoint_index_new(), but hashes only what differs from the version @known, which has @index. */
GVariant *
cs_checkpoint_index_derive (GVariant *files, GVariant *known, GVariant *index)
{
  g_autoptr (GTree) pairs = pair_up (files, known);
  g_autoptr (GVariant) changes = NULL;
  GArray *changed = g_array_new (FALSE, FALSE, sizeof (Hashes)), *all = g_array_new (FALSE, FALSE, sizeof (Hashes));
  gsize count;
  const Hashes *before = g_variant_get_fixed_array (index, &count, sizeof (Hashes));

  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    {
      Hashes hashes = { hash (g_tree_node_key (node), NULL), ((const Pair *) g_tree_node_value (node))->hashes[0] };

      g_array_append_val (changed, hashes);
      if (hashes.entry != 0)
        g_array_append_val (all, hashes);
    }
  changes = finish_index (changed);
  for (gsize i = 0; i < count; i++)
    if (find (changes, before[i].name) == NULL)
      g_array_append_val (all, before[i]);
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
  g_autoptr (GTree) pairs = pair_up (files, copy);
  g_autoptr (GVariant) result = NULL;

  for (GTreeNode *node = g_tree_node_first (pairs); node != NULL; node = g_tree_node_next (node))
    ((Pair *) g_tree_node_value (node))->side = find (changes, hash (g_tree_node_key (node), NULL)) != NULL ? 1 : 0;
  result = combine (files, pairs);
  return g_variant_ref (cs_checkpoint_files_is_tree (result) ? result : copy);
}
