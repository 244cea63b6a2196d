/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "config.h"

#include <glib/gi18n-lib.h>
#include <stdlib.h>

#include "backup-bus.h"
#include "backup-group.h"
#include "mount-table.h"

/* How long nothing may change while the group starts or stops */
#define IDLE_US (10 * G_TIME_SPAN_MINUTE)
#define POLL_US (G_USEC_PER_SEC / 2)

static const char *
get_mount_point (BackupTask *task, GVariant *resource)
{
  return cluster_lookup_text (backup_task_get_map (task, resource, "PrivateProperties", "a{sv}"), "MountPoint");
}

/* Returns whether @resource is as wanted. @percent is set while it imports. */
static gboolean
has_arrived (BackupTask *task, GVariant *resource, const char *state, guint *percent, GError **error)
{
  BACKUP_EACH_ENTRY (health, task, resource, "Health")
  {
    const char *key, *message;
    GVariantIter iter;

    g_variant_lookup (backup_task_get_map (task, *health, "figures", "a{sv}"), "import-percent", "u", percent);
    g_variant_iter_init (&iter, backup_task_get_map (task, *health, "degradations", "a(sss)"));
    while (g_str_equal (state, "online") && g_variant_iter_next (&iter, "(&s&s&s)", &key, &message, NULL))
      if (g_str_equal (key, "import-failed"))
        return backup_fail (error, CLUSTER_ERROR_FAILED, "%s", message);
  }
  if (g_str_equal (cluster_lookup_text (resource, "State"), "failed") && g_str_equal (state, "online"))
    return backup_fail (error, CLUSTER_ERROR_FAILED, _ ("“%s” did not come online: %s"),
                        cluster_lookup_text (resource, "Name"), cluster_lookup_text (resource, "StateDetail"));
  return g_str_equal (cluster_lookup_text (resource, "State"), state);
}

/* Returns the resource that the group waits for, or an empty string. Each look has its own memory. */
static char *
look (BackupTask *task, const char *state, gboolean is_for_disks, guint *percent, GError **error)
{
  g_autoptr (BackupTask) glance =
    backup_task_new (task->id, task->directory, g_variant_new_parsed ("{'input': <{'group': <%s>}>}", task->group));
  GVariant *group = backup_bus_get_group (glance, FALSE, error);
  g_autoptr (GError) cause = NULL;
  const char *awaited = "";

  for (GVariant **each = group != NULL ? backup_bus_list_resources (glance, group) : NULL;
       each != NULL && *each != NULL && cause == NULL; each++)
    if (!has_arrived (glance, *each, state, percent, &cause)
        && (!is_for_disks || *get_mount_point (glance, *each) != '\0'))
      awaited = backup_task_format (glance, "%s: %s", cluster_lookup_text (*each, "Name"),
                                    cluster_lookup_text (*each, "Reason"));
  if (cause == NULL)
    return group != NULL ? g_strdup (awaited) : NULL;
  g_propagate_error (error, g_steal_pointer (&cause));
  return NULL;
}

static gboolean
await (BackupTask *task, const char *state, gboolean is_for_disks, GError **error)
{
  gboolean is_start = g_str_equal (state, "online");
  gint64 end = g_get_monotonic_time () + IDLE_US;
  guint shown = 100;

  for (;; g_usleep (POLL_US))
    {
      guint percent = 100;
      g_autofree char *awaited = look (task, state, is_for_disks, &percent, error);

      if (awaited == NULL || *awaited == '\0' || !backup_task_check_wanted (task, error))
        return awaited != NULL && *awaited == '\0';
      if (percent < 100 || percent != shown)
        end = g_get_monotonic_time () + IDLE_US;
      if (g_get_monotonic_time () > end)
        return backup_fail (error, CLUSTER_ERROR_TIMED_OUT, _ ("The group still waits for %s"), awaited);
      shown = percent;
      backup_task_show (task,
                        !is_start       ? _ ("Stopping the group")
                        : percent < 100 ? _ ("Copying the data")
                                        : _ ("Starting the group"),
                        percent < 100 ? (int) percent : -1);
    }
}

static gboolean
check_disk (const char *directory, gboolean is_new, GError **error)
{
  g_autofree char *path = realpath (directory, NULL);
  g_autoptr (MountEntry) mount = path != NULL ? mount_table_find_target (path) : NULL;
  g_autoptr (GDir) entries = mount != NULL ? g_dir_open (path, 0, NULL) : NULL;

  if (entries == NULL)
    return backup_fail (error, CLUSTER_ERROR_INVALID_STATE, _ ("Nothing is mounted on %s"), directory);
  for (const char *name; is_new && (name = g_dir_read_name (entries)) != NULL;)
    if (!g_str_equal (name, "lost+found"))
      return backup_fail (error, CLUSTER_ERROR_NOT_EMPTY,
                          _ ("The disk at %s has files, which may be newer or belong to the old cluster"), directory);
  return TRUE;
}

gboolean
backup_group_bring (BackupTask *task, const char *state, GError **error)
{
  GVariant *group = backup_bus_get_group (task, FALSE, error);

  return group != NULL
         && backup_bus_change (task, group, g_str_equal (state, "online") ? "Online" : "Offline", NULL, error)
         && await (task, state, FALSE, error);
}

/* On a new cluster, they hide the files that a package has made. */
gboolean
backup_group_mount_disks (BackupTask *task, GVariant *group, gboolean is_new, GError **error)
{
  GVariant **resources = backup_bus_list_resources (task, group);

  for (GVariant **each = resources; *each != NULL; each++)
    if (*get_mount_point (task, *each) != '\0'
        && ((is_new
             && !backup_bus_change (task, *each, "SetPrivateProperties",
                                    g_variant_new_parsed ("{'HideExistingFiles': <true>}"), error))
            || !backup_bus_change (task, *each, "Online", NULL, error)))
      return FALSE;
  if (!await (task, "online", TRUE, error))
    return FALSE;
  for (GVariant **each = resources; *each != NULL; each++)
    if (*get_mount_point (task, *each) != '\0' && !check_disk (get_mount_point (task, *each), is_new, error))
      return FALSE;
  return TRUE;
}
