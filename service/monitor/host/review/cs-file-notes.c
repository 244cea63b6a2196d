/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <fcntl.h>
#include <unistd.h>

#include "cs-drift.h"
#include "cs-file-notes.h"
#include "cs-package-defaults.h"
#include "cs-stamp.h"
#include "cs-system-facts.h"

/* The notes are sent to all nodes, and only recent edits matter. */
#define DATED_MAX 32

/* A file that a sync has put back must not look like the newest edit, but its ctime cannot be set. So its mtime holds
 * the time of the edit, with these nanoseconds after the millisecond as a mark. */
#define RESTORED_NS 314159

/* Until it is written again, @path counts as edited at @edited_ms. */
void
cs_file_notes_backdate (const char *path, gint64 edited_ms)
{
  const struct timespec times[] = {
    { .tv_nsec = UTIME_OMIT },
    { .tv_sec = edited_ms / 1000, .tv_nsec = edited_ms % 1000 * 1000000 + RESTORED_NS },
  };

  utimensat (AT_FDCWD, path, times, AT_SYMLINK_NOFOLLOW);
}

/* A change of the mode or owner, and a copy that keeps the old mtime, are edits too. */
gint64
cs_file_notes_get_edit_ms (const struct stat *info)
{
  const struct timespec *edited = info->st_mtim.tv_nsec % 1000000 == RESTORED_NS ? &info->st_mtim : &info->st_ctim;

  return (gint64) edited->tv_sec * 1000 + edited->tv_nsec / 1000000;
}

static gint64
get_edit_ms (const CsConfigurationFile *file)
{
  return cs_file_notes_get_edit_ms (&file->info);
}

static int
compare_newest_first (gconstpointer first, gconstpointer second)
{
  gint64 a = get_edit_ms (*(CsConfigurationFile *const *) first),
         b = get_edit_ms (*(CsConfigurationFile *const *) second);

  return (a < b) - (a > b);
}

static void
add_note (GVariantBuilder *notes, const char *path, const char *text)
{
  g_autofree char *name = g_strconcat (CS_FACT_FILE, path, NULL), *valid = cs_configuration_files_encode (name);

  g_variant_builder_add (notes, "{ss}", valid, text);
}

static void
renew_packaged (CsFileNotes *self, ClusterResource *resource, const CsConfigurationFiles *list, GVariant *facts)
{
  g_autoptr (GString) stamp = g_string_new (NULL);

  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (file->is_compared && !S_ISDIR (file->info.st_mode) && !g_str_has_prefix (file->path, "/etc/"))
        cs_stamp_add_info (stamp, file->path, &file->info);
    }
  if (!cs_stamp_renew (&self->stamp, stamp) && self->packaged != NULL)
    return;
  g_strfreev (self->packaged);
  self->packaged = cs_system_facts_list_packaged (resource, facts);
}

static void
renew_defaults (CsFileNotes *self, const CsConfigurationFiles *list)
{
  g_autoptr (GString) stamp = g_string_new (NULL);

  cs_package_defaults_stamp ("/var", stamp);
  for (guint i = 0; i < list->files->len; i++)
    {
      const CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (file->is_compared)
        cs_stamp_add_info (stamp, file->path, &file->info);
    }
  if (!cs_stamp_renew (&self->defaults_stamp, stamp))
    return;
  g_clear_pointer (&self->defaults, g_hash_table_unref);
  self->defaults = cs_package_defaults_find ("/var", list);
}

void
cs_file_notes_clear (CsFileNotes *self)
{
  g_clear_pointer (&self->stamp, g_free);
  g_clear_pointer (&self->packaged, g_strfreev);
  g_clear_pointer (&self->defaults_stamp, g_free);
  g_clear_pointer (&self->defaults, g_hash_table_unref);
}

/* Returns the notes about the files in @list, whose @facts are known; see cs-drift.h. Blocks. */
GVariant *
cs_file_notes_collect (CsFileNotes *self, ClusterResource *resource, const CsConfigurationFiles *list, GVariant *facts)
{
  GVariantBuilder notes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GPtrArray) own = g_ptr_array_new ();

  renew_packaged (self, resource, list, facts);
  renew_defaults (self, list);
  if (geteuid () != 0 && list->n_compared > 0)
    add_note (&notes, "", CS_NOTE_FIXED);
  for (guint i = 0; i < list->files->len; i++)
    {
      CsConfigurationFile *file = &g_array_index (list->files, CsConfigurationFile, i);

      if (self->packaged != NULL && g_strv_contains ((const char *const *) self->packaged, file->path))
        add_note (&notes, file->path, CS_NOTE_FIXED);
      else if (g_hash_table_contains (self->defaults, file->path))
        add_note (&notes, file->path, CS_NOTE_DEFAULT);
      else if (file->is_compared)
        g_ptr_array_add (own, file);
    }
  g_ptr_array_sort (own, compare_newest_first);
  for (guint i = 0; i < MIN (own->len, DATED_MAX); i++)
    {
      g_autofree char *time = g_strdup_printf ("%" G_GINT64_FORMAT, get_edit_ms (own->pdata[i]));

      add_note (&notes, ((CsConfigurationFile *) own->pdata[i])->path, time);
    }
  return g_variant_ref_sink (g_variant_builder_end (&notes));
}
