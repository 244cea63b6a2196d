/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <errno.h>
#include <glib/gi18n-lib.h>
#include <glib/gstdio.h>
#include <string.h>

#include "cluster-error.h"
#include "cs-checkpoint-files.h"
#include "cs-configuration-copy.h"
#include "cs-configuration-entry.h"

/* Copies files between nodes. A write that fails leaves the node as it was. */

/* Returns the entries of those @paths that @list covers. */
GVariant *
cs_configuration_copy_read (const CsConfigurationFiles *list, const char *const *paths, GError **error)
{
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  gsize total = 0;

  for (guint i = 0; paths[i] != NULL; i++)
    {
      g_autoptr (GVariant) entry = NULL;

      if (!cs_configuration_files_covers (list, paths[i]))
        continue;
      entry = cs_configuration_entry_read (paths[i], error);
      if (entry == NULL)
        return NULL;
      total += g_variant_get_size (entry);
      if (total > CS_CONFIGURATION_COPY_MAX)
        {
          g_set_error_literal (error, CLUSTER_ERROR, CLUSTER_ERROR_FAILED,
                               _ ("the files that differ are larger than 8 MiB in total; copy them with rsync"));
          return NULL;
        }
      g_variant_builder_add_value (&files, entry);
    }
  return g_variant_ref_sink (g_variant_builder_end (&files));
}

/* One change on this node. Either entry is NULL if nothing is there. */
typedef struct
{
  const char *path;
  GVariant *before;
  GVariant *after;
} Change;

static void
clear_change (gpointer data)
{
  g_clear_pointer (&((Change *) data)->before, g_variant_unref);
  g_clear_pointer (&((Change *) data)->after, g_variant_unref);
}

/* Returns the directory of the copies, which is "" if no file is replaced. */
static char *
keep_copies (GArray *changes, const char *backups, GError **error)
{
  g_autoptr (GDateTime) now = g_date_time_new_now_local ();
  g_autofree char *time = g_date_time_format (now, "%Y%m%d-%H%M%S");
  g_autofree char *directory = g_strdup_printf ("%s/%s-XXXXXX", backups, time);
  gboolean exists = FALSE;

  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);
      g_autofree char *copy = NULL;

      if (change->before == NULL || cs_configuration_entry_is_directory (change->before))
        continue;
      if (!exists && (g_mkdir_with_parents (backups, 0700) != 0 || g_mkdtemp (directory) == NULL))
        {
          cs_checkpoint_fail (error, backups, g_strerror (errno));
          return NULL;
        }
      exists = TRUE;
      copy = g_build_filename (directory, change->path, NULL);
      if (!cs_configuration_entry_write (copy, change->before, error))
        return NULL;
    }
  return g_strdup (exists ? directory : "");
}

/* Returns the entries of @files (nullable) by their names. */
static GHashTable *
index_entries (GVariant *files)
{
  GHashTable *entries = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, (GDestroyNotify) g_variant_unref);

  for (gsize i = 0; files != NULL && i < g_variant_n_children (files); i++)
    {
      GVariant *entry = g_variant_get_child_value (files, i);
      char *name;

      g_variant_get_child (entry, 0, "s", &name);
      g_hash_table_replace (entries, name, entry);
    }
  return entries;
}

/* Returns NULL unless @entry (nullable) is a regular file. */
static GBytes *
dup_content (GVariant *entry)
{
  g_autoptr (GVariant) data = NULL;
  guint mode = 0;

  if (entry != NULL)
    g_variant_get (entry, "(&su&s&s@ay)", NULL, &mode, NULL, NULL, &data);
  return S_ISREG (mode) ? g_variant_get_data_as_bytes (data) : NULL;
}

/* This node's own settings survive, even if the source lacks their file. */
static void
keep_node_lines (const CsConfigurationFiles *list, Change *change)
{
  g_autoptr (GBytes) own = dup_content (change->before), incoming = dup_content (change->after);
  g_autoptr (GBytes) merged = cs_configuration_files_merge (list, incoming, own);
  const char *owner, *group;
  GVariant *entry;
  guint mode;

  if (merged == NULL || (own == NULL && change->before != NULL)
      || (incoming == NULL && (change->after != NULL || g_bytes_get_size (merged) == 0)))
    return;
  g_variant_get (incoming != NULL ? change->after : change->before, "(&su&s&s@ay)", NULL, &mode, &owner, &group, NULL);
  entry = g_variant_new ("(suss@ay)", change->path, mode, owner, group,
                         g_variant_new_from_bytes (G_VARIANT_TYPE_BYTESTRING, merged, TRUE));
  g_clear_pointer (&change->after, g_variant_unref);
  change->after = g_variant_ref_sink (entry);
}

/* Reads what is there, and fails before any change if an owner does not exist here. */
static gboolean
prepare (Change *change, GError **error)
{
  g_autoptr (GError) problem = NULL;
  const char *owner, *group;
  uid_t uid;
  gid_t gid;

  change->before = cs_configuration_entry_read (change->path, &problem);
  if (problem != NULL && problem->code != CLUSTER_ERROR_NOT_FOUND)
    {
      g_propagate_error (error, g_steal_pointer (&problem));
      return FALSE;
    }
  if (change->after == NULL)
    return TRUE;
  g_variant_get (change->after, "(&su&s&s@ay)", NULL, NULL, &owner, &group, NULL);
  return cs_checkpoint_find_owner (change->path, owner, group, &uid, &gid, error);
}

static gboolean
has_effect (const Change *change)
{
  if (change->before == NULL || change->after == NULL)
    return change->before != change->after;
  return !g_variant_equal (change->before, change->after);
}

/* Unless it @must_make_room, new files come first, so that a crash halfway leaves the application with too many files
 * rather than too few. */
static gboolean
apply (GArray *changes, gboolean must_make_room, GError **error)
{
  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);

      must_make_room |=
        change->before != NULL && change->after != NULL
        && cs_configuration_entry_is_directory (change->before) != cs_configuration_entry_is_directory (change->after);
    }
  for (guint pass = 0; pass < 2; pass++)
    for (guint i = 0; i < changes->len; i++)
      {
        gboolean is_removing = (pass == 0) == must_make_room;
        const Change *change = &g_array_index (changes, Change, is_removing ? changes->len - 1 - i : i);
        gboolean must_go = change->before != NULL
                           && (change->after == NULL
                               || cs_configuration_entry_is_directory (change->before)
                                    != cs_configuration_entry_is_directory (change->after));

        if (is_removing ? must_go && !cs_configuration_entry_remove (change->path, error)
                        : change->after != NULL && !cs_configuration_entry_write (change->path, change->after, error))
          return FALSE;
      }
  return TRUE;
}

/* Reverses the part of @changes that was applied. The new files go first, because they may have filled the disk. */
static gboolean
roll_back (GArray *changes, GError **error)
{
  g_autoptr (GArray) reversed = g_array_new (FALSE, TRUE, sizeof (Change));

  g_array_set_clear_func (reversed, clear_change);
  for (guint i = 0; i < changes->len; i++)
    {
      const Change *done = &g_array_index (changes, Change, i);
      Change change = { done->path, cs_configuration_entry_read (done->path, NULL),
                        done->before != NULL ? g_variant_ref (done->before) : NULL };

      if (has_effect (&change))
        g_array_append_val (reversed, change);
      else
        clear_change (&change);
    }
  return apply (reversed, TRUE, error);
}

/* Adds the time at which @path was edited to the a{sx} @times. */
static void
add_time (GVariantBuilder *times, const char *path)
{
  gint64 edited_ms = cs_configuration_entry_get_edit_ms (path);

  if (edited_ms != 0)
    g_variant_builder_add (times, "{sx}", path, edited_ms);
}

/* Returns the input that reverses @changes, or NULL if it would be too large. */
static GVariant *
build_undo (GArray *changes)
{
  g_auto (GVariantBuilder) paths = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a(sb)"));
  g_auto (GVariantBuilder) files = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_auto (GVariantBuilder) times = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{sx}"));
  gsize total = 0;

  for (guint i = 0; i < changes->len; i++)
    {
      const Change *change = &g_array_index (changes, Change, i);
      g_autofree char *parent = g_path_get_dirname (change->path);

      g_variant_builder_add (&paths, "(sb)", change->path, change->before != NULL);
      add_time (&times, parent);
      if (change->before == NULL)
        continue;
      add_time (&times, change->path);
      g_variant_builder_add_value (&files, change->before);
      total += g_variant_get_size (change->before);
    }
  if (total > CS_CONFIGURATION_COPY_MAX)
    return NULL;
  return g_variant_ref_sink (g_variant_new_parsed ("{'paths': %v, 'files': %v, 'times': %v}",
                                                   g_variant_builder_end (&paths), g_variant_builder_end (&files),
                                                   g_variant_builder_end (&times)));
}

static void
restore_times (const CsConfigurationFiles *list, GVariant *input)
{
  g_autoptr (GVariantIter) iter = NULL;
  const char *path;
  gint64 edited_ms;

  g_variant_lookup (input, "times", "a{sx}", &iter);
  while (iter != NULL && g_variant_iter_next (iter, "{&sx}", &path, &edited_ms))
    if (cs_configuration_files_covers (list, path))
      cs_configuration_entry_backdate (path, edited_ms);
}

/* Adds to @changes what @input would really change, and to @skipped the paths that must not be written. */
static gboolean
list_changes (const CsConfigurationFiles *list, GVariant *input, GArray *changes, GPtrArray *skipped, GError **error)
{
  g_autoptr (GVariant) paths = g_variant_lookup_value (input, "paths", G_VARIANT_TYPE ("a(sb)"));
  g_autoptr (GVariant) files = g_variant_lookup_value (input, "files", G_VARIANT_TYPE (CS_CHECKPOINT_FILES_TYPE));
  g_autoptr (GHashTable) entries = index_entries (files);

  for (gsize i = 0; paths != NULL && files != NULL && i < g_variant_n_children (paths); i++)
    {
      GVariant *entry;
      const char *path;
      gboolean is_wanted;
      Change *change;

      g_variant_get_child (paths, i, "(&sb)", &path, &is_wanted);
      entry = is_wanted ? g_hash_table_lookup (entries, path) : NULL;
      if ((is_wanted && entry == NULL)
          || !(cs_configuration_files_covers (list, path)
               || (is_wanted && cs_configuration_files_may_arrive (list, path))))
        {
          g_ptr_array_add (skipped, (gpointer) path);
          continue;
        }
      g_array_set_size (changes, changes->len + 1);
      change = &g_array_index (changes, Change, changes->len - 1);
      *change = (Change){ path, NULL, entry != NULL ? g_variant_ref (entry) : NULL };
      if (!prepare (change, error))
        return FALSE;
      keep_node_lines (list, change);
      if (!has_effect (change))
        g_array_set_size (changes, changes->len - 1);
    }
  return TRUE;
}

/*
 * @input has `paths` (a(sb): sorted, with whether the source has each) and `files` (the source's entries). With
 * `complete`, a path that would be skipped is an error. Copies of the replaced files go below @backups. Returns an
 * a{sv} with `kept` (s), `skipped` (as), and `undo` (a{sv}), which is the input that restores the previous files unless
 * they are too large.
 */
GVariant *
cs_configuration_copy_write (const CsConfigurationFiles *list, GVariant *input, const char *backups, GError **error)
{
  g_autoptr (GArray) changes = g_array_new (FALSE, TRUE, sizeof (Change));
  g_autoptr (GPtrArray) skipped = g_ptr_array_new ();
  g_auto (GVariantDict) output = G_VARIANT_DICT_INIT (NULL);
  g_autoptr (GVariant) undo = NULL;
  g_autofree char *kept = NULL;

  g_array_set_clear_func (changes, clear_change);
  /* Serializing it later would invalidate the paths that are borrowed from it. */
  g_variant_get_data (input);
  if (!list_changes (list, input, changes, skipped, error))
    return NULL;
  if (skipped->len > 0 && g_variant_lookup (input, "complete", "b", NULL))
    {
      cs_checkpoint_fail (error, skipped->pdata[0],
                          _ ("only a link leads to this file, so it is not written. Copy it yourself"));
      return NULL;
    }
  kept = keep_copies (changes, backups, error);
  if (kept == NULL)
    return NULL;
  undo = build_undo (changes);
  if (!apply (changes, FALSE, error))
    {
      if (!roll_back (changes, NULL))
        g_prefix_error (error, _ ("stopped halfway, with the previous files in %s: "), *kept != '\0' ? kept : backups);
      else if (undo != NULL)
        restore_times (list, undo);
      return NULL;
    }
  restore_times (list, input);
  g_variant_dict_insert (&output, "kept", "s", kept);
  g_variant_dict_insert_value (&output, "skipped",
                               g_variant_new_strv ((const char *const *) skipped->pdata, skipped->len));
  if (undo != NULL)
    g_variant_dict_insert_value (&output, "undo", undo);
  return g_variant_ref_sink (g_variant_dict_end (&output));
}
