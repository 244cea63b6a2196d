/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <glob.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/sysmacros.h>

#include "cluster-run.h"
#include "volume-lvm.h"
#include "volume-pool-file.h"

#define LVM_TIMEOUT_MS 120000
#define DRBD_MAJOR 147
#define COLUMNS "lv_time,lv_path,vg_name,lv_size,lv_active_locally,lv_device_open,lv_snapshot_invalid,lv_tags"

enum
{
  COLUMN_PATH = 1,
  COLUMN_GROUP,
  COLUMN_SIZE,
  COLUMN_ACTIVE,
  COLUMN_OPEN,
  COLUMN_INVALID,
  COLUMN_TAGS,
};

/* LVM reads a device if any of its names is accepted, as by a site's rule "a|.*|". */
static char *
build_rejections (void)
{
  GString *rules = g_string_new ("\"r|^/dev/drbd|\", \"r|^/dev/block/" G_STRINGIFY (DRBD_MAJOR) ":|\"");
  glob_t links = { 0 };
  struct stat info;

  glob ("/dev/disk/*/*", GLOB_NOSORT, NULL, &links);
  for (gsize i = 0; i < links.gl_pathc; i++)
    if (stat (links.gl_pathv[i], &info) == 0 && major (info.st_rdev) == DRBD_MAJOR)
      g_string_append_printf (rules, ", \"r|^%s$|\"",
                              g_strcanon (links.gl_pathv[i], G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "/_-", '.'));
  globfree (&links);
  return g_string_free (rules, FALSE);
}

/* LVM reads every device, and would hang on a suspended volume. The site's own filter still applies. */
static char *
build_filter (void)
{
  g_autofree char *printed = NULL, *rejections = build_rejections ();
  char *rules = NULL;

  printed = cluster_run_for_output (&(ClusterRun){ .argv = CLUSTER_ARGV ("lvm", "lvmconfig", "devices/global_filter") },
                                    LVM_TIMEOUT_MS, NULL);
  if (printed != NULL)
    rules = strchr (printed, '"');
  if (rules != NULL)
    strrchr (rules, '"')[1] = '\0';
  return g_strdup_printf ("devices { global_filter = [ %s%s%s ] }", rejections, rules != NULL ? ", " : "",
                          rules != NULL ? rules : "");
}

static gboolean
run (const char *const *argv, char **output, GError **error)
{
  g_autoptr (GStrvBuilder) builder = g_strv_builder_new ();
  g_autofree char *filter = build_filter ();
  g_auto (GStrv) command = NULL;
  g_auto (ClusterRunResult) result = { 0 };

  g_strv_builder_add_many (builder, "lvm", argv[0], "--config", filter, NULL);
  g_strv_builder_addv (builder, (const char **) argv + 1);
  command = g_strv_builder_end (builder);
  /* LVM may start dmeventd. */
  if (!cluster_run (&(ClusterRun){ .argv = (const char *const *) command, .starts_daemon = TRUE }, LVM_TIMEOUT_MS,
                    &result, error))
    return FALSE;
  if (output != NULL)
    *output = g_steal_pointer (&result.output);
  return TRUE;
}

static void
stored_free (gpointer data)
{
  VolumeStored *self = data;

  g_free (self->path);
  g_free (self->group);
  g_free (self->id);
  g_free (self->metadata_path);
  g_free (self->snapshot_unit);
  g_strfreev (self->tags);
  g_free (self);
}

static const char *
get_tag (char **tags, const char *prefix)
{
  for (guint i = 0; tags[i] != NULL; i++)
    if (g_str_has_prefix (tags[i], prefix))
      return tags[i] + strlen (prefix);
  return "";
}

static void
read_snapshot (VolumeStored *stored, GPtrArray *rows)
{
  g_autofree char *path = g_strconcat (stored->path, VOLUME_SNAPSHOT_SUFFIX, NULL);

  for (guint i = 0; i < rows->len; i++)
    {
      char **row = rows->pdata[i];
      g_auto (GStrv) tags = g_strsplit (row[COLUMN_TAGS], ",", -1);

      if (!g_str_equal (row[COLUMN_PATH], path) || *get_tag (tags, VOLUME_TAG_SNAPSHOT) == '\0')
        continue;
      stored->snapshot_unit = g_strdup (get_tag (tags, VOLUME_TAG_SNAPSHOT));
      stored->snapshot_size = g_ascii_strtoull (row[COLUMN_SIZE], NULL, 10);
      stored->is_snapshot_valid = g_str_equal (row[COLUMN_INVALID], "0");
      stored->is_snapshot_open = g_str_equal (row[COLUMN_OPEN], "1");
    }
}

static void
read_state (VolumeStored *stored, GPtrArray *rows)
{
  stored->is_active = TRUE;
  for (guint i = 0; i < rows->len; i++)
    {
      char **row = rows->pdata[i];

      if (g_str_equal (row[COLUMN_PATH], stored->metadata_path)
          && strstr (row[COLUMN_TAGS], VOLUME_TAG_METADATA) != NULL)
        stored->metadata_size = g_ascii_strtoull (row[COLUMN_SIZE], NULL, 10);
      else if (!g_str_equal (row[COLUMN_PATH], stored->path))
        continue;
      stored->is_active &= g_str_equal (row[COLUMN_ACTIVE], "1");
      stored->is_open |= g_str_equal (row[COLUMN_OPEN], "1");
    }
}

gboolean
volume_lvm_run (const char *const *argv, GError **error)
{
  return run (argv, NULL, error);
}

GPtrArray *
volume_lvm_report (const char *command, const char *columns, GError **error)
{
  g_auto (GStrv) names = g_strsplit (columns, ",", -1), lines = NULL;
  g_autofree char *printed = NULL;
  GPtrArray *rows;

  if (!run (CLUSTER_ARGV (command, "--reportformat=basic", "--binary", "--noheadings", "--separator=|", "--units=b",
                          "--nosuffix", "--options", columns, "--sort", names[0]),
            &printed, error))
    return NULL;
  rows = g_ptr_array_new_with_free_func ((GDestroyNotify) g_strfreev);
  lines = g_strsplit (printed, "\n", -1);
  for (guint i = 0; lines[i] != NULL; i++)
    {
      g_auto (GStrv) row = g_strsplit (g_strstrip (lines[i]), "|", -1);

      if (g_strv_length (row) == g_strv_length (names))
        g_ptr_array_add (rows, g_steal_pointer (&row));
    }
  return rows;
}

GPtrArray *
volume_lvm_list (GError **error)
{
  g_autoptr (GPtrArray) rows = NULL;
  g_autofree char *loop = NULL;
  GPtrArray *list;

  /* A file that cannot be attached is like a missing disk. */
  volume_pool_file_attach (VOLUME_POOL_FILE, &loop, NULL);
  rows = volume_lvm_report ("lvs", COLUMNS, error);
  list = rows != NULL ? g_ptr_array_new_with_free_func (stored_free) : NULL;
  for (guint i = 0; rows != NULL && i < rows->len; i++)
    {
      char **row = rows->pdata[i];
      g_auto (GStrv) tags = g_strsplit (row[COLUMN_TAGS], ",", -1);
      VolumeStored *stored;

      if (*get_tag (tags, VOLUME_TAG_ID) == '\0')
        continue;
      stored = g_new0 (VolumeStored, 1);
      stored->path = g_strdup (row[COLUMN_PATH]);
      stored->group = g_strdup (row[COLUMN_GROUP]);
      stored->size = g_ascii_strtoull (row[COLUMN_SIZE], NULL, 10);
      stored->id = g_strdup (get_tag (tags, VOLUME_TAG_ID));
      stored->metadata_path = g_strconcat (row[COLUMN_PATH], "-meta", NULL);
      read_state (stored, rows);
      read_snapshot (stored, rows);
      stored->tags = g_steal_pointer (&tags);
      g_ptr_array_add (list, stored);
    }
  return list;
}

/* A disk that was missing when its copy was replaced can return without the tag, so the newest one counts. */
VolumeStored *
volume_lvm_pick (GPtrArray *list, const char *id)
{
  for (guint i = list->len; i-- > 0;)
    {
      VolumeStored *stored = list->pdata[i];

      if (g_str_equal (stored->id, id) && !volume_lvm_has_tag (stored, VOLUME_TAG_REPLACED))
        return stored;
    }
  return NULL;
}

gboolean
volume_lvm_has_tag (const VolumeStored *stored, const char *tag)
{
  return g_strv_contains ((const char *const *) stored->tags, tag);
}
