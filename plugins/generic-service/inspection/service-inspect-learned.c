/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <dirent.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "service-inspect-parts.h"
#include "service-places.h"

/*
 * What only the running node can find out: the observed files, and the targets of links. The cluster stores these
 * lessons and gives them to all nodes, as an a{ss} of paths and kinds. A file is compared only once it has come back
 * that way, so that all nodes compare the same files.
 */

#define KIND_DATA "data"
#define KIND_FILE "file"
#define KIND_BULK "bulk" /* too large for a sync, so only its size or the number of its files is compared */
#define KIND_LINK "link" /* selects a release; a sync must not point it to one that a node has only in part */

#define FILE_SIZE_MAX ((off_t) 4 * 1024 * 1024)
#define COUNTED_MAX 20000

static GPtrArray *
select_kind (GVariant *lessons, const char *wanted)
{
  GPtrArray *paths = service_set_new ();
  const char *path, *kind;
  GVariantIter iter;

  for (g_variant_iter_init (&iter, lessons); g_variant_iter_next (&iter, "{&s&s}", &path, &kind);)
    if (*path == '/' && g_str_equal (kind, wanted))
      service_set_add (paths, path);
  return paths;
}

/* Users and servers create subdirectories, so the data is the topmost directory in which they can do that. */
static char *
find_top (const char *path)
{
  g_autofree char *tree = service_place_dup_tree (path);
  char *top = g_strdup (path);
  struct stat info;

  while (strlen (top) > strlen (tree))
    {
      char *slash = strrchr (top, '/');

      *slash = '\0';
      if (stat (top, &info) != 0 || (info.st_uid == 0 && (info.st_mode & (S_IWGRP | S_IWOTH)) == 0))
        {
          *slash = '/';
          break;
        }
    }
  return top;
}

static void
add_written (ServiceSurvey *survey, const char *path)
{
  if (service_set_covers (survey->skipped, path) || !g_file_test (path, G_FILE_TEST_EXISTS))
    return;
  service_set_add_tree (survey->data, path);
  service_set_add (survey->kept, path);
}

/* Reviews already compare the certificates that the configuration names, through their links. */
static gboolean
is_named_certificate (ServiceSurvey *survey, const char *path)
{
  for (guint i = 0; service_place_is_certificate (path) && i < survey->mentions->len; i++)
    {
      const char *mention = survey->mentions->pdata[i];
      g_autofree char *target = service_set_covers (survey->skipped, mention) ? NULL : realpath (mention, NULL);

      if (target != NULL && service_path_is_within (path, target))
        return TRUE;
    }
  return FALSE;
}

static void
learn (GVariantBuilder *news, GVariant *lessons, const char *path, const char *kind)
{
  const char *known = "";

  g_variant_lookup (lessons, path, "&s", &known);
  if (!g_str_equal (known, kind) && !g_str_equal (known, KIND_DATA))
    g_variant_builder_add (news, "{ss}", path, kind);
}

static void
learn_read (ServiceSurvey *survey, GVariantBuilder *news, GVariant *lessons, const char *entry)
{
  g_autofree char *path = g_canonicalize_filename (entry, "/");
  struct stat info;

  if (service_set_covers (survey->skipped, path) || service_inspect_is_data (survey, path)
      || service_set_covers (survey->configuration, path) || service_set_covers (survey->outputs, path)
      || service_set_covers (survey->linked, path) || lstat (path, &info) != 0 || is_named_certificate (survey, path))
    return;
  learn (news, lessons, path, S_ISDIR (info.st_mode) || info.st_size > FILE_SIZE_MAX ? KIND_BULK : KIND_FILE);
}

/* Adds the data in @lessons and in the observer's @record (nullable). */
void
service_inspect_recall_data (ServiceSurvey *survey, GVariant *lessons, GVariant *record)
{
  g_autoptr (GPtrArray) known = select_kind (lessons, KIND_DATA);
  g_autofree const char **writes = NULL;

  for (guint i = 0; i < known->len; i++)
    add_written (survey, known->pdata[i]);
  if (record != NULL)
    g_variant_get_child (record, 1, "^a&s", &writes);
  for (guint i = 0; writes != NULL && writes[i] != NULL; i++)
    {
      g_autofree char *path = g_canonicalize_filename (writes[i], "/"), *top = NULL;

      if (service_set_covers (survey->skipped, path) || service_set_covers (survey->kept, path))
        continue;
      top = find_top (path);
      add_written (survey, top);
    }
}

/* Returns what @lessons lack, as a floating a{ss}. */
GVariant *
service_inspect_list_news (ServiceSurvey *survey, GVariant *lessons, GVariant *record)
{
  GVariantBuilder news = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autofree const char **reads = NULL;

  for (guint i = 0; i < survey->kept->len; i++)
    learn (&news, lessons, survey->kept->pdata[i], KIND_DATA);
  for (guint i = 0; i < survey->linked->len; i++)
    learn (&news, lessons, survey->linked->pdata[i], KIND_FILE);
  for (guint i = 0; i < survey->switches->len && !survey->is_stack; i++)
    if (!service_set_covers (survey->configuration, survey->switches->pdata[i]))
      learn (&news, lessons, survey->switches->pdata[i], KIND_LINK);
  if (record != NULL)
    g_variant_get_child (record, 0, "^a&s", &reads);
  for (guint i = 0; reads != NULL && reads[i] != NULL; i++)
    learn_read (survey, &news, lessons, reads[i]);
  return g_variant_builder_end (&news);
}

/* Returns the paths of @kind that are neither data nor configuration. The result is the same on all nodes. */
static GPtrArray *
select_compared (ServiceSurvey *survey, GVariant *lessons, const char *kind)
{
  g_autoptr (GPtrArray) data = select_kind (lessons, KIND_DATA);
  GPtrArray *paths = select_kind (lessons, kind);

  for (guint i = paths->len; i > 0; i--)
    if (service_set_covers (data, paths->pdata[i - 1]) || service_set_covers (survey->skipped, paths->pdata[i - 1])
        || service_set_covers (survey->configuration, paths->pdata[i - 1]))
      g_ptr_array_remove_index (paths, i - 1);
  return paths;
}

/* Returns the files in @lessons that all nodes compare. */
GPtrArray *
service_inspect_recall_files (ServiceSurvey *survey, GVariant *lessons)
{
  return select_compared (survey, lessons, KIND_FILE);
}

static guint
count_files (const char *top, const GPtrArray *left_out)
{
  g_autoptr (GPtrArray) directories = service_set_new ();
  guint count = 0;

  g_ptr_array_add (directories, g_strdup (top));
  for (guint i = 0; i < directories->len && count < COUNTED_MAX; i++)
    {
      DIR *directory = opendir (directories->pdata[i]);
      const struct dirent *entry;

      while (directory != NULL && count < COUNTED_MAX && (entry = readdir (directory)) != NULL)
        {
          g_autofree char *path = g_build_filename (directories->pdata[i], entry->d_name, NULL);
          const char *name = strrchr (path, '/');

          if (*entry->d_name == '.' || service_set_covers (left_out, path) || service_place_is_transient (name)
              || service_place_is_log (name))
            continue;
          if (entry->d_type != DT_DIR)
            count++;
          else if (directories->len < COUNTED_MAX)
            g_ptr_array_add (directories, g_steal_pointer (&path));
        }
      if (directory != NULL)
        closedir (directory);
    }
  return count;
}

static char *
describe_link (ServiceSurvey *survey, const char *path)
{
  g_autofree char *text = g_file_read_link (path, NULL), *target = service_inspect_dup_target (survey, path);
  g_autofree char *valid = text != NULL ? g_utf8_make_valid (text, -1) : NULL;

  if (valid == NULL)
    return g_strdup ("no link");
  return g_strconcat (target != NULL ? "a link to " : "a broken link to ", valid, NULL);
}

/* Describes what is compared but never copied, as a floating a{ss}. The nodes may have different languages, so
 * the texts are not translated. */
GVariant *
service_inspect_measure_bulk (ServiceSurvey *survey, GVariant *lessons)
{
  GVariantBuilder sizes = G_VARIANT_BUILDER_INIT (G_VARIANT_TYPE ("a{ss}"));
  g_autoptr (GPtrArray) paths = select_compared (survey, lessons, KIND_BULK);
  g_autoptr (GPtrArray) links = select_compared (survey, lessons, KIND_LINK);
  g_autoptr (GPtrArray) left_out = select_kind (lessons, KIND_DATA);

  for (guint i = 0; i < links->len; i++)
    {
      g_autofree char *text = describe_link (survey, links->pdata[i]);

      g_variant_builder_add (&sizes, "{ss}", links->pdata[i], text);
    }
  g_ptr_array_extend (left_out, survey->skipped, (GCopyFunc) (GCallback) g_strdup, NULL);
  for (guint i = 0; i < paths->len; i++)
    {
      g_autofree char *size = NULL;
      struct stat info;

      if (stat (paths->pdata[i], &info) != 0)
        size = g_strdup ("0 files");
      else if (S_ISDIR (info.st_mode))
        size = g_strdup_printf ("%u files", count_files (paths->pdata[i], left_out));
      else
        size = g_strdup_printf ("%" G_GINT64_FORMAT " bytes", (gint64) info.st_size);
      g_variant_builder_add (&sizes, "{ss}", paths->pdata[i], size);
    }
  return g_variant_builder_end (&sizes);
}
