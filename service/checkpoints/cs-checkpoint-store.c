/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-checkpoint-store.h"

/* A larger entry of the log could delay the renewal of leases. */
#define BATCH_BYTES (512UL * 1024)

typedef struct
{
  GHashTable *kept; /* the digests of the chunks that are still needed */
  CsTransaction *change;
} Collection;

typedef struct
{
  const char *folder; /* the chunks of this checkpoint do not count */
  gsize size;
} Census;

typedef struct
{
  CsModel *model;
  GHashTable *folders; /* those of the checkpoints that exist, and those that were dealt with */
  CsTransaction *change;
} Sweep;

static GVariant *
look_up (CsTree *tree, const char *key, const char *type, guint64 *revision)
{
  GVariant *value = cs_tree_lookup (tree, key, revision);

  if (value == NULL && revision != NULL)
    *revision = 0;
  return value != NULL && g_variant_is_of_type (value, G_VARIANT_TYPE (type)) ? value : NULL;
}

static char *
build_head_key (const CsCheckpointHead *self)
{
  return g_strconcat (self->folder, "/head", NULL);
}

static char *
build_chunk_key (const CsCheckpointHead *self, const char *digest)
{
  return g_strconcat (self->folder, "/chunks/", digest, NULL);
}

static void
add_digests (GHashTable *set, GVariant *digests)
{
  for (gsize i = 0; digests != NULL && i < g_variant_n_children (digests); i++)
    {
      char *digest;

      g_variant_get_child (digests, i, "s", &digest);
      g_hash_table_add (set, digest);
    }
}

static gboolean
collect_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Collection *collection = user_data;

  if (!g_hash_table_contains (collection->kept, strrchr (key, '/') + 1))
    cs_transaction_delete (collection->change, key);
  return TRUE;
}

/* Makes @change fail if anybody has saved since @self was read. */
static void
require_unchanged (const CsCheckpointHead *self, CsTransaction *change)
{
  g_autofree char *key = build_head_key (self);

  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, self->revision);
}

CsCheckpointHead *
cs_checkpoint_head_read (CsTree *tree, const char *resource_id, const char *path)
{
  CsCheckpointHead *self = g_new0 (CsCheckpointHead, 1);
  g_autofree char *key = NULL;
  GVariant *stored;

  self->folder = cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource_id, path);
  key = build_head_key (self);
  stored = look_up (tree, key, CS_CHECKPOINT_HEAD_TYPE, &self->revision);
  if (stored != NULL)
    g_variant_get (stored, "(ts@as@asb)", &self->serial, &self->node, &self->current, &self->good, &self->is_inherited);
  else
    {
      self->node = g_strdup ("");
      self->current = g_variant_ref_sink (g_variant_new_strv (NULL, 0));
      self->good = g_variant_ref (self->current);
    }
  return self;
}

void
cs_checkpoint_head_free (CsCheckpointHead *self)
{
  g_free (self->folder);
  g_free (self->node);
  g_variant_unref (self->current);
  g_variant_unref (self->good);
  g_free (self);
}

/* Returns: (transfer full) (nullable): %CS_CHECKPOINT_CHUNKS_TYPE, or %NULL if one of the @digests is not stored */
GVariant *
cs_checkpoint_head_dup_chunks (const CsCheckpointHead *self, CsTree *tree, GVariant *digests)
{
  g_auto (GVariantBuilder) chunks = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_CHUNKS_TYPE));
  g_autofree const char **names = g_variant_get_strv (digests, NULL);

  for (guint i = 0; names[i] != NULL; i++)
    {
      g_autofree char *key = build_chunk_key (self, names[i]);
      GVariant *chunk = look_up (tree, key, "ay", NULL);

      if (chunk == NULL)
        return NULL;
      g_variant_builder_add (&chunks, "(s@ay)", names[i], chunk);
    }
  return g_variant_ref_sink (g_variant_builder_end (&chunks));
}

/* Stores the head, and deletes the chunks that neither it nor @pinned (nullable) lists. */
void
cs_checkpoint_head_write (const CsCheckpointHead *self, CsTree *tree, GVariant *pinned, CsTransaction *change)
{
  g_autoptr (GHashTable) kept = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autofree char *key = build_head_key (self), *chunks = build_chunk_key (self, "");
  Collection collection = { kept, change };

  require_unchanged (self, change);
  cs_transaction_set (
    change, key,
    g_variant_new ("(ts@as@asb)", self->serial, self->node, self->current, self->good, self->is_inherited));
  add_digests (kept, self->current);
  add_digests (kept, self->good);
  add_digests (kept, pinned);
  cs_tree_visit (tree, chunks, collect_cb, &collection);
}

static gboolean
count_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  Census *census = user_data;

  if (!g_str_has_prefix (key, census->folder))
    census->size += g_variant_get_size (value);
  return TRUE;
}

/* Checks the @chunks that a monitor has sent, and whether the cluster has room for them beside the good version.
 * A chunk that is stored already may come without contents. */
gboolean
cs_checkpoint_store_check_room (const CsCheckpointHead *head, CsTree *tree, GVariant *chunks, GError **error)
{
  g_autoptr (GHashTable) counted = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GVariant) good = cs_checkpoint_head_dup_chunks (head, tree, head->good);
  GVariant *const versions[] = { chunks, good };
  Census census = { head->folder, 0 };

  for (guint side = 0; side < G_N_ELEMENTS (versions) && versions[side] != NULL; side++)
    for (gsize i = 0; i < g_variant_n_children (versions[side]); i++)
      {
        g_autoptr (GVariant) chunk = NULL;
        g_autofree char *digest = NULL, *key = NULL;
        GVariant *content;

        g_variant_get_child (versions[side], i, "(s@ay)", &digest, &chunk);
        key = build_chunk_key (head, digest);
        content = g_variant_get_size (chunk) > 0 ? chunk : look_up (tree, key, "ay", NULL);
        if (strlen (digest) != 64 || strspn (digest, "0123456789abcdef") != 64 || i >= CS_CHECKPOINT_CHUNKS_MAX
            || content == NULL || g_variant_get_size (content) > CS_CHECKPOINT_CHUNK_MAX)
          {
            g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                                 _ ("the resource monitor sent an invalid checkpoint"));
            return FALSE;
          }
        census.size += g_hash_table_add (counted, g_steal_pointer (&digest)) ? g_variant_get_size (content) : 0;
      }
  cs_tree_visit (tree, CS_CHECKPOINT_VERSIONS, count_cb, &census);
  if (census.size <= CS_CHECKPOINT_TOTAL_MAX)
    return TRUE;
  g_set_error_literal (
    error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
    _ ("the cluster's checkpoints would exceed the limit of 128 MiB; put larger data on shared storage"));
  return FALSE;
}

/* Adds some of the @chunks that are not stored yet to @change. Returns: whether that were the last ones */
gboolean
cs_checkpoint_store_add_chunks (const CsCheckpointHead *head, CsTree *tree, GVariant *chunks, CsTransaction *change)
{
  gsize size = 0;

  for (gsize i = 0; i < g_variant_n_children (chunks); i++)
    {
      g_autoptr (GVariant) chunk = NULL;
      g_autofree char *digest = NULL, *key = NULL;

      g_variant_get_child (chunks, i, "(s@ay)", &digest, &chunk);
      key = build_chunk_key (head, digest);
      if (cs_tree_lookup (tree, key, NULL) != NULL)
        continue;
      if (size >= BATCH_BYTES)
        {
          require_unchanged (head, change);
          return FALSE;
        }
      size += g_variant_get_size (chunk);
      cs_transaction_set (change, key, chunk);
    }
  return TRUE;
}

/* Makes @change fail if the resource has gained or lost a checkpoint meanwhile. */
void
cs_checkpoint_store_require_list (CsTree *tree, const char *resource_id, CsTransaction *change)
{
  g_autofree char *key = g_strdup_printf ("/resources/%s/Checkpoints", resource_id);
  guint64 revision;

  look_up (tree, key, "as", &revision);
  cs_transaction_add_condition (change, CS_CONDITION_REVISION, key, NULL, revision);
}

static gboolean
sweep_cb (const char *key, GVariant *value, guint64 revision, gpointer user_data)
{
  g_auto (GStrv) parts = g_strsplit (key, "/", -1);
  g_autofree char *folder = NULL;
  Sweep *sweep = user_data;

  if (g_strv_length (parts) < 6)
    return TRUE;
  folder = g_strjoin ("/", "", parts[1], parts[2], parts[3], parts[4], NULL);
  if (!g_hash_table_contains (sweep->folders, folder))
    {
      cs_checkpoint_store_require_list (cs_model_get_tree (sweep->model), parts[3], sweep->change);
      cs_transaction_delete_tree (sweep->change, folder);
      g_hash_table_add (sweep->folders, g_steal_pointer (&folder));
    }
  else if (g_str_equal (parts[5], "nodes") && parts[6] != NULL && cs_model_get_node (sweep->model, parts[6]) == NULL)
    cs_transaction_delete (sweep->change, key);
  return TRUE;
}

/* Returns a transaction that deletes the data of removed checkpoints and evicted nodes. The change that removes a
 * checkpoint must not do that, because the history would keep the files for ever. */
CsTransaction *
cs_checkpoint_store_new_sweep (CsModel *model)
{
  g_autoptr (GHashTable) folders = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);
  g_autoptr (GPtrArray) resources = cs_model_list (model, CS_OBJECT_RESOURCE);
  Sweep sweep = { model, folders, cs_transaction_new () };

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      g_autofree const char **paths = cs_properties_get_strv (&resource->properties, CS_RESOURCE_CHECKPOINTS);

      for (guint j = 0; paths[j] != NULL; j++)
        {
          g_hash_table_add (folders, cs_checkpoint_build_folder (CS_CHECKPOINT_VERSIONS, resource->id, paths[j]));
          g_hash_table_add (folders, cs_checkpoint_build_folder (CS_CHECKPOINT_TROUBLES, resource->id, paths[j]));
        }
    }
  cs_tree_visit (cs_model_get_tree (model), CS_CHECKPOINT_VERSIONS, sweep_cb, &sweep);
  cs_tree_visit (cs_model_get_tree (model), CS_CHECKPOINT_TROUBLES, sweep_cb, &sweep);
  return sweep.change;
}
