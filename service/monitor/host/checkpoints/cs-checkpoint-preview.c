/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>
#include <sys/stat.h>

#include "cluster-error.h"
#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-copies.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-preview.h"

/* Lists how this node's version of a checkpoint differs from the cluster's, without changing either. */

#define CHANGES_MAX 1000
#define TEXTS_MAX ((gsize) 512 * 1024)

typedef struct
{
  ClusterResource *resource;
  const char *id;
  const char *version;
  CsCheckpointShow show;
  gconstpointer user_data;
  const char *path; /* of the checkpoint that is being read */
  gint64 copy_us;   /* when the kept copy that is compared was edited; 0 if unknown, and -1 without such a copy */
  GVariantBuilder changes;
  guint count;
  gsize size;
  gboolean may_save;
} Preview;

static gboolean
keep_all (GVariant *entry, gpointer user_data)
{
  return TRUE;
}

static void
add_side (Preview *self, GVariantDict *change, const char *path, const char *side, GVariant *entry)
{
  g_autofree char *key = g_strconcat (side, "-text", NULL), *text = NULL;
  guint mode;

  if (entry == NULL)
    return;
  g_variant_get_child (entry, 1, "u", &mode);
  g_variant_dict_insert (change, side, "u", mode);
  text = S_ISREG (mode) && self->size < TEXTS_MAX ? self->show (path, entry, self->user_data) : NULL;
  if (text == NULL)
    return;
  g_variant_dict_insert (change, key, "s", text);
  self->size += strlen (text);
}

static gint64
find_edit_time (Preview *self, const char *path)
{
  struct stat info;

  if (self->copy_us >= 0)
    return self->copy_us;
  return lstat (path, &info) == 0 ? (gint64) info.st_ctim.tv_sec * G_USEC_PER_SEC + info.st_ctim.tv_nsec / 1000 : 0;
}

static void
add_change_cb (const char *name, GVariant *own, GVariant *current, gpointer user_data)
{
  Preview *self = user_data;
  g_autofree char *path = g_build_filename (self->path, name, NULL);
  g_auto (GVariantDict) change = G_VARIANT_DICT_INIT (NULL);

  if (self->count++ >= CHANGES_MAX)
    return;
  g_variant_dict_insert (&change, "name", "s", path);
  g_variant_dict_insert (&change, "checkpoint", "s", self->path);
  if (own != NULL)
    g_variant_dict_insert (&change, "node-time", "x", find_edit_time (self, path));
  add_side (self, &change, path, "node", own);
  add_side (self, &change, path, "cluster", current);
  g_variant_builder_add_value (&self->changes, g_variant_dict_end (&change));
}

/* Returns the files that the node would save. */
static GVariant *
merge (Preview *self, GVariant *record, GVariant *local, GVariant *current, GError **error)
{
  g_autoptr (GVariant) base = g_variant_lookup_value (record, "base", G_VARIANT_TYPE (CS_CHECKPOINT_INDEX_TYPE));
  g_autoptr (CsCheckpointMerge) merged =
    cs_checkpoint_merge_new (local, g_variant_n_children (local) > 0 ? base : NULL, current, keep_all, NULL);
  CsCheckpointCopies copies;
  GVariant *files;

  cs_checkpoint_copies_init (&copies, record);
  if (copies.open->len > 0 && g_str_equal (self->version, "local"))
    {
      self->copy_us = copies.edited_us;
      files = cs_checkpoint_copies_take (&copies, merged->files, error);
    }
  else
    files = g_variant_ref (merged->files);
  cs_checkpoint_copies_clear (&copies);
  return files;
}

static gboolean
compare (Preview *self, GVariant *state, GVariant *stored, GError **error)
{
  g_autoptr (GVariant) record = g_variant_lookup_value (state, "record", G_VARIANT_TYPE_VARDICT);
  g_autoptr (GVariant) current = cs_checkpoint_files_localize (self->path, stored, error), local = NULL, own = NULL;
  g_autoptr (GError) problem = NULL;

  if (current == NULL)
    return FALSE;
  local = cs_checkpoint_files_read (self->path, &problem);
  if (local == NULL && !g_error_matches (problem, CLUSTER_ERROR, CLUSTER_ERROR_NOT_FOUND))
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (local == NULL)
    local = cs_checkpoint_files_new_empty ();
  self->copy_us = -1;
  own = g_str_equal (self->version, "cluster") ? g_variant_ref (local) : merge (self, record, local, current, error);
  if (own != NULL)
    cs_checkpoint_visit_changes (own, current, add_change_cb, self);
  return own != NULL;
}

static gboolean
add_checkpoint (Preview *self, GError **error)
{
  ClusterResource *resource = self->resource;
  g_autoptr (GVariant) arguments = g_variant_ref_sink (g_variant_new ("(ss)", self->id, self->path));
  g_autoptr (GVariant) options = g_variant_ref_sink (g_variant_new_parsed ("{'type': <%s>}", resource->type_name));
  g_autoptr (GVariant) state = resource->ask (resource->ask_data, "LoadCheckpoint", arguments, options, NULL, error);
  g_autoptr (GVariant) value = state != NULL ? g_variant_lookup_value (state, "current", NULL) : NULL, stored = NULL;
  gboolean may_save = FALSE;

  if (value == NULL)
    return state != NULL;
  g_variant_lookup (state, "may-save", "b", &may_save);
  self->may_save &= may_save;
  stored = g_variant_is_of_type (value, G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE)) ? g_variant_ref (value)
                                                                                   : cs_checkpoint_chunks_join (value);
  return g_variant_n_children (stored) == 0 || compare (self, state, stored, error);
}

/*
 * @input has the resource's `id`, the `paths` of checkpoints, and the node's `version`: "edits" has its unsaved edits,
 * "local" also those of its kept copy, and "cluster" is all that the cluster's version would replace.
 *
 * Returns `may-save` (b) and `changes` (aa{sv}). Each has `name` and `checkpoint`, the mode as `node` and `cluster` for
 * each version that has the file, and perhaps `node-time`, `node-text` and `cluster-text`. Blocks.
 */
GVariant *
cs_checkpoint_preview (ClusterResource *resource,
                       GVariant *input,
                       CsCheckpointShow show,
                       gconstpointer user_data,
                       GError **error)
{
  Preview self = { resource, "", "", show, user_data, .may_save = TRUE };
  g_autofree const char **paths = NULL;

  g_variant_lookup (input, "id", "&s", &self.id);
  g_variant_lookup (input, "version", "&s", &self.version);
  g_variant_lookup (input, "paths", "^a&s", &paths);
  g_variant_builder_init (&self.changes, G_VARIANT_TYPE ("aa{sv}"));
  for (guint i = 0; paths != NULL && (self.path = paths[i]) != NULL; i++)
    if (!add_checkpoint (&self, error))
      {
        g_variant_builder_clear (&self.changes);
        return NULL;
      }
  return g_variant_new_parsed ("{'changes': %v, 'may-save': <%b>}", g_variant_builder_end (&self.changes),
                               self.may_save);
}
