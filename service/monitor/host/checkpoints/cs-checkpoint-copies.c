/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <string.h>

#include "cs-checkpoint-copies.h"
#include "cs-checkpoint-files.h"
#include "cs-checkpoint-merge.h"

/* The record must fit one value of the database. Older copies stay on the disk. */
#define OPEN_MAX 3

void
cs_checkpoint_copies_init (CsCheckpointCopies *self, GVariant *record)
{
  g_autoptr (GVariant) open = g_variant_lookup_value (record, "copies", G_VARIANT_TYPE (CS_CHECKPOINT_COPIES_TYPE));

  self->open = g_ptr_array_new_with_free_func ((GDestroyNotify) g_variant_unref);
  self->newest = NULL;
  g_variant_lookup (record, "newest-copy", "s", &self->newest);
  self->edited_us = 0;
  g_variant_lookup (record, "copy-edited", "x", &self->edited_us);
  for (gsize i = 0; open != NULL && i < g_variant_n_children (open); i++)
    g_ptr_array_add (self->open, g_variant_get_child_value (open, i));
}

void
cs_checkpoint_copies_clear (CsCheckpointCopies *self)
{
  g_clear_pointer (&self->open, g_ptr_array_unref);
  g_clear_pointer (&self->newest, g_free);
}

void
cs_checkpoint_copies_store (CsCheckpointCopies *self, GVariantDict *record)
{
  g_variant_dict_insert_value (record, "copies",
                               g_variant_new_array (g_variant_type_element (G_VARIANT_TYPE (CS_CHECKPOINT_COPIES_TYPE)),
                                                    (GVariant **) self->open->pdata, self->open->len));
  if (self->newest != NULL)
    g_variant_dict_insert (record, "newest-copy", "s", self->newest);
  if (self->open->len > 0)
    g_variant_dict_insert (record, "copy-edited", "x", self->edited_us);
}

/* Copies @path, which holds @files, unless the newest copy has them too. With %NULL for @files, @path is moved away. */
gboolean
cs_checkpoint_copies_make (CsCheckpointCopies *self, const char *path, GVariant *files, GError **error)
{
  g_autoptr (GVariant) kept =
    self->newest != NULL && files != NULL ? cs_checkpoint_files_read (self->newest, NULL) : NULL;
  char *copy;

  if (kept != NULL && cs_checkpoint_files_equal (kept, files))
    return TRUE;
  copy =
    files != NULL ? cs_checkpoint_files_keep_copy (path, NULL, error) : cs_checkpoint_files_set_aside (path, error);
  if (copy == NULL)
    return FALSE;
  g_free (self->newest);
  self->newest = copy;
  return TRUE;
}

/* Makes the newest copy a problem. @displaced is the index of the changes that only the copy has; empty if unknown. */
void
cs_checkpoint_copies_open (CsCheckpointCopies *self, const char *cause, GVariant *displaced)
{
  for (guint i = self->open->len; i-- > 0;)
    {
      g_autofree char *copy = NULL;

      g_variant_get_child (self->open->pdata[i], 0, "s", &copy);
      if (g_str_equal (copy, self->newest))
        g_ptr_array_remove_index (self->open, i);
    }
  self->edited_us = 0;
  if (self->open->len >= OPEN_MAX)
    g_ptr_array_remove_index (self->open, 0);
  g_ptr_array_add (self->open, g_variant_ref_sink (
                                 g_variant_new ("(ss@" CS_CHECKPOINT_INDEX_TYPE ")", self->newest, cause, displaced)));
}

/* Closes the copies that were deleted, and those whose changes are back in the local files, which have @index. */
void
cs_checkpoint_copies_prune (CsCheckpointCopies *self, GVariant *index)
{
  for (guint i = self->open->len; i-- > 0;)
    {
      g_autoptr (GVariant) displaced = NULL;
      g_autofree char *copy = NULL;
      struct stat info;

      g_variant_get (self->open->pdata[i], "(ss@" CS_CHECKPOINT_INDEX_TYPE ")", &copy, NULL, &displaced);
      if (lstat (copy, &info) != 0
          || (g_variant_n_children (displaced) > 0 && cs_checkpoint_index_contains (index, displaced)))
        g_ptr_array_remove_index (self->open, i);
    }
}

/* Closes the last open copy. Returns: (nullable): @files with the changes of that copy */
GVariant *
cs_checkpoint_copies_take (CsCheckpointCopies *self, GVariant *files, GError **error)
{
  g_autoptr (GVariant) displaced = NULL, kept = NULL;
  g_autofree char *copy = NULL;

  g_variant_get (self->open->pdata[self->open->len - 1], "(ss@" CS_CHECKPOINT_INDEX_TYPE ")", &copy, NULL, &displaced);
  kept = cs_checkpoint_files_read (copy, error);
  if (kept == NULL)
    return NULL;
  g_ptr_array_remove_index (self->open, self->open->len - 1);
  return g_variant_n_children (displaced) > 0 ? cs_checkpoint_take_changes (files, kept, displaced)
                                              : g_steal_pointer (&kept);
}

/* Whether @entry of the checkpoint @path is nobody's work: a configuration file as its package installed it, or a link
 * to such a file. @status is the text of dpkg's status file, which has a line " PATH MD5" for each. */
gboolean
cs_checkpoint_is_packaged (const char *status, const char *path, GVariant *entry)
{
  g_autofree char *name = NULL, *file = NULL, *digest = NULL, *line = NULL;
  g_autoptr (GVariant) content = NULL;
  const guint8 *data;
  gsize size;
  guint mode;

  g_variant_get (entry, "(suss@ay)", &name, &mode, NULL, NULL, &content);
  data = g_variant_get_fixed_array (content, &size, 1);
  file = S_ISLNK (mode) ? g_strndup ((const char *) data, size) : g_build_filename (path, name, NULL);
  digest = S_ISLNK (mode) ? g_strdup ("") : g_compute_checksum_for_data (G_CHECKSUM_MD5, data, size);
  line = g_strconcat ("\n ", file, " ", digest, NULL);
  return !S_ISDIR (mode) && file != NULL && *file == '/' && strstr (status, line) != NULL;
}
