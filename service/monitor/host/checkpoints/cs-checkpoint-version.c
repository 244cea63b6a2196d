/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-checkpoint-chunks.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"
#include "cs-checkpoint-version.h"

/* Fills the empty @self with the version @key of @state, the reply to LoadCheckpoint, if it has one. The clusterd of
 * release 0.5 can reply with files in place of chunks. */
gboolean
cs_checkpoint_version_init (CsCheckpointVersion *self,
                            const char *path,
                            GVariant *state,
                            const char *key,
                            GError **error)
{
  g_autoptr (GVariant) stored = g_variant_lookup_value (state, key, G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));

  self->chunks = g_variant_lookup_value (state, key, G_VARIANT_TYPE (CS_CHECKPOINT_CHUNKS_TYPE));
  if (self->chunks != NULL)
    stored = cs_checkpoint_chunks_join (self->chunks);
  if (stored == NULL)
    return TRUE;
  if (g_variant_n_children (stored) == 0)
    return cs_checkpoint_fail (error, path, _ ("the saved version is damaged; remove the checkpoint and add it again"));
  self->files = cs_checkpoint_files_localize (path, stored, error);
  if (self->files == stored && self->chunks != NULL)
    self->digests = g_variant_ref_sink (cs_checkpoint_list_digests (self->chunks));
  return self->files != NULL;
}

void
cs_checkpoint_version_clear (CsCheckpointVersion *self)
{
  g_clear_pointer (&self->files, g_variant_unref);
  g_clear_pointer (&self->chunks, g_variant_unref);
  g_clear_pointer (&self->digests, g_variant_unref);
  g_clear_pointer (&self->index, g_variant_unref);
}

/* Returns: (transfer full): the index of @files. It costs little if they resemble this version, and @memo knows it. */
GVariant *
cs_checkpoint_version_index (CsCheckpointVersion *self, GVariant *files, CsCheckpointMemo *memo)
{
  if (self->files == NULL)
    return cs_checkpoint_index_new (files);
  if (self->index == NULL)
    {
      gboolean is_known =
        self->digests != NULL && memo->digests != NULL && g_variant_equal (self->digests, memo->digests);

      self->index = is_known ? g_variant_ref (memo->index) : cs_checkpoint_index_new (self->files);
      if (self->digests != NULL)
        cs_checkpoint_memo_set (memo, self->digests, self->index);
    }
  return files == self->files ? g_variant_ref (self->index)
                              : cs_checkpoint_index_derive (files, self->files, self->index);
}

/* A floating @digests is taken over. With %NULL for both, it frees the fields. */
void
cs_checkpoint_memo_set (CsCheckpointMemo *self, GVariant *digests, GVariant *index)
{
  g_clear_pointer (&self->digests, g_variant_unref);
  g_clear_pointer (&self->index, g_variant_unref);
  if (digests != NULL)
    *self = (CsCheckpointMemo){ g_variant_ref_sink (digests), g_variant_ref (index) };
}
