/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>

#include "cs-adoption-private.h"

/* The option `data`. A path names a mounted shared disk, and a word says what happens to all other data. */

static void
judge_mount (CsAdoption *self, GVariant *mount)
{
  const char *path = cs_adoption_get_text (mount, "path");

  if (cs_adoption_get_flag (mount, "at-boot"))
    cs_adoption_refuse (self, "data",
                        _("%s is mounted at boot, so two nodes could write to it. Add the option noauto to "
                                        "its line in /etc/fstab"),
                           path);
  if (cs_adoption_get_flag (self->request->options, "clone")
      || cs_adoption_get_flag (self->request->options, "harmless-copies"))
    cs_adoption_refuse (self, "data",
                        _("Only one node at a time may use %s. Leave out --clone and --harmless-copies"), path);
  for (guint i = 0; i < self->mounts->len; i++)
    if (g_variant_equal (self->mounts->pdata[i], mount))
      return;
  g_ptr_array_add (self->mounts, mount);
}

static void
add_shared (CsAdoption *self, const char *word)
{
  g_autofree char *path = g_canonicalize_filename (word, "/");

  CS_EACH_ENTRY (mount, self, self->units[0], "mounts")
    if (g_str_equal (cs_adoption_get_text (*mount, "path"), path)
        && !g_str_equal (cs_adoption_get_text (*mount, "type"), "autofs"))
      {
        judge_mount (self, *mount);
        return;
      }
  cs_adoption_refuse (self, "data",
                      _("%s is not the mount point of a shared disk. Stop the service, copy its data to the "
                                      "disk, mount the disk in its place, start the service, and name that directory"),
                         path);
}

void
cs_adoption_judge_data (CsAdoption *self)
{
  g_autoptr(GPtrArray) local = g_ptr_array_new_null_terminated (1, NULL, TRUE);
  g_autofree char *list = NULL;
  gboolean may_stay = FALSE;
  guint n_refusals = self->refusals->len;

  CS_EACH_TEXT (word, self, self->request->options, "data")
    if (**word == '/')
      add_shared (self, *word);
    else if (g_str_equal (*word, "none"))
      may_stay = TRUE;
    else
      cs_adoption_refuse (self, "data",
                          _("--data=%s is not valid. Use “none”, or the mount point of a shared disk"), *word);
  for (guint i = 0; i < self->n_units; i++)
    CS_EACH_TEXT (directory, self, self->units[i], "data")
      if (!cs_adoption_is_shared (self, *directory)
          && !g_ptr_array_find_with_equal_func (local, *directory, g_str_equal, NULL))
        g_ptr_array_add (local, (gpointer) *directory);
  if (local->len == 0 || self->refusals->len > n_refusals)
    return;
  list = g_strjoinv (", ", (char **) local->pdata);
  if (!may_stay)
    cs_adoption_refuse (self, "data",
                        _("The data in %s would not reach the other nodes. Add --data=none if each node may "
                                        "keep its own, or --data=DIRECTORY for a shared disk that is mounted there"),
                           list);
  for (guint i = 0; may_stay && i < local->len; i++)
    cs_adoption_add_step (self, "leave", local->pdata[i], 0);
}
