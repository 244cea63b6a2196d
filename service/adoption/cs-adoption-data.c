/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"

/* The option `data`. A path names a mounted shared disk or its mount point, and a word says what happens to all other
 * data. With the word `replicated`, a path names a directory for the new volume. */

static void
judge_mount (CsAdoption *self, GVariant *mount)
{
  const char *path = cs_adoption_get_text (mount, "path");

  if (cs_adoption_get_flag (mount, "at-boot"))
    cs_adoption_refuse (self, "data",
                        _ ("%s is mounted at boot, so two nodes could write to it. Add the option noauto to "
                           "its line in /etc/fstab"),
                        path);
  if (cs_adoption_get_flag (self->request->options, "clone")
      || cs_adoption_get_flag (self->request->options, "harmless-copies"))
    cs_adoption_refuse (self, "data", _ ("Only one node at a time may use %s. Leave out --clone and --harmless-copies"),
                        path);
  for (guint i = 0; i < self->mounts->len; i++)
    if (g_variant_equal (self->mounts->pdata[i], mount))
      return;
  g_ptr_array_add (self->mounts, mount);
}

/* Returns the directories with data that are on none of the shared disks. */
static GPtrArray *
list_local (CsAdoption *self)
{
  GPtrArray *local = g_ptr_array_new_null_terminated (1, NULL, TRUE);

  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_TEXT (directory, self, self->units[i], "data")
      if (!cs_adoption_is_shared (self, *directory) && !cs_adoption_is_carried (self, *directory)
          && !g_ptr_array_find_with_equal_func (local, *directory, g_str_equal, NULL))
        g_ptr_array_add (local, (gpointer) *directory);
  return local;
}

/* Data cannot be copied while the service writes it, and only a volume lets an adoption stop the service. */
static void
refuse_unmounted (CsAdoption *self, const char *word, gboolean is_disk)
{
  g_autoptr (GPtrArray) data = list_local (self);
  const char *found = data->len == 1 ? data->pdata[0] : "DIRECTORY", *units = "", *commands;
  const char *disk = cs_adoption_format (self, "%s", CS_WORD (is_disk ? word : "DISK"));
  const char *directory = cs_adoption_format (self, "%s", CS_WORD (is_disk ? found : word));

  for (guint i = 0; i < self->n_units; i++)
    units = cs_adoption_format (self, "%s %s", units, CS_WORD (cs_adoption_get_unit (self, i)));
  commands = cs_adoption_format (
    self, "mount %s /mnt && systemctl stop%s && cp -a %s/. /mnt && umount /mnt && mount %s %s && systemctl start%s",
    disk, units, directory, disk, directory, units);
  cs_adoption_refuse (
    self, "data",
    is_disk
      ? _ (
          "The disk %s is not mounted, so the service's data is not on it. To move the data to an empty file system there, run: %s")
      : _ ("%s is not the mount point of a shared disk. To move the data to a disk with an empty file system, run: %s"),
    word, commands);
}

static void
add_shared (CsAdoption *self, const char *word)
{
  g_autoptr (GVariant) places = g_variant_lookup_value (self->units[0], "places", G_VARIANT_TYPE_VARDICT);
  const char *path = places != NULL ? cs_adoption_get_text (places, word) : word, *above = NULL;

  CS_EACH_ENTRY (mount, self, self->units[0], "mounts")
    {
      const char *top = cs_adoption_get_text (*mount, "path");

      if (g_str_equal (cs_adoption_get_text (*mount, "type"), "autofs"))
        continue;
      if (g_str_equal (top, path) || g_str_equal (cs_adoption_get_text (*mount, "device"), path))
        {
          judge_mount (self, *mount);
          return;
        }
      if (g_str_has_prefix (path, CS_FORMAT ("%s/", top)))
        above = top;
    }
  if (above != NULL)
    cs_adoption_refuse (
      self, "data", _ ("%s is only a part of the file system %s. If all of it may move with the group, use --data=%s"),
      word, above, CS_WORD (above));
  else
    refuse_unmounted (self, word, g_str_has_prefix (path, "/dev/"));
}

static gboolean
is_single_file (CsAdoption *self, const char *path)
{
  for (guint i = 0; i < self->n_units; i++)
    if (g_strv_contains (cs_adoption_get_texts (self, self->units[i], "data-files"), path))
      return TRUE;
  return FALSE;
}

/* Some data of containers would not be used on another node, although its storage moves. */
static void
refuse_immovable (CsAdoption *self, gboolean may_stay)
{
  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_TEXT (path, self, self->units[i], "data")
      if (cs_adoption_is_shared (self, *path) && g_regex_match_simple ("/volumes/[0-9a-f]{64}/_data$", *path, 0, 0))
        cs_adoption_refuse (
          self, "data",
          _ ("%s is an anonymous volume, so the container on another node would get a new, empty "
             "one. Copy its data to a directory or a named volume, and mount that in the Compose file"),
          *path);
      else if (self->volume.resource != NULL && !may_stay && !cs_adoption_is_shared (self, *path)
               && is_single_file (self, *path))
        cs_adoption_refuse (self, "data",
                            _ ("%s is a single file, and a volume holds only directories. Move it to a directory of "
                               "its own, or name the directory above it with --data"),
                            *path);
}

/* With `none`, only the named directories are replicated. */
static void
add_volume (CsAdoption *self, const char **words)
{
  GVariant *options = self->request->options;
  g_autoptr (GPtrArray) found = list_local (self);
  g_auto (GVariantDict) properties = G_VARIANT_DICT_INIT (NULL);
  const char **owners = cs_adoption_keep (self, g_new0 (const char *, 2));

  if (cs_adoption_get_flag (options, "clone") || g_variant_lookup (options, "with", "&o", NULL))
    cs_adoption_refuse (self, "data", "%s",
                        _ ("A group with a volume runs on the node of its primary copy. Leave out --clone and --with"));
  for (guint i = 0; i < found->len && !g_strv_contains (words, "none"); i++)
    if (!is_single_file (self, found->pdata[i]))
      cs_adoption_append (self, &properties, "Directories", "", found->pdata[i]);
  for (guint i = 0; words[i] != NULL; i++)
    if (*words[i] == '/')
      cs_adoption_append (self, &properties, "Directories", "", words[i]);
  g_variant_dict_insert (&properties, "VolumeName", "s",
                         g_strdelimit (cs_adoption_keep (self, g_strdup (self->group)), " /", '_'));
  g_variant_dict_insert (&properties, "Size", "s", cs_adoption_get_text (options, "size"));
  g_variant_lookup (options, "second-node", "&s", &owners[0]);
  cs_adoption_set_volume (self, cs_adoption_name_numbered (self, "volume", 0),
                          cs_adoption_hold (self, g_variant_dict_end (&properties)), owners);
  self->volume.may_overlap = cs_adoption_get_flag (options, "harmless-copies");
  self->volume.is_unfenced = TRUE;
  for (guint i = 0; i < self->n_units && !self->volume.may_overlap; i++)
    self->volume.is_unfenced &= cs_adoption_can_freeze (
      self, CS_ADOPTION_UNIT_TYPE,
      cs_adoption_hold (self, g_variant_new_parsed ("{'ServiceName': <%s>}", cs_adoption_get_unit (self, i))));
}

void
cs_adoption_judge_data (CsAdoption *self)
{
  static const char *const known[] = { "local", "none", "replicated", NULL };
  guint n_refusals = self->refusals->len;
  const char **words = cs_adoption_get_texts (self, self->request->options, "data");
  gboolean may_stay = g_strv_contains (words, "none"), is_kept = g_strv_contains (words, "local");

  if (g_strv_contains (words, "replicated"))
    add_volume (self, words);
  else if (g_variant_lookup (self->request->options, "size", "&s", NULL)
           || g_variant_lookup (self->request->options, "second-node", "&s", NULL))
    cs_adoption_refuse (self, "size", "%s", _ ("--size and --second-node need --data=replicated"));
  for (const char **word = words; *word != NULL; word++)
    if (**word == '/' && self->volume.resource == NULL)
      add_shared (self, *word);
    else if (**word != '/' && !g_strv_contains (known, *word))
      cs_adoption_refuse (
        self, "data",
        _ ("--data=%s is not valid. Use “replicated”, “local”, “none”, or a shared disk or its mount point"), *word);
  if (is_kept && (may_stay || self->volume.resource != NULL || cs_adoption_get_flag (self->request->options, "clone")))
    cs_adoption_refuse (
      self, "data", "%s",
      _ ("--data=local keeps the service on this node. Leave out --clone, --data=none and --data=replicated"));
  refuse_immovable (self, may_stay);
  /* With a shared disk, that waits until it is known which directories the disk takes over. */
  if (self->refusals->len == n_refusals && self->mounts->len == 0)
    cs_adoption_judge_local_data (self);
}

void
cs_adoption_judge_local_data (CsAdoption *self)
{
  const char **words = cs_adoption_get_texts (self, self->request->options, "data");
  gboolean may_stay = g_strv_contains (words, "none"), is_kept = g_strv_contains (words, "local");
  g_autoptr (GPtrArray) local = list_local (self);
  g_autofree char *list = NULL;

  if (local->len == 0)
    return;
  list = g_strjoinv (", ", (char **) local->pdata);
  if (!may_stay && !is_kept)
    cs_adoption_refuse (
      self, "data",
      _ ("The data in %s would not reach the other nodes. Add --data=replicated to replicate it, "
         "--data=DIRECTORY for a shared disk that is mounted there, --data=local to keep the service on this "
         "node, or --data=none if each node may keep its own"),
      list);
  self->stays = is_kept;
  for (guint i = 0; (may_stay || is_kept) && i < local->len; i++)
    cs_adoption_add_step (self, is_kept ? "keep-local" : "leave", local->pdata[i], 0);
}
