/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <string.h>

#include "cs-findings.h"
#include "cs-mount-order.h"
#include "cs-phrase.h"
#include "cs-traits.h"
#include "cs-validate.h"

/* Returns: (nullable): the resource with the innermost mount point above @path */
static CsResource *
find_outer (GHashTable *mounts, const char *path)
{
  g_autofree char *directory = g_strdup (path);
  CsResource *outer = NULL;
  char *slash;

  while (outer == NULL && (slash = strrchr (directory, '/')) != NULL)
    {
      *slash = '\0';
      outer = g_hash_table_lookup (mounts, directory);
    }
  return outer;
}

static void
report_nested (CsResource *inner, CsResource *outer, GVariantBuilder *findings)
{
  g_autofree char *advice =
    g_strdup_printf (_ ("Put both into one group: cluster resource move %s %s"), CS_WORD (cs_resource_get_name (inner)),
                     CS_WORD (cs_group_get_name (outer->group)));

  cs_validate_find (
    findings, inner->path, "warning", advice,
    _ (
      "“%s” is mounted below “%s” of another group. On one node, the outer file system can be neither mounted nor unmounted while the inner one is online"),
    cs_resource_get_name (inner), cs_resource_get_name (outer));
}

/* Finds nested file systems that the engine cannot order, because they are in different groups. */
void
cs_validate_mounts (GPtrArray *resources, const char *only_object, GVariantBuilder *findings)
{
  g_autoptr (GHashTable) mounts = g_hash_table_new_full (g_str_hash, g_str_equal, g_free, NULL);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *resource = resources->pdata[i];
      char *path = resource->group != NULL ? cs_mount_order_dup_path (resource) : NULL;

      if (path != NULL)
        g_hash_table_insert (mounts, path, resource);
    }
  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *inner = resources->pdata[i];
      g_autofree char *path = cs_mount_order_dup_path (inner);
      CsResource *outer = path != NULL ? find_outer (mounts, path) : NULL;

      if (outer != NULL && outer->group != inner->group
          && (only_object == NULL || g_str_equal (only_object, inner->path)))
        report_nested (inner, outer, findings);
    }
}

/* Finds disks that more than one resource claims. */
void
cs_validate_disks (GPtrArray *resources, const char *only_object, GVariantBuilder *findings)
{
  g_autoptr (GHashTable) disks = g_hash_table_new (g_str_hash, g_str_equal);

  for (guint i = 0; i < resources->len; i++)
    {
      CsResource *disk = resources->pdata[i], *first;
      const char *path = cs_resource_get_trait_value (disk, CS_TRAIT_DISK);

      if (path == NULL)
        continue;
      first = g_hash_table_lookup (disks, path);
      if (first == NULL)
        g_hash_table_insert (disks, (gpointer) path, disk);
      else if (only_object == NULL || g_str_equal (only_object, disk->path) || g_str_equal (only_object, first->path))
        cs_validate_find (findings, only_object != NULL ? only_object : disk->path, "error",
                          _ ("Delete one of them, or change its Path."), _ ("“%s” and “%s” use the same disk, %s"),
                          cs_resource_get_name (first), cs_resource_get_name (disk), path);
    }
}
